// What the key list shows next to each key in the open panel: its partitions, consumers or slots, and whether they match.

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').KeyRow} KeyRow */
/**
 * @typedef {object} Columns
 * @property {string[]} heads one or two
 * @property {(row: KeyRow) => {at: (number | null)[], matches: boolean | null}} of
 * @property {[undecided: string, same: string, different: string]} answers message ids
 * @property {boolean} isJudged whether a match matters
 */

/** @param {Now} now @returns {Columns} */
export function columnsOf({ report: { settings, redis, evidence }, words }) {
  const { panel, topics, join, assignor, literalKeys } = settings;
  const isJudged = join !== 'none' && !['load', 'plan', 'lag'].includes(panel);
  const heads = (/** @type {string} */ only) => (topics === 1 ? [words.text(only)] : ['A', 'B']);
  if (panel === 'redis') {
    const of = (/** @type {KeyRow} */ row) => {
      const pair = redis.rows.find(({ id }) => id === row.id);
      return { at: pair?.keys.slice(0, 2).map(({ slot }) => slot) ?? [null, null], matches: pair?.together ?? null };
    };
    const answers = /** @type {const} */ (['keys.random', 'keys.together', 'keys.apart']);
    return { heads: literalKeys ? [words.text('keys.slot')] : ['A', 'B'], of, answers: [...answers], isJudged: true };
  }
  if (panel === 'consumers') {
    const isShared = assignor === 'share';
    return {
      heads: heads('table.member'),
      of: ({ memberA, memberB, linesUp }) => ({
        at: [memberA, memberB],
        matches: isShared || linesUp === null ? null : memberA === memberB,
      }),
      answers: [isShared ? 'keys.anyMember' : 'keys.neither', 'keys.oneMember', 'keys.twoMembers'],
      isJudged,
    };
  }
  /** @type {Columns} */
  const columns = {
    heads: heads('table.partition'),
    of: ({ a, b, linesUp }) => ({ at: [a, b], matches: linesUp }),
    answers: ['keys.neither', 'keys.linesUp', 'keys.doesNot'],
    isJudged,
  };
  if (panel === 'change')
    return { ...columns, heads: [words.text('keys.old'), words.text('keys.new')], isJudged: true };
  const seen = [evidence.a, evidence.b].map(
    (found) => found && new Map(found.places.map(({ id, partition }) => [id, partition])),
  );
  if (panel !== 'producer' || !seen.some(Boolean)) return columns;
  // Where a key was seen takes the place of where it belongs.
  return {
    ...columns,
    heads: columns.heads.map((head, side) => (seen[side] ? words.text('producer.seen') : head)),
    of(row) {
      const [a, b] = [row.a, row.b].map((at, side) => (seen[side] ? (seen[side].get(row.id) ?? null) : at));
      return { at: [a, b], matches: a === null || b === null ? null : a === b };
    },
  };
}
