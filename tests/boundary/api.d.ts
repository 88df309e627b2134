/* tslint:disable */
/* eslint-disable */
/**
 * A Redis key, split around the part that is hashed, with its slot and master. Each part is a [`label()`].
 */
export interface RedisKey {
    /**
     * The text before the hashed part.
     */
    before: string;
    /**
     * The hashed part: the content of the hash tag, or else the whole key.
     */
    hashed: string;
    /**
     * The text after the hashed part.
     */
    after: string;
    /**
     * The hash slot, 0 to 16383.
     */
    slot: number;
    /**
     * The zero-based index of the slot's master; `None` if the slot is unassigned.
     */
    master: number | null;
}

/**
 * A Redis master, with its slot ranges and its load.
 */
export interface MasterRow {
    /**
     * The master's zero-based index.
     */
    master: number;
    /**
     * Its `host:port`, as in a `MOVED` reply.
     */
    address: string;
    /**
     * Its slot ranges as inclusive `[first, last]`, in the order of the topology.
     */
    ranges: [number, number][];
    /**
     * The number of slots that it owns.
     */
    slots: number;
    /**
     * The number of Redis keys on it. Each key of the scenario gives one Redis key per pattern.
     */
    keys: number;
    /**
     * Its share of the load. Every Redis key of a pair has the weight of the pair's key.
     */
    share: number | null;
    /**
     * Its load: the total weight of its Redis keys.
     */
    weight: number;
}

/**
 * A block of a [`Note`]. It is serialized without a tag, so its field name identifies the variant.
 */
export type Block = { text: Text } | { list: Text[] } | { code: string } | { bars: ShareBar[] };

/**
 * A column of a [`SaidTable`].
 */
export interface SaidColumn {
    /**
     * The column's stable id.
     */
    id: string;
    /**
     * The header text.
     */
    head: string;
    /**
     * A topic's letter, `A` or `B`, to display instead of the header.
     */
    badge: string | null;
    /**
     * A header that spans this column and the adjacent columns with the same group.
     */
    group: string | null;
    /**
     * Whether the column is numeric.
     */
    isNumber: boolean;
}

/**
 * A command name or argument, escaped for display.
 *
 * A key is split into the hashed part and the text before and after it. Any other argument is entirely in `before`.
 *
 */
export interface Word {
    /**
     * The text before the hashed part.
     */
    before: string;
    /**
     * The hashed part: the hash tag, or else the whole key.
     */
    hashed: string;
    /**
     * The text after the hashed part.
     */
    after: string;
    /**
     * The key's hash slot; `None` if the argument is not a key.
     */
    slot: number | null;
    /**
     * The index of the master that owns the slot, from 0.
     */
    master: number | null;
    /**
     * Whether this key causes the error. Redirections (MOVED and ASK) do not set it on a command's `words`.
     */
    blamed: boolean;
}

/**
 * A consumer, with its assigned partitions and its load.
 *
 */
export interface MemberRow {
    /**
     * The consumer's number.
     */
    member: number;
    /**
     * Its partitions of topic A.
     */
    a: number[];
    /**
     * Its partitions of topic B.
     */
    b: number[];
    /**
     * The number of its partitions in all topics.
     */
    partitions: number;
    /**
     * The consumer's load: the total weight of its partitions.
     */
    weight: number;
    /**
     * Its share of the group's load.
     */
    share: number | null;
    /**
     * How many partition numbers it is assigned in both topics.
     */
    together: number;
    /**
     * How many of its partition numbers are assigned to another consumer in the other topic.
     */
    parted: number;
    /**
     * The [label](label()) of the key that contributes most to its load; `None` without load, or with more than two topics.
     */
    key: string | null;
    /**
     * That key's load on this consumer, as a share of the group's load.
     */
    keyShare: number | null;
}

/**
 * A hash slot and its load.
 */
export interface SlotRow {
    /**
     * The slot, 0 to 16383.
     */
    slot: number;
    /**
     * The zero-based index of its master; `None` if the slot is unassigned.
     */
    master: number | null;
    /**
     * The number of Redis keys in the slot.
     */
    keys: number;
    /**
     * The slot's share of the load.
     */
    share: number | null;
    /**
     * The [`label()`] of the slot's heaviest key, before a pattern is applied: `BBCA` for `market:BBCA`.
     */
    key: string;
}

/**
 * A hash tag and its load.
 */
export interface HotTag {
    /**
     * The tag with its braces.
     */
    tag: string;
    /**
     * Its slot.
     */
    slot: number;
    /**
     * The zero-based index of the slot's master; `None` if the slot is unassigned.
     */
    master: number | null;
    /**
     * The number of keys with this tag.
     */
    keys: number;
    /**
     * Those keys' share of the load.
     */
    share: number | null;
}

/**
 * A histogram of observed records over time, in at most 60 intervals of equal length.
 *
 */
export interface Course {
    /**
     * The start of the first interval, in milliseconds since the Unix epoch.
     */
    from: number;
    /**
     * The length of each interval, in milliseconds.
     */
    step: number;
    /**
     * The intervals, in chronological order.
     */
    slices: Slice[];
}

/**
 * A key whose partition would distinguish the remaining candidate producers.
 *
 */
export interface Telling {
    /**
     * The key's [`label()`].
     */
    key: string;
    /**
     * Whether the key is in the scenario's data, so that its record can be looked up. If false, a test record must be produced.
     */
    isThere: boolean;
    /**
     * The key's possible partitions, each with the clients that compute it.
     */
    places: TellingPlace[];
}

/**
 * A key with its weight, and its partition and consumer in topics A and B.
 */
export interface KeyRow {
    /**
     * The key's id, as used by [`Pick`](super::Pick): its zero-based index in [`Scenario::rows`].
     */
    id: number;
    /**
     * The key's [`label()`]; `None` for the null key.
     */
    key: string | null;
    /**
     * The label of the row's key in topic B, if the topics are keyed differently and that key is not null.
     */
    keyB: string | null;
    /**
     * The key's traffic in the input's own unit, such as records or bytes; 1 for a key that is listed once without a weight.
     */
    weight: number;
    /**
     * Its share of [`Keys::weight`]; `None` for the null key and skipped keys.
     */
    share: number | null;
    /**
     * Its partition in topic A; `None` if it has no fixed partition.
     */
    a: number | null;
    /**
     * Its partition in topic B; `None` if it has no fixed partition.
     */
    b: number | null;
    /**
     * How topic A's client places the key, as the id of a [`Placement`](crate::partitioner::Placement).
     *
     * `at` means a fixed partition. The others are `random`, `sticky`, `round-robin`, `refused`, `not-text`, `not-computed`, and
     * `left-out` for a skipped key.
     *
     */
    wayA: string;
    /**
     * How topic B's client places the key; see [`way_a`](Self::way_a).
     */
    wayB: string;
    /**
     * The number of the consumer that reads the key in topic A; `None` without a fixed partition or consumer, and for the null key.
     */
    memberA: number | null;
    /**
     * The number of the consumer that reads the key in topic B; see [`member_a`](Self::member_a).
     */
    memberB: number | null;
    /**
     * Whether the key's partitions match; `None` with one topic, for the null key, or if either partition is not fixed.
     *
     */
    linesUp: boolean | null;
    /**
     * A colour index by the key's rank, 0 to 4; `None` unless it is one of the heaviest keys.
     *
     */
    hue: number | null;
}

/**
 * A labelled bar that shows a share.
 */
export interface ShareBar {
    /**
     * The bar's label.
     */
    label: Text;
    /**
     * The share, 0 to 1.
     */
    share: number;
    /**
     * The share, formatted for display.
     */
    text: string;
    /**
     * Whether the bar shows matching keys or traffic.
     */
    linesUp: boolean;
}

/**
 * A localized [`Fix`]: its title, command and risks.
 */
export interface SaidFix {
    /**
     * An id that is unique among the offered fixes, and stable while settings change.
     */
    id: string;
    /**
     * A short imperative title.
     */
    title: string;
    /**
     * The command or configuration to copy, or a sentence of instructions if there is none.
     */
    command: string;
    /**
     * Whether `command` is code to copy rather than a sentence.
     */
    isLine: boolean;
    /**
     * The fix's preconditions, risks and side effects, and the checks that it leaves failing.
     *
     */
    not: string;
    /**
     * The link fields that preview the fix, as `[field, value]` with unencoded values.
     *
     */
    set: [string, string][];
    /**
     * Display order: lower is safer. See [`SaidVerdict::ranked`](super::SaidVerdict::ranked).
     */
    rank: number;
}

/**
 * A localized check and its result.
 *
 */
export interface SaidLight {
    /**
     * The check's id: a [`Light::id`], or one that is specific to the panel.
     *
     * Redis has `hashed`, `slot`, `master` and `command`. A consumer group without a join has `work` and `even`.
     */
    id: string;
    /**
     * `on` if the check passes, `off` if it fails, or `not-needed` if the kind of join does not require it.
     */
    state: string;
    /**
     * The question that the check answers.
     */
    label: string;
    /**
     * The values compared, such as both partition counts.
     */
    value: string;
    /**
     * The explanation of the result.
     */
    reason: string;
}

/**
 * A localized description of a topic's producer: its client, hash function and key format.
 */
export interface SaidTopic {
    /**
     * The client's display name.
     */
    client: string;
    /**
     * The partitioner's catalog id.
     */
    row: string;
    /**
     * The id of the hash function, or a description of the placement if keys are not hashed.
     */
    hash: string;
    /**
     * The id of the [`Reduction`](crate::partitioner::Reduction) from hash to partition; empty if keys are not hashed.
     */
    reduction: string;
    /**
     * The display name of the key format.
     */
    format: string;
    /**
     * A one-line summary: topic name, partition count, client and key format.
     */
    line: string;
}

/**
 * A localized summary of how an input was read.
 */
export interface SaidReading {
    /**
     * One line with the format, the selected columns and the row counts. Settings that the user can override are [`Piece::Choose`].
     */
    line: Text;
    /**
     * The question to ask if a column may hold either record counts or partitions.
     *
     * Its options are `count` and `partition`, each explained with a key from the input. Their short labels are the messages
     * `reading.count` and `reading.partition`.
     */
    question: SaidGroup | null;
}

/**
 * A localized table with formatted cells.
 */
export interface SaidTable {
    /**
     * The table's stable id.
     */
    id: string;
    /**
     * The caption.
     */
    caption: Text;
    /**
     * The columns.
     */
    columns: SaidColumn[];
    /**
     * The rows, each with one cell per column.
     */
    rows: SaidRow[];
    /**
     * A sentence with the number of rows not listed; empty if all are listed.
     */
    more: string;
}

/**
 * A matrix of the share of keys that two partitioners send to different partitions.
 *
 * Partitioners that agree on every possible key form one class. Only Kafka partitioners that hash the key are included.
 */
export interface Agreement {
    /**
     * The number of keys compared: the heaviest, at most [`MAX_KEYS`].
     */
    keys: number;
    /**
     * The catalog ids of the partitioners in each class. The Java client's class is first, and the others are in catalog order.
     */
    classes: string[][];
    /**
     * For each pair of classes, the share of keys on which they disagree; `None` if there is no key that both hash.
     *
     * The matrix is square and in row-major order. Entries below the diagonal use topic A's key format and partition count, and those
     * above it use topic B's. The diagonal is 0.
     *
     */
    elsewhere: (number | null)[];
}

/**
 * A pair: the Redis keys built from one key, with their slots and masters.
 */
export interface RedisRow {
    /**
     * The key's [id](super::KeyRow::id).
     */
    id: number;
    /**
     * The key's [`label()`].
     */
    key: string;
    /**
     * The Redis keys, one per pattern: those of topics A and B, then any others.
     */
    keys: RedisKey[];
    /**
     * The slot of each Redis key with the opposite hash tag setting.
     */
    otherSlots: number[];
    /**
     * The label of each Redis key with the opposite hash tag setting.
     */
    otherKeys: string[];
    /**
     * The zero-based master of the first of `other_slots`; `None` if the slot is unassigned.
     */
    otherMaster: number | null;
    /**
     * Whether all keys are in one slot, so that one command can use them.
     *
     */
    together: boolean;
    /**
     * Whether all keys are on one master, regardless of their slots.
     */
    oneMaster: boolean;
}

