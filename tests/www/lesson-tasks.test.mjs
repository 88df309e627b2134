// The sentence and the sign of each move in a task.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { stepOf } from '../../www/lesson/course.js';
import { atFrame } from '../../www/lesson/states.js';
import { plain } from '../../www/ui/said.js';
import { english, evaluate, languages } from './lesson-support.mjs';

const withValues = (values) => `v1:lesson.page=task&lesson.values=${encodeURIComponent(values)}`;
const PYTHON = 'confluent-kafka-python';

const WRONG_MOVES = [
  [3, '', /1 of 10 keys matches/],
  [3, 'BBCA', /BBCA leaves 0 when divided by 6, but 2 by 8/],
  [3, 'UNVR', /UNVR is the match that you know/],
  [4, '6\n12', /6 vs 12: 3 of 10/],
  [4, '6\n6', /6 vs 8: 1 of 10/],
  [5, PYTHON, /hashes to ([\d,]+) in Java, but (?!\1)[\d,]+ here/],
  [5, `${PYTHON}/librdkafka-fnv1a-random`, /hashes to ([\d,]+) in Java, but (?!\1)[\d,]+ here/],
  [7, 'city', /gets 70%: all of Jakarta/],
  [7, 'order', /^Evenly spread, but .* lose their sequence/],
  [9, 'roundrobin', /^0 of 6 pairs/],
  [9, 'sticky', /^Sticky starts as round robin does: 0 of 6/],
  [10, '7', /Idle consumers: 1 of 7/],
  [10, '5', /room for more/],
  [12, '', /two slots, so MGET fails/],
  [12, 'app', /every stock is in one slot/],
  [12, 'market', /still in two slots/],
];

for (const { lang, courses, open } of languages) {
  const { steps } = courses.get('partitions');

  for (const [number, values, expected] of WRONG_MOVES)
    test(`${lang}: step ${number} explains the wrong move ${JSON.stringify(values)}`, () => {
      const { attempt, current } = open(steps[number - 1], withValues(values));
      assert.deepEqual([attempt.isSolved, current.sign, attempt.report.issues], [false, 'hot', []]);
      assert.match(attempt.sentence, lang === 'en' ? expected : /^[^{}]+\.$/);
    });

  test(`${lang}: Show me solves each task`, () => {
    for (const step of steps.filter(({ task }) => task)) {
      const { attempt, current } = open(step, 'v1:lesson.page=solution');
      assert.deepEqual([attempt.isSolved, current.sign], [true, 'on'], step.task.question);
      assert.doesNotMatch(attempt.sentence + attempt.solved, /[{}]/);
    }
  });
}

const { open, courses } = english;
const own = (fields, change, figure) =>
  stepOf({ link: `v1:${fields}`, figure, changes: [change], fix: { text: 'Ours.', task: 'Fix it.' } });

test('a fix that sets one suitable field becomes a task, which its value solves', () => {
  for (const [fields, change, figure] of [
    ['', 'b=6'],
    ['b=6&b.client=sarama-hash', 'b.client=java'],
    ['b=6&members=9', 'members=6', 'consumers.idle'],
    ['b=6&members=4&assignor=roundrobin', 'assignor=range', 'consumers.keysTogether of consumers.keys'],
    ['panel=redis', 'tags=on', 'redis.together of redis.pairs'],
    ['panel=load&workload=orders&a.key=region', 'a.key=customer', 'load.a.overall.busiestShare'],
  ]) {
    const links = [withValues(''), withValues(change.split('=')[1]), 'v1:lesson.page=solution'];
    const solved = links.map((link) => open(own(fields, change, figure), link).attempt?.isSolved);
    assert.deepEqual(solved, [false, true, true], change);
  }
});

test('a solution that leaves a problem has no blue sign', () => {
  const sign = (change) => open(own('', change), 'v1:lesson.page=solution').current.sign;
  assert.deepEqual([sign('b=6'), sign('b=7')], ['on', 'off']);
});

test('any other fix stays plain', () => {
  for (const change of ['a=9&b=9', 'a.salt=4', 'b=8']) assert.equal(open(own('', change)).path.at(-1).page, 'fix');
});

test('another value needs the figure and the verdict of the fix', () => {
  const idle = own('b=6&members=9', 'members=6', 'consumers.idle');
  assert.equal(open(idle, withValues('3')).attempt.isSolved, true);
  assert.equal(open(idle, withValues('7')).attempt.isSolved, false);
  // UNVR matches with 8 partitions too, but by chance.
  const { report, isSolved } = open(own('rows=UNVR&b=2', 'b=6'), withValues('8')).attempt;
  assert.deepEqual([report.alignment.keysTogether, isSolved], [1, false]);
});

test('the caption of a replay follows its frame', () => {
  const { current } = open(courses.get('partitions').steps[2], 'v1:lesson.guess=0&lesson.page=why');
  const frames = Array.from({ length: evaluate(current.link).records.steps }, (_, index) =>
    atFrame(current, evaluate(`${current.link}&records.step=${index + 1}`).records, english),
  );
  const captions = (wanted) => frames.filter(({ sign }) => sign === wanted).map(({ headline }) => plain(headline));
  assert.match(captions('on').join(), /UNVR/);
  assert.match(captions('off').join(), /BBCA/);
  assert.doesNotMatch(captions('off').join(), /UNVR/);
});
