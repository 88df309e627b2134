// <co-partition-if for="ID" path="…" equals="6|8">: prose that is shown while a value of a figure's report is one of those listed.
// Until the figure has rendered, the author's `hidden` attribute decides.

import { at } from '../base/paths.js';
import { Bound } from './bound.js';

export class CoPartitionIf extends Bound {
  static observedAttributes = ['for', 'path', 'equals'];

  /** @param {import('../co-partition.js').CoPartition} figure */
  onRender(figure) {
    const value = at(figure.report, this.getAttribute('path') ?? '');
    if (value === undefined) this.logMissingPath();
    this.hidden = !(this.getAttribute('equals') ?? 'true').split('|').includes(String(value));
  }
}
