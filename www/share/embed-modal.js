// The modal that the embed dialog, and the question before it, are shown in.

import { freshId } from '../ui/controls.js';
import { el } from '../ui/dom.js';

/** Events that the figure behind the dialog, or its page, would take for its own. */
const CONTAINED_EVENTS = ['cp-ready', 'cp-render', 'cp-change', 'cp-pin', 'cp-error', 'keydown', 'drop'];

/** The element that is being shared. @param {import('./share.js').Shown} shown */
export const hostOf = ({ frame }) => /** @type {ShadowRoot} */ (frame.getRootNode()).host;

/** Adds a dialog for the caller to show. It removes itself when it closes. @param {import('./share.js').Sharing} stage @param {HTMLElement[]} content */
export function addModal(stage, ...content) {
  const shown = stage.shown();
  const { words, frame, report } = shown;
  const title = el('h2', { id: freshId() }, words.text('embed.title'));
  const close = el('button', { type: 'button', class: 'plain' }, words.text('embed.close'));
  const header = el('header', {}, title, close);
  const dialog = el('dialog', { class: 'embed-dialog', 'aria-labelledby': title.id }, header, ...content);
  for (const type of CONTAINED_EVENTS) dialog.addEventListener(type, (event) => event.stopPropagation());
  // A chart takes Escape to unpin, which would keep the dialog open.
  dialog.addEventListener(
    'keydown',
    ({ key, defaultPrevented }) => key === 'Escape' && defaultPrevented && dialog.close(),
  );
  close.addEventListener('click', () => dialog.close());
  // Back, Forward and a file that was still being read change the scenario behind the dialog.
  const listening = new AbortController();
  const { signal } = listening;
  addEventListener('popstate', () => dialog.close(), { signal });
  const closeIfChanged = () => stage.shown().report.link !== report.link && dialog.close();
  hostOf(shown).addEventListener('cp-change', closeIfChanged, { signal });
  dialog.addEventListener('close', () => {
    listening.abort();
    dialog.remove();
  });
  frame.append(dialog);
  // Closing the Share menu first focuses its button, to which the dialog then returns.
  /** @type {HTMLElement | null} */ (frame.querySelector(':popover-open'))?.hidePopover();
  return dialog;
}
