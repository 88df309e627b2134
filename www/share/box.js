// What can be taken along: a link, code for another page, Markdown, a picture, a table.

import { loadedEngine } from '../base/engine.js';
import { isAlone } from '../base/files.js';
import { withoutImported } from '../base/imported.js';
import { toFragment } from '../base/link.js';
import { withStep } from '../lesson/draft.js';
import { stepFor } from '../lesson/values.js';
import { Choice, copyInto, freshId } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { pageAddress, presetPage, shortAddress, siteOf } from './address.js';
import { AT_ONCE, csv } from './csv.js';
import { disclosure, settingsLink, withImported } from './disclosure.js';
import { exported } from './exported.js';
import { fileName, maySave, offlineFile, save } from './files.js';
import { pngBlob, svgText } from './picture.js';
import { storyOf } from './storyboard.js';
import { inLine } from './strip.js';

/** @typedef {import('./share.js').Sharing} Sharing */
/** @typedef {import('./share.js').Shown} Shown */

const SCALES = ['1', '2', '3', '4'];

/** The page's own name, the same in every language. */
const NAME = 'Copartition';

export class ShareBox {
  #stage;
  #scale = '2';
  /** The table for which the user is asked to choose a form. */
  #asked = '';
  /** @type {Shown | null} */
  #now = null;
  /** The table or GIF that is being written, until another one is wanted or none. */
  #writing = new AbortController();