/**
 * A panel's headline: the result and its explanation.
 *
 */
export interface Sentence {
    /**
     * The partition counts and other settings concerned, as editable pieces; empty if the headline itself has them, or with more than
     * two topics. In the user's own scenario it has every value that can be missing, and completes a `lead` that has no full stop.
     */
    counts: Text;
    /**
     * The result.
     */
    lead: Text;
    /**
     * The explanation, which may be empty. If a key is pinned, it describes that key instead.
     */
    rest: Text;
}

/**
 * A partition plan. Shares are fractions of all records of the topic.
 */
export interface PlanReport {
    /**
     * The id of the planned topic.
     */
    of: 'a' | 'b';
    /**
     * The topic's rate in records per second, if given.
     */
    rate: number | null;
    /**
     * The capacity of one consumer in records per second, if given.
     */
    capacity: number | null;
    /**
     * Capacity ÷ rate: the largest share that one consumer can handle.
     */
    capacityShare: number | null;
    /**
     * Rate ÷ capacity, rounded up: the consumers that an even spread needs.
     */
    minConsumers: number | null;
    /**
     * Whether the same keys keep occurring, like tenants, rather than changing, like order ids.
     */
    stableKeys: boolean;
    /**
     * The load at every candidate partition count, in ascending order.
     */
    byCount: PlanRow[];
    /**
     * The lower bound on the busiest consumer's share at any partition count: the larger of the heaviest key's share and an even share.
     *
     */
    floor: number;
    /**
     * The heaviest key; `None` if that is the null key, or without keys.
     */
    heaviestKey: string | null;
    /**
     * The heaviest key's share, or that of its largest bucket if it is salted.
     */
    heaviestShare: number;
    /**
     * The share of records that the producer spreads evenly, such as those with a null key.
     */
    spreadShare: number;
    /**
     * The largest acceptable share: the capacity, or without one [`HOT`] times an even share.
     */
    limit: number;
    /**
     * The recommended action: `keep-count`, `increase-count`, `create-topic`, or `no-count` if no partition count is enough.
     */
    action: string;
    /**
     * The reason for the recommendation:
     *
     * - `best`: the smallest partition count within 5% of the best for these keys
     * - `lucky`: the same, and over 5% better than other keys would give
     * - `expected`: the smallest count within 5% of the best for the mean over other keys
     * - `headroom`: at most 80% of the capacity is in use
     * - `joined`: a joined topic has more partitions
     * - `small-gain`: no count is enough of an improvement
     * - `small-sample`: there are only a few keys, which occur once each
     * - `even-spread`: no key has a known partition
     * - `share-group`: the consumers form a share group
     */
    reason: string;
    /**
     * The recommended count. If no count is enough, the one that comes closest.
     */
    recommended: Outcome;
    /**
     * The current count; `None` for a new topic.
     */
    current: Outcome | null;
    /**
     * The count in the link field `change`, if set.
     */
    selected: Outcome | null;
    /**
     * For changing keys, the count that would be recommended for stable keys, if it is clearly better.
     */
    ifStable: Outcome | null;
    /**
     * The joined topics, which need the same partition count.
     *
     */
    followers: Follower[];
    /**
     * The alternatives to more partitions, if a consumer exceeds 80% of its capacity or no count is enough.
     */
    options: PlanOption[];
    /**
     * The lag model at the selected count, or else the current or recommended one. Only in the `lag` panel.
     */
    lag: LagReport | null;
}

/**
 * A partition that a rebalance moved to another consumer.
 */
export interface MoveRow {
    /**
     * The topic, see [`TopicId::id`].
     */
    topic: string;
    /**
     * The partition.
     */
    partition: number;
    /**
     * The number of the previous consumer; `None` if it left.
     */
    from: number | null;
    /**
     * The number of the new consumer; `None` if the partition is now unassigned.
     */
    to: number | null;
}

/**
 * A period of constant settings.
 */
export interface LagPhase {
    /**
     * The second at which it ends.
     */
    until: number;
    /**
     * The period's settings, encoded as in the link field `lag.history`.
     */
    settings: string;
}

/**
 * A possible cause of missing join results: one setting in which topic B could differ from topic A, and the share of keys then missed.
 */
export interface Cause {
    /**
     * How many keys the join misses, as a category:
     *
     * - `none`, `third`, `half`, `two-thirds` or `all`
     * - `some` or `most`: another share below or above half
     * - `chance`: all but those that match by chance
     * - `beyond-ascii`: only keys with non-ASCII characters
     */
    missing: string;
    /**
     * The share of keys missed, 0 to 1. For `beyond-ascii`, it is a share of the non-ASCII keys.
     */
    share: number;
    /**
     * The setting that differs: `client`, `format` or `count` (the partition count).
     */
    kind: string;
    /**
     * The values of that setting with this effect: client ids, key format ids or partition counts.
     */
    values: string[];
}

/**
 * A possible partition of a [`Telling`] key, and the clients that compute it.
 */
export interface TellingPlace {
    /**
     * The partition.
     */
    partition: number;
    /**
     * The client ids.
     */
    clients: string[];
}

/**
 * A possible producer of observed records: a client, a key format and a partition count.
 */
export interface Candidate {
    /**
     * The client id. The topic's configured client is preferred if it fits equally well.
     */
    client: string;
    /**
     * The id of the key format.
     */
    format: string;
    /**
     * The partition count with which it produced the records.
     */
    partitions: number;
    /**
     * The number of records in the partition that this candidate computes.
     */
    explained: number;
    /**
     * Its share of the records that exactly one certain candidate explains; `None` unless it is one of several certain candidates.
     */
    share: number | null;
    /**
     * Whether the probability of such a fit by chance, over all tested combinations, is below 1 in 1,000.
     */
    certain: boolean;
    /**
     * Whether its partitioner, key format and partition count agree with those of the other topic.
     */
    asOther: boolean;
    /**
     * The catalog ids of the partitioners that the observed keys cannot distinguish from this one, including its own.
     */
    alike: string[];
    /**
     * Its first record after it replaced another producer; `None` if it replaced none.
     */
    from: Moment | null;
    /**
     * Its last record before another producer replaced it; `None` if none did.
     */
    to: Moment | null;
}

/**
 * A problem that another panel found.
 */
export interface SaidNext {
    /**
     * That panel's id.
     */
    panel: string;
    /**
     * That panel's headline.
     */
    text: string;
}

/**
 * A replayed row of a join: where its value is stored, and whether its lookup finds it.
 */
export interface Lookup {
    /**
     * The row's [id](crate::report::KeyRow::id); `None` if it is not in the data.
     */
    id: number | null;
    /**
     * The [label](label()) of the value's key, in topic A; `None` for a null key.
     */
    key: string | null;
    /**
     * The label of the key that is looked up, in topic B; `None` for a null key.
     */
    keyB: string | null;
    /**
     * The value's partition; `None` if it is not fixed. The events then have one possible partition.
     */
    a: number | null;
    /**
     * The lookup's partition; `None` if it is not fixed.
     */
    b: number | null;
    /**
     * The number of the consumer that reads partition `a`.
     */
    consumerA: number | null;
    /**
     * The number of the consumer that reads partition `b`.
     */
    consumerB: number | null;
    /**
     * The sample value that is stored; `None` if it has no key.
     */
    value: number | null;
    /**
     * The value that the lookup returns; `None` for `null`. If the topics are keyed differently, it can be another row's.
     */
    found: number | null;
    /**
     * Whether the lookup returns `value`. That takes the same store and the same key bytes.
     */
    hit: boolean;
    /**
     * Why the lookup misses; `None` for a hit.
     */
    cause: MissCause | null;
    /**
     * Whether the link pins this row.
     */
    isPinned: boolean;
}

/**
 * A resize of a topic with a backlog, as it affects the order of one key's records.
 *
 * The key has three records: versions 1 and 2 are sent before the resize, and version 3 after it. The consumers read one record from every
 * partition per turn and write to one shared store. That is one possible order, not a prediction.
 */
export interface Resize {
    /**
     * The rollout that the events follow.
     */
    rollout: Rollout;
    /**
     * The [label](label()) of the followed key: the pinned one, or else the heaviest that ends up stale, or the heaviest that moves.
     */
    key: string;
    /**
     * The key's partition before and after the resize.
     */
    partitions: [number, number];
    /**
     * The number of unread records in all partitions.
     */
    backlog: number;
    /**
     * The number of unread records in each old partition. Unless it is observed, the backlog is divided like the traffic.
     */
    lag: number[];
    /**
     * Whether `lag` comes from a pasted group description.
     */
    isObserved: boolean;
    /**
     * The result of each rollout, in the order of [`Rollout::ALL`].
     */
    orders: ReadOrder[];
    /**
     * The seconds until the lag is zero while producers pause; `None` without a consumer capacity.
     */
    drainSeconds: number | null;
    /**
     * The same while producers keep sending; `None` without a rate and a capacity, or if a consumer would never catch up.
     */
    catchUpSeconds: number | null;
    /**
     * Whether the rate exceeds or equals a consumer's capacity.
     */
    isOverloaded: boolean;
}

/**
 * A row of a [`SaidTable`].
 */
export interface SaidRow {
    /**
     * The id of the [`Pick`] that selects this row, if any.
     */
    pick: string | null;
    /**
     * How the row is highlighted: `now`, `busiest`, `parts`, `refused`, `runs`, or empty for no highlight.
     */
    mark: string;
    /**
     * The cells, one per column. A newline separates paragraphs in a cell.
     */
    cells: Text[];
}

/**
 * A scenario's settings as plain, serializable values.
 */
export interface Settings {
    /**
     * The first topic.
     */
    a: TopicSettings;
    /**
     * The second topic.
     */
    b: TopicSettings;
    /**
     * The number of topics.
     */
    topics: number;
    /**
     * Whether the scenario is the user's own (`origin=own`) rather than an example or derived from one.
     */
    isOwn: boolean;
    /**
     * The link fields whose values are left over from an example.
     */
    assumed: string[];
    /**
     * Whether the keys are the default ones, a preset's, or generated.
     */
    exampleKeys: boolean;
    /**
     * Whether Redis keys are hashed as typed.
     */
    literalKeys: boolean;
    /**
     * The names of the data's columns. A plain list of keys has one column, whose name is empty.
     */
    columns: string[];
    /**
     * The generated workload: `orders`, `ticks` or `uniform`; empty if the data was given.
     */
    workload: string;
    /**
     * The number of events to generate.
     */
    events: number;
    /**
     * The seed of the generated workload.
     */
    seed: number;
    /**
     * The Zipf exponent of the `ticks` workload.
     */
    zipf: number;
    /**
     * The number of distinct keys in the `uniform` workload.
     */
    uniformKeys: number;
    /**
     * The kind of [`Join`](crate::scenario::Join): `keyed`, `global`, `foreign-key` or `none`.
     */
    join: string;
    /**
     * The id of the group's assignor; `share` for a share group.
     */
    assignor: string;
    /**
     * The group's membership changes in link syntax, such as `join;leave:1`.
     */
    steps: string;
    /**
     * The number of `steps` applied.
     */
    step: number;
    /**
     * The number of Redis masters, unless `layout` overrides it.
     */
    masters: number;
    /**
     * The explicit cluster topology in link syntax; empty if there is none.
     */
    layout: string;
    /**
     * Whether hash tags are on.
     */
    tags: boolean;
    /**
     * The pattern of the Redis keys for topic A's keys.
     */
    patternA: string;
    /**
     * The pattern of the Redis keys for topic B's keys; empty for literal keys.
     */
    patternB: string;
    /**
     * The first and last Redis slot shown.
     */
    slots: [number, number];
    /**
     * The additional Redis key patterns, joined with `;`.
     */
    morePatterns: string;
    /**
     * The open panel's id.
     */
    panel: string;
    /**
     * What charts measure: `traffic` or `keys`.
     */
    by: string;
    /**
     * The language's id; `None` for the user's preferred language.
     */
    lang: string | null;
    /**
     * The theme's id.
     */
    theme: string;
    /**
     * The pinned key's [id](super::KeyRow::id); `None` if no key is pinned.
     */
    pin: number | null;
}

