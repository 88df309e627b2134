// Lines that bring keys here, to copy into a terminal or a query engine.

import { commandNode } from '../ui/command.js';
import { copyInto } from '../ui/controls.js';
import { el, patch, setAttribute, setText, sign } from '../ui/dom.js';

/** What brings them, for a topic of this name. What stands around it is in the language files. @type {Record<string, (topic: string) => string>} */
const LINES = {
  kcat: (topic) => `kcat -b localhost:9092 -C -t ${topic} -o -1000 -X auto.offset.reset=earliest -e -f '%K\\t%k\\t%p\\t%o\\t%T\\n'`,
  console: (topic) => `for p in $(kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic '${topic.replaceAll('.', '\\.')}' | cut -d: -f2); do kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic ${topic} --partition $p --offset earliest --max-messages 1000 --timeout-ms 9000 --formatter-property print.partition=true --formatter-property print.key=true --formatter-property print.value=false; done`,
  group: () => 'SELECT key, count(*) AS records FROM orders GROUP BY key',
};

export class Recipes {
  #topic = '';
  /** @type {import('../base/words.js').Words | null} */
  #words = null;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.summary = el('summary');
    this.parts = Object.entries(LINES).map(([id, line]) => {
      const [title, hint, code, copyText] = [el('b'), el('p', { class: 'hint' }), el('div'), el('span')];
      const copy = el('button', { type: 'button', class: 'plain copy' }, sign('copy'), copyText);
      copy.addEventListener('click', async () => {
        // A page may forbid it; the line is there to be selected.
        if (this.#words && !(await copyInto(copy, this.#words, () => line(this.#topic)))) getSelection()?.selectAllChildren(code);
      }, { signal });
      return { id, line, title, hint, code, copy, copyText, element: el('div', { 'data-recipe': id }, el('p', { class: 'row' }, title, copy), code, hint) };
    });
    this.element = el('details', { class: 'recipes' }, this.summary, ...this.parts.map(({ element }) => element));
  }

  /** @param {string} topic @param {import('../base/words.js').Words} words */
  update(topic, words) {
    this.#words = words;
    // Kafka takes no other names, and a shell might take them for more.
    this.#topic = /^[\w.-]+$/.test(topic) ? topic : 'orders';
    setText(this.summary, words.text('recipes.title'));
    for (const { id, line, title, hint, code, copy, copyText } of this.parts) {
      setText(title, words.text(`recipes.${id}`));
      setText(hint, words.text(`recipes.${id}.hint`));
      if (code.textContent !== line(this.#topic)) patch(code, [commandNode(line(this.#topic))]);
      setText(copyText, words.text('fix.copyButton'));
      setAttribute(copy, 'aria-label', words.text('recipes.copy', { name: words.text(`recipes.${id}`) }));
    }
  }
}
