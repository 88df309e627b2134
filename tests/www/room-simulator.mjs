// A class without a browser: the real states of the server, the slide and the phones, over a network that a seed decides.

import { written } from '../../www/lesson/course.js';
import { backward, forward } from '../../www/lesson/moves.js';
import { ASKING, START, guessed, linkOf, placeIn } from '../../www/lesson/place.js';
import { selected, stepBeside } from '../../www/lesson/selection.js';
import * as attendee from '../../www/room/attendee-state.js';
import { attendeeView, slideView } from '../../www/room/pages.js';
import * as slide from '../../www/room/slide-state.js';
import { Refusal, RoomState } from '../../workshop/room.mjs';
import { deviceId } from '../room.mjs';
import { english } from './lesson-support.mjs';

const own = (...links) => ({
  lesson: 'own',
  steps: '',
  own: JSON.stringify({ steps: links.map((link) => ({ link, question: 'How many match?', why: 'Remainders.' })) }),
});
export const LESSONS = [
  { lesson: 'partitions', steps: '1,3', own: '' },
  own('v1:a=6&b=8', 'v1:a=6&b=12'),
  own('v1:a=4&b=6', 'v1:a=3&b=9'),
];

const evaluated = new Map();

/** What `lesson.js` does, without its DOM. A move shows only after `render`. */
class Lesson {
  engine = english;

  constructor(place) {
    this.wanted = { ...placeIn('v1:'), ...place };
    this.render();
  }

  render() {
    const place = (this.place = { ...this.wanted });
    const course = place.own ? written(place.own, 'own') : english.courses.get(place.lesson);
    this.course = selected(course, place.steps);
    this.step = course.steps[place.step - 1] ?? null;
    const link = linkOf(place, 'v1:', '');
    if (!evaluated.has(link)) evaluated.set(link, this.step && english.open(this.step, link));
    this.shown = evaluated.get(link);
    place.change = this.shown?.current?.change ?? 0;
    this.isMidTask = this.shown?.attempt?.isSolved === false && place.values !== '';
  }

  /** Names the question without the room's own ids. */
  get question() {
    return `${LESSONS.findIndex(({ own }) => own === this.place.own)}.${this.place.step}`;
  }

  get isAsking() {
    return Boolean(this.shown && !this.shown.current && !this.shown.intro);
  }

  next() {
    if (!this.step) return {};
    if (this.place.presents && this.place.page === 'start') return { page: 'intro' };
    return forward(this.step, this.shown) ?? { ...ASKING, step: stepBeside(this.course, this.place.step, 1) };
  }

  back() {
    const move = this.step && backward(this.step, this.shown, false);
    return move ?? { ...ASKING, step: stepBeside(this.course, this.place.step, -1) || this.place.step };
  }
}

class Client {
  isAsleep = false;

  constructor(room, place) {
    this.room = room;
    this.lesson = new Lesson(place);
  }

  /** Only `saved` and the link survive a reload. */
  load(saved = this.state.saved) {
    Object.assign(this, { state: this.initial(saved), outbox: [], lost: [], json: '', needsRender: true });
    this.render();
  }

  go(to) {
    this.lesson.wanted = { ...this.lesson.wanted, ...to };
    this.needsRender = true;
  }

  render() {
    if (!this.needsRender) return false;
    this.needsRender = false;
    this.lesson.render();
    this.onRender?.();
    this.dispatch({ type: 'rendered', view: this.view() });
    return true;
  }

  /** Returns what the client did, unless the poll still waits. It ends without news if `isDue`. */
  poll(isDue = false) {
    if (this.isAsleep) return null;
    const json = this.room.server ? JSON.stringify(this.snapshot()) : 'offline';
    if (json === this.json && !isDue) return null;
    this.json = json;
    if (json === 'offline') return this.dispatch({ type: 'disconnected', code: 'offline' });
    return this.dispatch({ type: 'snapshot', snapshot: { ...JSON.parse(json), now: performance.now() } });
  }

  /** Sends the oldest action. `loss` is `request` or `reply`. */
  post(loss = '') {
    const action = this.isAsleep ? undefined : this.outbox.shift();
    if (!action) return false;
    let code = loss || !this.room.server ? 'offline' : '';
    try {
      if (this.room.server && loss !== 'request') this.act(structuredClone(action));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      code ||= error.message;
    }
    if (['offline', 'other-room'].includes(code)) this.lost.push(action);
    else if (code) this.dispatch({ type: 'refused', code });
    return true;
  }

  retry() {
    const action = this.isAsleep ? undefined : this.lost.shift();
    return Boolean(action && this.dispatch({ type: 'lost', action }));
  }
}

class Phone extends Client {
  constructor(room, number) {
    super(room, { ...LESSONS[0], ...START, inRoom: true });
    this.device = deviceId(number);
    this.load(null);
  }

  initial = attendee.initial;
  view = () => attendeeView(this.lesson);
  act = (action) => this.room.server.attend(this.device, action, this.room.tick());

  snapshot() {
    this.room.server.see(this.device, this.room.now);
    return this.room.server.forAttendees();
  }

  dispatch(event) {
    const result = attendee.update(this.state, event);
    this.state = result.state;
    this.outbox.push(...result.actions);
    if (result.follow) this.go(result.follow.place);
    this.needsRender ||= result.needsRender;
    return result;
  }

  guess(option) {
    this.dispatch({ type: 'guess', option });
    const isVote = this.state.isLive && attendee.ballotAt(this.state, this.view().page);
    if (!isVote) this.go({ ...guessed(this.lesson.step, option), page: 'held' });
  }

  get offersWayBack() {
    return attendee.offersWayBack(this.state);
  }
}

class Slide extends Client {
  constructor(room, lesson) {
    super(room, { ...lesson, ...START, presents: true });
    this.load(null);
  }

  initial = (saved) => slide.initial(saved, `tab ${this.room.tick()}`);
  view = () => slideView(this.lesson);
  act = (action) => this.room.server.present(action, this.room.tick());
  snapshot = () => this.room.server.forPresenter(this.room.now);

  dispatch(event) {
    const result = slide.update(this.state, event);
    this.state = result.state;
    this.outbox.push(...result.actions);
    this.needsRender ||= result.render === 'page';
    return result;
  }
}

export class Room {
  now = 0;

  constructor(lesson, phones) {
    this.start();
    this.slide = new Slide(this, lesson);
    this.phones = Array.from({ length: phones }, (_, number) => new Phone(this, number));
    // A phone's poll can change the slide's snapshot, so the slide is last.
    this.clients = [...this.phones, this.slide];
  }

  /** Slow enough for the limit on actions. */
  tick = () => (this.now += 101);

  start() {
    this.server ??= new RoomState(`run ${this.tick()}`);
  }

  stop() {
    this.server = null;
  }

  /** Delivers everything. */
  settle() {
    this.start();
    for (let round = 0; round < 100; round += 1) {
      const steps = this.clients.map((one) => one.render() || one.post() || one.poll() || one.retry());
      if (!steps.some(Boolean)) return;
    }
    throw new Error('the messages never settle');
  }
}
