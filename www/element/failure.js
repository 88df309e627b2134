// Says why an element cannot show its figure, and offers another try.

import { isAlone } from '../base/files.js';
import { TOO_OLD, isTooOld, runsWebAssembly } from '../base/support.js';
import { WITHOUT, loadWords } from '../base/words.js';
import { el } from '../ui/dom.js';

/** @param {import('../base/words.js').Words | null} words @param {() => void} retry */
export function retryButton(words, retry) {
  const button = el('button', { type: 'button' }, words?.text('state.again') ?? '');
  button.addEventListener('click', retry);
  return button;
}

/**
 * @typedef {object} Failed An element that has failed.
 * @property {HTMLElement} host
 * @property {import('./room.js').Room} room
 * @property {import('./store.js').Store} store
 * @property {import('./early-input.js').EarlyInput} early
 * @property {() => void} retry
 */

/** @param {any} error @param {Failed} element @param {AbortSignal} signal aborted by the next try */
export async function showFailure(error, element, signal) {
  const { room, store, early, retry } = element;
  const canRun = !isTooOld() && runsWebAssembly();
  if (canRun && !store.can.tools) early.showFailure(retry);
  else await explain(error, element, signal);
  if (canRun) {
    addEventListener('online', retry, { signal });
    // Another element has managed to load the files.
    document.addEventListener('cp-ready', retry, { signal });
  }
  room.tell('cp-error', { error });
}

/** A paragraph above the fallback, for a browser that cannot run any figure, and for the full page. @param {any} error @param {Failed} element @param {AbortSignal} signal */
async function explain(error, { host, room, store: { language }, early, retry }, signal) {
  early.hide();
  host.toggleAttribute('data-failed', true);
  const words = await loadWords(language).catch((other) => {
    error.file ??= other.file;
    return WITHOUT[language];
  });
  if (signal.aborted) return;
  if (isTooOld()) return room.empty(TOO_OLD[language]);
  const canRun = runsWebAssembly();
  // The fallback may be hidden, as another scenario's is, or be a loading state.
  const isEmpty = host.innerText.trim() === '' || host.querySelector('[aria-busy="true"]')?.getClientRects().length;
  const refused = isEmpty ? 'state.failedEmpty' : 'state.failed';
  const why = !canRun ? refused : error.file ? 'state.missing' : 'state.broken';
  // A single-file page has nowhere else to get a file, and a browser caches a truncated module while the page is open.
  const needsReload = error.file && (isAlone() || (error.name === 'SyntaxError' && error.file.endsWith('.js')));
  const button = canRun ? retryButton(words, needsReload ? () => early.reload() : retry) : '';
  room.empty(words.text(words.has(why) ? why : 'state.missing', { file: error.file }), button);
}
