// Load on the full page: what else a topic's records could be keyed by.

import { Choice, Select } from '../ui/controls.js';
import { el, setText } from '../ui/dom.js';
import { nodes, plain } from '../ui/said.js';
import { showKeyColumn } from './keyed-by.js';

/** @param {import('../element/now.js').Now['report']} report */
const hasKeyColumns = ({ settings, keys, load }) => settings.columns.length >= 2 && !keys.counted && !load.candidates;

/** The switch between the topics, and the key column of the selected one. */
export class LoadBar {
  /** @type {'a' | 'b'} */
  #topic = 'a';

  /** @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(edit, signal) {
    this.label = el('span', { 'aria-hidden': 'true' });
    this.of = new Choice('load.of', ['a', 'b'], edit, signal);
    this.topicRow = el('div', { class: 'row' }, this.label, this.of.element);
    /** @type {import('../ui/controls.js').Edit} */
    const setKey = (_, columns) => {
      const topic = this.#topic;
      // Otherwise the controls would switch to whichever topic is then more skewed.
      if (!this.topicRow.hidden) edit('load.of', topic);
      edit(`${topic}.key`, columns);
    };
    this.keyLabel = el('span', { 'aria-hidden': 'true' });
    this.key = new Select('load.key', setKey, signal);
    this.keyRow = el('div', { class: 'row' }, this.keyLabel, this.key.element, this.key.issue.element);
    this.element = el('div', { class: 'groupbar' }, this.topicRow, this.keyRow);
  }

  /** Whether there is nothing to choose. @param {import('../element/now.js').Now} now */
  isEmpty({ report }) {
    return !hasKeyColumns(report) && (report.settings.topics === 1 || !report.load.candidates);
  }

  /** @param {import('../element/now.js').Now} now */
  update({ report, words, issue, topicLabel }) {
    const { load, settings } = report;
    this.#topic = load.of;
    this.topicRow.hidden = settings.topics === 1;
    this.keyRow.hidden = !hasKeyColumns(report);
    setText(this.label, words.text('load.of'));
    this.of.update(load.of, words.text('load.ofLabel'), (id) => topicLabel(settings[id === 'a' ? 'a' : 'b'].name));
    setText(this.keyLabel, words.text('load.keyColumn'));
    showKeyColumn(this.key, load.of, report, words, issue);
  }
}

/** The options in the engine's order, each with its skew and its cost. @param {import('../element/now.js').Now} now */
export function ways({ report: { load, settings }, words, table, can }) {
  const said = can.tools ? table('load-ways') : undefined;
  if (!said) return null;
  const column = said.columns.findIndex(({ id }) => id === 'ratio');
  const ratios = said.rows.map(({ values }) => Number(values?.[column]) || 0);
  const longest = Math.max(1, ...ratios);
  const rows = said.rows.map(({ cells, mark }, index) => {
    const [name, cost, ratio, share] = cells.map(plain);
    const bar = el('span', { class: 'bar', 'aria-hidden': 'true' });
    bar.style.setProperty('--share', String(ratios[index] / longest));
    bar.style.setProperty('--chance', String(1 / longest));
    return el('li', { 'data-certain': Boolean(mark) },
      el('span', { class: 'who' }, el('b', {}, name), ' ', cost),
      el('span', { class: 'number', title: share }, ratios[index] ? `${ratio}×` : ratio), bar,
      ...nodes(cells[cells.length - 1]));
  });
  // With much data the comparison comes once the hand rests.
  return el('div', { class: 'candidates ways', 'data-waits': rows.length === 0 },
    el('p', { class: 'heads' }, el('b', {}, words.text('ways.title')), el('span', {}, words.text('ways.busiest', { topic: settings[load.of].name })),
      el('span', { class: 'chance' }, words.text('legend.fair'))),
    el('ol', {}, ...rows));
}
