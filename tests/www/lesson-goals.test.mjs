// Solved appears exactly where a goal holds. Each expectation is worked out here, apart from the goals' own code.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { stepOf } from '../../www/lesson/course.js';
import { changed, isSolved } from '../../www/lesson/puzzle.js';
import { english, evaluate, languages } from './lesson-support.mjs';

const { courses, open } = english;
const attempt = (step, values) =>
  open(step, `v1:lesson.page=task&lesson.values=${encodeURIComponent(values.join('\n'))}`).attempt;
const range = (from, to) => Array.from({ length: to - from + 1 }, (_, index) => String(from + index));

const KEYS = ['BBCA', 'UNVR', 'jakarta', 'mango', 'oslo', 'a, 7', '42', '東京', 'x', 'y', 'z'];
const COMMANDS = {
  'MSET order:jakarta 1 payment:jakarta 2': false,
  'MSET order:{jakarta} 1 payment:{jakarta} 2': true,
  'MSET order{:jakarta} 1 payment{:jakarta} 2': true,
  'MSET order{:}jakarta 1 payment{:}jakarta 2': false,
  'MSET ord{e}r:jakarta 1 paym{e}nt:jakarta 2': false,
  'MSET {order}:jakarta 1 {payment}:jakarta 2': false,
  'MSET a:{jakarta} 1 b:{jakarta} 2': false,
  '': false,
};

/** Every value of a control, or samples of text and sliders. */
function valuesOf({ name, of, from, to, control }) {
  if (control === 'slider') return ['0', '1', '2', '4', '14', '19', '64'];
  return of ?? (from === undefined ? (name === 'key' ? KEYS : Object.keys(COMMANDS)) : range(from, to));
}

const combinations = ([first, ...others]) =>
  first ? valuesOf(first).flatMap((value) => combinations(others).map((rest) => [value, ...rest])) : [[]];

/** By step. */
const TASKS = {
  3: ([key], { yours }) => key !== 'UNVR' && yours.a === yours.b,
  4: ([a, b]) => a === b,
  5: ([client]) => client.endsWith('murmur2-random'),
  7: ([key]) => key === 'customer',
  9: ([assignor]) => assignor === 'range',
  10: ([members]) => members === '6',
  12: ([tag]) => tag === 'BBCA',
};

for (const [index, step] of courses.get('partitions').steps.entries())
  if (step.task)
    test(`the task of step ${index + 1} is solved only where its goal holds`, () => {
      for (const values of combinations(step.task.settings)) {
        const { isSolved, report } = attempt(step, values);
        assert.equal(isSolved, TASKS[index + 1](values, report), String(values));
      }
    });

/** The single changes that solve each puzzle. */
const PUZZLES = [
  (name, value) => name === 'key' && value === 'customer',
  (name, value) => name === 'partitions' && value % 4 === 0,
  (_, value) => COMMANDS[value],
];

for (const [index, solves] of PUZZLES.entries())
  test(`puzzle ${index + 1} is solved only by the right change, and not by two`, () => {
    const { puzzle, link: start } = courses.get('puzzles').steps[index];
    const solved = (link) => isSolved(puzzle, evaluate(link), link, start);
    for (const setting of puzzle.settings)
      for (const value of valuesOf(setting)) {
        const link = changed(start, setting, value);
        assert.equal(solved(link), solves(setting.name, value), `${setting.name}=${value}`);
        const other = puzzle.settings.find((one) => one !== setting);
        if (solved(link) && other) assert.equal(solved(changed(link, other, valuesOf(other)[1])), false);
      }
  });

test('the join is repaired only by equal counts, bytes and partitioners', () => {
  const { puzzle, link: start } = courses.get('puzzles').steps[3];
  for (const values of combinations(puzzle.settings)) {
    const link = puzzle.settings.reduce((link, setting, index) => changed(link, setting, values[index]), start);
    const expected = values[0] === '8' && values[1] === 'text' && values[2] !== 'confluent-kafka-python';
    assert.equal(isSolved(puzzle, evaluate(link), link, start), expected, String(values));
  }
});

const own = (fields, change, fix) =>
  stepOf({ link: `v1:${fields}`, changes: [change], fix: { text: 'Ours.', task: 'Fix it.', ...fix } });

const OWN = [
  // UNVR matches with 8 partitions too, but by luck.
  ['rows=UNVR&b=2', 'b=6', { goal: 'match' }, ['6']],
  ['b=6&members=9&panel=consumers', 'members=6', { goal: 'no-idle' }, ['6']],
  ['b=6&members=14&assignor=roundrobin', 'members=12', { goal: 'no-idle' }, ['12']],
  ['b=6&members=4&assignor=roundrobin', 'members=3', { goal: 'same-consumer' }, ['1', '2', '3', '6']],
  ['topics=1&a=2&patterns=u-<1..9000>', 'a=6', { goal: 'load', limit: 0.19 }, range(6, 14)],
  ['panel=redis', 'tags=on', { goal: 'own-slot' }, ['on']],
  ['origin=own&masters=3&rows=a:1;b:1;a:2;b:2&panel=redis', 'redis.tags=on', { goal: 'own-slot' }, ['on']],
];

for (const [fields, change, goal, solutions] of OWN)
  test(`${goal.goal} on ${fields} is solved by ${solutions}`, () => {
    const step = own(fields, change, goal);
    const tried = open(step).task.settings[0].of ?? range(1, 14);
    assert.deepEqual(
      tried.filter((value) => attempt(step, [value]).isSolved),
      solutions,
    );
    for (const language of languages)
      for (const value of tried) {
        const { sentence } = language.open(step, `v1:lesson.page=task&lesson.values=${value}`).attempt;
        assert.match(sentence, /^[A-Z\d][^{}]+\.$/);
      }
  });

test('a task whose step was edited is a plain fix, until its change reaches the goal again', () => {
  const shown = (fields, change, goal = { goal: 'match' }) => {
    const { obstacle, path } = open(own(fields, change, goal), 'v1:lesson.guess=0');
    return [obstacle, path.at(-1).page];
  };
  assert.deepEqual(shown('a=6&b=8', 'b=6'), [null, 'solution']);
  assert.deepEqual(shown('a=4&b=8', 'b=6'), ['notReached', 'fix']);
  assert.deepEqual(shown('a=8&b=8', 'b=6'), ['alreadyMet', 'fix']);
  assert.deepEqual(shown('a=4&b=8', 'b=4'), [null, 'solution']);
  for (const goal of [{ goal: 'constructor' }, { goal: 'load' }, { goal: 'load', limit: '20%' }])
    assert.deepEqual(shown('', 'b=6', goal), ['noGoal', 'fix']);
});

test("one customer's orders are apart only with the order id as the key", () => {
  const step = courses.get('partitions').steps[6];
  const partitions = (key) => new Set(attempt(step, [key]).followed).size;
  assert.deepEqual(['city', 'order', 'customer'].map(partitions), [1, 3, 1]);
});
