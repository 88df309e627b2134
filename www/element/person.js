// What a person does in an element: sets something, types keys, opens a scenario, points at a mark or pins it.

import { weighed } from '../keys/weights.js';
import { bytesOf } from './engine.js';
import { Example } from './example.js';
import { EMPTY, FIELDS } from './input.js';
import { DRAW, WORK } from './loop.js';
import { loadWords, speaks } from './words.js';

/** @typedef {import('./engine.js').Pick} Pick */
/** @typedef {import('./engine.js').Report} Report */

/** Above this many milliseconds an evaluation waits for a pause in typing. */
const SLOW = 30;
/** How long that pause is. */
const PAUSE = 200;
/** Nothing moves where a person changed only these. */
const STILL = ['link', 'panel', 'pin', 'by', 'slots', 'lang', 'theme'];

/** Whoever edits one of these works with Redis key patterns. */
const PATTERN_FIELDS = ['redis.keys', 'redis.a', 'redis.b', 'redis.more'];

export class Person {
  #stage;
  /** The fields that were changed since the last picture. @type {Set<string>} */
  changed = new Set();
  /** What was shown before anything was changed, as a link. @type {string | null} */
  untouched = null;
  /** What is pointed at. @type {Pick | null} */
  hovered = null;
  /** What is pinned and is no key; keys are pinned in the link. @type {Pick | null} */
  held = null;
  /** The language that was chosen last. */
  #language = '';
  example = new Example();

  /** @param {import('./stage.js').Stage} stage */
  constructor(stage) {
    this.#stage = stage;
  }

  /** Whether something was changed that moves marks. */
  get moves() {
    return [...this.changed].some((field) => !STILL.includes(field));
  }

  /** @returns {Pick | null} */
  get pinned() {
    const pin = this.#stage.session.report?.settings.pin ?? null;
    return this.held ?? (pin === null ? null : `key:${pin}`);
  }

