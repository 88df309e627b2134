// Applies imported keys and records to an element's scenario.

import { ClusterOutput } from './output.js';

/** @typedef {'a' | 'b'} Side */

export class Imports {
  #stage;
  /** The topic whose new records have not been evaluated yet. @type {Side | null} */
  #detecting = null;
  /** Whether the last import switched the key format to hex. */
  #isHex = false;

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
  takeTable({ bytes, isHex }, key) {
    const { person, input } = this.#stage;
    person.preferLiteralKeys();
    person.takeTable(bytes, key);
    for (const { id, format } of this.report ? topicsOf(this.report) : []) {
      if (key !== null) input.drafts.set(`${id}.key`, key);
      if (isHex || (this.#isHex && format === 'hex')) input.drafts.set(`${id}.format`, isHex ? 'hex' : 'text');
    }
    this.#isHex = isHex;
  }

  /** Gives a topic its observed records. @param {Uint8Array} records @param {Side} side */
  takeRecords(records, side) {
    this.#stage.person.takeSeen(records, side);
    this.#detecting = side;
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
    const [side, { report }, { input, person }] = [this.#detecting, this, this.#stage];
    this.#detecting = null;
    if (!side || !report) return false;
    const certain = report.evidence[side]?.candidates.filter((one) => one.certain) ?? [];
    // If one producer took over from another, the later one describes the topic.
    const found = certain.find(({ from }) => from) ?? certain[0];
    if (!found) return false;
    const { assumed } = report.settings;
    const fields = [
      [side, String(found.partitions)],
      [`${side}.client`, found.client],
    ].filter(([field]) => assumed.includes(field));
    const format = `${side}.format`;
    if (
      assumed.includes(`${side}.client`) &&
      report.settings[side].format === 'text' &&
      !person.example.edited.has(format)
    )
      fields.push([format, found.format]);
    for (const [field, value] of fields) {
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
