// A row with one control for each link field that the `controls` attribute lists.

import { COUNTS, countOf } from '../base/counts.js';
import { CONTROLS } from '../base/field-table.js';
import { effectiveFields } from '../base/form.js';
import { settingOf } from '../base/settings.js';
import { ClientSelect } from '../panels/client-select.js';
import { KeyParts } from '../panels/key-parts.js';
import { Choice, NumberField, Select, TextField, readDecimal, readWhole } from '../ui/controls.js';
import { el, setText } from '../ui/dom.js';
import { Segments } from './segments.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {import('../ui/controls.js').Edit} Edit */
/** `update` returns the control's caption. @typedef {{element: HTMLElement, update: (now: Now) => string}} Control */

/** @param {string} field @param {string[]} usual @param {Edit} edit @param {AbortSignal} signal */
function plainControl(field, usual, edit, signal) {
  const { kind } = CONTROLS[field];
  if (kind === 'menu') return new Select(field, edit, signal);
  if (usual.length > 0) return new Choice(field, usual, edit, signal);
  const readNumber = ['rate', 'capacity'].includes(field) ? readDecimal : readWhole;
  return new TextField(field, edit, signal, kind === 'number' ? readNumber : undefined);
}

/**
 * A field's usual control.
 * @param {string} field @param {Context} context @param {Edit} edit @param {string[]} usual its values, if it has only a few
 * @returns {Control}
 */
function controlOf(field, context, edit, usual) {
  const { choices, signal } = context;
  const state = (/** @type {Now} */ now) => ({ draft: now.draft(field), issue: now.issue(field) });
  if (field === 'yours') return keyInput(context, edit);
  if (field === 'redis.part') {
    const parts = new KeyParts(edit, signal);
    return { element: parts.element, update: (now) => (parts.update(now), now.words.text('page.groupBy')) };
  }
  if (COUNTS.includes(field)) {
    const count = new NumberField(field, edit, signal);
    const update = (/** @type {Now} */ now) => {
      const described = countOf(field, now);
      count.update({ ...described, ...state(now) });
      return described.caption;
    };
    return { element: count.stepper, update };
  }
  if (field.endsWith('.client')) {
    const select = new ClientSelect(field === 'a.client' ? 'a' : 'b', context);
    return { element: select.element, update: (now) => (select.show(now), select.element.ariaLabel ?? '') };
  }
  const control = plainControl(field, usual, edit, signal);
  const update = (/** @type {Now} */ now) => {
    const { caption: label, value, ids = [], name = String } = settingOf(field, now, choices);
    if (control instanceof Select) {
      const options = ids.map((id) => ({ id, text: name(id) }));
      const groups = () => (field === 'assignor' ? now.offers.assignors : [{ title: '', options }]);
      control.offer(`${now.words.lang} ${ids}`, groups);
    }
    if (control instanceof Choice) control.update(value, label, name);
    else control.update({ value, label, ...state(now) });
    return label;
  };
  return { element: control instanceof TextField ? control.input : control.element, update };
}

/** The reader's key. While the input is empty, the figure shows the author's. @param {Context} context @param {Edit} edit @returns {Control} */
function keyInput({ choices, signal }, edit) {
  /** @type {string | undefined} */
  let initial;
  const text = new TextField('yours', (field, key) => edit(field, key || (initial ?? '')), signal);
  const update = (/** @type {Now} */ now) => {
    const { caption, value } = settingOf('yours', now, choices);
    initial ??= value;
    text.input.placeholder = initial || now.words.text('figure.yours.hint');
    text.update({ value, label: caption, draft: undefined, issue: '' });
    return caption;
  };
  return { element: text.input, update };
}

/** @param {string} field @param {readonly string[]} values @param {Context} context @param {Edit} edit @returns {Control} */
function segmentsOf(field, values, { choices, signal }, edit) {
  const segments = new Segments(field, values, edit, signal);
  const update = (/** @type {Now} */ now) => {
    const { caption, value } = settingOf(field, now, choices);
    segments.update(value, COUNTS.includes(field) ? countOf(field, now).label : caption, (id) =>
      now.labels.value(field, id),
    );
    return caption;
  };
  return { element: segments.element, update };
}

/** The values that a field offers as segments, if any. @param {string} field @param {Now} now @returns {string[] | undefined} */
function valuesOf(field, { options, captioned, labels }) {
  const values = options[field] ?? (captioned ? labels.values(field) : []);
  return values.length > 0 ? values : undefined;
}

export class Fields {
  #context;
  #edit;
  /** @type {{element: HTMLElement, update: (now: Now) => void}[]} */
  #controls = [];
  #shown = '';
  element = el('div', { class: 'fields', hidden: true });

  /** @param {Context} context @param {Edit} edit */
  constructor(context, edit) {
    this.#context = context;
    this.#edit = edit;
  }

  /** @param {string} field @param {string[] | undefined} values @param {Now} first */
  #make(field, values, first) {
    const control = values
      ? segmentsOf(field, values, this.#context, this.#edit)
      : controlOf(field, this.#context, this.#edit, first.labels.values(field));
    const caption = el('span', { 'aria-hidden': 'true' });
    // The notice shows the issues, so there is no text for the control to refer to.
    for (const input of [control.element, ...control.element.children]) input.removeAttribute('aria-describedby');
    return {
      element: el('div', { 'data-control': field }, caption, control.element),
      update: (/** @type {Now} */ now) => {
        const label = control.update(now);
        const isOnlySetting = now.fields.every((other) => other === field || other === 'yours');
        setText(caption, (now.captioned && isOnlySetting && now.labels.control(field)) || label);
      },
    };
  }

  /** @param {Now} now @param {readonly string[]} listed */
  update(now, listed) {
    const fields = effectiveFields(listed, now.report);
    const values = fields.map((field) => valuesOf(field, now));
    const wanted = JSON.stringify([fields, values]);
    if (this.#shown !== wanted) {
      this.#controls = fields.map((field, index) => this.#make(field, values[index], now));
      this.element.replaceChildren(...this.#controls.map(({ element }) => element));
    }
    this.#shown = wanted;
    this.element.hidden = fields.length === 0;
    this.element.part.toggle('controls', fields.length > 0);
    for (const control of this.#controls) control.update(now);
  }
}
