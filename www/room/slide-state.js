// What the presenter's slide does next: a pure function of its state and an event.
// The slide owns the room: it publishes its page, and restores the room to a restarted server.

import { START } from '../lesson/place.js';
import { onlyNames, withNames, withSent } from './arrivals.js';
import { isEqual, without } from './equal.js';
import { targetOf } from './pages.js';
import { emptyRoom } from './rules.js';

/** @typedef {import('./protocol.js').PresenterSnapshot} Snapshot */
/** @typedef {import('./protocol.js').PresenterAction} Action */
/** @typedef {import('./protocol.js').Room} Room */
/** What survives a reload: the class's token, the room as last seen, the devices that the server has yet to hide, and the order of the records. @typedef {{token: string, room: Room, hiding: string[], arrivals: import('./arrivals.js').Arrival[]}} Saved */
/** What the slide has rendered. @typedef {{page: import('./protocol.js').Page, notes: import('./protocol.js').Notes, showsKeys: boolean, showsJoin: boolean}} View */
/**
 * @typedef {object} State
 * @property {Saved} saved
 * @property {string} lessonRoom the id of the room that the lesson's state belongs to
 * @property {View | null} view
 * @property {Snapshot | null} snapshot `null` without a connection
 * @property {'new' | 'owner' | 'outsider'} role an outsider has seen another tab's room, and leaves a restarted server to that tab
 * @property {number} present the number of devices, as last seen
 * @property {string} joinKey as last seen
 * @property {Action[]} sent what the server is about to get
 * @property {string} refusal the code of the latest one
 */
/**
 * @typedef {{type: 'snapshot', snapshot: Snapshot} | {type: 'disconnected' | 'refused', code: string} | {type: 'lost', action: Action}
 *   | {type: 'rendered', view: View} | {type: 'hide', device: string} | {type: 'newRoom', id: string}
 *   | {type: 'send', key: string} | {type: 'resume' | 'toggleNames' | 'reset'}} Event
 */
/**
 * @typedef {object} Result
 * @property {State} state
 * @property {Action[]} actions
 * @property {import('./protocol.js').Command[]} commands the notes view's, to be carried out in order
 * @property {boolean} forgets whether the lesson's state is that of another room, and must be discarded
 * @property {import('../lesson/navigation.js').Target | null} follow the page of a room that the tab has taken over, or the start for a new one
 * @property {'page' | 'counts' | null} render a new page would restart a replay, so most changes render only the counts
 */

/** The codes of a refused poll. The token is an earlier class's, and no server accepts it again. */
const CLASS_ENDED = ['no-key', 'forbidden'];

/** @param {string} token @param {string} id of the room @param {string} tab @returns {Saved} */
const emptySaved = (token, id, tab) => ({ token, room: emptyRoom(id, tab), hiding: [], arrivals: [] });

/** @param {Saved | null} saved @param {string} token @param {string} id a random one, for the tab and its first room @returns {State} */
export const initial = (saved, token, id) => ({
  saved: { ...emptySaved(token, id, id), ...(saved?.token === token && saved) },
  lessonRoom: saved?.room.id ?? id,
  view: null,
  snapshot: null,
  role: 'new',
  present: 0,
  joinKey: '',
  sent: [],
  refusal: '',
});

