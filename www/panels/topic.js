// The controls of one topic: its partition count, name and client, with assumed values marked.

import { topicById } from '../base/counts.js';
import { valueOf } from '../base/fields.js';
import { decisive, isAssumed } from '../base/origin.js';
import { Count } from './count.js';
import { badge, breakable, el, patch, setAttribute, sign } from '../ui/dom.js';
import { Menu } from '../ui/menu.js';
import { topicSettings } from './topic-settings.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {import('../ui/controls.js').Edit} Edit */

/** The topic's settings that differ from the defaults, so that none is hidden. @param {string} id @param {Now} now */
function otherSettings(id, { report, words }) {
  const { format } = topicById(report, id);
  // The report has these only for the compared pair.
  const [column, ...numbers] = ['key', 'salt', 'null'].map((name) => valueOf(report.link, `${id}.${name}`));
  const [key, [salt, nullShare]] = [id === 'a' || id === 'b' ? report.settings[id].key : [column], numbers.map(Number)];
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
  const { client } = topicById(report, id);
  // The short name is the partitioner, if one is chosen. The library's name gives way to it.
  const [title, short] = [offers.title(client), now.labels.value('a.client', client)];
  const library = title === short ? [] : [el('span', { 'data-library': true }, title.slice(0, -short.length))];
  const text = el('span', {}, short, el('i', {}, remark), ['', ...otherSettings(id, now)].join(' · '));
  return [...library, text, sign('down')];
}

export class Topic {
  #id;
  #makeMenu;
  #marks = el('span', { class: 'topic-marks' });
  #name = el('span');
  #producer = el('span', { class: 'topic-producer' });

  /** @param {string} id @param {Context} context @param {Edit} edit @param {() => void} refocus @param {string} [place] for the layout */
  constructor(id, context, edit, refocus, place = id) {
    const { signal } = context;
    this.#id = id;
    this.count = new Count(id, (_, text) => edit(this.#id, text), signal);
    this.#makeMenu = (/** @type {string} */ id) => {
      const menu = new Menu(`topic-${id}`, '', (menu) => topicSettings(id, context, { edit, menu, refocus }), signal);
      menu.popover.classList.add('topic-menu');
      menu.button.replaceChildren(el('span', { class: 'topic-name' }, this.#marks, this.#name), ' ', this.#producer);
      return menu;
    };
    this.menu = this.#makeMenu(id);
    const parts = [this.count.stepper, this.menu.element];
    this.element = el('div', { 'data-topic': place }, ...(place === 'b' ? parts.reverse() : parts));
  }

  /** The stepper stays, since it may be in use. @param {string} id */
  #changeId(id) {
    const { element } = this.menu;
    const hadFocus = element.matches(':focus-within');
    this.#id = id;
    setAttribute(this.count.input, 'data-field', id);
    this.menu.close();
    this.menu = this.#makeMenu(id);
    element.replaceWith(this.menu.element);
    if (hadFocus) this.menu.button.focus({ preventScroll: true });
  }

  /** @param {Now} now @param {string} [id] the topic's, which changes when another pair is compared */
  update(now, id = this.#id) {
    if (id !== this.#id) this.#changeId(id);
    const { report } = now;
    const { name } = topicById(report, id);
    const hasAssumption =
      isAssumed(report, `${id}.client`) || decisive(report).some((field) => field.startsWith(`${id}.`));
    this.count.show(now, id);
    // A chart of cluster output shows the observed partitions, whatever the count is set to.
    const isFixed = Boolean(report.observed?.shown && report.origins?.observed.includes(id));
    // A disabled input would lose the focus, and swallow the next paste.
    this.count.input.readOnly = this.count.minus.disabled = this.count.plus.disabled = isFixed;
    this.menu.update(now, now.topicLabel(name));
    patch(this.#name, breakable(now.topicLabel(name)));
    patch(this.#marks, marks(id, now));
    patch(this.#producer, producer(id, now));
    setAttribute(this.#producer, 'data-assumed', hasAssumption);
    setAttribute(this.menu.button, 'title', `${name}: ${this.#producer.textContent}`);
  }
}
