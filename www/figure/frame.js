// Everything that <co-partition> shows once the engine is there: built once, brought up to date with each report.

import { CommandBox } from '../panels/redis-command.js';
import { Cards } from '../panels/topics.js';
import { partsOf } from '../panels/panels.js';
import { FIRST_ROWS } from '../element/session.js';
import { acceptInFields } from '../keys/any-field.js';
import { acceptAnywhere } from '../keys/anywhere.js';
import { PlanHost, tabOfPanel } from '../plan/host.js';
import { KeyList } from '../keys/list.js';
import { Share } from '../share/share.js';
import { el, patch, setAttribute, setText } from '../ui/dom.js';
import { AnswerView } from './answer-view.js';
import { Assumed } from './assumed.js';
import { ChartView } from './chart-view.js';
import { FixView } from './fix-view.js';
import { Foot } from './foot.js';
import { isOurs, isShortcut } from './keyboard.js';
import { Legend } from './legend.js';
import { measures } from './measures.js';
import { Narrow } from './narrow.js';
import { Notes } from './notes.js';
import { Rails } from './rails.js';
import { Sentence } from './sentence.js';
import { TableView } from './table-view.js';
import { Tried } from './tried.js';

/** @typedef {import('../element/engine.js').Pick} Pick */
/** @typedef {import('../element/engine.js').Report} Report */
/** @typedef {import('../element/words.js').Words} Words */
/** @typedef {import('./chart-view.js').Stage & import('../keys/list.js').KeyStage & import('../share/share.js').ShareStage & {edit: import('../ui/controls.js').Edit, drawTried: import('./chart-view.js').Stage['draw'], otherFix: () => void, topics: import('../element/topics.js').Topics, bounds: (chart: string, pick: Pick) => ArrayLike<number>, putBy: (side: 'a' | 'b', client: string) => number | null, saw: (side: 'a' | 'b', id: number, text: string) => void}} Actions */
/**
 * @typedef {object} Now What is to be shown.
 * @property {Report} report
 * @property {import('../element/engine.js').Said} said
 * @property {(id: string) => import('../element/engine.js').Table | undefined} table what stands in a table
 * @property {(pick: Pick) => string} describe what a mark means
 * @property {import('../element/session.js').Offers} offers what can be chosen, and what that is called
 * @property {Words} words
 * @property {boolean} dark
 * @property {boolean} isMixed whether the user added keys to the example's
 * @property {Pick | null} held what is pinned and is no key
 * @property {(field: string) => string | undefined} draft what was typed into a field and could not be taken
 * @property {string} notice a sentence of the element's own
 * @property {string | null} before what was said of what is kept to compare with
 * @property {string} controls how much can be set: `all`, `basic`, `none`
 * @property {string} named the preset that the page around names, if any
 * @property {boolean} still whether it is a picture only
 * @property {boolean} touched whether a person changed what was given
 * @property {string | null} full the address of the full page, with this scenario
 */

/** How long the live sentence waits before it is read aloud: a fast hand is not followed by a long list. */
const BEFORE_SPEAKING = 400;
/** The characters of a key and its weight that fit in the key list at its least width. */
const SHORT_ROW = 14;

export class Frame {
  /** @type {Now | null} */
  #now = null;
  #choices;
  #actions;
  #signal;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #speak;
  /** the panel whose tab was brought into sight */
  #brought = 'mapping';
  /** the preset whose question stands above the answer */
  #asked = '';
  /** @type {Map<string, {view: ChartView, title: HTMLElement}>} */
  #charts = new Map();
  /** @type {Map<string, TableView>} */
  #tables = new Map();
  /** loaded when it is first asked for @type {Promise<import('../panels/client-picker.js').ClientPicker> | null} */
  #picker = null;
  /** made when its panel is first shown @type {CommandBox | null} */
  #commands = null;
  /** loaded with the first observation @type {Promise<import('../panels/observed-bar.js').ObservedBar> | null} */
  #observedBar = null;
  /** made with the chart of Mapping @type {Rails | null} */
  #rails = null;

