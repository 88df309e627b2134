// The link field `by`. Weighted keys set it to traffic, and it goes with them, unless it is chosen.

import { valueOf } from '../base/fields.js';
import { linkOf, withFields, without } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */
/** What input does to the field; `null` leaves it alone. @typedef {'traffic' | 'default' | null} Measure */

const FIELD = 'by';

/** Whether the user or the opened link has set the field. @param {Scenario} scenario */
export const choosesMeasure = (scenario) =>
  scenario.edited.includes(FIELD) || (!scenario.hasImpliedMeasure && valueOf(linkOf(scenario), FIELD) !== '');

/** @param {Scenario} scenario @param {Measure} [measure] @returns {Scenario} */
export function withMeasure(scenario, measure) {
  if (measure === 'traffic') return { ...withFields(scenario, [[FIELD, measure]]), hasImpliedMeasure: true };
  return measure && scenario.hasImpliedMeasure ? { ...without(scenario, [FIELD]), hasImpliedMeasure: false } : scenario;
}
