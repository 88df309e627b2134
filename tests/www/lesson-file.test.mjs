// What a lesson file's reader accepts, warns about and refuses.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { checkFile, checkSteps } from '../../www/lesson/check.js';
import { fromFile, stepOf } from '../../www/lesson/course.js';
import { STEP_FIELDS } from '../../www/lesson/format.js';
import { Unreadable, issueText } from '../../www/lesson/issues.js';
import { FILES, LESSON, WARNED_AT_FIELD } from '../lesson-files.mjs';
import { english, languages } from './lesson-support.mjs';

const { engine } = english;

function read(bytes) {
  try {
    const { text, steps, warnings } = fromFile(bytes, 'own');
    return { text, issues: [...warnings, ...checkFile(steps, engine)] };
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    return { issues: error.all };
  }
}

for (const { name, bytes, says, isSame, isError = false } of [...FILES, ...WARNED_AT_FIELD])
  test(`a lesson file: ${name}`, () => {
    const { text, issues } = read(bytes);
    assert.match(issues.map((issue) => issueText(issue, 'en')).join('\n'), says);
    assert.equal(text === undefined, isError);
    if (isSame) assert.deepEqual(JSON.parse(text), LESSON);
    for (const issue of issues) assert.notEqual(issueText(issue, 'id'), issueText(issue, 'en'));
  });

test('no built-in step has a warning', () => {
  for (const { courses, engine } of languages)
    for (const { name, steps } of courses.values()) assert.deepEqual(checkFile(steps, engine), [], name);
});

test("neither the manual's example nor a stored lesson has a warning", () => {
  const file = (path) => readFileSync(new URL(path, import.meta.url));
  const [, example] = /```json\n(\{\s+"title"[^`]+)```/.exec(file('../../docs/workshop.md'));
  for (const bytes of [Buffer.from(example), file('../fixtures/lessons/beba79d2-lesson.json')])
    assert.deepEqual(read(bytes).issues, []);
});

test('the editor does not list what it shows beside a field', () => {
  for (const { name, bytes } of WARNED_AT_FIELD)
    assert.deepEqual(checkSteps(fromFile(bytes, 'own').steps, engine), [], name);
});

test('every text is checked for placeholders', () => {
  const text = '{alignment.kees} {alignment.kees} {after.alignment.keys}';
  const step = stepOf({
    ...Object.fromEntries(['lead', 'question', 'answer', 'take', 'notes', 'why'].map((field) => [field, text])),
    link: 'v1:a=6&b=8',
    guesses: [`0-10 = ${text}`],
    changes: ['b=6'],
    texts: [text],
    intro: { title: text, text },
    fix: { text, task: text },
  });
  assert.equal(
    checkFile([step], engine)
      .map(({ field }) => field)
      .join(' '),
    'intro.title intro.text lead question guesses texts answer take notes why.text fix.text fix.task',
  );
});

test('a step whose figure is missing has no options', () => {
  assert.deepEqual(english.open(stepOf({ figure: 'load.busiest', guesses: ['1', '2'] })).choices, []);
});

test("the manual's table has every field with its type", () => {
  const manual = readFileSync(new URL('../../docs/workshop.md', import.meta.url), 'utf8');
  const rows = manual.split('| field | type | meaning |')[1].split('\n\n')[0].split('\n').slice(2);
  const cells = rows.map((row) => /^\| `(\w+)` \| (\w+) \| (.*)/.exec(row).slice(1));
  const fields = Object.entries(STEP_FIELDS);
  assert.deepEqual(
    cells.map(([name, type]) => [name, type]),
    fields.map(([name, { type }]) => [name, type]),
  );
  for (const [index, [name, field]] of fields.entries())
    for (const inner of Object.keys(field.fields ?? {}))
      assert.ok(cells[index][2].includes(`\`${inner}\``), `${name}.${inner}`);
});
