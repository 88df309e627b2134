// The page: its bar, and the address bar. It uses the element like anyone else would.

import '../co-partition-define.js';
import { Address } from './address.js';
import { choices } from '../element/engine.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { asToolbar, oneStop } from '../ui/one-stop.js';
import { READABLE, fieldsOf, givenAway } from '../element/link.js';
import { loadWords } from '../element/words.js';
import { presetPage } from '../share/address.js';
import { copy } from '../share/copy.js';

const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const element = /** @type {import('../co-partition.js').CoPartition} */ (document.querySelector('co-partition'));
const header = /** @type {HTMLElement} */ (document.querySelector('header'));
const buttons = /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('button[data-field]'));

/** The reader's language, where the link names none. */
document.documentElement.lang = navigator.languages.some((lang) => /^(id|in)\b/i.test(lang)) ? 'id' : 'en';

/** What a link says about the bar, if it is one of the bar's choices; a later field holds. @param {string} name */
function fromLink(name) {
  const said = [...element.link.matchAll(new RegExp(`(?:^|[:&])${name}=([a-z]+)`, 'g'))].map(([, value]) => value);
  const choices = [...buttons].filter((button) => button.dataset.field === name).map((button) => button.dataset.value);
  return said.filter((value) => choices.includes(value)).at(-1);
}

/** @type {{lang?: string, theme?: string}} what the link said when the bar was last set */
let shown = {};
/** What the bar is said in, once it is there. @type {import('../element/words.js').Words | null} */
let spoken = null;

/** The presets, as far as they can be had: the bar does without. */
const presetsOf = () => choices().then(({ presets }) => presets, () => []);
// So the engine is compiled while the words are on their way.
presetsOf();

async function bar() {
  const now = { lang: fromLink('lang'), theme: fromLink('theme') };
  const theme = now.theme ?? 'auto';
  setAttribute(document.documentElement, 'data-theme', theme === 'auto' ? null : theme);
  const asked = now.lang ?? document.documentElement.lang;
  // The language changes with its words; until they can be had, each change tries again.
  const had = await loadWords(asked).catch(() => spoken);
  if (!had) return;
  spoken = had;
  const { lang } = had;
  if (lang === asked) {
    shown = now;
    document.documentElement.lang = lang;
  }
  header.lang = lang;
  document.title = had.text('page.title');
  for (const text of document.querySelectorAll('[data-words]')) setText(text, had.text(/** @type {HTMLElement} */ (text).dataset.words ?? ''));
  for (const group of document.querySelectorAll('[data-label]')) setAttribute(group, 'aria-label', had.text(/** @type {HTMLElement} */ (group).dataset.label ?? ''));
  for (const button of buttons) {
    const chosen = button.dataset.field === 'lang' ? lang : theme;
    setAttribute(button, 'aria-pressed', button.dataset.value === chosen ? 'true' : 'false');
  }
  asToolbar(byId('tools'), had.text('page.tools'));
  // As a link, so that Back leads out of it again.
  const kept = Object.entries(now).flatMap(([name, value]) => (value ? [`&${name}=${value}`] : []));
  setAttribute(byId('learn'), 'href', `#v1:lesson=partitions${kept.join('')}`);
  // The single-file page has no Help link.
  document.getElementById('help')?.setAttribute('href', lang === 'en' ? 'help/guide.html' : `help/guide.${lang}.html`);
  note();
  steps();
}

/** @type {import('./address.js').Shown} what the address bar shows */
let said = { length: 0, beside: false, kept: true };

const lock = /** @type {SVGElement} */ (document.querySelector('#note svg'));

/** Before the button that copies the link stands what is in it. @param {string} [answer] what was just done, in its place */
async function note(answer) {
  const presets = await presetsOf();
  const words = spoken;
  if (!words) return;
  const given = givenAway(element.link, presets).map((id) => words.text(`gives.${id}`));
  const hints = [said.beside && 'beside', given.length > 0 && 'typed'].filter(Boolean);
  const name = said.beside ? (said.kept ? 'kept' : 'lost') + (given.length > 0 ? 'Rest' : '')
    : given.length === 0 ? 'privacy' : said.length > READABLE ? 'typedLong' : 'typed';
  // There is room for the first of it, and for the others behind the button.
  const text = answer ?? words.text(`page.${name}`, { n: said.length, what: given[0] });
  const box = byId('note');
  setAttribute(byId('copy'), 'title', (hints.length > 0 ? hints : ['privacy']).map((id) => words.text(`page.copyHint.${id}`, { what: words.list(given) })).join(' '));
  setAttribute(box, 'data-note', name);
  // As a new element, which has no place before from which it could move.
  if (box.textContent !== text) box.replaceChildren(el('span', {}, ...(text === words.text('page.privacy') ? [lock.cloneNode(true)] : []), text));
}

