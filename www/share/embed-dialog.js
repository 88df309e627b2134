// The embed dialog: a figure's options and its preview.

import { MAIN_PANELS } from '../base/capabilities.js';
import { choices } from '../base/engine.js';
import { replaceFields } from '../base/fields.js';
import { linkOf, withFields } from '../state/scenario.js';
import { el, setText } from '../ui/dom.js';
import { EmbedActions } from './embed-actions.js';
import { assumedLine, confirmation, isOfUnusedGroup } from './embed-assumed.js';
import { choicesFor } from './embed-choices.js';
import { EmbedCode } from './embed-code.js';
import { settlePreview } from './embed-fix.js';
import { choiceRow, embedForm } from './embed-form.js';
import { addModal, hostOf } from './embed-modal.js';
import { EmbedPreview, WIDTHS } from './embed-preview.js';

/** @param {import('./share.js').Sharing} stage @param {() => void} saveImage */
export async function openEmbedDialog(stage, saveImage) {
  if (!stage.shown().preview || (await settlePreview(stage))) await new EmbedDialog(stage, saveImage).open();
}

/** Built for the scenario that is shown, and discarded when it closes. */
class EmbedDialog {
  #stage;
  #kept;
  #code;
  #actions;
  #preview;
  #form = el('div', { class: 'embed-form' });
  #panelRow = el('div');
  /** The link fields that turn the assumptions of the figure into given values. */
  #confirming = '';
  #assumed = el('p', { class: 'embed-assumed', 'aria-live': 'polite' });
  #issue = el('p', { class: 'issue', role: 'alert' });
  /** The form's latest figure. @type {Promise<unknown> | null} */
  #choosing = null;
  /** Reads the form again, once there is one. @type {(() => unknown) | null} */
  #change = null;
  #closed = new AbortController();

  /** @param {import('./share.js').Sharing} stage @param {() => void} saveImage */
  constructor(stage, saveImage) {
    this.#stage = { ...stage, whole: () => stage.whole([], this.#confirming) };
    const shown = stage.shown();
    const host = hostOf(shown);
    this.#kept = choicesFor(host, shown);
    this.#code = new EmbedCode(this.#stage, this.#kept);
    this.#actions = new EmbedActions(this.#stage, this.#code, this.#kept, saveImage);
    this.#preview = new EmbedPreview(host);
  }

  async open() {
    const { words, report } = this.#code.shown;
    const body = el('div', { class: 'embed-body' });
    const dialog = addModal(this.#stage, body, this.#actions.element);
    dialog.addEventListener('close', () => this.#closed.abort());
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
    this.#code.shown =
      panel === page.report.settings.panel ? page : { ...page, ...this.#stage.peek(link), preset: null };
    const change = () => {
      this.#showPanels(form.isPlayground(), (other) => this.#showForm(other, offered));
      return this.#choose(form.chosen());
    };
    const form = embedForm(this.#stage, this.#code.shown, this.#kept, offered, change, this.#closed.signal);
    this.#form.replaceChildren(form.title, el('div', { class: 'embed-sized' }, ...form.rows));
    this.#change = change;
    return change();
  }

  /** Lists the assumed values that a figure depends on, and returns its link, which has them as given. @param {import('./embed-idea.js').Embed} embed */
  #confirm({ attributes: { controls = '', caption }, fields, basis = this.#code.shown, states = [], table = [] }) {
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
    this.#actions.buttons.inert = true;
    const embed = await choosing;
    if (this.#choosing !== choosing || this.#closed.signal.aborted) return;
    setText(this.#issue, typeof embed === 'string' ? embed : '');
    if (typeof embed === 'string') return this.#actions.update();
    const [code, preview] = [this.#code, this.#preview];
    code.attributes = embed.attributes;
    code.linkIssue = embed.linkIssue ?? '';
    code.scenario = this.#confirm(embed);
    this.#actions.buttons.inert = false;
    this.#actions.update();
    const measure = async () => {
      preview.show(code.link, code.attributes);
      const max = code.fixedHeight || (await preview.measure());
      return { max, article: preview.heights.at(-1) ?? max };
    };
    // One measurement at a time, since each resizes the preview.
    await (code.heights = code.heights.then(measure));
    preview.resize(this.#kept.width);
  }

  /** Offers the charts that the figure can show. @param {boolean} isPlayground @param {(panel: string) => void} setPanel */
  #showPanels(isPlayground, setPanel) {
    const { panel, topics } = this.#stage.shown().report.settings;
    const main = MAIN_PANELS.filter((id) => id !== 'alignment' || topics > 1);
    const panels = isPlayground || main.includes(panel) ? main : [...main, panel];
    if (this.#panelRow.dataset.panels === panels.join()) return;
    this.#panelRow.dataset.panels = panels.join();
    const { words, report } = this.#code.shown;
    const selected = panels.includes(report.settings.panel) ? report.settings.panel : 'mapping';
    this.#panelRow.replaceChildren(
      choiceRow(words, 'embed.panel', panels, selected, setPanel, this.#closed.signal, 'tabs'),
    );
  }

  #options() {
    const { words, report } = this.#code.shown;
    const hugoHint = el('p', { class: 'hint' }, words.text('embed.hugo'));
    const pasteBackHint = el('p', { class: 'hint' }, words.text('embed.pasteBack'));
    const setPlace = (/** @type {string} */ place) => {
      this.#kept.place = place;
      hugoHint.hidden = place !== 'html';
      pasteBackHint.hidden = place === 'images' || !report.linkComplete;
      if (this.#change) this.#change();
      else this.#actions.update();
    };
    setPlace(this.#kept.place);
    return el(
      'div',
      { class: 'embed-options' },
      this.#choice('embed.place', ['html', 'mdx', 'images', 'iframes'], this.#kept.place, setPlace),
      hugoHint,
      report.linkComplete && report.keys.distinct > 0 ? this.#panelRow : '',
      this.#form,
      this.#issue,
      this.#assumed,
      this.#choice('page.theme', ['auto', 'light', 'dark'], this.#code.theme, (theme) => {
        this.#code.theme = this.#kept.theme = this.#preview.figure.theme = theme;
        this.#actions.update();
      }),
      el('p', { class: 'hint embed-sized' }, words.text('embed.autoHint')),
      this.#actions.image,
      pasteBackHint,
    );
  }

  /** @param {string} label a message ID @param {string[]} values @param {string} initial @param {(value: string) => void} onChange */
  #choice(label, values, initial, onChange) {
    return choiceRow(this.#code.shown.words, label, values, initial, onChange, this.#closed.signal);
  }
}
