// Ctrl+Z. A browser has one undo history for all text fields, and moves the focus to the field that a step belongs to.

/** The history action that a key press asks for, if any. @param {KeyboardEvent} event */
function actionOf({ key, ctrlKey, metaKey, altKey, shiftKey }) {
  if (altKey || !(ctrlKey || metaKey)) return null;
  if (key.toLowerCase() === 'z') return shiftKey ? 'redo' : 'undo';
  return ctrlKey && key === 'y' ? 'redo' : null;
}

/**
 * In the empty key input, Ctrl+Z undoes a step of the scenario. In any field, it leaves the other fields alone.
 * @param {HTMLInputElement} input
 * @param {HTMLElement} frame
 * @param {import('../element/actions.js').Actions} actions
 * @param {AbortSignal} signal
 */
export function acceptUndo(input, frame, actions, signal) {
  const moveInHistory = (/** @type {KeyboardEvent} */ event) => {
    const type = actionOf(event);
    // With no step to redo, the browser may still have typed text to bring back.
    if (!type || input.value !== '' || (type === 'redo' && !actions.canRedo())) return;
    event.preventDefault();
    actions.send({ type }, 'link');
  };
  const keepFocus = (/** @type {InputEvent} */ event) => {
    const { activeElement } = /** @type {Document | ShadowRoot} */ (frame.getRootNode());
    if (event.inputType.startsWith('history') && event.target !== activeElement) event.preventDefault();
  };
  input.addEventListener('keydown', moveInHistory, { signal });
  frame.addEventListener('beforeinput', keepFocus, { signal });
}
