// <co-partition-value for="ID" path="…">: a live value of a figure's report. Its text stays until the figure has rendered.

import { formatted } from '../base/paths.js';
import { setText } from '../ui/dom.js';
import { Bound, wordsOf } from './bound.js';

export class CoPartitionValue extends Bound {
  static observedAttributes = ['for', 'path'];

  /** @param {import('../co-partition.js').CoPartition} figure */
  async onRender(figure) {
    const words = await wordsOf(this);
    if (!words) return;
    const path = this.getAttribute('path') ?? '';
    const text = formatted(figure.report, path, words);
    if (text !== undefined) setText(this, text);
    else this.logMissingPath();
  }
}
