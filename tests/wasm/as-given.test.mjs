// The page words a list of keys as given, while the report that programs get still waits for the assumed values.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { plain } from '../../www/ui/said.js';
import { Language, Session, choices } from '../engine.mjs';

const languages = ['en', 'id'].map(
  (lang) => new Language(lang, readFileSync(new URL(`../../www/pkg/${lang}.json`, import.meta.url), 'utf8')),
);
const CONDITION = /^(If|Assuming|Jika|Kalau|Bila|Dengan asumsi)\b/;
const ASSUMED = 'assumed=a,b,t3,a.client,b.client,t3.client,members,masters';
const FIVE = 'rows=alice;bob;carol;dave;erin';

const SCENARIOS = [
  `join=keyed&${FIVE}`,
  `join=keyed&b=6&${FIVE}`,
  `join=keyed&b=6&t3=6&${FIVE}`,
  `join=keyed&b=6&a.format=avro-string&b.format=avro-string&${FIVE}`,
  `join=keyed&b=6&members=10&${FIVE}`,
  'join=keyed&b=6&rows=',
  `join=none&${FIVE}`,
  'topics=1&rows=alice',
  'topics=1&rows=hot,70;warm,20;cold,10&story=resize',
  'topics=1&rows=&patterns=user-<1..3000>',
  'topics=1&rows=user:1:cart;user:1:name;user:2:cart;user:2:name&redis.tags=on',
];

/** Evaluates a link as the full page does. */
function withView(link, use) {
  const session = Object.assign(new Session(), { assumesRates: true });
  const view = session.evaluate(link, 10);
  const result = use(view, session);
  view.free();
  session.free();
  return result;
}

test('no headline, caption or preview about a list of keys starts with a condition', () => {
  const own = SCENARIOS.map((fields) => `v1:origin=own&${fields}&${ASSUMED}`);
  let previews = 0;
  for (const link of ['v1:', ...own].flatMap((link) => choices().panels.map((panel) => `${link}&panel=${panel}`)))
    withView(link, (view, session) => {
      const { missing, unconfirmed = [] } = view.shownReport();
      assert.deepEqual([...missing, ...unconfirmed], [], link);
      for (const language of languages) {
        const { sentence, verdict } = view.sayInPage(language);
        const texts = [sentence.lead, view.caption(language).line];
        for (const { id, set } of verdict.fixes.filter(({ set }) => set.length > 0)) {
          const fields = set.map(([field, value]) => `&${field}=${encodeURIComponent(value)}`);
          const after = session.evaluate(link + fields.join(''), 10);
          texts.push(view.preview(language, after, id).lead);
          previews += 1;
          after.free();
        }
        // Without keys, an all-clear has nothing else that shows its clients.
        const namesClients = link.includes('rows=&assumed') && verdict.tone === 'on';
        for (const text of namesClients ? [] : texts) assert.doesNotMatch(plain(text), CONDITION, link);
      }
    });
  assert.ok(previews > 50);
});

test('the report for programs is the one that is shown', () => {
  withView(`v1:origin=own&join=keyed&${FIVE}&${ASSUMED}`, (view) => {
    const [report, shown] = [view.report(), view.shownReport()];
    assert.deepEqual([report.missing, report.answer.id], [[], 'count-differs']);
    assert.deepEqual(report.pending, ['a', 'b', 'a.client', 'b.client']);
    assert.deepEqual([report.answer, report.verdict, report.link], [shown.answer, shown.verdict, shown.link]);
  });
  withView('v1:panel=lag', (view) => assert.deepEqual(view.report().answer, view.shownReport().answer));
});

test('an all-clear without keys has its clients as a condition, and as the next step', () => {
  withView('v1:origin=own&a=12&b=12&join=keyed&rows=&assumed=a.client,b.client', (view) => {
    const { sentence, verdict } = view.sayInPage(languages[0]);
    assert.equal(plain(sentence.lead), 'If both topics are written by Java, the topics are co-partitioned.');
    assert.match(verdict.advice, /^Check which client writes each topic/);
  });
});

test('a what-if says would, and sampled records keep their condition', () => {
  const lead = (link) => withView(link, (view) => plain(view.sayInPage(languages[0]).sentence.lead));
  assert.equal(lead('v1:panel=change'), 'Growing to 12 would move 7 of 10 keys.');
  assert.equal(lead('v1:panel=change&change=4').split(' would')[0], 'Shrinking to 4');
  assert.match(lead(`v1:origin=own&topics=1&a=6&${FIVE}&a.seen=alice+3&panel=change`), CONDITION);
});
