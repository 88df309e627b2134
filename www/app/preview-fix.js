// The previewed fix, in place of the footer: its goal, the ways to it, the chosen one's command and risks, Apply and Back.

import { button } from '../ui/button.js';
import { el, patch, setAttribute, setText, sign } from '../ui/dom.js';
import { copyCommand, instructions, ranked, riskList, saltNote } from './fix-parts.js';
import { Ways } from './ways.js';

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

/** Opens a list of this many items; nothing if there are none. @param {string} id @param {string} title @param {number} count @param {string} open */
function toggle(id, title, count, open) {
  const one = button('fold', title, { class: 'disclosure', value: id, 'aria-expanded': String(open === id) });
  one.append(sign('down'));
  return count > 0 ? [one] : [];
}

/** @param {import('../pkg/copartition.js').Way} way @param {Now} now @param {string} open the list that is unfolded */
function details({ fix, risks: [, ...risks] }, now, open) {
  const further = risks.filter((risk) => risk !== fix.precondition);
  const [{ words }, n, others] = [now, further.length, now.said.verdict.fixes.length - 1];
  const toggles = [
    ...toggle('ways', words.text('page.preview.otherWays', { n: others }, others), others, open),
    ...toggle('risks', words.text('page.preview.risks', { n }, n), n, open),
  ];
  return [command(fix, now), el('div', { class: 'folds' }, ...toggles), riskList(further)];
}

/** Back is last, where the footer has Preview. @param {Now} now */
const decision = ({ words }) => [
  el('p', {}, words.text('page.preview.scope')),
  button('apply', words.text('page.apply'), { class: 'plain primary' }),
  button('back', words.text('page.back')),
];

export class PreviewFix {
  #actions;
  /** @type {Now | null} */
  #now = null;
  /** The chosen fix, with a salt's chosen number of buckets. @type {Fix | null} */
  #chosen = null;
  #open = '';
  #kind = el('p', { class: 'kind' });
  #goal = el('h2', { class: 'title' });
  #ways;
  #details = el('div', { class: 'way-details' });
  #footer;
  #note = el('details', { class: 'salt-note' });
  #description = el('div', { class: 'description' });
  #decision = el('div', { class: 'decision' });
  /** @type {Fix | null} */
  shown = null;
  element = el('section', { class: 'fix previewed', part: 'fix' }, this.#description, this.#decision);

  /** @param {import('../element/controller.js').Context} context @param {Pick<import('./footer.js').Footer, 'choose' | 'offerSalt'>} footer */
  constructor(context, footer) {
    this.#footer = footer;
    this.#actions = context.actions;
    this.#ways = new Ways(context, (fix) => footer.choose(fix));
    this.#description.append(this.#kind, this.#goal, this.#ways.element, this.#details, this.#note);
    this.element.addEventListener('click', (event) => this.#click(event), { signal: context.signal });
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
      case 'not-joined':
        return this.#footer.offerSalt();
      case 'copy':
        return void copyCommand(pressed, this.#chosen, now);
      case 'fold': {
        this.#open = this.#open === pressed.value ? '' : pressed.value;
        this.update(now);
        const list = pressed.value === 'ways' ? this.#ways.element : this.#details.lastElementChild;
        list?.scrollIntoView({ block: 'nearest' });
      }
    }
  }

  /** @param {Now} now */
  update(now) {
    const { preview, said, words } = now;
    const wasOpen = Boolean(this.#now?.preview);
    this.#now = now;
    const index = ranked(now).findIndex(({ id }) => id === preview?.fix);
    this.shown = ranked(now)[index] ?? null;
    if (!wasOpen) this.#open = '';
    if (!preview) return;
    const [goal, way] = [now.goal() ?? said.verdict.heading, preview.ways[index]];
    this.#chosen = way?.fix ?? null;
    setAttribute(this.element, 'aria-label', said.verdict.heading);
    setAttribute(this.element, 'data-open', this.#open);
    setText(this.#kind, goal === said.verdict.heading ? '' : words.text('page.preview.fix'));
    setText(this.#goal, goal);
    this.#ways.update(now, preview, goal);
    patch(this.#details, way ? details(way, now, this.#open) : []);
    const note = saltNote(now);
    this.#note.hidden = !note;
    patch(this.#note, note ? [el('summary', {}, note.title), note.text, note.button] : []);
    patch(this.#decision, decision(now));
    if (!wasOpen) this.#description.scrollTop = 0;
  }

  draw() {
    this.#ways.draw();
  }

  /** Back gets the focus, so that a repeated Enter applies nothing. */
  focus() {
    /** @type {HTMLElement | null} */ (this.#decision.lastElementChild)?.focus({ preventScroll: true });
  }
}
