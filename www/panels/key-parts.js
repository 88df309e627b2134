// A Redis key split into buttons, one for each part that can go in braces.

import { el, patch, setAttribute } from '../ui/dom.js';
import { enterAt, oneStop } from '../ui/one-stop.js';

/** @typedef {import('../pkg/copartition.js').TaggingReport} Tagging */

const MAX_CHARACTERS = 12;

/** A part as a button shows it. It is shortened first, so that a tag keeps its closing brace. @param {string} text @param {boolean} isTag */
export function partLabel(text, isTag) {
  const characters = [...text];
  const short = characters.length > MAX_CHARACTERS ? `${characters.slice(0, MAX_CHARACTERS - 4).join('')}…` : text;
  return isTag ? `{${short}}` : short;
}

/** @param {Tagging['parts'][number]} part @param {Tagging} tagging */
function partButton({ id, text }, { part, isOn }) {
  const attributes = {
    type: 'button',
    'data-field': 'redis.part',
    'data-value': id,
    'aria-pressed': String(id === part),
    title: text,
  };
  return el('button', attributes, partLabel(text, id === part && isOn));
}

export class KeyParts {
  element = el('span', { class: 'key-parts key', role: 'group', dir: 'ltr' });

  /** @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(edit, signal) {
    const pick = (/** @type {Event} */ { target }) => {
      const { value } = /** @type {HTMLElement} */ (target).dataset;
      if (value) edit('redis.part', value);
    };
    this.element.addEventListener('click', pick, { signal });
    oneStop(this.element, signal);
  }

  /** @param {Pick<import('../element/now.js').Now, 'report' | 'words'>} now */
  update({
    report: {
      redis: { tagging },
    },
    words,
  }) {
    const { element } = this;
    element.hidden = !tagging;
    if (!tagging) return;
    setAttribute(element, 'aria-label', words.text('page.groupBy'));
    setAttribute(element, 'data-on', tagging.isOn);
    patch(
      element,
      tagging.parts.flatMap((part) => [
        el('span', { 'aria-hidden': 'true' }, part.separator),
        partButton(part, tagging),
      ]),
    );
    const buttons = [...element.querySelectorAll('button')];
    enterAt(
      buttons,
      buttons.find(({ ariaPressed }) => ariaPressed === 'true'),
    );
  }
}
