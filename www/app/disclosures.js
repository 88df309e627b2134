// The row below the chart: its legend, and the buttons that open the checks, a comparison and the table beneath it.

import { valueOf } from '../base/fields.js';
import { freshId } from '../ui/controls.js';
import { el, patch, setAttribute, setText, sign } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { checks, checksLabel } from './checks.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {'checks' | 'more' | 'table'} Id */

const IDS = /** @type {const} */ (['checks', 'more', 'table']);
/** The panels that have more to compare than their chart shows. */
const COMPARING = ['alignment', 'load', 'consumers', 'plan', 'change', 'lag', 'redis'];

/** @param {Now} now */
function hasMore({ report: { settings, observed, missing, redis }, said }) {
  if (settings.panel === 'redis') return redis.command.text !== '';
  if (observed?.shown || missing.length > 0 || said.charts.length === 0) return false;
  return ['alignment', 'change'].includes(settings.panel) ? said.charts.length > 1 : COMPARING.includes(settings.panel);
}

/** Whether one key is at hand, whose computation Trace can show. @param {Now} now */
function canTrace({ report: { settings, keys, missing, observed, link, trace } }) {
  if (missing.length > 0 || observed?.shown) return false;
  // A typed command has keys of its own.
  if (settings.panel === 'redis') return trace !== null && valueOf(link, 'redis.command') === '';
  return (
    ['mapping', 'alignment', 'load', 'consumers'].includes(settings.panel) &&
    (settings.pin !== null || keys.distinct === 1)
  );
}

export class Disclosures {
  #buttons;
  #trace;
  #details;
  #onOpen;
  /** The view that Trace must switch to, to explain the open panel; empty if it already does. */
  #traceView = '';
  /** What the user opened. It stays open in every panel that has it. @type {Id | null} */
  #chosen = null;
  /** What is open now. @type {Id | null} */
  open = null;
  panes = { checks: el('div'), more: el('div'), table: el('div') };

  /**
   * @param {import('../element/controller.js').Context} context
   * @param {HTMLElement} legend
   * @param {() => void} onOpen renders what has been opened
   * @param {(panel: string) => void} openPanel
   */
  constructor({ actions, signal }, legend, onOpen, openPanel) {
    this.#onOpen = onOpen;
    this.#buttons = IDS.map((id) => {
      const pane = Object.assign(this.panes[id], { id: freshId(), className: 'pane', hidden: true });
      const toggle = button('disclosure', id, () => this.show(this.open === id ? null : id), signal);
      setAttribute(toggle, 'aria-controls', pane.id);
      return toggle;
    });
    const openTrace = () => {
      if (this.#traceView) actions.edit('trace.view', this.#traceView);
      openPanel('trace');
    };
    this.#trace = button('link under', 'trace', openTrace, signal);
    const unfold = () => setAttribute(this.#details, 'aria-expanded', String(this.#details.ariaExpanded !== 'true'));
    this.#details = button('disclosure details', 'details', unfold, signal);
    setAttribute(this.#details, 'aria-expanded', 'false');
    const buttons = el('div', { class: 'disclosures' }, this.#trace, ...this.#buttons);
    this.row = el('div', { class: 'under-chart' }, legend, this.#details, buttons);
    this.element = el('div', { class: 'panes' }, ...Object.values(this.panes));
  }

  /** @param {Id | null} id */
  show(id) {
    this.#chosen = id;
    this.#onOpen();
    if (id) this.panes[id].scrollIntoView({ block: 'nearest' });
  }

  /** @param {Now} now */
  update(now) {
    const { report, said, words, preview } = now;
    const labels = {
      checks: checksLabel(now),
      more: hasMore(now) ? [words.text(`page.more.${report.settings.panel}`)] : null,
      table: said.tables.length + said.notes.length > 0 ? [words.text('table.title')] : null,
    };
    this.open = this.#chosen && labels[this.#chosen] && !preview ? this.#chosen : null;
    for (const [index, id] of IDS.entries()) {
      const [toggle, label] = [this.#buttons[index], labels[id]];
      toggle.hidden = !label || preview !== null;
      patch(toggle, [sign('right'), ...(label ?? [])]);
      setAttribute(toggle, 'aria-expanded', String(this.open === id));
      this.panes[id].hidden = this.open !== id;
    }
    const view = report.settings.panel === 'redis' ? 'slot' : 'hash';
    this.#traceView = view === (valueOf(report.link, 'trace.view') || 'hash') ? '' : view;
    setText(this.#trace, words.text('page.trace'));
    this.#trace.hidden = !canTrace(now) || preview !== null;
    patch(this.#details, [sign('right'), words.text('page.details')]);
    this.#details.hidden = this.#buttons.every(({ hidden }) => hidden);
    if (this.open === 'checks') patch(this.panes.checks, checks(now));
  }
}
