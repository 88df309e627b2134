// Reads an element's `controls`. The loader needs only this, and not the table of fields that form.js has.

/** `controls` is a boolean attribute of <video>, so minifiers remove its value. @param {Element} host */
export const controlsIn = (host) =>
  host.getAttribute(host.getAttribute('controls') === '' ? 'data-controls' : 'controls');

/** Each listed name, and its values if it has any, as in `b=6|8`. @param {string | null} controls */
export const listedIn = (controls) => (controls?.match(/[^\s,]+/g) ?? []).map((item) => item.split('='));
