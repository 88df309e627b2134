// One key family: an example key whose parts can be tagged, what it contains or why it is left alone, and its rival parts.

import { partLabel } from '../panels/key-parts.js';
import { el, patch, setAttribute, setText } from '../ui/dom.js';
import { enterAt, oneStop } from '../ui/one-stop.js';

/** @typedef {import('../pkg/copartition.js').FamilyRow} Row */
/** @typedef {import('../base/words.js').Words} Words */

/** @param {Row['parts'][number]} part @param {boolean} isOn whether the row's tag is in the keys' names */
function partNode({ text, isTagged, isVariable, value }, isOn) {
  const isPressed = isTagged && isOn;
  const label = partLabel(text, isPressed);
  if (value === null) return el('span', { title: text }, label);
  const attributes = {
    type: 'button',
    // A suggested tag needs only the switch.
    'data-families': isTagged && !isOn ? null : value,
    'data-kind': isTagged ? 'tag' : isVariable ? 'id' : 'word',
    'aria-pressed': String(isPressed),
    title: text,
  };
  return el('button', attributes, label);
}

/** @param {Row['choices'][number]} choice @param {Words} words */
function choiceButton({ name, example, groups, busiestMaster, isChosen, value }, words) {
  const label = words.text('page.families.choice', { name: partLabel(name, false), n: groups }, groups);
  const attributes = { type: 'button', 'data-families': value, 'aria-pressed': String(isChosen), title: example };
  const button = el('button', attributes, el('span', {}, label));
  if (busiestMaster === null) return button;
  const meter = el('span', { class: 'load' });
  meter.style.setProperty('--share', String(busiestMaster));
  button.append(meter, ' ', el('span', {}, words.text('page.families.busiest', { share: words.share(busiestMaster) })));
  return button;
}

export class RedisFamily {
  #template = el('bdi', { class: 'key' });
  #count = el('small');
  /** Shows the parts of a family that is left alone. */
  #opener = el('button', { type: 'button', class: 'opener', 'aria-expanded': 'false' });
  #parts = el('span', { class: 'parts key', role: 'group', dir: 'ltr' });
  #others = el('small');
  #example = el('div', { class: 'example' }, this.#parts, this.#others);
  #note = el('p');
  #choices = el('div', { class: 'rivals', role: 'group' });
  /** The room for the family's row of the chart. */
  lane = el('div', { class: 'lane' });

  /** @param {(families: string | undefined) => void} choose @param {AbortSignal} signal */
  constructor(choose, signal) {
    const click = (/** @type {Event} */ { target }) => {
      const pressed = /** @type {Element} */ (target).closest('button');
      if (pressed === this.#opener) this.#open(this.#opener.ariaExpanded !== 'true');
      else if (pressed) choose(pressed.dataset.families);
    };
    this.#opener.append(this.#template, ' ', this.#count);
    const about = el('div', { class: 'about' }, this.#opener, this.#example, this.#note, this.#choices);
    this.element = el('li', { class: 'family' }, about, this.lane);
    about.addEventListener('click', click, { signal });
    oneStop(this.#parts, signal);
  }

  /** @param {boolean} isOpen */
  #open(isOpen) {
    this.#opener.ariaExpanded = String(isOpen);
    this.#example.hidden = !isOpen;
    this.#choices.hidden = !isOpen || this.#choices.childElementCount === 0;
  }

  /** @param {Row} row @param {{note: (string | Node)[], isOn: boolean, words: Words}} said */
  update(row, { note, isOn, words }) {
    const isAlone = row.state === 'alone';
    const staysOpen = this.element.matches(':focus-within') || !this.#opener.hidden;
    this.#opener.hidden = !isAlone;
    setText(this.#template, [row.template, ...row.others].join(' + '));
    setText(this.#count, words.label(row.keys === 1 ? 'keysOne' : 'keysMany', { n: row.keys }));
    setText(this.#others, row.others.length > 0 ? `+ ${row.others.join(', ')}` : '');
    patch(this.#note, note);
    // The chosen part says the same.
    this.#note.hidden = !isAlone && row.choices.some(({ isChosen }) => isChosen);
    setAttribute(this.#choices, 'aria-label', words.text('page.families.choices', { family: row.template }));
    patch(
      this.#choices,
      row.choices.map((choice) => choiceButton(choice, words)),
    );
    this.#showParts(row, isOn, words);
    this.#open(!isAlone || (staysOpen && this.#opener.ariaExpanded === 'true'));
  }

  /** @param {Row} row @param {boolean} isOn @param {Words} words */
  #showParts({ template, parts }, isOn, words) {
    setAttribute(this.#parts, 'aria-label', words.text('page.families.parts', { family: template }));
    patch(
      this.#parts,
      parts.flatMap((part) => [el('span', { 'aria-hidden': 'true' }, part.separator), partNode(part, isOn)]),
    );
    const buttons = [...this.#parts.querySelectorAll('button')];
    const [entry] = [':focus', '[data-kind="tag"]', '[data-kind="id"]'].flatMap((selector) =>
      buttons.filter((button) => button.matches(selector)),
    );
    enterAt(buttons, entry);
  }
}
