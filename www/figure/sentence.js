// The headline and its sentence. In a figure, their counts can be set in place.

import { COUNTS, countOf } from '../base/counts.js';
import { withAssumedPrefixes } from '../base/prefixes.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { nodes, plain } from '../ui/said.js';
import { Scrub, fill } from './scrub.js';

/** @typedef {import('../element/now.js').Now} Now */

export class Sentence {
  #context;
  #edit;
  #isHeadline;
  /** The controls stay the same elements while the words around them change. @type {Map<string, Scrub>} */
  #scrubs = new Map();
  #counts = el('span');
  #outcome = el('span');
  #rest = el('span');
  lead = el('strong', {}, this.#counts, this.#outcome);
  explanation = el('span', {}, this.#rest);
  #before = el('p', { class: 'was', hidden: true });
  question = el('p', { class: 'question' });
  element = el('div', { class: 'sentence', part: 'sentence' });
  /** The headline alone, and with its explanation and small print. */
  headline = '';
  text = '';

  /** @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor(context, edit) {
    this.#context = context;
    this.#edit = edit;
    const isHeadline = (this.#isHeadline = context.actions.can().keyList);
    this.element.append(this.question, el('p', { class: 'says' }, this.lead, ' ', this.explanation), this.#before);
    setAttribute(this.lead, 'role', isHeadline ? 'heading' : null);
    setAttribute(this.lead, 'aria-level', isHeadline ? 2 : null);
  }

  /** @param {Now} now @param {Now['said']['sentence']} sentence @param {string} [question] */
  update(now, { counts, lead, rest }, question = '') {
    const held = now.held === null || now.preview ? '' : now.describe(now.held);
    const control = (/** @type {string} */ field) => (this.#isHeadline ? null : this.#count(field, now));
    const handle = now.controls === 'none' || now.preview ? undefined : control;
    setText(this.question, question);
    // The page has the counts in its topic bar.
    fill(this.#counts, counts.length > 0 && !this.#isHeadline ? [...nodes(counts, handle), ' '] : []);
    fill(this.#outcome, nodes(lead, handle));
    // Without controls, a button in the sentence is its text.
    const pieces = withAssumedPrefixes(rest, now.report).map((piece) =>
      !handle && typeof piece !== 'string' && 'set' in piece ? piece.text : piece,
    );
    fill(this.#rest, held === '' ? nodes(pieces, handle) : [held]);
    this.headline = plain(lead);
    const explanation = plain(rest.filter((piece) => typeof piece === 'string' || !('set' in piece))).trimEnd();
    const smallPrint = now.preview ? [] : [plain(now.said.assumed), now.assumedLine];
    this.text = [this.headline, held || explanation, ...smallPrint].filter(Boolean).join(' ');
    this.#before.hidden = now.before === null;
    if (now.before !== null) fill(this.#before, [el('b', {}, now.words.text('before.title')), ' ', now.before]);
  }

  /** Replaces the page's headline with another wording of it. @param {Now['said']['sentence']['lead']} lead */
  showLead(lead) {
    fill(this.#outcome, nodes(lead));
  }

  /** A count in the text; `null` leaves another value as it is.  @param {string} field @param {Now} now */
  #count(field, now) {
    if (!COUNTS.includes(field)) return null;
    const { signal } = this.#context;
    const { value, most, label } = countOf(field, now);
    const scrub = this.#scrubs.get(field) ?? new Scrub(field, this.#edit, signal);
    this.#scrubs.set(field, scrub);
    return scrub.update(value, most, label, now.words);
  }
}
