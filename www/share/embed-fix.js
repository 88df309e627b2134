// Asks whether a figure includes the fix that is being previewed. The embed dialog then has one scenario for all its outputs.

import { freshId } from '../ui/controls.js';
import { el } from '../ui/dom.js';
import { addModal, hostOf } from './embed-modal.js';

/** Resolves once the preview is applied or closed, or to false if the author cancels. @param {import('./share.js').Sharing} stage */
export async function settlePreview(stage) {
  const shown = stage.shown();
  const { words } = shown;
  const question = el('p', { id: freshId() }, words.text('embed.previewing'));
  const apply = el('button', { class: 'plain primary', value: 'apply', autofocus: true }, words.text('embed.applyFix'));
  const omit = el('button', { class: 'plain', value: 'omit' }, words.text('embed.omitFix'));
  const dialog = addModal(stage, el('div', { class: 'embed-fix' }, question, apply, omit));
  dialog.setAttribute('aria-describedby', question.id);
  for (const button of [apply, omit]) button.addEventListener('click', () => dialog.close(button.value));
  dialog.showModal();
  await new Promise((closed) => dialog.addEventListener('close', closed));
  if (dialog.returnValue === '') return false;
  if (dialog.returnValue === apply.value) stage.apply();
  else stage.closePreview();
  while (stage.shown().preview)
    await new Promise((rendered) => hostOf(shown).addEventListener('cp-render', rendered, { once: true }));
  return true;
}