/**
 * A span of [`Text`]: plain text, or a value with its own presentation, such as a key or a link.
 *
 * Plain text is serialized as a string. Every other variant is an object, identified by its first field.
 *
 */
export type Piece = string | { key: string; on: boolean } | { none: string } | { before: string; hashed: string; after: string; blamed: boolean } | { count: string; text: string } | { choose: string; text: string } | { way: string; text: string; title: string } | { topic: string; text: string } | { on: string } | { code: string } | { link: string; text: string } | { set: [string, string][]; text: string; title: string };

/**
 * A statistic shown below a chart, with its label.
 *
 */
export interface SaidMeasure {
    /**
     * The statistic's stable id.
     */
    id: string;
    /**
     * The localized label.
     */
    label: string;
    /**
     * The formatted values: one for each of topics A and B, or a single one.
     */
    values: string[];
}

/**
 * A titled group of options, such as the partitioners of one client.
 */
export interface SaidGroup {
    /**
     * The group's title: the client's name, or the question that the options answer.
     */
    title: string;
    /**
     * The client's programming language or product category; empty unless the options are partitioners.
     */
    language: string;
    /**
     * The options, in display order.
     */
    options: SaidOption[];
}

/**
 * A topic that is joined with the planned one, and so needs the same partition count.
 *
 */
export interface Follower {
    /**
     * The topic's [id](TopicId::id).
     */
    id: string;
    /**
     * The topic's name.
     */
    name: string;
    /**
     * The id of the client that produces to the topic.
     */
    client: string;
    /**
     * The topic's current partition count.
     */
    partitions: number;
}

/**
 * A topic's settings as plain, serializable values.
 */
export interface TopicSettings {
    /**
     * The topic name.
     */
    name: string;
    /**
     * The partition count.
     */
    partitions: number;
    /**
     * The open Kinesis shards in link syntax; empty if their hash ranges are equal or the client does not use ranges.
     */
    shards: string;
    /**
     * The producer's client id, which [`resolve`] maps to its partitioner.
     */
    client: string;
    /**
     * The id of the key format.
     */
    format: string;
    /**
     * The schema id, used only by Schema Registry formats.
     */
    schema: number;
    /**
     * The key template, used only by the format `pattern`.
     */
    pattern: string;
    /**
     * The percentage of records with a null key, in addition to any in the rows.
     */
    nullShare: number;
    /**
     * The names of the key columns.
     */
    key: string[];
    /**
     * The number of salt buckets; 0 for no salt.
     */
    salt: number;
    /**
     * Which keys are salted: `all` or `hot`.
     */
    salted: string;
}

/**
 * A verified change that fixes a problem: the settings to edit, with its preconditions, risks and measured effect.
 */
export interface Fix {
    /**
     * The kind of fix:
     *
     * - partition count: `more-partitions`, `new-topic`, or `repartition` in Kafka Streams
     * - partitioner: `client`, `both-clients` if both producers change, or `ascii` if the result is right for ASCII keys only
     * - key: `column` or `format`
     * - consumer group: `assignor`
     * - only in [`Report::panel_fixes`](super::Report::panel_fixes): `key`, `salt` and `rollout`; for Redis `tags`, `split` and `bullmq`;
     *   for Plan and Lag `create-topic` and the [ids of their options](super::plan::PlanOption::id)
     */
    id: string;
    /**
     * The topic that changes, `a` or `b`; empty for a fix of the consumer group or of Redis.
     */
    side: string;
    /**
     * The new partition count, if it changes.
     */
    partitions: number | null;
    /**
     * The new client id, if the partitioner changes. The catalog has its setting.
     */
    client: string | null;
    /**
     * The id of the new key format, if it changes. See [`Format::line`](crate::key::Format::line).
     */
    format: string | null;
    /**
     * The id of the new assignor, if it changes. The catalog has its setting.
     */
    assignor: string | null;
    /**
     * The id of the client that consumers are assumed to use, where the assignor does not identify it.
     */
    library: string | null;
    /**
     * The command to run; empty where the catalog has the setting or there is none.
     */
    command: string;
    /**
     * The ids of the checks that still fail after the fix.
     */
    leaves: string[];
    /**
     * Display order: lower is safer. Ranks need not be consecutive or distinct.
     */
    rank: number;
    /**
     * The link fields that the fix changes, with unencoded values. A newline separates key columns.
     */
    edits: [string, string][];
    /**
     * The ids of its preconditions.
     */
    requires: string[];
    /**
     * The ids of its risks.
     */
    risks: string[];
    /**
     * Whether it can be undone.
     */
    reversible: boolean;
    /**
     * The metrics that get worse: `key`, `matches`, `skipped`, `load-a`, `load-b`, `consumers`, `idle`, `consumer-load` or `master`.
     */
    worsens: string[];
    /**
     * The names of the topics, other than A and B, that are co-partitioned with a changed topic before the fix but not after it.
     */
    breaks: string[];
    /**
     * The measured effect. `None` for Redis, for very large scenarios, and for large ones in a report with short lists.
     */
    outcome: Outcome | null;
}

/**
 * All localized text of the open panel, except the content of its tables. Returned by [`Voice::all`].
 */
export interface Said {
    /**
     * The headline.
     */
    sentence: Sentence;
    /**
     * The assumptions and caveats of the answer, such as settings left over from an example; may be empty.
     */
    assumed: Text;
    /**
     * The link fields of the assumed settings.
     */
    assumedFields: string[];
    /**
     * The answer, with its checks and fixes.
     */
    verdict: SaidVerdict;
    /**
     * The messages about invalid input.
     */
    issues: SaidIssue[];
    /**
     * The producer settings of topic A, and of topic B if there is one. Empty in the Redis panel with literal keys.
     */
    topics: SaidTopic[];
    /**
     * The charts, from top to bottom.
     */
    charts: SaidChart[];
    /**
     * The legend of the charts.
     */
    legend: LegendEntry[];
    /**
     * The statistics below the charts.
     */
    measures: SaidMeasure[];
    /**
     * The ids of the panel's tables, for [`Voice::table`]. The chart's own table is first.
     */
    tables: string[];
    /**
     * The explanatory notes.
     */
    notes: Note[];
}

/**
 * An alternative choice of key columns and salt, and the resulting skew of topics A and B.
 */
export interface ChoiceRow {
    /**
     * The names of the key columns.
     */
    key: string[];
    /**
     * The number of salt buckets; 0 for no salt.
     */
    salt: number;
    /**
     * Which keys are salted: `all` or `hot`.
     */
    salted: string;
    /**
     * The topics that currently use this key: `a`, `b`, `both`, or empty for neither.
     */
    now: string;
    /**
     * The number of distinct keys in topic A.
     */
    keys: number;
    /**
     * The load of topic A's busiest partition divided by the mean load, without null keys; `None` if no load has a fixed partition.
     */
    ratioA: number | null;
    /**
     * Like [`ratio_a`](Self::ratio_a), for topic B.
     */
    ratioB: number | null;
    /**
     * The busiest partition's share of topic A's load, without null keys.
     */
    busiestA: number | null;
    /**
     * Like [`busiest_a`](Self::busiest_a), for topic B.
     */
    busiestB: number | null;
    /**
     * The skew of topic A as the Load panel would show it, including null keys that go to one partition.
     */
    a: Skew;
    /**
     * Like [`a`](Self::a), for topic B.
     */
    b: Skew;
}

/**
 * An alternative to adding partitions, and its result.
 */
export interface PlanOption {
    /**
     * The kind of option: `key`, `salt` (hot keys), `salt-all`, `consumers`, or `dedicated` (one extra partition and consumer for the
     * heaviest key).
     */
    id: string;
    /**
     * The columns of the key.
     */
    key: string[];
    /**
     * The number of salt buckets; 0 for no salt.
     */
    salt: number;
    /**
     * The partition count.
     */
    count: number;
    /**
     * The group size.
     */
    consumers: number;
    /**
     * The busiest consumer's share of all records.
     */
    share: number;
    /**
     * Whether `share` is within [`PlanReport::limit`](super::PlanReport::limit). For changing keys, that must also hold for 9 of 10 other
     * key sets.
     */
    enough: boolean;
}

/**
 * An entry of a chart's legend.
 */
export interface LegendEntry {
    /**
     * The CSS classes of the swatch; empty if the entry is about the whole chart.
     */
    swatch: string;
    /**
     * The localized explanation.
     */
    text: string;
}

/**
 * An example scenario: the serializable form of a [`Preset`](preset::Preset).
 */
export interface PresetChoice {
    /**
     * The preset's id.
     */
    id: string;
    /**
     * The link that defines the scenario.
     */
    link: string;
    /**
     * The GitHub issue that it reproduces, as `owner/repository#number`; `None` for this project's own examples.
     */
    source: string | null;
}

/**
 * An explanatory note, shown next to the charts.
 */
export interface Note {
    /**
     * The note's stable id.
     */
    id: string;
    /**
     * The heading.
     */
    title: string;
    /**
     * The content.
     */
    body: Block[];
}

/**
 * An invalid input value, and the value that was used instead.
 *
 * It has no message text; [`code`](Self::code) selects the message in `say`.
 *
 */
export interface Issue {
    /**
     * The link field, such as `a` or `rows`; `link` for the link as a whole.
     */
    field: string;
    /**
     * The kind of issue: one of [`CODES`].
     */
    code: string;
    /**
     * The invalid value, truncated after 40 characters.
     */
    given: string;
    /**
     * The value used instead, as text; empty if there is none.
     *
     */
    kept: string;
    /**
     * The number of lines, parts or values affected.
     */
    count: number;
    /**
     * Up to five of the affected line numbers, from 1; empty if the issue is not about lines.
     */
    lines: number[];
}

/**
 * An observed Redis master.
 */
export interface ObservedMaster {
    /**
     * `host:port`, or `#1`, `#2`, … for a node whose address is unknown.
     */
    address: string;
    /**
     * The number of keys; `null` if unknown.
     */
    keys: number | null;
    /**
     * The number of slots; `null` if unknown.
     */
    slots: number | null;
}

/**
 * An observed topic. Lists are by partition, have `null` for an unknown value, and are absent if nothing is known.
 */
export interface ObservedTopic {
    /**
     * The topic name; empty if the output does not have it.
     */
    name: string;
    /**
     * The stated partition count, or the highest partition number plus one; `null` if unknown.
     */
    partitions: number | null;
    /**
     * Record counts, or the latest end offsets.
     */
    records: (number | null)[];
    /**
     * The records written between the last two snapshots.
     */
    recent: (number | null)[];
    /**
     * End offsets minus earliest offsets. Absent unless records have been deleted.
     */
    retained: (number | null)[];
    /**
     * The size of the largest replica, in bytes.
     */
    bytes: (number | null)[];
    /**
     * The group's lag, in records.
     */
    lag: (number | null)[];
    /**
     * The group's lag in the earlier snapshot.
     */
    lagBefore: (number | null)[];
    /**
     * The assigned consumer's number, from 1; 0 for none.
     */
    consumers: (number | null)[];
    /**
     * The busiest partition ÷ the mean, by the first known of `recent`, `retained`, `records` and `bytes`; `null` without any.
     */
    skew: number | null;
}

/**
 * An offset in a partition.
 */
export interface PartitionOffset {
    /**
     * The partition.
     */
    partition: number;
    /**
     * The offset.
     */
    offset: number;
}

/**
 * An option in a menu.
 */
export interface SaidOption {
    /**
     * The value to set, such as a client or assignor id for a link.
     */
    id: string;
    /**
     * The label. That of a partitioner or assignor names its client, and marks the client's default.
     */
    text: string;
}

/**
 * An option's id and its display name, which is not translated.
 */
export interface Named {
    /**
     * The id used in links.
     */
    id: string;
    /**
     * The display name.
     */
    name: string;
}

/**
 * Chart data that compares the observed partitions of records with those that one client computes.
 *
 */
export interface Against {
    /**
     * The client id.
     */
    client: string;
    /**
     * The number of records in the partition that the client computes.
     */
    explained: number;
    /**
     * The number of partitions on each side of the chart, at most 24.
     */
    lanes: number;
    /**
     * The records, grouped by observed and computed partition.
     */
    flows: Flow[];
}

/**
 * How a topic with unread records gets more partitions.
 */
