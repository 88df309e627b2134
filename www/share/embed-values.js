// The embed dialog's editor for the values that a figure's control lists.

import { CONTROLS } from '../base/field-table.js';
import { settingOf } from '../base/settings.js';
import { freshId } from '../ui/controls.js';
import { el, exactField } from '../ui/dom.js';
import { MAX_STATES } from './embed-idea.js';
import { numbersIn } from './embed-numbers.js';

/** @typedef {import('./share.js').Shown} Shown */
/** @typedef {import('../base/engine.js').Choices} Choices */
/** @typedef {{title: string, options: {id: string, text: string}[]}} Group */
/**
 * @typedef {object} Editor
 * @property {HTMLElement[]} inputs empty for a control whose values are fixed
 * @property {() => string[] | string} values or the message about what cannot be read
 */

/** @param {string} field @param {Shown} now @param {Choices} choices @returns {Group[]} */
function groupsOf(field, now, choices) {
  const { offers, report } = now;
  if (field === 'assignor') return offers.assignors;
  if (field.endsWith('.client')) return offers.clients;
  const { ids = [], name = String } = settingOf(field, now, choices);
  const offered = field.endsWith('.key') ? (report.settings.candidates ?? report.settings.columns) : ids;
  return [{ title: '', options: offered.map((id) => ({ id, text: name(id) })) }];
}

/** @param {string[]} initial @param {Shown} now @returns {Editor} */
function numbers(initial, { words }) {
  const initialText = initial.join(', ');
  const input = exactField('input', { 'aria-label': words.text('embed.values'), value: initialText });
  const values = () => {
    // These are written as in a link, whatever the language.
    if (input.value === initialText) return initial;
    const read = numbersIn(input.value, words.lang);
    return 'values' in read ? read.values : words.text('embed.ambiguous', { value: read.ambiguous });
  };
  return { inputs: [input], values };
}

/** A menu for each value, and one more to add another. @param {string} field @param {string[]} initial @param {Shown} now @param {Choices} choices @returns {Editor} */
function menus(field, initial, now, choices) {
  const { words, labels } = now;
  const groups = groupsOf(field, now, choices);
  const offered = groups.flatMap(({ options }) => options.map(({ id }) => id));
  const others = initial.filter((id) => !offered.includes(id)).map((id) => ({ id, text: labels.value(field, id) }));
  const length = Math.min(offered.length + others.length, MAX_STATES);
  const selects = Array.from({ length }, (_, index) => {
    const select = el('select', { 'aria-label': words.text('embed.value', { n: index + 1 }) });
    select.append(el('option', { value: '' }, words.text('embed.noValue')));
    for (const { title, options } of [{ title: '', options: others }, ...groups]) {
      const made = options.map(({ id, text }) => el('option', { value: id }, text));
      select.append(...(title && made.length > 1 ? [el('optgroup', { label: title }, ...made)] : made));
    }
    select.value = initial[index] ?? '';
    select.hidden = index > initial.length;
    select.addEventListener('input', () => selects[index + 1]?.removeAttribute('hidden'));
    return select;
  });
  return { inputs: selects, values: () => selects.map(({ value }) => value).filter(Boolean) };
}

/** @param {string} field @param {string[]} initial @param {Shown} now @param {Choices} choices */
export function valuesEditor(field, initial, now, choices) {
  const { words } = now;
  const kind = CONTROLS[field]?.kind;
  /** @type {Editor} */
  let editor = { inputs: [], values: () => initial };
  if (kind === 'stepper' || kind === 'number') editor = numbers(initial, now);
  else if (kind === 'menu' && field !== 'redis.part') editor = menus(field, initial, now, choices);
  const title = el('b', { id: freshId() }, words.text('embed.values'));
  const hint = words.text(field.endsWith('.key') ? 'embed.columnsHint' : 'embed.valuesHint', { n: MAX_STATES });
  const element = el(
    'div',
    { class: 'embed-values', role: 'group', 'aria-labelledby': title.id, hidden: editor.inputs.length === 0 },
    title,
    ...editor.inputs,
    el('p', { class: 'hint' }, hint),
  );
  const values = () => {
    const read = editor.values();
    return typeof read === 'string' ? read : [...new Set(read)];
  };
  return { element, values };
}
