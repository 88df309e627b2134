// The only module that knows the wasm. It is loaded once for all elements of a page, and started anew if it should ever abort.

import { download } from './downloads.js';
import { loadEngine, outOf } from './files.js';

/** @typedef {typeof import('../pkg/copartition.js')} Engine */
/** @typedef {import('../pkg/copartition.js').Session} Session */
/** @typedef {import('../pkg/copartition.js').View} View */
/** @typedef {import('../pkg/copartition.js').Report} Report */
/** @typedef {string} Pick a mark, a row or a key, such as `key:3` or `pair:0:2` */
/** @typedef {import('../pkg/copartition.js').Said} Said what is said of the open panel */
/** @typedef {import('../pkg/copartition.js').SaidRow & {values: (number | null)[]}} Row with the number behind each cell */
/** @typedef {Omit<import('../pkg/copartition.js').SaidTable, 'rows'> & {rows: Row[]}} Table */
/** @typedef {import('../pkg/copartition.js').Choices} Choices what there is to choose from, and the limits */

/** @type {Promise<Engine> | null} */
let loading = null;
/** @type {Engine | null} */
let loaded = null;

/** The engine, if it has loaded. */
export const loadedEngine = () => loaded;

export const importEngine = () => import('../pkg/copartition.js');

/** The engine; rejects where the browser refuses WebAssembly or a file is missing. What failed may be asked for once more. @returns {Promise<Engine>} */
export function engine() {
  if (!loading) {
    loading = outOf('pkg/copartition.js', download(importEngine)).then(async (module) => {
      await outOf('pkg/copartition_bg.wasm', module.default({ module_or_path: loadEngine() }));
      return (loaded = module);
    });
    loading.catch(() => { loading = null; });
  }
  return loading;
}

/** @type {Choices | null} */
let offered = null;

/** What there is to choose from. @returns {Promise<Choices>} */
export const choices = async () => (offered ??= (await engine()).choices());

/** @typedef {import('../pkg/copartition.js').Language} Language the words as the engine reads them */
/**
 * @typedef {object} Offers What can be chosen, and what it is called.
 * @property {import('../pkg/copartition.js').SaidGroup[]} clients
 * @property {import('../pkg/copartition.js').SaidGroup[]} assignors
 * @property {(client: string) => string} title
 * @property {(client: string) => string} hash
 * @property {(client: string) => string[]} libraries the other well-known ones with this client's partitioner
 * @property {string[]} commonClients
 * @property {string[]} leadingClients the titles that are named before the others with the same answer
 * @property {(client: string) => import('../pkg/copartition.js').ClientFacts | undefined} facts
 * @property {Map<string, import('../pkg/copartition.js').ClientName>} clientNames
 * @property {Map<string, import('../pkg/copartition.js').AssignorName>} assignorNames
 */

/** By the id of a language, for all elements. @type {Map<string, {language: Language, offers: Offers}>} */
const spoken = new Map();

/** What an engine says things in. @param {Engine} engine @param {import('./words.js').Words} words */
export function speechOf(engine, words) {
  const key = `${words.lang} ${words.isComplete}`;
  let speech = spoken.get(key);
  if (!speech) {
    const language = new engine.Language(words.lang, words.json);
    const named = (/** @type {any[]} */ rows) => new Map(rows.map((row) => [row.id, row]));
    const [clients, assignors] = [once(() => language.partitioners()), once(() => language.assignors())];
    const [clientNames, assignorNames] = [once(() => named(language.clientNames())), once(() => named(language.assignorNames()))];
    const offers = { get clients() { return clients(); }, get assignors() { return assignors(); }, title: (/** @type {string} */ client) => language.title(client), hash: (/** @type {string} */ client) => language.hash(client), libraries: (/** @type {string} */ client) => language.libraries(client), commonClients: engine.commonClients(), get leadingClients() { return language.leadingClients(); }, facts: (/** @type {string} */ client) => language.facts(client), get clientNames() { return clientNames(); }, get assignorNames() { return assignorNames(); } };
    speech = { language, offers };
    spoken.set(key, speech);
  }
  return speech;
}

/** How often each was started anew. @type {WeakMap<Engine, number>} */
const starts = new WeakMap();

/** @param {Engine} engine */
export const startsOf = (engine) => starts.get(engine) ?? 0;

/**
 * Starts an engine anew, for every element, after it aborted; what it has made until then is of no use any more.
 * @param {Engine} engine
 * @param {number} seen how often it had been when it aborted: two elements that see the same abort start it once
 */
export function restart(engine, seen) {
  if (startsOf(engine) !== seen) return;
  starts.set(engine, seen + 1);
  spoken.clear();
  engine.__wbg_reset_state();
}

/** Builds a value on first use. @template T @param {() => T} build @returns {() => T} */
function once(build) {
  /** @type {T | undefined} */
  let value;
  return () => (value ??= build());
}
