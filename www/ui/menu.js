// A button that opens a popover. Its content is built when it first opens, and updated only while it is open.

import { el, setAttribute, setText, sign } from './dom.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {{element: Element, update: (now: Now) => void}} Content */

/** The gap to the button and to the edge of the window, in pixels. */
const GAP = 6;

/** A button with a handler. @param {string} className @param {string} act @param {() => void} press @param {AbortSignal} signal */
export function button(className, act, press, signal) {
  const made = el('button', { type: 'button', class: className, 'data-act': act });
  made.addEventListener('click', () => made.getAttribute('aria-disabled') !== 'true' && press(), { signal });
  return made;
}

export class Menu {
  /** @type {Now | null} */
  #now = null;
  /** @type {Content | null} */
  #content = null;
  #isOpen = false;
  label = el('span');

  /** @param {string} name @param {string} className the button's @param {(menu: Menu) => Content} build @param {AbortSignal} signal */
  constructor(name, className, build, signal) {
    const attributes = { type: 'button', class: className, 'data-menu': name, 'aria-expanded': 'false' };
    this.button = el('button', attributes, this.label, sign('down'));
    this.popover = el('div', { class: `menu ${name}-menu`, popover: 'auto', role: 'group' });
    this.element = el('div', { class: 'menu-anchor' }, this.button, this.popover);
    this.button.popoverTargetElement = this.popover;
    const toggle = (/** @type {Event} */ event) => {
      this.#isOpen = /** @type {ToggleEvent} */ (event).newState === 'open';
      setAttribute(this.button, 'aria-expanded', String(this.#isOpen));
      if (!this.#isOpen) {
        // Inside a shadow root, the browser does not return the focus by itself.
        if (this.popover.matches(':focus-within')) this.button.focus({ preventScroll: true });
        return;
      }
      if (!this.#content) this.popover.append((this.#content = build(this)).element);
      if (this.#now) this.#content.update(this.#now);
      this.#place();
    };
    this.popover.addEventListener('beforetoggle', toggle, { signal });
    const leave = (/** @type {FocusEvent} */ { relatedTarget: next }) =>
      next instanceof Element && !this.element.contains(next.assignedSlot ?? next) && this.close();
    this.element.addEventListener('focusout', leave, { signal });
    // Before iOS 18.3, a tap outside does not dismiss a popover.
    const tap = (/** @type {PointerEvent} */ event) =>
      event.pointerType === 'touch' && !event.composedPath().includes(this.element) && this.close();
    document.addEventListener('pointerdown', tap, { signal });
  }

  /** Opens towards the middle of the window. */
  #place() {
    const { top, right, bottom, left } = this.button.getBoundingClientRect();
    const { clientWidth: width, clientHeight: height } = document.documentElement;
    const zoom = /** @type {{currentCSSZoom?: number}} */ (this.button).currentCSSZoom ?? 1;
    const px = (/** @type {number} */ length) => `${length / zoom}px`;
    const [opensUp, opensLeft] = [top > height - bottom, left + right > width];
    Object.assign(this.popover.style, {
      top: opensUp ? 'auto' : px(bottom + GAP),
      bottom: opensUp ? px(height - top + GAP) : 'auto',
      left: opensLeft ? 'auto' : px(left),
      right: opensLeft ? px(width - right) : 'auto',
      maxHeight: px((opensUp ? top : height - bottom) - 2 * GAP),
    });
  }

  open() {
    if (!this.#isOpen) this.popover.showPopover();
  }

  close() {
    if (this.#isOpen && this.popover.isConnected) this.popover.hidePopover();
  }

  /** @param {Now} now @param {string} label */
  update(now, label) {
    this.#now = now;
    setText(this.label, label);
    setAttribute(this.popover, 'aria-label', label);
    if (this.#isOpen) this.#content?.update(now);
  }
}

/** A labelled setting in a menu. The control carries its own accessible name. @param {...Node} controls */
export function setting(...controls) {
  const label = el('span', { 'aria-hidden': 'true' });
  return { label, element: el('div', { class: 'setting' }, label, ...controls) };
}
