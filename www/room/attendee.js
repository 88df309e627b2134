// An attendee's phone. It follows the presenter until it navigates by itself, and sends votes, solved tasks and a name.

import { ASKING, guessed } from '../lesson/place.js';
import { el, sign } from '../ui/dom.js';
import { Answers } from './answers.js';
import { Connection } from './connection.js';
import { LESSON, roomStates, withRecords } from './keys.js';
import { flawOf } from './name.js';
import { pageOf } from './pages.js';
import { roomWords } from './words.js';

/** @typedef {import('./protocol.js').AttendeeSnapshot} Snapshot */
/** @typedef {import('../lesson/lesson.js').RoomPart} RoomPart */

/** In milliseconds. */
const RESEND = 1000;

/** @implements {RoomPart} */
export class Attendee {
  #lesson;
  #notice;
  #connection;
  #answers = new Answers();
  /** `null` without a connection. @type {Snapshot | null} */
  #snapshot = null;
  /** The presenter's page and round, as last seen. */
  #presented = '';
  /** The question that the presenter asked last. */
  #asked = '';
  /** The page on which following has put this phone; `null` until that is rendered. @type {string | null} */
  #followed = null;
  #isAway = false;
  /** The id of a message that stays until the next page. */
  #message = '';

  /** @param {import('../lesson/lesson.js').Lesson} lesson @param {import('./notice.js').Notice} notice @param {AbortSignal} signal */
  constructor(lesson, notice, signal) {
    this.#lesson = lesson;
    this.#notice = notice;
    let lastRefusal = '';
    const onSnapshot = (/** @type {Snapshot} */ snapshot) => {
      if (this.#message === lastRefusal) this.#message = '';
      lastRefusal = '';
      this.#take(snapshot);
    };
    const onRefusal = (/** @type {string} */ code) => {
      if (code === lastRefusal) return;
      this.#message = lastRefusal = code;
      this.#snapshot = null;
      lesson.show();
    };
    this.#connection = new Connection({ 'x-device': this.#answers.saved.device }, { onSnapshot, onRefusal }, signal);
  }

  get isLive() {
    return Boolean(this.#snapshot?.page);
  }

  get moreStates() {
    return roomStates(this.#snapshot?.keys ?? [], this.#answers.saved.name);
  }

  /** The page that this phone shows, as a text to compare. */
  get #here() {
    const { place, isRevealed } = pageOf(this.#lesson);
    return JSON.stringify([place, isRevealed]);
  }

  /** This phone's question in its current round. */
  get #ballot() {
    const { question } = pageOf(this.#lesson);
    return `${question}/${question === this.#snapshot?.page?.question ? this.#snapshot.round : 0}`;
  }

  get #canVote() {
    const [{ question, options }, snapshot] = [pageOf(this.#lesson), this.#snapshot];
    const isOpen = options > 0 && snapshot?.isOpen && snapshot.page?.question === question;
    return Boolean(isOpen) && !this.#answers.saved.seen.includes(this.#ballot);
  }

  /** @param {Snapshot} snapshot */
  #take(snapshot) {
    const [{ page, room, round, isOpen }, before] = [snapshot, this.#snapshot];
    const isNewRoom = room !== null && room !== this.#answers.saved.room;
    this.#snapshot = snapshot;
    this.#answers.enter(snapshot);
    this.#sync();
    if (page && this.#presented !== JSON.stringify([room, page, round])) {
      const isFirst = this.#presented === '' || isNewRoom;
      const asked = page.options > 0 && isOpen ? `${page.question}/${round}` : this.#asked;
      const { attempt } = this.#lesson.shown ?? {};
      const isBusy = attempt && !attempt.isSolved && this.#lesson.place.values !== '';
      this.#isAway = !isFirst && asked === this.#asked && (this.#isAway || Boolean(isBusy));
      [this.#presented, this.#asked] = [JSON.stringify([room, page, round]), asked];
      this.#message = isFirst ? 'sends' : '';
      if (!this.#isAway) return this.#follow();
    }
    if (JSON.stringify({ ...before, version: '' }) !== JSON.stringify({ ...snapshot, version: '' }))
      this.#lesson.show();
  }

  #follow() {
    const { page, round } = this.#snapshot ?? {};
    if (!page) return;
    const vote = this.#answers.saved.votes[`${page.question}/${round}`] ?? 0;
    const guess = page.isRevealed ? guessed({ revised: page.isRevised }, vote) : ASKING;
    [this.#isAway, this.#followed] = [false, null];
    this.#lesson.follow({ ...guess, ...page.place }, page.scenario);
  }

  #sync() {
    for (const action of this.#snapshot ? this.#answers.takeUnsent(this.#snapshot) : [])
      this.#connection.send(action).then((refusal) => {
        if (refusal === 'offline' || refusal === 'too-fast') {
          this.#answers.retry(action);
          setTimeout(() => this.#sync(), RESEND);
        } else if (refusal && refusal !== 'other-room') this.#say(refusal);
      });
  }

  /** @param {string} message */
  #say(message) {
    this.#message = message;
    this.#showNotice();
  }

  #showNotice() {
    this.#notice.show(this.#message, this.#isAway && this.isLive ? { rejoin: () => this.#follow() } : {});
  }

  /** @param {number} option */
  takesGuess(option) {
    if (!this.#canVote) return false;
    this.#answers.update({ votes: { ...this.#answers.saved.votes, [this.#ballot]: option } });
    this.#sync();
    this.#lesson.show();
    return true;
  }

  /** A name goes to the room, and never into the link. @param {string} name */
  takesKey(name) {
    const { shown, step } = this.#lesson;
    const isReadyKey = shown?.records && [shown.records.own, step?.sends].includes(name);
    if (!this.isLive || !pageOf(this.#lesson).showsKeys || isReadyKey) return false;
    if (!flawOf(name)) this.#answers.update({ name });
    this.#say(flawOf(name));
    this.#sync();
    this.#lesson.show();
    return true;
  }

  /** @type {RoomPart['adapt']} */
  adapt(shown, engine, render) {
    const [words, { name, votes }] = [roomWords(engine.words.lang), this.#answers.saved];
    if (this.#canVote) {
      const vote = votes[this.#ballot] ?? null;
      const parts = render({ ...shown, guess: vote });
      const outcome = [sign('random'), el('p', {}, words.text(vote ? 'hasVoted' : 'vote'))];
      // Without the button that skips to the answer.
      return { ...parts, outcome, navigation: parts.navigation.slice(0, 1) };
    }
    const { place } = this.#lesson;
    if (!this.isLive || place.lesson !== LESSON) return render(shown);
    const names = [...(this.#snapshot?.keys ?? []).filter((other) => other !== name), ...(name ? [name] : [])];
    const keys = names.map((one) => ({ name: one, isShown: true }));
    const { records, ...others } = withRecords(shown, keys, engine);
    const parts = render({ ...others, records: records && { ...records, lead: words.text('askName') } });
    if (name || !place.page.startsWith('room')) return parts;
    const setting = { name: 'send', fields: [], control: /** @type {const} */ ('key') };
    const [label, action] = ['lesson.send.name', 'lesson.send'].map((id) => engine.words.text(id));
    const controls = [el('p', { class: 'lead' }, words.text('askName'))];
    return { ...parts, controls, settings: [{ setting, label, value: '', nameOf: String, action }] };
  }

  rendered() {
    const [{ question, isRevealed }, { seen, solved }] = [pageOf(this.#lesson), this.#answers.saved];
    if (this.#presented !== '' && this.#here !== (this.#followed ??= this.#here)) {
      [this.#isAway, this.#followed, this.#message] = [true, this.#here, ''];
    }
    if (isRevealed && !seen.includes(this.#ballot)) this.#answers.update({ seen: [...seen, this.#ballot] });
    if (this.#lesson.isSolvedAlone && !solved.includes(question)) {
      this.#answers.update({ solved: [...solved, question] });
      this.#sync();
    }
    this.#showNotice();
  }
}
