// The controls above the plan and lag charts, and the results below them.

import { asAssumed } from '../base/origin.js';
import { Count } from '../panels/count.js';
import { KeyedBy } from '../panels/keyed-by.js';
import { Choice, NumberField, Select, TextField, freshId, readDecimal } from '../ui/controls.js';
import { el, patch, setAttribute, setText } from '../ui/dom.js';
import { blocks, nodes } from '../ui/said.js';
import { LagPlayback } from './lag-playback.js';

/** @typedef {import('../element/now.js').Now} Now */

const RATES = /** @type {const} */ (['rate', 'capacity']);

/** A control with a visible label. The control carries its own accessible name. @param {...Node} controls */
function labelled(...controls) {
  const label = el('span', { 'aria-hidden': 'true' });
  const element = el('div', { class: 'row' }, label, ...controls);
  const show = (/** @type {string} */ text, isShown = true) => {
    setText(label, text);
    element.hidden = !isShown;
    return text;
  };
  return { element, show };
}

/** A table whose rows become cards on a phone. @param {import('../base/engine.js').Table} table */
function resultTable({ id, caption, columns, rows }) {
  const heads = columns.map(({ head, isNumber }) => el('th', { scope: 'col', 'data-number': isNumber }, head));
  const body = rows.map(({ cells, mark }) => {
    const row = columns.map(({ id: column, head, isNumber }, index) =>
      index === 0
        ? el('th', { scope: 'row' }, ...nodes(cells[0]))
        : el('td', { 'data-name': column, 'data-label': head, 'data-number': isNumber }, ...nodes(cells[index])),
    );
    return el('tr', { 'data-best': mark !== '' }, ...row);
  });
  const title = el('caption', { class: 'hidden' }, ...nodes(caption));
  return el('table', { 'data-result': id }, title, el('thead', {}, el('tr', {}, ...heads)), el('tbody', {}, ...body));
}

export class Planner {
  #choices;
  #hasSteps = false;
  #bar;
  /** What tells screen readers that a rate is assumed. */
  #hints = { rate: el('span', { id: freshId(), hidden: true }), capacity: el('span', { id: freshId(), hidden: true }) };
  /** Where the rates are in Lag, in the full page. @type {HTMLElement | null} */
  #ratesRow = null;

