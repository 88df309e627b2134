// The values that a step's answer depends on, but its scenario does not set. The editor asks for them, and a shared lesson names them.

import { topicById } from '../base/counts.js';
import { linkField, topicOf } from '../base/fields.js';
import { CONTROL_FIELDS } from '../base/form.js';
import { at } from '../base/paths.js';
import { isUnset, settingsText } from '../base/settings.js';
import { valueAt } from './values.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('./course.js').Step} Step */

/** A field with the value that the report has used for it. @param {Report} report @param {string} field */
export function placeholder(report, field) {
  const { settings, consumers } = report;
  const others = { ...settings, members: consumers.members, redis: { a: settings.patternA, b: settings.patternB } };
  const [topic, setting = 'partitions'] = field.split('.');
  const value = topicOf(field) ? at(topicById(report, topic), setting) : at(others, field);
  return linkField(field, String(value));
}

/** Paths of the report, and the only fields that can change their values. Any field may change another path's. */
const DEPENDENCIES = [
  [/^redis\.(together|slotsUsed|spoken\.together)/, /^redis\./],
  [/^load\.a\./, /^a\b/],
  [/^(change\.held\.)?alignment\./, /^(a|b|change)\b/],
];

/** @param {Step} step @param {string} field */
const dependsOn = ({ figure }, field) => DEPENDENCIES.find(([path]) => path.test(figure))?.[1].test(field) ?? true;

/** The engine asks for a client only once it decides the answer, which a later change may bring about. @param {Step} step @param {Report} report */
export const assumedClients = (step, report) =>
  ['a.client', 'b.client']
    .slice(0, report.settings.topics)
    .filter((field) => isUnset(report, field) && dependsOn(step, field));

/** @param {Step} step @param {Report} report */
const unsetIn = ({ figure }, report) => [
  ...report.missing,
  ...(report.answer.id === 'assumed-value' ? (report.unconfirmed ?? []) : []),
  ...(report.pending ?? []),
  ...(valueAt(figure)?.needs ?? []).filter((field) => isUnset(report, field)),
];

/**
 * Sets the unset values of a step's scenarios to their placeholders.
 * @param {Step} step @param {string[]} scenarios @param {(link: string) => Report} evaluate
 * @returns {{links: string[], reports: Report[], unset: string[]}} the complete scenarios, and the fields that the answer depends on and any of them lacked
 */
export function completed(step, scenarios, evaluate) {
  /** Setting one value can make the engine ask for the next. @param {string} link @param {string[]} unset @returns {{link: string, report: Report, unset: string[]}} */
  const complete = (link, unset) => {
    const report = evaluate(link);
    const shown = step.shows ? evaluate(`${link}&${step.shows}`) : report;
    const fields = [...unsetIn(step, report), ...unsetIn(step, shown)].filter((field) => !unset.includes(field));
    if (fields.length === 0) return { link, report, unset };
    return complete([link, ...fields.map((field) => placeholder(report, field))].join('&'), [...unset, ...fields]);
  };
  const all = scenarios.map((link) => complete(link, []));
  return {
    links: all.map(({ link }) => link),
    reports: all.map(({ report }) => report),
    unset: [...new Set(all.flatMap(({ unset }) => unset))].filter((field) => dependsOn(step, field)),
  };
}

/** @param {string[]} fields @param {import('../base/settings.js').Shown} now @param {import('../base/engine.js').Choices} choices */
export const unsetText = (fields, now, choices) =>
  fields
    .map((field) =>
      CONTROL_FIELDS.includes(field) ? settingsText([field], now, choices) : placeholder(now.report, field),
    )
    .join('; ');
