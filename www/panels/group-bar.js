// The consumer group above its chart: how many members, which assignor, and who joins, leaves or restarts.

import { asAssumed } from '../base/origin.js';
import { IssueText, Select } from '../ui/controls.js';
import { el, setAttribute, setText, sign } from '../ui/dom.js';
import { Count } from './count.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */

export class GroupBar {
  #edit;
  #most;
  /** @type {string[]} */
  #steps = [];
  #step = 0;

  /**
   * @param {import('../base/engine.js').Choices} catalog
   * @param {import('../ui/controls.js').Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(catalog, edit, signal) {
    this.#edit = edit;
    this.#most = { members: catalog.maxMembers, steps: catalog.maxSteps };
    this.membersLabel = el('span', { 'aria-hidden': 'true' });
    // Another size is another group: it starts anew, without what happened to this one.
    this.members = new Count('members', (field, text) => {
      if (this.#steps.length > 0) edit('steps', '');
      edit(field, text);
    }, signal);
    this.assignorLabel = el('span', { 'aria-hidden': 'true' });
    this.assignor = new Select('assignor', edit, signal);
    this.who = new Select('who', () => {}, signal);
    const button = (/** @type {string} */ act, /** @type {() => void} */ press) => {
      const made = el('button', { type: 'button', 'data-act': act });
      made.addEventListener('click', () => made.getAttribute('aria-disabled') !== 'true' && press(), { signal });
      return made;
    };
    this.acts = {
      join: button('join', () => this.#add('join')),
      leave: button('leave', () => this.#add(`leave:${this.who.element.value}`)),
      restart: button('restart', () => this.#add(`restart:${this.who.element.value}`)),
    };
    this.back = button('back', () => this.#go(this.#step - 1));
    this.forward = button('forward', () => this.#go(this.#step + 1));
    this.back.append(sign('left'));
    this.forward.append(sign('right'));
    this.place = el('span');
    this.issue = new IssueText();
    const { join, leave, restart } = this.acts;
    this.element = el('div', { class: 'groupbar', role: 'group' },
      el('div', { class: 'row' }, this.membersLabel, this.members.stepper),
      el('div', { class: 'row wide' }, this.assignorLabel, this.assignor.element),
      el('div', { class: 'row steprow', role: 'group' }, join, this.who.element, leave, restart,
        el('span', { class: 'walk' }, this.back, this.place, this.forward)),
      this.members.issue.element, this.assignor.issue.element, this.issue.element);
    this.assignorRow = this.element.children[1];
    this.stepRow = this.element.children[2];
  }

  /** A further step follows the one that is shown; what came after it is gone. @param {string} step */
  #add(step) {
    const steps = [...this.#steps.slice(0, this.#step), step];
    this.#edit('steps', steps.join(';'));
    this.#edit('step', String(steps.length));
  }

  /** @param {number} step */
  #go(step) {
    this.#edit('step', String(step));
  }

  /**
   * @param {import('../element/now.js').Now} now
   * @param {(field: string) => string | undefined} draft
   * @param {(field: string) => string} issue
   */
  update({ report, words, offers }, draft, issue) {
    const { steps, step, assignor } = report.settings;
    const { members, present } = report.consumers;
    this.#steps = steps === '' ? [] : steps.split(';');
    this.#step = step;
    setAttribute(this.element, 'aria-label', words.text('tabs.consumers'));
    setText(this.membersLabel, words.text('consumers.members'));
    this.members.show({ report, words, draft, issue });
    setText(this.assignorLabel, words.text('consumers.assignor'));
    this.assignor.offer(words.lang, () => offers.assignors);
    const assumed = asAssumed({ report, words }, 'assignor', offers.assignorNames.get(assignor)?.title ?? assignor);
    this.assignor.update({ value: assignor, assumed, label: words.text('consumers.assignorLabel'), issue: issue('assignor') });
    const chosen = this.who.element.value;
    this.who.offer(`${words.lang} ${present}`, () => [{ title: '', options: present.map((member) => ({ id: String(member), text: words.text('page.consumer', { n: String(member) }) })) }]);
    this.who.update({ value: present.includes(Number(chosen)) && chosen !== '' ? chosen : String(present.at(-1)), label: words.text('consumers.who'), issue: '' });
    for (const [act, button] of Object.entries(this.acts)) setText(button, words.text(`consumers.${act}`));
    setAttribute(this.stepRow, 'data-steps', this.#steps.length > 0);
    setAttribute(this.stepRow, 'aria-label', words.text('consumers.steps'));
    const off = (/** @type {Element} */ button, /** @type {boolean} */ is) => setAttribute(button, 'aria-disabled', is ? 'true' : null);
    const full = step >= this.#most.steps;
    off(this.acts.join, full || members >= this.#most.members);
    off(this.acts.leave, full || members <= 1);
    off(this.acts.restart, full);
    setAttribute(this.back, 'aria-label', words.text('consumers.back'));
    setAttribute(this.forward, 'aria-label', words.text('consumers.forward'));
    off(this.back, step <= 0);
    off(this.forward, step >= this.#steps.length);
    setText(this.place, words.text('consumers.step', { n: step, m: this.#steps.length }));
    this.issue.update([issue('steps'), issue('step')].filter(Boolean).join(' '));
  }
}
