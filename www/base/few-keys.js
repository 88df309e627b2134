// Whether the charts show each key on its own.

/** `MAX_LINES` in src/report/keys.rs. */
const MAX_LINES = 40;

/** @param {import('./engine.js').Report} report */
export const hasFewKeys = ({ keys }) => !keys.counted && keys.distinct <= MAX_LINES;

/** Above this many partitions, the lanes are too thin to drag by. */
const MAX_LANES = 64;

/** Whether the partition counts can be dragged in the chart. @param {import('./engine.js').Report} report */
export const canDragRails = ({ settings: { panel, topics, a, b } }) =>
  panel === 'mapping' && topics > 1 && Math.max(a.partitions, b.partitions) <= MAX_LANES;
