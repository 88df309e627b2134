// Accepts pastes and drops outside text fields: anywhere on the full page, or inside an element that is part of another page.

import { setAttribute } from '../ui/dom.js';

/** @param {Event} event */
export const isInField = (event) =>
  event
    .composedPath()
    .some(
      (node) =>
        node instanceof Element &&
        node.matches('textarea, input:not([type=checkbox], [type=radio], [type=range]), [contenteditable], dialog'),
    );

/**
 * @param {HTMLElement} frame
 * @param {boolean} hasDocument
 * @param {(source: File | string) => void} receive
 * @param {AbortSignal} signal
 * @param {() => void} [expectFile] called when a file is dragged in
 */
export function acceptAnywhere(frame, hasDocument, receive, signal, expectFile) {
  const area = hasDocument ? document.documentElement : frame;
  // Text that is dragged within the page is not input.
  let isOwnDrag = false;
  for (const type of ['dragstart', 'dragend'])
    document.addEventListener(type, () => (isOwnDrag = type === 'dragstart'), { signal });

  /** @param {Event} event @param {DataTransfer | null} data */
  const handle = (event, data) => {
    if (!data || event.defaultPrevented) return;
    // Copied cells come with a picture of them, and a dragged file may come with its path.
    const isFile =
      data.types.includes('Files') && !(event.type === 'paste' && data.files[0]?.type.startsWith('image/'));
    if (!isFile && (isOwnDrag || isInField(event) || !data.types.includes('text/plain'))) return;
    event.preventDefault();
    if (isFile && event.type === 'dragover' && !frame.hasAttribute('data-over')) expectFile?.();
    setAttribute(frame, 'data-over', event.type === 'dragover');
    const source = isFile ? data.files[0] : data.getData('text/plain');
    if (source && (event.type === 'drop' || event.type === 'paste')) receive(source);
  };
  area.addEventListener('paste', (event) => handle(event, event.clipboardData), { signal });
  for (const type of /** @type {const} */ (['dragover', 'dragleave', 'drop']))
    area.addEventListener(type, (event) => handle(event, event.dataTransfer), { signal });
}
