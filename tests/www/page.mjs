// The page's state with the real engine, for tests without a browser.

import { readFileSync } from 'node:fs';

import { fromLink, linkOf, typedKeys } from '../../www/state/scenario.js';
import { INITIAL, update } from '../../www/state/state.js';
import { Language, Session, choices } from '../engine.mjs';

// The reader fetches its module by a file URL here.
globalThis.fetch = async (url) => new Response(readFileSync(url));

export const file = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const english = new Language('en', file('../../www/pkg/en.json'));
export const { presets } = choices();

/** Evaluates a link in a session that has seen nothing else. */
export function evaluate(link, rows = null, detect = null) {
  const session = new Session();
  session.give(rows);
  const view = session.evaluate(link, 48);
  const result = {
    report: view.report(),
    said: view.say(english),
    keys: view.rows(),
    implied: detect ? view.editsForRecords(detect.side, detect.name) : [],
  };
  view.free();
  session.free();
  return result;
}

/** A page without a DOM: every action is followed by the engine's answer. */
export class Page {
  state = INITIAL;
  #clock = 0;
  #isPage;

  constructor(link = 'v1:', { isPage = false } = {}) {
    this.#isPage = isPage;
    this.do({ type: 'restore', scenario: fromLink(link) });
  }

  /** Dispatches actions in one task, well after the previous ones. */
  do(...actions) {
    this.#clock += 5000;
    for (const action of actions) this.state = update(this.state, { at: this.#clock, isPage: this.#isPage, ...action });
    for (let isDetecting = true; isDetecting;) {
      const { scenario } = this.state;
      const asked = linkOf(scenario);
      Object.assign(this, evaluate(asked, scenario.data.rows, scenario.detect));
      isDetecting = scenario.detect !== null;
      this.state = update(this.state, { type: 'settle', asked, report: this.report, implied: this.implied, presets });
    }
    return this;
  }

  get text() {
    return new TextDecoder().decode(typedKeys(this.state.scenario) ?? this.keys);
  }

  get keyNames() {
    return this.report.keys.rows.map(({ key }) => key);
  }

  type(line) {
    return this.do({ type: 'add', line, keys: this.text });
  }

  preview() {
    const fix = this.said.verdict.fixes.find(({ set }) => set.length > 0);
    return fix ? this.do({ type: 'preview', fix: fix.id, fields: fix.set }) : this;
  }
}
