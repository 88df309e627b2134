// The embed dialog's footer: the buttons that copy or save the figure for where it goes, and their result.

import { withoutImported } from '../base/imported.js';
import { toFragment } from '../base/link.js';
import { freshId } from '../ui/controls.js';
import { copy } from '../ui/copy.js';
import { el, setText } from '../ui/dom.js';
import { NO_SITE, pageAddress } from './address.js';
import { disclosure, withImported } from './disclosure.js';
import { ARCHIVE, engineWarning, folderField, hasArchive, loadArchive } from './embed-files.js';
import { cardImage, cardPng, imageCode } from './embed-image.js';
import { maySave, save } from './files.js';
import { loadRuntime } from './standalone.js';

export class EmbedActions {
  #stage;
  #code;
  #choices;
  #saveChart;
  #folderField;
  /** @type {Promise<string> | undefined} */
  #engineWarning;
  #disclosed = el('p');
  #status = el('p', { role: 'status' });
  #output = el('textarea', { readonly: true, rows: 2, spellcheck: 'false', hidden: true });
  buttons = el('div', { class: 'embed-actions' });
  /** The preview of an image. */
  image = el('div', { class: 'embed-image' });
  element;

  /**
   * @param {import('./share.js').Sharing} stage @param {import('./embed-code.js').EmbedCode} code
   * @param {import('./embed-choices.js').EmbedChoices} choices @param {() => void} saveChart saves the page's chart as a PNG
   */
  constructor(stage, code, choices, saveChart) {
    this.#stage = stage;
    this.#code = code;
    this.#choices = choices;
    this.#saveChart = saveChart;
    const { words } = code.shown;
    const folders = { usual: code.publicSite ?? NO_SITE, initial: code.folder, offered: choices.offeredFolder };
    this.#folderField = folderField(words, folders, (folder) => {
      choices.folder = folder;
      this.clearResult();
    });
    this.#output.ariaLabel = words.text('share.head.embed');
    this.element = el('footer', {}, this.buttons, this.#disclosed, this.#status, this.#output);
  }

  /** Shows the actions for where the figure goes. */
  update() {
    const { place } = this.#choices;
    this.clearResult();
    this.buttons.dataset.place = place;
    this.image.replaceChildren();
    setText(this.#disclosed, this.#contents());
    if (place === 'images') this.#showImage();
    else if (this.#code.hasData && this.#code.linkIssue) this.buttons.replaceChildren(...this.#refusal());
    else if (place === 'mdx') this.buttons.replaceChildren(...this.#forMdx());
    else this.buttons.replaceChildren(...(place === 'html' ? this.#forHtml() : this.#forIframes()));
  }

  clearResult() {
    this.#showResult('');
  }

  get #words() {
    return this.#code.shown.words;
  }

  /** Says what the figure's code contains. */
  #contents() {
    const { shown, link, linkIssue } = this.#code;
    if (linkIssue) return shown.words.text('share.onlyShown');
    return shown.report.linkComplete ? disclosure(shown, link) : shown.words.text('embed.incomplete');
  }

  /** Replaces the actions whose code would contain too many keys. The author can still return to a snippet. */
  #refusal() {
    const issue = el('p', { class: 'issue', role: 'alert' }, this.#code.linkIssue);
    return this.#choices.place === 'html' ? [this.#loadingOptions(), issue] : [issue];
  }

  #loadingOptions() {
    const { isLive, needsEngine } = this.#code;
    return el(
      'div',
      { class: 'embed-loading' },
      needsEngine ? '' : this.#checkbox('isLive', 'embed.live'),
      isLive ? this.#checkbox('loadsOnApproach', 'embed.onApproach') : '',
    );
  }

  #forHtml() {
    const { isLive } = this.#code;
    const copyOrSave = this.#copyOrSave(isLive ? 'element' : 'snippet', 'copy-element', 'html', () =>
      this.#code.element(),
    );
    const warning =
      isLive && this.#choices.hasOlderFiles ? el('p', { class: 'embed-warning' }, this.#words.text('embed.older')) : '';
    return [
      this.#loadingOptions(),
      ...(isLive ? [this.#folderField, copyOrSave, ...this.#hosting()] : [copyOrSave]),
      warning,
    ];
  }

  /** Scripts in inserted HTML do not run, so the site must load the element itself. */
  #forMdx() {
    return [
      this.#copyOrSave('copyMdx', 'copy-mdx', 'mdx', () => this.#code.mdx()),
      this.#code.needsEngine ? el('p', {}, this.#words.text('embed.mdxNeedsElement')) : '',
    ];
  }

  /** An iframe needs a public site, or else a file to upload. */
  #forIframes() {
    const download = this.#downloadAction();
    if (!this.#code.shown.report.linkComplete) return [download];
    const frame = [this.#folderField, this.#action('frame', 'copy-frame', () => this.#copy(this.#code.frame()))];
    return this.#code.full
      ? [...frame, this.#otherHosting(download)]
      : [download, this.#warning(), this.#otherHosting(...frame, this.#filesAction())];
  }

  /** The card and its alt text. Without a complete link there is no card, so the page's chart is saved instead. */
  async #showImage() {
    const { shown, link, theme, attributes, full } = this.#code;
    const { words, report, dark } = shown;
    const holder = el('div', { class: 'embed-image-actions' });
    this.buttons.replaceChildren(report.linkComplete ? holder : this.#action('chart', 'save-image', this.#saveChart));
    if (!report.linkComplete) return;
    const themed = theme === 'auto' ? `${link}&theme=${dark ? 'dark' : 'light'}` : link;
    const name = this.#code.fileName('png');
    const fail = () => this.#showResult(words.text('embed.noImage'));
    const image = await cardImage(words, themed, 'caption' in attributes ? attributes : {}).catch(fail);
    if (!image || !holder.isConnected) return;
    this.image.replaceChildren(image.picture);
    const download = async () => {
      const href = full && pageAddress(full, await toFragment(withoutImported(link)), location.href);
      this.#save(await cardPng(image), name, 'embed.saved', imageCode(image, name, href));
    };
    holder.append(
      this.#action('image', 'save-image', () => download().catch(fail)),
      this.#action('alt', 'copy-alt', () => this.#copy(Promise.resolve(image.alt))),
    );
  }

  /** @param {'isLive' | 'loadsOnApproach'} name @param {string} label a message ID */
  #checkbox(name, label) {
    const box = el('input', { type: 'checkbox', name, checked: this.#choices[name] });
    box.addEventListener('change', () => {
      this.#choices[name] = box.checked;
      this.update();
      /** @type {HTMLElement} */ (this.buttons.querySelector(`[name="${name}"]`)).focus();
    });
    return el('label', {}, box, this.#words.text(label));
  }

  /** Without a public site, the files are the second step. */
  #hosting() {
    if (!this.#code.publicSite) return [this.#filesAction(), this.#warning()];
    return hasArchive(this.#code.site) ? [this.#otherHosting(this.#filesAction())] : [];
  }

  /** @param {HTMLElement[]} content */
  #otherHosting(...content) {
    return el('details', {}, el('summary', {}, this.#words.text('embed.hosting')), ...content);
  }

  #filesAction() {
    const [words, { site }] = [this.#words, this.#code];
    if (!hasArchive(site)) return el('p', { class: 'hint' }, words.text('embed.noSite'));
    const download = async () => {
      this.#status.textContent = words.text('embed.preparing');
      const archive = await loadArchive(site);
      if (archive) save(archive, ARCHIVE);
      this.#status.textContent = words.text(archive ? 'embed.filesSaved' : 'embed.noArchive');
    };
    return this.#action('files', 'download-files', download);
  }

  #warning() {
    const line = el('p', { class: 'embed-warning', 'aria-live': 'polite' });
    (this.#engineWarning ??= engineWarning(this.#words)).then((text) => setText(line, text));
    return line;
  }

  /** @param {string} label a message ID @param {string} act @param {() => void} onClick */
  #button(label, act, onClick) {
    const [words, { hasData, link }] = [this.#words, this.#code];
    const text = withImported(words.text(label), hasData && act !== 'download-files' ? [link] : [], words);
    const button = el('button', { type: 'button', class: 'plain', 'data-act': act }, text);
    button.addEventListener('click', onClick);
    return button;
  }

  /** A button with its one-line description. @param {string} id @param {string} act @param {() => void} onClick */
  #action(id, act, onClick) {
    const hint = el('p', { class: 'hint', id: freshId() }, this.#words.text(`embed.${id}Hint`));
    const button = this.#button(`embed.${id}`, act, onClick);
    button.setAttribute('aria-describedby', hint.id);
    return el('div', {}, button, hint);
  }

  /** Two buttons for the same markup. @param {string} id @param {string} act @param {string} ending @param {() => Promise<string>} markup */
  #copyOrSave(id, act, ending, markup) {
    const action = this.#action(id, act, () => this.#copy(markup()));
    const saveFile = async () =>
      this.#save(new Blob([await markup()]), this.#code.fileName(ending, 'include'), 'embed.includeSaved');
    action.firstChild?.after(' ', this.#button('embed.include', 'save-include', saveFile));
    return action;
  }

  /** The download button. It is enabled once its description can say whether the file will be interactive. */
  #downloadAction() {
    const { words, report } = this.#code.shown;
    const download = async (/** @type {import('./standalone.js').Runtime | null} */ runtime) => {
      const { name, page, frame } = await this.#code.standalone(runtime);
      this.#save(new Blob([page], { type: 'text/html' }), name, 'embed.saved', frame);
    };
    if (!report.linkComplete) return this.#action('download', 'download', () => download(null));
    const loading = loadRuntime(this.#stage.full());
    const action = this.#action('download', 'download', () => loading.then(download));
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

  /** @param {Promise<string>} code */
  async #copy(code) {
    const isCopied = await copy(code);
    const { isLive, folder, publicSite } = this.#code;
    const copied = isLive && folder !== publicSite ? 'embed.needsFiles' : 'page.copied';
    this.#showResult(this.#words.text(isCopied ? copied : 'share.byHand', { folder }), await code);
    if (isCopied) return;
    this.#output.focus();
    this.#output.select();
  }

  /** @param {Blob} file @param {string} name @param {string} message a message ID @param {string} [code] shows the file in a post */
  #save(file, name, message, code) {
    save(file, name);
    if (maySave()) this.#showResult(this.#words.text(message, { name }), code);
    else this.#showResult(this.#words.text('embed.blocked'));
  }

  /** @param {string} message */
  #showResult(message, code = '') {
    this.#status.textContent = message;
    this.#output.value = code;
    this.#output.hidden = code === '';
  }
}
