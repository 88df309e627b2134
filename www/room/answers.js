// What a device has answered in the current room. It sends each answer until the server has it, and again after a restart.

import { randomId } from './connection.js';
import { store, stored } from './storage.js';

/** @typedef {import('./protocol.js').AttendeeSnapshot} Snapshot */
/** @typedef {import('./protocol.js').AttendeeAction} Action */
/** `votes` and `seen` are by question and round. @typedef {{device: string, room: string, name: string, votes: Record<string, number>, seen: string[], solved: string[]}} Saved */

/** @param {string} device @param {string} room @returns {Saved} */
const empty = (device, room) => ({ device, room, name: '', votes: {}, seen: [], solved: [] });

export class Answers {
  /** @type {Saved} */
  saved = stored('localStorage', 'attendee') ?? empty(randomId(), '');
  /** The latest action of each type that was sent to this run of the server. @type {Map<string, string>} */
  #sent = new Map();
  #run = '';

  /** @param {Partial<Saved>} changes */
  update(changes) {
    this.saved = { ...this.saved, ...changes };
    store('localStorage', 'attendee', this.saved);
  }

  /** Another room starts empty. @param {Snapshot} snapshot */
  enter({ room, version }) {
    const run = `${version.split('.')[0]} ${room}`;
    if (run !== this.#run) this.#sent.clear();
    this.#run = run;
    // Another tab of this browser may have answered.
    const saved = stored('localStorage', 'attendee');
    if (saved?.device === this.saved.device) this.saved = saved;
    this.update(room && room !== this.saved.room ? empty(this.saved.device, room) : {});
  }

  /** The actions that the server may lack. They then count as sent. @param {Snapshot} snapshot @returns {Action[]} */
  takeUnsent({ room, page, round, isOpen }) {
    if (!room || !page) return [];
    const [{ name, votes, solved }, { question }] = [this.saved, page];
    const option = votes[`${question}/${round}`];
    /** @type {Action[]} */
    const actions = [];
    if (name) actions.push({ room, type: 'key', name });
    if (option && isOpen) actions.push({ room, type: 'vote', question, round, option });
    if (solved.includes(question)) actions.push({ room, type: 'solve', question });
    const unsent = actions.filter((action) => this.#sent.get(action.type) !== JSON.stringify(action));
    for (const action of unsent) this.#sent.set(action.type, JSON.stringify(action));
    return unsent;
  }

  /** @param {Action} action one that did not arrive */
  retry({ type }) {
    this.#sent.delete(type);
  }
}
