// The controls for one topic's settings.

import { asAssumed, decisive } from '../base/origin.js';
import { Select, SmallNumber, TextField } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { ClientSelect } from './client-select.js';
import { KeyedBy } from './keyed-by.js';

/** @typedef {import('../element/now.js').Now} Now */

export class TopicFields {
  #id;
  #choices;
  #bytes = el('code', { class: 'bytes', dir: 'ltr' });
  #rows;

  /** @param {'a' | 'b'} id @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor(id, context, edit) {
    const { signal } = context;
    this.#id = id;
    this.#choices = context.choices;
    this.name = new TextField(`${id}.name`, edit, signal);
    this.client = new ClientSelect(id, context, edit);
    this.format = new Select(`${id}.format`, edit, signal);
    this.keyed = new KeyedBy(id, edit, signal);
    this.schema = new SmallNumber(`${id}.schema`, edit, signal);
    this.pattern = new TextField(`${id}.pattern`, edit, signal);
    this.shards = new TextField(`${id}.shards`, edit, signal);
    this.nullShare = new SmallNumber(`${id}.null`, edit, signal);
    this.#rows = {
      schema: el('label', { class: 'row' }, el('span'), this.schema.element),
      pattern: el('label', { class: 'row pattern' }, el('span'), this.pattern.input),
      shards: el('label', { class: 'row pattern' }, el('span'), this.shards.input),
      null: el('label', { class: 'row nullshare' }, el('span'), this.nullShare.element, '%'),
      bytes: el('p', { class: 'row' }, el('span'), this.#bytes),
    };
    const { schema, pattern, shards, null: nullKeys, bytes } = this.#rows;
    /** The settings that few people change. */
    this.rare = [el('div', {}, this.keyed.column.element), schema, pattern, shards, this.keyed.salted, nullKeys, bytes];
    const controls = [this.name, this.client, this.format, this.schema, this.pattern, this.shards, this.nullShare];
    this.issues = [...controls.map(({ issue }) => issue.element), ...this.keyed.issues];
  }

  /** @param {Now} now */
  update(now) {
    const [id, rows, { formats, schemaFormats }] = [this.#id, this.#rows, this.#choices];
    const { report, words, draft, issue } = now;
    const { name, client, format, schema, pattern, shards, nullShare } = report.settings[id];
    const state = (/** @type {string} */ setting, label = words.text(`topic.${setting}Of`, { topic: name })) => ({
      draft: draft(`${id}.${setting}`),
      issue: issue(`${id}.${setting}`),
      label,
    });
    this.name.update({ value: name, ...state('name', words.text('topic.name', { topic: words.text(`topic.${id}`) })) });
    this.client.show(now);
    const formatName = (/** @type {string} */ id) => words.text(id === 'text' ? 'format.text.short' : `format.${id}`);
    this.format.offer(words.lang, () => [{ title: '', options: formats.map((id) => ({ id, text: formatName(id) })) }]);
    const isDecisive = (/** @type {string} */ setting) => decisive(report).includes(`${id}.${setting}`);
    const assumed = isDecisive('format') ? asAssumed(now, `${id}.format`, formatName(format)) : '';
    setAttribute(this.schema.element, 'data-assumed', isDecisive('schema'));
    this.format.update({ value: format, assumed, ...state('format') });
    this.keyed.update(report, words, draft, issue);
    this.schema.update({ value: schema, ...state('schema') });
    this.pattern.update({ value: pattern, ...state('pattern') });
    this.shards.update({ value: shards, ...state('shards') });
    this.nullShare.update({ value: nullShare, ...state('null') });
    for (const [setting, row] of Object.entries(rows)) setText(row.children[0], words.text(`topic.${setting}`));
    rows.schema.hidden = !schemaFormats.includes(format);
    rows.pattern.hidden = format !== 'pattern';
    rows.shards.hidden = client !== 'kinesis';
    setAttribute(this.shards.input, 'placeholder', words.text('topic.shardsPaste'));
    setText(this.#bytes, report.trace?.[id].bytes?.match(/../g)?.join(' ') ?? '–');
    setAttribute(this.#bytes, 'title', report.trace ? words.text('topic.bytesOf', { key: report.trace.key }) : null);
  }
}
