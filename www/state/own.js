// Starts the user's own scenario: from nothing, or from the topics that an example has on screen.

import { pickFields, topicIds, topicOf, valueOf } from '../base/fields.js';
import { fromLink, linkOf, settingsOf, withPreferencesOf } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */

/** One topic and no input, for data and questions that bring their own topics. */
export const BLANK = 'v1:origin=own&topics=1&rows=&assumed=a,a.client,members,masters';
/** What *New* opens, in canonical form: keys without topics start at 6 vs 8 partitions. */
export const NEW =
  'v1:origin=own&a.name=my-topic&b.name=topic-2&join=none&rows=&assumed=a,a.client,b,b.client,members,masters';
/** The values that an own scenario takes from an example as assumptions. */
const ASSUMABLE = /^((a|b|t\d+)(\.client)?|members|masters)$/;
/** The values that it takes only if the user has set them. */
const SETTABLE = /^((a|b|t\d+)\.(name|format|schema|pattern|shards)|assignor|change|change\.of|rate|capacity)$/;

/** An own scenario that inherits only the preferences. @param {string} link @param {Scenario} previous @returns {Scenario} */
export const started = (link, previous) => withPreferencesOf({ ...fromLink(link), example: null }, previous);

/** Whether the user has given nothing since *New*. @param {Scenario} scenario */
const isNew = (scenario) => !scenario.data.rows?.length && settingsOf(linkOf(scenario)) === settingsOf(NEW);

/** The scenario for data that describes one topic, or its own topics. It keeps the panel. @param {Scenario} scenario */
export function withoutTopics(scenario) {
  if (!scenario.example && !isNew(scenario)) return scenario;
  return started([BLANK, ...pickFields(linkOf(scenario), ['panel'])].join('&'), scenario);
}

/** The scenario for plain keys. An example leaves its topics, and whatever the user has not set is assumed. @param {Scenario} scenario */
export function withTopics(scenario) {
  if (!scenario.example) return scenario;
  const [link, { edited }] = [linkOf(scenario), scenario.example];
  const count = Number(valueOf(link, 'topics') || 2);
  const numbered = Array.from({ length: count }, (_, index) => ['a', 'b'][index] ?? `t${index + 1}`);
  const topics = count === 1 ? numbered : [...new Set([...numbered, ...topicIds(link)])];
  const isKept = (/** @type {string} */ name) =>
    ['', ...topics].includes(topicOf(name)) && (ASSUMABLE.test(name) || (SETTABLE.test(name) && edited.includes(name)));
  const assumed = [...topics.flatMap((id) => [id, `${id}.client`]), 'members', 'masters'];
  const fields = [
    'v1:origin=own&rows=',
    `topics=${topics.length}`,
    `join=${valueOf(link, 'join') || 'keyed'}`,
    ...pickFields(link, (name) => name === 'panel' || name === 'story' || isKept(name)),
    `assumed=${assumed.filter((field) => !edited.includes(field))}`,
  ];
  return started(fields.join('&'), scenario);
}
