// The settings above the charts: the two topics and what stands between them, or those of Redis.

import { ChangeBar } from './change-bar.js';
import { NumberField, Select, SmallNumber, TextField } from '../ui/controls.js';
import { badge, el, setAttribute, setText } from '../ui/dom.js';
import { asToolbar, oneStop } from '../ui/one-stop.js';
import { GroupBar } from './group-bar.js';
import { KeyedBy } from './keyed-by.js';
import { LoadBar } from './load.js';
import { Overview } from './overview.js';
import { RedisCard } from './redis-card.js';

/** @typedef {import('../element/engine.js').Report} Report */
/** @typedef {import('../element/engine.js').Choices} Choices */
/** @typedef {import('../figure/frame.js').Now} Now */
/** @typedef {import('../element/words.js').Words} Words */
/** @typedef {(field: string) => string | undefined} Drafts */
/** @typedef {(field: string) => string} Issues */
/** @typedef {{element: HTMLElement, below?: HTMLElement, update: (now: Now, draft: Drafts, issue: Issues) => void}} PanelCard */

class TopicCard {
  /** Whether its list has all clients: at first it has the chosen one alone, since hundreds would hold up the first picture. */
  #hasAll = false;
  #showClient = () => {};

  /**
   * @param {'a' | 'b'} id
   * @param {Choices} choices
   * @param {import('../ui/controls.js').Edit} edit
   * @param {(side: 'a' | 'b') => void} search opens the list of clients that can be searched
   * @param {AbortSignal} signal
   */
  constructor(id, choices, edit, search, signal) {
    this.keyed = new KeyedBy(id, edit, signal);
    this.id = id;
    this.choices = choices;
    this.name = new TextField(`${id}.name`, edit, signal);
    this.name.input.classList.add('name');
    this.count = new NumberField(id, edit, signal);
    this.client = new Select(`${id}.client`, edit, signal);
    for (const event of /** @type {const} */ (['mousedown', 'keydown'])) this.client.element.addEventListener(event, (press) => {
      // What opens its own list; arrows and letters choose without one.
      const opens = press instanceof KeyboardEvent ? ['Enter', ' '].includes(press.key) || (press.altKey && press.key === 'ArrowDown') : press.button === 0;
      if (!opens) return;
      press.preventDefault();
      search(id);
    }, { signal });
    this.client.element.addEventListener('focus', () => this.offerAll(), { signal });
    this.format = new Select(`${id}.format`, edit, signal);
    this.schema = new SmallNumber(`${id}.schema`, edit, signal);
    this.pattern = new TextField(`${id}.pattern`, edit, signal);
    this.patternLabel = el('span');
    this.shards = new TextField(`${id}.shards`, edit, signal);
    this.shardsLabel = el('span');
    this.bytesLabel = el('span');
    this.bytes = el('code', { class: 'bytes', dir: 'ltr' });
    this.nullLabel = el('span');
    this.schemaLabel = el('span');
    this.nullShare = new SmallNumber(`${id}.null`, edit, signal);
    const more = el('button', { type: 'button', class: 'dots plain', 'aria-expanded': 'false' }, '⋯');
    this.more = more;
    this.remove = el('button', { type: 'button', class: 'plain removetopic', 'data-act': `remove-${id}` }, '×');
    this.issues = [this.name, this.count, this.client, this.format, this.schema, this.pattern, this.shards, this.nullShare, this.keyed.column, this.keyed.salt].map(({ issue }) => issue.element);
    this.captions = [el('span', { 'aria-hidden': 'true' }), el('span', { 'aria-hidden': 'true' })];
    const selectors = [this.client, this.format].map(({ element }, at) => el('span', { class: 'captioned' }, this.captions[at], element));
    this.written = el('div', { class: 'written' },
      el('p', { class: 'title' }, badge(id === 'a' ? 'A' : 'B'), this.name.input, this.remove),
      el('p', { class: 'by' }, ...selectors, more));
    oneStop(this.written, signal);
    this.element = el('div', { class: `topic ${id}`, role: 'group' }, this.count.stepper, this.written);
    // What few people change stands behind the three dots.
    this.restTitle = el('b');
    this.rest = el('div', { class: `rest ${id}`, role: 'group' }, this.restTitle,
      el('div', {}, this.keyed.column.element), el('label', { class: 'row' }, this.schemaLabel, this.schema.element),
      el('label', { class: 'row pattern' }, this.patternLabel, this.pattern.input),
      el('label', { class: 'row pattern' }, this.shardsLabel, this.shards.input),
      this.keyed.salted,
      el('label', { class: 'row nullshare' }, this.nullLabel, this.nullShare.element, '%'),
      el('p', { class: 'row' }, this.bytesLabel, this.bytes));
  }

