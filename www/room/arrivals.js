// The order in which a tab got its records: the room's names, and the keys that were sent on the tab itself.

import { MAX_SENT } from '../lesson/queues.js';
import { isEqual, without } from './equal.js';

/** `sender` tells equal names apart. A key that was sent on the tab has none. @typedef {{key: string, sender?: string}} Arrival */

/** @param {Arrival} arrival */
export const isLocal = ({ sender }) => sender === undefined;

/** Adds a key that was sent on the tab, and keeps the latest of those. @param {Arrival[]} arrivals @param {string} key */
export function withSent(arrivals, key) {
  const all = [...arrivals, { key }];
  const dropped = all.filter(isLocal).slice(0, -MAX_SENT);
  return all.filter((one) => !dropped.includes(one));
}

/** Adds the new names, as late as the room's order allows. @param {Arrival[]} arrivals @param {Arrival[]} names oldest first */
export function withNames(arrivals, names) {
  const all = [...arrivals];
  let next = all.length;
  for (const name of [...names].reverse()) {
    const index = all.findIndex((one) => isEqual(one, name));
    if (index < 0) all.splice(next, 0, name);
    else next = index;
  }
  return all;
}

/** Removes all other names. @param {Arrival[]} arrivals @param {Arrival[]} names */
export function onlyNames(arrivals, names) {
  const others = without(arrivals, names);
  return arrivals.filter((one) => isLocal(one) || !others.includes(one));
}
