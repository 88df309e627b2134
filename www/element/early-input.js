// Stands in for a view's controls until the engine arrives, and then hands over what was typed, pasted or pressed, and the focus.

import { formIn } from '../base/form.js';
import { EarlyField } from '../early/field.js';
import { StaticControls, cardOf, controlsOf } from '../early/static-controls.js';
import { acceptAnywhere } from '../keys/anywhere.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { liveControl } from './live-control.js';

/** @typedef {import('../early/field.js').Entered} Entered */

/** In milliseconds. The focus may move while two figures wait for each other. */
const MAX_WAIT = 2000;

export class EarlyInput {
  #host;
  #store;
  #room;
  /** While it is shown. @type {AbortController | null} */
  #shown = null;
  /** The field of a figure without a static form. */
  #field;
  #element;

  /** @param {HTMLElement} host @param {import('./store.js').Store} store @param {import('./room.js').Room} room */
  constructor(host, store, room) {
    this.#host = host;
    this.#store = store;
    this.#room = room;
    this.#field = new EarlyField(() => store.can.keyList);
    this.#element = el('div', { class: 'early' }, this.#field.input, this.#field.status);
  }

  /** Resolves once no click on the static figure is under way. */
  get released() {
    return controlsOf(this.#host)?.released;
  }

  /** Lets the static figure that the reader is using become live first. */
  async awaitUsedFigure() {
    const used = document.activeElement?.closest(this.#host.localName);
    if (!used || used === this.#host || controlsOf(used)?.isReplaced !== false) return;
    await Promise.race([Reflect.get(used, 'settled'), new Promise((resolve) => setTimeout(resolve, MAX_WAIT))]);
  }

  /** Shows the input if the view that is loading has one. */
  update() {
    const [host, element, { can, lesson, language }] = [this.#host, this.#element, this.#store];
    const { kind, fields } = formIn(host);
    const hasInput = can.keyList || (fields.includes('yours') && !host.hasAttribute('concealed'));
    const controls = controlsOf(host);
    if (controls) controls.isStopped = false;
    if (!hasInput || lesson !== '' || controls) return this.hide();
    const card = !this.#shown && cardOf(host);
    if (card) return void new StaticControls(host, card);
    setAttribute(element, 'data-form', kind);
    setAttribute(element, 'data-only', fields.length === 1);
    setAttribute(element, 'data-later', fields.indexOf('yours') > 0);
    setAttribute(element, 'data-heading', kind === 'captioned' && Boolean(host.getAttribute('heading')));
    setAttribute(element, 'lang', language);
    this.#field.label(language);
    this.#field.showLoading();
    if (this.#shown) return;
    this.#shown = new AbortController();
    if (can.reader) acceptAnywhere(element, can.document, (source) => this.#field.add({ source }), this.#shown.signal);
    this.#room.works.after(element);
    if (kind === 'playground') this.#room.measureFallback();
  }

  hide() {
    this.#shown?.abort();
    this.#shown = null;
    this.#element.remove();
  }

  /** Nothing is loading any more. A static figure keeps its controls, and what was typed. */
  stop() {
    this.hide();
    const controls = controlsOf(this.#host);
    if (!controls) return;
    controls.isStopped = true;
    setText(controls.field.status, '');
  }

  /** @param {{element: HTMLElement, replay?: (entered: Entered[]) => void}} view @param {() => void} show puts the view in the fallback's place */
  handOver(view, show) {
    const controls = controlsOf(this.#host);
    const { input: early, entered } = controls?.field ?? this.#field;
    const focused = controls ? controls.focused : this.#host.shadowRoot?.activeElement;
    show();
    const live = view.element.querySelector('[data-field="add"], [data-field="yours"]');
    if (live instanceof HTMLInputElement) {
      // This also commits a word that a phone's keyboard is composing.
      if (focused === early) live.focus({ preventScroll: true });
      if (early.value !== '') {
        live.value = early.value;
        live.setSelectionRange(early.selectionStart, early.selectionEnd);
        live.dispatchEvent(new Event('input', { bubbles: true }));
        early.value = '';
      } else if (live.matches(':focus')) live.select();
      if (entered.length > 0) view.replay?.(entered.splice(0));
    }
    this.stop();
    if (!controls) return;
    controls.isReplaced = true;
    if (focused instanceof HTMLButtonElement) liveControl(view.element, focused)?.focus({ preventScroll: true });
    for (const pending of controls.pending.splice(0)) {
      if (typeof pending === 'function') pending();
      else if (pending.name !== 'explore') liveControl(view.element, pending)?.click();
    }
  }
}
