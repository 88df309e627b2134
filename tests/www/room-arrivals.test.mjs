// The order of the records in a live room's queues, on the slide and on a phone.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { MAX_SENT } from '../../www/lesson/queues.js';
import { withSent } from '../../www/room/arrivals.js';
import * as attendee from '../../www/room/attendee-state.js';
import * as slide from '../../www/room/slide-state.js';
import { LESSONS, Room } from './room-simulator.mjs';

/** Two phones on the first step's answer. `act` delivers all that follows from an event. */
function openQueues() {
  const room = new Room({ ...LESSONS[0], page: '', guess: 0 }, 2);
  room.settle();
  const [[presenter], [first, second]] = [room.slides, room.phones.map(({ tab }) => tab)];
  const act = (tab, event) => {
    tab.dispatch(event);
    room.settle();
  };
  const keys = (tab) => (tab === presenter ? slide : attendee).recordsOf(tab.state).map(({ key }) => key);
  return { room, presenter, first, second, act, keys };
}

test('the slide queues names and its own records in order of arrival, also after a reload and a restart', () => {
  const { room, presenter, first, second, act, keys } = openQueues();
  act(first, { type: 'name', name: 'Ingrid' });
  act(presenter, { type: 'send', key: 'TLKM' });
  act(second, { type: 'name', name: 'Ingrid' });
  act(presenter, { type: 'send', key: 'Priya' });
  room.stop();
  presenter.load();
  room.settle();
  assert.deepEqual(keys(presenter), ['Ingrid', 'TLKM', 'Ingrid', 'Priya']);
  act(first, { type: 'name', name: 'Budi' });
  assert.deepEqual(keys(presenter), ['TLKM', 'Ingrid', 'Priya', 'Budi']);
  act(presenter, { type: 'newRoom', id: 'next' });
  assert.deepEqual([presenter, first].map(keys), [[], []]);
});

test("a phone keeps the room's order of names, and its own records' positions while the names are hidden", () => {
  const { presenter, first, second, act, keys } = openQueues();
  act(first, { type: 'name', name: 'Ingrid' });
  act(second, { type: 'name', name: 'Budi' });
  act(second, { type: 'send', key: 'TLKM' });
  act(presenter, { type: 'toggleNames' });
  act(first, { type: 'send', key: 'BBCA' });
  act(presenter, { type: 'toggleNames' });
  assert.deepEqual(keys(first), ['Ingrid', 'BBCA']);
  act(presenter, { type: 'toggleNames' });
  assert.deepEqual(keys(first), ['Ingrid', 'Budi', 'BBCA']);
  assert.deepEqual(keys(second), ['Ingrid', 'Budi', 'TLKM']);
});

test('the limit drops the oldest of the own records, and no name', () => {
  const name = { key: 'Ingrid', sender: '0' };
  const keys = Array.from({ length: MAX_SENT + 1 }, (_, number) => String(number));
  assert.deepEqual(keys.reduce(withSent, [name]).slice(0, 2), [name, { key: '1' }]);
});
