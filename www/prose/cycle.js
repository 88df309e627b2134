// <co-partition-cycle counts="6|8">: the remainders of consecutive hashes for two partition counts. Its children are the fallback.

import { CYCLE_STYLE, Cycle, cycleLength, cycleSummary } from '../ui/cycle.js';
import { adopt, el } from '../ui/dom.js';
import { Base, wordsOf } from './bound.js';

export class CoPartitionCycle extends Base {
  static observedAttributes = ['counts'];

  #root = this.attachShadow({ mode: 'open' });
  #cycle = new Cycle();

  constructor() {
    super();
    adopt(this.#root, CYCLE_STYLE, ':host(:not([hidden])) { display: block; } :host > p { margin: 0 0 8px; }');
    this.#root.append(el('slot'));
  }

  connectedCallback() {
    this.attributeChangedCallback();
  }

  async attributeChangedCallback() {
    const words = this.isConnected && (await wordsOf(this));
    // A figure says that the messages failed to load, and offers another try.
    if (words === undefined)
      document.addEventListener('cp-ready', () => this.attributeChangedCallback(), { once: true });
    if (!words) return;
    const counts = (this.getAttribute('counts') ?? '').split('|').map(Number);
    if (counts.length !== 2 || cycleLength(counts) === null) {
      console.error(
        `<${this.localName}>: "counts" needs two partition counts with a short cycle, such as "6|8".`,
        this,
      );
      return this.#root.replaceChildren(el('slot'));
    }
    this.#cycle.update(counts, words);
    this.#root.replaceChildren(el('p', {}, cycleSummary(counts, words)), this.#cycle.element);
  }
}
