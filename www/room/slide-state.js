// What the presenter's slide does next: a pure function of its state and an event.
// The slide owns the room: it publishes its page, and restores the room to a restarted server.

import { isEqual, without } from './equal.js';
import { emptyRoom } from './rules.js';

/** @typedef {import('./protocol.js').PresenterSnapshot} Snapshot */
/** @typedef {import('./protocol.js').PresenterAction} Action */
/** @typedef {import('./protocol.js').Room} Room */
/** What survives a reload: the room as last seen, and the devices that the server has yet to hide. @typedef {{room: Room, hiding: string[]}} Saved */
/** What the slide has rendered. @typedef {{page: import('./protocol.js').Page, notes: import('./protocol.js').Notes, showsKeys: boolean}} View */
/**
 * @typedef {object} State
 * @property {Saved} saved
 * @property {View | null} view
 * @property {Snapshot | null} snapshot `null` without a connection
 * @property {'new' | 'owner' | 'outsider'} role an outsider has seen another tab's room, and leaves a restarted server to that tab
 * @property {number} present the number of devices, as last seen
 * @property {string | null} joinAddress as last seen
 * @property {Action[]} sent what the server is about to get
 * @property {string} refusal the code of the latest one
 */
/**
 * @typedef {{type: 'snapshot', snapshot: Snapshot} | {type: 'disconnected' | 'refused', code: string} | {type: 'lost', action: Action}
 *   | {type: 'rendered', view: View} | {type: 'hide', device: string} | {type: 'newRoom', id: string}
 *   | {type: 'resume' | 'toggleNames' | 'reset'}} Event
 */
/**
 * @typedef {object} Result
 * @property {State} state
 * @property {Action[]} actions
 * @property {import('./protocol.js').Command[]} commands the notes view's, to be carried out in order
 * @property {'page' | 'counts' | null} render a new page would restart a replay, so most changes render only the counts
 */

/** @param {Saved | null} saved @param {string} id a random one, for the tab and its first room @returns {State} */
export const initial = (saved, id) => ({
  saved: saved ?? { room: emptyRoom(id, id), hiding: [] },
  view: null,
  snapshot: null,
  role: 'new',
  present: 0,
  joinAddress: null,
  sent: [],
  refusal: '',
});

/** @param {State} state @param {Event} event @returns {Result} */
export function update(state, event) {
  const next = transition(state, event);
  const wanted = wantedActions(next);
  const changes = (/** @type {(state: State) => unknown} */ part) => !isEqual(part(state), part(next));
  const isPageOutdated = changes((one) => [one.role, one.joinAddress]) || (next.view?.showsKeys && changes(keysOf));
  const areCountsOutdated = event.type === 'rendered' || changes((one) => [one.saved, one.present]);
  return {
    state: { ...next, sent: wanted },
    actions: [...without(wanted, next.sent), ...requestedActions(next, event)],
    commands: newCommands(state, next),
    render: isPageOutdated ? 'page' : areCountsOutdated ? 'counts' : null,
  };
}

/** Whether the server has this tab's room now. @param {State} state */
export const holdsRoom = ({ snapshot, saved }) => snapshot?.room?.tab === saved.room.tab;

/** The attendees' names, oldest first. @param {State} state */
export const keysOf = ({ saved: { room, hiding } }) =>
  room.keys.map(([device, name]) => {
    const isHidden = room.hidden.includes(device) || hiding.includes(device);
    return { device, name, isHidden, isShown: room.showsNames && !isHidden };
  });

/** The line above the slide, and its buttons. @param {State} state @returns {{message: string, offers: ('resume' | 'newRoom')[]}} */
export function noticeOf({ refusal, role, snapshot }) {
  if (refusal) return { message: refusal, offers: [] };
  if (role === 'outsider') return { message: 'hasRoom', offers: ['resume', 'newRoom'] };
  return snapshot?.isFull ? { message: 'isFull', offers: ['newRoom'] } : { message: '', offers: [] };
}

/** @param {State} state @param {Event} event @returns {State} */
function transition(state, event) {
  switch (event.type) {
    case 'snapshot':
      return withSnapshot(state, event.snapshot);
    case 'disconnected':
      return { ...state, snapshot: null, refusal: event.code };
    case 'refused':
      return { ...state, refusal: event.code };
    case 'lost':
      return { ...state, sent: without(state.sent, [event.action]) };
    case 'rendered':
      return { ...state, view: event.view };
    case 'hide': {
      const { room, hiding } = state.saved;
      return { ...state, saved: { room, hiding: without([...new Set([...hiding, event.device])], room.hidden) } };
    }
    default:
      return state;
  }
}

/** @param {State} state @param {Snapshot} snapshot @returns {State} */
function withSnapshot(state, snapshot) {
  const [{ room, epoch, present, joinAddress }, { room: own, hiding }] = [snapshot, state.saved];
  const isSameRoom = state.snapshot?.epoch === epoch && state.snapshot.room?.id === room?.id;
  const next = { ...state, snapshot, present, joinAddress, refusal: '', sent: isSameRoom ? state.sent : [] };
  if (!room) return { ...next, role: state.role === 'outsider' ? 'outsider' : 'owner' };
  if (room.tab !== own.tab)
    return { ...next, role: 'outsider', saved: { room: emptyRoom(own.tab, own.tab), hiding: [] } };
  return { ...next, role: 'owner', saved: { room, hiding: room.id === own.id ? without(hiding, room.hidden) : [] } };
}

/** What the server lacks. These are sent until a snapshot has them. @param {State} state @returns {Action[]} */
function wantedActions({ snapshot, role, view, saved: { room, hiding } }) {
  if (!snapshot || role !== 'owner') return [];
  // The slide may have moved on, so phones wait for its current page.
  if (!snapshot.room)
    return [{ type: 'restore', room: { ...room, page: null, notes: null, hidden: [...room.hidden, ...hiding] } }];
  /** @type {Action[]} */
  const actions = hiding.map((device) => ({ type: 'hide', device, isHidden: true }));
  if (view && !isEqual([view.page, view.notes], [room.page, room.notes]))
    actions.push({ type: 'show', tab: room.tab, page: view.page, notes: view.notes });
  return actions;
}

/** What the presenter has asked for. These are sent once. @param {State} state @param {Event} event @returns {Action[]} */
function requestedActions(state, event) {
  const [{ tab, showsNames }, { view }] = [state.saved.room, state];
  if (event.type === 'newRoom') return [{ type: 'open', id: event.id, tab }];
  if (event.type === 'resume') return [{ type: 'resume', tab }];
  if (!holdsRoom(state)) return [];
  if (event.type === 'toggleNames') return [{ type: 'names', areShown: !showsNames }];
  return event.type === 'reset' && view ? [{ type: 'reset', tab, page: view.page, notes: view.notes }] : [];
}

/** Presses from before this connection are skipped. @param {State} state @param {State} next */
function newCommands({ snapshot: before }, next) {
  if (!before || !holdsRoom(next) || before.epoch !== next.snapshot?.epoch) return [];
  const last = before.commands.at(-1)?.number ?? 0;
  return next.snapshot.commands.filter(({ number }) => number > last).map(({ name }) => name);
}