  /** Fills the list of clients. */
  offerAll() {
    this.#hasAll = true;
    this.#showClient();
  }

  /**
   * @param {Now} now
   * @param {number} most
   * @param {Drafts} draft
   * @param {Issues} issue
   */
  update({ report, words, offers, controls }, most, draft, issue) {
    const { id } = this;
    const { name, partitions } = report.settings[id];
    // In a page of others nothing stands before the figure but these.
    asToolbar(this.written, name, controls === 'all', this.client.element);
    const topic = words.text(`topic.${id}`);
    setAttribute(this.element, 'aria-label', topic);
    setAttribute(this.rest, 'aria-label', name);
    setText(this.restTitle, name);
    ['topic.client', 'topics.serializer'].forEach((caption, at) => setText(this.captions[at], words.text(caption)));
    for (const label of ['aria-label', 'title']) setAttribute(this.remove, label, words.text('topics.remove', { topic: name }));
    this.remove.hidden = controls !== 'all' || report.settings.topics === 1;
    setAttribute(this.more, 'aria-label', words.text('topic.more.label', { topic: name }));
    this.name.update({ value: name, draft: draft(`${id}.name`), issue: issue(`${id}.name`), label: words.text('topic.name', { topic }) });
    this.count.update({
      value: partitions,
      most,
      draft: draft(id),
      issue: issue(id),
      label: words.text('topic.partitions', { topic: name }),
      fewer: words.text('topic.fewer', { topic: name }),
      more: words.text('topic.more', { topic: name }),
    });
    const { client, format, schema, pattern, shards, nullShare } = report.settings[id];
    const of = { topic: name };
    this.keyed.update(report, words, draft, issue);
    this.#showClient = () => {
      const isListed = (/** @type {{id: string}} */ option) => this.#hasAll || client.startsWith(option.id);
      // Whole words where there is little room: what the list to search has to say of each is left out here.
      this.client.offer(this.#hasAll ? words.lang : `${words.lang} ${client}`, () => offers.clients.filter(({ options }) => options.some(isListed)).map(({ title, options }) => ({
        title,
        options: options.filter(isListed).map(({ id, text }) => ({ id, text: offers.clientNames.get(id)?.title ?? text })),
      })));
      this.client.update({ value: client, label: words.text('topic.clientOf', of), issue: issue(`${id}.client`) });
    };
    this.#showClient();
    this.format.offer(words.lang, () => [{ title: '', options: this.choices.formats.map((id) => ({ id, text: words.text(id === 'text' ? 'format.text.short' : `format.${id}`) })) }]);
    this.format.update({ value: format, label: words.text('topic.formatOf', of), issue: issue(`${id}.format`) });
    setText(this.schemaLabel, words.text('topic.schema'));
    /** @type {HTMLElement} */ (this.schemaLabel.parentElement).hidden = !this.choices.schemaFormats.includes(format);
    this.schema.update({ value: schema, draft: draft(`${id}.schema`), issue: issue(`${id}.schema`), label: words.text('topic.schemaOf', of) });
    setText(this.patternLabel, words.text('topic.pattern'));
    /** @type {HTMLElement} */ (this.patternLabel.parentElement).hidden = format !== 'pattern';
    this.pattern.update({ value: pattern, draft: draft(`${id}.pattern`), issue: issue(`${id}.pattern`), label: words.text('topic.patternOf', of) });
    setText(this.shardsLabel, words.text('topic.shards'));
    /** @type {HTMLElement} */ (this.shardsLabel.parentElement).hidden = client !== 'kinesis';
    setAttribute(this.shards.input, 'placeholder', words.text('topic.shardsPaste'));
    this.shards.update({ value: shards, draft: draft(`${id}.shards`), issue: issue(`${id}.shards`), label: words.text('topic.shardsOf', of) });
    const side = report.trace?.[id];
    setText(this.bytesLabel, words.text('topic.bytes'));
    setText(this.bytes, side?.bytes?.match(/../g)?.join(' ') ?? '–');
    setAttribute(this.bytes, 'title', report.trace ? words.text('topic.bytesOf', { key: report.trace.key }) : null);
    setText(this.nullLabel, words.text('topic.null'));
    this.nullShare.update({ value: nullShare, draft: draft(`${id}.null`), issue: issue(`${id}.null`), label: words.text('topic.nullOf', of) });
  }
}

export class Cards {
  #most;
  #joins;
  /** what makes the card of a panel @type {Record<string, () => PanelCard>} */
  #make;
  /** @type {Record<string, PanelCard>} */
  #own = {};

