// A lesson of one's own, written on the page. All of it stands in the link: nothing typed is lost, and what is copied opens anywhere.

import { fromFragment } from '../element/link.js';
import { save } from '../share/files.js';
import { copyInto } from '../ui/controls.js';
import { el, patch } from '../ui/dom.js';
import { OWN, flaws } from './course.js';
import { restoreDraft, saveDraft } from './draft.js';
import { button } from './view.js';

/** @typedef {import('../element/words.js').Words} Words */
/** @typedef {{link: string, question: string, figure: string, guesses: string[], changes: string[], take: string}} Draft */

/** What can be asked for here, by the words that it has; a file may name any other place of the report. */
const FIGURES = {
  together: 'alignment.keysTogether of alignment.keys',
  busiest: 'load.a.busiestShare',
  skew: 'load.a.maxOverMean',
  consumers: 'consumers.keysTogether of consumers.keys',
  idle: 'consumers.idle of consumers.members',
  moved: 'change.held.alignment.keysApart of change.held.alignment.keys',
  slots: 'redis.together of redis.pairs',
};
/** Fields that have a text a line. */
const LISTS = ['guesses', 'changes'];

/** @returns {Draft} */
const blank = () => ({ link: 'v1:', question: '', figure: FIGURES.together, guesses: [], changes: [], take: '' });

export class Composer {
  #lesson;
  /** @type {{title: string, steps: any[]}} */
  #draft = { title: '', steps: [blank()] };
  /** @type {Words | null} */
  #words = null;
  /** Whether somebody has tried to use it: only then an empty field is a mistake. */
  #isAsked = false;
  /** The draft as the link last had it. @type {string | null} */
  #linked = null;
  #isSaved = true;