  /**
   * @param {import('./host.js').PlanHost} host
   * @param {import('../base/engine.js').Choices} choices
   * @param {() => void} redraw
   * @param {AbortSignal} signal
   */
  constructor({ edit, controls, rates, playback, results, fold }, choices, redraw, signal) {
    this.#choices = choices;
    /** A new size starts a new group, without the joins and leaves of the old one. @type {typeof edit} */
    const resize = (field, text) => {
      if (this.#hasSteps) edit('steps', '');
      edit(field, text);
    };
    this.of = new Choice('change.of', ['a', 'b'], edit, signal);
    this.topic = new Choice('plan.topic', ['existing', 'new'], edit, signal);
    this.keys = new Choice('plan.keys', ['stable', 'changing'], edit, signal);
    this.count = new NumberField('change', edit, signal);
    this.consumers = new Count('members', resize, signal);
    this.assignor = new Select('assignor', edit, signal);
    this.rate = new TextField('rate', edit, signal, readDecimal);
    this.capacity = new TextField('capacity', edit, signal, readDecimal);
    this.keyed = { a: new KeyedBy('a', edit, signal), b: new KeyedBy('b', edit, signal) };
    this.play = el('button', { type: 'button', class: 'plain', 'data-act': 'play-lag' });
    this.rows = {
      count: labelled(this.count.stepper),
      consumers: labelled(this.consumers.stepper),
      rate: labelled(this.rate.input),
      capacity: labelled(this.capacity.input),
      assignor: labelled(this.assignor.element),
      keys: labelled(this.keys.element),
      a: labelled(this.keyed.a.column.element, this.keyed.a.salted, ...this.keyed.a.issues),
      b: labelled(this.keyed.b.column.element, this.keyed.b.salted, ...this.keyed.b.issues),
      topic: labelled(this.of.element, this.topic.element),
      play: labelled(this.play),
    };
    const issues = [this.count, this.consumers, this.assignor, this.rate, this.capacity].map(({ issue }) => issue);
    const rows = Object.values(this.rows).map(({ element }) => element);
    const [count, consumers, rate, capacity, ...others] = rows;
    const parts = fold ? [count, consumers, rate, capacity, fold(others)] : rows;
    this.#bar = el('div', { class: 'groupbar' }, ...parts, ...issues.map(({ element }) => element));
    controls.replaceChildren(this.#bar);
    if (fold) this.#ratesRow = rates;
    for (const field of RATES) {
      const [{ input, issue }, hint] = [this[field], this.#hints[field]];
      input.after(hint);
      setAttribute(input, 'aria-describedby', `${issue.element.id} ${hint.id}`);
      setAttribute(input, 'enterkeyhint', 'done');
      const confirm = (/** @type {KeyboardEvent} */ { key }) =>
        key === 'Enter' && input.value === '' && 'assumed' in input.dataset && edit(field, input.placeholder);
      input.addEventListener('keydown', confirm, { signal });
    }

    this.results = results;
    this.player = new LagPlayback(playback.parentElement ?? playback, edit, redraw, signal);
    playback.append(this.player.element);
    const play = () => {
      this.player.playOnOpen();
      edit('panel', 'lag');
    };
    this.play.addEventListener('click', play, { signal });
  }

  /** @param {Now} now @param {(field: string) => string} issue */
  update(now, issue) {
    const { report, said, table, can } = now;
    this.player.update(now);
    if (!report.plan) return;
    this.#updateControls(now, report.plan, issue);
    const ids =
      report.settings.panel === 'plan' && can.tools && report.missing.length === 0
        ? ['plan-comparison', 'plan-options']
        : [];
    const tables = ids.flatMap((id) => table(id) ?? []).filter(({ rows }) => rows.length > 0);
    const assumptions = blocks(said.notes.find(({ id }) => id === 'plan')?.body ?? []);
    patch(this.results, [...tables.map(resultTable), el('div', { class: 'assumptions' }, ...assumptions)]);
  }

  /** @param {boolean} isLag */
  #placeRates(isLag) {
    const [row, rates] = [this.#ratesRow, RATES.map((field) => this.rows[field].element)];
    const issues = RATES.map((field) => this[field].issue.element);
    if (!row) return;
    row.hidden = !isLag;
    if (isLag === row.hasChildNodes()) return;
    if (isLag) return row.replaceChildren(el('div', { class: 'groupbar' }, ...rates, ...issues));
    this.rows.consumers.element.after(...rates);
    this.#bar.append(...issues);
    row.replaceChildren();
  }

  /** @param {Now} now @param {NonNullable<Now['report']['plan']>} plan @param {(field: string) => string} issue */
  #updateControls({ report, words, draft, offers, can }, plan, issue) {
    const { rows } = this;
    const { settings } = report;
    const isLag = settings.panel === 'lag';
    const word = (/** @type {string} */ id) => words.text(`plan.field.${id}`);
    const state = (/** @type {string} */ field) => ({ draft: draft(field), issue: issue(field) });
    const topic = { topic: settings[plan.of].name };
    this.#hasSteps = settings.steps !== '';

    this.of.element.hidden = settings.topics === 1;
    this.of.update(plan.of, words.text('change.ofLabel'), (id) => id.toUpperCase());
    this.topic.update(plan.current ? 'existing' : 'new', rows.topic.show(word('topic'), !isLag), word);
    this.keys.update(plan.stableKeys ? 'stable' : 'changing', rows.keys.show(word('keys'), !isLag), word);
    this.count.update({
      ...state('change'),
      value: (plan.selected ?? plan.current ?? plan.recommended).count,
      most: this.#choices.maxPartitions,
      label: rows.count.show(word('partitions'), isLag),
      fewer: words.text('topic.fewer', topic),
      more: words.text('topic.more', topic),
    });
    rows.consumers.show(word('consumers'));
    this.consumers.show({ report, words, draft, issue });
    rows.assignor.show(words.text('consumers.assignor'), !isLag);
    this.assignor.offer(words.lang, () => offers.assignors);
    this.assignor.update({
      ...state('assignor'),
      value: settings.assignor,
      assumed: asAssumed({ report, words }, 'assignor', offers.assignorNames.get(settings.assignor)?.title ?? ''),
      label: words.text('consumers.assignorLabel'),
    });
    for (const side of /** @type {const} */ (['a', 'b'])) {
      rows[side].show(settings.columns.length > 1 ? word('key') : '', isLag && side === plan.of);
      this.keyed[side].update(report, words, draft, issue);
    }
    this.#placeRates(isLag);
    for (const field of RATES) {
      const [{ input }, value] = [this[field], String(plan[field] ?? '')];
      const isAssumed = report.assumedRates?.includes(field) ?? false;
      const isBrief = this.#ratesRow !== null && !isLag;
      rows[field].show(word(isBrief ? `${field}Short` : field));
      this[field].update({ ...state(field), value: isAssumed ? '' : value, label: word(field) });
      setAttribute(input, 'inputmode', 'decimal');
      // As a placeholder, an assumed value is not in the way of typing.
      setAttribute(input, 'placeholder', isAssumed ? value : isLag ? null : word(isBrief ? 'perSecond' : 'optional'));
      setAttribute(input, 'data-assumed', isAssumed);
      if (isAssumed || isBrief) setAttribute(input, 'title', isAssumed ? words.text('plan.assumedRate') : word(field));
      setText(this.#hints[field], isAssumed ? input.title : '');
    }
    setText(this.play, words.text('plan.play'));
    rows.play.show('', !isLag && can.tools && plan.capacityShare !== null);
  }
}
