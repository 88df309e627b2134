// The presenter's slide. It owns the room: it publishes its page, shows the counts, and restores the room to a restarted server.

import { isShortcut } from '../figure/keyboard.js';
import { ASKING } from '../lesson/place.js';
import { el, patch } from '../ui/dom.js';
import { Connection, randomId } from './connection.js';
import { progress, rightShare, tally } from './counts.js';
import { LESSON, roomStates, withRecords } from './keys.js';
import { notesOf, pageOf, questionId } from './pages.js';
import { store, stored } from './storage.js';
import { roomWords } from './words.js';

/** @typedef {import('./protocol.js').PresenterSnapshot} Snapshot */
/** @typedef {import('../lesson/lesson.js').RoomPart} RoomPart */

/** @implements {RoomPart} */
export class Slide {
  #lesson;
  #notice;
  #connection;
  /** The room as it was last seen. @type {import('./protocol.js').Room | null} */
  #room = stored('sessionStorage', 'room');
  #tab = this.#room?.tab ?? randomId();
  #present = 0;
  /** Whether the server has this tab's room. */
  #isOwner = false;
  #isOutsider = false;
  /** Whether the server has answered, and accepts the token. */
  isLive = false;
  #published = '';
  /** The number of the last command that was seen; `null` before the first snapshot. @type {number | null} */
  #command = null;
  #commands = Promise.resolve();

