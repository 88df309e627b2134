// The topics in the sidebar: a row for each with its settings in a popover, and whether they are joined.

import { isUnset } from '../base/settings.js';
import { TopicFields } from '../panels/topic-fields.js';
import { addTopic, removeTopic, selectTopic, topicsOf } from '../panels/topic-order.js';
import { JoinSelect } from '../panels/topics.js';
import { badge, el, patch, setAttribute, setText, sign } from '../ui/dom.js';
import { Menu, button, setting } from '../ui/menu.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {import('../ui/menu.js').Content} Content */
/** @typedef {import('../ui/controls.js').Edit} Edit */

/** The settings of topic A or B. @param {'a' | 'b'} id @param {Context} context @param {Edit} edit @returns {Content} */
function settingsOf(id, context, edit) {
  const fields = new TopicFields(id, context, edit);
  const { name, count, client, format } = fields;
  const controls = { name: name.input, partitions: count.stepper, client: client.element, serializer: format.element };
  const rows = Object.entries(controls).map(([label, control]) => ({
    word: `page.topic.${label}`,
    ...setting(control),
  }));
  const summary = el('summary');
  const rare = el('details', { class: 'rest' }, summary, ...fields.rare);
  return {
    element: el('div', {}, ...rows.map(({ element }) => element), ...fields.issues, el('hr'), rare),
    update(now) {
      for (const { word, label } of rows) setText(label, now.words.text(word));
      setText(summary, now.words.text('page.topic.rare'));
      fields.update(now);
    },
  };
}

/** Everything about a topic that differs from the defaults, so that no setting is hidden. @param {string} id @param {Now} now */
function summaryOf(id, { report, words, offers }) {
  const topic = topicsOf(report).find((one) => one.id === id);
  if (!topic) return [];
  const { key = [], salt = 0, nullShare = 0 } = id === 'a' || id === 'b' ? report.settings[id] : {};
  const details = [
    isUnset(report, `${id}.client`) ? words.text('own.which.client') : offers.title(topic.client),
    topic.format !== 'text' && words.text(`format.${topic.format}`),
    report.settings.columns.length > 1 && key.join(' + '),
    salt > 1 && `${words.text('topic.salt')} ${salt}`,
    nullShare > 0 && `${nullShare}% ${words.text('topic.null')}`,
  ];
  const count = isUnset(report, id) ? words.text('page.topic.noCount') : el('b', {}, words.number(topic.partitions));
  return [count, ['', ...details.filter(Boolean)].join(' · ')];
}

class Row {
  #id;
  #mark = el('span', { class: 'mark' });
  #summary = el('small');

  /** @param {string} id @param {Context} context @param {Edit} edit @param {() => void} refocus */
  constructor(id, context, edit, refocus) {
    const { actions, signal } = context;
    this.#id = id;
    /** @param {Menu} menu @returns {Content} */
    const build = (menu) => {
      const item = (/** @type {string} */ act, /** @type {() => void} */ run) =>
        button('item', act, () => (menu.close(), refocus(), run()), signal);
      const fields = id === 'a' || id === 'b' ? settingsOf(id, context, edit) : null;
      const sides = fields ? [] : ['a', 'b'];
      const selects = sides.map((side) => item(`as-${side}`, () => selectTopic(actions, id, side)));
      const remove = item(`remove-${id}`, () => removeTopic(actions, id));
      return {
        element: el('div', {}, fields?.element ?? '', ...selects, remove),
        update(now) {
          const topic = menu.label.textContent ?? '';
          fields?.update(now);
          selects.forEach((select, index) => setText(select, now.words.text(`topics.${sides[index]}`, { topic })));
          setText(remove, now.words.text('topics.remove', { topic }));
          remove.hidden = now.report.settings.topics === 1;
        },
      };
    };
    this.menu = new Menu(`topic-${id}`, '', build, signal);
    this.menu.label.before(this.#mark);
    this.menu.label.after(this.#summary);
  }

  /** @param {Now} now @param {string} name */
  update(now, name) {
    const { settings, topics } = now.report;
    const isCompared = settings.topics > 1 && this.#id.length === 1;
    const differs = settings.join === 'keyed' && topics.some(({ id, class: set }) => id === this.#id && set > 0);
    const outlier = differs ? [sign('off'), el('span', { class: 'hidden' }, now.words.text('page.topic.differs'))] : [];
    patch(this.#mark, [...(isCompared ? [badge(this.#id.toUpperCase())] : []), ...outlier]);
    patch(this.#summary, summaryOf(this.#id, now));
    this.menu.update(now, name);
  }
}

export class TopicRows {
  #newRow;
  #title = el('h2');
  #add;
  #list = el('div', { class: 'rows' });
  /** @type {Row[]} */
  #rows = [];
  #joined = el('input', { type: 'checkbox', 'data-field': 'joined' });
  #joinedText = el('span');
  #checkbox = el('label', {}, this.#joined, this.#joinedText);
  #joinRow;
  #kind;

  /** @param {Context} context @param {Edit} edit */
  constructor(context, edit) {
    const { actions, signal } = context;
    this.#add = button('link', 'add-topic', () => addTopic(actions), signal);
    this.#newRow = (/** @type {string} */ id) => new Row(id, context, edit, () => this.#add.focus());
    this.#joined.addEventListener('change', () => edit('join', this.#joined.checked ? 'keyed' : 'none'), { signal });
    this.#kind = new JoinSelect(context, edit);
    this.#joinRow = el('div', { class: 'joined' }, this.#checkbox, this.#kind.element);
    this.element = el(
      'section',
      { class: 'topic-list' },
      el('header', {}, this.#title, this.#add),
      this.#list,
      this.#joinRow,
    );
  }

  /** @param {Now} now */
  update(now) {
    const { report, words } = now;
    const { join, panel } = report.settings;
    const topics = topicsOf(report);
    setText(this.#title, words.text('page.topics'));
    setAttribute(this.element, 'aria-label', words.text('page.topics'));
    setText(this.#add, words.text('topics.add'));
    for (const row of this.#rows.splice(topics.length)) row.menu.element.remove();
    for (const [index, { id, name }] of topics.entries()) {
      if (!this.#rows[index]) this.#list.append((this.#rows[index] = this.#newRow(id)).menu.element);
      this.#rows[index].update(now, name);
    }
    this.#joinRow.hidden = topics.length === 1;
    const isOtherKind = join !== 'keyed' && join !== 'none';
    this.#joined.checked = join !== 'none';
    setText(this.#joinedText, words.text('page.joinedByKey'));
    // The select replaces the checkbox where the kind of join matters, and stays while it has the focus.
    const hasSelect = panel === 'consumers' || isOtherKind || this.#kind.element.matches(':focus-within');
    this.#checkbox.hidden = hasSelect;
    this.#kind.element.hidden = !hasSelect;
    if (hasSelect) this.#kind.update(now);
  }
}
