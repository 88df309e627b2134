// <co-partition-guess for="ID" path="…" options="0|1|2">: asks the reader for a value of a figure's report, then reveals the figure.
// Until the figure has rendered it is only its question, and hides nothing, so an article stays readable if the engine fails to load.

import { formatted } from '../base/paths.js';
import { CHOICES_STYLE, choices } from '../ui/choices.js';
import { adopt, el, patch, setText } from '../ui/dom.js';
import { Bound, wordsOf } from './bound.js';

/** @typedef {import('../base/words.js').Words} Words */

const STYLE = `
:host(:not([hidden])) { display: grid; align-content: space-between; gap: 8px; }
slot { display: block; font-weight: 600; }
.row { display: flex; flex-wrap: wrap; gap: 6px 12px; }
.row > div { flex: 100 1 400px; min-width: 0; }
[part='button'], p { flex: 1 0 150px; box-sizing: border-box; height: 38px; font: inherit; font-size: 14px; }
[part='button'] { padding: 0; border: 1px solid color-mix(in srgb, currentColor 50%, transparent); border-radius: 6px; background: none; color: inherit; cursor: pointer; }
[part='button'].filled { background: CanvasText; color: Canvas; font-weight: 600; forced-color-adjust: none; }
p { display: flex; align-items: center; margin: 0; line-height: 18px; outline: none; }
.explains > div { flex-basis: 290px; }
.explains > p { flex-basis: 260px; }
`;

export class CoPartitionGuess extends Bound {
  static observedAttributes = ['for', 'options', 'reveals'];

  #options = el('div');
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
    const root = this.attachShadow({ mode: 'open' });
    adopt(root, CHOICES_STYLE, STYLE);
    root.append(el('slot'), this.#row);
    this.#submit.addEventListener('click', () => this.#reveal());
    this.#options.addEventListener('click', ({ target }) => {
      const button = target instanceof Element ? target.closest('button') : null;
      if (!button || this.#isRevealed) return;
      const value = this.#values[Number(button.dataset.guess) - 1];
      this.#guess = value === this.#guess ? undefined : value;
      this.#update();
    });
  }

  get #values() {
    return this.#list('options');
  }

  /** @param {string} attribute */
  #list(attribute) {
    return (this.getAttribute(attribute) ?? '').split('|').map((value) => value.trim());
  }

  async onRender() {
    this.#words = await wordsOf(this);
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
    const options = this.#values.map((text) => ({ text, isChosen: text === guess, isCorrect: text === answer }));
    patch(this.#options, [choices(options, { label: this.textContent ?? '', isRevealed: this.#isRevealed })]);
    this.#updateProse();
    setText(this.#submit, guess === undefined ? words.text('prose.skip') : words.text('prose.lock', { guess }));
    this.#submit.classList.toggle('filled', guess !== undefined);
    if (answer === undefined) return;
    const predicted = this.#list('expected');
    const missed = guess !== undefined && predicted.includes(guess) ? 'prose.expected' : 'prose.wrong';
    const id = guess === undefined ? 'prose.answer' : guess === answer ? 'prose.right' : missed;
    const expected = new Intl.ListFormat(words.lang, { type: 'disjunction' }).format(predicted);
    this.#row.classList.toggle('explains', id === 'prose.expected');
    setText(this.#result, words.text(id, { guess: guess ?? '', answer, expected }));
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
