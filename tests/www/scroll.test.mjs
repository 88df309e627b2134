import assert from 'node:assert/strict';
import { test } from 'node:test';

import { MAX_HEIGHT, Scroll } from '../../www/keys/scroll.js';

const listOf = (rows) => Object.assign(new Scroll(), { content: 26 * rows, viewport: 500 });

test('a list that fits an element scrolls with it', () => {
  const scroll = listOf(5000);
  scroll.follow(70_000);
  assert.deepEqual([scroll.height, scroll.position, scroll.moveTo(1e9)], [130_000, 70_000, 129_500]);
});

test('the scrollbar reaches both ends and the middle of a million rows', () => {
  const scroll = listOf(1_000_000);
  assert.equal(scroll.height, MAX_HEIGHT);
  for (const share of [1, 0.5, 0]) {
    scroll.follow(share * (MAX_HEIGHT - 500));
    assert.equal(scroll.position, share * (26_000_000 - 500));
  }
});

test('a wheel skips no row on its way to the end', () => {
  const scroll = listOf(1_000_000);
  scroll.moveTo(25_000_000);
  for (let steps = 1; scroll.position < 26_000_000 - 600; steps++) {
    const before = scroll.position;
    scroll.follow(scroll.top + 100);
    assert.equal(scroll.position, before + 100);
    if (steps % 200 === 0) scroll.moveTo(scroll.position);
  }
});
