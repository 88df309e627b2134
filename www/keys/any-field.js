// Recognises tool output that is pasted into a text field meant for something else.

/** Tool output has several lines or words. Anything shorter is pasted without delay. */
const MAY_BE_OUTPUT = /\S\s*\n\s*\S|(\S+ +){3}|"logDirs"|"key-count"|CROSSSLOT|(partition|serializer|sasl)\S* ?=/;

/** Whether the output is what the field asks for. @param {string} field @param {string} text @param {import('./read.js').Detected} found */
function belongsIn(field, text, { kind, value }) {
  if (field === 'redis.layout' && value.includes('=source+layout&')) return true;
  if (field === 'redis.command' && value.includes('=source+command') && !/slot/i.test(text)) return true;
  return kind === 'keys' || kind === 'redis-keys';
}

/**
 * Detection is asynchronous, so the paste is held back, and repeated if the text is not tool output.
 * @param {HTMLElement} frame
 * @param {(text: string) => Promise<import('./read.js').Detected>} detect
 * @param {(text: string) => void} receive
 * @param {AbortSignal} signal
 */
export function acceptInFields(frame, detect, receive, signal) {
  /** @param {ClipboardEvent} event */
  const intercept = async (event) => {
    const { target } = event;
    const text = event.clipboardData?.getData('text/plain') ?? '';
    const isField =
      target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && target.type === 'text');
    if (!isField || 'isRepeated' in event || frame.dataset.controls !== 'all' || target.closest('dialog')) return;
    const field = target.dataset.field ?? '';
    // The key field imports several lines itself.
    if (!MAY_BE_OUTPUT.test(text.slice(0, 2000)) || (field === 'add' && text.trim().includes('\n'))) return;
    event.preventDefault();
    event.stopPropagation();
    const found = await detect(text).catch(() => null);
    if (found && !belongsIn(field, text, found)) return receive(text);
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    if (
      !target.dispatchEvent(
        Object.assign(new Event('paste', { cancelable: true }), { clipboardData, isRepeated: true }),
      )
    )
      return;
    // Only this keeps the field's undo history.
    if (target.matches(':focus') && document.execCommand('insertText', false, text)) return;
    target.setRangeText(text, target.selectionStart ?? 0, target.selectionEnd ?? 0, 'end');
    target.dispatchEvent(new Event('input', { bubbles: true }));
  };
  frame.addEventListener('paste', intercept, { capture: true, signal });
}
