// A headline and a caption of the same scenario have the same sign and the same condition.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { plain } from '../../www/ui/said.js';
import { Session } from '../engine.mjs';
import { english } from './said.mjs';

const LINKS = readFileSync(new URL('../fixtures/say/links.txt', import.meta.url), 'utf8').match(/v1:[^\t\n]*/g);
const SUGGESTED_RESIZE = 'v1:origin=own&topics=1&a=6&panel=records&rows=maple;birch;cedar';
const OPEN_ALL_CLEAR = 'v1:origin=own&join=keyed&b=6&rows=maple;birch&a.format=avro-string&b.format=avro-string';
const isConditional = (text) => /^(If|Assuming) /.test(plain(text));

function said(link) {
  const view = new Session().evaluate(link, 50);
  const found = {
    sign: view.sign(),
    lead: view.say(english).sentence.lead,
    caption: view.caption(english),
    records: view.report().records,
  };
  view.free();
  return found;
}

test('a caption has the sign and the condition of the headline', () => {
  const seen = new Set();
  const differing = [SUGGESTED_RESIZE, OPEN_ALL_CLEAR, ...LINKS].filter((link) => {
    const { sign, lead, caption, records } = said(link);
    seen.add(sign);
    // A caption sums a replay up, and the headline tells one step.
    if (records?.steps > 0 && sign !== 'random' && /records\.step=/.test(link)) return false;
    return sign !== caption.sign || (isConditional(lead) && !isConditional(caption.line));
  });
  assert.deepEqual(differing, []);
  assert.deepEqual([...seen].sort(), ['', 'hot', 'luck', 'neutral', 'off', 'on', 'random']);
});

test('with sampled records, a resize is a problem only once the user has described it', () => {
  const sampled = `${SUGGESTED_RESIZE}&a.seen=cedar+5`;
  const { sign, caption } = said(sampled);
  assert.deepEqual([sign, caption.sign], ['random', 'random']);
  assert.match(plain(caption.line), /^If .* grows from 6 to \d+ partitions, .* can end with a stale value\./);
  for (const link of [`${sampled}&change=12`, SUGGESTED_RESIZE]) assert.equal(said(link).caption.sign, 'off');
});
