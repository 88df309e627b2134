// The warnings about a lesson that need the engine: a link's issues, and a figure that the report lacks.

import { figure } from './asked.js';
import { scenariosOf } from './place.js';
import { completed } from './unset.js';

/** @typedef {import('./issues.js').Issue} Issue */
/** @typedef {{evaluate: import('./states.js').Engine['evaluate'], describe: (link: string) => {issues: string[]}}} Engine */

/** @param {import('./course.js').Step} step @param {Engine} engine @returns {Issue[]} */
function checkStep(step, { evaluate, describe }) {
  const { links, reports } = completed(step, scenariosOf(step, 'v1:', 0), evaluate);
  const sources = links.map((link, change) => ({ field: change === 0 ? 'link' : 'changes', link }));
  if (step.shows) sources.push({ field: 'shows', link: `${links[0]}&${step.shows}` });
  const issues = sources
    .filter(({ link }, change) => (reports[change] ?? evaluate(link)).issues.length > 0)
    .flatMap(({ field, link }) => describe(link).issues.map((given) => ({ field, code: 'in-link', given })))
    // Each change repeats the issues of the step's link.
    .filter(({ given }, index, all) => all.findIndex((other) => other.given === given) === index);
  const lacksFigure = figure(reports[step.bet], step.figure).value === undefined;
  return lacksFigure ? [...issues, { field: 'figure', code: 'no-figure', given: step.figure }] : issues;
}

/** @param {import('./course.js').Step[]} steps @param {Engine} engine @returns {Issue[]} */
export const checkSteps = (steps, engine) =>
  steps.flatMap((step, index) =>
    checkStep(step, engine).map((issue) => ({ ...issue, step: index + 1, isWarning: true })),
  );
