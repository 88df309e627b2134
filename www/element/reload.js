// A single-file page, such as an iframe's, can download its files again only by reloading. What the reader has typed goes along in
// `history.state`, which no server sees, and is removed from there as soon as the page is back.
//
// A sandboxed iframe gets a new origin when it reloads, and so loses its `history.state`. It uses its `window.name` in the same way.

/** @typedef {import('../early/field.js').EarlyField} EarlyField */

/** Separates the typed text from the name that the host page gave the iframe. */
const MARK = '\ncopartition-typed:';

/** @param {string} json */
function leave(json) {
  if (window.origin === 'null') window.name = window.name.split(MARK)[0] + MARK + json;
  else history.replaceState({ ...history.state, typed: json }, '');
}

/** @returns {string | undefined} */
function take() {
  const [name, named] = window.name.split(MARK);
  if (named) window.name = name;
  const { typed, ...others } = history.state ?? {};
  if (typed) history.replaceState(others, '');
  return typed ?? named;
}

/** A dropped file is not carried. @param {EarlyField} field */
export function reloadWith({ entered, input }) {
  // The browser's error page would replace the figure, and offer no way back to what was typed.
  if (!navigator.onLine && location.protocol !== 'file:') return;
  const texts = entered.filter((one) => 'line' in one || typeof one.source === 'string');
  leave(JSON.stringify({ entered: texts, text: input.value }));
  location.reload();
}

/** Puts back what was typed before such a reload, if there was one. @param {EarlyField} field */
export function restoreAfterReload(field) {
  const json = take();
  if (!json) return;
  const { entered, text } = JSON.parse(json);
  for (const one of entered) field.add(one);
  field.input.value = text;
  field.input.focus({ preventScroll: true });
}
