// The keys, pasted output and topics. On a narrow screen they are a sheet at the bottom.

import { showsSlots } from '../base/settings.js';
import { KeyList } from '../keys/list.js';
import { el, patch, setAttribute, sign } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { RedisRows } from './redis-rows.js';
import { privacy } from './start.js';
import { TopicRows } from './topic-rows.js';

/** @typedef {import('../element/now.js').Now} Now */

/** A URL without what does not select the page. @param {string} url */
const pageOf = (url) => url.replace(/(index\.html)?([?#].*)?$/, '');

export class Sidebar {
  #drawer;
  #topics;
  #makeRedis;
  /** @type {RedisRows | null} */
  #redis = null;
  #footer = el('footer', { part: 'footer' });

  /**
   * @param {import('../element/controller.js').Context} context
   * @param {{edit: import('../ui/controls.js').Edit, importer: import('../keys/importer.js').Importer, command: () => import('./redis-command.js').RedisCommand}} parts
   */
  constructor(context, { edit, importer, command }) {
    this.keys = new KeyList(context, importer);
    this.#topics = new TopicRows(context, edit);
    this.#makeRedis = () => new RedisRows(context, command());
    this.#drawer = button('drawer', 'sheet', () => this.#open(this.#drawer.ariaExpanded !== 'true'), context.signal);
    const body = el('div', { class: 'sheet-body' }, this.keys.element, this.#topics.element, this.#footer);
    this.element = el('div', { class: 'sheet', part: 'keys' }, this.#drawer, body);
    this.#open(false);
    const escape = (/** @type {KeyboardEvent} */ { key, defaultPrevented, target }) => {
      const isInMenu = target instanceof Element && target.closest('.menu-anchor:has(:popover-open)');
      if (key !== 'Escape' || defaultPrevented || isInMenu || !this.#drawer.offsetParent) return;
      this.#open(false);
      this.#drawer.focus();
    };
    this.element.addEventListener('keydown', escape, { signal: context.signal });
  }

  /** @param {boolean} isOpen */
  #open(isOpen) {
    setAttribute(this.#drawer, 'aria-expanded', String(isOpen));
  }

  /** @param {Now} now */
  update(now) {
    const { report, words } = now;
    const [isRedis, { distinct }, { topics }] = [showsSlots(report), report.keys, report.settings];
    this.keys.update(now);
    if (isRedis && !this.#redis) this.#topics.element.after((this.#redis = this.#makeRedis()).element);
    if (this.#redis) this.#redis.element.hidden = !isRedis;
    this.#topics.element.hidden = isRedis;
    (isRedis ? this.#redis : this.#topics)?.update(now);
    const counts = [words.text('page.keyCount', { n: distinct }, distinct)];
    if (!isRedis) counts.push(words.text('page.topicCount', { n: topics }, topics));
    const title = el('b', {}, words.text(isRedis ? 'page.sheet.redis' : 'page.sheet'));
    patch(this.#drawer, [title, el('small', {}, counts.join(', ')), sign('down')]);
    const hidden = !now.full || pageOf(now.full) === pageOf(location.href);
    const full = { class: 'full', part: 'full', href: now.full, hidden, target: '_blank', rel: 'noopener' };
    patch(this.#footer, [privacy(words), el('a', full, words.text('foot.full'))]);
  }
}
