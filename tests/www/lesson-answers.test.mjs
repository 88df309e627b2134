// Checks each lesson's answer against the chart that its reveal shows, which is evaluated from the chart's own link.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { figure, isRight, told } from '../../www/lesson/asked.js';
import { stepOf } from '../../www/lesson/course.js';
import { guessed, linkOf, placeIn, scenariosOf } from '../../www/lesson/place.js';
import { best, isSolved } from '../../www/lesson/puzzle.js';
import { stepFor } from '../../www/lesson/values.js';
import { drainingSecond } from '../../www/plan/draining.js';
import { plain } from '../../www/ui/said.js';
import { english, evaluate, languages } from './lesson-support.mjs';

const { courses, open } = english;

/** The report of the chart that a link shows in a step. */
function opened(step, link) {
  const { current, concealed } = open(step, link);
  const chart = evaluate(current?.link ?? concealed);
  assert.deepEqual(chart.issues, []);
  return { chart };
}

const changesOf = (step) => open(step).states.flatMap(({ change }) => (change < 0 ? [] : change));
const guessLink = (step, guess) => linkOf({ ...placeIn('v1:'), ...guessed(step, guess) }, 'v1:', 'v1:');

/** Whether the lag is growing, draining or absent at the second that the chart opens on. */
function lagTrend(report) {
  const { bySecond } = report.plan.lag;
  const second = drainingSecond(report) ?? bySecond.length - 1;
  if (bySecond[second] === 0) return 'no-lag';
  return bySecond[second] < bySecond[second - 1] ? 'lag-drains' : 'lag-grows';
}

/** What a learner can read off a chart, where that is not the asked path of its report. */
const VISIBLE = {
  'alignment.allLineUp': ({ alignment, settings }) => (alignment.keysApart === 0 ? settings.b.partitions : null),
  'answer.id': lagTrend,
  'redis.spoken.together': ({ redis }) => redis.slotsUsed === 1,
};
/** The panels that draw each part of the report. */
const PANELS = {
  alignment: ['mapping'],
  answer: ['lag'],
  change: ['change'],
  consumers: ['consumers', 'plan'],
  keys: ['trace'],
  load: ['load'],
  redis: ['redis'],
  verdict: ['mapping'],
};

const visibleValue = (step, chart) => VISIBLE[step.figure]?.(chart) ?? figure(chart, step.figure).value;

/** The numbers in a sentence. */
const numbersIn = (text) => text.match(/\d+(?:[.,]\d+)*/g) ?? [];

/** Every number that a report could state, in each form that sentences have. */
function statedNumbers(report, words) {
  const found = new Set();
  JSON.stringify(report, (_, value) => {
    const texts =
      typeof value === 'number'
        ? [words.number(Math.round(value)), words.share(value), words.share(value, 1), value]
        : [];
    for (const text of texts) found.add(numbersIn(String(text))[0]);
    return value;
  });
  return found;
}

for (const { lang, words, courses: all, open: openIn } of languages)
  for (const { name, steps } of [all.get('partitions'), all.get('six-against-eight'), all.get('sizing')])
    for (const [index, step] of steps.entries())
      test(`${lang}, ${name} ${index + 1}: for every option, the chart, its sentence and the marked answer agree`, () => {
        for (const [at, option] of openIn(step).choices.entries()) {
          const { current, answer, states, choices, guess, reports } = openIn(step, guessLink(step, at + 1));
          assert.deepEqual([guess, current, states.filter(({ isAnswer }) => isAnswer)], [at + 1, states[0], [answer]]);
          assert.equal(current.isGuess, Boolean(option.edit) && !option.isCorrect, option.text);
          assert.equal(states.indexOf(answer), current.isGuess ? 1 : 0);

          const chart = evaluate(answer.link);
          assert.ok(PANELS[step.figure.split('.')[0]].includes(chart.settings.panel), chart.settings.panel);
          const value = visibleValue(step, chart);
          const marked = choices.filter(({ isCorrect }) => isCorrect);
          assert.deepEqual([marked.length, marked], [1, choices.filter((one) => isRight(one, { value }))]);

          for (const state of new Set([current, answer])) {
            const [report, sentence] = [evaluate(state.link), plain(state.headline)];
            const known = statedNumbers([report, reports[0]], words);
            for (const number of numbersIn(sentence)) assert.ok(known.has(number), `${number} in "${sentence}"`);
          }
          if (!current.isGuess) continue;
          const tried = evaluate(current.link);
          assert.equal(tried.settings.b.partitions, parseInt(option.text));
          assert.ok(plain(current.headline).includes(told(figure(tried, step.result), words)));
          assert.ok(!isRight(option, { value: visibleValue({ figure: step.figure }, tried) }));
        }
      });

test('the sentences about collisions and round robin hold', () => {
  const { steps } = courses.get('partitions');
  const crowd = ({ keys, load }) => keys.rows.filter(({ a }) => a === load.a.busiest).map(({ key }) => key);
  assert.deepEqual(crowd(open(steps[1]).reports[0]), open(steps[1]).path[1].text.match(/[A-Z]{4}/g));
  const { rows } = open(steps[8]).reports[0].consumers;
  const dealt = ['a', 'b'].flatMap((topic) =>
    [0, 1, 2, 3, 4, 5].map((partition) => rows.findIndex((row) => row[topic].includes(partition))),
  );
  assert.deepEqual(numbersIn(steps[8].why.text).map(Number), dealt);
  assert.equal(crowd(open(steps[7]).reports[1]).filter((key) => key.startsWith('jakarta')).length, 2);
});

