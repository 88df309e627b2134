// The key families of the Redis tab: those that get a tag, beside their rows of the chart or above it, and those left alone.
// The list lies over the slot chart, which draws each family in the lane that the list measures. Without lanes, as in an
// export, the chart labels the rows itself.

import { hasField } from '../base/fields.js';
import { partLabel } from '../panels/key-parts.js';
import { el, patch, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { nodes } from '../ui/said.js';
import { RedisFamily } from './redis-family.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').TaggingReport} Tagging */

/** Further families are folded, unless the chart has a row for them. */
const UNFOLDED = 3;

/** Moves elements only if their order has changed, since that takes their focus. @param {Element} holder @param {Element[]} children */
function arrange(holder, children) {
  const isSame = holder.childElementCount === children.length && children.every((it, i) => holder.children[i] === it);
  if (!isSame) holder.replaceChildren(...children);
}

/** A list of families, of which the last are behind a disclosure. */
class FoldedList {
  #summary = el('summary');
  #rest = el('ul');
  first = el('ul');
  fold = el('details', {}, this.#summary, this.#rest);

  /** @param {RedisFamily[]} families @param {number} unfolded @param {Now['words']} words */
  update(families, unfolded, words) {
    const items = families.map(({ element }) => element);
    const n = items.length - unfolded;
    arrange(this.first, items.slice(0, unfolded));
    arrange(this.#rest, items.slice(unfolded));
    this.fold.hidden = n <= 0;
    setText(this.#summary, words.text('page.families.more', { n }, n));
  }
}

export class RedisFamilies {
  #context;
  /** By template, without braces: a family keeps its row when it gets another tag. @type {Map<string, RedisFamily>} */
  #families = new Map();
  /** The families that have a row in the chart. @type {RedisFamily[]} */
  #charted = [];
  #tagged = new FoldedList();
  #alone = new FoldedList();
  #title = el('h2', { tabindex: -1 });
  #hint = el('span');
  #back;
  #bars = el('div', { class: 'above' });
  #aloneTitle = el('h2', { tabindex: -1 });
  #aloneSection = el('section', { class: 'alone' }, this.#aloneTitle, this.#alone.first, this.#alone.fold);
  #unlisted = el('p');
  /** Precedes the chart, or covers it if the chart has a row for each family. */
  element = el('section', { class: 'families', hidden: true });
  /** Follows the chart. */
  rest = el(
    'div',
    { class: 'families following', hidden: true },
    this.#tagged.fold,
    this.#aloneSection,
    this.#unlisted,
  );

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    const { actions, signal } = (this.#context = context);
    this.#back = button('link under', 'use-families', () => actions.edit('redis.part', ''), signal);
    this.element.append(this.#bars, el('header', {}, this.#title, this.#hint, this.#back), this.#tagged.first);
  }

  get hasLanes() {
    return this.#charted.length > 0;
  }

  /** Where the chart is to draw the families' rows. @param {HTMLCanvasElement} canvas */
  lanes(canvas) {
    if (!this.hasLanes) return {};
    const origin = canvas.getBoundingClientRect();
    const scale = canvas.offsetWidth / origin.width;
    const boxOf = (/** @type {Element} */ element) => {
      const { left, top, bottom } = element.getBoundingClientRect();
      return [left - origin.left, top - origin.top, bottom - origin.top].map((length) => Math.round(length * scale));
    };
    const boxes = this.#charted.map(({ lane }) => boxOf(lane));
    return { corner: [boxes[0][0], boxOf(this.#bars)[2]], lanes: boxes.map(([, top, bottom]) => [top, bottom]) };
  }

  /** @param {string | undefined} families the new value of the link field, if it changes */
  #choose(families) {
    const { edit } = this.#context.actions;
    if (families !== undefined) edit('redis.families', families);
    edit('redis.tags', 'on');
  }

  /** Runs a change that may move or remove the focused control. @param {() => void} change */
  #keepingFocus(change) {
    /** @type {HTMLElement | null} */
    const focused = this.element.querySelector(':focus') ?? this.rest.querySelector(':focus');
    change();
    if (!focused || focused.matches(':focus')) return;
    focused.closest('details')?.setAttribute('open', '');
    [focused, this.#title, this.#aloneTitle].find((one) => one.offsetParent)?.focus();
  }

  /**
   * On a phone, whatever is not part of the chart follows its legend.
   * @param {Element} chart the holder of the chart @param {Element} charts @param {Element | null} further `null` on a wide screen
   */
  place(chart, charts, further) {
    const holder = this.hasLanes ? chart : (further ?? chart);
    const restHolder = further ?? charts.parentNode;
    if (this.element.parentNode === holder && this.rest.parentNode === restHolder) return;
    this.#keepingFocus(() => {
      if (further) further.prepend(this.rest);
      else charts.after(this.rest);
      holder.prepend(this.element);
    });
  }

  /** @param {Now} now */
  update(now) {
    const { report, said, preview } = now;
    const isShown = said.charts[0]?.id === 'slots' && !report.observed?.shown && !preview && !now.chartsCommand;
    const tagging = isShown ? report.redis.tagging : null;
    if (tagging) return this.#keepingFocus(() => this.#show(tagging, now));
    this.element.hidden = this.rest.hidden = true;
    this.#charted = [];
    this.element.removeAttribute('data-lanes');
  }

  /** @param {Tagging} tagging @param {Now} now */
  #show(tagging, now) {
    const { report, words } = now;
    const families = this.#updateFamilies(tagging, now);
    const tagged = families.filter((_, index) => tagging.families[index].state !== 'alone');
    const alone = families.slice(tagged.length);
    const hasOnePart = hasField(report.link, ['redis.part']);
    this.#charted = tagged.slice(0, this.#context.charts.familyRows);
    this.#tagged.update(tagged, this.#charted.length || UNFOLDED, words);
    this.#alone.update(alone, UNFOLDED, words);
    setAttribute(this.element, 'data-lanes', this.hasLanes);
    this.element.hidden = tagged.length === 0 && !hasOnePart;
    this.#aloneSection.hidden = alone.length === 0;
    this.#unlisted.hidden = tagging.moreFamilies === 0;
    this.rest.hidden = [...this.rest.children].every((child) => child.hasAttribute('hidden'));
    this.#back.hidden = !hasOnePart;
    setText(this.#title, words.text(hasOnePart ? 'page.families.onePart' : 'page.families'));
    patch(this.#hint, [hasOnePart ? keyWithPart(tagging) : words.text('page.families.hint')]);
    setText(this.#back, words.text('page.families.use'));
    setText(this.#aloneTitle, words.text('page.families.alone'));
    setText(this.#unlisted, words.text('page.families.unlisted', { n: tagging.moreFamilies }, tagging.moreFamilies));
  }

  /** A view for each of the report's families, in their order. @param {Tagging} tagging @param {Now} now */
  #updateFamilies({ families: rows, isOn, renamed }, { table, words }) {
    const said = table('redis-families');
    const noteColumn = said?.columns.findIndex(({ id }) => id === 'note') ?? -1;
    const previous = this.#families;
    this.#families = new Map();
    return rows.map((row, index) => {
      const bare = row.template.replace(/[{}]/g, '');
      const id = this.#families.has(bare) ? `${bare} ${index}` : bare;
      const family = previous.get(id) ?? new RedisFamily((value) => this.#choose(value), this.#context.signal);
      const note = nodes(said?.rows[index]?.cells[noteColumn] ?? []);
      // Existing tags stay while the switch is off, unless it removes them.
      family.update(row, { note, isOn: isOn || (row.state === 'alone' && renamed === 0), words });
      this.#families.set(id, family);
      return family;
    });
  }
}

/** An example key, with the part that a link has chosen for all keys. @param {Tagging} tagging */
function keyWithPart({ parts, part, isOn }) {
  const pieces = parts.flatMap(({ id, separator, text }) => [
    separator,
    id === part ? el('b', {}, partLabel(text, isOn)) : partLabel(text, false),
  ]);
  return el('bdi', { class: 'key' }, ...pieces);
}
