// Whether the charts show each key on its own.

/** `MAX_LINES` in src/report/keys.rs. */
const MAX_LINES = 40;

/** @param {import('./engine.js').Report} report */
export const hasFewKeys = ({ keys }) => !keys.counted && keys.distinct <= MAX_LINES;
