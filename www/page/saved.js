// The keys in a page that the CLI has saved: base64 of gzip, in several blocks so that no task is long.

import { fromBase64 } from '../base/files.js';

const nextTask = () => new Promise((resolve) => setTimeout(resolve));

/** `null` if the keys are in the link. @returns {Promise<import('../state/scenario.js').Beside | null>} */
export async function savedKeys() {
  if (document.readyState === 'loading')
    await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  const parts = [];
  for (const block of document.querySelectorAll('template[data-keys]')) {
    parts.push(fromBase64(/** @type {HTMLTemplateElement} */ (block).content.textContent ?? ''));
    await nextTask();
  }
  if (parts.length === 0) return null;
  const table = new Response(new Blob(parts).stream().pipeThrough(new DecompressionStream('gzip')));
  const rows = new Uint8Array(await table.arrayBuffer());
  // Joining the parts and handing them to the engine each take a while.
  await nextTask();
  return { rows, texts: [] };
}