export type Rollout = "now" | "drain" | "new-topic";

/**
 * How many of the keys observed in both topics a join would miss.
 */
export interface JoinSeen {
    /**
     * The number of keys observed in both topics.
     */
    keys: number;
    /**
     * The number of those keys that were never observed under the same partition number in both.
     */
    apart: number;
}

/**
 * How uneven a topic's load is. Both fields are `None` if no load has a fixed partition.
 */
export interface Skew {
    /**
     * The busiest partition's load divided by the mean load; 1 is even.
     */
    ratio: number | null;
    /**
     * The busiest partition's share of the load.
     */
    busiest: number | null;
}

/**
 * One Redis command and the server's reply to it.
 */
export interface CommandRow {
    /**
     * The command's line number in the text, from 1.
     */
    line: number;
    /**
     * The command name and arguments, at most [`MAX_WORDS`]. Empty if the line has unbalanced quotes.
     *
     */
    words: Word[];
    /**
     * The number of arguments that `words` omits.
     */
    moreWords: number;
    /**
     * The number of arguments that are keys.
     */
    keys: number;
    /**
     * The distinct hash slots of the keys in order of appearance, at most [`MAX_WORDS`]. For an unknown command, every argument counts as
     * a key.
     */
    slots: number[];
    /**
     * The index of the master that receives the command, from 0; `None` if any master can.
     */
    asked: number | null;
    /**
     * The reason for the reply: the id of a [`Reason`], or `not-sent` if redis-cli rejects the line.
     */
    reason: string;
    /**
     * The error message of the server or of redis-cli; empty if there is no error.
     */
    text: string;
    /**
     * The hash slot of the first key that the server checked.
     */
    slot: number | null;
    /**
     * The index of the master that the reply redirects to, from 0.
     */
    master: number | null;
    /**
     * The keys that cause the reply, at most two.
     */
    blamed: Word[];
    /**
     * Whether the command runs a script or function. The server routes these by their declared keys only.
     */
    script: boolean;
    /**
     * A key that the script's text accesses without declaring it, in another slot than the declared keys.
     */
    undeclared?: Word;
    /**
     * Whether it only asks for a key's slot: `CLUSTER KEYSLOT`, or a bare key.
     */
    lookup: boolean;
    /**
     * The ids of the oldest Redis and Valkey versions that have the command, if the selected server does not.
     */
    availableOn: string[];
    /**
     * How the client library handles the command:
     *
     * - `whole`: it sends it unchanged to one node
     * - `split`: it splits it by slot
     * - `refused`: it raises its own error
     * - `passed`: it reports the server's error
     * - `unknown`: not tested with this library
     *
     * Empty without a client library. A transaction has its outcome on its last command only.
     */
    outcome: string;
    /**
     * The error that the client library reports; empty if there is none.
     */
    error: string;
    /**
     * The first key that the client library hashes to a different slot than the server does. Its `slot` is the client's.
     */
    otherSlot: Word | null;
}

/**
 * One cell of the partition matrix: the keys in partition `a` of topic A and partition `b` of topic B.
 */
export interface CellRow {
    /**
     * The partition in topic A; the first of them if partitions are [merged](AlignmentReport::group).
     */
    a: number;
    /**
     * The partition in topic B; the first of them if partitions are merged.
     */
    b: number;
    /**
     * The number of keys.
     */
    keys: number;
    /**
     * The total weight of those keys.
     */
    weight: number;
    /**
     * Their share of the weight of all cells.
     */
    share: number | null;
}

/**
 * One check of co-partitioning, and whether it passes.
 *
 */
export interface Light {
    /**
     * The check:
     *
     * - `key`: the key columns, salts and key formats are the same
     * - `count`: the partition counts are equal
     * - `partitioner`: the partitioners agree; for a foreign-key join, topic B's agrees with Java's default
     * - `consumers`: one consumer reads each matching key in both topics, which a share group never ensures
     */
    id: string;
    /**
     * Whether the check passes.
     *
     */
    on: boolean;
    /**
     * Whether the kind of join requires this check. `consumers` is not required while an own scenario has no group size.
     */
    needed: boolean;
}

/**
 * One of a topic's heaviest keys.
 *
 */
export interface HeavyKey {
    /**
     * The key's row index in the scenario.
     */
    id: number;
    /**
     * The key, escaped for display.
     */
    key: string;
    /**
     * The key's share of the weight of all keys, 0 to 1. `None` if the key is skipped or the total weight is 0.
     */
    share: number | null;
    /**
     * The key's partition; `None` if it has no fixed partition.
     */
    partition: number | null;
    /**
     * The key's weight, such as its number of records.
     */
    weight: number;
    /**
     * The key's expected weight in a generated workload. `None` if the keys are not generated, or every generated key is unique.
     */
    expected: number | null;
}

/**
 * One of three or more topics, with its class of co-partitioned topics.
 */
export interface TopicRow {
    /**
     * The prefix of the topic's link fields; see [`TopicId::id`].
     */
    id: string;
    /**
     * The topic's name.
     */
    name: string;
    /**
     * The topic's partition count.
     */
    partitions: number;
    /**
     * The id of its client.
     */
    client: string;
    /**
     * The id of its key format.
     */
    format: string;
    /**
     * The index of the topic's class. Topics in the same class are co-partitioned, and class 0 is the largest.
     */
    class: number;
    /**
     * The settings that differ from those of class 0: any of `key`, `count` (the partition count) and `partitioner`.
     */
    differs: string[];
}

/**
 * One thing that happens in a replay. A field that does not apply to its kind is `None`.
 */
export interface Event {
    /**
     * The step that it belongs to, from 1. All values of a join are sent in step 1.
     */
    step: number;
    /**
     * What happens.
     */
    kind: EventKind;
    /**
     * The [label](super::label()) of the record's key.
     */
    key: string | null;
    /**
     * The record's partition. For a producer that does not use the key, it is one possible partition.
     */
    partition: number | null;
    /**
     * The number of the consumer that reads the record.
     */
    consumer: number | null;
    /**
     * The sample value that is stored or found in a join, or the record's version in a resize.
     */
    value: number | null;
    /**
     * The turn in which a record of a resize is read, from 1. Each turn reads one record from every partition.
     */
    turn: number | null;
    /**
     * The result of a lookup, or of a read that decides the stored value.
     */
    outcome: EventOutcome | null;
}

/**
 * One time interval of a [`Course`].
 *
 */
export interface Slice {
    /**
     * The number of records in the interval. Only the first and last record of each key and partition count, since only their timestamps
     * are known.
     */
    records: number;
    /**
     * How many of those records each certain candidate explains.
     */
    explained: number[];
}

/**
 * Rich text as a sequence of [`Piece`]s, without markup. [`plain`](Self::plain) converts it to a string.
 *
 * ```
 * use copartition::say::Text;
 *
 * let text = Text::join([Text::from("Only"), Text::key("UNVR"), Text::from("lines up.")]);
 * assert_eq!(text.plain(), "Only UNVR lines up.");
 * ```
 *
 */
export type Text = Piece[];

/**
 * The XOR of a pair's two slots, which is the same for all keys of one length that have no braces.
 */
export interface DifferenceRow {
    /**
     * The key length in bytes, without the pattern.
     */
    bytes: number;
    /**
     * The number of keys with this length.
     */
    keys: number;
    /**
     * The XOR of the two slots; 0 means that they are always equal.
     */
    xor: number;
    /**
     * The share of pairs that would be on one master if keys of this length were spread evenly over all slots.
     */
    kept: number;
}

/**
 * The assignment and load of the consumer group.
 *
 * A share group has no fixed assignment, so its partitions have no consumer and its consumers have no load.
 */
export interface ConsumersReport {
    /**
     * The number of consumers.
     */
    members: number;
    /**
     * The consumers' numbers, in ascending order. They start at 0, and have gaps where consumers left.
     */
    present: number[];
    /**
     * The consumers, sorted by number, up to the report's row limit.
     */
    rows: MemberRow[];
    /**
     * The number of consumers not listed in `rows`.
     */
    more: number;
    /**
     * The number of consumers in the chart, which shows the busiest [`MAX_DRAWN`].
     */
    drawn: number;
    /**
     * The number of keys with a fixed partition in both topics.
     */
    keys: number;
    /**
     * The number of those keys that one consumer reads in both topics.
     *
     */
    keysTogether: number;
    /**
     * `keys_together` as a share of `keys`; `None` for a share group.
     */
    shareKeys: number | null;
    /**
     * Those keys' share of the weight; `None` for a share group.
     */
    shareWeight: number | null;
    /**
     * How many partition numbers exist in both topics: the smaller partition count.
     */
    numbers: number;
    /**
     * How many of those partition numbers are assigned to the same consumer in both topics.
     */
    numbersTogether: number;
    /**
     * The number of consumers without a partition; 0 for a share group.
     */
    idle: number;
    /**
     * The number of partitions in all topics.
     */
    partitions: number;
    /**
     * The fewest and the most partitions that a consumer has.
     */
    partitionsEach: [number, number];
    /**
     * Of three or more topics, the names of two that are co-partitioned but assigned differently.
     */
    split: [string, string] | null;
    /**
     * A consumer's share of a perfectly even load: 1 divided by `members`.
     */
    fairShare: number;
    /**
     * The skew: the busiest consumer's load divided by the mean load. 1 is even.
     */
    maxOverMean: number | null;
    /**
     * The number of the busiest consumer, the lowest in a tie; `None` without load.
     */
    busiest: number | null;
    /**
     * The busiest consumer's share of the load.
     */
    busiestShare: number | null;
    /**
     * The [label](label()) of the heaviest key, if its load in both topics exceeds `fair_share`.
     *
     * No assignment that keeps this key on one consumer is even. Always `None` with more than two topics.
     */
    hotKey: string | null;
    /**
     * The hot key's share of the load.
     */
    hotKeyShare: number | null;
    /**
     * The partitions that the last membership change moved, up to the report's row limit; empty before the first change.
     */
    moves: MoveRow[];
    /**
     * The number of partitions that the last membership change moved.
     */
    moved: number;
    /**
     * How many of the moved partitions had to move because their consumer left.
     */
    orphaned: number;
    /**
     * The number of partitions unassigned between the two rebalances of a cooperative assignor; 0 if one rebalance was enough.
     */
    revoked: number;
    /**
     * A comparison of all assignors by group size; empty unless the Consumers panel is open, and with too many partitions.
     *
     */
    strip: StripRow[];
}

/**
 * The benefit and cost of one partition count.
 */
export interface Outcome {
    /**
     * The partition count.
     */
    count: number;
    /**
     * The group size. Only the even-spread formula recommends one that differs from the scenario's.
     */
    consumers: number;
    /**
     * The busiest consumer's share.
     */
    share: number;
    /**
     * The busiest consumer's rate divided by its capacity; above 1, lag grows. `None` without a rate and a capacity.
     */
    utilization: number | null;
    /**
     * The busiest consumer's share with one consumer fewer.
     */
    oneFewerShare: number | null;
    /**
     * The busiest consumer's share with one consumer more.
     */
    oneMoreShare: number;
    /**
     * The number of keys whose partition changes.
     */
    movedKeys: number;
    /**
     * The number of keys that have a fixed partition.
     */
    keys: number;
}

/**
 * The busiest consumer's share of all records over random key sets with the same weights.
 */
export interface Band {
    /**
     * The 10th percentile.
     */
    low: number;
    /**
     * The mean.
     */
    mean: number;
    /**
     * The 90th percentile.
     */
    high: number;
}

/**
 * The computation of one key's partition, step by step, in topics A and B.
 */
export interface TraceReport {
    /**
     * The [id](super::KeyRow::id) of the traced key: the pinned key, or else the heaviest.
     */
    id: number;
    /**
     * The key's [`label()`].
     */
    key: string;
    /**
     * The label of the row's key in topic B, if the topics are keyed differently.
     */
    keyB: string | null;
    /**
     * The steps in topic A.
     */
    a: TraceSide;
    /**
     * The steps in topic B.
     */
    b: TraceSide;
    /**
     * The first step at which the topics differ; `None` if there is none.
     *
     * The steps are `bytes`, `hash`, `sign`, `divisor` (the partition count or hash ranges) and `member` (the consumer).
     *
     */
    partsAt: string | null;
    /**
     * The key's partitions under every partitioner, in catalog order; empty if a key format rejects the key.
     */
    clients: ClientRow[];
}

