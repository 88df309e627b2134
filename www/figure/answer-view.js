// The answer of the open panel: a lamp in its colour, the sentence, and the rules that it hangs on as small lights.

import { el, patch, setAttribute, setSign } from '../ui/dom.js';

/** @typedef {import('../element/words.js').Words} Words */
/** @typedef {import('../element/engine.js').Said['verdict']} Verdict */

/** Answers about too much of something, which have a sign of their own. */
const HOT = ['hot-key', 'hot-partition', 'too-few-keys', 'idle-members', 'hot-member', 'hot-tag', 'uneven-masters', 'one-partition', 'hot-lag', 'slow-consumer', 'stuck', 'group-behind', 'unbalanced', 'hot-slot', 'hot-tag', 'hot-redis-key', 'big-key'];

export class AnswerView {
  lamp = el('div', { class: 'lamp' });
  lights = el('ul', { class: 'lights' });
  verdict = el('div', { class: 'verdict', part: 'verdict' }, this.lamp, this.lights);

  /** @param {HTMLElement} sentence @param {HTMLElement} notice which stand here on the full page, and in the figure elsewhere */
  constructor(sentence, notice) {
    this.element = el('section', { class: 'answer' }, this.verdict, sentence, notice);
  }

  /** @param {Verdict} verdict @param {Words} words */
  update({ id, tone, lights }, words) {
    setAttribute(this.verdict, 'data-verdict', id);
    setAttribute(this.verdict, 'data-tone', tone);
    setAttribute(this.element, 'aria-label', words.text('verdict.label'));
    setSign(this.lamp, HOT.includes(id) ? 'hot' : tone);
    const asked = lights.filter(({ state }) => state !== 'not-needed');
    patch(this.lights, asked.map(light));
    setAttribute(this.lights, 'aria-label', words.text('verdict.lights'));
    this.lights.hidden = asked.length === 0;
  }
}

/** A question, and whether it is so. @param {Verdict['lights'][number]} light */
function light({ id, label, state, value, reason }) {
  const icon = el('span', { class: 'icon' });
  setSign(icon, state);
  return el('li', { 'data-light': id, 'data-on': state === 'on' ? 'true' : 'false', title: `${value}: ${reason}` },
    icon, el('span', { class: 'label' }, label), el('span', { class: 'hidden' }, `${value}: ${reason}`));
}
