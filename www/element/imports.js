// Applies imported keys and records to an element's scenario.

import { ClusterOutput } from './output.js';
import { producerFields, topicFields } from './records.js';

/** @typedef {import('./records.js').Side} Side */
/** @typedef {import('./records.js').Field} Field */
/** @typedef {import('./engine.js').Report} Report */

export class Imports {
  #stage;
  /** What is still to be taken from new records, each after an evaluation. @type {((report: Report) => Field[])[]} */
  #steps = [];
  /** The key format that the last import set for its binary keys. */
  #keyFormat = '';

  /** @param {import('./stage.js').Stage} stage */
  constructor(stage) {
    this.#stage = stage;
    this.output = new ClusterOutput(stage);
  }

  get report() {
    return this.#stage.session.report;
  }

  get hasExampleKeys() {
    return this.#stage.person.example.key !== null;
  }

  /** Whether the element is the whole page, so that a paste or drop anywhere is meant for it. */
  get isPage() {
    return this.#stage.host.matches('body > main > :only-child');
  }

  /** Makes the element's `settled` wait for a paste. @template T @param {Promise<T>} work */
  pending(work) {
    this.#stage.loop.expect(work);
    return work;
  }

  /** Takes pasted lines. The example's keys are always replaced. @param {string} text @param {boolean} append */
  takeLines(text, append) {
    const { person } = this.#stage;
    person.preferLiteralKeys();
    if (append && !this.hasExampleKeys) person.add(text.replace(/\n$/, ''));
    else person.replace((append ? person.example.added : '') + text.replace(/\n?$/, '\n'));
  }

  /** @param {import('../keys/read.js').Table} table @param {string | null} key the key column; `null` keeps each topic's */
  takeTable({ bytes, keyFormat }, key) {
    const { person, input } = this.#stage;
    person.preferLiteralKeys();
    person.takeTable(bytes, key);
    for (const { id, format } of this.report ? topicsOf(this.report) : []) {
      if (key !== null) input.drafts.set(`${id}.key`, key);
      if (keyFormat || format === this.#keyFormat) input.drafts.set(`${id}.format`, keyFormat || 'text');
    }
    this.#keyFormat = keyFormat;
  }

  /** Gives a topic its observed records. @param {Uint8Array} records @param {Side} side @param {string} [name] the topic that they name */
  takeRecords(records, side, name) {
    const { person } = this.#stage;
    person.takeSeen(records, side);
    // A producer is identified for the topic's partition count, so that comes first.
    this.#steps = [
      (report) => topicFields(report, side, person.example, name),
      (report) => producerFields(report, side, person.example),
    ];
  }

  /** @param {string} topic */
  dropRecords(topic) {
    if (topic === 'a' || topic === 'b') this.#stage.input.see(topic, null);
    this.#stage.person.edit(`${topic}.seen`, '');
  }

  /**
   * Replaces assumed settings with those that new records identify. It runs before the report is shown, so that one undo reverts
   * the whole import.
   * @returns {boolean} whether the scenario has to be evaluated again
   */
  applyDetected() {
    const [{ report }, { input, person }] = [this, this.#stage];
    /** @type {Field[]} */
    let fields = [];
    while (fields.length === 0 && report && this.#steps.length > 0) fields = this.#steps.shift()?.(report) ?? [];
    for (const [field, value] of fields) {
      // The order counts: a field is no longer assumed if it follows `assumed`.
      input.drafts.delete(field);
      input.drafts.set(field, value);
      person.changed.add(field);
    }
    return fields.length > 0;
  }
}

/** Every topic of a report. @param {import('./engine.js').Report} report @returns {{id: string, name: string, format: string}[]} */
export function topicsOf({ topics, settings }) {
  return topics.length > 0
    ? topics
    : [
        { id: 'a', ...settings.a },
        { id: 'b', ...settings.b },
      ].slice(0, settings.topics);
}