test('an old link shows no guess in a step whose options changed, and keeps it in the others', () => {
  const { steps } = courses.get('partitions');
  const guesses = steps.map((step) => open(step, 'v1:lesson.guess=2').guess);
  assert.deepEqual(guesses, [2, 0, 0, 2, 0, 2, 2, 0, 0, 2, 0, 2]);
  assert.deepEqual(
    [guessLink(steps[1], 2), guessLink(steps[3], 2)].map((link) => link.split(':').at(-1)),
    ['lesson.choice=2', 'lesson.guess=2'],
  );
});

test("an author's step runs the guess if its proof sets one field to one of the options", () => {
  const fields = { link: 'v1:', figure: 'alignment.allLineUp', guesses: ['5', '6'], changes: ['b=6'], proof: 1 };
  const runsGuess = (more) => open(stepOf({ ...fields, ...more }), 'v1:lesson.guess=1').current.isGuess;
  assert.ok(runsGuess({}));
  for (const more of [{ proof: 0 }, { changes: ['b=6&a=6'] }, { guesses: ['1-5', '6'] }, { guesses: ['many', '6'] }])
    assert.ok(!runsGuess(more), JSON.stringify(more));
});

/** Whether each puzzle's chart shows its goal. */
const SOLVED = [
  ({ load }) => load.a.maxOverMean < 1.5,
  ({ consumers }) => consumers.keysTogether === consumers.keys,
  ({ keys, redis }) => keys.distinct === 2 && redis.slotsUsed === 1,
];

for (const [index, step] of courses.get('puzzles').steps.slice(0, SOLVED.length).entries())
  test(`the chart of puzzle ${index + 1} shows the goal only once it is solved`, () => {
    const links = [step.link, best(step.puzzle, step.link, evaluate).link];
    assert.deepEqual(
      links.map((link) => SOLVED[index](opened(step, link).chart)),
      [false, true],
    );
  });

test('a released link to the solved command is still solved, and charts its keys', () => {
  const step = courses.get('puzzles').steps[2];
  const released =
    'v1:redis.command=MSET%20order:{jakarta}%201%20payment:{jakarta}%202&rows=jakarta,70;bandung,10;surabaya,8;medan,7;makassar,5&redis.a=order:<key>&redis.b=payment:<key>&panel=redis';
  const [link] = scenariosOf(step, released, 0);
  assert.ok(isSolved(step.puzzle, evaluate(link), link, step.link));
  assert.ok(SOLVED[2](opened(step, released).chart));
});

test('released links to the changes of step 4 open the same counts, and a remote reaches both', () => {
  const step = courses.get('partitions').steps[3];
  const countAt = (fields) => opened(step, `v1:${fields}`).chart.settings.b.partitions;
  const places = ['', 'lesson.guess=1&lesson.change=1&b=12', 'lesson.guess=1&lesson.change=2&b=6'];
  assert.deepEqual(places.map(countAt), [8, 12, 6]);
  assert.deepEqual(changesOf(step), [2, 1, 3]);
});

test('a custom step opens on its proof, or else on the state that it asks about', () => {
  const statesWith = (fields) => changesOf(stepOf({ link: 'v1:', changes: ['b=7', 'b=6', 'b=12'], ...fields }));
  assert.deepEqual(statesWith({}), [0, 1, 2, 3]);
  assert.deepEqual(statesWith({ bet: 2 }), [2, 1, 3]);
  assert.deepEqual(statesWith({ proof: 2 }), [2, 1, 3]);
  assert.deepEqual(statesWith({ proof: 'see the notes' }), [0, 1, 2, 3]);
  assert.deepEqual(statesWith({ bet: 9, proof: 1 }), [3, 1, 2]);
});

test('a draining backlog is shown before it is gone, however small', () => {
  const { link } = courses.get('sizing').steps[2];
  for (const seconds of [1, 2, 30, 90]) {
    const report = evaluate(`${link.replace('history=30', `history=${seconds}`)}&a.key=customer`);
    assert.equal(report.answer.id, 'lag-drains');
    assert.ok(report.plan.lag.bySecond[drainingSecond(report)] > 0, `after ${seconds} s`);
  }
});

test('with spread records, a lesson has the share of the chart, or says which it has', () => {
  const answerOf = (path) => {
    const step = stepOf({ link: 'v1:topics=1&a.null=80&panel=load', question: 'How much?', figure: path });
    return plain(open(step).answer.headline);
  };
  assert.equal(answerOf('load.a.overall.busiestShare'), 'The busiest partition gets 24.1% of the traffic.');
  assert.equal(answerOf('load.a.busiestShare'), 'The busiest gets 54% of the traffic with a fixed partition.');
});

test('a step about ids asks for a number that is within its whole', () => {
  for (const [rows, whole] of [
    ['alice;bob;carol', 3],
    ['alice;bob;user:42:cart', 5],
    ['user:42:cart;user:42:profile', 2],
  ]) {
    const report = evaluate(`v1:origin=own&rows=${rows}&redis.keys=auto&panel=redis`);
    const { value, of } = figure(report, stepFor(report, english.words).figure);
    assert.ok(of === whole && value <= of, `${rows}: ${value} of ${of}`);
  }
});
