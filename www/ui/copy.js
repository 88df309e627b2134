// Text for the clipboard, which may still be on its way when it is asked for.

/**
 * Copies a text; whether that was allowed. To be called at once when a button is pressed: WebKit allows it only then, and waits for the text.
 * @param {string | Promise<string>} text
 * @returns {Promise<boolean>}
 */
export async function copy(text) {
  const coming = Promise.resolve(text);
  if (!navigator.clipboard) return coming.then(copyByCommand, () => false);
  const copyLater = () => coming.then((text) => navigator.clipboard.writeText(text)).then(() => true, () => false);
  if (typeof ClipboardItem === 'undefined' || !navigator.clipboard.write) return copyLater();
  try {
    const blob = coming.then((text) => new Blob([text], { type: 'text/plain' }));
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    return true;
  } catch {
    // A browser that takes no promise.
    return copyLater();
  }
}

/** A page on plain HTTP has no clipboard API. @param {string} text */
function copyByCommand(text) {
  const fill = (/** @type {ClipboardEvent} */ event) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', fill);
  // Older versions of WebKit copy only if some text is selected. Behind a modal dialog, none can be.
  let focused = document.activeElement;
  while (focused?.shadowRoot?.activeElement) focused = focused.shadowRoot.activeElement;
  const selected = document.createElement('textarea');
  Object.assign(selected, { value: text, readOnly: true });
  Object.assign(selected.style, { position: 'fixed', top: 0, opacity: 0, fontSize: '16px' });
  (focused?.closest('dialog, [popover]') ?? document.body).append(selected);
  selected.select();
  const isCopied = document.execCommand('copy');
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  selected.remove();
  document.removeEventListener('copy', fill);
  return isCopied;
}
