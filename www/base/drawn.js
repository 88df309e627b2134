// What the charts and the key list show while a fix is previewed.

/** @typedef {import('../element/now.js').Now} Now */

/** With the report and text of the preview's selected side. A fix can change the keys, and so their ids. @param {Now} now @returns {Now} */
export const drawnIn = (now) => (now.preview ? { ...now, ...now.preview.drawn, typed: [] } : now);
