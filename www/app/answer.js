// The answer: whose scenario it is, the headline with its sign, one sentence, and any caveats.

import { valueOf } from '../base/fields.js';
import { signOfAnswer } from '../figure/answer-sign.js';
import { signOf } from '../records/timeline.js';
import { settingsOf } from '../state/scenario.js';
import { el, patch, setAttribute, setSign, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { nodes } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */

/** The key that the user typed into an example, while it is pinned. @param {Now} now */
function typedKey({ state, report: { keys, settings } }) {
  const row = keys.rows.find(({ id }) => id === settings.pin);
  const isTyped = row?.key && state.scenario.example?.added.includes(row.key);
  return isTyped && ['mapping', 'alignment'].includes(settings.panel) ? row : undefined;
}

export class Answer {
  #presets;
  #sentence;
  #tags = el('span', { class: 'tags' });
  #question = el('span', { class: 'asks' });
  #adopt;
  #verdict = el('div', { class: 'verdict', part: 'verdict' });
  #assumed = el('p', { class: 'assumed', hidden: true });

  /**
   * @param {import('../element/controller.js').Context} context
   * @param {import('../figure/sentence.js').Sentence} sentence
   * @param {() => void} adopt starts an own scenario with the keys that were typed into the example
   * @param {HTMLElement[]} messages
   */
  constructor({ choices, signal }, sentence, adopt, messages) {
    this.#presets = choices.presets;
    this.#sentence = sentence;
    this.#adopt = button('plain', 'adopt', adopt, signal);
    const origin = el('p', { class: 'origin' }, this.#tags, this.#question, this.#adopt);
    this.element = el(
      'section',
      { class: 'answer' },
      origin,
      this.#verdict,
      sentence.element,
      this.#assumed,
      ...messages,
    );
  }

  /** @param {Now} now */
  update(now) {
    const { said, words, preview } = now;
    const { id, tone } = said.verdict;
    const key = typedKey(now);
    setAttribute(this.element, 'aria-label', words.text('verdict.label'));
    setAttribute(this.#verdict, 'data-verdict', id);
    setAttribute(this.#verdict, 'data-tone', tone);
    const ofKey = key && (key.linesUp === null ? '' : key.linesUp ? 'on' : 'off');
    const { records } = now.report;
    const ofStep = records && said.charts.length > 0 ? signOf(records, records.step) : undefined;
    const ofDetail = id === 'assumed-value' ? null : (ofKey ?? ofStep);
    setSign(this.#verdict, preview ? '' : (ofDetail ?? signOfAnswer(id, tone)));
    const { counts, lead, rest } = said.sentence;
    // The sentence about a pinned key becomes the headline.
    this.#sentence.update(now, preview?.sentence ?? (key ? { counts, lead: rest, rest: lead } : said.sentence));
    patch(this.#assumed, nodes(said.assumed));
    this.#assumed.hidden = said.assumed.length === 0 || preview !== null;
    this.#showOrigin(now);
  }

  /** @param {Now} now */
  #showOrigin({ state: { scenario }, report, words, preview }) {
    const { example } = scenario;
    const preset = this.#presets.find(({ id }) => id === example?.id);
    const isUnchanged = preset && settingsOf(preset.link) === settingsOf(report.link);
    const name = preset && words.text('page.exampleNamed', { name: words.text(`presets.${preset.id}`) });
    const label = !name ? words.text('page.example') : isUnchanged ? name : words.text('page.changed', { name });
    patch(this.#tags, [
      ...(preview ? [el('span', { class: 'tag solid' }, words.text('page.preview.tag'))] : []),
      el('span', { class: example ? 'tag' : 'tag own' }, example ? label : words.text('page.own')),
    ]);
    const isAsked = isUnchanged && !preview && (valueOf(preset.link, 'panel') || 'mapping') === report.settings.panel;
    setText(this.#question, isAsked ? words.text(`question.${preset.id}`) : '');
    setText(this.#adopt, words.text('page.adopt'));
    this.#adopt.hidden = !example?.added || preview !== null;
  }
}
