// How long the steps of a replay take, in milliseconds.

/** @typedef {import('../pkg/copartition.js').RecordsReport} Records */

/** With reduced motion nothing travels, and each finished step is shown for this long. */
export const STILL = 1500;
const HOLD = 300;
const DURATIONS = { value: 1800, lookup: 1400, backlog: 700, resize: 400, send: 700, read: 600 };

/** The last event of a step. @param {Records} records @param {number} step */
export const eventOf = ({ events }, step) => events.filter((event) => event.step === step).at(-1);

/** The step of the pinned key's lookup, if there is one. @param {Records} records */
export const pinnedStep = ({ events, lookups }) =>
  events.filter(({ kind }) => kind === 'lookup')[lookups.findIndex(({ isPinned }) => isPinned)]?.step;

/** The time that a step's records travel. @param {Records} records @param {number} step */
export const durationOf = (records, step) => DURATIONS[eventOf(records, step)?.kind ?? 'read'];

/** The pause after a step. The first miss, and each step of a resize, has a headline to read. @param {Records} records @param {number} step */
export const holdOf = ({ story, events }, step) =>
  story === 'resize' || events.find(({ outcome }) => outcome === 'miss')?.step === step ? STILL : HOLD;
