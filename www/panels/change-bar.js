// The new partition count above its chart: of which topic, and how many.

import { Choice, NumberField } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */

export class ChangeBar {
  #most;

  /**
   * @param {import('../base/engine.js').Choices} catalog
   * @param {import('../ui/controls.js').Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(catalog, edit, signal) {
    this.#most = catalog.maxPartitions;
    this.ofLabel = el('span', { 'aria-hidden': 'true' });
    this.of = new Choice('change.of', ['a', 'b'], edit, signal);
    this.fromTo = el('b');
    this.count = new NumberField('change', edit, signal);
    this.element = el('div', { class: 'groupbar change', role: 'group' },
      el('div', { class: 'row' }, this.ofLabel, this.of.element),
      el('div', { class: 'row wide' }, this.fromTo, this.count.stepper),
      this.count.issue.element);
  }

  /**
   * @param {import('../element/now.js').Now} now
   * @param {(field: string) => string | undefined} draft
   * @param {(field: string) => string} issue
   */
  update({ report, words }, draft, issue) {
    if (!report.change) return;
    const { of, held } = report.change;
    const { a, b } = report.settings;
    const topic = of === 'a' ? a : b;
    setAttribute(this.element, 'aria-label', words.text('tabs.change'));
    /** @type {HTMLElement} */ (this.ofLabel.parentElement).hidden = report.settings.topics === 1;
    setText(this.ofLabel, words.text('change.of'));
    this.of.update(of, words.text('change.ofLabel'), (id) => (id === 'a' ? a.name : b.name));
    setText(this.fromTo, words.text('change.fromTo', { n: topic.partitions }));
    this.count.update({
      value: held.settings.b.partitions,
      most: this.#most,
      draft: draft('change'),
      issue: issue('change'),
      label: words.text('change.countOf', { topic: topic.name }),
      fewer: words.text('topic.fewer', { topic: topic.name }),
      more: words.text('topic.more', { topic: topic.name }),
    });
  }
}

/** The way to the replay of this resize, on the full page; nothing if no key moves. @param {import('../element/now.js').Now} now */
export function resizeLink({ report: { answer, change }, words, can }) {
  const grows = change !== null && change.held.settings.a.partitions < change.held.settings.b.partitions;
  if (!grows || answer.id !== 'keys-move' || !can.tools) return null;
  const set = JSON.stringify([['story', 'resize'], ['panel', 'records']]);
  return el('p', {}, el('button', { type: 'button', class: 'plain', 'data-set': set }, words.text('records.watch')));
}
