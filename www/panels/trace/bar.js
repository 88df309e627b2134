// The controls of Trace in the page: what to trace, and the key to compare with.

import { valueOf } from '../../base/fields.js';
import { Choice, TextField } from '../../ui/controls.js';
import { el, setText } from '../../ui/dom.js';
import { drawnTopic } from './hash.js';

/** @typedef {import('../../element/now.js').Now} Now */
/** @typedef {import('../../ui/controls.js').Edit} Edit */

/** @type {Record<string, string>} */
const VIEWS = { hash: 'trace.view.hash', route: 'trace.view.route', slot: 'trace.view.slot' };

/** A labelled input for a key. @param {string} field @param {Edit} edit @param {AbortSignal} signal */
function keyField(field, edit, signal) {
  const [text, name] = [new TextField(field, edit, signal), el('span')];
  const element = el('label', {}, name, text.input, text.issue.element);
  /** @param {Now} now @param {string} label @param {string} fallback the key that applies while the field is empty */
  const update = ({ report, words }, label, fallback) => {
    setText(name, label);
    text.input.placeholder = fallback || words.text('trace.anotherKey');
    text.update({ value: valueOf(report.link, field) || fallback, draft: undefined, issue: '', label });
  };
  return { element, update };
}

/** @param {Edit} edit @param {AbortSignal} signal */
export function traceBar(edit, signal) {
  const views = new Choice('trace.view', Object.keys(VIEWS), edit, signal);
  const [yours, compare] = ['yours', 'trace.compare'].map((field) => keyField(field, edit, signal));
  const flips = el('output');
  return {
    element: el('div', { class: 'trace-bar' }, views.element, yours.element, compare.element, flips),
    /** @param {Now} now */
    update(now) {
      const { report, words } = now;
      const { trace } = report;
      if (!trace) return;
      const topic = trace.view === 'hash' ? drawnTopic(trace) : undefined;
      const drawn = trace.slot ?? (topic && trace[topic].hashing);
      views.update(trace.view ?? 'hash', words.text('trace.view'), (id) => words.text(VIEWS[id]));
      // The reader's key takes precedence over the selected one, so it must be possible to clear it.
      yours.element.hidden = !report.yours && !yours.element.matches(':focus-within');
      yours.update(now, words.text('figure.yours'), trace.key);
      compare.element.hidden = flips.hidden = !drawn;
      compare.update(now, words.text('figure.compare'), '');
      const n = drawn?.states.find(({ step }) => step === 'hash')?.compared?.flipped;
      const problem = valueOf(report.link, 'trace.compare') && words.text('trace.notCompared');
      setText(flips, n === undefined ? problem : words.text('trace.flips', { n, m: trace.slot ? 16 : 32 }));
    },
  };
}