  /** @param {string} field */
  #change(field) {
    this.untouched ??= this.#stage.input.asked;
    this.changed.add(field);
    this.example.edited.add(field);
  }

  /** The user's keys replace the example's: what is left of the example becomes assumed. */
  #leaveExample() {
    const { host, input } = this.#stage;
    if (this.example.key === null || host.controls !== 'all') return;
    input.drafts.set('assumed', this.example.leave(input.asked).join(','));
    this.preferLiteralKeys();
  }

  /** In the Redis panel the user's keys are hashed as typed, unless the user chose patterns. */
  preferLiteralKeys() {
    const { input } = this.#stage;
    if (input.panel === 'redis' && !PATTERN_FIELDS.some((field) => this.example.edited.has(field))) input.drafts.set('redis.keys', 'literal');
  }

  /** Sets a field. @param {string} field as in a link @param {string} text */
  edit(field, text) {
    const { host, input, session, loop } = this.#stage;
    // In the order in which they came.
    if (input.coming) {
      input.coming.then(() => this.edit(field, text));
      return;
    }
    if (field === 'lang') {
      this.#language = text;
      this.#stage.lacksWords = false;
      // It is another one once its words are there.
      if (!speaks(text)) return this.#stage.awaitWords(loadWords(text).then(() => { if (this.#language === text) this.edit(field, text); }));
    }
    this.#change(field);
    if (FIELDS.includes(field)) host.removeAttribute(field);
    // Other steps: which of them is played is theirs to say.
    if (field === 'steps') host.removeAttribute('step');
    if (field === 'workload') input.drawInstead(text !== '', session.report, session.view);
    // Keys as a link has them take the place of those that were typed.
    if (field === 'rows') input.replace(null, session.report);
    // A command without the example's keys is about keys of its own.
    if (field === 'redis.command' && text !== '' && session.report?.settings.exampleKeys && !text.includes(this.example.key ?? '')) this.preferLiteralKeys();
    input.drafts.set(field, text);
    const [topic, setting] = field.split('.');
    const format = setting === 'client' && session.view?.formatFor(topic, text);
    if (format) this.edit(`${topic}.format`, format);
    this.#stage.notice = '';
    loop.ask(WORK, true);
  }

  /** Types keys, in place of those there were. @param {string | Uint8Array} text */
  type(text) {
    const { input, session, loop } = this.#stage;
    this.#change('rows');
    if (typeof text === 'string' && !text.includes(this.example.key ?? '')) this.#leaveExample();
    input.replace(typeof text === 'string' ? bytesOf(text) : text, session.report);
    if (session.cost > SLOW) loop.askLater(PAUSE);
    else loop.ask(WORK, true);
  }

  /** Adds a key, or several. @param {string} lines */
  add(lines) {
    const { input, session, loop } = this.#stage;
    const settings = session.report?.settings;
    // The example shows a join. Elsewhere a typed key is the question, and replaces the example.
    const replaces = this.example.key !== null && settings?.exampleKeys && (settings.topics === 1 || settings.panel === 'redis');
    if (replaces) return this.replace(`${lines}\n`);
    if (this.example.key !== null) this.example.added += `${lines}\n`;
    this.type(`${input.text(session.view)}${lines}\n`);
    this.#stage.hasOtherKeys = true;
    loop.ask(WORK, true);
  }

  /** Replaces all keys with the user's own. @param {string} text */
  replace(text) {
    this.#leaveExample();
    this.#stage.hasOtherKeys = true;
    this.type(text);
  }

  /** Gives a key another weight. @param {number} id @param {number} weight */
  weigh(id, weight) {
    this.type(weighed(this.#stage.session.view?.rows() ?? new Uint8Array(), id, weight));
  }

  /** Takes a table from a file, keyed by its first column or by this one. @param {Uint8Array} bytes @param {string | null} key @param {boolean} [isTyped] whether its text is being typed */
  takeTable(bytes, key, isTyped = false) {
    const { input, session, loop } = this.#stage;
    this.#stage.hasOtherKeys = !isTyped;
    this.#change('rows');
    if (!isTyped) this.#leaveExample();
    input.replace(bytes, session.report);
    if (key !== null) for (const topic of ['a.key', 'b.key']) input.drafts.set(topic, key);
    loop.ask(WORK);
  }

  /** Takes the observed records of a topic. @param {Uint8Array} seen @param {'a' | 'b'} side */
  takeSeen(seen, side) {
    const { host, input, loop } = this.#stage;
    this.#change('seen');
    input.see(side, seen);
    // The engine has them beside the link, and writes them into it where there is room.
    input.drafts.set(`${side}.seen`, '*');
    // A sample explains the observed hot partition, which Load shows.
    const { observed, settings } = this.#stage.session.report ?? {};
    const isSample = !settings?.exampleKeys && observed?.findings.some(({ id }) => ['hot-partition', 'one-partition'].includes(id));
    if (!host.hasAttribute('panel')) {
      this.#change('panel');
      input.drafts.set('panel', isSample ? 'load' : 'producer');
    }
    loop.ask(WORK);
  }

  /** Somebody saw a key in a partition, or takes that back. @param {'a' | 'b'} side @param {number} id @param {string} text */
  saw(side, id, text) {
    const { input, session, loop } = this.#stage;
    if (!session.view) return;
    this.#change('seen');
    input.drafts.delete(`${side}.seen`);
    input.link += `&${session.view.see(side, id, text)}`;
    loop.ask(WORK, true);
  }

  /** Opens another scenario; language and theme stay. @param {string} link */
  open(link) {
    const { host, session } = this.#stage;
    this.#change('link');
    const settings = session.report?.settings;
    const keep = [settings?.lang && `lang=${settings.lang}`, settings && `theme=${settings.theme}`].filter(Boolean);
    host.removeAttribute('panel');
    this.#stage.restore([link, ...keep].join('&'));
  }

  /** Goes back to what the page around gave; where that is nothing, to the default in the panel that is shown. */
  reset() {
    const { host } = this.#stage;
    const own = host.controls === 'all' && !host.hasAttribute('link') && !host.hasAttribute('preset');
    this.open((!own && this.untouched) || `${EMPTY}panel=${host.panel}`);
    this.untouched = null;
  }

  /** Points at a mark, or at none. @param {Pick | null} pick */
  hover(pick) {
    const { host, loop } = this.#stage;
    if (pick === this.hovered || host.static) return;
    this.hovered = pick;
    if (pick) this.#stage.frame?.sayPick(pick);
    loop.ask(DRAW);
  }

  /** Pins a mark, or frees it where it is pinned. @param {Pick | null} pick */
  pin(pick) {
    const { host, input, session, room, loop } = this.#stage;
    if (host.static) return;
    const { report, view } = session;
    // In Plan, a click on a count applies it as the new count, and a second click takes it back.
    if (report?.plan && host.controls !== 'none' && pick?.startsWith('count:')) {
      this.edit('change', pick === `count:${report.plan.selected?.count}` ? '' : pick.slice('count:'.length));
      return;
    }
    const { pinned } = this;
    const next = pick === pinned ? null : pick;
    // The keys of one topic have other ids than rows that have a key for each.
    const id = report?.change && report.keys.byRow ? null : keyOf(next);
    this.held = id === null ? next : null;
    if (view && (id !== null || report?.settings.pin !== null)) {
      this.changed.add('pin');
      input.link += `&${view.pin(id)}`;
    }
    loop.ask(WORK, true);
    if (next === pinned || !report) return;
    const key = keyOf(next) === null ? null : shownIn(report).keys.rows.find((row) => row.id === keyOf(next))?.key ?? null;
    room.tell('cp-pin', { pick: next, key, text: next === null ? '' : session.describe(next) });
  }
}

/** The id of the key that a pick is, if it is one. @param {Pick | null} pick */
const keyOf = (pick) => (pick?.startsWith('key:') ? Number(pick.slice(4)) : null);

/** The report that charts and marks speak of: where a change is asked about, that of the topic held against itself. @param {Report} report @returns {Report} */
export const shownIn = (report) => report.change?.held ?? report;
