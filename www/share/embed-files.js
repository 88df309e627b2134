// The files that an author uploads for a live figure.

import { isAlone, load } from '../base/files.js';
import { freshId } from '../ui/controls.js';
import { el, exactField } from '../ui/dom.js';
import { isLocal } from './address.js';

export const ARCHIVE = 'copartition.zip';
/** In megabytes. The published engine has about half of this, and that of `cargo xtask serve` much more. */
const MAX_OPTIMIZED = 6;

/** A built site has the archive, and `cargo xtask serve` bundles it on request. The npm package's room has none. @param {string | null} site */
export const hasArchive = (site) =>
  site !== null &&
  !isAlone() &&
  !document.querySelector('meta[name="copartition-archive"][content="none"]') &&
  (isLocal(site) || document.querySelector('meta[name="copartition-file"]') !== null);

/** `null` if the site cannot supply it. @param {string | null} site */
export const loadArchive = (site) =>
  fetch(`${site}${ARCHIVE}`)
    .then((response) => (response.ok ? response.blob() : null))
    .catch(() => null);

/** A warning if this page runs the unoptimized engine; otherwise empty. @param {import('../base/words.js').Words} words */
export async function engineWarning(words) {
  const file = await load('pkg/copartition_bg.wasm')
    .then((response) => response.blob())
    .catch(() => null);
  const n = Math.round((file?.size ?? 0) / 1e6);
  return n > MAX_OPTIMIZED ? words.text('embed.unoptimized', { n }) : '';
}

/**
 * The field for the address of the files. `onChange` gets a folder's address, or undefined if the field is empty.
 * @param {import('../base/words.js').Words} words @param {{usual: string, initial: string, offered?: string}} folders @param {(folder?: string) => void} onChange
 */
export function folderField(words, { usual, initial, offered }, onChange) {
  const hint = el('p', { class: 'hint', id: freshId() }, words.text('embed.folderHint'));
  const input = exactField('input', {
    value: initial,
    placeholder: usual,
    inputmode: 'url',
    'aria-describedby': hint.id,
  });
  input.addEventListener('input', () => onChange(input.value.trim().replace(/[^/]$/, '$&/') || undefined));
  const label = el('label', {}, el('b', {}, words.text('embed.folder')), input);
  if (!offered || offered === initial) return el('div', { class: 'embed-folder' }, label, hint);
  // Pasted code may come from anyone, so its script is never adopted unasked.
  const use = el('button', { type: 'button', class: 'link under' }, words.text('embed.useFolder', { folder: offered }));
  const offer = el('p', { class: 'hint' }, words.text('embed.pastedFolder', { host: new URL(offered).host }), ' ', use);
  use.addEventListener('click', () => {
    onChange((input.value = offered));
    input.focus();
    offer.remove();
  });
  return el('div', { class: 'embed-folder' }, label, hint, offer);
}
