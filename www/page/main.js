// The page around the element: its header and the address bar.

import '../co-partition-define.js';
import { choices } from '../base/engine.js';
import { valueOf } from '../base/fields.js';
import { isAlone } from '../base/files.js';
import { READABLE } from '../base/link.js';
import { loadWords } from '../base/words.js';
import { setAttribute, setText } from '../ui/dom.js';
import { Address } from './address.js';

/** Once the first chart has been there for this many milliseconds, everything else is loaded for offline use. */
const CALM = 5000;

const root = document.documentElement;
const element = /** @type {import('../co-partition.js').CoPartition} */ (document.querySelector('co-partition'));

// A page of one file has no index.html beside it.
if (isAlone()) element.full = location.href.replace(/[?#].*/s, '');
// The reader's language holds where the link names none.
root.lang = navigator.languages.some((lang) => /^(id|in)\b/i.test(lang)) ? 'id' : 'en';
// The engine compiles while the words download. The element reports a failure.
choices().catch(() => {});

/** Only a page that the workshop's server serves has a room. */
const room = document.querySelector('meta[name="copartition-room"]') && import('../room/room.js').catch(() => null);

/** @type {import('./address.js').Shown} */
let inAddress = { length: 0, isPartial: false, isStored: true };

/** The messages of the Share menu about the link and the address bar. */
const linkNotes = () => [
  ...(inAddress.length > READABLE ? ['page.longLink'] : []),
  ...(inAddress.isPartial ? [inAddress.isStored ? 'page.kept' : 'page.lost'] : []),
];

/** @type {ReturnType<typeof setTimeout> | undefined} */
let ahead;
let isReady = false;

const loadAhead = () =>
  import('./ahead.js').then(
    (module) => module.loadAhead(),
    () => {},
  );

/** A lesson loads what it needs itself, so the rest waits until the student leaves it or opens the editor. */
function scheduleAhead() {
  if (element.lesson !== '' && element.lesson !== 'new') {
    clearTimeout(ahead);
    ahead = undefined;
  } else if (isReady) ahead ??= setTimeout(loadAhead, CALM);
}

/** Brings the page up to date with the element's link. @returns {Promise<void>} */
async function follow() {
  const { link, lesson } = element;
  const theme = valueOf(link, 'theme');
  setAttribute(root, 'data-theme', ['light', 'dark'].includes(theme) ? theme : null);
  // A lesson takes the whole page, and the pre-rendered figure may be its answer.
  setAttribute(root, 'data-lesson', lesson !== '');
  setAttribute(root, 'data-presents', lesson !== '' && valueOf(link, 'view') === 'present');
  if (lesson !== '') element.querySelector('.fallback')?.remove();
  scheduleAhead();

  // If the language cannot be loaded, the next change tries again.
  const words = await loadWords(valueOf(link, 'lang') || root.lang).catch(() => null);
  if (!words) return;
  if (link !== element.link) return follow();
  // Setting `lang` restyles the whole page, even if its value stays.
  for (const part of [root, ...document.querySelectorAll('header')]) setAttribute(part, 'lang', words.lang);
  document.title = words.text('page.title');
  for (const text of document.querySelectorAll('[data-words]'))
    setText(text, words.text(text.getAttribute('data-words') ?? ''));
  // The single-file page has none of these links.
  for (const essay of document.querySelectorAll('.essay'))
    essay.setAttribute('href', words.lang === 'en' ? 'essay/index.html' : 'essay/id.html');
  document.getElementById('help')?.setAttribute('href', words.lang === 'en' ? 'help/guide.html' : 'help/guide.id.html');
  const note = /** @type {HTMLElement} */ (document.getElementById('note'));
  const notes = linkNotes().map((id) => words.text(id, { n: inAddress.length }));
  setText(note, notes.join(' '));
  (await room)?.showWayBack(element, words.lang);
}

document.getElementById('skip')?.addEventListener('click', (event) => {
  const { shadowRoot } = element;
  const chart =
    shadowRoot?.querySelector('.chart:not([hidden]) [tabindex]') ??
    shadowRoot?.querySelector('[role="tab"][tabindex="0"]');
  if (!(chart instanceof HTMLElement)) return;
  // The fragment is the scenario's.
  event.preventDefault();
  chart.focus();
});

const address = new Address(element, (shown) => {
  inAddress = shown;
  follow();
});

element.addEventListener('cp-change', follow);
element.addEventListener('cp-ready', () => {
  isReady = true;
  follow();
});

address.arrive().then(follow);