  /**
   * @param {import('../element/engine.js').Choices} choices
   * @param {Actions} actions
   * @param {AbortSignal} signal
   */
  constructor(choices, actions, signal) {
    this.plan = new PlanHost(choices, actions.edit, () => this.draw(), signal);
    const { edit } = this.plan;
    this.#choices = choices;
    this.#actions = actions;
    this.#signal = signal;
    this.fix = new FixView(edit, signal);
    this.fix.onTurn = actions.otherFix;
    this.fix.onLeave = (panel) => {
      // What was pressed goes away with what it led from.
      this.tabOf.get(panel)?.focus();
      this.#toTop();
    };
    this.tried = new Tried(actions, signal);
    this.cards = new Cards(choices, edit, (side) => this.#searchClient(side), actions.topics, signal);
    this.cards.element.append(this.plan.controls);
    this.cards.below.append(this.plan.results);
    this.legend = new Legend(choices.measures, edit, signal);
    const open = (/** @type {string} */ link) => {
      actions.open(link);
      this.#toTop();
    };
    this.keys = new KeyList({ ...actions, open }, choices, signal);
    this.notes = new Notes();

    const panelId = `${this.keys.list.id}-panel`;
    this.tabs = el('div', { class: 'tabs', part: 'tabs', role: 'tablist' });
    this.tabOf = new Map([...new Set(choices.panels.map(tabOfPanel))].map((id) => {
      const tab = el('button', { type: 'button', role: 'tab', id: `${panelId}-${id}`, 'data-panel': id, 'aria-controls': panelId });
      tab.addEventListener('click', () => edit('panel', id), { signal });
      this.tabs.append(tab);
      return [id, tab];
    }));
    this.tabs.addEventListener('keydown', (event) => this.#tabKey(event, [...this.tabOf.keys()], edit), { signal });

    this.says = new Sentence(choices, edit, signal);
    this.assumed = new Assumed((field, text) => {
      // The pressed button goes away.
      this.tabOf.get(tabOfPanel(this.#now?.report.settings.panel ?? ''))?.focus({ preventScroll: true });
      edit(field, text);
    }, signal);
    this.says.element.append(this.keys.status.warnings, this.assumed.element);
    this.notice = el('p', { class: 'issue', part: 'notice', role: 'status', hidden: true });
    this.drawn = el('div', { class: 'instead' });
    this.below = el('div', { class: 'below' });
    // What is made anew with each report is heard here.
    for (const part of [this.drawn, this.below, this.plan.results]) part.addEventListener('click', (event) => {
      const button = /** @type {Element} */ (event.target).closest('[data-set]');
      for (const [field, text] of JSON.parse(button?.getAttribute('data-set') ?? '[]')) edit(field, text);
      const { fileFor } = /** @type {HTMLElement} */ (event.target).dataset;
      if (fileFor) this.keys.chooseFile(fileFor);
    }, { signal });
    this.drawn.addEventListener('change', (event) => {
      const input = /** @type {HTMLInputElement} */ (event.target);
      const [side, id] = input.dataset.seen?.split(':') ?? [];
      if (id !== undefined) actions.saw(side === 'b' ? 'b' : 'a', Number(id), input.value);
    }, { signal });
    this.below.addEventListener('click', ({ target }) => {
      const cell = /** @type {Element} */ (target).closest('[data-table="consumers-strip"] td');
      if (!cell || this.#now?.controls === 'none') return;
      edit('members', cell.getAttribute('data-col') ?? '');
      edit('assignor', cell.closest('tr')?.getAttribute('data-assignor') ?? '');
    }, { signal });
    this.help = el('p', { class: 'issue help', hidden: true });
    this.figures = el('div', { class: 'charts', part: 'charts' }, this.drawn, this.tried.now, this.tried.element, this.plan.playback, this.below, this.help);
    this.share = new Share({ ...actions, shown: () => this.#shown(), say: (text) => this.say(text) }, signal);
    this.legend.element.append(this.share.button);
    this.answer = new AnswerView(this.says.element, this.notice);
    this.figure = el('section', { class: 'figure', part: 'figure', id: panelId }, this.plan.views.element, this.cards.element, this.figures, this.legend.element, this.cards.below, this.share.element);
    this.measures = el('div', { class: 'measures' });
    this.ownTables = el('div', { class: 'owntables' });
    this.side = el('section', { class: 'side', part: 'tables', id: `${panelId}-side` }, this.measures, this.ownTables, this.notes.element);
    const unfold = (/** @type {boolean} */ is) => {
      setAttribute(this.element, 'data-open', is);
      setAttribute(this.tableButton, 'aria-expanded', is ? 'true' : 'false');
    };
    this.tableButton = el('button', { type: 'button', class: 'tablebutton', 'aria-expanded': 'false', 'aria-controls': this.side.id });
    this.tableButton.addEventListener('click', () => {
      unfold(!this.element.hasAttribute('data-open'));
      // Below the figure, where there is no room beside it.
      this.side.scrollIntoView({ block: 'nearest' });
    }, { signal });
    this.tabRow = el('div', { class: 'tabrow' }, this.tabs, this.tableButton);
    this.foot = new Foot(this.side.id, unfold, actions.reset, signal);
    this.narrow = new Narrow({ form: this.keys.form, answer: this.answer.element, controls: this.cards.element }, signal);
    this.live = el('p', { class: 'hidden', 'aria-live': 'polite' });
    this.element = el('div', { class: 'frame', part: 'frame', hidden: true },
      this.answer.element, this.fix.element, this.narrow.element, this.keys.status.review, this.keys.status.unrecognised.element, this.tabRow, this.figure, this.foot.element, this.side, this.keys.element, this.live);
    for (const [element, part] of /** @type {const} */ ([[this.cards.element, 'controls'], [this.legend.element, 'legend'], [this.keys.element, 'keys']]))
      setAttribute(element, 'part', part);
    // The page around may have keys of its own, and cannot see into what somebody types here.
    this.element.addEventListener('keydown', (event) => {
      const act = { r: actions.reset, '?': () => this.#help() }[event.key.toLowerCase()];
      if (act && !isOurs(event) && !isShortcut(event) && this.#now?.controls !== 'none') {
        event.preventDefault();
        act();
      }
      if (isOurs(event)) event.stopPropagation();
    }, { signal });
    const receive = (/** @type {File | string} */ source) => this.keys.receive(source).then(() => this.#toTop());
    acceptAnywhere(this.element, actions.imports.isPage, receive, signal);
    acceptInFields(this.element, (text) => this.keys.status.importer.detect(text), receive, signal);
    signal.addEventListener('abort', () => clearTimeout(this.#speak));
  }

  /**
   * @param {KeyboardEvent} event
   * @param {string[]} panels
   * @param {import('../ui/controls.js').Edit} edit
   */
  #tabKey(event, panels, edit) {
    const at = panels.indexOf(tabOfPanel(this.#now?.report.settings.panel ?? ''));
    /** @type {Record<string, number>} */
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1 + panels.length, Home: 0, End: panels.length - 1 };
    if (!(event.key in to) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const panel = panels[to[event.key] % panels.length];
    edit('panel', panel);
    this.tabOf.get(panel)?.focus();
  }

  /** Tells which keys of the keyboard can be used, or no longer: over the picture, so that nothing moves. */
  #help() {
    const [keys, reset] = ['chartLabel.keys', 'keys.reset'].map((id) => this.#now?.words.text(id));
    const text = `${keys} R: ${reset}.`;
    setText(this.help, text);
    this.help.hidden = !this.help.hidden;
    if (!this.help.hidden) this.say(text);
  }

  /** Back up to what is new, without motion; the focus stays. An article, of which this is only a part, keeps its place. */
  #toTop() {
    this.figure.scrollTop = 0;
    const { host } = /** @type {ShadowRoot} */ (this.element.getRootNode());
    if (host.matches('main > :only-child')) scrollTo(0, 0);
  }

  /** Lets a person search for the client of a topic. @param {'a' | 'b'} side */
  async #searchClient(side) {
    this.#picker ??= import('../panels/client-picker.js').then(({ ClientPicker }) => {
      const picker = new ClientPicker(this.#signal);
      this.element.append(picker.element);
      return picker;
    });
    const select = this.cards[side].client.element;
    try {
      const picker = await this.#picker;
      const { report, offers, words } = /** @type {Now} */ (this.#now);
      const { name, client } = report.settings[side];
      const key = report.keys.rows.find((row) => row.key !== null)?.key ?? '';
      const puts = (/** @type {string} */ id) => {
        const n = key === '' ? null : this.#actions.putBy(side, id);
        return n === null ? '' : words.text('picker.puts', { client: offers.clientNames.get(id)?.title ?? id, key, n });
      };
      picker.show({ topic: name, value: client, groups: offers.clients, words, puts, hash: offers.hash, take: (id) => {
        this.#actions.edit(`${side}.client`, id);
        select.focus();
      } });
    } catch {
      // Without the network there is still the browser's own list.
      this.#picker = null;
      select.showPicker?.();
    }
  }

  /** @param {string} text */
  say(text) {
    clearTimeout(this.#speak);
    this.#speak = setTimeout(() => setText(this.live, text), BEFORE_SPEAKING);
  }

  /** What a mark means, read aloud. @param {Pick} pick */
  sayPick(pick) {
    if (this.#now) this.say(this.#now.describe(pick));
  }

  /** The sentence as it stands. */
  get sentence() {
    return this.says.text;
  }

  /** A chart, made when it is first shown. @param {string} id */
  #chart(id) {
    let chart = this.#charts.get(id);
    if (!chart) {
      chart = { view: new ChartView(id, this.#actions, this.#signal), title: el('h3', { hidden: true }) };
      this.#charts.set(id, chart);
      if (id === 'mapping') this.#rails = new Rails(chart.view, this.#choices.maxPartitions, this.#actions, this.#signal);
      this.tried.element.before(chart.title, chart.view.element);
    }
    return chart;
  }

  /** A table, made when it is first shown. @param {string} id */
  #table(id) {
    let table = this.#tables.get(id);
    if (!table) {
      table = new TableView(id, {
        ...this.#actions,
        save: (name) => this.share.saveTable(name),
        tell: (id, values) => { if (this.#now) this.say(this.#now.words.text(id, values)); },
      }, this.#signal);
      this.#tables.set(id, table);
      // It has more columns than there is room for.
      if (id === 'load-choices') {
        table.element.classList.add('choices');
        table.namesCells = true;
      }
      if (id !== 'redis-command') this.ownTables.before(table.element);
    }
    return table;
  }

  /** @param {Now} now */
  update(now) {
    this.#now = now;
    const { report, said, words, controls, draft } = now;
    const { panel } = report.settings;
    const { cards, figure } = partsOf(report);
    setAttribute(this.element, 'lang', words.lang);
    setAttribute(this.element, 'data-dark', now.dark);
    setAttribute(this.element, 'data-panel', panel);
    setAttribute(this.element, 'data-single', report.settings.topics === 1);
    const rowLengths = report.keys.rows.slice(0, FIRST_ROWS).map(({ key, weight }) => (key?.length ?? 0) + Math.max(words.number(weight).length, 3));
    const rowLength = Math.max(0, ...rowLengths);
    this.element.style.setProperty('--row-length', String(rowLength));
    setAttribute(this.element, 'data-long-keys', rowLength > SHORT_ROW);
    setAttribute(this.element, 'data-controls', controls);
    setAttribute(this.element, 'data-still', now.still);
    const isObserved = report.observed?.shown ?? false;
    setAttribute(this.element, 'data-observed', isObserved);
    if (report.observed || this.#observedBar) this.#showSources();
    const whole = controls === 'all';
    for (const part of [this.answer.element, this.fix.element, this.tabRow, this.keys.element]) part.hidden = !whole;
    // In an article the sentence is a part of the figure.
    const above = whole ? this.answer.element : this.figure;
    if (this.says.element.parentNode !== above) {
      if (whole) above.append(this.says.element, this.notice);
      else above.prepend(this.says.element, this.notice);
    }
    for (const settings of [this.cards.element, this.cards.below]) settings.hidden = controls === 'none' || isObserved;
    this.answer.update(said.verdict, words);
    this.fix.update(said.verdict, words);
    this.#showTabs(report, words, whole);
    this.foot.update(words, whole, now.full, now.touched);
    this.cards.update(now, cards, draft, this.#issue);
    this.plan.update(now, this.#issue);
    this.legend.update(said.legend, report, words);
    if (controls === 'none' || isObserved) this.legend.measure.element.hidden = true;
    if (now.still || isObserved) this.legend.hint.hidden = true;
    this.keys.presets.recognise(report.link);
    const preset = this.keys.presets.current?.id ?? '';
    // A figure asks where its article names the preset. After a change the question keeps its room, so that nothing moves under the hand.
    if (whole || !now.touched) this.#asked = whole || preset === now.named ? preset : '';
    const asked = `question.${this.#asked}`;
    setAttribute(this.says.question, 'data-past', preset !== this.#asked);
    this.says.update(said.sentence, report, words, {
      question: words.has(asked) ? words.text(asked) : '',
      held: now.held === null ? '' : now.describe(now.held),
      before: now.before,
      handles: controls !== 'none',
      whole,
    });
    this.#showNotice(now, cards);
    this.assumed.update(now);
    this.help.hidden = true;
    patch(this.drawn, figure ? [figure(now)] : []);
    this.#nameCharts(now);
    // How low a picture of rows may become, see style.css.
    this.figures.style.setProperty('--rows', String(panel === 'redis' ? report.redis.drawn : report.consumers.drawn));
    this.#rails?.update(report, controls !== 'none');
    this.share.update(words, controls !== 'none');
  }

  #showSources() {
    this.#observedBar ??= import('../panels/observed-bar.js').then(({ ObservedBar }) => {
      const refocus = () => this.tabOf.get(tabOfPanel(this.#now?.report.settings.panel ?? ''))?.focus();
      const bar = new ObservedBar(this.#actions.imports.output, this.#actions.edit, refocus, this.#signal);
      this.figure.prepend(bar.element);
      return bar;
    });
    // Without the network the answer still shows, and the next change tries again.
    this.#observedBar.then((bar) => this.#now && bar.update(this.#now), () => { this.#observedBar = null; });
  }

  /** What was wrong with a field, in words. @param {string} field */
  #issue = (field) => (this.#now?.said.issues ?? []).filter((issue) => issue.field === field).map(({ text }) => text).join(' ');

  /** What is wrong and has no place of its own. @param {Now} now @param {keyof typeof FIELDS} cards */
  #showNotice({ report, said, words, notice }, cards) {
    const { maxLinkRows } = this.#choices;
    const own = [...DATA_FIELDS, ...FIELDS[cards], ...(report.settings.panel === 'producer' ? SEEN_FIELDS : [])];
    const fields = new Set(said.issues.map(({ field }) => field).filter((field) => !own.includes(field)));
    const text = [
      ...[...fields].map((field) => (['link', 'topics'].includes(field) ? this.#issue(field) : `${field}: ${this.#issue(field)}`)),
      notice,
      report.linkComplete ? '' : words.text('state.incomplete', { most: maxLinkRows, each: maxLinkRows / 1000 - 1 }),
    ].filter(Boolean).join(' ');
    setText(this.notice, text);
    this.notice.hidden = text === '';
  }

  /** Brings up to date what stands beside and below the charts. */
  updateRest() {
    if (!this.#now) return;
    const { report, words, draft, controls } = this.#now;
    const { panel } = report.settings;
    this.#showBelow();
    if (panel === 'redis' && !this.#commands) {
      this.#commands = new CommandBox(this.#choices, this.#table('redis-command'), this.#actions.edit, this.#signal);
      this.cards.below.before(this.#commands.element);
    }
    if (this.#commands) this.#commands.element.hidden = panel !== 'redis' || controls !== 'all' || (report.observed?.shown === true && this.#now.said.charts.length > 0);
    if (panel === 'redis') this.#commands?.update(this.#now, draft, this.#issue);
    this.keys.update(report, words, draft, this.#issue);
    this.keys.removeExample.hidden = !this.#now.isMixed;
    this.showTables();
  }

  /** Brings the tab of the panel into sight; only the row of tabs scrolls, never the page. */
  #bringTab() {
    const panel = this.#now?.report.settings.panel ?? '';
    const tab = this.tabOf.get(tabOfPanel(panel));
    // Where it is costs a layout of the page, so it is asked only once it is another one.
    if (!tab || panel === this.#brought) return;
    this.#brought = panel;
    this.figure.scrollTop = this.side.scrollTop = 0;
    const [row, box] = [this.tabs.getBoundingClientRect(), tab.getBoundingClientRect()];
    // In the middle, so that its neighbours on both sides are seen.
    if (box.right > row.right || box.left < row.left) this.tabs.scrollLeft += box.left - row.left - (row.width - box.width) / 2;
  }

  /** @param {Report} report @param {Words} words @param {boolean} whole */
  #showTabs(report, words, whole) {
    // Without tabs it is no panel of theirs, but a part of the page around it, with a name of its own.
    setAttribute(this.figure, 'role', whole ? 'tabpanel' : 'group');
    setAttribute(this.figure, 'aria-label', whole ? null : words.text(`tabs.${report.settings.panel}`));
    if (!whole) {
      setAttribute(this.figure, 'aria-labelledby', null);
      return;
    }
    setAttribute(this.tabs, 'aria-label', words.text('tabs.label'));
    setText(this.tableButton, words.text('table.title'));
    for (const [id, tab] of this.tabOf) {
      const chosen = id === tabOfPanel(report.settings.panel);
      setText(tab, words.text(`tabs.${id}`));
      setAttribute(tab, 'title', words.text(`tabs.asks.${id}`));
      setAttribute(tab, 'aria-selected', chosen ? 'true' : 'false');
      setAttribute(tab, 'tabindex', chosen ? 0 : -1);
      if (chosen) setAttribute(this.figure, 'aria-labelledby', tab.id);
    }
  }

  #showBelow() {
    if (!this.#now) return;
    const { below, tables } = partsOf(this.#now.report);
    for (const [holder, make] of /** @type {const} */ ([[this.below, below], [this.ownTables, tables], [this.measures, measures]])) {
      const made = make?.(this.#now);
      // What is still to come keeps the room that it had.
      if (made instanceof Element && made.hasAttribute('data-waits') && holder.firstElementChild?.className === made.className) setAttribute(holder.firstElementChild, 'data-waits', true);
      else patch(holder, made ? [made] : []);
    }
  }

  /** @param {Now} now */
  #nameCharts({ report, said, words, still, controls }) {
    for (const { id, title, label: ofBoth } of said.charts) {
      const label = id === 'load' && controls === 'all' && !report.observed?.shown ? words.text('load.chart', { topic: report.settings[report.load.of].name }) : ofBoth;
      const chart = this.#chart(id);
      const isInert = still || report.settings.panel === 'lag';
      chart.view.label(isInert ? label : `${label} ${words.text('chartLabel.keys')}`, isInert);
      setText(chart.title, title ?? '');
      chart.title.hidden = title === null;
    }
    for (const [id, { view, title }] of this.#charts) {
      view.element.hidden = !said.charts.some((chart) => chart.id === id);
      if (view.element.hidden) title.hidden = true;
    }
  }

  /** What can be shared now. @returns {import('../share/share.js').Shown} */
  #shown() {
    const now = /** @type {Now} */ (this.#now);
    const charts = now.said.charts.map(({ id, title }) => {
      const { clientWidth: width, clientHeight: height } = this.#chart(id).view.canvas;
      return { id, width, height, title: title ?? now.words.text(`tabs.${now.report.settings.panel}`) };
    });
    return { ...now, lead: this.says.outcomeText, text: this.says.text, charts, preset: this.keys.presets.current, presets: this.#choices.presets, fix: this.fix.shown, frame: this.element };
  }

  /** What the fix that is shown would set, where a picture beside today's shows it. */
  get tries() {
    const now = this.#now;
    return now?.controls === 'all' && BESIDE.includes(now.report.settings.panel) ? this.fix.shown?.set ?? [] : [];
  }

  /** @param {string | null} answer what the fix comes to; nothing where there is none, or not yet */
  showTried(answer) {
    const now = this.#now;
    if (!now) return;
    setAttribute(this.figures, 'data-tried', answer !== null);
    this.tried.update(now.said.charts[0]?.id ?? '', answer, now.words);
  }

  /** Draws the charts that are shown. */
  draw() {
    this.narrow.layout(this.#now?.report.settings.panel ?? '');
    this.#bringTab();
    this.tried.draw();
    for (const { view } of this.#charts.values()) if (!view.element.hidden) view.draw();
  }

  /** The numbers are there with more rows than before. @param {{report: Report, said: import('../element/engine.js').Said}} more */
  complete(more) {
    if (!this.#now) return;
    this.#now = { ...this.#now, ...more };
    // What is to be keyed by instead may be known only now.
    this.fix.update(more.said.verdict, this.#now.words);
    this.#showBelow();
    this.showTables();
  }

  /** Whether all rows of the tables that are shown are in them. */
  get isWhole() {
    return !this.plan.isLoading && [...this.#tables.values()].every((table) => table.element.hidden || table.isWhole);
  }

  /** The tables and notes of the open panel. */
  showTables() {
    if (!this.#now) return;
    const { report, said, words, still, controls, table } = this.#now;
    const { panel } = report.settings;
    setAttribute(this.side, 'data-side', panel);
    setAttribute(this.side, 'aria-label', `${words.text('table.title')}: ${words.text(`tabs.${panel}`)}`);
    const shown = [...said.tables, ...(panel === 'load' && controls === 'all' && !report.observed?.shown ? ['load-choices'] : [])];
    for (const id of shown) {
      const view = this.#table(id);
      const given = table(id);
      if (!given) continue;
      // With much data the comparison comes once the hand rests, and finds its room again.
      const waits = id === 'load-choices' && given.rows.length === 0;
      setAttribute(view.element, 'data-waits', waits);
      if (!waits) view.update(words.text('table.title'), id === 'load-choices' ? { ...given, more: words.text('choices.note') } : given);
      setAttribute(view.csv, 'aria-label', words.text('share.csv', { table: view.subject.textContent ?? '' }));
      // A picture that keeps no engine has no more rows than it shows.
      view.csv.hidden = still;
    }
    for (const [id, { element }] of this.#tables) if (id !== 'redis-command') element.hidden = !shown.includes(id);
    this.#showNotes();
  }

  #showNotes() {
    if (this.#now) this.notes.update(this.#now.said.notes, this.#now.words);
  }

  /**
   * Marks in list and tables what is pointed at, or else pinned.
   * @param {Report} report
   * @param {Pick | null} pick
   * @param {Iterable<number>} means the ids of the keys that it means
   * @param {Pick | null} pinned
   */
  mark(report, pick, means, pinned) {
    const ids = new Set(means);
    const key = pick?.startsWith('key:') ? Number(pick.slice(4)) : null;
    const one = report.keys.rows.find((row) => row.id === key);
    const { group } = report.alignment;
    const same = (/** @type {number | null} */ at, /** @type {string} */ first) =>
      at !== null && Math.floor(at / group) === Math.floor(Number(first) / group);
    const marks = (/** @type {Pick} */ row) => {
      const [kind, first, second] = row.split(':');
      if (kind === 'key') return ids.has(Number(first));
      if (kind === 'pair' && one) return same(one.a, first) && same(one.b, second);
      if (kind === 'partition' && one) return (first === 'a' ? one.a : one.b) === Number(second);
      return row === pick;
    };
    for (const table of this.#tables.values()) if (!table.element.hidden) table.mark(marks, pinned);
    this.keys.mark(ids, report.settings.pin);
  }
}

/** The panels in which what a fix comes to stands beside what is so now. */
const BESIDE = ['load', 'consumers'];

/** The fields that have a control of their own; what is wrong with another is said above the cards. */
const DATA_FIELDS = ['rows', 'workload', 'events', 'seed', 'zipf', 'keys'];
const SEEN_FIELDS = ['a.seen', 'b.seen'];
const TOPIC_FIELDS = ['a', 'b'].flatMap((topic) => ['', '.name', '.client', '.format', '.schema', '.pattern', '.shards', '.null', '.key'].map((field) => topic + field));
const FIELDS = {
  topics: TOPIC_FIELDS,
  load: [...TOPIC_FIELDS, 'a.salt', 'b.salt'],
  plan: [...TOPIC_FIELDS, 'change', 'members', 'assignor', 'rate', 'capacity'],
  change: [...TOPIC_FIELDS, 'change'],
  consumers: [...TOPIC_FIELDS, 'members', 'assignor', 'steps', 'step'],
  redis: ['redis.a', 'redis.b', 'slots', 'masters', 'tags', ...['more', 'layout', 'command', 'node', 'client'].map((field) => `redis.${field}`)],
};
