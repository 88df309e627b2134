// Elements and texts of what the engine says: a text is a list of pieces, see `src/say/text.rs`.

import { badge, el, sign } from './dom.js';

/** @typedef {import('../pkg/copartition.js').Text} Text */
/** @typedef {import('../pkg/copartition.js').Piece} Piece */
/** @typedef {(field: string) => Node | null} Handle the control for a value that can be set in place */

/** What the client draws; everything else that has no partition is no draw. */
const DRAWN = ['random', 'sticky', 'round-robin'];

/** A key as it is shown: isolated from the direction of the text around it. @param {string} key */
export const keyNode = (key) => el('bdi', { class: key === '' ? 'key empty' : 'key', title: key.length > 9 ? key : null }, key === '' ? '""' : key);

/** A Redis key with its hashed part marked, and its `assumed` prefix. @param {{before: string, hashed: string, after: string, blamed?: boolean, assumed?: string}} key */
export function redisKey({ before, hashed, after, blamed = false, assumed = '' }) {
  const [start, part] = before ? [before.slice(assumed.length), hashed] : ['', hashed.slice(assumed.length)];
  const prefix = assumed ? [el('span', { class: 'assumed' }, assumed)] : [];
  return el('bdi', { class: 'key', 'data-blamed': blamed }, ...prefix, start, el('span', { class: 'hashed' }, part), after);
}

/** A button that sets link fields. A listener on an ancestor applies them. @param {Extract<Piece, {set: unknown}>} piece */
export function setButton({ set, text, title }) {
  // Speech input finds a button by its visible text, so its name includes that.
  const name = title.includes(text) ? title : `${text}: ${title}`;
  return el('button', { type: 'button', class: 'plain', 'data-set': JSON.stringify(set), 'aria-label': name, 'aria-disabled': set.length === 0 ? 'true' : null }, text);
}

/** @param {Piece} piece @param {Handle} [handle] @returns {string | Node} */
function nodeOf(piece, handle) {
  if (typeof piece === 'string') return piece;
  if ('key' in piece) return piece.on ? el('span', { class: 'on' }, keyNode(piece.key)) : keyNode(piece.key);
  if ('none' in piece) return el('em', { class: 'nokey' }, piece.none);
  if ('hashed' in piece) return redisKey(piece);
  if ('count' in piece) return handle?.(piece.count) ?? piece.text;
  if ('way' in piece) return el('span', { class: DRAWN.includes(piece.way) ? 'random' : 'absent', title: piece.title }, el('span', { class: 'hidden' }, piece.text));
  if ('topic' in piece) return el('span', { title: piece.text }, badge(piece.topic.toUpperCase()), el('span', { class: 'hidden' }, piece.text));
  if ('on' in piece) return el('span', { class: 'on' }, piece.on);
  if ('code' in piece) return el('code', { title: piece.code }, piece.code);
  if ('link' in piece) return el('a', { href: piece.link, target: '_blank', rel: 'noopener noreferrer' }, piece.text);
  if ('choose' in piece) return handle?.(piece.choose) ?? piece.text;
  return setButton(piece);
}

/** @param {Text} text @param {Handle} [handle] */
export const nodes = (text, handle) => text.map((piece) => nodeOf(piece, handle));

/** The same with a paragraph for each line; a line end in code is one of its own. @param {Text} text */
export function paragraphs(text) {
  const made = [el('p')];
  for (const node of nodes(text)) {
    const [first, ...rest] = typeof node === 'string' ? node.split('\n') : [node];
    made.at(-1)?.append(first);
    made.push(...rest.map((line) => el('p', {}, line)));
  }
  return made;
}

/** The same as it is read aloud, see `Text::plain`. @param {Text} text */
export const plain = (text) => text.map((piece) => {
  if (typeof piece === 'string') return piece;
  if ('key' in piece) return piece.key || '""';
  if ('hashed' in piece) return piece.before + piece.hashed + piece.after;
  if ('none' in piece) return piece.none;
  if ('on' in piece) return piece.on;
  return 'code' in piece ? piece.code : piece.text;
}).join('');

/** A note's body. @param {import('../pkg/copartition.js').Block[]} blocks */
export const blocks = (blocks) => blocks.map((block) => {
  if ('text' in block) return el('p', {}, ...nodes(block.text));
  if ('list' in block) return el('ul', {}, ...block.list.map((item) => el('li', {}, ...nodes(item))));
  if ('code' in block) return el('p', {}, el('code', {}, block.code));
  return el('dl', { class: 'bars' }, ...block.bars.flatMap(({ label, share, text, linesUp }) => {
    const bar = el('span', { class: `bar ${linesUp ? 'on' : 'neutral'}`, 'aria-hidden': 'true' });
    bar.style.setProperty('--share', String(share));
    return [el('dt', {}, ...nodes(label)), el('dd', {}, bar, el('b', {}, text))];
  }));
});

/** The sign of an answer with its word. @param {boolean} on @param {string} word */
export const answer = (on, word) => el('span', { class: 'short' }, sign(on ? 'on' : 'off'), el('b', {}, word));