/**
 * The display names of an assignor.
 */
export interface AssignorName {
    /**
     * The assignor's id, as used in links.
     */
    id: string;
    /**
     * The client's name and its name for the assignor.
     */
    title: string;
    /**
     * A short form of `title`.
     */
    short: string;
}

/**
 * The effect of changing a topic to one partition count.
 */
export interface CurveRow {
    /**
     * The new partition count.
     */
    count: number;
    /**
     * The share of keys that would move to another partition; `None` without keys.
     */
    movedKeys: number | null;
    /**
     * Those keys' share of the weight.
     */
    movedWeight: number | null;
    /**
     * The skew: the busiest partition's load divided by the mean load.
     */
    maxOverMean: number | null;
    /**
     * The share of keys, or of [rows](super::Keys::by_row), that would match between topics A and B; `None` with one topic.
     */
    together: number | null;
}

/**
 * The effect of changing a topic's partition count: which keys move, and the resulting load.
 *
 */
export interface ChangeReport {
    /**
     * The topic that changes: `a` or `b`.
     */
    of: string;
    /**
     * Whether the new partition count is a multiple of the old one. With `hash % count`, a key's new partition then determines its old
     * one.
     */
    keepsRemainders: boolean;
    /**
     * A report that compares the topic before the change, as topic A, with the topic after it, as topic B. Matching keys do not move.
     *
     * Its own `change` is `None`, and its consumer and Redis sections are not meaningful.
     *
     */
    held: Report;
    /**
     * The effect of each candidate partition count, including the new one.
     */
    curve: CurveRow[];
}

/**
 * The effect of one hash tag strategy on pairs, slots and load.
 */
export interface TagRow {
    /**
     * The strategy:
     *
     * - `none`: no hash tag
     * - `key`: the whole key
     * - `part`: the key up to its first `:`, `-`, `.`, `_`, `/` or `|`
     * - `one`: the same tag for all keys
     */
    id: string;
    /**
     * An example tag; empty for `none`, and for `part` if no key has a separator.
     */
    example: string;
    /**
     * The number of pairs whose keys are in one slot.
     */
    together: number;
    /**
     * The number of slots that have keys.
     */
    slots: number;
    /**
     * The busiest slot's share of the load.
     */
    busiestSlot: number | null;
    /**
     * The busiest master's share of the load.
     */
    busiestMaster: number | null;
}

/**
 * The findings in pasted cluster output, and the values that they rest on.
 */
export interface Diagnosis {
    /**
     * The kind of each source, and its group, if any.
     */
    sources: [string, string][];
    /**
     * The names of all consumer groups.
     */
    groups: string[];
    /**
     * The group that is diagnosed.
     */
    group: string;
    /**
     * The topic that is shown.
     */
    topic: string;
    /**
     * The topics of that group and of sources without a group, by name.
     */
    topics: ObservedTopic[];
    /**
     * The number of consumers; `null` if unknown.
     */
    members: number | null;
    /**
     * The number of listed consumers without a partition; `null` if unknown.
     */
    idle: number | null;
    /**
     * The seconds between the last two snapshots; `null` if unknown.
     */
    interval: number | null;
    /**
     * The assignors that give exactly the observed assignment, of those that do not depend on the group's history.
     */
    assignors: string[];
    /**
     * The Redis masters.
     */
    masters: ObservedMaster[];
    /**
     * The findings: problems first, and a cause before its symptoms.
     */
    findings: Finding[];
    /**
     * The outcome of each rule that applies to the output.
     */
    checks: Check[];
    /**
     * Whether the open panel shows observations, and not values computed from keys.
     */
    shown: boolean;
    /**
     * Whether the open panel could show either.
     */
    switchable: boolean;
    /**
     * Whether the user also gave keys.
     */
    hasKeys: boolean;
    /**
     * The assignor and the group size that are compared with the observed assignment, as link values; `null` if none can be.
     */
    whatIf: [string, string] | null;
}

/**
 * The first difference between a value and the lookup that misses it.
 */
export type MissCause = "null-key" | "key" | "salt" | "bytes" | "partitioner" | "count" | "assignor";

/**
 * The heaviest keys with their partitions, and totals for all keys.
 */
export interface Keys {
    /**
     * The heaviest keys, heaviest first, with ties in input order. The row of the null key, if any, is last.
     *
     * [`report`](super::report()) lists at most [`MAX_ROWS`](super::MAX_ROWS).
     */
    rows: KeyRow[];
    /**
     * The number of rows not listed in `rows`.
     */
    more: number;
    /**
     * Whether the report counts rows rather than keys, because the topics are keyed differently or the data is
     * [`counted`](Self::counted).
     */
    byRow: boolean;
    /**
     * The number of distinct keys, excluding the null key and skipped keys.
     */
    distinct: number;
    /**
     * The number of keys skipped because the key format of topic A or B rejects them.
     *
     */
    leftOut: number;
    /**
     * The total weight of all keys, excluding the null key and skipped keys.
     */
    weight: number;
    /**
     * The total weight of the rows with a null key.
     *
     */
    noKeyWeight: number;
    /**
     * Whether the rows are record counts by partition instead of keys; see [`Table::counted`](crate::scenario::Table::counted).
     */
    counted: boolean;
}

/**
 * The keys and the traffic that match: those with the same partition number in topics A and B.
 *
 */
export interface AlignmentReport {
    /**
     * The number of distinct keys with a fixed partition in both topics.
     */
    keys: number;
    /**
     * The number of keys without a fixed partition in at least one topic, because its client does not hash them.
     */
    undecided: number;
    /**
     * The share of traffic expected to match if a client ignores keys and spreads records evenly; `None` if neither client does.
     */
    expected: number | null;
    /**
     * The number of matching keys.
     */
    keysTogether: number;
    /**
     * The number of `keys` that do not match.
     *
     */
    keysApart: number;
    /**
     * The share of `keys` that match.
     */
    shareKeys: number | null;
    /**
     * The matching keys' share of the weight.
     */
    shareWeight: number | null;
    /**
     * The share of arbitrary keys expected to match; `None` if it is undefined. See [`chance_between`].
     */
    chance: number | null;
    /**
     * The expected share if both topics use the same hash, as `[numerator, denominator]`: the smaller partition count, and the least
     * common multiple of both.
     */
    chanceOf: [number, number];
    /**
     * The pairs of partitions that have keys, heaviest first. [`report`](super::report()) lists at most [`MAX_ROWS`](super::MAX_ROWS).
     */
    rows: CellRow[];
    /**
     * The number of pairs not listed in `rows`.
     */
    more: number;
    /**
     * The number of adjacent partitions merged into each row and column of the matrix: 1 for up to [`MAX_CELLS`] partitions.
     */
    group: number;
    /**
     * The matches at other partition counts of topic B, and at its current count. Empty with one topic.
     *
     * The counts run from 1 to twice topic A's count, but at least to 16 and at most to 128.
     */
    byCount: CountRow[];
    /**
     * The partition counts in `by_count` at which every key matches.
     */
    allLineUp: number[];
}

/**
 * The keys that would match if topic B had a given partition count.
 */
export interface CountRow {
    /**
     * The partition count of topic B.
     */
    count: number;
    /**
     * The number of keys that would match.
     */
    keys: number;
    /**
     * The share of keys that would match.
     */
    shareKeys: number | null;
    /**
     * Those keys' share of the weight.
     */
    shareWeight: number | null;
    /**
     * The share of arbitrary keys expected to match; see [`AlignmentReport::chance`].
     */
    chance: number | null;
}

/**
 * The kind of an [`Event`].
 */
export type EventKind = "value" | "lookup" | "backlog" | "resize" | "send" | "read";

/**
 * The layout of the mapping chart, which depends on the number of keys and partitions.
 */
export interface Mapping {
    /**
     * The kind of layout. The first that applies is used:
     *
     * - `partitions`: one topic
     * - `matrix`: more than [`MAX_LANES`] partitions
     * - `lines`: one line per key, for up to [`MAX_LINES`] keys
     * - `bands`: one band per pair of partitions, for up to 24 partitions
     * - `widest`: the [`MAX_BANDS`] largest bands
     */
    form: string;
    /**
     * The number of bands rendered.
     */
    bands: number;
    /**
     * The number of pairs of partitions that have keys.
     */
    pairs: number;
    /**
     * The share that the rendered bands cover: of the traffic, or of the keys if the link has `by=keys`.
     */
    covers: number;
}

/**
 * The load at one partition count.
 */
export interface PlanRow {
    /**
     * The partition count.
     */
    count: number;
    /**
     * The busiest partition's share of the records with a fixed partition, as in the Load panel. Without any, an even spread is assumed.
     */
    busiestPartitionShare: number;
    /**
     * The busiest consumer's share of the records with a fixed partition, as in the Consumers panel.
     */
    busiestConsumerShare: number;
    /**
     * The busiest partition's share of all records, including those that the client spreads evenly, such as null keys.
     */
    totalPartitionShare: number;
    /**
     * The busiest consumer's share of all records. This is the value that must stay within the capacity.
     */
    totalConsumerShare: number;
    /**
     * The range of the busiest consumer's share over random key sets with the same weights.
     */
    otherKeys: Band;
}

/**
 * The load on one partition.
 */
export interface PartitionRow {
    /**
     * The partition number, from 0.
     */
    partition: number;
    /**
     * The number of distinct keys with this fixed partition. Null keys count as one key if the producer sends them all here.
     */
    keys: number;
    /**
     * The total weight of those keys.
     */
    weight: number;
    /**
     * The partition's share of the weight of all records with a fixed partition, 0 to 1. `None` if that weight is 0.
     */
    share: number | null;
    /**
     * The partition's expected weight in a generated workload; `None` if the keys are not generated.
     */
    expected: number | null;
}

/**
 * The load on the partitions of one topic.
 *
 * Shares (0 to 1) and skew metrics are by weight, and cover only records with a fixed partition. They are `None` if those records have no
 * weight.
 *
 */
export interface TopicLoad {
    /**
     * The partitions in ascending order. Above [`MAX_ROWS`](super::MAX_ROWS) partitions, only the heaviest are listed.
     */
    rows: PartitionRow[];
    /**
     * The number of partitions that `rows` omits.
     */
    more: number;
    /**
     * The share of each partition under an even load: 1 ÷ partition count.
     */
    fairShare: number;
    /**
     * The busiest partition's load divided by the mean load; 1 is even.
     *
     */
    maxOverMean: number | null;
    /**
     * The busiest partition. In a tie, the one with the lowest number.
     *
     */
    busiest: number | null;
    /**
     * The busiest partition's share of the weight.
     */
    busiestShare: number | null;
    /**
     * The heaviest key in the busiest partition, escaped for display.
     */
    busiestKey: string | null;
    /**
     * The share of the topic's weight that `busiest_key` has.
     */
    busiestKeyShare: number | null;
    /**
     * The number of partitions that are the fixed partition of no key.
     *
     */
    idle: number;
    /**
     * The Gini coefficient of the partition loads: 0 is even, and it approaches 1 when one partition has all the load.
     */
    gini: number | null;
    /**
     * The coefficient of variation of the partition loads: their standard deviation divided by their mean.
     *
     */
    deviation: number | null;
    /**
     * The `deviation` expected from hashing the same number of equally weighted keys: √((partitions - 1) ÷ keys). `None` without keys.
     */
    deviationByChance: number | null;
    /**
     * The cause of the skew: `even`, `too-few-keys`, `hot-key` or `hot-partition`; see [`verdict`]. `None` if no load has a fixed
     * partition.
     */
    verdict: string | null;
    /**
     * The heaviest keys in descending order, at most [`HUES`].
     */
    heaviest: HeavyKey[];
    /**
     * The weight of the records that the producer spreads over all partitions, such as round-robin or at random.
     */
    randomWeight: number;
    /**
     * The mean weight that those records add to each partition: `random_weight` ÷ partition count.
     */
    randomEach: number;
    /**
     * The records with a null key.
     */
    noKey: NoKey;
    /**
     * The number of distinct non-null keys that have a fixed partition.
     */
    keys: number;
}

