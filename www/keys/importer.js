// Reads every paste, drop and file, and keeps the source so that it can be read again with other options.

import { fieldsOf, hasField, valueOf } from '../base/fields.js';
import { isAssumed } from '../base/origin.js';
import { addTopic, selectTopic, topicsOf } from '../panels/topic-order.js';
import { CandidateColumns } from './candidates.js';
import { placeOf } from './columns.js';
import { DataReader } from './reader.js';
import { unescaped } from './spreadsheet.js';

/** @typedef {import('./read.js').Known} Options */
/** @typedef {import('./read.js').Shape} Shape */
/** @typedef {import('./read.js').Table} Table */
/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../element/actions.js').Actions} Actions */
/**
 * @typedef {object} Unrecognised
 * @property {boolean} hasSecret
 * @property {string} message the id of the message that says what the text seems to be
 * @property {string[]} clients the ids of the clients that it names
 * @property {boolean} isSensitive whether the text must not be displayed
 * @property {string} start the part of it that is displayed
 * @property {string} fields those of the scenario that it covers
 */
/**
 * @typedef {object} Import
 * @property {Blob} blob
 * @property {string} name empty for pasted text
 * @property {Options} options what the user specified
 * @property {boolean} [isSheet]
 * @property {boolean} [isRedis] whether the keys look like Redis keys
 * @property {boolean} [isLines] whether the text became typed lines, perhaps after others
 * @property {number[]} [extra] the columns that the user keeps in the same rows as the key
 * @property {number[]} [added] the columns that the user added to the candidate keys
 * @property {CandidateColumns} [candidates] absent if the rows keep further columns
 * @property {Shape} [shape]
 * @property {Table} [table]
 * @property {string} [topicName] the topic that the records name
 * @property {string} [key] the key column that the topics were given
 * @property {{id: string, name: string}} [topic] the topic that the records belong to
 * @property {Import} [earlier] the sample before this one, while the two can be read as one text
 * @property {string} [failure] the id of a message
 * @property {Unrecognised} [unrecognised]
 * @property {Report | null} [previous] the report from before the rows were applied
 * @property {string} [fingerprint] of the scenario's keys once the rows were applied
 */

/** The kinds of input that arrive as link fields. */
const OUTPUT = ['cluster-output', 'configuration', 'redis-command'];
/** Longer text is handed over as a table, which is quicker than as typed lines. */
const MAX_TYPED = 2_000_000;
/** The reader keeps at most this many columns. */
export const MAX_COLUMNS = 8;
/** Of a larger file, the key is shown first, and the other candidates are counted once Load is open. */
const MAX_EAGER_BYTES = 2_000_000;
/** This much of an unrecognised text is displayed. */
const DISPLAYED_BYTES = 20_000;
const LINE_FEED = 10;
/** No line of `kafka-get-offsets` is longer. */
const MAX_OFFSET_BYTES = 300;

/** Whether a text is in the key list's own syntax: `key` or `key,weight`. @param {string} text @param {Shape} shape @param {Table} table */
function isTyped(text, { form, header, columns, proposal }, { banners, notes }) {
  if (header || banners > 0 || text.length > MAX_TYPED || text.includes('"')) return false;
  if (notes.some(({ code }) => code === 'null-text')) return false;
  // Anything but one number after a separator makes the separator part of a key.
  if (/[,\t](?! *[\d.]+ *$)/m.test(text)) return false;
  return form === 'lines' || (['comma', 'tab'].includes(form) && columns.length === 2 && proposal.weight === 1);
}

/** Whether an import is only a list of Kafka keys, which says nothing about topics. @param {Import} next @param {Shape} shape */
const isPlain = ({ isRedis }, { columns, proposal }) =>
  !isRedis && columns.length === 1 && typeof proposal.weight !== 'number';

