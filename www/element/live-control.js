// Finds the control that takes the place of a static figure's button. Published posts contain these names and values.

/** `checkVisibility` needs Safari 17.4. @param {HTMLElement} control */
const isVisible = (control) =>
  control.getClientRects().length > 0 && getComputedStyle(control).visibility === 'visible';

/** @param {HTMLElement} view @param {HTMLButtonElement} button @returns {HTMLElement | undefined} */
export function liveControl(view, { name, value }) {
  const stepper = `.stepper:has([data-field="${CSS.escape(name)}"])`;
  /** @type {Record<string, string>} */
  const selectors = {
    panel: `[role="tab"][data-panel="${CSS.escape(value)}"]`,
    keys: '.drawer',
    tags: '.redis-bar [role="switch"]',
    play: '[data-act="play"]',
    explore: '.fields :is([aria-pressed="true"], input, select), [data-act^="play"], [tabindex="0"]',
  };
  const selector = selectors[name] ?? `${stepper} .step:${value === '-1' ? 'first' : 'last'}-child`;
  const controls = /** @type {HTMLElement[]} */ ([...view.querySelectorAll(selector)]);
  return controls.find(isVisible);
}

/** Leaves a reader who has scrolled away in place. Chrome on Android ignores `preventScroll`. @param {HTMLElement} [control] */
export function focusIfInView(control) {
  const box = control?.getBoundingClientRect();
  if (box && box.bottom > 0 && box.top < innerHeight) control?.focus({ preventScroll: true });
}

/** Gives a live field the text, selection and focus of the one that it replaces. @param {HTMLInputElement} early @param {HTMLInputElement} live @param {boolean} hasFocus */
export function carryText(early, live, hasFocus) {
  if (hasFocus) focusIfInView(live);
  const isTyped = early.value !== early.defaultValue;
  // An empty field stays empty while it has the focus, although the figure then shows its author's key.
  if (isTyped || live.matches(':focus')) {
    live.value = early.value;
    live.setSelectionRange(early.selectionStart, early.selectionEnd);
  }
  if (isTyped) live.dispatchEvent(new Event('input', { bubbles: true }));
}