  /** @param {import('./lesson.js').Lesson} lesson */
  constructor(lesson) {
    this.#lesson = lesson;
    this.element = el('section', { class: 'compose' });
    this.element.addEventListener('input', (event) => this.#take(event));
    this.element.addEventListener('change', (event) => this.#take(event));
    this.element.addEventListener('click', (event) => this.#press(event));
  }

  /** @param {string} text the draft, as the link has it @param {Words} words */
  show(text, words) {
    this.#words = words;
    if (text !== this.#linked) this.#read(this.#linked === null || text === '' ? restoreDraft(text) : text);
    this.#linked = text;
    const wrong = flaws(this.#draft).filter(({ code }) => this.#isAsked || code !== 'no-question');
    const why = (/** @type {string} */ where) => wrong.filter((one) => one.where === where).map(({ code, given }) => words.text(`lesson.bad.${code}`, { given })).join(' ');
    const say = (/** @type {string} */ id, /** @type {Record<string, number>} */ values = {}) => words.text(`lesson.make.${id}`, values);
    patch(this.element, [
      el('h2', { tabindex: -1 }, say('head')), el('p', { class: 'why' }, say(this.#isSaved ? 'autosave' : 'hint')),
      field('title', say('title'), el('input', { type: 'text', value: this.#draft.title }), why('title')),
      ...this.#draft.steps.map((step, at) => stepFields(step, at, say, why)),
      el('div', { class: 'ways' }, button('add', { class: 'plain' }, say('add')), button('discard', { class: 'plain' }, say('discard'))),
      el('div', { class: 'ways' },
        button('start', { class: 'plain first' }, say('start')), button('copy', { class: 'plain' }, say('copy')), button('save', { class: 'plain' }, say('save')),
        el('label', { class: 'plain open' }, say('open'), el('input', { type: 'file', accept: '.json,application/json' }))),
    ]);
    // But for the field in which somebody writes, which is taken once it is left.
    for (const box of /** @type {NodeListOf<HTMLInputElement>} */ (this.element.querySelectorAll('input[type="text"]:not(:focus)'))) box.value = box.getAttribute('value') ?? '';
    for (const box of /** @type {NodeListOf<HTMLTextAreaElement>} */ (this.element.querySelectorAll('textarea:not(:focus)'))) box.value = box.textContent ?? '';
  }

  /** @param {string} text */
  #read(text) {
    try {
      const { title = '', steps } = JSON.parse(text);
      if (Array.isArray(steps)) this.#draft = { title, steps };
    } catch {
      // Nothing was written yet.
    }
  }

  get #text() {
    return JSON.stringify(this.#draft);
  }

  /** @param {Event} event */
  async #take({ target, type }) {
    const box = /** @type {HTMLInputElement} */ (target);
    if (box.type === 'file') {
      if (type === 'input') return;
      const text = await box.files?.[0]?.text();
      box.value = '';
      // Played as it is: what is wrong in it is said there, with its place.
      if (text !== undefined) this.#lesson.go({ lesson: OWN, own: text, step: 1, guess: null, change: 0 });
      return;
    }
    const [name, at] = (box.closest('[data-field]')?.getAttribute('data-field') ?? '').split('.').reverse();
    if (at === undefined) this.#draft.title = box.value;
    else {
      const lines = box.value.split('\n').map((line) => line.trim()).filter(Boolean);
      this.#draft.steps[Number(at)][name] = name === 'link' ? await scenario(box.value) : LISTS.includes(name) ? lines : box.value.trim();
    }
    if (type === 'input') this.#save();
    else this.#keep();
  }

  #save() {
    this.#isSaved = saveDraft(this.#text, this.#linked ?? '');
  }

  #keep() {
    this.#save();
    this.#linked = this.#text;
    this.#lesson.write(this.#text);
  }

  /** @param {Event} event */
  #press({ target }) {
    const pressed = /** @type {HTMLButtonElement | null} */ (target instanceof Element ? target.closest('button[data-do]') : null);
    const act = pressed?.dataset.do;
    if (!pressed || !act || !this.#words) return;
    if (act === 'add') this.#draft.steps.push(blank());
    else if (act === 'discard') {
      if (!confirm(this.#words.text('lesson.make.confirmDiscard'))) return;
      this.#draft = { title: '', steps: [] };
      this.#isAsked = false;
    } else if (act === 'remove') this.#draft.steps.splice(Number(pressed.dataset.step), 1);
    else {
      this.#isAsked = true;
      if (flaws(this.#draft).length > 0) this.show(this.#linked ?? '', this.#words);
      else if (act === 'start') this.#lesson.go({ lesson: OWN, own: this.#text, step: 1, guess: null, change: 0 });
      else if (act === 'save') save(new Blob([JSON.stringify(this.#draft, null, 2)], { type: 'application/json' }), 'lesson.json');
      else if (act === 'copy') copyInto(pressed, this.#words, () => this.#lesson.address({ lesson: OWN, own: this.#text, step: 1 }));
      return;
    }
    if (this.#draft.steps.length === 0) this.#draft.steps.push(blank());
    this.#keep();
  }
}

/** A link out of what was pasted: a whole address, or either form of a link. @param {string} text */
async function scenario(text) {
  const fragment = text.trim().replace(/^[^#]*#/, '');
  return (await fromFragment(fragment)).text;
}

/** @param {string} name @param {string} label @param {HTMLElement} box @param {string} wrong */
const field = (name, label, box, wrong) => {
  if (wrong) box.setAttribute('aria-invalid', 'true');
  return el('label', { 'data-field': name }, el('span', {}, label), box, ...(wrong ? [el('span', { class: 'issue', role: 'alert' }, wrong)] : []));
};

/**
 * @param {Draft} step @param {number} at
 * @param {(id: string, values?: Record<string, number>) => string} say
 * @param {(where: string) => string} why
 */
function stepFields(step, at, say, why) {
  const wrong = (/** @type {string} */ name) => why(`${at + 1}.${name}`);
  const one = (/** @type {'link' | 'question' | 'take'} */ name) => field(`${at}.${name}`, say(name), el('input', { type: 'text', value: step[name] ?? '', spellcheck: 'false' }), wrong(name));
  const many = (/** @type {'guesses' | 'changes'} */ name) => field(`${at}.${name}`, say(name), el('textarea', { rows: 3, spellcheck: 'false' }, (step[name] ?? []).join('\n')), wrong(name));
  const figures = el('select', {}, ...Object.entries(FIGURES).map(([id, place]) => el('option', { value: place, selected: place === step.figure }, say(id))));
  return el('fieldset', {}, el('legend', {}, say('step', { n: at + 1 })),
    one('link'), one('question'), field(`${at}.figure`, say('figure'), figures, wrong('figure')), many('guesses'), many('changes'), one('take'),
    button('remove', { class: 'plain', 'data-step': at }, say('remove')));
}
