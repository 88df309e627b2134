// <co-partition-guess for="ID" path="…" options="0|1|2">: asks the reader for a value of a figure's report, then reveals the figure.
// Until the figure has rendered it is only its question, and hides nothing, so an article stays readable if the engine fails to load.

import { formatted } from '../base/paths.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { Bound } from './bound.js';

/** @typedef {import('../base/words.js').Words} Words */

const STYLE = `
:host(:not([hidden])) { display: grid; align-content: space-between; gap: 8px; }
slot { display: block; font-weight: 600; }
.row { display: flex; flex-wrap: wrap; gap: 6px 12px; }
[role='group'] { display: flex; flex: 100 1 400px; gap: 2px; }
button { box-sizing: border-box; height: 38px; padding: 0; border: 1px solid color-mix(in srgb, currentColor 50%, transparent); border-radius: 6px;
  background: none; color: inherit; font: inherit; }
button:enabled { cursor: pointer; }
button:enabled:hover { border-color: currentColor; }
button:disabled { border-color: color-mix(in srgb, currentColor 18%, transparent); }
[part='option'] { flex: 1; }
button[aria-pressed='true'] { border-color: currentColor; box-shadow: inset 0 0 0 2px; font-weight: 700; }
button.filled { background: CanvasText; color: Canvas; font-weight: 600; forced-color-adjust: none; }
[part='button'], p { flex: 1 0 150px; font-size: 14px; }
p { display: flex; align-items: center; height: 38px; margin: 0; line-height: 18px; outline: none; }
`;

/** @type {CSSStyleSheet | undefined} */
let sheet;

export class CoPartitionGuess extends Bound {
  static observedAttributes = ['for', 'options', 'reveals'];

  #options = el('div', { role: 'group', 'aria-labelledby': 'question' });
  #submit = el('button', { type: 'button', part: 'button' });
  #result = el('p', { part: 'result', role: 'status', tabindex: -1 });
  #row = el('div', { class: 'row' });
  /** @type {Words | undefined} */
  #words;
  /** @type {string | undefined} */
  #guess;
  /** The value when it was revealed: the reader may change the figure afterwards. @type {string | undefined} */
  #answer;
  #isRevealed = false;

  constructor() {
    super();
    if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(STYLE);
    const root = this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.append(el('slot', { id: 'question' }), this.#row);
    this.#submit.addEventListener('click', () => this.#reveal());
    this.#options.addEventListener('click', ({ target }) => {
      if (!(target instanceof HTMLButtonElement)) return;
      this.#guess = target.value === this.#guess ? undefined : target.value;
      this.#update();
    });
  }

  get #values() {
    return (this.getAttribute('options') ?? '').split('|').map((value) => value.trim());
  }

  async onRender() {
    this.#words = await this.loadWords();
    if (this.#words && !this.#row.hasChildNodes()) this.#row.append(this.#options, this.#submit);
    this.#update();
  }

  #reveal() {
    const { figure, linkFields } = this;
    if (!figure) return;
    this.#isRevealed = true;
    this.#submit.replaceWith(this.#result);
    figure.concealed = false;
    if (linkFields === '') this.#readAnswer();
    else {
      figure.addEventListener('cp-change', () => this.#readAnswer(), { once: true });
      figure.apply(linkFields);
      this.#update();
    }
    this.#result.focus({ preventScroll: true });
  }

  #readAnswer() {
    const answer = this.#words && formatted(this.figure?.report, this.getAttribute('path') ?? '', this.#words);
    if (answer === undefined) this.logMissingPath();
    else if (!this.#values.includes(answer)) this.logError(`the answer "${answer}" is not among the options.`);
    this.#answer = answer;
    this.#update();
  }

  #update() {
    const [words, guess, answer] = [this.#words, this.#guess, this.#answer];
    if (!words) return;
    this.#updateOptions();
    this.#updateProse();
    setText(this.#submit, guess === undefined ? words.text('prose.skip') : words.text('prose.lock', { guess }));
    this.#submit.classList.toggle('filled', guess !== undefined);
    if (answer === undefined) return;
    const id = guess === undefined ? 'prose.answer' : guess === answer ? 'prose.right' : 'prose.wrong';
    setText(this.#result, words.text(id, { guess: guess ?? '', answer }));
  }

  #updateOptions() {
    const buttons = () => [...this.#options.querySelectorAll('button')];
    const shown = buttons().map(({ value }) => value);
    if (shown.join('|') !== this.#values.join('|'))
      this.#options.replaceChildren(
        ...this.#values.map((value) => el('button', { type: 'button', part: 'option', value }, value)),
      );
    for (const button of buttons()) {
      setAttribute(button, 'aria-pressed', String(button.value === this.#guess));
      button.classList.toggle('filled', button.value === this.#answer);
      button.disabled = this.#isRevealed;
    }
  }

  /** Hides the elements that `reveals` lists. They keep their room, so nothing moves when they appear. */
  #updateProse() {
    for (const id of this.getAttribute('reveals')?.match(/\S+/g) ?? []) {
      const prose = this.findById(id);
      if (!prose) this.logError(`no element has the id "${id}".`);
      prose?.toggleAttribute('data-concealed', !this.#isRevealed);
      prose?.style.setProperty('visibility', this.#isRevealed ? null : 'hidden');
    }
  }
}
