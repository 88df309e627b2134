// The embed dialog's choice of a figure's size and controls.

import { COUNTS, countOf } from '../base/counts.js';
import { basicFields, offeredFields } from '../base/form.js';
import { settingOf } from '../base/settings.js';
import { Choice, freshId } from '../ui/controls.js';
import { el } from '../ui/dom.js';
import { captionedEmbed, controlChoices } from './embed-idea.js';

/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('./embed-idea.js').Embed} Embed */
/** @typedef {import('./share.js').Shown} Shown */
/** @typedef {import('../base/engine.js').Choices} Choices */

/**
 * A labelled row of buttons. Each value is worded by the message `embed.VALUE`.
 * @param {Words} words @param {string} label a message ID @param {string[]} values @param {string} initial
 * @param {(value: string) => void} onChange @param {AbortSignal} signal
 */
export function choiceRow(words, label, values, initial, onChange, signal) {
  const show = (/** @type {string} */ value) =>
    choice.update(value, words.text(label), (id) => words.text(`embed.${id}`));
  const choose = (/** @type {string} */ _, /** @type {string} */ value) => {
    show(value);
    onChange(value);
  };
  const choice = new Choice(label, values, choose, signal);
  show(initial);
  return el('div', { class: 'embed-choice' }, el('b', {}, words.text(label)), choice.element);
}

/** Radio buttons for the one control of a captioned figure. @param {Shown} now @param {Choices} choices @param {() => void} onChange */
function oneControl(now, choices, onChange) {
  const { report, words } = now;
  const name = freshId();
  const radios = controlChoices(report).map((value, index) =>
    el('input', { type: 'radio', name, value, checked: index === 0 }),
  );
  const labelOf = (/** @type {string} */ field) => {
    if (field === 'none') return words.text('embed.none');
    if (field === 'yours') return words.text('embed.yours');
    return COUNTS.includes(field) ? countOf(field, now).label : settingOf(field, now, choices).caption;
  };
  const group = el(
    'div',
    { class: 'embed-fields', role: 'radiogroup', 'aria-labelledby': name },
    el('b', { id: name }, words.text('embed.control')),
    ...radios.map((radio) => el('label', {}, radio, labelOf(radio.value))),
  );
  // Without a form, Chromium keeps removed radio buttons in the shadow root's group, and with them the whole dialog.
  const element = el('form', {}, group);
  element.addEventListener('submit', (event) => event.preventDefault());
  element.addEventListener('change', onChange);
  return { element, value: () => radios.find(({ checked }) => checked)?.value ?? 'none' };
}

/** The controls of the other sizes: a level, or any fields. @param {Shown} now @param {Choices} choices @param {() => void} onChange @param {AbortSignal} signal */
function severalControls(now, choices, onChange, signal) {
  const { report, words } = now;
  let level = 'basic';
  const boxes = offeredFields(report).map((value) =>
    el('input', { type: 'checkbox', value, checked: basicFields(report).includes(value) }),
  );
  const list = el(
    'div',
    { class: 'embed-fields', role: 'group', 'aria-label': words.text('embed.controls'), hidden: true },
    ...boxes.map((box) => el('label', {}, box, settingOf(box.value, now, choices).caption)),
  );
  list.addEventListener('change', onChange);
  const setLevel = (/** @type {string} */ to) => {
    level = to;
    list.hidden = level !== 'custom';
    onChange();
  };
  const levels = choiceRow(words, 'embed.controls', ['basic', 'custom', 'none'], level, setLevel, signal);
  const fields = () => boxes.flatMap((box) => (box.checked ? [box.value] : [])).join(' ');
  return {
    element: el('div', { hidden: true }, levels, list),
    value: () => (level === 'custom' ? fields() || 'none' : level),
  };
}

/**
 * The form's rows, and the figure that it starts with.
 * @param {Shown} now @param {Choices} choices @param {(embed: Embed) => void} onChange @param {AbortSignal} signal
 */
export function embedForm(now, choices, onChange, signal) {
  let size = 'captioned';
  const change = () => onChange(chosen());
  const one = oneControl(now, choices, change);
  const several = severalControls(now, choices, change, signal);
  /** @returns {Embed} */
  function chosen() {
    if (size === 'captioned') return captionedEmbed(one.value(), now.report, choices);
    const controls = several.value();
    // The default is left out: `none` for a compact figure, and `basic` otherwise.
    const isDefault = controls === (size === 'compact' ? 'none' : 'basic');
    return { attributes: { ...(size === 'compact' && { compact: '' }), ...(!isDefault && { controls }) }, fields: [] };
  }
  const setSize = (/** @type {string} */ to) => {
    size = to;
    one.element.hidden = size !== 'captioned';
    several.element.hidden = size === 'captioned';
    change();
  };
  const sizes = choiceRow(now.words, 'embed.size', ['captioned', 'compact', 'standard'], size, setSize, signal);
  return { rows: [sizes, one.element, several.element], initial: chosen() };
}
