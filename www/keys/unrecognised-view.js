// Replaces the answer while the last input is neither keys nor known output. The text stays in memory only.

import { button } from '../ui/button.js';
import { commandNode } from '../ui/command.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { clientFacts } from './client-facts.js';

/** @typedef {import('./import.js').Unrecognised} Unrecognised */

/** The text with these names marked, in any case and with any punctuation. @param {string} text @param {string[]} names */
function marked(text, names) {
  if (names.length === 0) return [text];
  const patterns = names.map((name) => name.match(/[a-z\d]+/gi)?.join('[-_. ]?'));
  const parts = text.split(new RegExp(`\\b(${patterns.join('|')})\\b`, 'i'));
  return parts.map((part, index) => (index % 2 === 1 ? el('mark', {}, part) : part));
}

/** The message id and command of each step for text about Redis. */
const REDIS_STEPS = [
  ['unrecognised.redis.masters', 'redis-cli --cluster check HOST:PORT'],
  ['unrecognised.redis.sizes', 'redis-cli -h HOST -p PORT --bigkeys'],
];

/** The start screen handles the button, as it does its own questions. @param {import('../base/words.js').Words} words */
function redisSteps(words) {
  const open = el(
    'button',
    { type: 'button', class: 'plain', 'data-question': 'redis' },
    words.text('unrecognised.redis.open'),
  );
  const header = el('header', {}, el('h3', {}, words.text('unrecognised.redis')), open);
  const steps = REDIS_STEPS.flatMap(([id, command]) => [el('p', {}, words.text(id)), commandNode(command)]);
  const hint = el('small', { class: 'hint' }, words.text('unrecognised.redis.paste'));
  return el('section', { class: 'client-facts redis-steps' }, header, ...steps, hint);
}

export class UnrecognisedView {
  /** @param {HTMLElement} element @param {import('./client-facts.js').Probe} probe computes the samples */
  constructor(element, probe) {
    this.element = element;
    this.probe = probe;
  }

  /**
   * @param {Unrecognised | undefined} input
   * @param {import('../base/words.js').Words} words
   * @param {import('../base/engine.js').Offers} offers
   * @param {HTMLElement[]} warnings about the file that the text is from
   */
  update(input, words, offers, warnings) {
    const wasHidden = this.element.hidden;
    this.element.hidden = !input;
    if (!input) return patch(this.element, []);
    const clients = input.clients.flatMap((id) => {
      const facts = offers.facts(id);
      return facts ? [{ ...facts, id, name: offers.title(id) }] : [];
    });
    // A text names a library without its versions or partitioner.
    const names = [...new Set(clients.map(({ name }) => name.replace(/( [<>≤≥(·]|[:,]| \d+\.).*/, '')))];
    const title = words.text(names.length > 0 ? 'unrecognised.titleNamed' : 'unrecognised.title', {
      clients: words.list(names),
    });
    const isRedis = input.message.startsWith('observed.unsupported.redis.');
    // A Redis password is never a key. Other text may only resemble a secret, such as URLs with a token.
    const acts = isRedis && input.hasSecret ? ['close'] : ['close', 'lines'];
    const buttons = acts.map((act) => button(act, words.text(`unrecognised.${act}`)));
    setAttribute(this.element, 'aria-label', title);
    patch(this.element, [
      el('h2', {}, title),
      el('p', { role: 'status' }, words.text(input.message)),
      el('div', { class: 'filewarnings' }, ...warnings),
      el(
        'div',
        { class: 'kept' },
        input.isSensitive
          ? el('p', {}, words.text('unrecognised.hidden'))
          : el(
              'pre',
              { tabindex: 0, role: 'group', 'aria-label': words.text('data.pasted') },
              ...marked(input.start, names),
            ),
        el('div', {}, el('span', {}, words.text('unrecognised.kept')), ...buttons),
      ),
      ...(isRedis ? [redisSteps(words)] : []),
      ...clients.map((client) => clientFacts(client, words, this.probe)),
      ...(clients.length > 0 ? [el('small', { class: 'hint' }, words.text('unrecognised.catalog'))] : []),
    ]);
    // The field that was pasted into is hidden now.
    if (wasHidden) this.element.focus({ preventScroll: true });
  }
}
