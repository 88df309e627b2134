// The page's state with the real engine, for tests without a browser.

import { readFileSync } from 'node:fs';

import { Pointer } from '../../www/base/pointer.js';
import { Session as PageSession } from '../../www/base/session.js';
import { actionsOf } from '../../www/element/actions.js';
import { Evaluator } from '../../www/element/evaluator.js';
import { Store } from '../../www/element/store.js';
import { classify, enter } from '../../www/keys/enter.js';
import { Importer } from '../../www/keys/importer.js';
import { Imports } from '../../www/keys/imports.js';
import { Lines } from '../../www/keys/lines.js';
import { DataReader } from '../../www/keys/reader.js';
import { fromLink } from '../../www/state/scenario.js';
import * as engine from '../engine.mjs';

const { Language, Session, choices } = engine;
const ignore = () => {};

// The reader fetches its module by a file URL here.
globalThis.fetch = async (url) => new Response(readFileSync(url));

export const file = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const words = { lang: 'en', isComplete: true, json: file('../../www/pkg/en.json'), text: String };
const english = new Language('en', words.json);
export const { presets } = choices();

/** Evaluates a link in a session that has seen nothing else. */
export function evaluate(link, rows = null) {
  const session = new Session();
  session.give(rows);
  const view = session.evaluate(link, 48);
  const result = {
    report: view.report(),
    said: view.say(english),
  };
  view.free();
  session.free();
  return result;
}

const hostWith = (attributes) => ({
  getAttribute: (name) => attributes[name] ?? null,
  hasAttribute: (name) => name in attributes,
  removeAttribute: (name) => delete attributes[name],
  matches: () => true,
  closest: () => null,
  full: 'https://example.org/',
});

/** What takes a paste in this view. Its elements stay empty. */
function receiverOf(actions, importer) {
  globalThis.document = { createElement: () => ({ setAttribute: ignore, append: ignore }) };
  const receiver = actions.can().reader ? new Imports(actions, new AbortController().signal) : new Lines(actions);
  delete globalThis.document;
  return Object.defineProperty(receiver, 'importer', { value: importer });
}

/** An element without its views: every action is followed by the engine's answer. */
export class Page {
  #clock = 0;
  #store;
  #evaluator;
  session = Object.assign(new PageSession(ignore), { engine, words });

  constructor(link = 'v1:', attributes = {}) {
    const [host, { session }] = [hostWith({ controls: 'all', ...attributes }), this];
    const store = (this.#store = Object.assign(new Store(host), { presets }));
    store.dispatch = (action) => Store.prototype.dispatch.call(store, { at: this.#clock, ...action });
    const evaluator = (this.#evaluator = new Evaluator(store, session, { goesOn: ignore, end: ignore }));
    const loop = { ask: ignore, askLater: ignore, expect: ignore };
    this.controller = { host, store, session, evaluator, loop, pointer: new Pointer(), room: { tell: ignore } };
    this.actions = actionsOf(this.controller);
    this.importer = new Importer(this.actions, new DataReader(), ignore, new AbortController().signal);
    this.do({ type: 'restore', scenario: fromLink(link) });
  }

  /** Dispatches actions in one task. The next ones come much later. */
  do(...actions) {
    for (const action of actions) this.#store.dispatch(action);
    this.#store.changed.clear();
    while (!this.#store.lesson && this.#evaluator.step(ignore));
    this.importer.follow(this.session.report);
    this.#clock += 5000;
    return this;
  }

  get state() {
    return this.#store.state;
  }

  get report() {
    return this.session.complete;
  }

  get said() {
    return this.session.view.say(english);
  }

  get text() {
    return this.actions.text();
  }

  get keyNames() {
    return this.session.report.keys.rows.map(({ key }) => key);
  }

  /** Enters a line that the reader would take for a key. */
  type(line) {
    enter(this.actions, classify(this.actions, line, this.actions.can().reader));
    return this.do();
  }

  async paste(source, target) {
    await receiverOf(this.actions, this.importer).receive(source, target);
    return this.do();
  }

  preview() {
    const fix = this.said.verdict.fixes.find(({ set }) => set.length > 0);
    return fix ? this.do({ type: 'preview', fix: fix.id, fields: fix.set }) : this;
  }
}
