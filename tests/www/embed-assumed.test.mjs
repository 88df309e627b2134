// A figure has the page's assumed values as given, and still gives the page's answer.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Words } from '../../www/base/words.js';
import { assumedLine, confirmation } from '../../www/share/embed-assumed.js';
import { controlChoices } from '../../www/share/embed-idea.js';
import { plain } from '../../www/ui/said.js';
import { Language, Session, choices } from '../engine.mjs';
import { evaluate, file } from './page.mjs';

const words = new Words('en', file('../../www/pkg/en.json'));
const english = new Language('en', words.json);

/** Evaluates a link as the full page does. */
function peek(link) {
  const view = Object.assign(new Session(), { assumesRates: true }).evaluate(link, 48);
  return { report: view.shownReport(), said: view.say(english) };
}

const KEYS = 'rows=x,9;y,3;z;w';
const NEW_TOPIC = 'topics=1&rows=&rate=9000&capacity=1400&members=9&assumed=a,a.client,masters';

for (const fields of [
  NEW_TOPIC,
  `topics=1&${KEYS}&assumed=a,a.client,masters,members`,
  `${KEYS}&join=keyed&a=7&b=7&assignor=roundrobin&assumed=a.client,b.client,masters,members`,
  `${KEYS}&join=none&rate=9000&capacity=1400&members=9&change.of=b&assumed=a,b,a.client,b.client,masters`,
  `${KEYS}&join=keyed&assumed=topics,a,b,a.client,b.client,masters,members`,
])
  test(`every panel keeps its answer in a figure of ${fields}`, () => {
    for (const panel of choices().panels) {
      const link = `v1:origin=own&${fields}&panel=${panel}`;
      const figure = evaluate(peek(`${link}&${confirmation(link, [], peek).fields}`).report.link);
      assert.equal(plain(figure.said.sentence.lead), plain(peek(link).said.sentence.lead), panel);
    }
  });

test('the dialog lists a new topic and assumed rates', () => {
  const line = (link) => assumedLine(confirmation(link, [], peek).assumed, { ...peek(link), words });
  assert.match(line(`v1:origin=own&${NEW_TOPIC}&panel=plan`), /: a new topic\.$/);
  assert.match(line('v1:panel=lag'), /: 1,000 records\/s and 500 records\/s per consumer\.$/);
});

test('a new topic has no control for its partition count', () => {
  assert.deepEqual(controlChoices(peek(`v1:origin=own&${NEW_TOPIC}&panel=plan`).report), ['members', 'none']);
});