  /** @param {import('../lesson/lesson.js').Lesson} lesson @param {string} token @param {import('./notice.js').Notice} notice @param {AbortSignal} signal */
  constructor(lesson, token, notice, signal) {
    this.#lesson = lesson;
    this.#notice = notice;
    const onSnapshot = (/** @type {Snapshot} */ snapshot) => this.#take(snapshot);
    const onRefusal = (/** @type {string} */ code) => {
      [this.#isOwner, this.#published, this.#command] = [false, '', null];
      notice.show(code);
    };
    this.#connection = new Connection({ authorization: `Bearer ${token}` }, { onSnapshot, onRefusal }, signal);
    document.addEventListener('keydown', (event) => this.#key(event), { signal });
    lesson.floor.addEventListener('click', (event) => this.#click(event), { signal });
  }

  get #words() {
    return roomWords(this.#lesson.engine?.words.lang);
  }

  get #keys() {
    const { keys = [], hidden = [], showsNames = false } = this.#room ?? {};
    return keys.map(([device, name]) => ({ device, name, isShown: showsNames && !hidden.includes(device) }));
  }

  get moreStates() {
    return roomStates(this.#keys.filter(({ isShown }) => isShown).map(({ name }) => name));
  }

  /** @param {import('./protocol.js').PresenterAction} action */
  async #send(action) {
    const refusal = await this.#connection.send(action);
    if (refusal) this.#notice.show(refusal);
    if (refusal === 'offline') this.#published = '';
  }

  /** @param {Snapshot} snapshot */
  #take({ room, present, commands }) {
    const before = JSON.stringify([this.#keys, this.isLive]);
    [this.#isOwner, this.#present] = [room?.tab === this.#tab, present];
    // A tab that has seen another slide's room leaves a restarted server to that slide.
    this.#isOutsider = room ? !this.#isOwner : this.#isOutsider;
    this.isLive = !this.#isOutsider;
    const newRoom = () => this.#send({ type: 'open', id: randomId(), tab: this.#tab });
    const resume = () => this.#send({ type: 'resume', tab: this.#tab });
    if (room) this.#keep(this.#isOwner ? room : null);
    else if (this.#room) this.#send({ type: 'restore', room: this.#room });
    else if (!this.#isOutsider) newRoom();
    this.#notice.show(this.isLive ? '' : 'hasRoom', this.isLive ? {} : { resume, newRoom });
    if (!this.#isOwner) this.#published = '';

    const fresh = commands.filter(({ number }) => this.#isOwner && number > (this.#command ?? Infinity));
    this.#command = commands.at(-1)?.number ?? 0;
    for (const { name } of fresh) this.#commands = this.#commands.then(() => this.#obey(name));

    // A new render would restart a replay, so it happens only where the keys or the join slide are.
    const { shown, step, place } = this.#lesson;
    const hasTab = step?.room !== undefined && shown?.current && ['', 'room', 'room-solved'].includes(place.page);
    const isAffected = shown?.records || hasTab || this.#lesson.talk.querySelector('.join-slide');
    if (isAffected && before !== JSON.stringify([this.#keys, this.isLive])) this.#lesson.show();
    else this.rendered();
  }

  /** @param {import('./protocol.js').Room | null} room */
  #keep(room) {
    this.#room = room;
    store('sessionStorage', 'room', room);
  }

  /** @param {import('./protocol.js').Command} command */
  async #obey(command) {
    const lesson = this.#lesson;
    if (command === 'reset') lesson.go(ASKING);
    else if (lesson.isBlank) lesson.blank(false);
    else lesson[command]();
    // The next command starts from the new page, and no phone sees the answer in a new round.
    await lesson.show();
    if (command === 'reset') this.#send({ type: 'reset', question: pageOf(lesson).question });
  }

  #toggleNames() {
    this.#send({ type: 'names', areShown: !this.#room?.showsNames });
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (!this.#isOwner || isShortcut(event) || event.composedPath()[0] instanceof HTMLInputElement) return;
    if (event.key.toLowerCase() === 'n') this.#toggleNames();
    // A reset discards votes, so it takes Shift too.
    if (event.key.toLowerCase() === 'r' && event.shiftKey) this.#obey('reset');
  }

  /** @param {Event} event */
  #click(event) {
    const pressed = event.target instanceof Element && event.target.closest('[data-device], [data-do="names"]');
    if (!pressed) return;
    // Any other click advances the slide.
    event.stopPropagation();
    const device = pressed.getAttribute('data-device');
    if (device) this.#send({ type: 'hide', device });
    else this.#toggleNames();
  }

  /** @type {RoomPart['adapt']} */
  adapt(shown, engine, render) {
    return render(this.#lesson.place.lesson === LESSON ? withRecords(shown, this.#keys, engine) : shown);
  }

  rendered() {
    if (!this.#room || !this.#lesson.course) return;
    const action = { page: pageOf(this.#lesson), notes: notesOf(this.#lesson, this.#words) };
    if (this.#isOwner && this.#published !== JSON.stringify(action)) {
      this.#published = JSON.stringify(action);
      this.#send({ type: 'show', tab: this.#tab, ...action });
    }
    this.#showCounts(this.#room);
  }

  /** @param {import('./protocol.js').Room} room */
  #showCounts(room) {
    const [{ talk, stage, course, place, engine }, words] = [this.#lesson, this.#words];
    const showIn = (/** @type {Element} */ holder, /** @type {(Node | string)[]} */ nodes) =>
      patch(holder.querySelector('.room-count') ?? holder.appendChild(el('div', { class: 'room-count' })), nodes);
    const [join, prompt] = [talk.querySelector('.join-slide > div'), stage.element.querySelector('.prompt')];
    if (join) showIn(join, [el('b', {}, words.text('joined', { n: this.#present }))]);
    else if (prompt && this.#lesson.shown) showIn(prompt, this.#stepCounts(room, this.#lesson.shown));
    for (const [index, item] of [...talk.querySelectorAll('.end li')].entries()) {
      const share = rightShare(room.questions[questionId(place.lesson, course?.route[index] ?? 0)]);
      showIn(item, share === null ? [] : [words.text('rightVotes', { share: engine?.words.share(share) ?? '' })]);
    }
  }

  /** @param {import('./protocol.js').Room} room @param {import('../lesson/states.js').Evaluated} shown */
  #stepCounts(room, { current, intro, attempt, records, choices }) {
    const [{ place, step }, words, present] = [this.#lesson, this.#words, this.#present];
    const question = room.questions[questionId(place.lesson, place.step)];
    if (!question || intro) return [];
    if (attempt || step?.puzzle) return progress('solved', question.solved.length, present, words);
    if (!current) return progress('voted', Object.keys(question.votes).length, present, words);
    const texts = choices.map(({ text }) => text);
    const votes = current.isAnswer && question.state === 'closed' ? tally(question, texts, words) : [];
    if (!records || place.lesson !== LESSON) return votes;
    const names = [el('kbd', {}, 'N'), words.text(room.showsNames ? 'hideNames' : 'showNames')];
    const toggle = el('button', { type: 'button', class: 'quiet', 'data-do': 'names' }, ...names);
    return [...votes, ...progress('sentKeys', room.keys.length, present, words), toggle];
  }
}
