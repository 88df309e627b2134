// A shorter lesson: the steps that `lesson.steps` selects. Links and saved guesses keep the numbers of the full lesson.

import { Unreadable } from './issues.js';

/** @typedef {import('./course.js').Course} Course */
/** `route` has the numbers of its steps, in the order in which they are shown. @typedef {Course & {route: number[]}} Selection */

/** @param {Course} course @param {string} steps numbers separated by commas; empty for all @returns {Selection} */
export function selected(course, steps) {
  if (steps === '') return { ...course, route: course.steps.map((_, index) => index + 1) };
  const route = [...new Set(steps.split(',').map(Number))];
  if (!route.every((number) => course.steps[number - 1]))
    throw new Unreadable([{ field: 'lesson.steps', code: 'no-such-step', given: steps.slice(0, 40) }]);
  const schedule = course.schedules?.find((one) => one.steps === steps);
  return { ...course, route, title: schedule?.title ?? course.subject ?? course.title };
}

/** The number of the recap. @param {Course} course */
export const recapOf = ({ steps }) => steps.length + 1;

/** A step's place among the selected ones, from 1. The recap is last. @param {Selection} course @param {number} step */
export const positionOf = ({ route }, step) => route.indexOf(step) + 1 || route.length + 1;

/** The step at a distance from another, or else the recap; 0 before the first. @param {Selection} course @param {number} step @param {1 | -1} by */
export function stepBeside(course, step, by) {
  const position = positionOf(course, step) + by;
  return position === 0 ? 0 : (course.route[position - 1] ?? recapOf(course));
}

/** Whether a step has an introduction that no earlier selected one has. @param {Selection} course @param {number} step */
export function introduces(course, step) {
  const introsOf = (/** @type {number} */ number) => course.steps[number - 1]?.intros ?? [];
  const earlier = course.route.slice(0, positionOf(course, step) - 1).flatMap(introsOf);
  return introsOf(step).some((intro) => !earlier.includes(intro));
}
