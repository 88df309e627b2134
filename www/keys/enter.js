// Takes a typed line: classifies it, and carries out what is decided for it.

import { bytesOf } from '../base/fields.js';
import { editRow } from './describe.js';
import { hasTraffic, isImport, isSensitive, linesOf, listedKeys, needsClassifying } from './typed.js';

/** @typedef {import('../element/actions.js').Actions} Actions */
/** @typedef {import('../state/decide.js').Input & {line: string, issue?: string}} Line */

/** Whether a line stays out of the scenario where there is no reader. @param {Actions} actions @param {string} line */
export const isLeftOut = (actions, line) =>
  isImport(line) || isSensitive(line) || (line.includes(' ') && Boolean(actions.parseLine(line)?.isCommand));

/** @param {Actions} actions @param {string} line @param {boolean} [isRead] whether the reader has found it to be a key @returns {Line} */
export function classify(actions, line, isRead = false) {
  const parsed = actions.parseLine(line);
  if (!parsed || (line !== '' && line.trim() === '')) return { kind: 'refused', line };
  const { kind, key, share, issue } = parsed;
  const isKey = kind === 'key' && share === null;
  const found = isKey && line !== '' ? actions.keys({ text: line }) : null;
  // A listed key, or a part of one, is no command or credential.
  if (!isRead && !found?.length && listedKeys(line).length === 0) {
    if (actions.can().reader ? needsClassifying(line) : isLeftOut(actions, line))
      return { kind: actions.can().reader ? 'unread' : 'refused', line, key };
  }
  const fitsFormats = Boolean(found?.fitsFormats);
  const bytes = bytesOf(`${line}\n`);
  if (isKey) return { kind: 'key', line, key, known: found?.known, fitsFormats, hasTraffic: hasTraffic([line]), bytes };
  const refusal = issue || (actions.hasExampleKeys() ? '' : actions.rowIssue(line));
  if (refusal) return { kind: 'refused', line, issue: refusal };
  return { kind: kind === 'key' ? 'share' : 'pattern', line, key, isWeighted: share !== null };
}

/** The id of the message that says what Enter does. @param {Actions} actions @param {Line} input */
export function hintOf(actions, input) {
  const { effect } = actions.decide(input);
  const part = input.key !== input.line && input.key;
  const addsPart =
    part && typeof actions.keys({ text: part })?.known === 'number' ? 'page.hint.weight' : 'page.hint.part';
  // A new key can change the suggested tags, and with them the slot that is shown for it.
  const { settings, redis } = actions.report() ?? {};
  const mayBeTagged = settings?.panel === 'redis' && redis?.tagging?.isOn && !input.line.includes('{');
  const addsKey = part ? addsPart : mayBeTagged ? 'page.hint.mayTag' : 'page.hint.enter';
  const adds = input.kind === 'key' ? addsKey : input.kind === 'share' ? 'page.hint.share' : 'page.hint.pattern';
  return {
    read: 'page.hint.read',
    refuse: 'page.hint.refused',
    pin: input.known === actions.report()?.settings.pin ? 'page.hint.pinned' : 'page.hint.pin',
    'look-up': 'page.hint.unknown',
    join: adds,
    add: adds,
    'replace-example': 'page.hint.replace',
    replace: 'page.hint.replace',
  }[effect];
}

/** Returns the line's effect. @param {Actions} actions @param {Line} input */
export function enter(actions, input) {
  const { effect } = actions.decide(input);
  actions.asOneStep(() => {
    if (effect === 'pin') {
      actions.claim(input);
      actions.keepPinned(`key:${input.known}`);
    } else if (!['read', 'refuse', 'look-up'].includes(effect)) {
      actions.take(input);
      if (input.kind !== 'key') editRow(actions, { kind: 'add', text: input.line });
    }
  });
  return effect;
}

/** Enters lines that need no reader, as one undo step. Returns why any was refused. @param {Actions} actions @param {string[]} lines */
export const enterAll = (actions, lines) =>
  actions.asOneStep(() =>
    lines.flatMap((line) => {
      actions.current();
      const input = classify(actions, line, true);
      return enter(actions, { ...input, asked: 'add' }) === 'refuse' ? `${line}: ${input.issue}` : [];
    }),
  );

/** Replaces added lines by others. @param {Actions} actions @param {string[]} added @param {string[]} lines */
export function retype(actions, added, lines) {
  const others = linesOf(actions.text()).filter((line) => !added.includes(line));
  actions.asOneStep(() => {
    actions.send({ type: 'amend', keys: bytesOf(others.join('\n')) }, 'rows');
    actions.send({ type: 'append', text: 'pin=' });
    enterAll(actions, lines);
  });
}
