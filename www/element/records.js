// The settings that records with partitions imply. They replace the example's values, never the user's.

/** @typedef {'a' | 'b'} Side */
/** @typedef {[field: string, value: string]} Field */
/** @typedef {import('./engine.js').Report} Report */
/** @typedef {import('./example.js').Example} Example */

/**
 * The number of topics, their names and the partition count.
 * @param {Report} report @param {Side} side @param {Example} example @param {string} [name] the topic that the records name
 * @returns {Field[]}
 */
export function topicFields({ settings, evidence, observed, link }, side, example, name) {
  const coverage = evidence[side]?.coverage;
  // Cluster output describes the topics itself.
  if (!coverage || observed?.topics.length) return [];
  const { assumed } = settings;
  const isSingle = settings.topics === 1 || (side === 'a' && assumed.includes('topics'));
  /** @type {Field[]} */
  const fields = isSingle && settings.topics > 1 ? [['topics', '1']] : [];
  for (const id of /** @type {Side[]} */ (isSingle ? ['a'] : ['a', 'b'])) {
    const own = (id === side && name) || (isSingle ? 'my-topic' : `topic-${id}`);
    if (example.owns(`${id}.name`, link)) fields.push([`${id}.name`, own]);
    // A topic without records starts from the count of the one with records.
    if (assumed.includes(id) && (id === side || !evidence[id]))
      fields.push([id, String(coverage.count ?? coverage.leastCount)]);
  }
  const isKnown = (/** @type {string} */ field) => field === 'topics' || (field === side && coverage.count !== null);
  return [...fields, ['assumed', assumed.filter((field) => !isKnown(field)).join(',')]];
}

/** The client and its key format. @param {Report} report @param {Side} side @param {Example} example @returns {Field[]} */
export function producerFields({ settings, evidence }, side, example) {
  const certain = evidence[side]?.candidates.filter((one) => one.certain) ?? [];
  // If one producer took over from another, the later one describes the topic.
  const found = certain.find(({ from }) => from) ?? certain[0];
  const [client, format] = [`${side}.client`, `${side}.format`];
  if (!found || !settings.assumed.includes(client)) return [];
  /** @type {Field[]} */
  const fields = [[client, found.client]];
  if (settings[side].format === 'text' && !example.edited.has(format)) fields.push([format, found.format]);
  return fields;
}
