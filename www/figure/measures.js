// The numbers under the charts.

import { el } from '../ui/dom.js';
import { nodes } from '../ui/said.js';

/** Two values are those of the topics. @param {import('../element/now.js').Now} now */
export function measures({ said: { measures }, report: { settings } }) {
  if (measures.length === 0) return null;
  const value = (/** @type {string} */ text, /** @type {number} */ at, /** @type {string[]} */ all) => {
    if (all.length === 1) return el('dd', {}, el('b', {}, text));
    const topic = at === 0 ? 'a' : 'b';
    return el('dd', {}, ...nodes([{ topic, text: settings[topic].name }]), el('b', { 'data-topic': topic }, text));
  };
  return el('dl', { class: `cells ${measures.length > 5 ? 'eight' : 'five'}` }, ...measures.map(({ id, label, values }) =>
    el('div', { 'data-measure': id }, el('dt', {}, label), ...values.map(value))));
}
