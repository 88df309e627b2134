// Which topic each card shows. A card follows its topic when the selection changes the ids, and keeps its place during an edit.

import { MAX_CARDS, othersOf } from '../state/pairing.js';

/** @typedef {import('../state/pairing.js').TopicRow} TopicRow */
/**
 * @typedef {object} Slot
 * @property {symbol} key the same for as long as the card stays
 * @property {TopicRow} topic
 * @property {TopicRow[]} members the topics that it stands for, including its own
 */

/** The previous slots whose topics remain, under another id or name. @param {Slot[]} previous @param {TopicRow[]} others */
function remaining(previous, others) {
  const free = new Set(others);
  const take = (/** @type {(topic: TopicRow) => boolean} */ test) => {
    for (const topic of free) if (test(topic) && free.delete(topic)) return topic;
    return undefined;
  };
  const named = previous.map(({ topic: { name } }) => take((topic) => topic.name === name));
  return previous.flatMap((slot, index) => {
    const topic = named[index] ?? take(({ id }) => id === slot.topic.id);
    return topic ? [{ key: slot.key, topic, members: [topic] }] : [];
  });
}

/** @param {TopicRow} topic @returns {Slot} */
const slotOf = (topic) => ({ key: Symbol(), topic, members: [topic] });

/**
 * @param {import('../base/engine.js').Report} report @param {Slot[]} previous
 * @param {boolean} isEditing whether cards stay although their classes have merged
 * @returns {Slot[]}
 */
export function slotsOf(report, previous, isEditing) {
  const others = othersOf(report, 'a');
  let slots = remaining(previous, others);
  const hasCard = (/** @type {TopicRow} */ topic) => slots.some((slot) => slot.topic === topic);
  if (others.length <= MAX_CARDS) return [...slots, ...others.filter((topic) => !hasCard(topic)).map(slotOf)];

  const ofClass = (/** @type {TopicRow} */ topic) => slots.find((slot) => slot.topic.class === topic.class);
  const b = /** @type {TopicRow} */ (others.find(({ id }) => id === 'b'));
  if (!isEditing) slots = slots.filter((slot) => slot === ofClass(slot.topic));
  for (const topic of others) if (!ofClass(topic)) slots.push(slotOf(topic));
  const selected = hasCard(b) ? undefined : ofClass(b);
  if (selected) Object.assign(selected, { topic: b, members: [b] });
  for (const topic of others) if (!hasCard(topic)) ofClass(topic)?.members.push(topic);
  return slots;
}
