// Tracks which parts of a scenario are still an example's, so that they never pose as the user's.

import { fieldsOf, valueOf } from './link.js';

/** The fields that an answer about the user's keys can assume. */
const ASSUMABLE = ['topics', 'a', 'a.client', 'b', 'b.client', 'members', 'masters'];
/** Fields that set one of those implicitly. @type {Record<string, string[]>} */
const IMPLIED_BY = { topics: ['b', 'b.name', 'b.client', 'join'], masters: ['redis.layout'] };

export class Example {
  /** The link of the preset that was opened. */
  #link = '';
  /** The fields that the user edited since. A link omits default values, so it cannot tell. @type {Set<string>} */
  edited = new Set();
  /** One of the example's keys; `null` once they are replaced. @type {string | null} */
  key = null;
  /** The lines that the user added to the example's keys. */
  added = '';

  /** @param {import('./engine.js').Report} report @param {readonly {link: string}[]} presets */
  follow({ link, settings, keys }, presets) {
    if (!settings.exampleKeys) return;
    this.key ??= keys.rows[0]?.key ?? '';
    this.added = '';
    if (this.edited.size > 0) return;
    const fields = fieldsOf(link);
    if (presets.some((preset) => fieldsOf(preset.link) === fields)) this.#link = link;
  }

  /** Another scenario was opened. */
  reset() {
    this.edited.clear();
    this.#link = this.added = '';
    this.key = null;
  }

  /** The user's keys replace the example's. Returns the fields that keep the example's value. @param {string} link */
  leave(link) {
    this.key = null;
    this.added = '';
    return ASSUMABLE.filter((field) => [field, ...(IMPLIED_BY[field] ?? [])].every((one) => this.owns(one, link)));
  }

  /** Whether a field still has the example's value. @param {string} field @param {string} link */
  owns(field, link) {
    return !this.edited.has(field) && valueOf(link, field) === valueOf(this.#link, field);
  }
}
