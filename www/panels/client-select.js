// The select for a topic's client. Opening it shows a list that can be searched, which loads on demand.

import { topicById } from '../base/counts.js';
import { asAssumed } from '../base/origin.js';
import { Select } from '../ui/controls.js';

/** @typedef {import('../element/now.js').Now} Now */

export class ClientSelect extends Select {
  #side;
  #context;
  #edit;
  /** @type {Now | null} */
  #now = null;
  /** At first it has only the chosen client, since hundreds of options would delay the first paint. */
  #hasAll = false;
  /** @type {Promise<import('./client-picker.js').ClientPicker> | null} */
  #picker = null;

  /** @param {string} side a topic's id @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} [edit] */
  constructor(side, context, edit = context.actions.edit) {
    const { signal } = context;
    super(`${side}.client`, edit, signal);
    this.#edit = edit;
    this.#side = side;
    this.#context = context;
    /** Arrows and letters choose without a list. @param {KeyboardEvent | MouseEvent} event */
    const open = (event) => {
      const opens =
        event instanceof KeyboardEvent
          ? ['Enter', ' '].includes(event.key) || (event.altKey && event.key === 'ArrowDown')
          : event.button === 0;
      if (!opens) return;
      event.preventDefault();
      this.#search();
    };
    this.element.addEventListener('mousedown', open, { signal });
    this.element.addEventListener('keydown', open, { signal });
    this.element.addEventListener('focus', () => this.offerAll(), { signal });
  }

  offerAll() {
    this.#hasAll = true;
    if (this.#now) this.show(this.#now);
  }

  /** @param {Now} now */
  show(now) {
    this.#now = now;
    const { report, words, offers, issue } = now;
    const { name, client } = topicById(report, this.#side);
    const isListed = (/** @type {{id: string}} */ { id }) => this.#hasAll || client.startsWith(id);
    this.offer(this.#hasAll ? words.lang : `${words.lang} ${client}`, () =>
      offers.clients
        .filter(({ options }) => options.some(isListed))
        .map(({ title, options }) => ({
          title,
          options: options
            .filter(isListed)
            .map(({ id, text }) => ({ id, text: offers.clientNames.get(id)?.title ?? text })),
        })),
    );
    this.update({
      value: client,
      assumed: asAssumed(now, `${this.#side}.client`, offers.title(client)),
      label: words.text('topic.clientOf', { topic: name }),
      issue: issue(`${this.#side}.client`),
    });
  }

  async #search() {
    const [side, select, { actions, signal }] = [this.#side, this.element, this.#context];
    try {
      const picker = await (this.#picker ??= import('./client-picker.js').then(
        ({ ClientPicker }) => new ClientPicker(signal),
      ));
      // A dialog closes every popover that it is not inside.
      select.closest('[popover], .frame')?.append(picker.element);
      const { report, offers, words } = /** @type {Now} */ (this.#now);
      const { name: topic, client: value } = topicById(report, side);
      const key = report.missing.includes(side) ? '' : (report.keys.rows.find((row) => row.key !== null)?.key ?? '');
      const puts = (/** @type {string} */ id) => {
        const n = key === '' || (side !== 'a' && side !== 'b') ? null : actions.partitionBy(side, id);
        return n === null ? '' : words.text('picker.puts', { client: offers.title(id), key, n });
      };
      const take = (/** @type {string} */ id) => {
        select.focus();
        this.#edit(`${side}.client`, id);
      };
      picker.show({ topic, value, groups: offers.clients, words, puts, hash: offers.hash, take });
    } catch {
      // Offline, the browser's own list still works.
      this.#picker = null;
      if (select.isConnected) select.showPicker?.();
    }
  }
}
