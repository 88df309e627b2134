// Stands in for a view's controls until the engine arrives, and then hands over what was typed, pasted or pressed, and the focus.

import { formIn } from '../base/form.js';
import { isAlone } from '../base/files.js';
import { EarlyField } from '../early/field.js';
import { noticeOf } from '../early/load-notice.js';
import { StaticControls, cardOf, controlsOf } from '../early/static-controls.js';
import { acceptAnywhere } from '../keys/anywhere.js';
import { el, setAttribute } from '../ui/dom.js';
import { carryText, focusIfInView, liveControl } from './live-control.js';
import { reloadWith, restoreAfterReload } from './reload.js';

/** @typedef {import('../early/field.js').Entered} Entered */

/** In milliseconds. The other figure may be waiting for a file that this one does not need. */
const MAX_WAIT = 2000;
/** In milliseconds. Between two syllables, an input method ends a composition and starts the next at once. */
const POLL = 50;

export class EarlyInput {
  #host;
  #store;
  #room;
  /** While it is shown. @type {AbortController | null} */
  #shown = null;
  /** The field of a figure without a static form. */
  #ownField;
  #element;
  /** It happens once, so that a reload under way keeps what it carries. */
  #hasRestored = false;

  /** @param {HTMLElement} host @param {import('./store.js').Store} store @param {import('./room.js').Room} room */
  constructor(host, store, room) {
    this.#host = host;
    this.#store = store;
    this.#room = room;
    this.#ownField = new EarlyField(() => store.can.keyList);
    this.#element = el('div', { class: 'early' }, this.#ownField.input, this.#ownField.status);
  }

  get #field() {
    return controlsOf(this.#host)?.field ?? this.#ownField;
  }

  /** Whether the reader has used a control that the live view has yet to replace. */
  get isUsed() {
    const { input, entered } = this.#ownField;
    return controlsOf(this.#host)?.isUsed ?? (input.value !== '' || entered.length > 0);
  }

  /** Resolves once the reader is in the middle of neither a click nor a composed word. */
  async awaitPause() {
    const [controls, field] = [controlsOf(this.#host), this.#field];
    while (controls?.isPressed || (field.isComposing && field.input.isConnected)) {
      if (field.isComposing) field.showReady();
      await new Promise((resolve) => setTimeout(resolve, POLL));
    }
  }

  /** Shows the downloads' progress, unless nobody waits for this figure. */
  showProgress() {
    const notice = noticeOf(this.#host);
    if (controlsOf(this.#host)?.isIdle) notice.hide();
    else notice.showProgress(this.#store.language, () => this.#tryAgain());
  }

  /** Says that a file failed to load, unless nobody waits for this figure. Any use of it is a retry. @param {() => void} retry */
  showFailure(retry) {
    const controls = controlsOf(this.#host);
    if (controls) controls.onIntent = (isUsed) => isUsed && retry();
    this.#ownField.onAdd = retry;
    if (!controls?.isIdle) noticeOf(this.#host).showFailure(this.#store.language, () => this.#tryAgain(retry));
  }

  /** @param {() => void} [retry] */
  #tryAgain(retry) {
    const controls = controlsOf(this.#host);
    if (controls) controls.focusControl();
    else this.#ownField.input.focus();
    if (isAlone()) this.reload();
    else retry?.();
  }

  /** Reloads the page. A single-file page keeps what was typed; any other page's history may belong to its host. */
  reload() {
    if (isAlone()) reloadWith(this.#field);
    else location.reload();
  }

  /** Lets the static figures that the reader has used become live first, since this one may show the key of one of them. */
  async awaitUsedFigures() {
    const root = /** @type {Document | ShadowRoot} */ (this.#host.getRootNode());
    const used = [...root.querySelectorAll(this.#host.localName)].filter((figure) => controlsOf(figure)?.isUsed);
    if (this.isUsed || used.length === 0) return;
    const settled = Promise.all(used.map((figure) => Reflect.get(figure, 'settled')));
    await Promise.race([settled, new Promise((resolve) => setTimeout(resolve, MAX_WAIT))]);
  }

  /** Shows the input if the view that is loading has one. */
  update() {
    const [host, { can, lesson }] = [this.#host, this.#store];
    const hasYourKey = formIn(host).fields.includes('yours') && !host.hasAttribute('concealed');
    const hasInput = lesson === '' && (can.keyList || hasYourKey);
    const card = hasInput && !this.#shown && cardOf(host);
    const controls = controlsOf(host) ?? (card ? new StaticControls(host, card) : undefined);
    if (controls) controls.onIntent = (isUsed) => isUsed && !controls.isReplaced && this.showProgress();
    if (hasInput && !controls) this.#showOwnField();
    else this.hide();
    if (!hasInput || !isAlone() || this.#hasRestored) return;
    this.#hasRestored = true;
    restoreAfterReload(this.#field);
  }

  #showOwnField() {
    const [host, element, { can, language }] = [this.#host, this.#element, this.#store];
    const { kind, fields } = formIn(host);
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

  /** Nothing is loading any more. The controls stay, with what was typed. */
  stop() {
    noticeOf(this.#host).hide();
    this.#field.showLoading(false);
  }

  /** @param {{element: HTMLElement, replay?: (entered: Entered[]) => void}} view @param {() => void} show puts the view in the fallback's place */
  handOver(view, show) {
    const controls = controlsOf(this.#host);
    const { input: early, entered } = this.#field;
    const focused = controls ? controls.focused : this.#host.shadowRoot?.activeElement;
    show();
    const live = view.element.querySelector('[data-field="add"], [data-field="yours"]');
    if (live instanceof HTMLInputElement) {
      carryText(early, live, focused === early);
      early.value = '';
      if (entered.length > 0) view.replay?.(entered.splice(0));
    }
    this.hide();
    this.stop();
    if (!controls) return;
    controls.isReplaced = true;
    for (const count of controls.counts) {
      const stepper = view.element.querySelector(`input[data-field="${CSS.escape(count.name)}"]`);
      if (stepper instanceof HTMLInputElement) carryText(count, stepper, focused === count);
    }
    if (focused instanceof HTMLButtonElement) focusIfInView(liveControl(view.element, focused));
    for (const pending of controls.pending.splice(0)) {
      if (typeof pending === 'function') pending();
      else if (pending.name !== 'explore') liveControl(view.element, pending)?.click();
    }
  }
}
