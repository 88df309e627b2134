// The line under the chart that follows one key through its hash to its partitions or slots, and opens Trace.

import { valueOf } from '../base/fields.js';
import { badge, el, patch, setAttribute, sign } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { nodes, plain } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('../pkg/copartition.js').SaidWhy} Why */
/** @typedef {import('../ui/said.js').Text} Text */

/** What the strip drops, in turn, while its line is too long, and the fewest columns to which it then shortens a key. */
const STAGES = [
  { omits: '', kafka: Infinity, redis: 24 },
  { omits: 'hashes', kafka: Infinity, redis: 24 },
  { omits: 'hashes functions', kafka: 14, redis: 24 },
  { omits: 'hashes functions steps', kafka: 4, redis: 5 },
];

/** The usual width of a monospace character, in em. */
const COLUMN_WIDTH = 0.6;

const arrow = () => el('i', { class: 'arrow', 'aria-hidden': 'true' }, '→');

/** @param {Words} words */
const and = (words) => el('span', { class: 'and' }, ` ${words.text('strip.and')} `);

/** @param {(Node | string)[][]} items @param {Words} words */
const joined = (items, words) => items.flatMap((item, index) => (index > 0 ? [and(words), ...item] : item));

/** @param {string} topic */
const topicNodes = (topic) => (topic ? [badge(topic), el('span', { class: 'hidden' }, ` ${topic} `)] : []);

/** A screen reader gets the whole key. @param {Text} whole @param {Text} shown */
function keyNodes(whole, shown) {
  const isShortened = plain(shown) !== plain(whole);
  const node = el('span', { class: 'why-key', 'aria-hidden': isShortened ? 'true' : null }, ...nodes(shown));
  if (!isShortened) return [node];
  node.firstElementChild?.setAttribute('title', plain(whole));
  return [node, el('span', { class: 'hidden' }, plain(whole))];
}

/** The step to a slot is the same for every key, so it goes with the hash. @param {string} step @param {string} unit @param {string} result */
function lastStep(step, unit, result) {
  const text = unit ? [el('span', { class: 'of-hash' }, `${step} `), `${unit} `] : [`${step} `];
  return [el('span', { class: result ? 'last-step' : null }, ...text)];
}

/**
 * The topic's letter leads a branch of its own, and otherwise each end.
 * @param {Why['branches'][number]} branch @param {Text[]} shownKeys @param {boolean} isFork @param {Words} words
 */
function branchNodes({ keys, function: name, hash, ends }, shownKeys, isFork, words) {
  const names = keys.map((key, index) => keyNodes(key, shownKeys[index]));
  const step = (/** @type {string} */ kind, /** @type {string} */ text) =>
    text ? [el('span', { class: kind }, ' ', el(kind === 'hash' ? 'code' : 'span', {}, text), ' ', arrow())] : [];
  const endNodes = ends.map(({ topic, step, unit, result }) => [
    ...(isFork ? [] : topicNodes(topic)),
    el('span', { class: 'end' }, ...lastStep(step, unit, result), el('b', {}, result)),
  ]);
  return [
    ...joined(names, words),
    ...(keys.length > 0 ? [arrow()] : []),
    ...(isFork ? topicNodes(ends[0].topic) : []),
    ...step('function', name),
    ...step('hash', hash),
    ...joined(endNodes, words),
  ];
}

/** Whether Trace would show the same key. It has no null keys, and knows no commands, and no renames but an id's. @param {Why} why @param {Now} now */
function canTrace({ key, branches }, { report: { settings, redis, link } }) {
  if (key === null || branches[0].keys[0].some((piece) => typeof piece !== 'string' && 'none' in piece)) return false;
  const isId = branches.length > 1 && Boolean(redis.tagging?.ids);
  return settings.panel !== 'redis' || ((isId || !redis.tagging?.renamed) && valueOf(link, 'redis.command') === '');
}

export class WhyStrip {
  #title = el('b', { class: 'why-title' });
  #steps = el('p', { class: 'why-steps' });
  #trace;
  #context;
  /** @type {Now | null} */
  #now = null;
  /** The widths and content that were last fitted. */
  #fitted = { text: '', widths: '' };
  /** The room for each key; `undefined` if they are whole. @type {number | undefined} */
  #keyColumns;
  /** The id of the key that it follows. @type {number | null} */
  key = null;

