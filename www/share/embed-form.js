// The embed dialog's choice of a figure's size and controls.

import { BETWEEN_NAMES, topicOf, withoutFields } from '../base/fields.js';
import { basicFields, formOf, offeredFields } from '../base/form.js';
import { settingOf } from '../base/settings.js';
import { Choice } from '../ui/controls.js';
import { el } from '../ui/dom.js';
import { OneControl, offeredControls, withOptions } from './embed-control.js';
import { captionedEmbed, controlChoices, enablingFields, playgroundEmbed } from './embed-idea.js';

/** About two lines on a phone. */
const MAX_TITLE_LENGTH = 80;

/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('./embed-idea.js').Embed} Embed */
/** @typedef {import('./share.js').Shown} Shown */
/** @typedef {import('../base/engine.js').Choices} Choices */

/**
 * A labelled row of buttons. Each value is worded by the message `PREFIX.VALUE`.
 * @param {Words} words @param {string} label a message ID @param {string[]} values @param {string} initial
 * @param {(value: string) => void} onChange @param {AbortSignal} signal
 */
export function choiceRow(words, label, values, initial, onChange, signal, prefix = 'embed') {
  const show = (/** @type {string} */ value) =>
    choice.update(value, words.text(label), (id) => words.text(`${prefix}.${id}`));
  const choose = (/** @type {string} */ _, /** @type {string} */ value) => {
    show(value);
    onChange(value);
  };
  const choice = new Choice(label, values, choose, signal);
  show(initial);
  return el('div', { class: 'embed-choice' }, el('b', {}, words.text(label)), choice.element);
}

/**
 * The controls of the other sizes: a level, or any fields.
 * @param {Shown} now @param {Choices} choices @param {import('../base/form.js').Form | null} pasted @param {() => void} onChange @param {AbortSignal} signal
 */
function severalControls(now, choices, pasted, onChange, signal) {
  const { report, words } = now;
  const listed = pasted?.fields ?? [];
  let level = listed.length > 0 ? 'custom' : pasted?.level === 'none' ? 'none' : 'basic';
  const selected = listed.length > 0 ? listed : basicFields(report);
  const boxes = [...new Set([...listed, ...offeredFields(report)])].map((value) =>
    el('input', { type: 'checkbox', value, checked: selected.includes(value) }),
  );
  const list = el(
    'div',
    { class: 'embed-fields', role: 'group', 'aria-label': words.text('embed.controls'), hidden: level !== 'custom' },
    ...boxes.map((box) => el('label', {}, box, settingOf(box.value, now, choices).caption)),
  );
  list.addEventListener('change', onChange);
  const setLevel = (/** @type {string} */ to) => {
    level = to;
    list.hidden = level !== 'custom';
    onChange();
  };
  const levels = choiceRow(words, 'embed.controls', ['basic', 'custom', 'none'], level, setLevel, signal);
  const fields = () => boxes.flatMap((box) => (box.checked ? [box.value] : []));
  return {
    element: el('div', {}, levels, list),
    value: () => (level === 'custom' ? withOptions(fields(), pasted) || 'none' : level),
  };
}

/** Replaces one value. Numbers that were in ascending or descending order stay in it. @param {string[]} values @param {string} old @param {string} current */
function replaced(values, old, current) {
  const sorted = (/** @type {string[]} */ list, /** @type {number} */ direction) =>
    [...list].sort((one, other) => (Number(one) - Number(other)) * direction);
  const direction = [1, -1].find((direction) => sorted(values, direction).join() === values.join());
  const next = values.map((value) => (value === old ? current : value));
  return direction && next.every((value) => Number.isFinite(Number(value))) ? sorted(next, direction) : next;
}

/**
 * An earlier figure's form, in whose lists the page's value replaces the one that was selected; `null` if its control no longer applies.
 * @param {import('../base/form.js').Form} form @param {Shown} pasted @param {Shown} now @param {Choices} choices
 */
function withPageValues(form, pasted, now, choices) {
  const [before, offered] = [pasted, now].map(({ report }) => controlChoices(report));
  if (form.fields.some((field) => before.includes(field) && !offered.includes(field))) return null;
  const options = Object.entries(form.options).map(([field, values]) => {
    const [old, current] = [pasted, now].map((one) =>
      settingOf(field, one, choices).value.replaceAll(BETWEEN_NAMES, '+'),
    );
    return [field, values.includes(current) ? values : replaced(values, old, current)];
  });
  return { ...form, options: Object.fromEntries(options) };
}

/**
 * The scenario of a captioned figure. If Load is about topic B, that becomes the first topic, since only the first can stand alone.
 * @param {import('./share.js').Sharing} stage @param {Shown} now @param {import('../base/form.js').Form | null} pasted @returns {Shown}
 */
