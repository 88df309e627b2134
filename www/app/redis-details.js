// The section of Details for the slot chart: its zoom, and the old and new pattern of each key family.

import { familyId } from '../panels/tag-parts.js';
import { Zoom } from '../panels/zoom.js';
import { el, patch, setText } from '../ui/dom.js';
import { nodes } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */

export class RedisDetails {
  #zoom;
  #families = el('div');
  #unlisted = el('p');

  /** @param {import('../element/controller.js').Context} context @param {(id: string) => void} selectFamily */
  constructor({ choices, actions, signal }, selectFamily) {
    this.#zoom = new Zoom(choices.minSlots, actions.edit, signal);
    const select = (/** @type {Event} */ { target }) => {
      const opener = /** @type {Element} */ (target).closest('button');
      if (opener) selectFamily(opener.value);
    };
    this.#families.addEventListener('click', select, { signal });
    this.element = el('div', { class: 'redis-details' }, this.#zoom.element, this.#families, this.#unlisted);
  }

  /** @param {Now} now */
  update({ report, words, table, chartsCommand }) {
    this.#zoom.update(report, words, true);
    const { families = [], patterns = [], morePatterns = 0 } = (!chartsCommand && report.redis.tagging) || {};
    const said = patterns.length > 0 ? table('redis-families') : null;
    const cell = (
      /** @type {'td' | 'th'} */ tag,
      /** @type {number} */ column,
      /** @type {(Node | string)[]} */ content,
    ) => el(tag, { class: `col-${said?.columns[column].id}` }, ...content);
    const rows = (said?.rows ?? []).map(({ cells }, index) => {
      const [old, ...others] = cells.map((text) => nodes(text));
      const family = families[patterns[index].row ?? -1];
      const name = family
        ? [el('button', { type: 'button', class: 'link under', value: familyId(family) }, ...old)]
        : old;
      return el('tr', {}, ...[name, ...others].map((content, column) => cell('td', column, content)));
    });
    const heads = (said?.columns ?? []).map(({ head }, column) => cell('th', column, [head]));
    const parts = [el('caption', {}, words.text('page.families')), el('thead', {}, el('tr', {}, ...heads))];
    patch(this.#families, said ? [el('table', {}, ...parts, el('tbody', {}, ...rows))] : []);
    this.#unlisted.hidden = morePatterns === 0;
    setText(this.#unlisted, words.text('page.families.unlisted', { n: morePatterns }, morePatterns));
  }
}
