// The path through a step, and the report paths that the built-in lessons name.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { at } from '../../www/base/paths.js';
import { stepOf } from '../../www/lesson/course.js';
import { backward, forward } from '../../www/lesson/moves.js';
import { changed } from '../../www/lesson/puzzle.js';
import { introduces, positionOf, selected, stepBeside } from '../../www/lesson/selection.js';
import { english, evaluate, languages } from './lesson-support.mjs';

function assertResolves(path, report) {
  for (const part of path.split(' of ')) assert.notEqual(at(report, part) ?? null, null, part);
}

/** A hash tag has braces too, but no dot. */
function assertTextsResolve(texts, report, after) {
  for (const [, path] of JSON.stringify(texts).matchAll(/\{(\w+\.[\w.]+)\}/g))
    assert.match(typeof at({ ...report, after }, path), /number|string/, path);
}

function checkQuestion(step, reports) {
  const [start] = reports;
  assertResolves(step.figure, reports[step.bet]);
  assertTextsResolve(
    [step.lead, step.question, step.take, step.notes, step.guesses, step.intros],
    start,
    reports[step.bet],
  );
  assertTextsResolve([step.start], start, start);
  assertTextsResolve([step.answer], start, reports[step.proof]);
  for (const page of [step.why, step.fix].filter(Boolean)) assertTextsResolve([page.text], start, reports[page.change]);
  for (const [change, report] of reports.entries()) {
    assertTextsResolve([step.changes[change - 1]?.text, step.headlines?.[change]], start, report);
    // A state of another panel, or of a command, has the engine's headline.
    const isAlike = ['panel', 'literalKeys'].every((name) => report.settings[name] === start.settings[name]);
    if (isAlike) assertResolves(step.result, report);
  }
}

function checkPuzzle({ link, lead, question, puzzle }) {
  assertTextsResolve([lead, question], evaluate(link));
  const tries = puzzle.settings.flatMap((setting) =>
    (setting.of ?? setting.candidates ?? [setting.from, setting.to]).map((value) =>
      changed(link, setting, String(value)),
    ),
  );
  for (const report of [link, ...tries].map(evaluate)) {
    for (const { figure } of puzzle.goals) if (figure) assertResolves(figure, report);
    assertTextsResolve([puzzle.says, puzzle.unmet, puzzle.why], report);
  }
}

for (const { lang, courses, open } of languages)
  for (const { name, steps } of courses.values())
    test(`${lang}, ${name}: every report path resolves in each state that uses it`, () => {
      for (const step of steps) {
        if (step.puzzle) checkPuzzle(step);
        else checkQuestion(step, open(step).reports);
      }
    });

const { open, courses } = english;
const { steps } = courses.get('partitions');

test('an optional tab continues to the why, and goes back to the answer', () => {
  for (const step of steps) {
    const shown = open(step, 'v1:lesson.guess=0');
    for (const current of shown.states.filter((state) => !state.page && !shown.path.includes(state))) {
      assert.deepEqual(forward(step, { ...shown, current }), { change: step.why.change, page: 'why' });
      assert.deepEqual(backward(step, { ...shown, current }, false), { change: step.proof, page: '' });
    }
  }
});

test('a released link to a why or a fix opens the current one', () => {
  for (const [number, page, fields] of [
    [3, 'why', 'lesson.change=3'],
    [5, 'why', 'b=6&b.client=confluent-kafka-python'],
    [8, 'why', 'lesson.change=2&topics=1&a.salt=16&a.salted=hot&b.salt=16&b.salted=hot'],
    [12, 'fix', 'lesson.change=1&tags=on'],
  ]) {
    const [released, plain] = [fields, ''].map(
      (more) => open(steps[number - 1], `v1:lesson.guess=0&lesson.page=${page}&${more}`).current,
    );
    assert.deepEqual([released.page, evaluate(released.link).link], [page, evaluate(plain.link).link]);
  }
});

test('sharing a slot does not depend on the masters, nor the load of topic A on topic B', () => {
  const unset = (figure, fields) => open(stepOf({ figure, link: `v1:origin=own&rows=x,5;y&${fields}` })).unset;
  assert.deepEqual(unset('redis.together of redis.pairs', 'redis.a=a:<key>&redis.b=b:<key>&assumed=masters'), []);
  assert.deepEqual(unset('load.a.busiestShare', 'topics=2&a.client=java&a.format=text&assumed=a,b'), ['a']);
});

test('a selection keeps the numbers of the full lesson, and introduces what it needs', () => {
  const lesson = selected(courses.get('partitions'), '4,8,11');
  assert.deepEqual([lesson.title, positionOf(lesson, 8)], ['Partitions', 2]);
  assert.deepEqual([stepBeside(lesson, 4, -1), stepBeside(lesson, 4, 1), stepBeside(lesson, 11, 1)], [0, 8, 13]);
  assert.deepEqual(
    lesson.route.map((step) => introduces(lesson, step)),
    [true, true, false],
  );
  for (const steps of ['13', '0', 'x', '1,,2'])
    assert.throws(() => selected(lesson, steps), /Use step numbers of this lesson/);
});
