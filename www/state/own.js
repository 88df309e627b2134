// Starts the user's own scenario: from nothing, or from the topics that an example has on screen.

import { hasField, listOf, pickFields, topicIds, topicOf, valueOf, withoutFields } from '../base/fields.js';
import { fromLink, linkOf, settingsOf, withPreferencesOf } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */

/** One topic and no input, for data and questions that bring their own topics. */
export const BLANK = 'v1:origin=own&topics=1&rows=&assumed=a,a.client,members,masters';
/** What *New* opens, in canonical form: keys without topics start at 6 vs 8 partitions. */
const NEW =
  'v1:origin=own&a.name=my-topic&b.name=topic-2&join=none&rows=&assumed=a,a.client,b,b.client,members,masters';
/** The values that an own scenario takes from an example as assumptions. */
const ASSUMABLE = /^((a|b|t\d+)(\.client)?|members|masters)$/;
/** The values that it takes only if the user has set them. The other fields describe the example's keys. */
const SETTABLE = [
  /^(a|b|t\d+)\.(name|format|schema|pattern|shards|salt|salted|null)$/,
  /^(assignor|steps|change|change\.of|rate|capacity|plan\.keys|plan\.topic|rollout|backlog|lookup)$/,
  /^redis\.(layout|server|client)$/,
];
/** Fields that are about a second topic without belonging to it. */
const BETWEEN_TOPICS = ['topics', 'join', 'lookup', 'change.of'];

/** An own scenario that inherits only the preferences. @param {string} link @param {Scenario} previous @returns {Scenario} */
export const started = (link, previous) => withPreferencesOf({ ...fromLink(link), example: null }, previous);

/** The scenario that *New* opens. @param {Scenario} previous @returns {Scenario} */
export const renewed = (previous) => ({ ...started(NEW, previous), hasSpareTopic: true });

/** Whether the user has given nothing since *New*. @param {Scenario} scenario */
const isNew = (scenario) => !scenario.data.rows?.length && settingsOf(linkOf(scenario)) === settingsOf(NEW);

/** Whether anything has been entered for topic B, or about it. @param {string} link */
function usesSecondTopic(link) {
  const assumed = listOf(link, 'assumed');
  const fields = pickFields(link, (name) => !['', 'a'].includes(topicOf(name)));
  return (
    fields.join() !== 'b.name=topic-2' ||
    !['b', 'b.client'].every((field) => assumed.includes(field)) ||
    hasField(link, ['topics', 'change.of', 'observed'])
  );
}

/** Joins the two topics that *New* supplied, so that typed keys show a join. That is no use of topic B. @param {Scenario} scenario @returns {Scenario} */
export const withSpareTopicJoined = (scenario) =>
  scenario.hasSpareTopic ? { ...scenario, link: `${withoutFields(scenario.link, ['join'])}&join=keyed` } : scenario;

/** Removes the second topic that *New* supplied, unless it is in use. @param {Scenario} scenario @returns {Scenario} */
export function withoutSpareTopic(scenario) {
  if (!scenario.hasSpareTopic || usesSecondTopic(linkOf(scenario))) return scenario;
  return { ...scenario, link: `${withoutFields(scenario.link, ['b.name', 'join'])}&topics=1`, hasSpareTopic: false };
}

/** The scenario for data that describes its own topics. It keeps the panel. @param {Scenario} scenario */
export function withoutTopics(scenario) {
  if (!scenario.example && !isNew(scenario)) return scenario;
  return started([BLANK, ...pickFields(linkOf(scenario), ['panel'])].join('&'), scenario);
}

/** Whether a field of an example goes into the own scenario as given. @param {string} name @param {string[]} edited */
const isGiven = (name, edited) => edited.includes(name) && [ASSUMABLE, ...SETTABLE].some((names) => names.test(name));

/** The `assumed` field for these topics. @param {string[]} topics @param {string[]} edited */
function assumedField(topics, edited) {
  const fields = [...topics.flatMap((id) => [id, `${id}.client`]), 'members', 'masters'];
  return `assumed=${fields.filter((field) => !edited.includes(field))}`;
}

/** The scenario for plain keys. An example leaves its topics, and whatever the user has not set is assumed. @param {Scenario} scenario */
export function withTopics(scenario) {
  if (!scenario.example) return scenario;
  const [link, { edited }] = [linkOf(scenario), scenario.example];
  const count = Number(valueOf(link, 'topics') || 2);
  const numbered = Array.from({ length: count }, (_, index) => ['a', 'b'][index] ?? `t${index + 1}`);
  const topics = count === 1 ? numbered : [...new Set([...numbered, ...topicIds(link)])];
  const isKept = (/** @type {string} */ name) =>
    ['', ...topics].includes(topicOf(name)) && (ASSUMABLE.test(name) || isGiven(name, edited));
  const fields = [
    'v1:origin=own&rows=',
    `topics=${topics.length}`,
    `join=${valueOf(link, 'join') || 'keyed'}`,
    ...pickFields(link, (name) => name === 'panel' || name === 'story' || isKept(name)),
    assumedField(topics, edited),
  ];
  return started(fields.join('&'), scenario);
}

/**
 * The scenario for data that describes one topic's keys. What the user has set stays, and so do the topics that it needs.
 * @param {Scenario} scenario
 */
export function withUsedTopics(scenario) {
  if (!scenario.example) return withoutSpareTopic(withoutTopics(scenario));
  const { edited } = scenario.example;
  const needsOthers = (/** @type {string} */ name) =>
    BETWEEN_TOPICS.includes(name) || (isGiven(name, edited) && !['', 'a'].includes(topicOf(name)));
  if (edited.some(needsOthers)) return withTopics(scenario);
  const kept = pickFields(linkOf(scenario), (name) => name === 'panel' || isGiven(name, edited));
  return started([withoutFields(BLANK, ['assumed']), ...kept, assumedField(['a'], edited)].join('&'), scenario);
}
