// The presets: those on the open panel with their questions, all others one press away. One tab stop, with arrows inside.

import { fieldsOf, valueOf } from '../element/link.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { enterAt, oneStop } from '../ui/one-stop.js';

/** @typedef {import('../element/words.js').Words} Words */
/** @typedef {{id: string, link: string, source: string | null}} Preset */

export class Presets {
  #all = false;
  #panel = '';
  /** The preset that is shown as it stands, if it is one. @type {Preset | null} */
  current = null;

  /** @param {readonly Preset[]} presets @param {(link: string) => void} open @param {AbortSignal} signal */
  constructor(presets, open, signal) {
    this.rows = presets.map((preset) => {
      const [name, question] = [el('b'), el('span')];
      const button = el('button', { type: 'button', 'data-preset': preset.id }, name, question);
      button.addEventListener('click', () => open(preset.link), { signal });
      return { preset, panel: valueOf(preset.link, 'panel') || 'mapping', button, name, question, item: el('li', {}, button) };
    });
    this.title = el('h2');
    this.list = el('ul', { class: 'presets' }, ...this.rows.map(({ item }) => item));
    this.more = el('button', { type: 'button', class: 'allpresets', 'aria-expanded': 'false' });
    this.more.addEventListener('click', () => {
      this.#show(!this.#all);
      // The list is at the foot of the sidebar, where the added rows would be out of sight.
      if (this.#all) this.element.scrollIntoView({ block: 'nearest' });
    }, { signal });
    oneStop(this.list, signal);
    this.element = el('section', { class: 'presetbox' }, el('header', {}, this.title, this.more), this.list);
  }

  /** @param {boolean} all */
  #show(all) {
    this.#all = all;
    setAttribute(this.more, 'aria-expanded', all ? 'true' : 'false');
    for (const { panel, preset, item } of this.rows) item.hidden = !all && panel !== this.#panel && preset !== this.current;
    // The one that is shown is where the tab key comes in, else the first.
    const shown = this.rows.filter(({ item }) => !item.hidden);
    const entry = shown.find(({ preset }) => preset === this.current) ?? shown[0];
    enterAt(this.rows.map(({ button }) => button), entry?.button);
  }

  /** Finds the preset that is shown, if it is one. @param {string} link */
  recognise(link) {
    const shown = fieldsOf(link);
    this.current = this.rows.find(({ preset }) => fieldsOf(preset.link) === shown)?.preset ?? null;
  }

  /** @param {string} panel @param {Words} words */
  update(panel, words) {
    this.#panel = panel;
    setText(this.title, words.text('presets.title'));
    setText(this.more, words.text('presets.all', { n: this.rows.length }));
    for (const { preset, button, name, question } of this.rows) {
      setText(name, words.text(`presets.${preset.id}`));
      setText(question, words.text(`question.${preset.id}`));
      setAttribute(button, 'aria-current', preset === this.current ? 'true' : null);
    }
    this.#show(this.#all);
  }
}