/** The name of the preset that was shown last. */
let last = '';

/** Which preset is shown, or was and is changed; and whether there is something to undo. */
async function steps() {
  const presets = await presetsOf();
  const words = spoken;
  if (!words) return;
  // Another panel of it is no change.
  const settings = (/** @type {string} */ link, panel = /(?:^|&)panel=\w+/) => fieldsOf(link).replace(panel, '').replace(/^&/, '');
  // An address may name the first panel, which needs no name.
  const [fields, set] = [settings(element.link, /(?:^|&)panel=mapping/), settings(element.link)];
  const same = presets.filter(({ link }) => settings(link) === set);
  const preset = same.find(({ link }) => fieldsOf(link) === fields) ?? same.find(({ id }) => id === last) ?? same[0];
  if (preset) last = preset.id;
  // The user's own keys or cluster output are not a changed preset.
  else if (/[:&](assumed=|observed=(?![^&]*note\+example))/.test(element.link)) last = '';
  const name = last && words.text(`presets.${last}`);
  setText(byId('name'), preset || !last ? name : words.text('page.changed', { name }));
  for (const [id, may] of [['undo', address.ways.back], ['redo', address.ways.forward]]) setAttribute(byId(String(id)), 'aria-disabled', may ? 'false' : 'true');
  for (const id of ['undo', 'redo']) setAttribute(byId(id), 'title', words.text(`page.${id}`));
  setAttribute(byId('keep'), 'aria-pressed', element.keepsBefore ? 'true' : 'false');
}

oneStop(byId('tools'));
for (const button of buttons)
  button.addEventListener('click', () => element.edit(button.dataset.field ?? '', button.dataset.value ?? ''));

byId('skip').addEventListener('click', (event) => {
  const root = element.shadowRoot;
  const chart = root?.querySelector('.chart:not([hidden]) canvas') ?? root?.querySelector('[aria-selected="true"]');
  if (!(chart instanceof HTMLElement)) return;
  // The fragment is the scenario's.
  event.preventDefault();
  chart.focus();
});

const address = new Address(element, (now) => {
  said = now;
  follow();
});

byId('undo').addEventListener('click', () => address.go(-1));
byId('redo').addEventListener('click', () => address.go(1));
byId('keep').addEventListener('click', () => {
  element.keepBefore(!element.keepsBefore);
  steps();
});

byId('copy').addEventListener('click', async () => {
  const words = spoken;
  if (!words) return;
  const text = byId('copy-text');
  const link = presetsOf().then((presets) => presetPage(element.link, presets) ?? address.copied());
  const done = await copy(link);
  setText(text, words.text(done ? 'page.copied' : 'page.copyFailed'));
  if (done && (await link).length > READABLE) note(words.text('page.copiedLong'));
  setTimeout(() => {
    setText(text, words.text('page.copyLink'));
    note();
  }, 3000);
});

/** A lesson takes the whole page; the figure that stands in it until the element draws may be the answer. */
function teach() {
  const { lesson } = element;
  document.documentElement.toggleAttribute('data-lesson', lesson !== '');
  document.documentElement.toggleAttribute('data-presents', lesson !== '' && /[:&]view=present(?:&|$)/.test(element.link));
  if (lesson !== '') element.querySelector('.fallback')?.remove();
}

/** The bar as the link has it by now. */
function follow() {
  teach();
  if (fromLink('lang') !== shown.lang || fromLink('theme') !== shown.theme) bar();
  else {
    note();
    steps();
  }
}

element.addEventListener('cp-change', follow);
// Without a picture there is nothing that the bar could set.
element.addEventListener('cp-error', () => { document.documentElement.toggleAttribute('data-dead', element.report === null); });
element.addEventListener('cp-ready', () => {
  document.documentElement.removeAttribute('data-dead');
  if (!spoken) bar();
});

/** So many milliseconds after the first picture nobody waits for anything any more. */
const CALM = 5000;
element.addEventListener('cp-ready', () => setTimeout(() => import('./ahead.js').then(({ loadAhead }) => loadAhead(), () => {}), CALM), { once: true });

address.arrive().then(teach);
bar();
