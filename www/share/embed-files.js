// The files that an author uploads for a live figure.

import { isAlone, load } from '../base/files.js';
import { isLocal } from './address.js';

export const ARCHIVE = 'copartition.zip';
/** In megabytes. The published engine has about half of this, and that of `cargo xtask serve` much more. */
const MAX_OPTIMIZED = 6;

/** A built site has the archive, and `cargo xtask serve` bundles it on request. @param {string | null} site */
export const hasArchive = (site) =>
  site !== null && !isAlone() && (isLocal(site) || document.querySelector('meta[name="copartition-file"]') !== null);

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