  /** @param {import('../element/controller.js').Context} context @param {(panel: string) => void} openPanel */
  constructor(context, openPanel) {
    const { actions, signal } = (this.#context = context);
    const openTrace = () => {
      const { settings, link } = /** @type {Now} */ (this.#now).report;
      const view = settings.panel === 'redis' ? 'slot' : 'hash';
      actions.keepPinned(`key:${this.key}`);
      if (view !== (valueOf(link, 'trace.view') || 'hash')) actions.edit('trace.view', view);
      openPanel('trace');
    };
    this.#trace = button('link', 'trace', openTrace, signal);
    this.element = el('div', { class: 'why', role: 'group', hidden: true }, this.#title, this.#steps, this.#trace);
    const resized = new ResizeObserver(() => {
      const now = this.#now;
      const why = now && context.charts.explain(now);
      if (why) this.#fit(why, now);
    });
    resized.observe(this.element);
    // The title's width changes with the font and the letter spacing.
    resized.observe(this.#title);
    signal.addEventListener('abort', () => resized.disconnect());
  }

  /** @param {Now} now */
  update(now) {
    const { words } = (this.#now = now);
    const why = this.#context.charts.explain(now);
    this.key = why?.key ?? null;
    this.element.hidden = !why;
    if (!why) return;
    patch(this.#title, [words.text('strip.title')]);
    patch(this.#trace, [el('span', {}, words.text('tabs.trace')), sign('right')]);
    setAttribute(this.element, 'aria-label', words.text('strip.title'));
    setAttribute(this.element, 'data-tone', why.tone);
    this.#trace.hidden = !now.can.allPanels || !canTrace(why, now);
    this.#fit(why, now);
  }

  /** @param {Why} why @param {Now} now @param {number} [keyColumns] */
  #render(why, now, keyColumns) {
    this.#keyColumns = keyColumns;
    const { words } = now;
    const shown = (keyColumns && this.#context.charts.explain(now, keyColumns)) || why;
    const isFork = why.branches.length > 1;
    const branches = why.branches.map((branch, index) =>
      branchNodes(branch, shown.branches[index].keys, isFork, words),
    );
    patch(this.#steps, branches.length > 0 ? joined(branches, words) : [words.text('strip.empty')]);
  }

  /** Renders as much as fits on one line. @param {Why} why @param {Now} now */
  #fit(why, now) {
    // A shortened key also depends on the other keys, so it can change while `why` stays.
    this.#render(why, now, this.#keyColumns);
    const widths = () => `${this.#steps.clientWidth} ${this.#title.offsetWidth}`;
    // Reading the widths forces a layout, which new text would need again.
    if (this.#steps.textContent === this.#fitted.text && widths() === this.#fitted.widths) return;
    for (const { omits, kafka, redis } of STAGES) {
      setAttribute(this.#steps, 'data-omits', omits);
      if (this.#keyColumns) this.#render(why, now);
      if (this.#overflow > 0) this.#shortenKeys(why, now, now.report.settings.panel === 'redis' ? redis : kafka);
      if (this.#overflow === 0) break;
    }
    this.#fitted = { text: this.#steps.textContent, widths: widths() };
  }

  /** Shortens the keys until the line fits, or they have `minColumns`. @param {Why} why @param {Now} now @param {number} minColumns */
  #shortenKeys(why, now, minColumns) {
    const column = COLUMN_WIDTH * parseFloat(getComputedStyle(this.#steps).fontSize);
    const widths = [...this.#steps.querySelectorAll('.why-key')].map((key) => key.clientWidth);
    let columns = Math.round(Math.max(...widths) / column);
    while (columns > minColumns && this.#overflow > 0) {
      columns = Math.max(minColumns, columns - Math.ceil(this.#overflow / column / widths.length));
      this.#render(why, now, columns);
    }
  }

  /** The pixels by which the line is too long. */
  get #overflow() {
    return this.#steps.scrollWidth - this.#steps.clientWidth;
  }
}
