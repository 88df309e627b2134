// The elements for the prose around a figure, by the suffix of their tag.

import { CoPartitionCycle } from './cycle.js';
import { CoPartitionGuess } from './guess.js';
import { CoPartitionIf } from './if.js';
import { CoPartitionSet } from './set.js';
import { CoPartitionValue } from './value.js';

/** @type {Record<string, CustomElementConstructor>} */
export const PROSE_ELEMENTS = {
  cycle: CoPartitionCycle,
  guess: CoPartitionGuess,
  if: CoPartitionIf,
  set: CoPartitionSet,
  value: CoPartitionValue,
};