/** @param {State} state @param {Event} event @returns {Result} */
export function update(state, event) {
  const moved = transition(state, event);
  const { room } = moved.saved;
  const forgets = moved.role !== 'outsider' && room.id !== state.lessonRoom;
  const isResumed = moved.role === 'owner' && state.role === 'outsider';
  const follow = forgets || isResumed ? pageIn(room) : null;
  // The page that this tab has shown so far must not reach the phones.
  const next = follow ? { ...moved, lessonRoom: room.id, view: null } : moved;
  const wanted = wantedActions(next);
  const changes = (/** @type {(state: State) => unknown} */ part) => !isEqual(part(state), part(next));
  const isPageOutdated =
    follow || changes((one) => [one.role, one.joinKey]) || (next.view?.showsKeys && changes(recordsOf));
  const areCountsOutdated = event.type === 'rendered' || changes((one) => [one.saved, one.present]);
  return {
    state: { ...next, sent: wanted },
    actions: [...without(wanted, next.sent), ...requestedActions(next, event)],
    commands: newCommands(state, next),
    forgets,
    follow,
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

/** The names and the presenter's records, oldest first. @param {State} state @returns {import('./keys.js').Received[]} */
export function recordsOf(state) {
  const shown = new Set(keysOf(state).flatMap(({ device, isShown }) => (isShown ? [device] : [])));
  return state.saved.arrivals.map(({ key, sender }) =>
    sender === undefined
      ? { key, isName: false, isShown: true }
      : { key, isName: true, isShown: shown.has(sender), device: sender },
  );
}

/** The line above the slide, and its buttons. @param {State} state @returns {{message: string, offers: ('resume' | 'newRoom')[]}} */
export function noticeOf({ refusal, role, snapshot, view, saved: { room, arrivals } }) {
  // The token would have passed the gate, so it is an earlier class's.
  if (refusal) return { message: refusal === 'no-key' ? 'forbidden' : refusal, offers: [] };
  if (role === 'outsider') return { message: 'hasRoom', offers: ['resume', 'newRoom'] };
  if (snapshot?.isFull) return { message: 'isFull', offers: ['newRoom'] };
  const hasAnswers = Object.values(room.questions).some(({ votes }) => Object.keys(votes).length > 0);
  const isUsed = view?.showsJoin && (hasAnswers || arrivals.length > 0);
  return isUsed ? { message: 'isUsed', offers: ['newRoom'] } : { message: '', offers: [] };
}

/** A room that has shown no page is at the lesson's start. @param {Room} room @returns {import('../lesson/navigation.js').Target} */
function pageIn(room) {
  if (!room.page) return { place: START, scenario: 'v1:', question: '' };
  const target = targetOf(room.page, 0);
  return { ...target, place: { ...target.place, ...room.notes?.source } };
}

/** @param {State} state @param {Event} event @returns {State} */
function transition(state, event) {
  switch (event.type) {
    case 'snapshot':
      return withSnapshot(state, event.snapshot);
    case 'disconnected': {
      const { token, room } = state.saved;
      const ended = CLASS_ENDED.includes(event.code) && { saved: emptySaved(token, 'ended', room.tab), present: 0 };
      return { ...state, ...ended, snapshot: null, refusal: event.code };
    }
    case 'refused':
      return { ...state, refusal: event.code };
    case 'lost':
      return { ...state, sent: without(state.sent, [event.action]) };
    case 'rendered':
      return { ...state, view: event.view };
    case 'send':
      return { ...state, saved: { ...state.saved, arrivals: withSent(state.saved.arrivals, event.key) } };
    case 'hide': {
      const hiding = without([...new Set([...state.saved.hiding, event.device])], state.saved.room.hidden);
      return { ...state, saved: { ...state.saved, hiding } };
    }
    default:
      return state;
  }
}

/** @param {State} state @param {Snapshot} snapshot @returns {State} */
function withSnapshot(state, snapshot) {
  const [{ room, epoch, present, joinKey }, { token, room: own }] = [snapshot, state.saved];
  const isSameRoom = state.snapshot?.epoch === epoch && state.snapshot.room?.id === room?.id;
  const next = { ...state, snapshot, present, joinKey, refusal: '', sent: isSameRoom ? state.sent : [] };
  if (!room) return { ...next, role: state.role === 'outsider' ? 'outsider' : 'owner' };
  if (room.tab !== own.tab) return { ...next, role: 'outsider', saved: emptySaved(token, own.tab, own.tab) };
  const kept = room.id === own.id ? state.saved : emptySaved(token, room.id, room.tab);
  const names = room.keys.map(([sender, key]) => ({ key, sender }));
  const arrivals = withNames(onlyNames(kept.arrivals, names), names);
  return { ...next, role: 'owner', saved: { token, room, hiding: without(kept.hiding, room.hidden), arrivals } };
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
  if (event.type === 'newRoom') return [{ type: 'newRoom', id: event.id, tab }];
  if (event.type === 'resume') return [{ type: 'resume', tab }];
  if (!holdsRoom(state)) return [];
  if (event.type === 'toggleNames') return [{ type: 'names', areShown: !showsNames }];
  return event.type === 'reset' && view ? [{ type: 'reset', tab, page: view.page, notes: view.notes }] : [];
}

/** Presses from before this connection are skipped. @param {State} state @param {State} next */
function newCommands({ snapshot: before }, next) {
  if (!before || !next.snapshot || !holdsRoom(next)) return [];
  const last = before.commands.at(-1)?.number ?? 0;
  return next.snapshot.commands.filter(({ number }) => number > last).map(({ name }) => name);
}