  /**
   * @param {Sharing} stage
   * @param {AbortSignal} signal
   */
  constructor(stage, signal) {
    this.#stage = stage;
    this.working = stage.working();
    signal.addEventListener('abort', () => this.#writing.abort());
    const button = (/** @type {string} */ act, /** @type {(button: HTMLButtonElement) => void} */ does) => {
      const made = el('button', { type: 'button', class: 'plain', 'data-act': act });
      made.addEventListener('click', () => does(made), { signal });
      return made;
    };
    // What is shown now is what is copied, though the link's fragment may take its time.
    const copyLink = (/** @type {HTMLButtonElement} */ made) => {
      const { report, presets } = this.#shown;
      this.#copy(made, toFragment(stage.link()).then((fragment) => presetPage(report.link, presets) ?? this.#address(fragment)));
    };
    this.buttons = {
      link: button('copy-link', copyLink),
      settings: button('copy-settings', (made) => this.#copy(made, toFragment(settingsLink(this.#shown.report)).then((fragment) => this.#address(fragment)))),
      embed: button('embed', () => this.#embed()),
      markdown: button('copy-markdown', (made) => this.#copy(made, toFragment(withoutImported(stage.link())).then(this.#markdown()))),
      svg: button('save-svg', () => this.#saveSvg()),
      png: button('save-png', () => this.#savePng()),
      gif: button('save-gif', () => this.#saveGif()),
      lesson: button('add-to-lesson', () => stage.openLesson('new', withStep(stepFor(this.#shown.report, this.#shown.words)))),
      table: button('save-csv', () => this.saveTable(this.table.value, this.#shown)),
      sheet: button('save-sheet', () => this.saveTable(this.#asked, this.#shown, true)),
      exact: button('save-exact', () => this.saveTable(this.#asked, this.#shown, false)),
    };
    this.buttons.link.classList.add('primary');
    this.scale = new Choice('scale', SCALES, (_, scale) => {
      this.#scale = scale;
      if (this.#now) this.#showScale(this.#now);
    }, signal);
    this.chart = el('select');
    this.table = el('select');
    this.warning = el('p', { class: 'issue', id: freshId(), hidden: true });
    this.typed = el('p', { class: 'hint' });
    this.story = el('p', { class: 'hint' });
    this.said = el('p', { class: 'hint', hidden: true });
    this.byHand = el('textarea', { readonly: true, rows: 4, spellcheck: 'false', hidden: true });
    this.image = el('img', { hidden: true });
    this.heads = { offline: el('h3'), link: el('h3'), embed: el('h3'), markdown: el('h3'), picture: el('h3'), animation: el('h3'), lesson: el('h3'), table: el('h3') };
    const { link, settings, embed, markdown, svg, png, gif, lesson, table, exact, sheet } = this.buttons;
    this.formulas = el('p', { class: 'hint', id: freshId() });
    sheet.setAttribute('aria-describedby', this.formulas.id);
    this.#askForm('');
    this.offline = el('a', { download: '' });
    const row = (/** @type {HTMLElement} */ head, /** @type {Node[]} */ ...parts) => el('div', { class: 'sharerow' }, head, el('div', {}, ...parts));
    this.picture = row(this.heads.picture, this.chart, svg, png, this.scale.element);
    this.animation = row(this.heads.animation, gif, this.story);
    this.lesson = row(this.heads.lesson, lesson);
    this.whole = row(this.heads.offline, this.offline);
    this.element = el('div', {}, this.warning,
      row(this.heads.link, link, this.typed, settings), row(this.heads.embed, embed), row(this.heads.markdown, markdown), this.picture, this.animation,
      row(this.heads.table, this.table, table, this.formulas, sheet, exact), this.lesson, this.whole,
      this.said, this.byHand, this.image);
  }

  /** @param {Shown} now */
  update(now) {
    if (now.report !== this.#now?.report) this.#askForm('');
    this.#now = now;
    const { words, report } = now;
    const { charts, tables } = this.#exported;
    const say = (/** @type {string} */ id) => words.text(`share.${id}`);
    for (const [id, head] of Object.entries(this.heads)) {
      setText(head, say(`head.${id}`));
      // The page's Share menu comes before any second-level heading.
      setAttribute(head, 'aria-level', now.can.tools ? 2 : null);
    }
    for (const [id, button] of Object.entries(this.buttons)) setText(button, say(id));
    for (const id of /** @type {const} */ (['link', 'lesson'])) setText(this.buttons[id], withImported(say(id), [report.link], words));
    const contents = disclosure(now);
    this.buttons.settings.hidden = contents === '';
    setAttribute(this.buttons.settings, 'title', say('settingsHint'));
    setText(this.typed, [now.preview ? say('withoutFix') : '', contents].filter(Boolean).join(' '));
    this.typed.hidden = this.typed.textContent === '';
    setText(this.warning, now.linkWarning);
    this.warning.hidden = report.linkComplete;
    for (const button of [this.buttons.link, this.buttons.markdown])
      setAttribute(button, 'aria-describedby', report.linkComplete ? null : this.warning.id);
    this.picture.hidden = charts.length === 0;
    const story = storyOf(now);
    this.animation.hidden = charts.length === 0 || isAlone();
    this.buttons.gif.disabled = story === null;
    setText(this.story, say(`story.${story?.kind ?? 'none'}`));
    this.lesson.hidden = !now.can.tools || !report.linkComplete || report.missing.length > 0;
    offer(this.chart, charts, say('chart'));
    offer(this.table, tables, say('head.table'));
    const file = offlineFile();
    this.whole.hidden = file === null;
    setText(this.offline, say('offline'));
    setAttribute(this.offline, 'href', file);
    setText(this.formulas, say('sheetHint'));
    this.#showScale(now);
  }

  /** @param {Shown} now */
  #showScale({ words }) {
    this.scale.update(this.#scale, words.text('share.scale'), (id) => `${id}×`);
  }

  /** What stands there is of an answer before. @param {string} text */
  #answer(text) {
    setText(this.said, text);
    this.said.hidden = text === '';
    this.byHand.hidden = true;
    if (this.image.src) URL.revokeObjectURL(this.image.src);
    this.image.removeAttribute('src');
    this.image.hidden = true;
    if (text !== '') this.#stage.say(text);
  }

  /** A text to be copied by hand. @param {string} text */
  #offer(text) {
    this.byHand.value = text;
    this.byHand.hidden = false;
    setAttribute(this.byHand, 'aria-label', this.said.textContent ?? '');
    this.byHand.focus();
    this.byHand.select();
  }

  /** @param {HTMLButtonElement} button @param {Promise<string>} text */
  async #copy(button, text) {
    const { words } = this.#shown;
    this.#answer('');
    if (await copyInto(button, words, () => text)) {
      this.#stage.say(words.text('page.copied'));
      return;
    }
    this.#answer(words.text('share.byHand'));
    this.#offer(await text);
  }

  get #shown() {
    return /** @type {Shown} */ (this.#now);
  }

  get #exported() {
    return exported(this.#shown, this.#stage);
  }

  get #site() {
    return siteOf(this.#stage.full());
  }

  /** @param {string} fragment */
  #address(fragment) {
    return pageAddress(this.#stage.full(), fragment, location.href);
  }

  async #embed() {
    const module = await import('./embed-dialog.js').catch(() => null);
    this.#answer(module ? '' : this.#shown.words.text('share.failed'));
    const { frame } = this.#shown;
    // The dialog may apply or close a preview while this box is hidden.
    const savePng = () => { this.update(this.#stage.shown()); this.#savePng(); };
    if (module && frame.isConnected && !frame.querySelector('.embed-dialog')) await module.openEmbedDialog(this.#stage, savePng);
  }

  #markdown() {
    const text = this.#exported.markdown();
    return (/** @type {string} */ fragment) => `${text}\n[${NAME}](<${this.#address(fragment).replace(/[<>\\]/g, encodeURIComponent)}>)\n`;
  }

  /** What is drawn, and how it is called. @returns {{chart: string, subject: import('./picture.js').Subject, names: (string | undefined)[]} | null} */
  #subject() {
    const { report, words, frame } = this.#shown;
    const { lead, description, subject, preset, legend, charts } = this.#exported;
    const chart = charts.find(({ id }) => id === this.chart.value) ?? charts[0];
    if (!chart) return null;
    const { id, width, height, title } = chart;
    const site = this.#site;
    const style = getComputedStyle(frame);
    return {
      chart: id,
      names: [report.settings.panel, id, preset?.id],
      subject: {
        width,
        height,
        draw: (canvas, ratio) => this.#stage.picture(id, canvas, width, height, ratio),
        said: {
          title: inLine(lead),
          ...(chart === charts[0] ? { caption: subject, legend: legend() } : { caption: `${title}. ${subject}` }),
          source: [NAME, site && shortAddress(site), preset && words.text(`presets.${preset.id}`)].filter(Boolean).join(' · '),
        },
        description,
        colour: (name) => style.getPropertyValue(`--cp-${name}`).trim(),
      },
    };
  }

  #saveSvg() {
    const made = this.#subject();
    if (!made) return;
    const { chart, subject } = made;
    const text = svgText(subject, this.#stage.svg(chart, subject.width, subject.height));
    const name = fileName(made.names, 'svg');
    if (this.#save(new Blob([text], { type: 'image/svg+xml' }), name)) return;
    this.#show(new Blob([text], { type: 'image/svg+xml' }), made.subject.said.title);
    this.#offer(text);
  }

  async #savePng() {
    const made = this.#subject();
    if (!made) return;
    const file = await pngBlob(made.subject, Number(this.#scale));
    const { words } = this.#shown;
    if (!file) this.#answer(words.text('share.tooLarge', { n: `${this.#scale}×` }));
    else if (!this.#save(file, fileName(made.names, 'png'))) this.#show(file, made.subject.said.title);
  }

  async #saveGif() {
    const [now, made] = [this.#shown, this.#subject()];
    const story = storyOf(now);
    if (!made || !story) return;
    this.#writing.abort();
    const writing = (this.#writing = new AbortController());
    const onProgress = (/** @type {number} */ share) => this.working.goesOn(now.words, now.words.text('share.encoding'), () => writing.abort(), share);
    this.#answer('');
    try {
      const { gifBlob } = await import('./gif.js');
      const file = await gifBlob({ ...made, story, now, stage: this.#stage, onProgress, signal: writing.signal });
      if (!file) this.#answer(now.words.text('share.gifTooLarge'));
      else if (!this.#save(file, fileName(made.names, 'gif'))) this.#show(file, made.subject.said.title);
    } catch {
      if (!writing.signal.aborted) this.#answer(now.words.text('share.failed'));
    } finally {
      if (this.#writing === writing) this.working.end();
    }
  }

  /** Saves a file, whether it may be; where it may not, that is said. @param {Blob} file @param {string} name */
  #save(file, name) {
    const { words } = this.#shown;
    const may = maySave();
    this.#answer(words.text(may ? 'share.saved' : `share.notSaved.${file.type.startsWith('image/') ? 'picture' : 'text'}`, { name }));
    save(file, name);
    return may;
  }

  /** A picture that is to be taken by hand. @param {Blob} file @param {string} title */
  #show(file, title) {
    this.image.src = URL.createObjectURL(file);
    this.image.alt = title;
    this.image.hidden = false;
  }

  /** Offers both forms of a table, or of none. @param {string} table */
  #askForm(table) {
    this.#asked = table;
    for (const part of [this.formulas, this.buttons.sheet, this.buttons.exact]) part.hidden = table === '';
    if (table) this.focusAnswer();
  }

  /** Focuses what the user must do to get a table that was not saved. */
  focusAnswer() {
    (this.#asked ? this.buttons.sheet : this.byHand).focus();
  }

  /**
   * Saves a table. Returns `false` if the box asks for its form, or shows it to be copied instead.
   * @param {string} table @param {Shown} now @param {boolean} [forSheets]
   */
  async saveTable(table, now, forSheets) {
    this.update(now);
    this.#writing.abort();
    const whole = this.#exported.whole();
    if (!whole) return true;
    this.#writing = new AbortController();
    try {
      const written = await this.#write(csv(table, whole, forSheets ?? true), this.#writing.signal);
      if (!written) return true;
      if (forSheets === undefined) {
        this.#askForm(written.hasFormulas ? table : '');
        if (this.#asked) return false;
      }
      // Without formulas, the two forms differ only in the byte order mark.
      const file = written.file.slice(forSheets === undefined ? 3 : 0, undefined, 'text/csv;charset=utf-8');
      const saved = this.#save(file, fileName([table, this.#exported.preset?.id, forSheets ? 'spreadsheet' : null], 'csv'));
      if (!saved) this.#offer(await file.text());
      return saved;
    } finally {
      whole.free();
    }
  }

  /** A long file, with a pause after each part; nothing once it is stopped. @param {Iterable<Uint8Array>} parts @param {AbortSignal} signal */
  async #write(parts, signal) {
    const { words } = this.#shown;
    const made = [];
    let hasFormulas = false;
    for (const part of parts) {
      made.push(new Blob([/** @type {BlobPart} */ (part)]));
      hasFormulas ||= loadedEngine()?.hasEscapedFormulas(made.length === 1 ? part.subarray(3) : part) ?? true;
      this.working.goesOn(words, words.text('data.reading', { n: made.length * AT_ONCE }), () => this.#writing.abort());
      await new Promise((resume) => setTimeout(resume));
      if (signal.aborted) break;
    }
    this.working.end();
    return signal.aborted ? null : { file: new Blob(made), hasFormulas };
  }
}

/** What can be chosen of several, by its title. @param {HTMLSelectElement} select @param {{id: string, title: string}[]} all @param {string} label */
function offer(select, all, label) {
  if ([...select.options].map(({ value, text }) => value + text).join() !== all.map(({ id, title }) => id + title).join())
    select.replaceChildren(...all.map(({ id, title }) => el('option', { value: id }, title)));
  select.hidden = all.length < 2;
  setAttribute(select, 'aria-label', label);
}
