// Load on the full page: which topic is drawn, and what else its records could be keyed by.

import { Choice } from '../ui/controls.js';
import { el, setText } from '../ui/dom.js';
import { plain } from '../ui/said.js';

/** So many ways have a line; the way of today always has one. */
const LISTED = 5;

/** @param {{share: number | null}} one @param {{share: number | null}} other */
const byShare = (one, other) => (one.share ?? 1) - (other.share ?? 1);

/** The switch between the topics. */
export class LoadBar {
  /** @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(edit, signal) {
    this.label = el('span', { 'aria-hidden': 'true' });
    this.of = new Choice('load.of', ['a', 'b'], edit, signal);
    this.element = el('div', { class: 'groupbar' }, el('div', { class: 'row' }, this.label, this.of.element));
  }

  /** @param {import('../element/now.js').Now} now */
  update({ report: { load, settings }, words }) {
    this.element.hidden = settings.topics === 1;
    setText(this.label, words.text('load.of'));
    this.of.update(load.of, words.text('load.ofLabel'), (id) => settings[id === 'a' ? 'a' : 'b'].name);
  }
}

/** Each way on a line, the evenest first: what the busiest partition gets, and what stays in order. @param {import('../element/now.js').Now} now */
export function ways({ report: { load, settings }, words, table, controls }) {
  const said = controls === 'all' ? table('load-choices') : undefined;
  if (said?.rows.length !== load.choices.length) return null;
  const all = said.rows.map(({ cells }, at) => {
    const { [load.of]: { busiest }, now } = load.choices[at];
    const cell = (/** @type {string} */ id) => cells[said.columns.findIndex((column) => column.id === id)];
    const [take] = cell('use');
    const action = /** @type {Extract<typeof take, {set: unknown}>} */ (take);
    const cost = words.text('ways.order', { order: plain(cell('order')) });
    return { name: plain(cell('key')), cost, action, share: busiest, isNow: [load.of, 'both'].includes(now) };
  }).sort(byShare);
  const others = all.filter(({ isNow }) => !isNow).slice(0, LISTED - 1);
  const listed = all.filter((way) => way.isNow || others.includes(way));
  if (load.countChoice) {
    const { count, busiestShare: share } = load.countChoice;
    const name = words.text('plan.load.count', { n: count });
    /** @type {[string, string][]} */
    const set = [['change.of', load.of], ['panel', 'plan']];
    listed.push({ name, cost: words.text('plan.load.cost'), action: { set, text: words.text('tabs.plan'), title: name }, share, isNow: false });
  }
  const rows = listed.sort(byShare).map(({ name, cost, action: { set, text, title }, share, isNow }) => {
    const bar = el('span', { class: 'bar', 'aria-hidden': 'true' });
    bar.style.setProperty('--share', String(share ?? 0));
    bar.style.setProperty('--chance', String(load[load.of].fairShare));
    return el('li', { 'data-certain': isNow },
      el('span', { class: 'who' }, el('b', {}, name), ' ', cost),
      el('span', { class: 'number' }, share === null ? '–' : words.share(share)), bar,
      el('button', { type: 'button', class: 'plain', 'aria-label': `${text}: ${title}`, 'aria-disabled': set.length === 0 && 'true', 'data-set': JSON.stringify(set) }, text));
  });
  // With much data the comparison comes once the hand rests.
  return el('div', { class: 'candidates ways', 'data-waits': rows.length === 0 },
    el('p', { class: 'heads' }, el('b', {}, words.text('ways.title')), el('span', {}, words.text('ways.busiest', { topic: settings[load.of].name })),
      el('span', { class: 'chance' }, words.text('legend.fair'))),
    el('ol', {}, ...rows));
}
