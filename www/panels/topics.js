// The settings above an embedded figure's chart: its two topics, and those of its panel.

import { Select } from '../ui/controls.js';
import { badge, el, setAttribute, setText } from '../ui/dom.js';
import { ChangeBar } from './change-bar.js';
import { Count } from './count.js';
import { GroupBar } from './group-bar.js';
import { Overview } from './overview.js';
import { RedisCard } from './redis-card.js';
import { TopicFields } from './topic-fields.js';
import { selectTopic } from './topic-order.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {(field: string) => string | undefined} Drafts */
/** @typedef {(field: string) => string} Issues */
/** @typedef {{element: HTMLElement, below?: HTMLElement, update: (now: Now, draft: Drafts, issue: Issues) => void}} PanelCard */

class TopicCard {
  #id;
  #captions = [el('span', { 'aria-hidden': 'true' }), el('span', { 'aria-hidden': 'true' })];
  #title = el('b');
  more = el('button', { type: 'button', class: 'dots plain', 'aria-expanded': 'false' }, '⋯');

  /** @param {'a' | 'b'} id @param {Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor(id, context, edit) {
    this.#id = id;
    const count = (this.count = new Count(id, edit, context.signal));
    const { name, client, format, rare } = (this.fields = new TopicFields(id, context, edit));
    name.input.classList.add('name');
    this.fields.issues.push(count.issue.element);
    const selects = [client, format].map(({ element }, at) =>
      el('span', { class: 'captioned' }, this.#captions[at], element),
    );
    this.element = el(
      'div',
      { class: `topic ${id}`, role: 'group' },
      count.stepper,
      el('p', { class: 'title' }, badge(id.toUpperCase()), name.input),
      el('p', { class: 'by' }, ...selects, this.more),
    );
    this.rest = el('div', { class: `rest ${id}`, role: 'group' }, this.#title, ...rare);
  }

  /** @param {Now} now */
  update(now) {
    const { report, words } = now;
    const { name } = report.settings[this.#id];
    setAttribute(this.element, 'aria-label', words.text(`topic.${this.#id}`));
    setAttribute(this.rest, 'aria-label', name);
    setAttribute(this.more, 'aria-label', words.text('topic.more.label', { topic: name }));
    setText(this.#title, name);
    setText(this.#captions[0], words.text('topic.client'));
    setText(this.#captions[1], words.text('topics.serializer'));
    this.count.show(now);
    this.fields.update(now);
  }
}

/** The select for the kind of join, with its label. */
export class JoinSelect {
  #joins;
  #select;
  #label = el('span');

  /** @param {Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor({ choices, signal }, edit) {
    this.#joins = choices.joins;
    this.#select = new Select('join', edit, signal);
    this.element = el('label', { class: 'join' }, this.#label, this.#select.element);
  }

  /** @param {Now} now */
  update({ report, words }) {
    setText(this.#label, words.text('topic.join'));
    this.#select.offer(words.lang, () => [
      { title: '', options: this.#joins.map((id) => ({ id, text: words.text(`join.${id}`) })) },
    ]);
    this.#select.update({ value: report.settings.join, label: words.text('topic.joinLabel'), issue: '' });
  }
}

export class Cards {
  #pair;
  #join;
  #overview;
  #topics;
  /** @type {Record<string, () => PanelCard>} */
  #make;
  /** The cards of the panels that have been shown. @type {Record<string, PanelCard>} */
  #made = {};
  /** The settings below the chart. */
  below = el('div');

  /** @param {Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor(context, edit) {
    const { choices, actions, signal } = context;
    const [a, b] = (this.#pair = [new TopicCard('a', context, edit), new TopicCard('b', context, edit)]);
    this.#join = new JoinSelect(context, edit);
    const rest = el('div', { class: 'rests', hidden: true }, a.rest, b.rest, this.#join.element);
    const toggle = () => {
      rest.hidden = !rest.hidden;
      for (const { more } of this.#pair) setAttribute(more, 'aria-expanded', String(!rest.hidden));
    };
    for (const { more } of this.#pair) more.addEventListener('click', toggle, { signal });
    this.#overview = new Overview((id, side) => selectTopic(actions, id, side), signal);
    this.#topics = el('div', { class: 'topics' }, a.element, b.element, ...a.fields.issues, ...b.fields.issues, rest);
    this.#make = {
      consumers: () => new GroupBar(choices, edit, signal),
      change: () => new ChangeBar(choices, edit, signal),
      redis: () => new RedisCard(choices, edit, signal),
    };
    this.element = el('div', { class: 'settings', part: 'controls' }, this.#overview.element, this.#topics);
  }

  offerAllClients() {
    for (const { fields } of this.#pair) fields.client.offerAll();
  }

  /** @param {Now} now @param {import('./panels.js').Panel['cards']} shown */
  update(now, shown) {
    const { report, controls, draft, issue } = now;
    const { a, b, topics } = report.settings;
    this.element.hidden = this.below.hidden = controls === 'none' || (report.observed?.shown ?? false);
    this.#topics.hidden = shown === 'redis';
    this.#overview.update(now, shown !== 'redis');
    for (const part of [this.#pair[1].element, this.#pair[1].rest, this.#join.element]) part.hidden = topics === 1;
    if (this.#make[shown] && !this.#made[shown]) {
      const card = (this.#made[shown] = this.#make[shown]());
      this.element.append(card.element);
      card.below?.setAttribute('part', 'controls');
      if (card.below) this.below.append(card.below);
    }
    for (const [id, card] of Object.entries(this.#made)) {
      for (const part of [card.element, card.below]) if (part) part.hidden = id !== shown;
      if (id === shown) card.update(now, draft, issue);
    }
    for (const part of [...this.#pair, this.#join]) part.update(now);
    setAttribute(this.#topics, 'data-counts', a.partitions === b.partitions ? 'same' : 'differ');
  }
}
