// The actions that take input. They give `decide` its facts, and the state the keys that the decision leaves.

import { bytesOf, hasField } from '../base/fields.js';
import { importedIn } from '../base/imported.js';
import { hasColumns, isTable } from '../base/table.js';
import { FEW } from '../keys/listing.js';
import { hasTraffic, linesOf } from '../keys/typed.js';
import { decide, isExample } from '../state/decide.js';
import { typedKeys } from '../state/scenario.js';

/** @typedef {import('../state/decide.js').Input} Input */
/** @typedef {import('../state/decide.js').Decision} Decision */

const LINE_FEED = 10;
/** A longer text is not decoded to count its lines. */
const MAX_FEW_BYTES = 20_000;

/** The lines of a short list; none for a long one or a table. @param {Uint8Array | null | undefined} bytes */
function fewLines(bytes) {
  const lines =
    bytes && bytes.length <= MAX_FEW_BYTES && !isTable(bytes) ? linesOf(new TextDecoder().decode(bytes)) : [];
  return lines.length <= FEW ? lines : [];
}

/**
 * @param {import('./controller.js').Controller} controller
 * @param {(action: import('../state/state.js').Action, ...fields: string[]) => void} send
 */
export function inputActions(controller, send) {
  const { host, store, session, evaluator } = controller;

  /** @returns {import('../state/decide.js').Situation} */
  function situation() {
    const { scenario, can } = store;
    const report = session.report ?? evaluator.current().report;
    const listsCommand = Boolean(session.view?.commandRows()?.length);
    return { scenario, report, can, listsCommand, isPanelFixed: host.hasAttribute('panel') };
  }

  /** Makes a change that replaces the keys, and says so if they were the user's own. @param {() => void} replace */
  function replacing(replace) {
    const hadOwnKeys = !isExample(situation()) && situation().report.keys.distinct > 0;
    replace();
    if (hadOwnKeys) controller.notice = session.words?.text('page.replaced') ?? '';
  }

  /** The keys that stay, as lines or an encoded table. @param {Decision} decision */
  function remaining({ effect }) {
    const [{ scenario }, { report, view }] = [store, evaluator.current()];
    if (effect === 'replace') return new Uint8Array();
    if (effect === 'replace-example') return bytesOf([...scenario.typed].reverse().join('\n'));
    const lines = [view.commandRows(), typedKeys(scenario)].find((keys) => keys?.length);
    return lines ?? (hasColumns(report) ? (view.encodedTable() ?? new Uint8Array()) : view.rows());
  }

  /** Lines stay as they were typed, unless a table joins them. @param {Uint8Array} first @param {Uint8Array} second */
  function joined(first, second) {
    if (first.length === 0) return second;
    if (session.engine && [first, second].some(isTable)) return session.engine.joinKeys(first, second);
    const start = first.length + Number(first.at(-1) !== LINE_FEED);
    const lines = new Uint8Array(start + second.length).fill(LINE_FEED);
    lines.set(first);
    lines.set(second, start);
    return lines;
  }

  /**
   * Applies input that changes the keys. Returns those that stayed, to pass as `earlier` when the input is read again.
   * @param {Input} input @param {{earlier?: Uint8Array | null, field?: string}} [options] `field` is for `cp-change`
   */
  function take(input, { earlier, field = 'rows' } = {}) {
    const { view } = evaluator.current();
    // The keys of a pasted command become the list.
    if (view.commandRows()?.length && importedIn(store.asked()).includes('output'))
      input = { ...input, isImported: true };
    const decision = decide(situation(), input);
    const added = input.kind === 'recording' ? undefined : input.bytes;
    const isSameList = !added && decision.effect === 'add' && !store.scenario.example && !view.commandRows();
    const first = isSameList ? null : (decision.effect === 'add' && earlier) || remaining(decision);
    const keys = first && joined(first, added ?? new Uint8Array());
    const few = [first, added].flatMap(fewLines);
    const apply = () =>
      send(
        { type: 'input', input, decision, keys, few },
        field,
        ...(decision.panel && field === 'rows' ? ['panel'] : []),
      );
    // Input that is read again replaces only its own earlier reading, unless that had joined other keys.
    if (decision.effect === 'replace' && (!input.isReread || earlier?.length)) replacing(apply);
    else apply();
    return decision.effect === 'replace' ? null : first;
  }

  return {
    /** What input would do to the scenario on the screen. @param {Input} input */
    decide: (input) => decide(situation(), input),
    take,
    /** Takes the text of the key editor. @param {string} text @param {Uint8Array} [table] the same keys, if the reader has encoded them */
    typeKeys(text, table) {
      const now = situation();
      const facts = { isWeighted: hasField(now.report.link, ['shares']), hasTraffic: hasTraffic(linesOf(text)) };
      const { measure } = decide(now, { ...facts, kind: 'list', asked: 'replace' });
      send({ type: 'type', keys: table ?? text, measure }, 'rows');
    },
    replacing,
    /** Shows a message in the notice. @param {string} id @param {Record<string, string>} values */
    notifyOf: (id, values) => void (controller.notice = session.words?.text(id, values) ?? ''),
    /** Marks what is about to be pasted into a text field as imported. @param {import('../base/imported.js').Kind} kind */
    markImported: (kind) => store.dispatch({ type: 'mark', kind }),
    /** Lets one of an example's keys survive the others, because the user typed it. @param {Input} input */
    claim(input) {
      if (isExample(situation()) && !store.scenario.typed.includes(input.line ?? ''))
        send({ type: 'input', input, decision: decide(situation(), input), keys: null });
    },
    /** Whether the keys are an example's, unchanged. */
    hasExampleKeys: () => isExample(situation()),
    /** The lines that the user entered one by one, newest first. */
    typed: () => store.scenario.typed,
  };
}
