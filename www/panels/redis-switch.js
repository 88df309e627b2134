// The row of Redis controls: the hash-tag switch, the part that tags enclose, and the number of masters.

import { tagSwitch } from '../base/form.js';
import { freshId } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { Count } from './count.js';
import { FamilyTable } from './family-table.js';

const COMMAND = 'redis.command';

/** Half way is not checked: the line beside the switch describes it. @param {Element} element @param {string} position @param {boolean} hasEffect */
export function showPosition(element, position, hasEffect) {
  setAttribute(element, 'aria-checked', String(position === 'on'));
  setAttribute(element, 'data-half', position === 'half');
  setAttribute(element, 'aria-disabled', hasEffect ? null : 'true');
}

/** What the position alone does not say. @param {import('../pkg/copartition.js').TagTarget} target @param {import('../element/now.js').Now} now */
function lineOf({ isCommand, ofList: { position }, typedTags: n }, { report, words, state }) {
  if (isCommand) {
    const id = report.keys.distinct > 0 && !report.settings.exampleKeys ? 'page.tags.onlyCommand' : 'page.tags.migrate';
    return state.scenario.transient.untaggedCommand ? words.text(id) : '';
  }
  if (position === 'half') return words.text('page.tags.some', { n, m: report.redis.pairs }, n);
  return position === 'off' && report.redis.tagging?.renamed ? words.text('page.tags.stripped') : '';
}

export class RedisSwitch {
  #actions;
  #switch;
  #reason = el('span', { id: freshId() });
  /** Gives the switch something to rename if the keys' names do not. */
  #link;
  #note;
  /** The command in its box, with the values that the report omits. */
  #command = '';
  /** That command before this switch rewrote it. @type {string | undefined} */
  #beforeTags;
  #tags;
  #count;
  #families;

  /** @param {import('../element/controller.js').Context} context @param {HTMLElement[]} tagged show what the tags enclose */
  constructor(context, ...tagged) {
    const { actions, signal } = context;
    this.#actions = actions;
    this.#switch = button('switch', 'tags', () => this.#toggle(), signal);
    setAttribute(this.#switch, 'aria-describedby', this.#reason.id);
    this.#switch.role = 'switch';
    this.#tags = el('div', { class: 'tagging' }, this.#switch, ...tagged);
    this.#link = button('link under', 'one-transaction', () => this.#useInTransaction(), signal);
    this.#note = el('p', { class: 'tags-note' }, this.#reason, ' ', this.#link);
    this.#count = new Count('masters', actions.edit, signal);
    this.masters = el('div', { class: 'masters' }, this.#count.stepper, this.#count.issue.element);
    this.#families = new FamilyTable(context);
    this.element = el('div', { class: 'redis-bar' }, this.#tags, this.#families.element, this.#note, this.masters);
  }

  /** Moves the table of key families to `holder`, or with `null` back to the switch. @param {HTMLElement | null} holder */
  moveFamilies(holder) {
    if (holder) holder.append(this.#families.element);
    else this.#tags.after(this.#families.element);
  }

  #useInTransaction() {
    const { edit, tagTarget } = this.#actions;
    edit(COMMAND, tagTarget()?.transaction ?? '');
    this.#switch.focus();
  }

  #toggle() {
    const { tagTarget, edit, send } = this.#actions;
    const target = tagTarget();
    if (!target) return;
    const { ofList, isCommand, tagged, untagged } = target;
    if (!isCommand) {
      if (ofList.next !== null) edit(ofList.field, ofList.next);
    } else if (untagged) edit(COMMAND, this.#beforeTags ?? untagged);
    else if (tagged) send({ type: 'edit', field: COMMAND, text: tagged, untagged: this.#command }, COMMAND);
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    const { report, words } = now;
    const target = this.#actions.tagTarget();
    const { isCommand = false, untagged, note = '', transaction, ofList } = target ?? {};
    const position = isCommand ? (untagged ? 'on' : 'off') : (ofList?.position ?? 'off');
    const reason = note || (target ? lineOf(target, now) : '');
    this.#command = now.draft(COMMAND) ?? report.redis.command.text;
    this.#beforeTags = now.state.scenario.transient.untaggedCommand;
    this.#tags.hidden = !tagSwitch(report).hasEffect && !isCommand;
    this.#note.hidden = reason === '';
    this.#link.hidden = !transaction || !now.can.tools;
    setText(this.#reason, reason);
    setText(this.#link, words.text('page.tags.transaction'));
    showPosition(this.#switch, position, isCommand ? !note : ofList?.next !== null);
    setText(this.#switch, words.text('page.tags'));
    this.#families.update(now);
    this.masters.hidden = report.settings.layout !== '';
    this.#count.show(now);
  }
}
