// The topic bar of every Kafka tab: each topic's partition count, name and client, with assumed values marked.

import { topicById } from '../base/counts.js';
import { awaited, isAssumed } from '../base/origin.js';
import { showsSlots } from '../base/settings.js';
import { Count } from '../panels/count.js';
import { topicsOf } from '../panels/topic-order.js';
import { badge, el, patch, setAttribute, sign } from '../ui/dom.js';
import { Menu } from '../ui/menu.js';
import { JoinControls } from './join-controls.js';
import { topicSettings } from './topic-settings.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {import('../ui/controls.js').Edit} Edit */

/** The topic's settings that differ from the defaults, so that none is hidden. @param {string} id @param {Now} now */
function otherSettings(id, { report, words }) {
  const { format } = topicById(report, id);
  const { key = [], salt = 0, nullShare = 0 } = id === 'a' || id === 'b' ? report.settings[id] : {};
  return [
    format !== 'text' && words.text(`format.${format}`),
    report.settings.columns.length > 1 && key.join(' + '),
    salt > 1 && `${words.text('topic.salt')} ${salt}`,
    nullShare > 0 && `${nullShare}% ${words.text('topic.null')}`,
  ].filter(Boolean);
}

/** The topic's letter if it is compared, and a sign if it differs from most others. @param {string} id @param {Now} now */
function marks(id, { report: { settings, topics, missing }, words }) {
  const isCompared = settings.topics > 1 && id.length === 1;
  const isJudged = settings.join === 'keyed' && missing.length === 0;
  const differs = isJudged && topics.some((topic) => topic.id === id && topic.class > 0);
  return [
    ...(isCompared ? [badge(id.toUpperCase())] : []),
    ...(differs ? [sign('off'), el('span', { class: 'hidden' }, words.text('page.topic.differs'))] : []),
  ];
}

/** @param {string} id @param {Now} now */
function producer(id, now) {
  const { report, words, offers } = now;
  const remark = isAssumed(report, `${id}.client`) ? words.text('page.topic.assumed') : '';
  const client = offers.title(topicById(report, id).client);
  const text = el('span', {}, client, el('i', {}, remark), ['', ...otherSettings(id, now)].join(' · '));
  return [text, sign('down')];
}

class Topic {
  #id;
  #marks = el('span', { class: 'topic-marks' });
  #producer = el('span', { class: 'topic-producer' });

  /** @param {string} id @param {Context} context @param {Edit} edit @param {() => void} refocus */
  constructor(id, context, edit, refocus) {
    const { choices, signal } = context;
    this.#id = id;
    this.count = new Count(id, choices, edit, signal);
    this.menu = new Menu(`topic-${id}`, '', (menu) => topicSettings(id, context, { edit, menu, refocus }), signal);
    this.menu.popover.classList.add('topic-menu');
    this.menu.button.replaceChildren(
      el('span', { class: 'topic-name' }, this.#marks, this.menu.label),
      ' ',
      this.#producer,
    );
    const parts = [this.count.stepper, this.menu.element];
    this.element = el('div', { 'data-topic': id }, ...(id === 'b' ? parts.reverse() : parts));
  }

  /** @param {Now} now */
  update(now) {
    const [id, { report }] = [this.#id, now];
    const { name } = topicById(report, id);
    const hasAssumption =
      isAssumed(report, `${id}.client`) || awaited(report).some((field) => field.startsWith(`${id}.`));
    this.count.show(now);
    // A chart of cluster output shows the observed partitions, whatever the count is set to.
    const isFixed = Boolean(report.observed?.shown && report.origins?.observed.includes(id));
    // A disabled input would lose the focus, and swallow the next paste.
    this.count.input.readOnly = this.count.minus.disabled = this.count.plus.disabled = isFixed;
    this.menu.update(now, name);
    patch(this.#marks, marks(id, now));
    patch(this.#producer, producer(id, now));
    setAttribute(this.#producer, 'data-assumed', hasAssumption);
    setAttribute(this.menu.button, 'title', `${name}: ${this.#producer.textContent}`);
  }
}

export class TopicBar {
  #makeTopic;
  #join;
  /** @type {Topic[]} */
  #topics = [];
  #pair = el('div', { class: 'topic-pair' });
  #others = el('div', { class: 'topic-others' });
  #issues = el('div', { class: 'topic-issues' });

  /** @param {Context} context @param {Edit} edit */
  constructor(context, edit) {
    this.#makeTopic = (/** @type {string} */ id) => new Topic(id, context, edit, () => this.focus());
    this.#join = new JoinControls(context, edit);
    this.element = el(
      'div',
      { class: 'topic-bar', role: 'group' },
      this.#others,
      this.#pair,
      this.#join.element,
      this.#issues,
    );
  }

  focus() {
    this.#topics[0]?.menu.button.focus();
  }

  /** @param {Now} now in a preview, with the preview's report */
  update(now) {
    const { report, words, preview } = now;
    this.element.hidden = showsSlots(report);
    if (this.element.hidden) return;
    this.element.inert = preview !== null;
    setAttribute(this.element, 'aria-label', words.text('page.topics'));
    this.#resize(topicsOf(report).map(({ id }) => id));
    for (const topic of this.#topics) topic.update(now);
    this.#join.update(now);
  }

  /** @param {string[]} ids */
  #resize(ids) {
    for (const { element, count } of this.#topics.splice(ids.length)) {
      element.remove();
      count.issue.element.remove();
    }
    for (const id of ids.slice(this.#topics.length)) {
      const topic = this.#makeTopic(id);
      (this.#topics.push(topic) > 2 ? this.#others : this.#pair).append(topic.element);
      this.#issues.append(topic.count.issue.element);
    }
  }
}
