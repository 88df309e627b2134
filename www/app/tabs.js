// The tabs, and on a phone the menu of those that do not fit.

import { MAIN_PANELS } from '../base/capabilities.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { Menu, button } from '../ui/menu.js';

/** @typedef {import('../element/now.js').Now} Now */

const TABS = ['mapping', 'alignment', 'load', 'redis', 'consumers', 'records', 'plan', 'producer', 'trace'];
/** The panels of the Plan tab. */
export const PLAN_VIEWS = ['plan', 'change', 'lag'];

/** @param {string} panel */
const tabOf = (panel) => (PLAN_VIEWS.includes(panel) ? 'plan' : panel);

/** Trace opens from a key, Producer needs records with partitions, and Alignment two topics. @param {Now} now */
function offered({ report: { settings, evidence }, can }) {
  /** @type {Record<string, boolean>} */
  const applies = { trace: false, producer: Boolean(evidence.a ?? evidence.b), alignment: settings.topics > 1 };
  return (can.allPanels ? TABS : MAIN_PANELS).filter((id) => id === settings.panel || (applies[id] ?? true));
}

export class Tabs {
  #list = el('div', { class: 'tabs', part: 'tabs', role: 'tablist' });
  #panel;
  #more;
  /** @type {Map<string, HTMLButtonElement>} */
  #tabs = new Map();
  #selected = 'mapping';
  /** The view that the Plan tab returns to. */
  #planView = 'plan';
  /** The panel whose tab takes the focus once it is shown. */
  #awaited = '';

  /** @param {import('../ui/controls.js').Edit} edit @param {HTMLElement} panel @param {AbortSignal} signal */
  constructor(edit, panel, signal) {
    this.#panel = panel;
    const open = (/** @type {string} */ id) => edit('panel', id === 'plan' ? this.#planView : id);
    for (const id of TABS) {
      const tab = el('button', {
        type: 'button',
        role: 'tab',
        id: `${panel.id}-${id}`,
        'data-panel': id,
        'aria-controls': panel.id,
      });
      tab.addEventListener('click', () => open(id), { signal });
      this.#tabs.set(id, tab);
    }
    this.#list.append(...this.#tabs.values());
    this.#tabs.get('redis')?.after(el('span', { role: 'none' }));
    this.#list.addEventListener('keydown', (event) => this.#key(event, open), { signal });
    const build = (/** @type {Menu} */ menu) => {
      const items = TABS.map((id) => button('item', `open-${id}`, () => (menu.close(), open(id)), signal));
      const update = (/** @type {Now} */ now) =>
        TABS.forEach((id, index) => {
          setText(items[index], now.words.text(`tabs.${id}`));
          items[index].hidden = !offered(now).includes(id);
        });
      return { element: el('div', {}, ...items), update };
    };
    this.#more = new Menu('more', 'link', build, signal);
    this.element = el('div', { class: 'tabrow' }, this.#list, this.#more.element);
  }

  /** @param {KeyboardEvent} event @param {(tab: string) => void} open */
  #key(event, open) {
    const ids = TABS.filter((id) => this.#tabs.get(id)?.offsetParent);
    const at = ids.indexOf(this.#selected);
    /** @type {Record<string, number>} */
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1 + ids.length, Home: 0, End: ids.length - 1 };
    if (!(event.key in to) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.#selected = ids[to[event.key] % ids.length];
    open(this.#selected);
    this.focus();
  }

  /** Moves the focus to a panel that is about to open, since the button that opens it goes away. @param {string} panel */
  follow(panel) {
    this.#awaited = panel;
  }

  focus() {
    this.#tabs.get(this.#selected)?.focus({ preventScroll: true });
  }

  /** @param {Now} now */
  update(now) {
    const { report, words } = now;
    const ids = offered(now);
    this.#selected = tabOf(report.settings.panel);
    if (this.#selected === 'plan') this.#planView = report.settings.panel;
    setAttribute(this.#list, 'aria-label', words.text('tabs.label'));
    for (const [id, tab] of this.#tabs) {
      const isSelected = id === this.#selected;
      tab.hidden = !ids.includes(id);
      setText(tab, words.text(`tabs.${id}`));
      setAttribute(tab, 'title', words.text(`tabs.asks.${id}`));
      setAttribute(tab, 'aria-selected', String(isSelected));
      setAttribute(tab, 'tabindex', isSelected ? 0 : -1);
      if (isSelected) setAttribute(this.#panel, 'aria-labelledby', tab.id);
    }
    if (this.#awaited === report.settings.panel) this.#tabs.get(this.#selected)?.focus();
    this.#awaited = '';
    this.#more.element.hidden = !now.can.allPanels;
    this.#more.update(now, words.text('page.more'));
  }
}
