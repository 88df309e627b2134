// Questions that need only counts. Each is answered in its row, and opens its view.

import { linkField } from '../base/fields.js';
import { BLANK } from '../state/own.js';
import { stepByArrows } from '../ui/controls.js';
import { el, patch, setAttribute, setText, sign } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { countIn } from '../ui/numbers.js';
import { plain } from '../ui/said.js';

/** @typedef {import('../state/scenario.js').Field} Field */
/** @typedef {{id: string, title: string, counts: string[]}} Question */

/** @type {Question[]} */
export const COUNT_QUESTIONS = [
  { id: 'join', title: 'page.counts.join', counts: ['a', 'b'] },
  { id: 'idle', title: 'page.start.idle', counts: ['topics', 'a', 'members'] },
  { id: 'change', title: 'page.start.change', counts: ['a', 'change'] },
];

/** Larger groups are left to the view, which computes them in slices. @type {Record<string, number>} */
const LIMITS = { topics: 20, members: 1000 };

/** The fields for this many unrelated topics with the same partition count. @param {number} topics @param {string} partitions @returns {Field[]} */
function equalTopics(topics, partitions) {
  const ids = Array.from({ length: topics }, (_, index) => ['a', 'b'][index] ?? `t${index + 1}`);
  return [
    ['topics', '2'],
    ['join', 'none'],
    ['assumed', [...ids.map((id) => `${id}.client`), 'members', 'masters'].join()],
    ...ids.flatMap(
      (id, index) =>
        /** @type {Field[]} */ ([
          [id, partitions],
          [`${id}.name`, `topic-${index + 1}`],
        ]),
    ),
  ];
}

export class CountQuestion {
  #question;
  #start;
  #probe;
  #counts;
  #open;
  #title = el('span');
  #answer = el('p', { role: 'status' });
  /** @type {import('../base/words.js').Words | null} */
  #words = null;

  /**
   * @param {import('../element/controller.js').Context} context
   * @param {Question} question
   * @param {Field[]} start the question's fields without any count
   * @param {(fields: Field[]) => void} open
   */
  constructor({ actions, choices, signal }, question, start, open) {
    this.#question = question;
    this.#start = start;
    this.#probe = actions.probe;
    this.#counts = question.counts.map((name) => ({
      name,
      most: LIMITS[name] ?? choices.maxPartitions,
      label: el('span'),
      input: el('input', {
        type: 'text',
        inputmode: 'numeric',
        placeholder: '?',
        enterkeyhint: 'go',
        autocomplete: 'off',
      }),
    }));
    for (const { input } of this.#counts) stepByArrows(input, 1, signal);
    const submit = () => (this.#wrong ? this.#wrong.input.focus() : open(this.#fields));
    this.#open = button('bare', `open-${question.id}`, submit, signal);
    this.#open.append(sign('right'));
    const inputs = el('div', {}, ...this.#counts.map(({ label, input }) => el('label', {}, label, input)));
    inputs.addEventListener('input', () => this.#showAnswer(), { signal });
    inputs.addEventListener('keyup', ({ key }) => key === 'Enter' && submit(), { signal });
    this.element = el('div', { class: 'count-question', role: 'group' }, this.#title, inputs, this.#open, this.#answer);
  }

  get #valid() {
    return this.#counts.filter(({ input, most }) => countIn(input.value) <= most);
  }

  get #wrong() {
    return this.#counts.find((count) => count.input.value !== '' && !this.#valid.includes(count));
  }

  /** @returns {Field[]} */
  get #fields() {
    const { topics, ...counts } = Object.fromEntries(
      this.#valid.map(({ name, input }) => [name, String(countIn(input.value))]),
    );
    const others = Number(topics) > 1 && counts.a ? equalTopics(Number(topics), counts.a) : [];
    return [...this.#start, ...others, ...Object.entries(counts)];
  }

  #showAnswer() {
    const [valid, wrong] = [this.#valid, this.#wrong];
    for (const { input } of this.#counts) setAttribute(input, 'aria-invalid', String(input === wrong?.input));
    if (wrong) return patch(this.#answer, [this.#words?.text('page.counts.range', { n: wrong.most }) ?? '']);
    const link = [BLANK, ...this.#fields.map(([field, text]) => linkField(field, text))].join('&');
    const said = valid.length === this.#counts.length ? this.#probe(link)?.said : null;
    if (!said || said.issues.length > 0) return patch(this.#answer, said ? [said.issues[0].text] : []);
    const { lead, rest } = said.sentence;
    patch(this.#answer, [el('b', {}, plain(lead)), ` ${plain(rest)} ${plain(said.assumed)}`]);
  }

  /** @param {import('../base/words.js').Words} words */
  update(words) {
    if (words.lang === this.#words?.lang) return;
    this.#words = words;
    const title = words.text(this.#question.title);
    setText(this.#title, title);
    for (const part of [this.element, this.#open]) setAttribute(part, 'aria-label', title);
    for (const { name, label } of this.#counts) setText(label, words.text(`page.counts.${name}`));
    this.#showAnswer();
  }
}
