// The embed dialog: a preview, its options, and the ways to put a figure on another page.

import { MAIN_PANELS } from '../base/capabilities.js';
import { choices, engine } from '../base/engine.js';
import { replaceFields, splitLink, valueOf, withoutFields } from '../base/fields.js';
import { CAPTIONED, PLAYGROUND, roomOf } from '../base/heights.js';
import { toFragment } from '../base/link.js';
import { linkOf, withFields } from '../state/scenario.js';
import { freshId } from '../ui/controls.js';
import { copy } from '../ui/copy.js';
import { el, setText } from '../ui/dom.js';
import {
  NO_SITE,
  RESIZE_SCRIPT,
  figureCode,
  frameCode,
  iframeTag,
  isPublic,
  pageAddress,
  resultCode,
  scriptCode,
  siteOf,
} from './address.js';
import { disclosure } from './disclosure.js';
import { assumedLine, confirmation, isOfUnusedGroup } from './embed-assumed.js';
import { choicesFor } from './embed-choices.js';
import { ARCHIVE, engineWarning, folderField, hasArchive, loadArchive } from './embed-files.js';
import { choiceRow, embedForm } from './embed-form.js';
import { needsEngine } from './embed-idea.js';
import { cardImage, cardPng, imageCode } from './embed-image.js';
import { EmbedPreview, WIDTHS } from './embed-preview.js';
import { captionedFallback, panelFallback } from './embed-static.js';
import { NARROW } from './figure.js';
import { fileName, maySave, save } from './files.js';
import { loadRuntime, standalonePage } from './standalone.js';
import { inLine } from './strip.js';

const NAME = 'Copartition';
const CHART_WIDTHS = { narrow: NARROW, wide: 608 };
/** Events that the figure behind the dialog, or its page, would take for its own. */
const CONTAINED_EVENTS = ['cp-ready', 'cp-render', 'cp-change', 'cp-pin', 'cp-error', 'keydown', 'drop'];

/** The height of a figure that has the same one at every width; otherwise 0. @param {import('./embed-idea.js').Attributes} attributes */
const fixedHeight = (attributes) =>
  attributes.controls === 'playground' ? PLAYGROUND : 'caption' in attributes ? CAPTIONED : 0;

const titleOf = (/** @type {string} */ lead) => `${NAME}: ${inLine(lead)}`;

/** Built for the scenario that is shown, and discarded when it closes. */
export class EmbedDialog {
  #stage;
  /** The page's scenario, on the panel that the dialog has chosen. */
  #shown;
  #kept;
  #form = el('div', { class: 'embed-form' });
  #panelRow = el('div');
  #folderField;
  #hugoHint = el('p', { class: 'hint' });
  #site;
  /** The site, if readers can reach it. */
  #publicSite;
  /** @type {Promise<string> | undefined} */
  #engineWarning;
  #preview;
  /** @type {string} */
  #theme;
  #height;
  /** @type {import('./embed-idea.js').Attributes} */
  #attributes = {};
  /** The scenario as the figure has it. */
  #scenario;
  /** The link fields that turn the assumptions of the figure into given values. */
  #confirming = '';
  #assumed = el('p', { class: 'embed-assumed', 'aria-live': 'polite' });
  #issue = el('p', { class: 'issue', role: 'alert' });
  /** The form's latest figure. @type {Promise<unknown> | null} */
  #choosing = null;
  #saveImage;
  #actions = el('div', { class: 'embed-actions' });
  #image = el('div', { class: 'embed-image' });
  #closed = new AbortController();
  #status = el('p', { role: 'status' });
  #code = el('textarea', { readonly: true, rows: 2, spellcheck: 'false', hidden: true });

  /** @param {import('./share.js').Sharing} stage @param {() => void} saveImage */
  constructor(stage, saveImage) {
    this.#saveImage = saveImage;
    this.#stage = { ...stage, whole: () => stage.whole(this.#confirming) };
    const { report, frame, words, state } = (this.#shown = stage.shown());
    this.#site = siteOf(stage.full());
    this.#publicSite = isPublic(this.#site) ? this.#site : null;
    this.#scenario = report.link;
    const { host } = /** @type {ShadowRoot} */ (frame.getRootNode());
    this.#kept = choicesFor(host, this.#shown);
    const folders = { usual: this.#publicSite ?? NO_SITE, initial: this.#folder, offered: this.#kept.offeredFolder };
    this.#folderField = folderField(words, folders, (folder) => {
      this.#kept.folder = folder;
      this.#showResult('', '');
    });
    this.#theme = this.#kept.theme ?? state.scenario.figure?.theme ?? report.settings.theme;
    this.#height = Promise.resolve(roomOf(report.settings.panel));
    this.#preview = new EmbedPreview(host);
    this.#code.ariaLabel = words.text('share.head.embed');
  }

