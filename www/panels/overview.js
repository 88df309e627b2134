// Three or more topics as a table, grouped into co-partitioned sets, with the choice of the compared pair.

import { el, patch, setAttribute, setSign, setText } from '../ui/dom.js';
import { plain } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */

/** A topic's row. Its elements stay, so that the focus follows the topic when the order changes. */
class Row {
  icon = el('span', { class: 'icon' });
  set = el('span');
  name = el('th', { scope: 'row' });
  cells = [el('td', { class: 'number' }), el('td'), el('td')];
  buttons = ['a', 'b'].map((act) => el('button', { type: 'button', 'data-topic-act': act }, act.toUpperCase()));
  element = el('tr', {}, el('td', {}, this.icon, this.set), this.name, el('td', {}, ...this.buttons), ...this.cells);
  #shown = '';

  /** @param {Now['report']['topics'][number]} topic @param {Now} now */
  update(topic, { report, words, offers }) {
    const isJoined = report.settings.join === 'keyed';
    const state = JSON.stringify([topic, words.lang, isJoined]);
    if (state === this.#shown) return;
    this.#shown = state;
    setAttribute(this.element, 'data-topic', topic.id);
    setSign(this.icon, !isJoined ? 'none' : topic.class === 0 ? 'on' : 'off');
    setText(this.set, String(topic.class + 1));
    setText(this.name, topic.name);
    const values = {
      count: words.number(topic.partitions),
      partitioner: offers.title(topic.client),
      key: words.text(`format.${topic.format}`),
    };
    for (const [index, [check, text]] of Object.entries(values).entries()) {
      patch(this.cells[index], [isJoined && topic.differs.includes(check) ? el('strong', {}, text) : text]);
    }
    for (const button of this.buttons) {
      const act = button.dataset.topicAct;
      setAttribute(button, 'aria-label', words.text(`topics.${act}`, { topic: topic.name }));
      setAttribute(button, 'aria-pressed', String(act === topic.id));
    }
  }
}

export class Overview {
  #head = el('tr');
  #body = el('tbody');
  /** By topic name, which survives a new choice of pair. @type {Map<string, Row>} */
  #rows = new Map();
  #lang = '';
  element = el('div', { class: 'overview', role: 'region', hidden: true });

  /** @param {(id: string, side: string) => void} select @param {AbortSignal} signal */
  constructor(select, signal) {
    const click = (/** @type {Event} */ { target }) => {
      const button = /** @type {HTMLElement} */ (target);
      const [act, id] = [button.dataset.topicAct, button.closest('tr')?.dataset.topic];
      if (act && id) select(id, act);
    };
    this.#body.addEventListener('click', click, { signal });
  }

  /** @param {Now} now @param {boolean} isShown */
  update(now, isShown) {
    const { report, words } = now;
    this.element.hidden = !isShown || report.topics.length === 0;
    if (this.element.hidden) return;
    if (this.#lang !== words.lang) {
      this.#lang = words.lang;
      const table = now.table('topics');
      const [name, partitions, partitioner, serializer, set] = table?.columns.map(({ head }) => head) ?? [];
      const heads = [set, name, words.text('topics.compare'), partitions, partitioner, serializer];
      patch(
        this.#head,
        heads.map((text) => el('th', { scope: 'col', class: text === partitions && 'number' }, text)),
      );
      setAttribute(this.element, 'aria-label', plain(table?.caption ?? []));
      this.element.replaceChildren(el('table', { 'data-table': 'topics' }, el('thead', {}, this.#head), this.#body));
    }
    const old = this.#rows;
    this.#rows = new Map();
    // The smallest sets come first, so that an outlier needs no scrolling.
    for (const topic of [...report.topics].sort((one, other) => other.class - one.class)) {
      const key = this.#rows.has(topic.name) ? `${topic.name} ${topic.id}` : topic.name;
      const row = old.get(key) ?? new Row();
      row.update(topic, now);
      const next = this.#body.children[this.#rows.size] ?? null;
      if (next !== row.element) this.#body.insertBefore(row.element, next);
      this.#rows.set(key, row);
    }
    for (const [key, row] of old) if (!this.#rows.has(key)) row.element.remove();
  }
}