  /**
   * @param {Choices} choices
   * @param {import('../ui/controls.js').Edit} edit
   * @param {(side: 'a' | 'b') => void} search opens the list of clients that can be searched
   * @param {import('../element/topics.js').Topics} topics
   * @param {AbortSignal} signal
   */
  constructor(choices, edit, search, topics, signal) {
    this.#most = choices.maxPartitions;
    this.a = new TopicCard('a', choices, edit, search, signal);
    this.b = new TopicCard('b', choices, edit, search, signal);
    this.#joins = choices.joins;
    this.join = new Select('join', edit, signal);
    this.joinLabel = el('span');
    this.joined = el('label', { class: 'join' }, this.joinLabel, this.join.element);
    this.rest = el('div', { class: 'rests', hidden: true }, this.a.rest, this.b.rest, this.joined);
    for (const { more } of [this.a, this.b]) more.addEventListener('click', () => this.#open(this.rest.hidden), { signal });
    this.addLabel = el('span');
    const add = (this.add = el('button', { type: 'button', class: 'plain addtopic', 'data-act': 'add-topic' }, '+', this.addLabel));
    add.addEventListener('click', () => topics.add(), { signal });
    const remove = (/** @type {string} */ id) => {
      // The pressed button may go away.
      this.a.more.focus();
      topics.remove(id);
    };
    for (const card of [this.a, this.b]) card.remove.addEventListener('click', () => remove(card.id), { signal });
    this.overview = new Overview({ remove, select: (id, side) => topics.select(id, side) }, signal);
    this.topics = el('div', { class: 'topics' }, this.a.element, add, this.b.element, ...this.a.issues, ...this.b.issues, this.rest);

    this.#make = {
      load: () => new LoadBar(edit, signal),
      consumers: () => new GroupBar(choices, edit, signal),
      change: () => new ChangeBar(choices, edit, signal),
      redis: () => new RedisCard(choices, edit, signal),
    };
    this.element = el('div', { class: 'settings' }, this.overview.element, this.topics);
    /** What stands below the charts. */
    this.below = el('div', {});
  }

  /** @param {boolean} open */
  #open(open) {
    this.rest.hidden = !open;
    for (const { more } of [this.a, this.b]) setAttribute(more, 'aria-expanded', open ? 'true' : 'false');
  }

  /**
   * @param {Now} now
   * @param {import('./panels.js').Panel['cards']} shown
   * @param {Drafts} draft
   * @param {Issues} issue
   */
  update(now, shown, draft, issue) {
    const { report, words } = now;
    this.topics.hidden = shown === 'redis';
    this.overview.update(now, shown !== 'redis');
    for (const part of [this.b.element, this.b.rest, this.joined]) part.hidden = report.settings.topics === 1;
    this.add.hidden = now.controls !== 'all';
    // Panels with settings of their own have no room for it between two topics.
    const isFolded = shown !== 'topics' && report.settings.topics > 1;
    if (isFolded !== this.rest.contains(this.add)) {
      if (isFolded) this.rest.append(this.add);
      else this.a.element.after(this.add);
    }
    setText(this.addLabel, words.text('topics.add'));
    for (const label of ['aria-label', 'title']) setAttribute(this.add, label, words.text('topics.add'));
    if (this.#make[shown] && !this.#own[shown]) {
      const card = this.#own[shown] = this.#make[shown]();
      this.element.append(card.element);
      if (card.below) {
        setAttribute(card.below, 'part', 'controls');
        this.below.append(card.below);
      }
    }
    // It decides what is asked of a group, and so belongs to its settings; elsewhere it is behind the three dots.
    const group = shown === 'consumers' && now.controls === 'all' ? this.#own.consumers.element : null;
    if (this.joined.parentNode !== (group ?? this.rest)) {
      this.join.element.removeAttribute('tabindex');
      if (group) group.prepend(this.joined);
      else this.rest.append(this.joined);
    }
    for (const [id, card] of Object.entries(this.#own)) {
      for (const part of [card.element, card.below]) if (part) part.hidden = id !== shown;
      if (id === shown) card.update(now, draft, issue);
    }
    this.a.update(now, this.#most, draft, issue);
    this.b.update(now, this.#most, draft, issue);
    const { a, b } = report.settings;
    setAttribute(this.topics, 'data-counts', a.partitions === b.partitions ? 'same' : 'differ');
    setText(this.joinLabel, words.text('topic.join'));
    this.join.offer(words.lang, () => [{ title: '', options: this.#joins.map((id) => ({ id, text: words.text(`join.${id}`) })) }]);
    this.join.update({ value: report.settings.join, label: words.text('topic.joinLabel'), issue: '' });
  }
}
