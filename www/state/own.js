// Starts the user's own scenario: from nothing, or from an example without its keys.

import { fieldNames, pickFields, splitLink, topicOf, topicsIn } from '../base/fields.js';
import { READING } from '../base/prefixes.js';
import { appliesOtherPrefixes } from './reading.js';
import { fromLink, linkOf, withLinkText, withPreferencesOf, without } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */

export const BLANK = 'v1:origin=own&topics=1&rows=&assumed=a,a.client,members,masters';
/** The fields that hold an example's keys, or refer to them. */
const KEYS =
  /^(rows|columns|rejected|damaged|shares|workload|events|seed|zipf|keys|observed|pin|records\.step|lag\.history|redis\.(linked|families|typed)|\w+\.(seen|key))$/;
/** The fields that describe a preset's keys, and go with them unless they are chosen; by the settings that stay. */
const ABOUT_KEYS = {
  none: /\.(name|format|schema|pattern|salt|salted)$|^redis\.(command|keys)$/,
  formats: /\.(name|salt|salted)$|^redis\.(command|keys)$/,
  all: null,
};
/** The fields that are about a second topic without belonging to it. */
const BETWEEN_TOPICS = ['topics', 'join', 'lookup', 'change.of', 'load.of'];

/** What *New* opens: one topic and no keys. @param {Scenario} previous @returns {Scenario} */
export const blank = (previous) => withPreferencesOf({ ...fromLink(BLANK), example: null }, previous);

/** The fields that the user set, or a link that is no preset. @param {Scenario} scenario */
const chosenIn = ({ edited, example }) => [...edited, ...(example?.linked ?? [])];

/** @param {string} field */
const needsOtherTopic = (field) => BETWEEN_TOPICS.includes(field) || !['', 'a'].includes(topicOf(field));

/** @param {Scenario} scenario */
export const choosesOtherTopic = (scenario) =>
  chosenIn(scenario).some((field) => needsOtherTopic(field) && !KEYS.test(field));

/**
 * An example as the user's own scenario, without keys. A count is assumed unless the user set it, and a client unless it is chosen.
 * @param {Scenario} scenario @param {Pick<import('./decide.js').Decision, 'topics' | 'settings'>} staying @returns {Scenario}
 */
export function owned(scenario, { topics, settings }) {
  if (!scenario.example) return scenario;
  const [link, chosen] = [linkOf(scenario), chosenIn(scenario)];
  if (topics === 'none') return withLinkText(blank(scenario), pickFields(link, ['panel']).join('&'));
  const gone = fieldNames(link).filter(
    (field) =>
      KEYS.test(field) ||
      (ABOUT_KEYS[settings]?.test(field) && !chosen.includes(field)) ||
      (topics === 'first' && needsOtherTopic(field)),
  );
  const rest = without(scenario, gone);
  const ids = topics === 'first' ? ['a'] : topicsIn(link);
  const assumed = [...ids.flatMap((id) => [id, `${id}.client`]), 'members', 'masters'].filter(
    (field) => !(field.endsWith('.client') ? chosen : scenario.edited).includes(field),
  );
  // An own scenario has other defaults for the join and the reading.
  const reading = appliesOtherPrefixes(link) ? [`${READING}=patterns`] : [];
  const fields = ['v1:origin=own&rows=&join=keyed', ...reading, `topics=${ids.length}`, ...splitLink(rest.link)];
  return { ...rest, link: `${fields.join('&')}&assumed=${assumed}`, data: { rows: null }, aside: null, example: null };
}