/**
 * The load with twice the partition count, as one of the Load panel's options.
 */
export interface CountChoice {
    /**
     * The partition count.
     */
    count: number;
    /**
     * The busiest partition's share at that count.
     */
    busiestShare: number;
}

/**
 * The localized message of an [`Issue`].
 */
export interface SaidIssue {
    /**
     * The link field concerned; `link` for the link as a whole.
     */
    field: string;
    /**
     * The message, to show next to that field.
     */
    text: string;
}

/**
 * The measured effect of a fix.
 */
export interface Outcome {
    /**
     * The metrics without the fix.
     */
    before: Metrics;
    /**
     * The metrics with the fix applied.
     */
    after: Metrics;
}

/**
 * The metrics that are compared before and after a fix. Shares are fractions from 0 to 1.
 */
export interface Metrics {
    /**
     * The share of keys with the same partition in both topics.
     */
    matches: number | null;
    /**
     * The share of keys that a key format rejects.
     */
    skipped: number | null;
    /**
     * The busiest partition's share of the load, in topics A and B.
     */
    busiest: [number | null, number | null];
    /**
     * The number of keys whose matching partitions are on different consumers.
     */
    split: number;
    /**
     * The number of consumers without a partition.
     */
    idle: number;
    /**
     * The busiest consumer's share of the load.
     */
    busiestConsumer: number | null;
}

/**
 * The observed partition of a key.
 */
export interface KeySeen {
    /**
     * The key's [id](crate::report::KeyRow::id).
     */
    id: number;
    /**
     * The partition in which most of its records were observed.
     */
    partition: number;
}

/**
 * The observed records of one key and partition that no identified producer explains.
 *
 */
export interface Misfit {
    /**
     * The key's [`label()`].
     */
    key: string;
    /**
     * The observed partition.
     */
    partition: number;
    /**
     * The number of records of this key in that partition.
     */
    records: number;
    /**
     * Their first timestamp, in milliseconds since the Unix epoch; `None` if unknown.
     */
    time: number | null;
    /**
     * The partition that each certain candidate computes for the key; `None` if it computes none.
     */
    expected: (number | null)[];
}

/**
 * The open panel's localized answer, with its checks and fixes. It accompanies the [headline](super::Sentence).
 */
export interface SaidVerdict {
    /**
     * The answer's id; see [`Answer::id`](crate::report::Answer::id).
     */
    id: string;
    /**
     * The answer's status; see [`Answer::tone`](crate::report::Answer::tone).
     */
    tone: string;
    /**
     * The checks that decide the answer, in display order; empty if there are none.
     *
     */
    lights: SaidLight[];
    /**
     * The fixes, in a stable order. Show them as [`ranked`](Self::ranked).
     */
    fixes: SaidFix[];
    /**
     * What to do about a problem that has no fix.
     */
    advice: string | null;
    /**
     * The problems that other panels found, if the open panel found none; for the only key of an own scenario, also its Redis slot.
     */
    next: SaidNext[];
}

/**
 * The options for rendering a chart.
 */
export interface DrawOptions {
    /**
     * The width in CSS pixels.
     */
    width: number;
    /**
     * The height in CSS pixels.
     */
    height: number;
    /**
     * The device pixel ratio: canvas pixels per CSS pixel.
     */
    ratio: number;
    /**
     * Whether to use the dark theme.
     */
    dark: boolean;
    /**
     * The palette in forced-colours mode, as 12 bytes: the RGB values of the background, text, marks and grey text.
     */
    forced?: number[];
    /**
     * The chart's localized labels, one `name=label` per line.
     */
    labels: string;
    /**
     * The id of the hovered mark; see [`Pick::id`].
     */
    hover?: string;
    /**
     * The id of the pinned (selected) mark.
     */
    pin?: string;
    /**
     * The id of the mark with keyboard focus.
     */
    focus?: string;
    /**
     * The progress of the transition from the previous view, 0 to 1. A negative value renders the chart without the previous view.
     */
    gone: number;
    /**
     * The second of the lag model or the step of a replay to show, with fractions. By default, the end or the report's step.
     */
    time?: number;
    /**
     * A goal line for the load charts, as a multiple of the mean.
     */
    goal?: number;
    /**
     * The label of the goal line.
     */
    goalLabel?: string;
}

/**
 * The order in which the followed key's three records are read under one rollout.
 */
export interface ReadOrder {
    /**
     * The rollout.
     */
    rollout: Rollout;
    /**
     * The versions 1 to 3, in the order they are read. The last one stays in the store.
     */
    versions: [number, number, number];
    /**
     * The turn in which each of `versions` is read; 0 if it was read before the replay starts.
     */
    turns: [number, number, number];
    /**
     * Whether the stored value ends up older than the newest record.
     */
    isStale: boolean;
}

/**
 * The outcome of one diagnostic rule.
 */
export interface Check {
    /**
     * The rule's id, as in `docs/cluster-output.md`.
     */
    rule: string;
    /**
     * `problem`, `risk`, `undecided` or `clear`; over several topics, the first of these that occurs.
     */
    outcome: string;
}

/**
 * The partition load of topics A and B.
 *
 */
export interface LoadReport {
    /**
     * The load of topic A.
     */
    a: TopicLoad;
    /**
     * The load of topic B.
     */
    b: TopicLoad;
    /**
     * The number of partitions that [`TopicLoad::rows`] omits, summed over both topics. With one topic, only topic A counts.
     */
    more: number;
    /**
     * The topic with the higher [`TopicLoad::max_over_mean`], `a` or `b`; `a` in a tie. `None` if no load has a fixed partition.
     */
    hotter: string | null;
    /**
     * The topic that a single-topic chart shows, `a` or `b`: the one that the scenario selects, or else the hotter one.
     *
     */
    of: 'a' | 'b';
    /**
     * Alternative keys and salts, with the skew of each. Empty unless the Load panel is open, and in a shortened report of many key rows.
     */
    choices: ChoiceRow[];
    /**
     * The load of the selected topic with more partitions, as an alternative to another key. `None` while `choices` is empty.
     */
    countChoice?: CountChoice;
}

/**
 * The partitions that the observed records come from.
 */
export interface Coverage {
    /**
     * The number of partitions with a record.
     */
    partitions: number;
    /**
     * The highest observed partition plus one: the topic has at least this many.
     */
    leastCount: number;
    /**
     * The partition count that the keys prove; `None` if they prove none.
     */
    count: number | null;
    /**
     * The number of records per partition at which the sample was cut off, as by `kcat -o -1000`; `None` if it was not.
     */
    cap: number | null;
    /**
     * The key with the most records in one partition, as [`label()`] shows it; `None` for the null key.
     */
    topKey: string | null;
    /**
     * The partition with those records of `top_key`.
     */
    topPartition: number;
    /**
     * The key's share of the records of that partition, from 0 to 1.
     */
    topShare: number;
    /**
     * The number of records, with or without a key.
     */
    records: number;
}

/**
 * The partitions to which one partitioner sends the traced key.
 */
export interface ClientRow {
    /**
     * The partitioner's catalog id.
     */
    row: string;
    /**
     * The partition with topic A's key format and partition count; `None` if it is not fixed.
     */
    a: number | null;
    /**
     * The partition with topic B's key format and partition count; `None` if it is not fixed.
     */
    b: number | null;
    /**
     * How the partitioner places the key in topic A; see [`KeyRow::way_a`](super::KeyRow::way_a).
     */
    way: string;
}

/**
 * The position in a topic at which one producer's records end or another's begin.
 *
 */
export interface Moment {
    /**
     * The timestamp of the boundary record, in milliseconds since the Unix epoch; `None` if timestamps are unknown or show no clear
     * boundary.
     */
    time: number | null;
    /**
     * The offset of the boundary in each partition in which it can be determined.
     */
    offsets: PartitionOffset[];
}

/**
 * The producers identified from the observed records of topics A and B.
 *
 */
export interface Evidence {
    /**
     * The result for topic A; `None` if it has no observed records.
     */
    a: Found | null;
    /**
     * The result for topic B; `None` if it has no observed records.
     */
    b: Found | null;
    /**
     * How the keys observed in both topics would join; `None` unless both have observed records, or above 200,000 observations in one.
     */
    join: JoinSeen | null;
    /**
     * The co-partitioning verdict with the identified clients, key formats and partition counts; `None` with one topic, or if no producer
     * was identified.
     */
    verdict: Verdict | null;
    /**
     * Possible causes of missing join results; empty unless the Producer panel is open and there are no observed records.
     */
    causes: Cause[];
}

/**
 * The records of a topic that have a null key.
 *
 */
export interface NoKey {
    /**
     * The weight of the rows with a null key, plus the weight that the topic's null share adds.
     */
    weight: number;
    /**
     * How the producer partitions these records; see [`KeyRow::way_a`](super::KeyRow::way_a) for the values.
     *
     */
    way: string;
    /**
     * The partition of these records, if there are any and the producer sends them all to one.
     */
    partition: number | null;
}

/**
 * The records with one combination of observed and computed partition.
 */
export interface Flow {
    /**
     * The observed partition.
     */
    seen: number;
    /**
     * The partition that the client computes.
     */
    computed: number;
    /**
     * The number of records.
     */
    records: number;
}

/**
 * The replay of the Records panel.
 *
 */
export interface RecordsReport {
    /**
     * The story that is replayed.
     */
    story: Story;
    /**
     * The number of steps played, from 0 to `steps`.
     */
    step: number;
    /**
     * The number of steps.
     */
    steps: number;
    /**
     * The link fields that keep the current step and key while other settings change.
     */
    place: string;
    /**
     * The events in order. Empty if nothing can be replayed; [`Report::answer`](super::Report::answer) then says why.
     */
    events: Event[];
    /**
     * Whether the link field `pin` can name a key that is not in the data, which is then replayed too.
     */
    acceptsKey: boolean;
    /**
     * The [label](super::label()) of a pinned key that cannot be replayed, because it is rejected or has no fixed partition.
     */
    rejectedKey: string | null;
    /**
     * Where the join looks keys up.
     */
    lookup: Store;
    /**
     * The share of all of topic B's traffic that the join misses, for each kind of store; `None` unless a join is replayed.
     */
    missShare: MissShare | null;
    /**
     * The replayed keys of a join: the heaviest, a record without a key if topic B has any, and the pinned key.
     */
    lookups: Lookup[];
    /**
     * The topic that a resize is about: `a` or `b`.
     */
    of: 'a' | 'b';
    /**
     * That topic's partition count before and after the resize.
     */
    counts: [number, number];
    /**
     * The followed key and the backlog; `None` unless a resize is replayed.
     */
    resize: Resize | null;
}

/**
 * The result of an [`Event`].
 */
export type EventOutcome = "hit" | "luck" | "miss" | "stale" | "newest";

/**
 * The result of identifying one topic's producers from its observed records.
 *
 */
export interface Found {
    /**
     * The number of observed records with a non-empty key.
     */
    observed: number;
    /**
     * The number of distinct pairs of key and partition among them.
     */
    keys: number;
    /**
     * The number of observed records with a null or empty key.
     */
    noKey: number;
    /**
     * The possible producers, best first.
     *
     * [Certain](Candidate::certain) ones come first, ordered by how many of the remaining records each explains. Others follow for
     * comparison.
     */
    candidates: Candidate[];
    /**
     * The number of records that no certain candidate explains. If none is certain, those that the first candidate does not explain.
     */
    unexplained: number;
    /**
     * The unexplained records, as at most [`MAX_ROWS`](super::MAX_ROWS) pairs of key and partition; empty if no candidate is certain.
     */
    misfits: Misfit[];
    /**
     * The number of tested combinations that explain every record. Those that the observed keys cannot distinguish count once.
     */
    fitting: number;
    /**
     * The observed partitions of the heaviest keys; empty unless the Producer panel is open.
     */
    places: KeySeen[];
    /**
     * The number of combinations tested: partitioners × key formats × partition counts.
     */
    tried: number;
    /**
     * The number of records that a wrong partitioner explains on average.
     */
    byChance: number;
    /**
     * The number of additional distinct keys that could make a candidate certain; 0 if one already is, or if more would not help.
     */
    moreKeys: number;
    /**
     * The number of records whose partition matches the one computed for their key in the other topic; `None` if that cannot be computed.
     *
     * The other topic's identified producer is used if there is one, otherwise its settings.
     */
    together: number | null;
    /**
     * Chart data that compares the observed partitions with those of the first candidate, and then of the other topic.
     *
     * Empty unless the Producer panel is open, and with too many partitions or records to chart.
     */
    against: Against[];
    /**
     * The records that each certain candidate explains over time; `None` unless several are certain and timestamps are known.
     */
    course: Course | null;
    /**
     * A key that would distinguish the remaining candidates; `None` if none is needed or none was found.
     */
    telling: Telling | null;
    /**
     * The partitions that the records come from.
     */
    coverage: Coverage;
}

