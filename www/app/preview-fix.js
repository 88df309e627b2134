// The previewed fix, in place of the footer: its name, risks and command, the other fixes, Apply and Back.

import { el, patch, setAttribute, sign } from '../ui/dom.js';
import { button, copyCommand, instructions, ranked, riskList } from './fix-parts.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('./fix-parts.js').Fix} Fix */

/** The command or the steps, which scroll if they are long. @param {Fix} fix @param {Now} now */
function command(fix, now) {
  const box = instructions(fix, now);
  const scrolled = box.querySelector('code') ?? box;
  const attributes = { tabindex: 0, role: 'group', 'aria-label': now.words.text('page.preview.command') };
  for (const [name, value] of Object.entries(attributes)) setAttribute(scrolled, name, value);
  return box;
}

/** A list that a narrow screen folds behind its title. @param {string} id @param {string} title @param {Element} list @param {string} open */
function fold(id, title, list, open) {
  const toggle = button('fold', title, { class: 'disclosure', value: id, 'aria-expanded': String(open === id) });
  toggle.append(sign('down'));
  return el('div', { class: `folded ${id}` }, toggle, el('div', {}, el('h3', {}, title), list));
}

/** @param {Fix[]} fixes */
function fixList(fixes) {
  const buttons = fixes.map(({ id, title }) => button('other', title, { class: 'link', value: id }));
  for (const one of buttons) one.append(sign('right'));
  return el('div', {}, ...buttons);
}

/** @param {Fix} fix @param {Now} now @param {string} open the list that is unfolded */
function description(fix, now, open) {
  const { words } = now;
  const [risks, others] = [now.risks(fix.id), ranked(now).filter(({ id }) => id !== fix.id)];
  const [further, n] = [risks.slice(1), risks.length - 1];
  const folds = [
    n > 0 && fold('more-risks', words.text('page.preview.risks', { n }, n), riskList(further), open),
    others.length > 0 &&
      fold('other-fixes', words.text('page.otherFixes', { n: others.length }), fixList(others), open),
  ];
  return [
    el('p', { class: 'kind' }, words.text('page.preview.fix')),
    el('h2', { class: 'title' }, fix.title),
    ...(risks.length > 0 ? [riskList(risks.slice(0, 1))] : []),
    command(fix, now),
    el('div', { class: 'folds' }, ...folds.filter((one) => one !== false)),
  ];
}

/** Back is last, where the footer has Preview. @param {Now} now */
const decision = ({ words }) => [
  el('p', {}, words.text('page.preview.scope')),
  button('apply', words.text('page.apply'), { class: 'plain primary' }),
  button('back', words.text('page.back')),
];

export class PreviewFix {
  #actions;
  #choose;
  /** @type {Now | null} */
  #now = null;
  #open = '';
  #description = el('div', { class: 'description' });
  #decision = el('div', { class: 'decision' });
  /** @type {Fix | null} */
  shown = null;
  element = el('section', { class: 'fix previewed', part: 'fix' }, this.#description, this.#decision);

  /** @param {import('../element/controller.js').Context} context @param {(fix: Fix) => void} choose shows another fix */
  constructor({ actions, signal }, choose) {
    this.#actions = actions;
    this.#choose = choose;
    this.element.addEventListener('click', (event) => this.#click(event), { signal });
  }

  /** @param {MouseEvent} event */
  #click({ target, detail }) {
    const [now, pressed] = [this.#now, /** @type {Element} */ (target).closest('button')];
    if (!pressed || !now) return;
    switch (pressed.dataset.act) {
      case 'apply':
        // In some layouts, Preview is not at the bottom, and the second click of a double click could land here.
        if (detail <= 1) this.#actions.apply();
        return;
      case 'back':
        return this.#actions.closePreview();
      case 'copy':
        return void copyCommand(pressed, this.shown, now);
      case 'fold':
        this.#open = this.#open === pressed.value ? '' : pressed.value;
        this.update(now);
        return pressed.nextElementSibling?.scrollIntoView({ block: 'nearest' });
      case 'other': {
        const fix = ranked(now).find(({ id }) => id === pressed.value);
        if (fix && detail <= 1) this.#choose(fix);
      }
    }
  }

  /** @param {Now} now */
  update(now) {
    const isOther = now.preview?.fix !== this.#now?.preview?.fix;
    this.#now = now;
    this.shown = ranked(now).find(({ id }) => id === now.preview?.fix) ?? null;
    if (isOther) this.#open = '';
    if (!now.preview) return;
    setAttribute(this.element, 'aria-label', now.said.verdict.heading);
    patch(this.#description, this.shown ? description(this.shown, now, this.#open) : []);
    patch(this.#decision, decision(now));
    if (isOther) this.#description.scrollTop = 0;
  }

  /** Back gets the focus, so that a repeated Enter applies nothing. */
  focus() {
    /** @type {HTMLElement | null} */ (this.#decision.lastElementChild)?.focus({ preventScroll: true });
  }
}
