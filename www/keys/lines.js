// Takes pasted text without the reader, for a playground: each line is a key, and any other line stays out of the scenario.

import { el, patch } from '../ui/dom.js';
import { isImport, isTable } from './entry.js';
import { FEW } from './listing.js';
import { isNoListItem, listedKeys } from './typed.js';

/** @param {string} line */
const isKey = (line) => !isNoListItem(line) && !isImport(line);

/** @param {string} text */
function linesOf(text) {
  const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== '');
  const listed = lines.length === 1 ? listedKeys(lines[0]) : [];
  return listed.length > 0 ? listed : lines;
}

export class Lines {
  #actions;
  #entry;
  /** @type {import('../element/now.js').Now | null} */
  #now = null;
  /** The number of lines that were last left out. */
  #skipped = 0;
  summary = el('p', { class: 'skipped-lines', role: 'status' });
  /** @type {undefined} */
  importer;

  /** @param {import('../element/actions.js').Actions} actions @param {() => import('./entry.js').Entry} entry */
  constructor(actions, entry) {
    this.#actions = actions;
    this.#entry = entry;
  }

  /** @param {string} text */
  async detect(text) {
    return { kind: isKey(text) ? 'keys' : 'unrecognised' };
  }

  /** A few keys join the author's, as typed ones do. A longer list replaces an example or a table. @param {unknown} text */
  async receive(text) {
    const [lines, entry] = [linesOf(String(text)), this.#entry()];
    const keys = lines.filter(isKey);
    const replaces = isTable(this.#actions.current().report);
    if (keys.length > (replaces ? 0 : FEW)) {
      const current = replaces ? null : this.#actions.text();
      this.#actions.send({ type: 'paste-lines', lines: keys.join('\n'), keys: current, isPlain: true }, 'rows');
    } else for (const key of keys) entry.enter(key);
    if (lines.length === 1 && keys.length === 0) entry.input.value ||= lines[0];
    this.#skip(lines.length - keys.length);
  }

  /** A row cannot be added to a table without the reader. */
  async run() {
    this.#skip(1);
  }

  warmUp() {}

  clear() {
    this.#skip(0);
  }

  /** @param {number} count */
  #skip(count) {
    this.#skipped = count;
    if (this.#now) this.update(this.#now);
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    const [{ words, full }, n] = [(this.#now = now), this.#skipped];
    const link = full ? [' ', el('a', { href: full, target: '_blank', rel: 'noopener' }, words.text('foot.full'))] : [];
    patch(this.summary, n > 0 ? [words.text('playground.skipped', { n }, n), ...link] : []);
  }
}
