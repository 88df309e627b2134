// Random classes, checked against a record of what people did. `SEED` runs one of them.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ASKING, START } from '../../www/lesson/place.js';
import { pageOf } from '../../www/room/pages.js';
import { seeded } from '../seeded.mjs';
import { LESSONS, Room } from './room-simulator.mjs';

const SEEDS = process.env.SEED ? [Number(process.env.SEED)] : Array.from({ length: 150 }, (_, seed) => seed);
const EVENTS = 400;

class Class {
  /** By question: the last guess of each device, and the devices that have seen the answer. */
  #questions = new Map();
  /** Closed votes by the room's id, where no message was under way. */
  #tallies = new Map();
  #hidden = new Set();

  constructor(seed, checked) {
    this.random = seeded(seed);
    this.checked = checked;
    this.room = new Room(this.random.pick(LESSONS), 4);
    this.slide = this.room.slide;
    for (const client of this.room.clients)
      client.onRender = () => client.lesson.shown?.current && this.#record(client).seen.add(client);
    this.room.settle();
  }

  #record({ lesson: { question } }) {
    if (!this.#questions.has(question)) this.#questions.set(question, { guesses: new Map(), seen: new Set() });
    return this.#questions.get(question);
  }

  /** Someone can only act on what is rendered. */
  #user(clients = this.room.phones) {
    const client = this.random.pick(clients);
    while (client.render());
    return client.isAsleep ? null : client;
  }

  #votes(id = pageOf(this.slide.lesson).question) {
    return this.room.server.forPresenter(0).room.questions[id].votes;
  }

  #move(client, to) {
    client?.go(to(client.lesson));
    client?.render();
  }

  #wakeAll() {
    for (const phone of this.room.phones) phone.isAsleep = false;
    this.room.settle();
  }

  /** Each with its weight. */
  events = [
    [30, () => this.random.pick(this.room.clients).poll()],
    [25, () => this.random.pick(this.room.clients).post(this.random.pick(['', '', '', 'request', 'reply']))],
    [15, () => this.random.pick(this.room.clients).render()],
    [5, () => this.random.pick(this.room.clients).retry()],
    [12, () => this.guess()],
    [4, () => this.#move(this.#user(), (lesson) => lesson.next())],
    [1, () => this.#move(this.#user(), (lesson) => lesson.back())],
    [1, () => this.#move(this.#user(), () => ({ values: 'jakarta' }))],
    [1, () => this.rejoin()],
    [3, () => this.name()],
    [2, () => this.#user(this.room.clients)?.load()],
    [2, () => this.sleep()],
    [1, () => this.room.stop()],
    [3, () => this.room.start()],
    [4, () => this.#move(this.#user([this.slide]), (lesson) => lesson.next())],
    [2, () => this.#move(this.#user([this.slide]), (lesson) => lesson.back())],
    [1, () => this.#move(this.#user([this.slide]), () => ({ ...this.random.pick(LESSONS), ...START }))],
    [2, () => this.slide.dispatch({ type: 'toggleNames' })],
    [1, () => this.hide()],
    [1, () => this.reveal()],
    [1, () => this.reset()],
    [4, () => this.check()],
  ].flatMap(([weight, event]) => Array(weight).fill(event));

  guess() {
    const phone = this.#user();
    if (!phone?.lesson.isAsking) return;
    const [option, { guesses, seen }] = [1 + this.random.below(phone.lesson.shown.choices.length), this.#record(phone)];
    if (!seen.has(phone)) guesses.set(phone, option);
    phone.guess(option);
  }

  rejoin() {
    const phone = this.#user();
    if (phone?.offersWayBack) phone.dispatch({ type: 'rejoin' });
  }

  /** A name starts with its device. */
  name() {
    const phone = this.#user();
    phone?.dispatch({ type: 'name', name: `${phone.device.at(-1)} ${this.random.below(3)}` });
  }

  sleep() {
    const phone = this.random.pick(this.room.phones);
    phone.isAsleep = !phone.isAsleep;
  }

  hide() {
    const [device] = this.random.pick(this.slide.state.saved.room.keys) ?? [];
    if (!device || this.#hidden.size > 1) return;
    this.slide.dispatch({ type: 'hide', device });
    this.#hidden.add(device.at(-1));
  }

  reveal() {
    this.check();
    if (pageOf(this.slide.lesson).options === 0) return;
    this.#tallies.set(pageOf(this.slide.lesson).question, { ...this.#votes() });
    this.#move(this.slide, (lesson) => lesson.next());
    this.room.settle();
  }

  reset() {
    this.#wakeAll();
    if (!this.slide.lesson.step) return;
    this.#move(this.slide, () => ASKING);
    this.slide.dispatch({ type: 'reset' });
    this.room.settle();
    this.#questions.delete(this.slide.lesson.question);
    this.#tallies.delete(pageOf(this.slide.lesson).question);
  }

  check() {
    this.room.settle();
    const awake = this.room.phones.filter(({ isAsleep }) => !isAsleep);
    this.#checkVotes(awake);
    this.#checkPlaces(awake);
    this.#checkNames();
    for (const client of [this.slide, ...awake]) {
      const { actions, follow, needsRender, render } = client.poll(true);
      assert.ok(!follow && !needsRender && !render && actions.length === 0, 'an unchanged snapshot renders nothing');
    }
  }

  #checkVotes(awake) {
    for (const [id, votes] of this.#tallies) assert.deepEqual(this.#votes(id), votes, 'a closed vote stays');
    const { guesses, seen } = this.#record(this.slide);
    if (pageOf(this.slide.lesson).options === 0 || seen.has(this.slide)) return;
    for (const phone of awake) {
      assert.equal(this.#votes()[phone.device], guesses.get(phone), 'the last guess is the one vote');
      this.checked.votes += Number(guesses.has(phone));
    }
    assert.ok(Object.keys(this.#votes()).length <= guesses.size, 'there is no other vote');
  }

  #checkPlaces(awake) {
    const spot = ({ lesson }) => [lesson.question, lesson.place.page, Boolean(lesson.shown?.current)].join();
    for (const phone of awake) {
      assert.ok(spot(phone) === spot(this.slide) || phone.offersWayBack, 'a phone follows, or offers the way back');
      this.checked.away += Number(phone.offersWayBack);
    }
  }

  #checkNames() {
    const { keys } = this.room.server.forAttendees();
    assert.ok(!keys.some((name) => this.#hidden.has(name[0])), 'a hidden name stays hidden');
    this.checked.names += Number(keys.length > 0 && this.#hidden.size > 0);
  }
}

test('votes, places and names survive reloads, sleep, lost replies, restarts and further lessons', () => {
  const checked = { votes: 0, away: 0, names: 0 };
  for (const seed of SEEDS) {
    const one = new Class(seed, checked);
    try {
      for (let count = 0; count < EVENTS; count += 1) one.random.pick(one.events)();
      one.check();
    } catch (error) {
      throw new Error(`SEED=${seed}: ${error.message}`, { cause: error });
    }
  }
  if (SEEDS.length > 1) for (const [what, count] of Object.entries(checked)) assert.ok(count > 20, `${count} ${what}`);
});