/**
 * The result of the lag model. Lag is in records, and rates are in records per second.
 */
export interface LagReport {
    /**
     * The periods of constant settings; the last has those of the scenario.
     */
    phases: LagPhase[];
    /**
     * The total lag at each second, from 0.
     */
    bySecond: number[];
    /**
     * The lag of each partition at the end.
     */
    byPartition: number[];
    /**
     * The rate that the busiest consumer receives in the last phase.
     */
    busiestRate: number;
    /**
     * The rate at which lag grows behind the overloaded consumers in the last phase.
     */
    growth: number;
    /**
     * Seconds from the last change until no lag is left; `None` if that never happens.
     */
    drainSeconds: number | null;
    /**
     * The last second at which a further change can be recorded; 0 if the history is full.
     */
    lastChange: number;
}

/**
 * The result of the open panel. In contrast, [`Verdict`](super::Verdict) is always about co-partitioning.
 *
 */
export interface Answer {
    /**
     * The id of the result. Its values depend on the panel:
     *
     * - Load: `even-load`, `hot-key`, `hot-partition`, `too-few-keys`, `small-sample`, `partial-sample`, `one-partition-sample`, or
     *   `drawn-load` if the producers spread records regardless of their key
     * - Consumers: `pairs-together` (matching partitions share a consumer), `pairs-parted` (they do not) or `idle-members`. For topics
     *   that are not joined, `even-members`, `hot-member` or `idle-members`. For a share group, `pairs-shared`, or `members-share` if
     *   sharing partitions is harmless
     * - Change: `keys-stay` or `keys-move`
     * - Plan: `keep-count`, `increase-count`, `create-topic` or `no-count`; without enough keys, `even-spread` or `small-sample`
     * - Lag: `no-lag`, `lag-drains`, `lag-stays`, `lag-grows`, or `no-model` without a rate and a capacity
     * - Producer: `written-alike` or `written-apart` if the client is identified; otherwise `several-writers`, `few-records`, `no-rule`
     *   (no known partitioner fits) or `nothing-seen` (no observed partitions)
     * - Redis: `one-slot`, `uneven-masters` or `crossslot`. For the user's commands, `answered`, `crossslot`, `undeclared-key` or
     *   `refused`. For literal keys, `placed`, `hot-tag`, `uneven-masters` or `even-masters`
     * - other panels: the id of the verdict, or `not-computed` if a client's partitioner is not simulated
     *
     * Special cases:
     *
     * - with one topic: `placed` in Mapping and Trace, `one-topic` in Alignment, and `identified` in Producer
     * - with three or more topics: `topics-differ` if the compared pair matches and another topic does not
     * - in an own scenario whose topics are not joined: as with one topic, but `not-joined` in Alignment
     * - in an own scenario with one key and one topic: `placed` in Consumers, unless consumers are idle
     * - `partial-sample` in Plan, in Lag, and in Consumers without a join, if the keys are a sample of one partition
     * - `missing-value` if the panel needs a value that is [not set](super::Report::missing)
     * - `no-keys` if there are no keys, and `needs-keys` if only record counts are known
     */
    id: string;
    /**
     * The severity: `on` for no problem, `luck` for a result that only looks right, `off` for a problem, or `random` if undetermined.
     *
     */
    tone: string;
}

/**
 * The results for a scenario: verdict, key partitions, load, consumer assignment, Redis slots and fixes.
 *
 * ```
 * use copartition::{report::report, scenario::Scenario};
 * let report = report(&Scenario::default(), Vec::new());
 * assert_eq!((report.alignment.keys_together, report.alignment.keys), (1, 10));
 * ```
 */
export interface Report {
    /**
     * The shortest [link](crate::scenario::link) that reproduces this report.
     */
    link: string;
    /**
     * Whether `link` includes all rows and observed records. Those that are too long for a link are omitted.
     */
    linkComplete: boolean;
    /**
     * The input values that were corrected or skipped, including keys that a key format rejects.
     */
    issues: Issue[];
    /**
     * The scenario's settings.
     */
    settings: Settings;
    /**
     * The link fields that the open panel needs and that the user's own scenario has not set: partition counts, then `members`.
     *
     * Unless it is empty, the answer is `missing-value`, there are no fixes, and the other sections are computed from placeholders.
     */
    missing: string[];
    /**
     * All topics, sorted by [co-partitioning class](TopicRow::class) and name; empty unless there are three or more.
     */
    topics: TopicRow[];
    /**
     * The heaviest keys with their partitions, and totals for all keys.
     */
    keys: Keys;
    /**
     * The answer to the open panel's question.
     */
    answer: Answer;
    /**
     * Whether the topics are co-partitioned, with the individual checks and the fixes.
     */
    verdict: Verdict;
    /**
     * The verified fixes of Load, Change, Redis, Plan or Lag, whichever is open.
     */
    panelFixes: Fix[];
    /**
     * The layout of the chart that connects each key's partition in topic A to its partition in topic B. The partitions are in [`Self::keys`].
     */
    mapping: Mapping;
    /**
     * How many keys, and how much traffic, have matching partitions.
     */
    alignment: AlignmentReport;
    /**
     * The load on each partition, and its skew.
     */
    load: LoadReport;
    /**
     * The consumer group's assignment and load.
     */
    consumers: ConsumersReport;
    /**
     * The effect of a new partition count; `None` unless the Change panel is open.
     */
    change: ChangeReport | null;
    /**
     * The partition plan; absent unless the `plan` or `lag` panel is open.
     */
    plan?: PlanReport;
    /**
     * The replay of a join or a resize; absent unless the `records` panel is open.
     */
    records?: RecordsReport;
    /**
     * The partition computation of one key, step by step and for every client; `None` without keys.
     */
    trace: TraceReport | null;
    /**
     * How often each pair of partitioners disagrees on these keys.
     */
    agreement: Agreement;
    /**
     * The slots and masters of the keys in a Redis Cluster, and the replies to commands.
     */
    redis: RedisReport;
    /**
     * The producer clients identified from observed records.
     */
    evidence: Evidence;
    /**
     * The diagnosis of pasted cluster output; absent without any.
     */
    observed?: Diagnosis;
}

/**
 * The results of one assignor for groups of 1 to [`SIZES`] consumers. Each list is indexed by the group size minus 1.
 *
 * Each entry is for a new group, except that the scenario's own assignor and group size include its membership changes.
 *
 */
export interface StripRow {
    /**
     * The assignor's [id](Assignor::id).
     */
    assignor: string;
    /**
     * The share of keys that one consumer reads in both topics.
     */
    keys: (number | null)[];
    /**
     * Those keys' share of the weight.
     */
    traffic: (number | null)[];
    /**
     * The busiest consumer's share of the load.
     */
    busiest: (number | null)[];
    /**
     * The number of consumers without a partition.
     */
    idle: number[];
}

/**
 * The shares of topic B's traffic whose lookups miss, each 0 to 1.
 *
 * A lookup hits if it reaches the store of its value with the same key bytes. Records with a null key always miss. For a producer that
 * spreads records regardless of their key, the shares are averages.
 *
 */
export interface MissShare {
    /**
     * With [`Store::Consumer`].
     */
    consumer: number;
    /**
     * With [`Store::Partition`].
     */
    partition: number;
    /**
     * With [`Store::Global`]. A single consumer misses the same share.
     */
    global: number;
}

/**
 * The short display names of a partitioner in the catalog.
 */
export interface ClientName {
    /**
     * The partitioner's catalog id.
     */
    id: string;
    /**
     * The client's name, with versions if they matter; empty for a custom partitioner.
     */
    client: string;
    /**
     * The partitioner's name; empty if it is the client's only default.
     */
    chosen: string;
    /**
     * The client's name followed by `chosen`.
     */
    title: string;
    /**
     * The client's name and the id of its hash function.
     */
    className: string;
    /**
     * The products that are built on this client and use this partitioner by default.
     */
    runBy: string[];
}

/**
 * The simulated replies of a Redis Cluster to a list of commands.
 */
export interface CommandReport {
    /**
     * The commands as the user entered them, or else the default command: an `MGET` of the example keys.
     */
    text: string;
    /**
     * Whether `text` is the default command, because the user entered none.
     *
     */
    standard: boolean;
    /**
     * The index of the master that receives every command, from 0. `None` sends each to the master that owns its first key.
     */
    node: number | null;
    /**
     * The id of the client library that sends the commands; empty for redis-cli.
     */
    client: string;
    /**
     * The id of the simulated Redis or Valkey version.
     */
    server: string;
    /**
     * One row per non-blank line, at most [`MAX_COMMANDS`].
     */
    rows: CommandRow[];
    /**
     * The number of further non-blank lines, which are not evaluated.
     */
    more: number;
    /**
     * How the client library handles the commands as one pipeline; see [`CommandRow::outcome`] for the values.
     *
     * Empty without a client library, with fewer than two commands, with a transaction, or if a command itself spans slots.
     */
    pipeline: string;
    /**
     * The error that the client library reports for the pipeline; empty if there is none.
     */
    pipelineError: string;
    /**
     * The commands rewritten with hash tags that put their keys in one slot.
     *
     * `None` if that is unnecessary or unsafe; see [`by_entity`](crate::redis::tag::by_entity).
     *
     */
    mended: string | null;
}

/**
 * The slots, masters and load of the Redis keys, and the replies to commands.
 */
export interface RedisReport {
    /**
     * The number of pairs: one per distinct key, each with one Redis key per pattern.
     */
    pairs: number;
    /**
     * The number of pairs whose keys are in one slot, with the current hash tag setting.
     *
     */
    together: number;
    /**
     * The number of pairs in one slot without hash tags.
     */
    togetherPlain: number;
    /**
     * The number of pairs in one slot with each key as its hash tag.
     */
    togetherTagged: number;
    /**
     * The number of pairs whose keys are on one master but in different slots. These still fail with `CROSSSLOT`.
     */
    sameMasterOnly: number;
    /**
     * Whether no pair is in one slot, and no other keys of the same lengths could be.
     *
     * CRC16 is linear, so without hash tags the XOR of a pair's slots depends only on the prefixes and the key's length.
     */
    never: boolean;
    /**
     * The XOR of a pair's two slots, if it is the same for every pair and no key has a hash tag.
     */
    xor: number | null;
    /**
     * An example redis-cli `MGET` with hash tags, for the heaviest pair that needs no escaping; `None` if tags are on or do not help.
     */
    fix: string | null;
    /**
     * The heaviest pairs, heaviest first.
     */
    rows: RedisRow[];
    /**
     * The number of pairs after those in `rows`.
     */
    more: number;
    /**
     * The number of pairs in the chart, at most [`MAX_DRAWN`].
     */
    drawn: number;
    /**
     * The example pair of the headline and the default command; `None` without pairs.
     *
     * It is the pinned pair, otherwise the heaviest that spans slots, otherwise the heaviest.
     *
     */
    spoken: RedisRow | null;
    /**
     * The XOR of a pair's slots for the five most common key lengths; empty with hash tags, different suffixes or more than two patterns.
     */
    differences: DifferenceRow[];
    /**
     * The masters, with their slots and load.
     */
    masters: MasterRow[];
    /**
     * Up to five of the busiest slots, busiest first. A slot cannot be split across masters.
     */
    slots: SlotRow[];
    /**
     * The effect of each hash tag strategy; empty for literal keys.
     */
    tags: TagRow[];
    /**
     * The number of slots that have keys.
     */
    slotsUsed: number;
    /**
     * The heaviest hash tags of literal keys.
     */
    hotTags: HotTag[];
    /**
     * The replies to the scenario's commands.
     */
    command: CommandReport;
}

