// What mends the answer, with what it costs, a way to see it at work, and the line to copy. Once all is well, what to look at next.

import { copyInto } from '../ui/controls.js';
import { el, patch, setAttribute, setText, sign } from '../ui/dom.js';
import { asToolbar, oneStop } from '../ui/one-stop.js';

/** @typedef {import('../element/words.js').Words} Words */
/** @typedef {import('../element/engine.js').Said['verdict']} Verdict */
/** @typedef {Verdict['fixes'][number]} Fix */

export class FixView {
  #leaf = 0;
  /** @type {Fix[]} */
  #fixes = [];
  /** @type {Words | null} */
  #words = null;

  /**
   * @param {import('../ui/controls.js').Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(edit, signal) {
    const button = (/** @type {string} */ name, /** @type {() => void} */ press, /** @type {Node[]} */ ...inside) => {
      const made = el('button', { type: 'button', class: name }, ...inside);
      made.addEventListener('click', press, { signal });
      return made;
    };
    this.title = el('h2', { tabindex: -1 });
    this.what = el('span', { class: 'summary' });
    this.tryText = el('span');
    this.try = button('plain try', () => {
      for (const [field, value] of this.shown?.set ?? []) edit(field, value);
    }, this.tryText);
    this.copyText = el('span');
    this.copy = button('plain copy', () => this.#copy(), sign('copy'), this.copyText);
    this.count = el('span');
    this.nextText = el('span', { class: 'hidden' });
    this.next = button('bare leaves', () => this.#turn(), this.count, this.nextText, sign('right'));
    this.acts = el('div', { class: 'acts' }, this.try, this.copy, this.next);
    oneStop(this.acts, signal);
    this.command = el('code');
    this.line = el('div', { class: 'line' }, this.command);
    const head = el('header', {}, this.title, this.what, this.acts);
    const sized = new ResizeObserver(() => {
      // What scrolls has to be reached by keys; what does not is no stop.
      setAttribute(this.line, 'tabindex', this.line.scrollHeight > this.line.clientHeight ? 0 : null);
      // At the foot of a phone only its head is seen.
      this.element.style.setProperty('--rest', `${this.element.offsetHeight - this.element.clientTop - head.offsetHeight}px`);
    });
    signal.addEventListener('abort', () => sized.disconnect());
    this.cost = el('p', { class: 'cost' });
    this.others = el('ul', { class: 'next' });
    this.element = el('section', { class: 'fix', part: 'fix' }, head, this.line, this.cost, this.others);
    for (const one of [this.command, this.element]) sized.observe(one);
    this.others.addEventListener('click', (event) => {
      const panel = /** @type {Element} */ (event.target).closest('button')?.dataset.panel;
      if (!panel) return;
      edit('panel', panel);
      this.onLeave(panel);
    }, { signal });
  }

  /** The fix that is shown. */
  get shown() {
    return this.#fixes[this.#leaf] ?? null;
  }

  /** Called when another fix is shown. */
  onTurn = () => {};

  /** Called when somebody goes on to another panel. @type {(panel: string) => void} */
  onLeave = () => {};

  /** After the last fix comes the first. */
  #turn() {
    this.#leaf = (this.#leaf + 1) % this.#fixes.length;
    this.#show();
    this.onTurn();
  }

  async #copy() {
    const text = this.shown?.command ?? '';
    // A page may forbid it; the line is there to be selected.
    if (this.#words && !(await copyInto(this.copy, this.#words, () => text))) getSelection()?.selectAllChildren(this.command);
  }

  #show() {
    const words = this.#words;
    if (!words) return;
    const { shown } = this;
    setText(this.what, shown?.title ?? '');
    // Of a line each word stays whole, whatever hyphens it has.
    const command = shown?.command ?? '';
    patch(this.command, shown?.isLine ? command.split(/(\s+)/).map((part, at) => (at % 2 === 1 ? part : el('span', {}, part))) : [command]);
    this.line.hidden = !shown;
    setAttribute(this.command, 'class', shown?.isLine ? null : 'none');
    setText(this.tryText, words.text('fix.try'));
    setText(this.copyText, words.text('fix.copyButton'));
    setAttribute(this.copy, 'aria-label', words.text('fix.copy'));
    this.copy.hidden = !shown?.isLine;
    // The button that was pressed may go with what it did.
    const hadFocus = this.try.matches(':focus');
    this.try.hidden = !shown || shown.set.length === 0;
    if (hadFocus && this.try.hidden) this.title.focus();
    setText(this.cost, shown?.not ?? this.#advice);
    this.next.hidden = this.#fixes.length < 2;
    setText(this.count, words.text('fix.count', { n: this.#leaf + 1, m: this.#fixes.length }));
    setText(this.nextText, words.text('fix.next'));
    asToolbar(this.acts, words.text('fix.title'));
  }

  /** What to do where there is no fix. */
  #advice = '';

  /** @param {Verdict} verdict @param {Words} words */
  update({ tone, fixes, advice, next }, words) {
    this.#words = words;
    // Only a fix that the user turned to stays in front of a safer one.
    const before = this.#leaf > 0 ? this.shown?.id : undefined;
    this.#fixes = [...fixes].sort((one, other) => one.rank - other.rank);
    this.#advice = advice ?? (next.length > 0 || tone === 'off' || tone === 'random' ? '' : words.text('fix.none'));
    this.#leaf = Math.max(0, this.#fixes.findIndex((fix) => fix.id === before));
    const title = words.text(next.length > 0 ? 'fix.next.title' : 'fix.title');
    setText(this.title, title);
    setAttribute(this.element, 'aria-label', title);
    patch(this.others, next.map(({ panel, text }) =>
      el('li', {}, el('button', { type: 'button', 'data-panel': panel }, el('b', {}, words.text(`tabs.${panel}`)), el('span', {}, text), sign('right')))));
    this.others.hidden = next.length === 0;
    this.#show();
  }
}
