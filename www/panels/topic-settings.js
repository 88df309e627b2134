// The popover of a topic in the topic bar: its client, name and key, and its place among the topics.

import { topicById } from '../base/counts.js';
import { decisive, isAssumed } from '../base/origin.js';
import { ClientSelect } from './client-select.js';
import { JoinSelect } from './join-select.js';
import { TopicFields } from './topic-fields.js';
import { removeTopic, selectTopic } from './topic-order.js';
import { el, patch, setText } from '../ui/dom.js';
import { button, setting } from '../ui/menu.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {import('../ui/controls.js').Edit} Edit */
/** @typedef {import('../ui/menu.js').Content} Content */
/** @typedef {{edit: Edit, menu: import('../ui/menu.js').Menu, refocus: () => void}} Owner */

/** Whether a topic's count is still assumed, although the user has set the other topic's to equal it. @param {Now['report']} report @param {string} id */
function hasMatchedCount(report, id) {
  const { topics, a, b } = report.settings;
  return (
    topics === 2 && a.partitions === b.partitions && isAssumed(report, id) && !isAssumed(report, id === 'a' ? 'b' : 'a')
  );
}

/** @param {string} client @param {string} id the topic's @param {Now} now */
function clientButton(client, id, { report, offers }) {
  const isChosen = topicById(report, id).client === client && !isAssumed(report, `${id}.client`);
  const attributes = { type: 'button', class: 'item', 'data-common': client, 'aria-pressed': String(isChosen) };
  const libraries = el('small', {}, offers.libraries(client).join(', ') || offers.hash(client));
  return el('button', attributes, el('span', {}, offers.title(client), ' ', libraries));
}

/** The common clients, as the ends of a sentence about the topic. @param {string} id @param {Context} context @param {Owner} owner @returns {Content} */
function commonClients(id, { signal }, { edit, menu }) {
  const element = el('div', { class: 'common-clients' });
  const choose = (/** @type {Event} */ { target }) => {
    const client = /** @type {Element} */ (target).closest('button')?.dataset.common;
    if (!client) return;
    edit(`${id}.client`, client);
    menu.close();
  };
  element.addEventListener('click', choose, { signal });
  const update = (/** @type {Now} */ now) => {
    const { name: topic, partitions: n } = topicById(now.report, id);
    const lead = now.words.text(
      hasMatchedCount(now.report, id) ? 'page.topic.countAndClient' : 'figure.client',
      { topic, n },
      n,
    );
    patch(element, [el('p', {}, lead), ...now.offers.commonClients.map((client) => clientButton(client, id, now))]);
  };
  return { element, update };
}

/** @param {string} word the id of the label @param {HTMLElement} control @returns {Content} */
function labelled(word, control) {
  const { label, element } = setting(control);
  return { element, update: ({ words }) => setText(label, words.text(word)) };
}

/** The settings of topic A or B. @param {'a' | 'b'} id @param {Context} context @param {Edit} edit @returns {Content[]} */
function comparedTopic(id, context, edit) {
  const fields = new TopicFields(id, context, edit);
  const summary = el('summary');
  const rare = el('details', { class: 'rest' }, summary, ...fields.rare);
  const update = (/** @type {Now} */ now) => {
    setText(summary, now.words.text('page.topic.rare'));
    if (decisive(now.report).includes(`${id}.schema`)) rare.open = true;
    fields.update(now);
  };
  return [
    labelled('page.topic.client', fields.client.element),
    labelled('page.topic.name', fields.name.input),
    labelled('page.topic.serializer', fields.format.element),
    { element: el('div', {}, ...fields.issues, el('hr'), rare), update },
  ];
}

/** A further topic has its other settings once it is compared. @param {string} id @param {Context} context @param {Edit} edit @returns {Content[]} */
function furtherTopic(id, context, edit) {
  const client = new ClientSelect(id, context, edit);
  return [
    labelled('page.topic.client', client.element),
    { element: client.issue.element, update: (now) => client.show(now) },
  ];
}

/** The kind of join, in a figure. The page has it beside the topic bar. @param {Context} context @param {Edit} edit @returns {Content} */
function joinKind(context, edit) {
  /** @type {JoinSelect | undefined} */
  let join;
  const element = el('div');
  const update = (/** @type {Now} */ now) => {
    element.hidden = now.can.tools || now.report.settings.topics === 1;
    if (element.hidden) return;
    if (!join) {
      join = new JoinSelect(context, edit);
      join.element.className = 'setting';
      element.append(join.element);
    }
    join.update(now);
  };
  return { element, update };
}

/** The buttons that compare or remove the topic. @param {string} id @param {Context} context @param {Owner} owner @returns {Content[]} */
function commands(id, { actions, signal }, { menu, refocus }) {
  /** @param {string} act @param {string} word @param {() => void} run @returns {Content} */
  const command = (act, word, run) => {
    const element = button('item', act, () => (menu.close(), refocus(), run()), signal);
    const update = (/** @type {Now} */ { report, words, can }) => {
      setText(element, words.text(word, { topic: topicById(report, id).name }));
      // A figure cannot add a topic, so it removes none.
      element.hidden = report.settings.topics === 1 || (!can.tools && act.startsWith('remove'));
    };
    return { element, update };
  };
  const sides = id.length === 1 ? [] : ['a', 'b'];
  return [
    ...sides.map((side) => command(`as-${side}`, `topics.${side}`, () => selectTopic(actions, id, side))),
    command(`remove-${id}`, 'topics.remove', () => removeTopic(actions, id)),
  ];
}

/** @param {string} id @param {Context} context @param {Owner} owner @returns {Content} */
export function topicSettings(id, context, owner) {
  /** A client completes the popover's sentence, and so confirms a count that the sentence states. @type {Edit} */
  const edit = (field, text) => {
    const report = context.actions.report();
    if (report && field === `${id}.client` && hasMatchedCount(report, id))
      owner.edit(id, String(topicById(report, id).partitions));
    owner.edit(field, text);
  };
  const parts = [
    commonClients(id, context, { ...owner, edit }),
    ...(id === 'a' || id === 'b' ? comparedTopic(id, context, edit) : furtherTopic(id, context, edit)),
    joinKind(context, edit),
    ...commands(id, context, owner),
  ];
  return {
    element: el('div', {}, ...parts.map(({ element }) => element)),
    update: (now) => parts.forEach((part) => part.update(now)),
  };
}