  async open() {
    const { words, frame, report } = this.#shown;
    const title = el('h2', { id: freshId() }, words.text('embed.title'));
    const close = el('button', { type: 'button', class: 'plain' }, words.text('embed.close'));
    const body = el('div', { class: 'embed-body' });
    const dialog = el(
      'dialog',
      { class: 'embed-dialog', 'aria-labelledby': title.id },
      el('header', {}, title, close),
      body,
      el('footer', {}, this.#actions, this.#disclosure(), this.#status, this.#code),
    );
    for (const type of CONTAINED_EVENTS) dialog.addEventListener(type, (event) => event.stopPropagation());
    // A chart takes Escape to unpin, which would keep the dialog open.
    dialog.addEventListener(
      'keydown',
      ({ key, defaultPrevented }) => key === 'Escape' && defaultPrevented && dialog.close(),
    );
    close.addEventListener('click', () => dialog.close());
    // Back, Forward and a file that was still being read change the scenario behind the dialog.
    const { signal } = this.#closed;
    addEventListener('popstate', () => dialog.close(), { signal });
    const { host } = /** @type {ShadowRoot} */ (frame.getRootNode());
    host.addEventListener('cp-change', () => this.#stage.shown().report.link !== report.link && dialog.close(), {
      signal,
    });
    dialog.addEventListener('close', () => {
      this.#closed.abort();
      dialog.remove();
    });
    frame.append(dialog);
    // Closing the Share menu first focuses its button, to which the dialog then returns.
    /** @type {HTMLElement | null} */ (frame.querySelector(':popover-open'))?.hidePopover();
    const offered = await choices();
    body.append(this.#options());
    if (!report.linkComplete) this.#confirm({ attributes: {}, fields: [] });
    dialog.showModal();
    if (!report.linkComplete) return;

    const preview = this.#preview;
    const width = this.#choice('embed.width', Object.keys(WIDTHS), this.#kept.width, (name) =>
      preview.resize((this.#kept.width = name)),
    );
    width.append(el('span', { class: 'hint' }, words.text('embed.previewHint')));
    // The preview can be measured only in the document.
    body.prepend(el('div', { class: 'embed-stage' }, width, preview.element));
    await this.#showForm(report.settings.panel, offered);
  }

  /** @param {string} panel @param {import('../base/engine.js').Choices} offered */
  #showForm(panel, offered) {
    const page = this.#stage.shown();
    const link = linkOf(withFields(page.state.scenario, [['panel', panel]]));
    this.#shown = panel === page.report.settings.panel ? page : { ...page, ...this.#stage.peek(link), preset: null };
    const change = () => {
      this.#showPanels(form.isPlayground(), (other) => this.#showForm(other, offered));
      return this.#choose(form.chosen());
    };
    const form = embedForm(this.#stage, this.#shown, this.#kept, offered, change, this.#closed.signal);
    this.#form.replaceChildren(form.title, el('div', { class: 'embed-sized' }, ...form.rows));
    return change();
  }

  /** Lists the assumed values that a figure depends on, and returns its link, which has them as given. @param {import('./embed-idea.js').Embed} embed */
  #confirm({ attributes: { controls = '', caption }, fields, basis = this.#shown, states = [], table = [] }) {
    const { peek } = this.#stage;
    const link = replaceFields(basis.report.link, fields);
    const { assumed, fields: confirming } = confirmation(link, states, peek);
    // The reader sets the control's field.
    const others = assumed.filter(
      (field) => states.length === 0 || !controls.split('=', 1)[0].split(' ').includes(field),
    );
    const isListed = (/** @type {string} */ field) =>
      caption === undefined || !isOfUnusedGroup(field, link, states, peek);
    setText(this.#assumed, assumedLine(others.filter(isListed), basis));
    this.#confirming = confirming;
    return replaceFields(confirming ? peek(`${link}&${confirming}`).report.link : link, table);
  }

  /** Previews the form's figure, and measures the height that it needs. @param {Promise<import('./embed-idea.js').Embed | string>} choosing */
  async #choose(choosing) {
    this.#choosing = choosing;
    // The actions are off while they would export another figure than the form's.
    this.#actions.inert = true;
    const embed = await choosing;
    if (this.#choosing !== choosing || this.#closed.signal.aborted) return;
    setText(this.#issue, typeof embed === 'string' ? embed : '');
    if (typeof embed === 'string') return this.#showResult('', '');
    const attributes = (this.#attributes = embed.attributes);
    this.#scenario = this.#confirm(embed);
    this.#actions.inert = false;
    this.#showActions();
    const preview = this.#preview;
    const measure = () => {
      preview.show(this.#link, attributes);
      return fixedHeight(attributes) || preview.measure();
    };
    // One measurement at a time, since each resizes the preview.
    await (this.#height = this.#height.then(measure));
    preview.resize(this.#kept.width);
  }

  /** Offers the charts that the figure can show. @param {boolean} isPlayground @param {(panel: string) => void} setPanel */
  #showPanels(isPlayground, setPanel) {
    const { panel, topics } = this.#stage.shown().report.settings;
    const main = MAIN_PANELS.filter((id) => id !== 'alignment' || topics > 1);
    const panels = isPlayground || main.includes(panel) ? main : [...main, panel];
    if (this.#panelRow.dataset.panels === panels.join()) return;
    this.#panelRow.dataset.panels = panels.join();
    const { words, report } = this.#shown;
    const selected = panels.includes(report.settings.panel) ? report.settings.panel : 'mapping';
    this.#panelRow.replaceChildren(
      choiceRow(words, 'embed.panel', panels, selected, setPanel, this.#closed.signal, 'tabs'),
    );
  }

  #options() {
    const { words, report } = this.#shown;
    const setPlace = (/** @type {string} */ place) => {
      this.#kept.place = place;
      this.#showActions();
    };
    this.#showActions();
    return el(
      'div',
      { class: 'embed-options' },
      this.#choice('embed.place', ['html', 'mdx', 'images', 'iframes'], this.#kept.place, setPlace),
      this.#hugoHint,
      report.linkComplete && report.keys.distinct > 0 ? this.#panelRow : '',
      this.#form,
      this.#issue,
      this.#assumed,
      this.#folderField,
      this.#choice('page.theme', ['auto', 'light', 'dark'], this.#theme, (theme) => {
        this.#theme = this.#kept.theme = this.#preview.figure.theme = theme;
        this.#showActions();
      }),
      el('p', { class: 'hint embed-sized' }, words.text('embed.autoHint')),
      this.#image,
      report.linkComplete ? el('p', { class: 'hint' }, words.text('embed.pasteBack')) : '',
    );
  }

  /** What the exported code gives away. */
  #disclosure() {
    const { words, report } = this.#shown;
    const text = report.linkComplete ? disclosure(this.#shown) : words.text('embed.incomplete');
    return el('p', {}, text);
  }

  /** The one action for where the figure goes. */
  #showActions() {
    this.#showResult('', '');
    this.#actions.dataset.place = this.#kept.place;
    this.#image.replaceChildren();
    this.#folderField.hidden = !this.#isLive;
    this.#hugoHint.hidden = this.#kept.place !== 'html';
    setText(this.#hugoHint, this.#shown.words.text('embed.hugo'));
    if (this.#kept.place === 'images') this.#showImage();
    else if (this.#kept.place === 'mdx') this.#actions.replaceChildren(...this.#forMdx());
    else this.#actions.replaceChildren(...(this.#kept.place === 'html' ? this.#forHtml() : this.#forIframes()));
  }

  /** Scripts in inserted HTML do not run, so the site must load the element itself. */
  #forMdx() {
    const code = async () => (await engine()).toMdx(await this.#elementCode());
    const { words, report } = this.#shown;
    return [
      this.#action('copyMdx', 'copy-mdx', () => this.#copy(code())),
      needsEngine(this.#attributes, report) ? el('p', {}, words.text('embed.mdxNeedsElement')) : '',
    ];
  }

  /** The card and its alt text. Without a complete link there is no card, so the page's chart is saved instead. */
  async #showImage() {
    const { words, report, dark, preset } = this.#shown;
    const holder = el('div', { class: 'embed-image-actions' });
    this.#actions.replaceChildren(report.linkComplete ? holder : this.#action('chart', 'save-image', this.#saveImage));
    if (!report.linkComplete) return;
    const link = this.#link;
    const theme = this.#theme === 'auto' ? `&theme=${dark ? 'dark' : 'light'}` : '';
    const attributes = 'caption' in this.#attributes ? this.#attributes : {};
    const name = fileName([valueOf(link, 'panel') || report.settings.panel, preset?.id], 'png');
    const fail = () => this.#showResult(words.text('embed.noImage'), '');
    const image = await cardImage(words, link + theme, attributes).catch(fail);
    if (!image || !holder.isConnected) return;
    this.#image.replaceChildren(image.picture);
    const download = async () => {
      save(await cardPng(image), name);
      if (!maySave()) return this.#showResult(words.text('embed.blocked'), '');
      const href = this.#full && pageAddress(this.#full, await toFragment(link), location.href);
      this.#showResult(words.text('embed.saved', { name }), imageCode(image, name, href));
    };
    holder.append(
      this.#action('image', 'save-image', () => download().catch(fail)),
      this.#action('alt', 'copy-alt', () => this.#copy(Promise.resolve(image.alt))),
    );
  }

  #forHtml() {
    const isOptional = !needsEngine(this.#attributes, this.#shown.report);
    return [
      isOptional ? this.#checkbox('isLive', 'embed.live') : '',
      this.#isLive ? this.#checkbox('loadsOnApproach', 'embed.onApproach') : '',
      this.#action(this.#isLive ? 'element' : 'snippet', 'copy-element', () => this.#copy(this.#elementCode())),
      ...(this.#isLive ? this.#hosting() : []),
    ];
  }

  /** @param {'isLive' | 'loadsOnApproach'} name @param {string} label a message ID */
  #checkbox(name, label) {
    const box = el('input', { type: 'checkbox', name, checked: this.#kept[name] });
    box.addEventListener('change', () => {
      this.#kept[name] = box.checked;
      this.#showActions();
      /** @type {HTMLElement} */ (this.#actions.querySelector(`[name="${name}"]`)).focus();
    });
    return el('label', {}, box, this.#shown.words.text(label));
  }

  /** The address of the element's files. */
  get #folder() {
    return this.#kept.folder ?? this.#publicSite ?? NO_SITE;
  }

  /** Without a public site, the files are the second step. */
  #hosting() {
    if (!this.#publicSite) return [this.#filesAction(), this.#warning()];
    return hasArchive(this.#site) ? [this.#otherHosting(this.#filesAction())] : [];
  }

  #filesAction() {
    const { words } = this.#shown;
    if (!hasArchive(this.#site)) return el('p', { class: 'hint' }, words.text('embed.noSite'));
    const download = async () => {
      this.#status.textContent = words.text('embed.preparing');
      const archive = await loadArchive(this.#site);
      if (archive) save(archive, ARCHIVE);
      this.#status.textContent = words.text(archive ? 'embed.filesSaved' : 'embed.noArchive');
    };
    return this.#action('files', 'download-files', download);
  }

  #warning() {
    const line = el('p', { class: 'embed-warning', 'aria-live': 'polite' });
    (this.#engineWarning ??= engineWarning(this.#shown.words)).then((text) => setText(line, text));
    return line;
  }

  /** An iframe needs a public site, or else a file to upload. */
  #forIframes() {
    const download = this.#downloadAction();
    if (!this.#shown.report.linkComplete) return [download];
    const frame = this.#action('frame', 'copy-frame', () => this.#copy(this.#frameCode()));
    return this.#full
      ? [frame, this.#otherHosting(download)]
      : [download, this.#warning(), this.#otherHosting(frame, this.#filesAction())];
  }

  /** @param {HTMLElement[]} content */
  #otherHosting(...content) {
    return el('details', {}, el('summary', {}, this.#shown.words.text('embed.hosting')), ...content);
  }

  get #isLive() {
    const { report } = this.#shown;
    const isWanted = this.#kept.place === 'html' && (this.#kept.isLive || needsEngine(this.#attributes, report));
    return report.linkComplete && (this.#kept.place === 'iframes' || isWanted);
  }

  /** The address of the full page, if it is public. */
  get #full() {
    return this.#publicSite ? (this.#stage.full()?.split('#')[0] ?? null) : null;
  }

  /** @param {string} label a message ID @param {string[]} values @param {string} initial @param {(value: string) => void} onChange */
  #choice(label, values, initial, onChange) {
    return choiceRow(this.#shown.words, label, values, initial, onChange, this.#closed.signal);
  }

  /** A button with its one-line description. @param {string} id @param {string} act @param {() => void} onClick */
  #action(id, act, onClick) {
    const { words } = this.#shown;
    const hint = el('p', { class: 'hint', id: freshId() }, words.text(`embed.${id}Hint`));
    const button = el(
      'button',
      { type: 'button', class: 'plain', 'data-act': act, 'aria-describedby': hint.id },
      words.text(`embed.${id}`),
    );
    button.addEventListener('click', onClick);
    return el('div', {}, button, hint);
  }

  /** The download button. It is enabled once its description can say whether the file will be interactive. */
  #downloadAction() {
    const { words, report } = this.#shown;
    if (!report.linkComplete) return this.#action('download', 'download', () => this.#download(null));
    const loading = loadRuntime(this.#stage.full());
    const action = this.#action('download', 'download', async () => this.#download(await loading));
    const [button, hint] = action.children;
    button.toggleAttribute('disabled', true);
    hint.textContent = words.text('embed.preparing');
    hint.ariaLive = 'polite';
    loading.then((runtime) => {
      button.toggleAttribute('disabled', false);
      hint.textContent = words.text(runtime ? 'embed.downloadHint' : 'embed.staticOnly');
    });
    return action;
  }

  /** The scenario with the chosen theme, in the language that the author sees. */
  get #link() {
    const { words } = this.#shown;
    const fields = splitLink(withoutFields(this.#scenario, ['theme']));
    if (words.lang !== 'en') fields.push(`lang=${words.lang}`);
    if (this.#theme !== 'auto') fields.push(`theme=${this.#theme}`);
    return `v1:${[...new Set(fields)].join('&')}`;
  }

  get #resizeScript() {
    return fixedHeight(this.#attributes) ? '' : RESIZE_SCRIPT;
  }

  async #frameCode() {
    const link = await toFragment(this.#link);
    return (
      frameCode({
        site: this.#folder,
        link,
        attributes: this.#attributes,
        title: titleOf((await this.#fallback()).lead),
        height: await this.#height,
      }) + this.#resizeScript
    );
  }

  async #elementCode() {
    const { dark, report } = this.#shown;
    await this.#height;
    const isDark = this.#theme === 'auto' ? dark : this.#theme === 'dark';
    const isShort = this.#isLive && this.#kept.loadsOnApproach;
    const { lead, html } = await this.#fallback((svg) => svg(NARROW, isDark));
    const figure = isShort ? resultCode(inLine(lead)) : html();
    if (!report.linkComplete) return figure;
    // A static form has its own height.
    const room =
      isShort || fixedHeight(this.#attributes)
        ? ''
        : `display: flow-root; min-height: ${this.#preview.heights.at(-1)}px`;
    const attributes = { ...this.#attributes, ...(this.#full && { full: this.#full }), ...(room && { style: room }) };
    const script = this.#isLive ? scriptCode(this.#folder) : '';
    return script + figureCode(await toFragment(this.#link), attributes, figure, !isShort);
  }

  /** @param {import('./embed-static.js').Charts} charts */
  async #fallback(charts = () => '') {
    return fixedHeight(this.#attributes)
      ? captionedFallback(this.#stage, this.#link, this.#attributes, this.#full ?? '')
      : panelFallback(this.#stage, 'compact' in this.#attributes, charts);
  }

  /** @param {Promise<string>} code */
  async #copy(code) {
    const { words } = this.#shown;
    const isCopied = await copy(code);
    const copied = this.#isLive && this.#folder !== this.#publicSite ? 'embed.needsFiles' : 'page.copied';
    this.#showResult(words.text(isCopied ? copied : 'share.byHand', { folder: this.#folder }), await code);
    if (isCopied) return;
    this.#code.focus();
    this.#code.select();
  }

  /** @param {import('./standalone.js').Runtime | null} runtime null for a static file */
  async #download(runtime) {
    const { words, report, preset } = this.#shown;
    const theme = this.#theme;
    const schemes = theme === 'auto' ? ['light', 'dark'] : [theme];
    const { lead, html } = await this.#fallback((svg) =>
      schemes
        .flatMap((scheme) =>
          Object.entries(CHART_WIDTHS).map(
            ([size, width]) => `<div class="${size} ${scheme}">${svg(width, scheme === 'dark')}</div>`,
          ),
        )
        .join(''),
    );
    const full = this.#full;
    const content = {
      link: this.#link,
      attributes: this.#attributes,
      title: titleOf(lead),
      lang: words.lang,
      theme,
      full,
      figure: html(),
    };
    const name = fileName([valueOf(this.#link, 'panel') || report.settings.panel, preset?.id], 'html');
    save(new Blob([standalonePage(content, runtime)], { type: 'text/html' }), name);
    if (!maySave()) return this.#showResult(words.text('embed.blocked'), '');
    this.#showResult(
      words.text('embed.saved', { name }),
      iframeTag(name, titleOf(lead), await this.#height) + (runtime ? this.#resizeScript : ''),
    );
  }

  /** @param {string} message @param {string} code */
  #showResult(message, code) {
    this.#status.textContent = message;
    this.#code.value = code;
    this.#code.hidden = code === '';
  }
}