/** Whether two samples have the same layout, with one record on each line. @param {Import} one @param {Import} other */
function canCombine(one, other) {
  const layout = (/** @type {Import} */ { shape }) =>
    [shape?.form, shape?.header, ...(shape?.columns.map(({ name }) => name) ?? [])].join();
  const isPlainText = (/** @type {Import} */ { isSheet, options }) => !isSheet && Object.keys(options).length === 0;
  return (
    layout(one) === layout(other) && [one, other].every(isPlainText) && !/array|map|grid/.test(one.shape?.form ?? '')
  );
}

/** Changes when the keys do, as after typing, a preset or undo. @param {Report} report */
const fingerprintOf = ({ link, settings }) =>
  settings.candidates?.join() ??
  [settings.exampleKeys, settings.workload, settings.columns, valueOf(link, 'rows')].join();

export class Importer {
  #actions;
  #onChange;
  #reader = new DataReader();
  /** @type {AbortController | null} */
  #job = null;
  /** Cancels the counting of candidates; `null` unless they are being counted. @type {AbortController | null} */
  #counting = null;
  /** @type {Import | null} */
  #import = null;
  #fingerprint = '';
  /** `null` unless a read is running. @type {import('./read.js').Progress | null} */
  progress = null;

  /** @param {Actions} actions @param {() => void} onChange @param {AbortSignal} signal */
  constructor(actions, onChange, signal) {
    this.#actions = actions;
    this.#onChange = onChange;
    signal.addEventListener('abort', () => {
      this.#job?.abort();
      this.#counting?.abort();
      this.#reader.close();
    });
  }

