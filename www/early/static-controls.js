// The key field and buttons of a static figure. They record what the reader does, and the live figure replays it.

import { controlsIn, listedIn } from '../base/controls-attribute.js';
import { adopt, el } from '../ui/dom.js';
import { EarlyField } from './field.js';
import { MAX_COUNTS, addCountFields, dimResults, showPress, valuesIn } from './presses.js';
import { ROW_STYLE } from './static-style.js';

/** The loader and the element are bundled apart, and share the controls of a figure through this property of it. */
const SHARED = Symbol.for('copartition.static');

const TEXTS = {
  en: { yours: 'Your key', hint: 'Type anything', play: 'Play', explore: 'Explore' },
  id: { yours: 'Key Anda', hint: 'Ketik apa saja', play: 'Putar', explore: 'Jelajahi' },
};

/** @param {Element} element */
export const languageOf = (element) => (element.closest('[lang]')?.matches(':lang(id)') ? 'id' : 'en');

/** A scroll also brings controls under a mouse or a finger, but moves no mouse. @param {Event} move */
export const isPointing = (move) => move instanceof PointerEvent && move.pointerType === 'mouse';

/** The card that can stand in for a figure; `null` if the figure shows nothing without the engine. @param {Element} host @returns {HTMLElement | null} */
export function cardOf(host) {
  if (host.matches('[lesson], [concealed], [autoplay], [link*="lesson="]')) return null;
  if (controlsIn(host) === 'playground') return host.matches('[static]') ? null : host.querySelector('.cp-play');
  return host.matches('[compact][caption]') ? host.querySelector('.cp-card') : null;
}

/** @param {Element} host @returns {StaticControls | undefined} */
export const controlsOf = (host) => Reflect.get(host, SHARED);

export class StaticControls {
  /** The buttons that were pressed and the edits that were asked for, in order. @type {(HTMLButtonElement | (() => void))[]} */
  pending = [];
  /** Whether a pointer is down on the card. A swap would split its click. */
  isPressed = false;
  /** Whether the figure is live only because another one was used. It then reports neither progress nor a failure. */
  isIdle = false;
  /** Called when the reader points at a control, or uses one. @type {(isUsed: boolean) => void} */
  onIntent = () => {};
  /** Whether the live figure has taken over. */
  isReplaced = false;
  field;
  /** The fields of a playground's steppers. */
  counts;
  #wasUsed = false;
  #card;
  #root;
  /** The values that the card's chart is for. */
  #chartedValues;

  /** @param {Element} host @param {HTMLElement} card */
  constructor(host, card) {
    Reflect.set(host, SHARED, this);
    this.#card = card;
    const isPlayground = card.matches('.cp-play');
    this.field = new EarlyField(() => isPlayground);
    this.field.label(languageOf(card));
    this.field.onAdd = () => this.use();
    this.counts = addCountFields(card);
    this.#chartedValues = valuesIn(card);
    // A router may restore a copy of the page, which has the row without its shadow root.
    const row = card.querySelector('.cp-row') ?? el('div', { class: 'cp-row' });
    this.#root = row.attachShadow({ mode: 'open' });
    adopt(this.#root, ROW_STYLE);
    if (isPlayground) {
      for (const hidden of card.querySelectorAll('[hidden]')) hidden.removeAttribute('hidden');
      this.#root.append(el('label', { class: 'add' }, this.field.input));
      card.querySelector('.cp-keys')?.prepend(row);
    } else {
      this.#root.append(el('div', {}, el('slot', { name: 'title' }), ...this.#figureControls(host)));
      card.querySelector('.cp-title')?.setAttribute('slot', 'title');
      row.append(...card.querySelectorAll('.cp-title, form'));
      card.prepend(row);
      card.style.paddingTop = '10px';
    }
    this.#root.append(this.field.status);
    this.#listen();
  }

  /** Whether the reader has used a control, and is waiting for the live figure. */
  get isUsed() {
    return this.#wasUsed && !this.isReplaced;
  }

  /** The field or button that has the focus. */
  get focused() {
    return this.#root.activeElement ?? this.#card.querySelector('button:focus, .cp-counts :focus');
  }

  /** Takes the focus from a button that is about to go. */
  focusControl() {
    /** @type {HTMLElement | null} */ (this.#root.querySelector('input, button'))?.focus();
  }

  /** Says that the figure is loading, and asks for it. */
  use() {
    this.isIdle = false;
    this.#wasUsed = true;
    this.field.showLoading();
    this.#dimIfStale();
    this.onIntent(true);
  }

  #dimIfStale() {
    const hasEdits = this.field.entered.length > 0 || this.pending.some((one) => typeof one === 'function');
    dimResults(this.#card, hasEdits || valuesIn(this.#card) !== this.#chartedValues);
  }

  /** The snippet's own control, and the key field or one button. @param {Element} host */
  #figureControls(host) {
    const [texts, { input }] = [TEXTS[languageOf(this.#card)], this.field];
    const fields = listedIn(controlsIn(host)).map(([name]) => name);
    // Its author chose a figure that needs no engine.
    if (host.hasAttribute('data-snippet')) return [el('slot')];
    if (!fields.includes('yours')) {
      const name = host.matches('[panel="records"], [link*="panel=records"]') ? 'play' : 'explore';
      return [el('slot'), el('button', { type: 'button', name }, texts[name])];
    }
    input.placeholder = this.#card.dataset.cpYours ?? texts.hint;
    input.removeAttribute('aria-label');
    const label = el('label', { class: fields.length === 1 ? 'only' : 'beside' }, el('b', {}, texts.yours), input);
    return fields[0] === 'yours' ? [label, el('slot')] : [el('slot'), label];
  }

  #listen() {
    for (const count of this.counts) count.addEventListener('input', () => this.use());
    for (const type of ['pointermove', 'focusin', 'click'])
      this.#card.addEventListener(type, (event) => {
        const [target] = event.composedPath();
        const isButton = target instanceof HTMLButtonElement && target.name !== '';
        if (!isButton && ![this.field.input, ...this.counts].some((input) => input === target)) return;
        if (type === 'click' && isButton) {
          // The live switch moves only with its next report, so it would take two presses for one.
          const undone = target.name === 'tags' ? this.pending.indexOf(target) : -1;
          if (undone >= 0) this.pending.splice(undone, 1);
          // A stepper's field has the sum of its presses.
          else if (!(target.name in MAX_COUNTS)) this.pending.push(target);
          showPress(target);
        }
        if (type !== 'pointermove') this.use();
        else if (isPointing(event)) this.onIntent(false);
      });
    this.#card.addEventListener('pointerdown', () => {
      this.isPressed = true;
      const listening = new AbortController();
      const release = () => {
        listening.abort();
        // The click follows the release.
        setTimeout(() => (this.isPressed = false), 50);
      };
      for (const type of ['pointerup', 'pointercancel', 'contextmenu'])
        addEventListener(type, release, { capture: true, signal: listening.signal });
    });
  }
}
