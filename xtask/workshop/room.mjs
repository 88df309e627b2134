// The state of the live room. It knows no HTTP, clock or storage: the caller passes the time, and checks who is the presenter.

import { flawOf } from '../../www/room/name.js';

/** @typedef {import('../../www/room/protocol.js').Room} Room */
/** @typedef {import('../../www/room/protocol.js').Question} Question */
/** @typedef {import('../../www/room/protocol.js').AttendeeAction} AttendeeAction */
/** @typedef {import('../../www/room/protocol.js').PresenterAction} PresenterAction */

export const MAX_DEVICES = 300;
export const MAX_ACTIONS_PER_SECOND = 10;
/** A device counts for this many milliseconds after it was seen, since phones sleep. */
const PRESENCE = 5 * 60_000;
const KEPT_COMMANDS = 20;

/** An action that is not carried out. Its message is the code that clients word. */
export class Refusal extends Error {}

export class RoomState {
  /** @type {Room | null} */
  #room = null;
  /** When each device was seen, and its actions of the last second. @type {Map<string, {seenAt: number, actions: number[]}>} */
  #devices = new Map();
  /** @type {import('../../www/room/protocol.js').PresenterSnapshot['commands']} */
  #commands = [];

  /** @returns {Question | undefined} */
  get #question() {
    return this.#room?.questions[this.#room.page?.question ?? ''];
  }

  /** Those that were seen lately, or have answered. @param {number} now */
  #present(now) {
    const [{ keys = [] }, { votes = {}, solved = [] }] = [this.#room ?? {}, this.#question ?? {}];
    const recent = [...this.#devices].filter(([, { seenAt }]) => now - seenAt < PRESENCE);
    return new Set([...[...recent, ...keys].map(([device]) => device), ...Object.keys(votes), ...solved]);
  }

  /** @param {number} now */
  forPresenter(now) {
    return { room: this.#room, present: this.#present(now).size, commands: this.#commands };
  }

  /** It has no votes, no device and no name that the page does not show. */
  forAttendees() {
    const [room, question] = [this.#room, this.#question];
    const shown = room?.showsNames && room.page?.showsKeys ? room.keys : [];
    return {
      room: room?.id ?? null,
      page: room?.page ?? null,
      round: question?.round ?? 0,
      isOpen: question?.state === 'open',
      keys: shown.filter(([device]) => !room?.hidden.includes(device)).map(([, name]) => name),
    };
  }

  /** Notes that a device is there. @param {string} id @param {number} now */
  see(id, now) {
    if (!/^[\da-f]{32}$/.test(id)) throw new Refusal('invalid');
    if (!this.#devices.has(id)) {
      const present = this.#present(now);
      if (present.size >= MAX_DEVICES && !present.has(id)) throw new Refusal('full');
      for (const other of this.#devices.keys()) if (!present.has(other)) this.#devices.delete(other);
    }
    const device = { seenAt: now, actions: (this.#devices.get(id)?.actions ?? []).filter((at) => now - at < 1000) };
    this.#devices.set(id, device);
    return device;
  }

  /** Repeating an action changes nothing. @param {string} device @param {AttendeeAction} action @param {number} now */
  attend(device, action, now) {
    const [{ actions }, room] = [this.see(device, now), this.#room];
    if (actions.length >= MAX_ACTIONS_PER_SECOND) throw new Refusal('too-fast');
    actions.push(now);
    if (!['key', 'vote', 'solve'].includes(action.type)) throw new Refusal('forbidden');
    if (!room || action.room !== room.id) throw new Refusal('other-room');
    if (action.type === 'key') return setKey(room, device, action.name);
    const question = Object.hasOwn(room.questions, action.question) ? room.questions[action.question] : null;
    if (!question) throw new Refusal('invalid');
    if (action.type === 'solve') {
      if (!question.solved.includes(device)) question.solved.push(device);
      return;
    }
    const options = question === this.#question && question.state === 'open' ? room.notes?.choices.length : 0;
    if (!options || action.round !== question.round) throw new Refusal('closed');
    if (!Number.isInteger(action.option) || action.option < 1 || action.option > options) throw new Refusal('invalid');
    question.votes[device] = action.option;
  }

  /** @param {PresenterAction} action @param {number} now */
  present(action, now) {
    const room = this.#room;
    if (action.type === 'open') {
      const { id, tab } = action;
      this.#room = {
        id,
        tab,
        page: null,
        notes: null,
        questions: {},
        keys: [],
        hidden: [],
        showsNames: false,
        startedAt: null,
      };
      // The phones that are still there ask again at once.
      this.#devices.clear();
    } else if (action.type === 'restore') this.#room ??= action.room;
    else if (!room) throw new Refusal('offline');
    else if (action.type === 'resume') room.tab = action.tab;
    else if (action.type === 'show') show(room, action, now);
    else if (action.type === 'reset') reset(room, action.question);
    else if (action.type === 'names') room.showsNames = Boolean(action.areShown);
    else if (action.type === 'hide') room.hidden = [...new Set([...room.hidden, String(action.device)])];
    else if (action.type === 'command' && ['next', 'back', 'reset'].includes(action.name)) {
      const number = (this.#commands.at(-1)?.number ?? 0) + 1;
      this.#commands = [...this.#commands, { number, name: action.name }].slice(-KEPT_COMMANDS);
    } else throw new Refusal('invalid');
  }
}

/** @param {Room} room @param {string} device @param {string} name */
function setKey(room, device, name) {
  if (flawOf(name)) throw new Refusal(flawOf(name));
  if (room.keys.some(([other, old]) => other === device && old === name)) return;
  room.keys = [...room.keys.filter(([other]) => other !== device), [device, name]];
}

/** A question opens when it is first asked, and closes for good with its answer. @param {Room} room @param {Extract<PresenterAction, {type: 'show'}>} action @param {number} now */
function show(room, { tab, page, notes }, now) {
  if (tab !== room.tab) return;
  Object.assign(room, { page, notes });
  if (page.place.page !== 'start') room.startedAt ??= now;
  if (page.question === '') return;
  const question = (room.questions[page.question] ??= { round: 0, state: 'unasked', right: [], votes: {}, solved: [] });
  question.right = notes.right;
  if (question.state === 'unasked' && page.options > 0) question.state = 'open';
  if (question.state === 'open' && page.isRevealed) question.state = 'closed';
}

/** @param {Room} room @param {string} id */
function reset({ questions, page }, id) {
  const [question, isAsked] = [questions[id], page?.question === id && page.options > 0];
  if (question)
    questions[id] = { ...question, round: question.round + 1, state: isAsked ? 'open' : 'unasked', votes: {} };
}
