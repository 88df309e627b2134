// What replaces the topic bar in a preview: the counts as text, and the switch between Before and After.

import { topicById } from '../base/counts.js';
import { showsSlots } from '../base/settings.js';
import { Choice } from '../ui/controls.js';
import { badge, el, patch } from '../ui/dom.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {Now['report']} Report */

/** The panels whose charts depend on the size of the group. */
const WITH_CONSUMERS = ['consumers', 'plan', 'lag'];
/** Further topics that a fix changes are listed up to this number. The fix names the rest. */
const MAX_FURTHER = 2;

/** A value of the side that is drawn, and what the fix replaces. @param {Now} now @param {(report: Report) => [text: string, brief: string]} read */
function value({ report, preview, words }, read) {
  const [[text], [before, brief]] = [read(preview?.drawn.report ?? report), read(report)];
  const parts =
    text === before ? [text] : [el('b', {}, text), ' ', words.text('page.preview.insteadOf', { before: brief })];
  return el('span', {}, ...parts);
}

/** @param {Now} now @param {string} message @param {(report: Report) => number} read */
const count = (now, message, read) =>
  value(now, (report) => [now.words.text(message, { n: read(report) }, read(report)), now.words.number(read(report))]);

/** Whether the fix changes a setting of a topic. @param {Now} now @param {string} id @param {'partitions' | 'client'} setting */
const changes = ({ report, preview }, id, setting) =>
  topicById(report, id)[setting] !== topicById(preview?.report ?? report, id)[setting];

/** A topic's name and partition count, and its client if the fix changes that. @param {string} id @param {Now} now with the scenario's own report */
export function topicText(id, now) {
  const { report, preview, offers, topicLabel } = now;
  const { name } = topicById(preview?.drawn.report ?? report, id);
  const letter = report.settings.topics > 1 && id.length === 1 ? [badge(id.toUpperCase())] : [];
  const client = (/** @type {Report} */ one) => offers.title(topicById(one, id).client);
  return el(
    'p',
    { class: `topic-text ${id}` },
    el('span', { class: 'topic-name', title: name }, ...letter, el('span', {}, topicLabel(name))),
    ' ',
    count(now, 'say.partitions', (one) => topicById(one, id).partitions),
    ...(changes(now, id, 'client') ? [' ', value(now, (one) => [client(one), client(one)])] : []),
  );
}

/** The counts that belong to neither topic A nor B. @param {Now} now @param {boolean} hasCards */
function furtherCounts(now, hasCards) {
  const { settings, topics } = now.report;
  if (showsSlots(now.report))
    return [
      el(
        'p',
        {},
        count(now, 'assumed.masters', (one) => one.settings.masters),
      ),
    ];
  const isChanged = (/** @type {string} */ id) => changes(now, id, 'partitions') || changes(now, id, 'client');
  const others = hasCards ? [] : topics.filter(({ id }) => id.length > 1 && isChanged(id)).slice(0, MAX_FURTHER);
  const group = count(now, 'page.preview.consumers', (one) => one.consumers.members);
  return [
    ...others.map(({ id }) => topicText(id, now)),
    ...(WITH_CONSUMERS.includes(settings.panel) ? [el('p', {}, group)] : []),
  ];
}

/** The matching keys of one side, where they are the whole answer; otherwise empty. @param {Report} report @param {Now} now */
function matchingKeys({ settings, alignment }, { words }) {
  const needsMatch = !['global', 'foreign-key'].includes(settings.join);
  const isAnswer = ['mapping', 'alignment'].includes(settings.panel) && settings.topics === 2 && needsMatch;
  const [n, total] = [alignment.keysTogether, alignment.keysTogether + alignment.keysApart];
  return isAnswer && total > 0 && alignment.undecided === 0 ? words.text('list.partOf', { n, total }) : '';
}

export class PreviewBar {
  #sides;
  #a = el('div', { class: 'first-topic' });
  #b = el('div');
  #further = el('div', { class: 'further-counts' });

  /** @param {import('../element/controller.js').Context} context */
  constructor({ actions, signal }) {
    this.#sides = new Choice('side', ['before', 'after'], (_, side) => actions.showBefore(side === 'before'), signal);
    this.element = el('div', { class: 'preview-bar' }, this.#a, this.#sides.element, this.#b, this.#further);
  }

  /** @param {Now} now @param {boolean} hasCards whether cards name all topics but A */
  update(now, hasCards) {
    const { report, preview, words } = now;
    this.element.hidden = !preview;
    if (!preview) return;
    const hasTopics = !showsSlots(report);
    patch(this.#a, hasTopics ? [topicText('a', now)] : []);
    patch(this.#b, hasTopics && report.settings.topics > 1 && !hasCards ? [topicText('b', now)] : []);
    patch(this.#further, furtherCounts(now, hasCards));
    const name = (/** @type {string} */ side) =>
      words.text(side === 'before' ? 'page.preview.before' : 'page.preview.after');
    this.#sides.update(preview.isBefore ? 'before' : 'after', words.text('page.preview.sides'), name);
    for (const [side, button] of this.#sides.buttons) {
      const keys = matchingKeys(side === 'before' ? report : preview.report, now);
      if (keys) button.append(' ', el('small', {}, keys));
    }
  }
}
