// The part that hash tags enclose, for one key family at a time. A menu selects the family if there are several.

import { hasField } from '../base/fields.js';
import { el, patch, setText } from '../ui/dom.js';
import { Menu, button } from '../ui/menu.js';
import { Chips, KeyParts } from './key-parts.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').FamilyRow} Family */
/** @typedef {import('../pkg/copartition.js').TaggingReport} Tagging */

/** A family's template without braces, which stays the same when it gets another tag. @param {Family} family */
export const familyId = ({ template }) => template.replace(/[{}]/g, '');

/** A family with the others that are linked to it, and their number of keys. @param {Family} family @param {Now['words']} words */
const familyNodes = (family, words) => [
  el('bdi', { class: 'key' }, [family.template, ...family.others].join(' + ')),
  ' ',
  el('small', {}, words.label(family.keys === 1 ? 'keysOne' : 'keysMany', { n: family.keys })),
];

/** Whether the keys' names cannot decide its tag. @param {Family} family */
const asks = ({ state, choices }) => state === 'asks' || (state === 'guess' && choices.length > 1);

/** @param {Family} family @param {Tagging} tagging @returns {import('./key-parts.js').Chip[]} */
function chipsOf({ state, parts }, { isOn, renamed }) {
  // Existing tags stay while the switch is off, unless it removes them.
  const hasBraces = isOn || (state === 'alone' && renamed === 0);
  return parts.map(({ separator, text, isTagged: isChosen, value }) => {
    const isTagged = isChosen && hasBraces;
    // A suggested tag needs only the switch.
    const needsSwitch = isChosen && !isTagged;
    const button = { 'data-value': needsSwitch ? null : value, 'aria-pressed': String(isTagged) };
    return { separator, text, isChosen, isTagged, button: value === null && !needsSwitch ? null : button };
  });
}

export class TagParts {
  #actions;
  #label = el('span', { class: 'tag-label' });
  #menu;
  #chips;
  /** Replaces the families while a link has one part for all keys. */
  #onePart;
  #back;
  /** @type {Now | null} */
  #now = null;
  /** The id of the family that the user selected, until another key is pinned. */
  #selected = '';
  /** The families of the menu, and the one whose parts are shown. @type {{offered: Family[], shown?: Family}} */
  #families = { offered: [] };

  /** @param {import('../element/controller.js').Context} context */
  constructor({ actions, signal }) {
    this.#actions = actions;
    this.#menu = new Menu('families', 'plain', (menu) => this.#menuContent(menu, signal), signal);
    this.#chips = new Chips((value) => this.#tag(value), signal);
    this.#onePart = new KeyParts(actions.edit, signal);
    this.#back = button('link under', 'use-families', () => actions.edit('redis.part', ''), signal);
    const controls = [this.#menu, this.#chips, this.#onePart].map(({ element }) => element);
    this.element = el('div', { class: 'tag-parts' }, controls[0], this.#label, ...controls.slice(1), this.#back);
  }

  /** Shows the parts of a family, and moves the focus to them. @param {string} id */
  select(id) {
    this.#selected = id;
    if (this.#now) this.update(this.#now);
    this.#focus();
  }

  #focus() {
    /** @type {HTMLElement | null} */
    const entry = this.#chips.element.querySelector('button:not([tabindex="-1"])');
    (entry ?? this.#menu.button).focus();
  }

  /** @param {string | undefined} families the new value of the link field, if it changes */
  #tag(families) {
    const { edit, asOneStep } = this.#actions;
    if (this.#families.shown) this.#selected = familyId(this.#families.shown);
    asOneStep(() => {
      if (families !== undefined) edit('redis.families', families);
      edit('redis.tags', 'on');
    });
  }

  /** @param {Menu} menu @param {AbortSignal} signal @returns {import('../ui/menu.js').Content} */
  #menuContent(menu, signal) {
    const element = el('div');
    const choose = (/** @type {Event} */ { target }) => {
      const item = /** @type {Element} */ (target).closest('button');
      if (!item) return;
      menu.close();
      this.select(item.value);
    };
    element.addEventListener('click', choose, { signal });
    const item = (/** @type {Family} */ family, /** @type {Now['words']} */ words) => {
      const isShown = String(family === this.#families.shown);
      const mark = asks(family) ? [' ', el('b', {}, words.text('page.families.asks'))] : [];
      const attributes = { type: 'button', class: 'item', value: familyId(family), 'aria-pressed': isShown };
      return el('button', attributes, el('span', {}, ...familyNodes(family, words), ...mark));
    };
    const update = (/** @type {Now} */ { words, report }) => {
      const id = report.redis.rows.find(({ keys }) => keys.length > 1)?.key;
      patch(element, [
        ...this.#families.offered.map((family) => item(family, words)),
        id === undefined ? '' : el('p', { class: 'hint' }, words.text('page.families.ids', { id })),
      ]);
    };
    return { element, update };
  }

  /** @param {Now} now */
  update(now) {
    const { report, words } = now;
    if (report.settings.pin !== this.#now?.report.settings.pin) this.#selected = '';
    this.#now = now;
    const tagging = now.chartsCommand || report.observed?.shown ? null : report.redis.tagging;
    this.element.hidden = !tagging;
    if (!tagging) return;
    const wasBackFocused = this.#back.matches(':focus');
    const hasOnePart = hasField(report.link, ['redis.part']);
    this.#showFamilies(tagging, now);
    this.#onePart.update(now);
    this.#onePart.element.hidden ||= !hasOnePart;
    this.#back.hidden = !hasOnePart;
    this.#label.hidden = this.#chips.element.hidden && this.#onePart.element.hidden;
    const isGuess =
      this.#actions.tagTarget()?.guessed[tagging.families.findIndex((one) => one === this.#families.shown)];
    this.#label.toggleAttribute('data-guess', Boolean(isGuess));
    setText(this.#label, words.text(isGuess ? 'page.guessedTag' : 'page.tagPart'));
    setText(this.#back, words.text('page.families.use'));
    if (wasBackFocused && !hasOnePart) this.#focus();
  }

  /** @param {Tagging} tagging @param {Now} now */
  #showFamilies(tagging, now) {
    const { families } = tagging;
    const selected = families.find((family) => familyId(family) === this.#selected);
    const pinned = families[this.#actions.tagTarget()?.family ?? -1];
    const shown = selected ?? pinned ?? families.find(asks) ?? families[0];
    const offered = families.filter((family) => family.state !== 'alone' || family === shown);
    this.#families = { offered, shown };
    this.#menu.element.hidden = offered.length < 2;
    this.#menu.button.toggleAttribute('data-asks', offered.some(asks));
    this.#menu.update(now, now.words.text('page.families.nth', { n: offered.indexOf(shown) + 1, m: offered.length }));
    // Braces around a whole key change nothing.
    const chips = shown && shown.parts.length > 1 ? chipsOf(shown, tagging) : [];
    this.#chips.show(chips, now.words.text('page.families.parts', { family: shown ? familyId(shown) : '' }));
  }
}
