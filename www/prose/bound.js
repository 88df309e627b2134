// The base of the elements that bind prose to a figure: they find it by the id in `for`, and follow its renders.

import { loadWords } from '../base/words.js';

/** @typedef {import('../co-partition.js').CoPartition} CoPartition */

/** On a server there are no elements. The class then exists, and does nothing. */
export const Base = /** @type {typeof HTMLElement} */ (globalThis.HTMLElement ?? class {});

/** Resolves once the document is parsed, and a framework has mounted what it renders together. @returns {Promise<unknown>} */
const parsed = () =>
  new Promise((resolve) =>
    document.readyState === 'loading' ? document.addEventListener('DOMContentLoaded', resolve) : setTimeout(resolve),
  );

/** The messages in the language of the prose; `undefined` if they cannot be loaded, which a figure reports. @param {Element} element */
export function wordsOf(element) {
  const lang = element.closest('[lang]')?.getAttribute('lang') ?? '';
  return loadWords(lang.toLowerCase().slice(0, 2)).catch(() => undefined);
}

export class Bound extends Base {
  #life = new AbortController();
  #logged = '';

  connectedCallback() {
    this.#life = new AbortController();
    const onRender = (/** @type {Event} */ { target }) => target === this.figure && this.#follow();
    this.getRootNode().addEventListener('cp-render', onRender, { signal: this.#life.signal });
    this.attributeChangedCallback();
  }

  disconnectedCallback() {
    this.#life.abort();
  }

  async attributeChangedCallback() {
    await parsed();
    if (this.isConnected) this.#follow();
  }

  /** The figure that `for` names. @returns {CoPartition | null} */
  get figure() {
    const found = this.findById(this.getAttribute('for') ?? '');
    return found && 'shareLink' in found ? /** @type {CoPartition} */ (found) : null;
  }

  /** The attribute `fields` in link syntax. Spaces may separate fields too. */
  get linkFields() {
    return (this.getAttribute('fields') ?? '').trim().replace(/\s+(?=[\w.]+=)/g, '&');
  }

  /** @param {string} id */
  findById(id) {
    return /** @type {Document | ShadowRoot} */ (this.getRootNode()).getElementById?.(id);
  }

  #follow() {
    const { figure } = this;
    if (!figure) this.logError(`no <co-partition> has the id "${this.getAttribute('for') ?? ''}".`);
    else if (figure.sentence !== '') this.onRender(figure);
  }

  /** The figure has rendered a report. @param {CoPartition} _figure */
  onRender(_figure) {}

  logMissingPath() {
    this.logError(`the report of "${this.figure?.id}" has no value at the path "${this.getAttribute('path') ?? ''}".`);
  }

  /** Tells the page's author of a mistake in the markup, once. @param {string} message */
  logError(message) {
    if (this.#logged !== message) console.error(`<${this.localName}>: ${message}`, this);
    this.#logged = message;
  }
}
