// The fix: one line with its main risk, and in a preview its command, all its risks, and Apply and Back.

import { commandNode } from '../ui/command.js';
import { copyInto } from '../ui/controls.js';
import { el, patch, setAttribute, sign } from '../ui/dom.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {Now['said']['verdict']['fixes'][number]} Fix */

/** @param {string} act @param {string} text @param {Record<string, string>} [attributes] */
const button = (act, text, attributes = {}) =>
  el('button', { type: 'button', class: 'plain', 'data-act': act, ...attributes }, text);

/** A command with its Copy button, or the instructions if there is no command. @param {Fix} fix @param {Now['words']} words */
function instructions({ command, isLine }, words) {
  if (!isLine) return el('p', { class: 'how' }, command);
  const copy = button('copy', words.text('fix.copyButton'), { 'aria-label': words.text('fix.copy') });
  return el('div', { class: 'line' }, commandNode(command), copy);
}

export class FixBar {
  #actions;
  #refocus;
  #openPanel;
  /** @type {Now | null} */
  #now = null;
  /** @type {Fix[]} */
  #fixes = [];
  /** The id of a fix that the user chose and that cannot be previewed. */
  #chosen = '';
  /** Whether such a fix shows its risks. */
  #isExpanded = false;
  /** Paper has no preview, so the command is printed with the bar. */
  #isPrinted = false;
  /** @type {Fix | null} */
  shown = null;
  element = el('section', { class: 'fix', part: 'fix' });
  /** Advice, and what other panels found. */
  also = el('div', { class: 'also' });

  /**
   * @param {import('../element/controller.js').Context} context
   * @param {() => void} refocus takes the focus if its button has gone
   * @param {(panel: string) => void} openPanel
   */
  constructor({ actions, signal }, refocus, openPanel) {
    this.#actions = actions;
    this.#refocus = refocus;
    this.#openPanel = openPanel;
    const print = (/** @type {Event} */ { type }) => {
      this.#isPrinted = type === 'beforeprint';
      if (this.#now) this.update(this.#now);
    };
    for (const type of ['beforeprint', 'afterprint']) addEventListener(type, print, { signal });
    for (const part of [this.element, this.also])
      part.addEventListener('click', ({ target }) => this.#click(/** @type {Element} */ (target).closest('button')), {
        signal,
      });
  }

  /** @param {HTMLButtonElement | null} pressed */
  #click(pressed) {
    const [now, actions] = [this.#now, this.#actions];
    if (!pressed || !now) return;
    const fix = this.#fixes.find(({ id }) => id === pressed.value) ?? this.shown;
    switch (pressed.dataset.act) {
      case 'apply':
        return actions.apply();
      case 'back':
        return actions.closePreview();
      case 'copy':
        return void this.#copy(pressed, now);
      case 'panel':
        return this.#openPanel(pressed.value);
      case 'risks':
        this.#isExpanded = !this.#isExpanded;
        return this.update(now);
      default:
        if (fix?.set.length) return actions.preview(fix);
        [this.#chosen, this.#isExpanded] = [fix?.id ?? '', true];
        return now.preview ? actions.closePreview() : this.update(now);
    }
  }

  /** @param {HTMLElement} pressed @param {Now} now */
  async #copy(pressed, { words }) {
    const code = this.element.querySelector('code');
    // If the host page forbids copying, the command is selected instead.
    if (!(await copyInto(pressed, words, () => this.shown?.command ?? '')) && code)
      getSelection()?.selectAllChildren(code);
  }

  /** @param {Now} now */
  update(now) {
    const { said, words, preview } = now;
    const { fixes, advice, next } = said.verdict;
    const moves = Boolean(preview) !== Boolean(this.#now?.preview) || preview?.fix !== this.#now?.preview?.fix;
    const hadFocus = this.element.matches(':focus-within');
    this.#now = now;
    this.#fixes = [...fixes].sort((one, other) => one.rank - other.rank);
    const fix = (this.shown =
      this.#fixes.find(({ id }) => id === (preview?.fix ?? this.#chosen)) ?? this.#fixes[0] ?? null);
    this.element.hidden = !fix;
    setAttribute(this.element, 'aria-label', said.verdict.heading);
    patch(this.element, !fix ? [] : preview ? [this.#decision(fix, now)] : this.#bar(fix, now));
    const others = next.map(({ panel, text }) =>
      el(
        'p',
        {},
        el('span', {}, text),
        button('panel', words.text('page.openIn', { panel: words.text(`tabs.${panel}`) }), {
          class: 'link',
          value: panel,
        }),
      ),
    );
    patch(this.also, preview ? [] : [...(advice ? [el('p', { class: 'advice' }, advice)] : []), ...others]);
    if (!hadFocus || (!moves && fix)) return;
    /** @type {HTMLElement | null} */
    const first = this.element.querySelector('[data-act="apply"], [data-act="preview"], [data-act="risks"]');
    if (!first) return this.#refocus();
    first.focus();
    // The chart gets its new height after this update, and may push the bar out of view.
    if (!preview) requestAnimationFrame(() => this.element.scrollIntoView({ block: 'nearest' }));
  }

  /** @param {Fix} fix @param {Now} now */
  #bar(fix, now) {
    const { words, risks } = now;
    const canPreview = fix.set.length > 0;
    const [main = '', ...further] = risks(fix.id);
    const hasMore = further.length > 0 || this.#fixes.length > 1;
    const isExpanded = !canPreview && hasMore && this.#isExpanded;
    const expand = hasMore
      ? [button('risks', words.text('page.details'), { 'aria-expanded': String(isExpanded) })]
      : [];
    const head = el(
      'header',
      {},
      el('h2', {}, now.said.verdict.heading),
      el(
        'p',
        {},
        el('span', { class: 'title' }, fix.title),
        ' ',
        el('span', { class: 'cost' }, isExpanded ? '' : main),
      ),
      ...(canPreview ? [button('preview', words.text('page.preview'))] : expand),
    );
    if (canPreview && !this.#isPrinted) return [head];
    return [head, instructions(fix, words), ...(isExpanded ? [this.#risks(fix, now), ...this.#others(fix, now)] : [])];
  }

  /** @param {Fix} fix @param {Now} now */
  #risks(fix, { risks }) {
    return el(
      'ul',
      { class: 'risks' },
      ...risks(fix.id).map((risk) => el('li', {}, sign('hot'), el('span', {}, risk))),
    );
  }

  /** @param {Fix} shown @param {Now} now */
  #others(shown, { words }) {
    const items = this.#fixes
      .filter((fix) => fix !== shown)
      .map(({ id, title }) => button('other', title, { class: 'link under', value: id }));
    if (items.length === 0) return [];
    return [
      el(
        'details',
        { class: 'others' },
        el('summary', {}, words.text('page.otherFixes', { n: items.length })),
        ...items,
      ),
    ];
  }

  /** @param {Fix} fix @param {Now} now */
  #decision(fix, now) {
    const { words, risks } = now;
    const apply = button('apply', words.text('page.apply'), { class: 'plain primary' });
    return el(
      'div',
      { class: 'decision' },
      el('div', {}, el('h2', { class: 'title' }, fix.title), instructions(fix, words), ...this.#others(fix, now)),
      el(
        'div',
        {},
        ...(risks(fix.id).length > 0 ? [el('h2', {}, words.text('page.risks')), this.#risks(fix, now)] : []),
      ),
      el(
        'div',
        { class: 'choose' },
        el('p', {}, words.text('page.preview.scope')),
        apply,
        button('back', words.text('page.back')),
      ),
    );
  }
}
