// The keys in a page that the CLI has saved: base64 of gzip, in several blocks so that no task is long.

import { fromBase64 } from '../base/files.js';

const nextTask = () => new Promise((resolve) => setTimeout(resolve));

/** Empty if the keys are in the link. @returns {Promise<import('../element/store.js').Rest>} */
export async function savedKeys() {
  if (document.readyState === 'loading')
    await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  const blocks = [...document.querySelectorAll('template[data-keys]')];
  if (blocks.length === 0) return {};
  const packed = new ReadableStream({
    async pull(stream) {
      await nextTask();
      const block = /** @type {HTMLTemplateElement | undefined} */ (blocks.shift());
      if (block) stream.enqueue(fromBase64(block.content.textContent ?? ''));
      else stream.close();
    },
  });
  const table = new Response(packed.pipeThrough(new DecompressionStream('gzip')));
  const rows = new Uint8Array(await table.arrayBuffer());
  // Joining the parts and handing them to the engine each take a while.
  await nextTask();
  return { data: { rows } };
}