/**
 * The steps from a key to its partition in one topic. A step that does not apply, such as the hash of an unhashed key, is empty or
 * `None`.
 */
export interface TraceSide {
    /**
     * The first [`MAX_BYTES`] bytes of the serialized key, in hex; `None` if the key format rejects the key.
     */
    bytes: string | null;
    /**
     * The length of the serialized key, in bytes.
     */
    length: number;
    /**
     * The hash, in hex.
     */
    hex: string;
    /**
     * The hash as an unsigned integer, if it has 32 bits.
     */
    unsigned: number | null;
    /**
     * The hash as a signed integer, if it has 32 bits.
     */
    signed: number | null;
    /**
     * The hash after sign handling, which is then divided; `None` if the whole of a wider hash is divided.
     */
    dividend: number | null;
    /**
     * The divisor, usually the partition count; `None` if the partitioner uses hash ranges.
     */
    divisor: number | null;
    /**
     * The result of the division, before a negative one is mapped to a partition; `None` if shards have unequal hash ranges.
     */
    remainder: number | null;
    /**
     * The partition; `None` if the key has no fixed partition.
     */
    partition: number | null;
    /**
     * How the client places the key; see [`KeyRow::way_a`](super::KeyRow::way_a).
     */
    way: string;
    /**
     * The number of the consumer that reads the partition.
     */
    member: number | null;
}

/**
 * The title and the text alternative of a chart.
 */
export interface SaidChart {
    /**
     * The chart's id, as given by `Chart::id`.
     */
    id: string;
    /**
     * The title; `None` if the headline serves as one.
     */
    title: string | null;
    /**
     * The text alternative for screen readers.
     *
     */
    label: string;
}

/**
 * The valid ids and numeric limits of link fields, for building a user interface. Lists are in display order.
 *
 */
export interface Choices {
    /**
     * The ids of [`Panel`].
     */
    panels: string[];
    /**
     * The ids of [`Lang`].
     */
    langs: string[];
    /**
     * The ids of [`Theme`].
     */
    themes: string[];
    /**
     * The ids of [`Measure`].
     */
    measures: string[];
    /**
     * The ids of [`Join`].
     */
    joins: string[];
    /**
     * The ids of the key formats.
     */
    formats: string[];
    /**
     * The ids of the key formats that put a schema id in the key.
     */
    schemaFormats: string[];
    /**
     * The ids of the generated workloads.
     */
    workloads: string[];
    /**
     * The Redis client libraries.
     */
    redisClients: Named[];
    /**
     * The Redis server versions, oldest first for each product.
     */
    redisServers: Named[];
    /**
     * The id of the default Redis server.
     */
    newestRedis: string;
    /**
     * The example scenarios.
     */
    presets: PresetChoice[];
    /**
     * The maximum partition count of a topic.
     */
    maxPartitions: number;
    /**
     * The maximum number of topics.
     */
    maxTopics: number;
    /**
     * The maximum number of Redis masters.
     */
    maxMasters: number;
    /**
     * The maximum number of consumers in a group.
     */
    maxMembers: number;
    /**
     * The maximum number of group membership changes.
     */
    maxSteps: number;
    /**
     * The maximum number of additional Redis key patterns.
     */
    maxMorePatterns: number;
    /**
     * The minimum number of slots shown.
     */
    minSlots: number;
    /**
     * The maximum number of salt buckets.
     */
    maxSalt: number;
    /**
     * The maximum length of a link's rows, in characters.
     */
    maxLinkRows: number;
    /**
     * The maximum length of a link's Redis commands, and of its cluster topology, in characters.
     */
    maxLinkText: number;
}

/**
 * What one diagnostic rule concluded from cluster output.
 */
export interface Finding {
    /**
     * The kind of finding, such as `hot-partition`. `docs/cluster-output.md` lists them all.
     */
    id: string;
    /**
     * The id of the panel that shows it.
     */
    panel: string;
    /**
     * `off` for a problem, `luck` for a risk, `on` for no problem in what was checked, `random` if the output cannot tell.
     */
    tone: string;
    /**
     * `certain` if the output shows it, `likely` if it is the usual cause, `possible` if several causes fit.
     */
    confidence: string;
    /**
     * The topic that it is about.
     */
    topic: string | null;
}

/**
 * What the Records panel replays.
 */
export type Story = "join" | "resize";

/**
 * Where a join keeps topic A's values, and so which of them a lookup can find.
 */
export type Store = "consumer" | "partition" | "global";

/**
 * Whether the topics are co-partitioned, and the first condition that fails. With one topic, the result is `not-needed`.
 *
 */
export interface Verdict {
    /**
     * The result:
     *
     * - `aligned`: the topics are co-partitioned, and matching partitions share a consumer
     * - `parted-consumers`: they are co-partitioned, but matching partitions are on different consumers
     * - `aligned-by-luck`: they are not co-partitioned, although every given key matches
     * - `key-differs`: the key columns or salts differ
     * - `count-differs`: the partition counts differ
     * - `bytes-differ`: the key formats differ
     * - `hash-differs`: the partitioners differ
     * - `topics-differ`: topics A and B are co-partitioned, but another topic is not
     * - `not-needed`: the [kind of join](Join) does not need co-partitioning, and its own conditions hold
     */
    id: string;
    /**
     * The checks, in the order `key`, `count`, `partitioner`, `consumers`.
     *
     */
    lights: Light[];
    /**
     * The verified fixes, in a stable order. Show them by [`Fix::rank`].
     */
    fixes: Fix[];
}


/**
 * The message catalog of one language.
 */
export class Language {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * The display name of each assignor.
     */
    assignorNames(): AssignorName[];
    /**
     * The selectable assignors, grouped and localized.
     */
    assignors(): SaidGroup[];
    /**
     * The short display name of each client.
     */
    clientNames(): ClientName[];
    /**
     * The name of a client's hash function.
     */
    hash(client: string): string;
    /**
     * Parses a JSON message catalog. An unknown `lang` means English.
     */
    constructor(lang: string, json: string);
    /**
     * The selectable partitioners, grouped and localized.
     */
    partitioners(): SaidGroup[];
    /**
     * Summarizes how a file was parsed, given the JSON from `Reader.reading`: one line, and a question if the input is ambiguous.
     */
    reading(reading: string): SaidReading;
}

/**
 * Newline-separated keys, held in WebAssembly memory.
 */
export class Lines {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Takes ownership of the bytes.
     */
    constructor(bytes: Uint8Array | number[]);
    /**
     * The number of keys per partition, as in [`bulk::partitions`]. The last element counts the keys without a hashed partition.
     */
    partitions(id: string, count: number): Uint32Array | undefined;
    /**
     * The number of keys per Redis Cluster slot, as in [`bulk::slots`].
     */
    slots(): Uint32Array;
}

/**
 * The state of one page: its input data, parsed once, and the previous scenario, whose results are reused where possible.
 */
export class Session {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Evaluates the scenario of a link. The report's lists have at most `listed` rows.
     */
    evaluate(link: string, listed: number): View;
    /**
     * Sets input data that replaces the link's keys: typed lines, or a table encoded by the file parser. `None` restores the link's keys.
     *
     * Records with observed partitions may precede the data; see [`Given::from_bytes`].
     */
    give(bytes?: Uint8Array | number[] | null): void;
    /**
     * Retains the rows of the last evaluated link as input data, unless there already is some. Returns whether the session now has rows.
     */
    keep(): boolean;
    /**
     * Creates a session without input data, which takes its keys from the link.
     */
    constructor();
    /**
     * Runs one slice of a large evaluation, with a work budget of about `rows` rows.
     *
     * Returns `true` once the report is ready, so that `evaluate` with the same `link` and `listed` returns immediately.
     */
    prepare(link: string, rows: number, listed: number): boolean;
    /**
     * Evaluates the scenario of a link with complete lists, for export. Only the lists of keys stay limited; `View.csv` exports all keys.
     */
    whole(link: string): View;
}

/**
 * An evaluated scenario: its report, and the hit regions of the charts rendered from it.
 */
export class View {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * The left, top, width and height of a mark in a rendered chart; empty if the chart has no such mark.
     */
    bounds(chart: string, pick: string): Float64Array;
    /**
     * The caption above the open panel's chart; see [`Voice::caption`].
     */
    caption(language: Language, topic: string): string;
    /**
     * The same with only the headline as its caption, and no table.
     */
    compactFigure(language: Language, picture: string): string;
    /**
     * Exports rows `from..to` of a table as CSV, with the header if `from` is 0. Returns `undefined` past the last row.
     *
     * The view must come from `Session.whole`. `for_sheets` escapes cells that a spreadsheet would treat as formulas.
     */
    csv(language: Language, id: string, from: number, to: number, for_sheets: boolean): Uint8Array | undefined;
    /**
     * Renders a chart on a canvas. The canvas's backing store must be the size in CSS pixels times the pixel ratio.
     */
    draw(chart: string, canvas: HTMLCanvasElement, options: DrawOptions): void;
    /**
     * Renders the open panel as HTML that needs no script. `picture` is the chart as HTML, and is inserted without escaping.
     */
    figure(language: Language, picture: string): string;
    /**
     * Clears the previous view, so that charts render without a transition.
     */
    forgetBefore(): void;
    /**
     * The key format to set when the user picks a client for a topic, if any.
     */
    formatFor(topic: string, client: string): string | undefined;
    /**
     * The id of the mark at a position in a rendered chart, in CSS pixels; `undefined` if there is none.
     */
    hit(chart: string, x: number, y: number): string | undefined;
    /**
     * The description of the chart mark with this id, as plain text; empty for an unknown mark.
     */
    mark(language: Language, pick: string): string;
    /**
     * The open panel as Markdown for a ticket, with the fix of this id.
     */
    markdown(language: Language, fix: string): string;
    /**
     * The ids of the listed keys that the mark with this id represents.
     */
    means(pick: string): Uint32Array;
    /**
     * The link field that pins the key with this id. If there is no such key, the field clears the pin.
     */
    pin(id?: number | null): string;
    /**
     * The headline of a preview. `after` is another view, with the fix of this id applied.
     */
    preview(language: Language, after: View, fix: string): Sentence;
    /**
     * The link with only the topics at these positions, in this order.
     */
    rearranged(order: Uint32Array | number[]): string;
    /**
     * The report: all computed values, the link's issues and the canonical link.
     */
    report(): Report;
    /**
     * The preconditions, risks and side effects of the fix with this id, the main risk first.
     */
    risks(language: Language, fix: string): string[];
    /**
     * The input data as editable text, in bytes: one key per line, or CSV if it has named columns.
     */
    rows(): Uint8Array;
    /**
     * All localized text of the open panel, except its tables.
     */
    say(language: Language): Said;
    /**
     * The link field that sets the observed partition of the key with this id in topic `a` or `b`. An empty `partition` removes it.
     */
    see(topic: string, id: number, partition: string): string;
    /**
     * The headline of the panel with this id, with its counts, as plain text.
     */
    sentence(language: Language, panel: string): string;
    /**
     * Sets the view that chart transitions start from. That view may be freed afterwards.
     *
     * There is no transition if only one of the two views has a partition count change.
     */
    setBefore(before: View): void;
    /**
     * Gives the load charts of this view and of a fix's preview one scale.
     */
    shareScale(preview: View): void;
    /**
     * The id of the mark that keyboard navigation moves to. `step` is `next`, `previous`, `up`, `down`, `first` or `last`.
     */
    step(chart: string, from: string | null | undefined, step: string): string | undefined;
    /**
     * The table with this id; `undefined` if there is none. Tables that can be very long are limited to rows `from..to`.
     */
    table(language: Language, id: string, from: number, to: number): SaidTable | undefined;
}

export function __wbg_reset_state(): void;

/**
 * The preferred height of a chart at a given width, in CSS pixels.
 */
export function chartHeight(chart: string, width: number): number;

/**
 * The selectable values of the scenario's settings.
 */
export function choices(): Choices;

/**
 * Encodes text as a QR code with low error correction: one byte per module, row by row, 1 for dark. Empty if the text is too long.
 */
export function qrCode(text: string): Uint8Array;

/**
 * The paths of a report that are `null` with one topic, one per line.
 */
export function secondTopic(): string;