  /** The last import, unless the scenario has other keys by now. */
  get current() {
    return (this.#import?.fingerprint ?? this.#fingerprint) === this.#fingerprint ? this.#import : null;
  }

  /** Whether further candidate key columns are being counted. */
  get isCounting() {
    return this.#counting !== null;
  }

  /** Tells tool output from keys, without importing either. @param {string} text */
  detect(text) {
    return this.#actions.pending(this.#reader.detect(text));
  }

  /** Reads the file again with several of its candidate keys in each row; `null` unless such rows could replace the scenario's keys. */
  get columnReader() {
    const { blob, options: known, shape, table } = this.current ?? {};
    const isDescribed = hasField(this.#actions.report()?.link ?? '', ['patterns', 'shares']);
    if (!blob || !shape || table?.seen || isDescribed) return null;
    return async (/** @type {string[]} */ names) => {
      const columns = names.map((name) => placeOf(shape, name));
      return (await this.#reader.read(blob, { known, columns, weight: shape.proposal.weight })).bytes;
    };
  }

  /**
   * Reads pasted text, a drop or a file.
   * @param {Blob | string} source
   * @param {{topic?: string, into?: 'list' | 'editor'}} [target] the topic that records belong to, or the field that was pasted into
   */
  receive(source, { topic, into } = {}) {
    const isText = typeof source === 'string';
    /** @type {Import} */
    const next = {
      blob: isText ? new Blob([source]) : source,
      name: source instanceof File ? source.name : '',
      options: {},
      topic: this.#topics.find(({ id }) => id === topic),
    };
    const earlier = this.current;
    const done = this.#run(next, async (signal) => {
      const { blob, sheet, fault } = await this.#reader.unpack(next.blob, signal);
      if (fault) {
        next.failure = `unread.file-${fault}`;
        return;
      }
      const found = await this.#reader.detect(await this.#inContext(blob), signal);
      signal.throwIfAborted();
      if (found.kind === 'unrecognised') {
        const isSensitive = found.hasSecret || found.value.endsWith('.configuration');
        const start = isSensitive ? '' : await blob.slice(0, DISPLAYED_BYTES).text();
        const fields = fieldsOf(this.#actions.report()?.link ?? '');
        const { value: message, clients, hasSecret } = found;
        const unrecognised = { message, clients, hasSecret, isSensitive, start, fields };
        Object.assign(next, { blob, unrecognised });
        return;
      }
      // A recording that a cluster would run is about its load.
      if (found.recording?.spansSlots) {
        this.#actions.send(
          { type: 'paste-recording', recording: found.recording.bytes, keepsKeys: this.#hasRedisKeys },
          'link',
        );
        this.#import = null;
        return;
      }
      if (OUTPUT.includes(found.kind)) {
        this.#actions.send({ type: 'paste-output', text: found.value }, 'link');
        this.#import = null;
        return;
      }
      next.isRedis =
        found.kind === 'redis-keys' && (this.#actions.isExample() || !this.#actions.report()?.keys.distinct);
      next.blob = found.extracted === undefined ? await unescaped(blob, next.name) : new Blob([found.extracted]);
      next.topicName = found.value;
      next.isSheet = sheet !== undefined;
      if (sheet) next.name += `: ${sheet}`;
      if (next.isSheet && blob.size > 0) next.options.form = 'comma';
      const { shape, table } = await this.#read(next, signal);
      if (earlier?.topic && earlier.table?.seen && canCombine(earlier, next)) next.earlier = earlier;
      if (!isText || !into || found.extracted !== undefined || !isTyped(source, shape, table))
        return this.#apply(next, shape, table, signal);
      const lines = source.replace(/\r\n?/g, '\n').replace(/\n?$/, '\n');
      const suitsLoad = this.#suitsLoad(next, shape);
      if (into === 'list') this.#actions.keepCommandKeys();
      this.#actions.send(
        {
          type: 'paste-lines',
          lines,
          keys: into === 'list' ? this.#actions.text() : null,
          isPlain: isPlain(next, shape),
        },
        'rows',
      );
      if (next.isRedis) this.#open('redis');
      else if (suitsLoad) this.#open('load');
      next.isLines = true;
      next.previous = this.#actions.report();
      // Typed lines may omit their weight, and the key list reports their errors itself.
      const isMixed = table.rowsUnread > 0 || (shape.form === 'lines' && /[,\t]/.test(source));
      if (table.warnings.length === 0 || isMixed) this.#import = null;
    });
    return isText ? this.#actions.pending(done) : done;
  }

  /** Reads the same source again. @param {Options} changes @param {number[]} [extra] the columns to keep besides the key */
  reread(changes, extra) {
    const last = this.#import;
    if (!last) return;
    // Another format has other columns.
    const isNewFormat = changes.form !== undefined && changes.form !== last.shape?.form;
    const options = { ...(!isNewFormat && last.options), ...changes };
    // Without its header a column has only its position.
    for (const role of /** @type {const} */ (['key', 'weight', 'partition'])) {
      const place = last.shape?.columns.findIndex(({ name }) => name === options[role]) ?? -1;
      if (place >= 0) options[role] = `#${place + 1}`;
    }
    const next = {
      ...last,
      options,
      extra: isNewFormat ? undefined : (extra ?? last.extra),
      added: isNewFormat ? undefined : last.added,
      candidates: undefined,
      earlier: undefined,
      failure: undefined,
      unrecognised: undefined,
      isLines: false,
    };
    this.#run(next, async (signal) => {
      const { shape, table } = await this.#read(next, signal);
      await this.#apply(next, shape, table, signal);
    });
  }

