// What the footer and the preview both show of a fix.

import { button } from '../ui/button.js';
import { commandNode } from '../ui/command.js';
import { copyInto } from '../ui/controls.js';
import { el, sign } from '../ui/dom.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {Now['said']['verdict']['fixes'][number]} Fix */

/** @param {Now} now */
export const ranked = ({ said }) => [...said.verdict.fixes].sort((one, other) => one.rank - other.rank);

/** A command with its Copy button, or the instructions if there is no command. @param {Fix} fix @param {Now} now */
export function instructions({ command, isLine, withheld, precondition = '' }, { words }) {
  if (!isLine) return el('p', { class: 'how' }, `${precondition} ${command}`.trim());
  const copy = button('copy', words.text('fix.copyButton'), { 'aria-label': words.text('fix.copy') });
  const line = el('div', { class: 'line' }, commandNode(command), copy);
  const first = withheld ?? precondition;
  return first ? el('div', { class: withheld ? 'withheld' : 'precondition' }, el('p', {}, first), line) : line;
}

/** @param {string[]} risks */
export const riskList = (risks) =>
  el('ul', { class: 'risks' }, ...risks.map((risk) => el('li', {}, sign('hot'), el('span', {}, risk))));

/** Copies a command, or selects it if the host page forbids copying. @param {HTMLElement} pressed @param {Fix | null} fix @param {Now} now */
export async function copyCommand(pressed, fix, { words }) {
  const code = pressed.parentElement?.querySelector('code');
  if (!(await copyInto(pressed, words, () => fix?.command ?? '')) && code) getSelection()?.selectAllChildren(code);
}

/** What takes the place of a salt under a join; `null` if none is withheld. @param {Now} now */
export function saltNote({ report, words }) {
  if (!report.load.withholdsSalt) return null;
  return {
    title: words.text(report.settings.join === 'global' ? 'fix.noSalt.global' : 'fix.noSalt'),
    text: el('p', { class: 'how' }, `${words.text('fix.noSalt.why')} ${words.text('fix.salt.finerKey')}`),
    button: button('not-joined', words.text('fix.notJoined')),
  };
}
