// Below the input: how a line was read, if that may be a surprise, and a button for the other reading.

import { el, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { classify } from './enter.js';
import { isImport, isSensitive, listedKeys } from './typed.js';

/** @typedef {import('../element/actions.js').Actions} Actions */
/** The line to enter instead, and the ids of its messages. @typedef {{line: string, action: string, note?: string}} Reading */

/** As in `1,000`, `Main Street, 24` and `38.7,-9.1`, but not `acme,70`. */
const DOUBTFUL_WEIGHT = /^([\d.+-]+,|[^"]*,[ -]+)[\d.]+$/;

/** @param {string} line @returns {Reading} */
const asOneKey = (line) => ({ line: `"${line.replaceAll('"', '""')}"`, action: 'page.whole' });

/** @param {Actions} actions @param {string} line @returns {Reading | null} */
function ofTyped(actions, line) {
  const isLeftOut = !actions.can().reader && isImport(line) && classify(actions, line).kind === 'refused';
  return isLeftOut && !isSensitive(line) ? asOneKey(line) : null;
}

/** @param {Actions} actions @param {string} line @returns {Reading | null} */
function ofAdded(actions, line) {
  const key = actions.parseLine(line)?.key ?? '';
  if (key !== line && DOUBTFUL_WEIGHT.test(line)) return { ...asOneKey(line), note: 'page.weight' };
  if (/^"[^",<]+"$/.test(line)) return { ...asOneKey(line), note: 'page.quotes' };
  if (key === key.trim() || listedKeys(line).length > 0) return null;
  return { line: line.replace(key, () => key.trim()), action: 'page.trim', note: 'page.space' };
}

export class Correction {
  #actions;
  #line = '';
  #note = el('span', { role: 'status' });
  #button;

  /** @param {Actions} actions @param {(line: string) => void} enter @param {AbortSignal} signal */
  constructor(actions, enter, signal) {
    this.#actions = actions;
    this.#button = button('link under', 'correct', () => enter(this.#line), signal);
    this.element = el('p', { class: 'correction', hidden: true }, this.#note, ' ', this.#button);
  }

  /** @param {string} text in the input; without one, the line that was just added @param {import('../base/words.js').Words} words */
  update(text, words) {
    const reading = text ? ofTyped(this.#actions, text) : ofAdded(this.#actions, this.#actions.lastTyped());
    this.#line = reading?.line ?? '';
    this.element.hidden = !reading;
    setText(this.#note, reading?.note ? words.text(reading.note) : '');
    setText(this.#button, reading ? words.text(reading.action) : '');
  }
}
