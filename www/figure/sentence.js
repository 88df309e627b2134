// The headline and its sentence. Values in them can be set in place.

import { countOf, topicById } from '../base/counts.js';
import { ClientSelect } from '../panels/client-select.js';
import { Select, TextField } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { nodes, plain } from '../ui/said.js';
import { Scrub, fill } from './scrub.js';

/** @typedef {import('../element/now.js').Now} Now */

const KEY_SETS = ['stable', 'changing'];

export class Sentence {
  #context;
  #edit;
  #isPage;
  /** The controls stay the same elements while the words around them change. @type {Map<string, any>} */
  #controls = new Map();
  #counts = el('span', { class: 'given' });
  #outcome = el('span');
  #rest = el('span');
  #lead = el('strong', {}, this.#outcome);
  #why = el('span', {}, this.#rest);
  #before = el('p', { class: 'was', hidden: true });
  question = el('p', { class: 'question' });
  element = el('div', { class: 'sentence', part: 'sentence' });
  /** The headline alone, and with its explanation and small print. */
  headline = '';
  text = '';

  /** @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} edit @param {boolean} isPage */
  constructor(context, edit, isPage) {
    this.#context = context;
    this.#edit = edit;
    this.#isPage = isPage;
    this.element.append(this.question, el('p', { class: 'says' }, this.#lead, ' ', this.#why), this.#before);
    setAttribute(this.#lead, 'role', isPage ? 'heading' : null);
    setAttribute(this.#lead, 'aria-level', isPage ? 2 : null);
  }

  /** @param {Now} now @param {Now['said']['sentence']} sentence @param {string} [question] */
  update(now, { counts, lead, rest }, question = '') {
    const held = now.held === null || now.preview ? '' : now.describe(now.held);
    const control = (/** @type {string} */ field) => this.#control(field, now);
    const handle = now.controls === 'none' || now.preview ? undefined : control;
    setText(this.question, question);
    // An example in an article starts with its counts. The settings of an own scenario continue its headline.
    const parent = this.#isPage || now.report.settings.isOwn ? this.#why : this.#lead;
    if (this.#counts.parentNode !== parent) parent.prepend(this.#counts);
    // In spans of their own, words can wrap while a comma stays with its control.
    const settings = [...nodes(counts, handle), ' '].map((node) =>
      typeof node === 'string' ? el('span', {}, node) : node,
    );
    fill(this.#counts, counts.length > 0 ? settings : []);
    fill(this.#outcome, nodes(lead, handle));
    // Without controls, a button in the sentence is its text.
    const pieces = rest.map((piece) => (!handle && typeof piece !== 'string' && 'set' in piece ? piece.text : piece));
    fill(this.#rest, held === '' ? nodes(pieces, handle) : [held]);
    this.headline = plain(lead);
    this.text = [this.headline, held || plain(rest), now.preview ? '' : plain(now.said.assumed)]
      .filter(Boolean)
      .join(' ');
    this.#before.hidden = now.before === null;
    if (now.before !== null) fill(this.#before, [el('b', {}, now.words.text('before.title')), ' ', now.before]);
  }

  /** @template T @param {string} id @param {() => T} make @returns {T} */
  #kept(id, make) {
    if (!this.#controls.has(id)) this.#controls.set(id, make());
    return this.#controls.get(id);
  }

  /** @param {string} field @param {Now} now @param {{value: string | number, label: string, placeholder: string}} shown */
  #input(field, { draft, issue }, { value, label, placeholder }) {
    const text = this.#kept(`${field} input`, () => new TextField(field, this.#edit, this.#context.signal));
    text.update({ value: String(value), draft: draft(field), issue: issue(field), label });
    setAttribute(text.input, 'inputmode', typeof value === 'number' ? 'numeric' : null);
    setAttribute(text.input, 'placeholder', placeholder);
    text.input.removeAttribute('aria-describedby');
    return text.input;
  }

  /** The select for a topic's key format. @param {string} id @param {Now} now */
  #format(id, { report, words, draft }) {
    const { choices, signal } = this.#context;
    const [field, { name, format }] = [`${id}.format`, topicById(report, id)];
    const select = this.#kept(field, () => new Select(field, this.#edit, signal));
    select.offer(words.lang, () => [
      { title: '', options: choices.formats.map((id) => ({ id, text: words.text(`format.${id}`) })) },
    ]);
    const question = draft(field) === '' ? words.text('own.which.format') : '';
    select.update({ value: format, question, label: words.text('topic.formatOf', { topic: name }), issue: '' });
    return select.element;
  }

  /** The control for a link field; `null` leaves its value as text. @param {string} field @param {Now} now @returns {Node | null} */
  #control(field, now) {
    const { report, words, controls } = now;
    const { choices, signal } = this.#context;
    const [owner, setting] = field.split('.');
    if (setting === 'format') return this.#format(owner, now);
    if (setting === 'schema') {
      const { name: topic, schema } = topicById(report, owner);
      const label = words.text('topic.schemaOf', { topic });
      return this.#input(field, now, { value: schema, label, placeholder: words.text('own.which.schema') });
    }
    if (owner === 'redis') {
      const value = setting === 'a' ? report.settings.patternA : report.settings.patternB;
      const label = words.text('own.pattern.label', { n: setting === 'a' ? 1 : 2 });
      return this.#input(field, now, { value, label, placeholder: 'prefix:<key>' });
    }
    if (setting === 'client') {
      const select = this.#kept(field, () => new ClientSelect(owner, this.#context));
      select.show(now);
      return select.element;
    }
    if (field === 'plan.keys') {
      if (controls !== 'all') return null;
      const select = this.#kept(field, () => new Select(field, this.#edit, signal));
      select.offer(words.lang, () => [
        { title: '', options: KEY_SETS.map((id) => ({ id, text: words.text(`page.keySet.${id}`) })) },
      ]);
      select.update({
        value: KEY_SETS[report.plan?.stableKeys ? 0 : 1],
        label: words.text('plan.field.keys'),
        issue: '',
      });
      return select.element;
    }
    const { value, most, label } = countOf(field, now, choices);
    if (report.settings.isOwn || (controls === 'all' && report.settings.panel === 'plan')) {
      return this.#input(field, now, { value, label, placeholder: words.text('page.howMany') });
    }
    // Mapping has steppers right below.
    if (controls === 'all' && report.settings.panel === 'mapping') return el('b', {}, words.number(value));
    return this.#kept(field, () => new Scrub(field, this.#edit, signal)).update(value, most, label, words);
  }
}
