// What each of the user's actions does to a scenario.

import { KEY_FAULTS, fieldNames, hasField, valueOf } from '../base/fields.js';
import { withInput, withoutSalts } from './apply.js';
import { withNewData } from './imported.js';
import { withMeasure } from './measure.js';
import { blank, owned } from './own.js';
import { withTypedBraces } from './reading.js';
import * as scenarios from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */
/** @typedef {import('./scenario.js').Field} Field */
/** @typedef {import('./measure.js').Measure} Measure */
/**
 * @typedef {{type: 'edit', field: string, text: string, place?: string, untagged?: string}
 *   | {type: 'unset', field: string}
 *   | {type: 'append', text: string, place?: string}
 *   | {type: 'workload', id: string, keys: Uint8Array | null}
 *   | {type: 'rearrange', link: string, order: number[], pairing?: Scenario['pairing']}
 *   | {type: 'open', link: string, issue?: Scenario['issue'], figure?: Scenario['figure']}
 *   | {type: 'new', fields?: Field[]}
 *   | ({type: 'input'} & Parameters<typeof withInput>[1])
 *   | {type: 'amend', keys: Uint8Array}
 *   | {type: 'describe', text: string, keys: Uint8Array | null, measure?: Measure}
 *   | {type: 'type', keys: Uint8Array | string, measure?: Measure}
 *   | {type: 'paste-output', text: string, clientIds?: string, isTyped?: boolean, isCommand?: boolean}
 *   | {type: 'records', topic: string, records: Uint8Array | null, name: string}} Change
 * `text` is encoded link fields, and `place` those that hold a replay at its current step and key.
 * `untagged` is the Redis command that the hash-tag switch has rewritten into `text`.
 * `describe` sets patterns and shares, and the literal keys if they change.
 * `type` is the text of the key editor, and `amend` the same keys with one line changed.
 */

const { rewound } = scenarios;

/** Fields that leave a replay's place alone. */
const NAVIGATION = ['panel', ...scenarios.PREFERENCES];

/** Remembers that the user has set these fields. @param {Scenario} scenario @param {string[]} fields @returns {Scenario} */
const marked = (scenario, fields) => ({ ...scenario, edited: [...new Set([...scenario.edited, ...fields])] });

/** Another story or key starts a replay anew, and any other setting keeps its place. @param {Scenario} scenario @param {Extract<Change, {type: 'edit'}>} change */
function edit(scenario, { field, text, place, untagged }) {
  if (field === 'story' || field === 'pin') return scenarios.edited(rewound(scenario), field, text);
  const held = place && !NAVIGATION.includes(field) ? scenarios.withLinkText(scenario, place) : scenario;
  const next = marked(scenarios.edited(held, field, text), [field]);
  return field === scenarios.COMMAND ? scenarios.withTransient(next, { untaggedCommand: untagged }) : next;
}

/** The same for fields in link syntax. @param {Scenario} scenario @param {Extract<Change, {type: 'append'}>} change */
function append(scenario, { text, place }) {
  const held = place ? scenarios.withLinkText(scenario, place) : scenario;
  const startsAnew = ['story', 'pin'].some((field) => valueOf(text, field) !== '');
  const next = scenarios.withLinkText(startsAnew ? rewound(scenario) : held, text);
  // The settings of an added topic are copies, not choices.
  return marked(next, hasField(text, ['topics']) ? ['topics'] : fieldNames(text));
}

/** @param {Scenario} scenario @param {Extract<Change, {type: 'describe'}>} change */
function describe(scenario, { text, keys }) {
  // Without its last pattern, a link that has no rows would fall back to the example's keys.
  const link = scenarios.linkOf(scenario);
  const hasOnlyPatterns = hasField(link, ['patterns']) && !hasField(link, ['rows']) && !scenario.data.rows;
  const next = keys || hasOnlyPatterns ? scenarios.withKeys(scenario, keys ?? '') : scenario;
  return { ...scenarios.withLinkText(withTypedBraces(next, keys ?? text), text), typed: [] };
}

/** @param {Scenario} scenario @param {Change} change @returns {Scenario} */
export function changed(scenario, change) {
  switch (change.type) {
    case 'edit':
      return edit(scenario, change);
    case 'unset': {
      const edited = scenario.edited.filter((field) => field !== change.field);
      return { ...scenarios.without(scenario, [change.field]), edited };
    }
    case 'append':
      return append(scenario, change);
    case 'workload':
      return scenarios.withWorkload(scenario, change.id, change.keys);
    case 'rearrange':
      return { ...scenarios.rearranged(scenario, change.link, change.order), pairing: change.pairing ?? 'chosen' };
    case 'open': {
      const { link, issue = null, figure = null } = change;
      return scenarios.withPreferencesOf({ ...scenarios.fromLink(link), issue, figure }, scenario);
    }
    case 'new':
      return scenarios.withFields(blank(scenario), change.fields ?? []);
    case 'input':
      return withInput(scenario, change);
    case 'amend':
      return marked(scenarios.withKeys(scenario, change.keys), ['rows']);
    case 'describe':
      return withMeasure(describe(scenario, change), change.measure);
    case 'type': {
      const next = scenarios.without(scenarios.withoutRecords(withNewData(scenario)), KEY_FAULTS);
      const typed = withTypedBraces(scenarios.withKeys(next, change.keys), change.keys);
      return marked(withMeasure(typed, change.measure), ['rows']);
    }
    case 'paste-output': {
      const own = withNewData(
        owned(scenario, { topics: 'none', settings: 'none' }),
        change.isTyped ? undefined : 'output',
      );
      const next = scenarios.withLinkText(change.isCommand ? own : withoutSalts(own), change.text);
      const clientIds = (scenario.transient.clientIds ?? '') + (change.clientIds ?? '');
      return { ...scenarios.withTransient(next, { clientIds }), pairing: 'open' };
    }
    case 'records': {
      const { topic: side, records, name } = change;
      const next = scenarios.withRecords(records ? withNewData(scenario, 'keys') : scenario, side, records);
      return records && (side === 'a' || side === 'b') ? { ...next, detect: { side, name } } : next;
    }
  }
}