  /** Counts a column as a further candidate key. @param {number} place */
  addCandidate(place) {
    const { current } = this;
    if (!current?.candidates || this.#job) return;
    current.added = [...(current.added ?? []), place];
    current.failure = undefined;
    current.candidates.add(place);
    this.#countCandidates(current);
    this.#onChange();
  }

  /** Confirms the current reading. @param {Options} setting */
  confirm(setting) {
    // Reading again would drop the keys that the lines were appended to.
    if (this.#import?.isLines) this.clear();
    else this.reread(setting);
  }

  /** Takes the text of a table that is being edited: CSV with a header. @param {string} text */
  retype(text) {
    /** @type {Import} */
    const next = { blob: new Blob([text]), name: '', options: { form: 'comma', header: true } };
    return this.#run(next, async (signal) => {
      const shape = await this.#reader.look(text, next.options, signal);
      const place = shape.columns.findIndex(({ name }) => name === 'weight');
      const columns = [...shape.columns.keys()].filter((at) => at !== place).slice(0, MAX_COLUMNS);
      if (columns.length === 0) this.#actions.send({ type: 'type', keys: text }, 'rows');
      else {
        const table = await this.#reader.read(
          text,
          { known: next.options, columns, weight: place < 0 ? null : place },
          { signal },
        );
        next.table = { ...table, warnings: [] };
        this.#actions.send({ type: 'type', keys: table.bytes }, 'rows');
      }
      if (!next.table?.notes.length) this.#import = null;
    });
  }

  /** Adds a typed line to a table with named columns. @param {string} line @param {string[]} columns */
  append(line, columns) {
    const text = this.#actions.text();
    const lacksWeight =
      /^.*,weight$/m.test(text.slice(0, text.indexOf('\n'))) && line.split(',').length <= columns.length;
    return this.retype(
      `${text}${line}${lacksWeight ? `${','.repeat(columns.length + 1 - line.split(',').length)}1` : ''}\n`,
    );
  }

  /** Says which topic the records belong to. @param {string} id */
  assign(id) {
    const { send, report } = this.#actions;
    const [current, topic] = [this.#import, this.#topics.find((one) => one.id === id)];
    if (!current?.table?.seen || !topic) return;
    if (current.topic && current.topic.id !== id)
      send({ type: 'records', topic: current.topic.id, records: null, name: '' }, 'seen');
    // Only the compared pair is shown.
    const side = id === 'a' ? 'a' : 'b';
    if (id !== side) selectTopic(this.#actions, id, side);
    send({ type: 'records', topic: side, records: current.table.seen, name: current.topicName ?? '' }, 'seen');
    // A sample explains the observed hot partition, which Load shows.
    const { observed, settings } = report() ?? {};
    const isHot = observed?.findings.some(({ id }) => id === 'hot-partition' || id === 'one-partition');
    this.#open(isHot && !settings?.exampleKeys ? 'load' : 'producer');
    current.topic = { id: side, name: topic.name };
    current.earlier = undefined;
  }

  /** Gives the records a second topic. */
  assignToNewTopic() {
    addTopic(this.#actions, 'none');
    const current = this.#import;
    if (!current?.table?.seen) return;
    const name = current.topicName ?? '';
    this.#actions.send({ type: 'records', topic: 'b', records: current.table.seen, name }, 'seen');
    this.#open('producer');
    Object.assign(current, { topic: { id: 'b', name }, earlier: undefined });
  }

  /** Reads the records together with the earlier sample of the same topic. */
  async combine() {
    const { earlier, blob, shape } = this.#import ?? {};
    if (!earlier || !blob) return;
    const head = new Uint8Array(await blob.slice(0, DISPLAYED_BYTES).arrayBuffer());
    const rows = blob.slice(shape?.header ? head.indexOf(LINE_FEED) + 1 : 0);
    const lineEnd = (await earlier.blob.slice(-1).text()) === '\n' ? '' : '\n';
    await this.receive(new Blob([earlier.blob, lineEnd, rows]), { topic: earlier.topic?.id });
  }

  /** Stops reading and forgets the source. The scenario keeps its keys. */
  clear() {
    this.#job?.abort();
    this.#job = this.#import = this.progress = null;
    this.#onChange();
  }

  /** Keeps the import in step with the scenario. @param {Report} report */
  follow(report) {
    const last = this.#import;
    // The user has moved on to another scenario.
    if (last?.unrecognised && last.unrecognised.fields !== fieldsOf(report.link)) this.#import = null;
    if (!last || last.previous === report) return;
    this.#fingerprint = fingerprintOf(report);
    if (last.previous !== undefined) [last.fingerprint, last.previous] = [this.#fingerprint, undefined];
    this.#followCandidates(report);
    const { topic, shape } = last;
    if (!topic) return;
    // The topic may have been moved or renamed.
    const named = this.#topics.filter(({ name }) => name === topic.name);
    last.topic = named.length === 1 ? named[0] : this.#topics.find(({ id }) => id === topic.id);
    // Observed records follow the topic's key column.
    const id = last.topic?.id;
    const [key, second] = id === 'a' || id === 'b' ? report.settings[id].key : [];
    const place = placeOf(shape, key);
    if (
      this.current &&
      !this.#job &&
      !last.failure &&
      !second &&
      shape?.sight &&
      place >= 0 &&
      last.extra?.includes(place)
    ) {
      last.key = key;
      this.reread({ key: `#${place + 1}` }, [...last.extra, shape.sight.key]);
    }
  }

  /** Counts the candidates once they are needed, and takes over the one that the user selects. @param {Report} report */
  #followCandidates({ settings }) {
    const { current } = this;
    if (!current?.shape || !current.table || this.#job) return;
    const { shape, table } = current;
    if (settings.panel === 'load') this.#countCandidates(current);
    const [name] = settings.columns;
    const place = placeOf(shape, name);
    if (!settings.candidates || place < 0 || shape.proposal.columns.includes(place)) return;
    const reading = JSON.stringify({ ...JSON.parse(table.reading), key: [{ place, name }] });
    current.options = { ...current.options, key: `#${place + 1}` };
    current.shape = { ...shape, proposal: { ...shape.proposal, columns: [place] } };
    current.table = { ...table, reading, warnings: table.warnings.filter(({ kind }) => kind !== 'key-column') };
  }

  /** Starts to count the candidates that are still missing. @param {Import} current */
  #countCandidates(current) {
    if (this.#counting || !current.candidates?.isPending) return;
    const { signal } = (this.#counting = new AbortController());
    this.#actions.pending(this.#extend(current, current.candidates, signal));
  }

  /** Gives the scenario each candidate as soon as it is counted. @param {Import} current @param {CandidateColumns} candidates @param {AbortSignal} signal */
  async #extend(current, candidates, signal) {
    try {
      while (candidates.isPending) {
        const table = candidates.bytes;
        await candidates.countNext(this.#reader, signal);
        if (this.current === current)
          Object.assign(current, { previous: this.#actions.report(), fingerprint: undefined });
        this.#actions.send({ type: 'extend', table, extended: candidates.bytes });
      }
    } catch {
      if (!signal.aborted) current.failure = 'data.failed';
    }
    if (signal.aborted) return;
    this.#counting = null;
    this.#onChange();
  }

  /** Opens the panel that suits an import, unless the host page has set one. @param {string} panel */
  #open(panel) {
    if (!this.#actions.hasPanelAttribute()) this.#actions.edit('panel', panel);
  }

  /**
   * Whether weights or candidate keys are about to become the first keys of a single topic, and no question has been chosen.
   * @param {Import} next @param {Shape} shape
   */
  #suitsLoad({ extra, table }, { proposal }) {
    const report = this.#actions.report();
    if (report?.settings.panel !== 'mapping') return false;
    const { topics, join } = report.settings;
    const isSingle = topics === 1 || (topics === 2 && join === 'none' && isAssumed(report, 'b'));
    const isFirst = this.#actions.isExample() || (report.keys.distinct === 0 && isSingle);
    return isFirst && (typeof proposal.weight === 'number' || Boolean(extra?.length || table?.candidates.length));
  }

  get #isOnRedis() {
    return this.#actions.report()?.settings.panel === 'redis';
  }

  get #hasRedisKeys() {
    return this.#isOnRedis && !this.#actions.isExample() && Boolean(this.#actions.report()?.keys.distinct);
  }

  get #topics() {
    const report = this.#actions.report();
    return report ? topicsOf(report) : [];
  }

  /** One line such as `orders:0:120` is a key, unless earlier output has that topic. @param {Blob} blob */
  async #inContext(blob) {
    const topics = this.#actions.report()?.observed?.topics ?? [];
    if (topics.length === 0 || blob.size > MAX_OFFSET_BYTES) return blob;
    const [, topic] = /^(.+):0:\d+$/.exec((await blob.text()).trim()) ?? [];
    return topics.some(({ name }) => name === topic) ? new Blob(['$ kafka-get-offsets\n', blob]) : blob;
  }

  /** Runs one job, cancelling the one before. @param {Import} next @param {(signal: AbortSignal) => Promise<void>} work */
  async #run(next, work) {
    this.#job?.abort();
    this.#counting?.abort();
    this.#counting = null;
    const { signal } = (this.#job = new AbortController());
    this.#import = next;
    this.progress = { bytes: 0, of: next.blob.size, rows: 0 };
    this.#onChange();
    try {
      await work(signal);
    } catch {
      next.failure = 'data.failed';
    }
    if (signal.aborted) return;
    this.#job = this.progress = null;
    this.#onChange();
  }

  /** @param {Import} next @param {AbortSignal} signal */
  async #read(next, signal) {
    let shape = await this.#reader.look(next.blob, next.options, signal);
    // `|` is a common separator inside Redis keys.
    if ((next.isRedis || this.#isOnRedis) && shape.form === 'bar' && !shape.header && !next.options.form) {
      next.options = { ...next.options, form: 'lines' };
      shape = await this.#reader.look(next.blob, next.options, signal);
    }
    const {
      proposal: { columns: keys, weight },
      sight,
    } = shape;
    const others = [...shape.columns.keys()].filter((place) => place !== weight && place !== sight?.partition);
    const extra = others
      .filter((place) => next.extra?.includes(place) && !keys.includes(place))
      .slice(0, MAX_COLUMNS - keys.length);
    const columns = [...shape.columns.keys()].filter((place) => keys.includes(place) || extra.includes(place));
    const progress = (/** @type {import('./read.js').Progress} */ now) => {
      this.progress = now;
      this.#onChange();
    };
    const table = await this.#reader.read(
      next.blob,
      { known: next.options, columns, weight, sight },
      { signal, progress },
    );
    signal.throwIfAborted();
    if (next.isSheet) table.reading = JSON.stringify({ ...JSON.parse(table.reading), form: 'workbook' });
    return Object.assign(next, { shape, table, extra });
  }

  /** @param {Import} next @param {Shape} shape @param {Table} table @param {AbortSignal} signal */
  async #apply(next, shape, table, signal) {
    if (table.rowsRead === 0) return;
    const isAlone = !next.extra?.length && shape.proposal.columns.length === 1;
    const candidates = isAlone ? new CandidateColumns({ ...next, shape, table }) : undefined;
    const hasCandidates = Boolean(candidates?.isPending);
    if (next.blob.size <= MAX_EAGER_BYTES)
      while (candidates?.isPending) await candidates.countNext(this.#reader, signal);
    const { bytes } = candidates ?? table;
    const [place] = shape.proposal.columns;
    // A topic without a key column uses the first.
    const key = next.extra?.some((other) => other < place) ? shape.columns[place].name || String(place + 1) : '';
    const [previous, isOwn] = [this.#actions.report(), !this.#actions.isExample()];
    const { keyFormat: format, seen } = table;
    const hasRecords = seen !== undefined;
    const suitsLoad = !hasRecords && next.key === undefined && this.#suitsLoad(next, shape);
    const counted = shape.columns[0].name.startsWith('v1:') ? shape.columns[0].name : '';
    this.#actions.send(
      {
        type: 'paste-table',
        table: bytes,
        key: key === next.key && !hasCandidates ? null : key,
        format,
        hasRecords,
        counted,
        isPlain: !hasRecords && !counted && isPlain(next, shape),
      },
      'rows',
    );
    if (next.isRedis && next.key === undefined) this.#open('redis');
    else if (suitsLoad && !counted) this.#open('load');
    Object.assign(next, { key, candidates, previous, fingerprint: undefined });
    // An example gives way to one topic. A second sample may be another topic's or belong with the first, so the user is asked.
    const topic = !isOwn ? 'a' : (next.topic?.id ?? (previous?.evidence.a ? null : 'a'));
    if (topic) this.assign(topic);
  }
}
