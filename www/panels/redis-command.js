// Commands to type, what a node answers to each, and why.

import { Select, TextArea } from '../ui/controls.js';
import { el, setAttribute, setText, sign } from '../ui/dom.js';
import { asToolbar, oneStop } from '../ui/one-stop.js';

/** @typedef {import('../element/engine.js').Report} Report */
/** @typedef {import('../element/words.js').Words} Words */

export class CommandBox {
  #clients;
  #servers;
  #newest;
  /** Whether nobody has said which server is asked: the command that stands there by itself has the same answer on each. */
  #isOpen = true;
  #isChosen = false;

  /**
   * @param {import('../element/engine.js').Choices} choices
   * @param {import('../figure/table-view.js').TableView} answers
   * @param {import('../ui/controls.js').Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(choices, answers, edit, signal) {
    this.#clients = choices.redisClients;
    this.#servers = choices.redisServers;
    this.#newest = choices.newestRedis;
    this.answers = answers;
    this.title = el('h3');
    this.text = new TextArea('redis.command', (field, text) => {
      if (this.#isOpen) edit('redis.server', this.#newest);
      edit(field, text);
    }, signal);
    this.hint = el('p', { class: 'hint how' });
    this.nodeLabel = el('span');
    this.node = new Select('redis.node', edit, signal);
    this.serverLabel = el('span');
    this.server = new Select('redis.server', (field, text) => {
      this.#isChosen = true;
      edit(field, text);
    }, signal);
    this.clientLabel = el('span');
    this.client = new Select('redis.client', edit, signal);
    this.nothing = el('p', { class: 'hint' });
    this.pipeline = el('p', { class: 'hint' });
    this.mended = el('p', { class: 'mended' });
    this.asked = el('div', {},
      el('label', {}, this.serverLabel, ' ', this.server.element),
      el('label', {}, this.clientLabel, ' ', this.client.element),
      el('label', {}, this.nodeLabel, ' ', this.node.element));
    this.summary = el('summary');
    this.options = el('details', { class: 'sentby' }, this.summary, this.asked);
    this.element = el('section', { class: 'commands' },
      el('header', {}, this.title, this.options),
      this.text.input, this.text.issue.element, this.hint, this.client.issue.element, this.node.issue.element,
      this.answers.element, this.pipeline, this.nothing, this.mended);
    oneStop(this.asked, signal);
  }

  /**
   * @param {import('../figure/frame.js').Now} now
   * @param {import('./topics.js').Drafts} draft
   * @param {import('./topics.js').Issues} issue
   */
  update({ report, words, table }, draft, issue) {
    const { command, masters } = report.redis;
    setText(this.title, words.text('redis.ask'));
    this.text.update({ value: command.text, draft: draft('redis.command'), issue: issue('redis.command'), label: words.text('redis.askLabel') });
    setText(this.hint, words.text('redis.askHint'));
    setText(this.nodeLabel, words.text('redis.node'));
    this.node.offer(`${words.lang} ${masters.length}`, () => [{
      title: '',
      options: [{ id: '', text: words.text('redis.nodeRight') }, ...masters.map(({ master }) => ({ id: String(master), text: words.text('redis.nodeN', { n: String(master) }) }))],
    }]);
    this.node.update({ value: command.node === null ? '' : String(command.node), label: words.text('redis.nodeLabel'), issue: issue('redis.node') });
    setText(this.serverLabel, words.text('redis.server'));
    this.server.offer(words.lang, () => [{ title: '', options: this.#servers.map(({ id, name }) => ({ id, text: name })) }]);
    this.#isOpen = command.standard && command.server === this.#servers[0].id && !this.#isChosen;
    this.server.update({ value: this.#isOpen ? this.#newest : command.server, label: words.text('redis.serverLabel'), issue: issue('redis.server') });
    setText(this.clientLabel, words.text('redis.client'));
    this.client.offer(words.lang, () => [{ title: '', options: [{ id: '', text: 'redis-cli' }, ...this.#clients.map(({ id, name }) => ({ id, text: name }))] }]);
    this.client.update({ value: command.client, label: words.text('redis.clientLabel'), issue: issue('redis.client') });
    const chosen = [this.server, this.client, ...(command.node === null ? [] : [this.node])];
    setText(this.summary, chosen.map(({ element }) => element.title).join(' · '));
    asToolbar(this.asked, words.text('redis.ask'));
    const client = this.#clients.find(({ id }) => id === command.client)?.name ?? '';
    const answers = table('redis-command');
    const none = !answers || answers.rows.length === 0;
    this.answers.element.hidden = none;
    this.nothing.hidden = !none;
    setText(this.nothing, words.text('redis.nothing'));
    if (answers) this.answers.update(words.text('table.title'), answers);
    setAttribute(this.answers.csv, 'aria-label', words.text('share.csv', { table: this.answers.subject.textContent ?? '' }));
    this.pipeline.hidden = command.pipeline === '';
    if (!this.pipeline.hidden) {
      this.pipeline.replaceChildren(words.text(`pipeline.${command.pipeline}`, { client }));
      if (command.pipelineError !== '') this.pipeline.append(' ', el('code', {}, command.pipelineError));
    }
    // One command: its answer has the whole width, and what the panel's own says first is not said again.
    const isOne = answers?.rows.length === 1 && !command.text.includes('\n');
    setAttribute(this.element, 'data-one', isOne ? (command.standard && command.client === '' && command.node === null ? 'pair' : 'typed') : null);
    this.text.input.rows = isOne && command.text.length < 60 ? 1 : 2;
    this.#showMended(report, words);
  }

  /** The command that stands there by itself, with tags. @param {Report} report @param {Words} words */
  #showMended(report, words) {
    const { spoken, command } = report.redis;
    const row = command.standard && !report.settings.tags && spoken && !spoken.together && new Set(spoken.otherSlots).size === 1 ? spoken : null;
    this.mended.hidden = !row;
    if (!row) return;
    this.mended.replaceChildren(sign('on'), el('code', {}, `MGET ${row.otherKeys.join(' ')}`),
      el('span', {}, words.text('redis.okTagged', { slot: String(row.otherSlots[0]), master: row.otherMaster === null ? '–' : String(row.otherMaster) })));
  }
}