function ofChartedTopic({ peek }, now, pasted) {
  const { settings, load, observed, link, linkComplete } = now.report;
  const isOfSecond = settings.panel === 'load' && load.of === 'b' && !observed?.shown && linkComplete;
  if (!isOfSecond || pasted?.fields.some((field) => topicOf(field) === 'b')) return now;
  return { ...now, ...peek(`${withoutFields(peek(`${link}&pair=b,a`).report.link, ['load.of'])}&topics=1`) };
}

/**
 * An image shows the page's scenario, and states the value of its preselected control.
 * @param {import('./share.js').Sharing} stage @param {Shown} now @param {Choices} choices @returns {Embed}
 */
function imageEmbed(stage, now, choices) {
  const basis = ofChartedTopic(stage, now, null);
  const keepsResult = (/** @type {string} */ field) => enablingFields(field, basis.report).length === 0;
  const control = offeredControls(stage, basis.report).find(keepsResult) ?? 'none';
  return { ...captionedEmbed(control, basis, choices), basis };
}

/**
 * The form's rows, and its figure or the message about what prevents it. It starts as the figure that was pasted or last chosen.
 * @param {import('./share.js').Sharing} stage @param {Shown} now @param {import('./embed-choices.js').EmbedChoices} kept @param {Choices} choices @param {() => void} onChange @param {AbortSignal} signal
 */
export function embedForm(stage, now, kept, choices, onChange, signal) {
  const { panel } = now.report.settings;
  const figure = kept.figures.get(panel);
  const first = figure?.controls === 'playground' ? 'playground' : (figure?.size ?? 'captioned');
  // Compact and Standard are offered only for a figure that has that size. Their static chart is the page's.
  const offered = [
    ...new Set(['captioned', 'playground', ...(panel === stage.shown().report.settings.panel ? [first] : [])]),
  ];
  let size = [kept.size ?? first, first].find((one) => offered.includes(one)) ?? 'captioned';
  const form = figure && formOf({ controls: figure.controls, isCompact: first !== 'standard', isStatic: false });
  const pasted =
    form && figure.link ? withPageValues(form, { ...now, ...stage.peek(figure.link) }, now, choices) : (form ?? null);
  const captioned = first === 'captioned' ? pasted : null;
  // An untouched form is no draft, so the next scenario gets its own best control.
  let isEdited = false;
  let validControls = figure?.controls ?? '';
  const edit = () => {
    isEdited = true;
    onChange();
  };
  const one = new OneControl(stage, ofChartedTopic(stage, now, captioned), choices, captioned, kept, edit);
  const several = severalControls(now, choices, first === 'captioned' ? null : pasted, onChange, signal);
  const heading = el('input', { type: 'text', maxlength: MAX_TITLE_LENGTH, autocomplete: 'off' });
  heading.value = figure?.heading ?? '';
  heading.addEventListener('input', edit);
  const title = el('label', { class: 'embed-values' }, el('b', {}, now.words.text('embed.heading')), heading);
  /** @param {Embed | string} embed */
  const titled = (embed) =>
    typeof embed === 'string' || heading.value.trim() === ''
      ? embed
      : { ...embed, attributes: { ...embed.attributes, heading: heading.value.trim() } };
  const isImage = () => kept.place === 'images';
  /** @returns {Promise<Embed | string>} */
  async function chosen() {
    showRows();
    if (size === 'captioned' || isImage()) {
      const embed = await one.embed();
      if (typeof embed !== 'string') validControls = embed.attributes.controls ?? '';
      const { link } = now.report;
      if (isEdited)
        kept.figures.set(panel, { size: 'captioned', controls: validControls, heading: heading.value, link });
      return titled(isImage() ? imageEmbed(stage, now, choices) : embed);
    }
    if (size === 'playground') return playgroundEmbed(now.report);
    const controls = several.value();
    // The default is left out: `none` for a compact figure, and `basic` otherwise.
    const isDefault = controls === (size === 'compact' ? 'none' : 'basic');
    return { attributes: { ...(size === 'compact' && { compact: '' }), ...(!isDefault && { controls }) }, fields: [] };
  }
  const hint = el('p', { class: 'hint' }, now.words.text('embed.playgroundHint'));
  const showRows = () => {
    title.hidden = size !== 'captioned' && !isImage();
    one.element.hidden = size !== 'captioned';
    several.element.hidden = size === 'captioned' || size === 'playground';
    hint.hidden = size !== 'playground';
  };
  const setSize = (/** @type {string} */ to) => {
    size = kept.size = to;
    onChange();
  };
  const sizes = choiceRow(now.words, 'embed.size', offered, size, setSize, signal);
  return {
    title,
    rows: [sizes, hint, one.element, several.element],
    chosen,
    isPlayground: () => size === 'playground' && !isImage(),
  };
}
