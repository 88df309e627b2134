/* tslint:disable */
/* eslint-disable */
/**
 * A Redis key in three parts, of which the middle one is hashed, and where that puts it.
 */
export interface RedisKey {
    /**
     * What stands before the hashed part.
     */
    before: string;
    /**
     * The part that is hashed.
     */
    hashed: string;
    /**
     * What stands after it.
     */
    after: string;
    /**
     * Its slot, 0 to 16383.
     */
    slot: number;
    /**
     * Its master, from 0; `null` where nobody owns the slot.
     */
    master: number | null;
}

/**
 * A change that fixes a problem.
 */
export interface Fix {
    /**
     * - partition count: `more-partitions`, `new-topic`, or `repartition` in Kafka Streams
     * - partitioner: `client`, `both-clients` where both producers change, or `ascii` where the result is right for ASCII keys only
     * - key: `column` or `format`
     * - consumer group: `assignor`
     * - only in [`Report::panel_fixes`]: `key`, `salt` and `rollout`; for Redis `tags`, `split` and `bullmq`; for Plan and Lag
     *   `create-topic` and the [ids of its options](super::plan::PlanOption::id)
     */
    id: string;
    /**
     * `a` or `b`, the topic that changes; empty for the consumer group and Redis.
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
     * The checks that still fail afterwards.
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
     * What gets worse: `key`, `matches`, `skipped`, `load-a`, `load-b`, `consumers`, `idle`, `consumer-load` or `master`.
     */
    worsens: string[];
    /**
     * Topics outside the compared pair that are co-partitioned with a changed topic now, and not afterwards.
     */
    breaks: string[];
    /**
     * The measured effect. `null` for Redis, for very large scenarios, and for large ones in a report with short lists.
     */
    outcome: Outcome | null;
}

/**
 * A change that mends something.
 */
export interface SaidFix {
    /**
     * Tells it apart from the others, and stays the same while settings change.
     */
    id: string;
    /**
     * What to do, in a few words that begin with a verb.
     */
    title: string;
    /**
     * The lines that do it, to be copied; a sentence where there are none.
     */
    command: string;
    /**
     * Whether there are such lines.
     */
    isLine: boolean;
    /**
     * What it costs, and what it leaves as it is.
     */
    not: string;
    /**
     * The fields of a link that show what comes of it, each with what it is set to as if somebody had typed it.
     */
    set: [string, string][];
    /**
     * Display order: lower is safer. See [`SaidVerdict::ranked`](super::SaidVerdict::ranked).
     */
    rank: number;
}

/**
 * A choice with a name that is the same in every language.
 */
export interface Named {
    /**
     * Its id in a link.
     */
    id: string;
    /**
     * What it is called.
     */
    name: string;
}

/**
 * A client that may have written records.
 */
export interface Candidate {
    /**
     * Its id; the one that the topic is set to, where that fits as well.
     */
    client: string;
    /**
     * The id of the key format.
     */
    format: string;
    /**
     * How many partitions the topic had for it.
     */
    partitions: number;
    /**
     * How many records are where it puts them.
     */
    explained: number;
    /**
     * Its part of the records, 0 to 1, where several are certain: what it explains by chance is taken out.
     */
    share: number | null;
    /**
     * Whether chance, over all that was tried, brings such a fit less than once in 1,000 times.
     */
    certain: boolean;
    /**
     * Whether the other topic has each key in the partition where this one puts it.
     */
    asOther: boolean;
    /**
     * The rows of the catalog that the seen keys do not tell from it, itself among them.
     */
    alike: string[];
    /**
     * Where its records begin; `null` unless another one wrote before it.
     */
    from: Moment | null;
    /**
     * Where its records end; `null` unless another one took its place.
     */
    to: Moment | null;
}

/**
 * A column of a table.
 */
export interface SaidColumn {
    /**
     * Its name, which never changes.
     */
    id: string;
    /**
     * Its head.
     */
    head: string;
    /**
     * A letter to see in place of the head.
     */
    badge: string | null;
    /**
     * The head over this column and its neighbours of the same group.
     */
    group: string | null;
    /**
     * Whether there are numbers in it.
     */
    isNumber: boolean;
}

/**
 * A command and its answer.
 */
export interface CommandRow {
    /**
     * Its line in the text, from 1.
     */
    line: number;
    /**
     * Its words, 24 at most; none where the quotes do not balance.
     */
    words: Word[];
    /**
     * How many more words it has.
     */
    moreWords: number;
    /**
     * How many of its words are keys.
     */
    keys: number;
    /**
     * The slots of its keys, each once, in the order in which they come up, 24 at most; of all its words where the server does not know it.
     */
    slots: number[];
    /**
     * The master that is asked, from 0; `null` where any may be.
     */
    asked: number | null;
    /**
     * Why it is answered so: the id of a [`Reason`], or `not-sent` where redis-cli sends nothing.
     */
    reason: string;
    /**
     * The error in the words of the server, or of redis-cli; empty where there is none.
     */
    text: string;
    /**
     * The slot of the first key that was looked at.
     */
    slot: number | null;
    /**
     * The master that is to be asked instead.
     */
    master: number | null;
    /**
     * The keys that are to blame, two at most.
     */
    blamed: Word[];
    /**
     * Whether it is a script or a function, of which only the keys that it declares are looked at.
     */
    script: boolean;
    /**
     * Whether it only asks for a key's slot: `CLUSTER KEYSLOT`, or a bare key.
     */
    lookup: boolean;
    /**
     * The ids of the oldest Redis and Valkey versions that have the command, where the chosen server does not.
     */
    availableOn: string[];
    /**
     * What the client makes of it: `whole`, `split`, `refused`, `passed`, `unknown`; empty where there is nothing to say.
     */
    outcome: string;
    /**
     * What comes out of the client, where that is an error.
     */
    error: string;
    /**
     * The first key for which the client finds another slot than the server, with the client's slot.
     */
    otherSlot: Word | null;
}

/**
 * A conclusion from the observations.
 */
export interface Finding {
    /**
     * Listed in `docs/cluster-output.md`.
     */
    id: string;
    /**
     * The panel that shows it.
     */
    panel: string;
    /**
     * `off` for a problem, `luck` for a risk, `on` if healthy, `random` if the data cannot tell.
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
     * The master of that slot; `null` if the slot is unassigned.
     */
    master: number | null;
    /**
     * The number of keys that have it.
     */
    keys: number;
    /**
     * Their share of the weight.
     */
    share: number | null;
}

/**
 * A key and where it goes.
 */
export interface KeyRow {
    /**
     * Stands for the key in picks: its place among the rows as they were given, from 0.
     */
    id: number;
    /**
     * The key so that it can be shown, see [`label()`]; `null` for records without a key.
     */
    key: string | null;
    /**
     * The key in topic B, where the topics are keyed in different ways and it has one.
     */
    keyB: string | null;
    /**
     * Its weight.
     */
    weight: number;
    /**
     * Its share of the weight of all records with a key; `null` without a key.
     */
    share: number | null;
    /**
     * Its partition in topic A; `null` where it has none of its own.
     */
    a: number | null;
    /**
     * Its partition in topic B.
     */
    b: number | null;
    /**
     * How it comes to its partition in topic A: `at` by its hash, or by what the client does with every key; else
     * `random`, `sticky`, `round-robin`, `refused`, `not-text`, `not-computed`, or `left-out`.
     */
    wayA: string;
    /**
     * The same for topic B.
     */
    wayB: string;
    /**
     * The member that has its partition of topic A; `null` where it has none of its own.
     */
    memberA: number | null;
    /**
     * The same for topic B.
     */
    memberB: number | null;
    /**
     * Whether both numbers are the same; `null` where one of them is missing.
     */
    linesUp: boolean | null;
    /**
     * 0 to 4 for the heaviest keys: the hue it has wherever load is stacked.
     */
    hue: number | null;
}

/**
 * A key in one topic. What there is no value for is empty, or `null`: a client that does not hash this key has no hash.
 */
export interface TraceSide {
    /**
     * The bytes as hex digits, the first [`MAX_BYTES`] of them; `null` where the format cannot take the key.
     */
    bytes: string | null;
    /**
     * How many bytes there are.
     */
    length: number;
    /**
     * The hash in hex digits.
     */
    hex: string;
    /**
     * The hash as an unsigned number, where it has 32 bits.
     */
    unsigned: number | null;
    /**
     * The same as a signed number.
     */
    signed: number | null;
    /**
     * What is divided, the number after the sign step; `null` where it is the whole hash, which has more bits than a number here.
     */
    dividend: number | null;
    /**
     * What it is divided by; `null` where that is the width of one of as many ranges as there are partitions, or ranges are not equal.
     */
    divisor: number | null;
    /**
     * What the division leaves, with its sign; or the whole part of it, where that is what counts. `null` where ranges are not equal.
     */
    remainder: number | null;
    /**
     * The partition, where the key has one of its own.
     */
    partition: number | null;
    /**
     * How it comes to it, see [`KeyRow::way_a`](super::KeyRow::way_a).
     */
    way: string;
    /**
     * The member that reads it there.
     */
    member: number | null;
}

/**
 * A key with much of the load.
 */
export interface HeavyKey {
    /**
     * The key's id.
     */
    id: number;
    /**
     * The key so that it can be shown.
     */
    key: string;
    /**
     * Its share of the weight.
     */
    share: number | null;
    /**
     * Its partition, where it has one of its own.
     */
    partition: number | null;
    /**
     * Its weight.
     */
    weight: number;
    /**
     * The weight that a drawn key has on average; `null` where nothing is drawn, or the key is one of a kind.
     */
    expected: number | null;
}

/**
 * A key, and where each rule that still fits would have put it.
 */
export interface Telling {
    /**
     * The key so that it can be shown, see [`label()`].
     */
    key: string;
    /**
     * Whether it is one of the keys at hand, whose record can be looked up; else one must be written.
     */
    isThere: boolean;
    /**
     * The partitions that it may be in, each with the clients that put it there, by their ids.
     */
    places: TellingPlace[];
}

/**
 * A master, its ranges of slots, and its load.
 */
export interface MasterRow {
    /**
     * Its number, from 0.
     */
    master: number;
    /**
     * Host and port, as a redirection names them.
     */
    address: string;
    /**
     * Its ranges of slots, first and last of each, in the order in which they were told.
     */
    ranges: [number, number][];
    /**
     * How many slots it owns.
     */
    slots: number;
    /**
     * Redis keys on it; each key has one of every pattern.
     */
    keys: number;
    /**
     * Their share of the weight, all keys of a pair weighing the same.
     */
    share: number | null;
    /**
     * Their weight.
     */
    weight: number;
}

/**
 * A member and what it is given.
 */
export interface MemberRow {
    /**
     * Its number.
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
     * The weight of their records.
     */
    weight: number;
    /**
     * Its share of the load.
     */
    share: number | null;
    /**
     * Numbers that it has of both topics.
     */
    together: number;
    /**
     * Numbers of which another member has the other side.
     */
    parted: number;
    /**
     * The key with most of its load, so that it can be shown.
     */
    key: string | null;
    /**
     * That key's share of the load of all.
     */
    keyShare: number | null;
}

/**
 * A note beside the charts.
 */
export interface Note {
    /**
     * Its name, which never changes.
     */
    id: string;
    /**
     * Its head.
     */
    title: string;
    /**
     * What it says.
     */
    body: Block[];
}

/**
 * A number under a chart.
 */
export interface SaidMeasure {
    /**
     * Its name, which never changes.
     */
    id: string;
    /**
     * What it is of.
     */
    label: string;
    /**
     * That of topic A and that of topic B, or one for both.
     */
    values: string[];
}

/**
 * A pair of partitions and the keys that have it.
 */
export interface CellRow {
    /**
     * The partition in topic A, the first one of its group.
     */
    a: number;
    /**
     * The partition in topic B, the first one of its group.
     */
    b: number;
    /**
     * Keys.
     */
    keys: number;
    /**
     * Their weight.
     */
    weight: number;
    /**
     * Their share of the weight.
     */
    share: number | null;
}

/**
 * A pair: the Redis keys that go with a key.
 */
export interface RedisRow {
    /**
     * The key's id.
     */
    id: number;
    /**
     * The key so that it can be shown.
     */
    key: string;
    /**
     * The Redis keys: those that go with topics A and B, and then the further ones.
     */
    keys: RedisKey[];
    /**
     * The slot of each if tags were the other way: where they would go.
     */
    otherSlots: number[];
    /**
     * The keys as they would be then.
     */
    otherKeys: string[];
    /**
     * The master of the first of those slots, from 0; `null` where nobody owns the slot.
     */
    otherMaster: number | null;
    /**
     * Whether all are in one slot, so that one command may have them.
     */
    together: boolean;
    /**
     * Whether all are on one master, in one slot or in several.
     */
    oneMaster: boolean;
}

/**
 * A part of a note, known by its field.
 */
export type Block = { text: Text } | { list: Text[] } | { code: string } | { bars: ShareBar[] };

/**
 * A part of a text. For a page plain text is a string, and everything else an object that is known by its first field.
 */
export type Piece = string | { key: string; on: boolean } | { none: string } | { before: string; hashed: string; after: string; blamed: boolean } | { count: string; text: string } | { choose: string; text: string } | { way: string; text: string; title: string } | { topic: string; text: string } | { on: string } | { code: string } | { link: string; text: string } | { set: [string, string][]; text: string; title: string };

/**
 * A part of the time.
 */
export interface Slice {
    /**
     * How many records are counted in it: of each key the first and the last in a partition, whose times are known.
     */
    records: number;
    /**
     * How many of them each of the certain candidates explains.
     */
    explained: number[];
}

/**
 * A partition and its load.
 */
export interface PartitionRow {
    /**
     * The partition's number.
     */
    partition: number;
    /**
     * Keys that land on it for certain; records without a key that all go to one partition are one key there.
     */
    keys: number;
    /**
     * Their weight.
     */
    weight: number;
    /**
     * Their share of the weight of all such records.
     */
    share: number | null;
    /**
     * The weight that is to be expected of events that are drawn; `null` where they are given.
     */
    expected: number | null;
}

/**
 * A partition plan. Shares are fractions of all records of the topic.
 */
export interface PlanReport {
    /**
     * The planned topic.
     */
    of: 'a' | 'b';
    /**
     * Records per second, if given.
     */
    rate: number | null;
    /**
     * Records per second and consumer, if given.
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
     * Whether the key set is stable.
     */
    stableKeys: boolean;
    /**
     * Every candidate count, ascending.
     */
    byCount: PlanRow[];
    /**
     * The larger of the heaviest key's share and an even share. No count gives the busiest consumer less.
     */
    floor: number;
    /**
     * The heaviest key; `null` if that is the null key, or without keys.
     */
    heaviestKey: string | null;
    /**
     * Its share, or that of its largest bucket if it is salted.
     */
    heaviestShare: number;
    /**
     * The share that the client spreads evenly.
     */
    spreadShare: number;
    /**
     * The largest acceptable share: the capacity, or without one [`HOT`] times an even share.
     */
    limit: number;
    /**
     * `keep-count`, `increase-count`, `create-topic`, or `no-count` if no count is enough.
     */
    action: string;
    /**
     * What the recommendation rests on: `best` (the smallest count within 5% of the best for these keys), `lucky` (the same, and
     * over 5% better than other keys would give), `expected` (the same for the mean over other keys), `headroom` (at most 80% of
     * the capacity is in use), `even-spread` (no key has a known partition) or `share-group`.
     */
    reason: string;
    /**
     * The recommended count. If no count is enough, the one that comes closest.
     */
    recommended: Outcome;
    /**
     * The current count; `null` for a new topic.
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
     * The joined topics, which need the same count.
     */
    followers: Follower[];
    /**
     * The alternatives if no count is enough.
     */
    options: PlanOption[];
    /**
     * The lag model at the selected count, or else the current or recommended one. Only in the `lag` panel.
     */
    lag: LagReport | null;
}

/**
 * A partition that changed its member.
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
     * The member that had it; `null` where it left.
     */
    from: number | null;
    /**
     * The member that has it.
     */
    to: number | null;
}

/**
 * A partition, and who puts a key there.
 */
export interface TellingPlace {
    /**
     * The partition.
     */
    partition: number;
    /**
     * The clients.
     */
    clients: string[];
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
     * Its settings as in the link field `lag.history`.
     */
    settings: string;
}

/**
 * A picture in words.
 */
export interface SaidChart {
    /**
     * An id of [`Chart`](crate::chart::Chart).
     */
    id: string;
    /**
     * Its head; `null` where the sentence above it is enough.
     */
    title: string | null;
    /**
     * What is drawn and what it shows, for those who do not see it.
     */
    label: string;
}

/**
 * A row of a table.
 */
export interface SaidRow {
    /**
     * The id of the [`Pick`] that it stands for, where there is one.
     */
    pick: string | null;
    /**
     * `now`, `busiest`, `parts`, `refused`, `runs` or empty: what sets it apart.
     */
    mark: string;
    /**
     * What stands in it. Paragraphs of a cell are lines.
     */
    cells: Text[];
}

/**
 * A rule of co-partitioning, and whether both topics agree on it.
 */
export interface Light {
    /**
     * `key`, `count`, `partitioner` or `consumers`.
     */
    id: string;
    /**
     * Whether both topics agree, or every key that lines up reaches one member; of a join by foreign key, whether topic B's client is as the Java client.
     */
    on: boolean;
    /**
     * Whether the kind of join asks for it.
     */
    needed: boolean;
}

/**
 * A rule, and whether it holds.
 */
export interface SaidLight {
    /**
     * An id of [`Light`](crate::report::Light); for Redis `hashed`, `slot`, `master` or `command`; for the members of a group that
     * joins nothing `work` or `even`.
     */
    id: string;
    /**
     * `on`, `off`, or `not-needed` where the kind of join does not ask for it.
     */
    state: string;
    /**
     * The question that it answers.
     */
    label: string;
    /**
     * What both sides have.
     */
    value: string;
    /**
     * What follows from it.
     */
    reason: string;
}

/**
 * A scenario by its name.
 */
export interface PresetChoice {
    /**
     * Its id.
     */
    id: string;
    /**
     * Its link.
     */
    link: string;
    /**
     * The public report that it is from, as `project#number`; `null` for our own.
     */
    source: string | null;
}

/**
 * A share to see and to read.
 */
export interface ShareBar {
    /**
     * What has it.
     */
    label: Text;
    /**
     * The share, 0 to 1.
     */
    share: number;
    /**
     * The same as it is written.
     */
    text: string;
    /**
     * Whether it is the share of what lines up.
     */
    linesUp: boolean;
}

/**
 * A slot and its load.
 */
export interface SlotRow {
    /**
     * The slot.
     */
    slot: number;
    /**
     * Its master, from 0; `null` where nobody owns it.
     */
    master: number | null;
    /**
     * Redis keys in it.
     */
    keys: number;
    /**
     * Their share of the weight.
     */
    share: number | null;
    /**
     * The heaviest of the rows' keys in it, so that it can be shown.
     */
    key: string;
}

/**
 * A table.
 */
export interface SaidTable {
    /**
     * Its name, which never changes.
     */
    id: string;
    /**
     * What it is of.
     */
    caption: Text;
    /**
     * Its columns.
     */
    columns: SaidColumn[];
    /**
     * Its rows, each with a cell for every column.
     */
    rows: SaidRow[];
    /**
     * How many more rows there are than the report lists; empty where there are none.
     */
    more: string;
}

/**
 * A text, in pieces.
 *
 * ```
 * use copartition::say::Text;
 *
 * let text = Text::join([Text::from("Only"), Text::key("UNVR"), Text::from("lines up.")]);
 * assert_eq!(text.plain(), "Only UNVR lines up.");
 * ```
 */
export type Text = Piece[];

/**
 * A topic as its controls show it.
 */
export interface TopicSettings {
    /**
     * Its name.
     */
    name: string;
    /**
     * How many partitions it has.
     */
    partitions: number;
    /**
     * The open shards that they are, as links have them; empty where ranges are equal, and where the client knows none.
     */
    shards: string;
    /**
     * The client that writes it, by the name under which it was chosen: the catalog has its hash and all else about it.
     */
    client: string;
    /**
     * The id of the key format.
     */
    format: string;
    /**
     * The schema id, which one of the formats writes.
     */
    schema: number;
    /**
     * What stands around the key in the format `pattern`.
     */
    pattern: string;
    /**
     * Records without a key of every hundred, beside those of the rows.
     */
    nullShare: number;
    /**
     * The columns that its key has.
     */
    key: string[];
    /**
     * Buckets of the salt; 0 is none.
     */
    salt: number;
    /**
     * `all` or `hot`: which keys are salted.
     */
    salted: string;
}

/**
 * A topic in the overview.
 */
export interface TopicRow {
    /**
     * The prefix of its link fields, see [`TopicId::id`].
     */
    id: string;
    /**
     * Its name.
     */
    name: string;
    /**
     * Its partition count.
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
     * Topics of one class are co-partitioned. Class 0 is the largest.
     */
    class: number;
    /**
     * What differs from class 0: any of `key`, `count` and `partitioner`.
     */
    differs: string[];
}

/**
 * A topic that is joined with the planned one.
 */
export interface Follower {
    /**
     * Its [id](TopicId::id).
     */
    id: string;
    /**
     * Its name.
     */
    name: string;
    /**
     * Its client.
     */
    client: string;
    /**
     * Its current partition count.
     */
    partitions: number;
}

/**
 * A way to key both topics, and the load that it gives.
 */
export interface ChoiceRow {
    /**
     * The columns of the key.
     */
    key: string[];
    /**
     * Buckets of the salt; 0 is none.
     */
    salt: number;
    /**
     * `all` or `hot`: which keys are salted.
     */
    salted: string;
    /**
     * Whether `a`, `b` or `both` are keyed so now; empty where neither is.
     */
    now: string;
    /**
     * Different keys in topic A.
     */
    keys: number;
    /**
     * The load of topic A's busiest partition ÷ the mean load, without null keys; `null` where no load is certain.
     */
    ratioA: number | null;
    /**
     * The same of topic B.
     */
    ratioB: number | null;
    /**
     * The busiest partition's share of topic A's load, without null keys.
     */
    busiestA: number | null;
    /**
     * The same of topic B.
     */
    busiestB: number | null;
    /**
     * The skew of topic A as the Load panel would show it, including null keys that go to one partition.
     */
    a: Skew;
    /**
     * The same of topic B.
     */
    b: Skew;
}

/**
 * A word of a command: a key in three parts, of which the middle one is hashed, or another word, which is all `before`.
 */
export interface Word {
    /**
     * What stands before the hashed part.
     */
    before: string;
    /**
     * The part that is hashed.
     */
    hashed: string;
    /**
     * What stands after it.
     */
    after: string;
    /**
     * The slot; `null` where the word is no key.
     */
    slot: number | null;
    /**
     * The slot's master, from 0.
     */
    master: number | null;
    /**
     * Whether it is to blame for the answer.
     */
    blamed: boolean;
}

/**
 * An alternative to adding partitions, and its result.
 */
export interface PlanOption {
    /**
     * `key`, `salt` (hot keys), `salt-all`, `consumers`, or `dedicated`: one extra partition and consumer for the heaviest key.
     */
    id: string;
    /**
     * The columns of the key.
     */
    key: string[];
    /**
     * Salt buckets; 0 for none.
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
     * Whether that is within [`PlanReport::limit`](super::PlanReport::limit); for changing keys, in 9 of 10 other key sets too.
     */
    enough: boolean;
}

/**
 * An assignor and the share that it keeps together.
 */
export interface StripRow {
    /**
     * Its id in the catalog of assignors.
     */
    assignor: string;
    /**
     * The share of the keys that reach one member, for groups of 1 to [`SIZES`] members that come anew; what the steps
     * made of today's group stands in its place.
     */
    keys: (number | null)[];
    /**
     * The same by weight.
     */
    traffic: (number | null)[];
    /**
     * The share of the load that the busiest member has, for the same groups.
     */
    busiest: (number | null)[];
    /**
     * How many members have no partition.
     */
    idle: number[];
}

/**
 * An observed Redis master.
 */
export interface ObservedMaster {
    /**
     * Host and port.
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
     * Empty if the output does not name it.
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
     * Records between the last two snapshots.
     */
    recent: (number | null)[];
    /**
     * The size of the largest replica.
     */
    bytes: (number | null)[];
    /**
     * The group's lag.
     */
    lag: (number | null)[];
    /**
     * Its lag in the earlier snapshot.
     */
    lagBefore: (number | null)[];
    /**
     * The consumer's number, from 1; 0 for none.
     */
    consumers: (number | null)[];
    /**
     * The busiest partition ÷ the mean, by recent records, else records, else bytes; `null` without any.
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
 * Another panel that found trouble.
 */
export interface SaidNext {
    /**
     * Its id.
     */
    panel: string;
    /**
     * Its answer.
     */
    text: string;
}

/**
 * How a chart is drawn.
 */
export interface DrawOptions {
    /**
     * In CSS pixels.
     */
    width: number;
    /**
     * In CSS pixels.
     */
    height: number;
    /**
     * Pixels of the canvas for each CSS pixel.
     */
    ratio: number;
    /**
     * Whether light stands on dark.
     */
    dark: boolean;
    /**
     * Four colours of three bytes where the reader has forced them.
     */
    forced?: number[];
    /**
     * The words in the picture: lines, `name=label`.
     */
    labels: string;
    /**
     * What is pointed at, by its id, see [`Pick::id`].
     */
    hover?: string;
    /**
     * What is pinned.
     */
    pin?: string;
    /**
     * What the keyboard is on.
     */
    focus?: string;
    /**
     * How much of their way the marks have gone from what stood before, 0 to 1, where there is such; below 0 for a picture without a trace.
     */
    gone: number;
    /**
     * The second of the lag model to show; its end by default.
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
 * How many keys, and how much weight, have the same partition in both topics.
 */
export interface AlignmentReport {
    /**
     * Distinct keys with a place of their own in both topics.
     */
    keys: number;
    /**
     * Keys without one in one topic at least, because its client does not hash them.
     */
    undecided: number;
    /**
     * The share of the weight of those that would line up on average; `null` where nobody draws evenly.
     */
    expected: number | null;
    /**
     * Those of the keys that line up.
     */
    keysTogether: number;
    /**
     * Those of them that do not.
     */
    keysApart: number;
    /**
     * The share of the keys that line up.
     */
    shareKeys: number | null;
    /**
     * Their share of the weight.
     */
    shareWeight: number | null;
    /**
     * The share that lines up by chance, see [`chance_between`]; `null` where there is no such share.
     */
    chance: number | null;
    /**
     * For one hash and two counts the same as two whole numbers: so many of every so many hash values.
     */
    chanceOf: [number, number];
    /**
     * The pairs of partitions that have keys, the heaviest first, [`MAX_ROWS`](super::MAX_ROWS) at most.
     */
    rows: CellRow[];
    /**
     * How many more pairs there are.
     */
    more: number;
    /**
     * How many neighbouring partitions a row, a column and a number in `rows` stand for: 1 up to 256 partitions.
     */
    group: number;
    /**
     * The share that lines up for every count that topic B could have, and for today's.
     */
    byCount: CountRow[];
    /**
     * Those of the counts for which every key lines up.
     */
    allLineUp: number[];
}

/**
 * How many of the keys two clients send to different partitions.
 *
 * Clients that agree for every key there is are one class. `elsewhere` has a share for each pair of classes, row by row:
 * below the diagonal with the bytes and the count of topic A, above it with those of topic B; on it 0.
 */
export interface Agreement {
    /**
     * The keys that are compared: the heaviest, [`MAX_KEYS`] at most.
     */
    keys: number;
    /**
     * The classes, each as the ids of its rows in the catalog: that of the Java client first, then in the order of the catalog.
     */
    classes: string[][];
    /**
     * The share of the keys that lands elsewhere, 0 to 1; `null` where there are none that both clients take.
     */
    elsewhere: (number | null)[];
}

/**
 * How the mapping is drawn: lines, bands or the matrix, by how much there is of it.
 */
export interface Mapping {
    /**
     * `lines` up to 40 keys, `bands` past that, `widest` with more than 24 partitions as well,
     * `matrix` with more than 64; `partitions` with one topic.
     */
    form: string;
    /**
     * How many bands are drawn.
     */
    bands: number;
    /**
     * How many pairs of partitions have keys.
     */
    pairs: number;
    /**
     * The share of the traffic, or of the keys, that the drawn bands cover.
     */
    covers: number;
}

/**
 * How uneven a topic's load is; `null` where no load is certain.
 */
export interface Skew {
    /**
     * The load of the busiest partition ÷ the mean load.
     */
    ratio: number | null;
    /**
     * The busiest partition's share of the load.
     */
    busiest: number | null;
}

/**
 * One key, step by step.
 */
export interface TraceReport {
    /**
     * The key's id: the pinned key, or else the heaviest one.
     */
    id: number;
    /**
     * The key so that it can be shown.
     */
    key: string;
    /**
     * The key in topic B, where the topics are keyed in different ways.
     */
    keyB: string | null;
    /**
     * The key in topic A.
     */
    a: TraceSide;
    /**
     * The key in topic B.
     */
    b: TraceSide;
    /**
     * The first step that differs: `bytes`, `hash`, `sign`, `divisor` (also where only the counts do) or `member`; `null` where none does.
     */
    partsAt: string | null;
    /**
     * Where the clients of the catalog would send it, in the catalog's order.
     */
    clients: ClientRow[];
}

/**
 * One thing that topic B may have other than topic A, and how much a join then misses.
 */
export interface Cause {
    /**
     * `none`; `beyond-ascii`, which is no key but some of those with letters beyond ASCII; `some`, which is less than half; `third`, `half`,
     * `two-thirds`; `chance`, which is all but what meets by chance; `most`, or `all`.
     */
    missing: string;
    /**
     * The share of the keys that is missing, 0 to 1; for `beyond-ascii` of those keys alone.
     */
    share: number;
    /**
     * `client`, `format` or `count`.
     */
    kind: string;
    /**
     * The clients of which any may be the one, or the ids of key formats, or partition counts.
     */
    values: string[];
}

/**
 * One thing to choose.
 */
export interface SaidOption {
    /**
     * Its name in links.
     */
    id: string;
    /**
     * Its name with that of its client, and whether it is what the client does if nobody chooses.
     */
    text: string;
}

/**
 * Records that nobody who was found can have written.
 */
export interface Misfit {
    /**
     * The key so that it can be shown, see [`label()`].
     */
    key: string;
    /**
     * Where it was seen.
     */
    partition: number;
    /**
     * How many records it has there.
     */
    records: number;
    /**
     * Their first time in milliseconds since 1970; `null` where it is not known.
     */
    time: number | null;
    /**
     * Where each of the certain candidates puts it.
     */
    expected: (number | null)[];
}

/**
 * Records that were seen in one partition and belong into one, by some rule.
 */
export interface Flow {
    /**
     * Where they were seen.
     */
    seen: number;
    /**
     * Where the rule puts them.
     */
    computed: number;
    /**
     * How many they are.
     */
    records: number;
}

/**
 * Something that could not be taken as it stood, and what was kept instead.
 *
 * The words are the page's, found by `code`; here stand only the facts that go into them.
 */
export interface Issue {
    /**
     * The field's id as in a link, such as `a` or `rows`; `link` for the link as a whole.
     */
    field: string;
    /**
     * Which kind of issue: one of [`CODES`].
     */
    code: string;
    /**
     * What was given, cut to a length that can be shown.
     */
    given: string;
    /**
     * What stands instead, as text; empty where nothing does.
     */
    kept: string;
    /**
     * How many lines, parts or values this is about.
     */
    count: number;
    /**
     * The first few line numbers, from 1; empty where there are no lines.
     */
    lines: number[];
}

/**
 * The answers, command by command.
 */
export interface CommandReport {
    /**
     * The commands as text: as they were typed, or the one that stands where none were.
     */
    text: string;
    /**
     * Whether they are the ones that stand where none were typed.
     */
    standard: boolean;
    /**
     * The master that is asked, from 0; `null` for the owner of the first key.
     */
    node: number | null;
    /**
     * The id of the library that sends them; empty for redis-cli.
     */
    client: string;
    /**
     * The id of the server that answers.
     */
    server: string;
    /**
     * A row for each line that is not blank, 50 at most.
     */
    rows: CommandRow[];
    /**
     * How many more such lines there are; nobody is asked about them.
     */
    more: number;
    /**
     * What the client makes of several commands sent as one pipeline, as in [`CommandRow::outcome`]; empty where there are not
     * several, or some are a transaction or span slots themselves.
     */
    pipeline: string;
    /**
     * What comes out of the client then, where that is an error.
     */
    pipelineError: string;
    /**
     * The same commands with hash tags that put their keys in one slot; `null` where that is not needed or not safe, see
     * [`by_entity`](crate::redis::tag::by_entity).
     */
    mended: string | null;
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
     * Its rate ÷ its capacity.
     */
    utilization: number | null;
    /**
     * The busiest consumer's share with one consumer fewer.
     */
    oneFewerShare: number | null;
    /**
     * The same with one consumer more.
     */
    oneMoreShare: number;
    /**
     * The keys whose partition changes.
     */
    movedKeys: number;
    /**
     * All keys that have a partition.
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
 * The consumer group. Of a share group nobody knows who reads what: its partitions have no member, and its members no load.
 */
export interface ConsumersReport {
    /**
     * How many members there are.
     */
    members: number;
    /**
     * Their numbers; the first is 0 unless it has left.
     */
    present: number[];
    /**
     * The members by number, as many as are listed.
     */
    rows: MemberRow[];
    /**
     * How many more members there are.
     */
    more: number;
    /**
     * How many members are drawn, those with most load.
     */
    drawn: number;
    /**
     * Keys with a partition of their own in both topics.
     */
    keys: number;
    /**
     * Those of them that one member gets from both.
     */
    keysTogether: number;
    /**
     * Their share of the keys.
     */
    shareKeys: number | null;
    /**
     * Their share of the weight.
     */
    shareWeight: number | null;
    /**
     * Partition numbers that both topics have.
     */
    numbers: number;
    /**
     * Those of them that one member has of both.
     */
    numbersTogether: number;
    /**
     * Members without a partition; in a share group there are none.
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
     * 1 ÷ members.
     */
    fairShare: number;
    /**
     * The load of the busiest member ÷ the mean load; 1 is even.
     */
    maxOverMean: number | null;
    /**
     * The number of the busiest member, the lowest of several.
     */
    busiest: number | null;
    /**
     * Its share of the load.
     */
    busiestShare: number | null;
    /**
     * The heaviest key, where its records of both topics are more than a fair share: no assignor that
     * keeps them together is even.
     */
    hotKey: string | null;
    /**
     * That key's share of the load.
     */
    hotKeyShare: number | null;
    /**
     * What the last step moved to another member, as many as are listed; empty before the first step.
     */
    moves: MoveRow[];
    /**
     * How many partitions it moved.
     */
    moved: number;
    /**
     * How many of those lost the member that had them, so that they had to move.
     */
    orphaned: number;
    /**
     * How many partitions were with nobody between the two rebalances of a cooperative assignor; 0 where one was enough.
     */
    revoked: number;
    /**
     * The share that is kept together by group size under each assignor; empty unless the panel is open.
     */
    strip: StripRow[];
}

/**
 * The ids of what a link can hold, in the order in which they are offered, and the limits of numbers.
 */
export interface Choices {
    /**
     * Panels.
     */
    panels: string[];
    /**
     * Languages.
     */
    langs: string[];
    /**
     * Themes.
     */
    themes: string[];
    /**
     * What widths and tints can stand for.
     */
    measures: string[];
    /**
     * Ways to join two topics.
     */
    joins: string[];
    /**
     * Key formats.
     */
    formats: string[];
    /**
     * Those of them that have the id of a schema in the key.
     */
    schemaFormats: string[];
    /**
     * Kinds of drawn events.
     */
    workloads: string[];
    /**
     * Libraries that send commands to Redis.
     */
    redisClients: Named[];
    /**
     * Servers that answer, the newest of each last.
     */
    redisServers: Named[];
    /**
     * The id of the one that is asked unless somebody chooses another.
     */
    newestRedis: string;
    /**
     * Scenarios that are ready to look at.
     */
    presets: PresetChoice[];
    /**
     * Partitions of a topic at most.
     */
    maxPartitions: number;
    /**
     * The maximum number of topics.
     */
    maxTopics: number;
    /**
     * Masters of a cluster at most.
     */
    maxMasters: number;
    /**
     * Members of a group at most.
     */
    maxMembers: number;
    /**
     * Steps of a group at most.
     */
    maxSteps: number;
    /**
     * Patterns of further Redis keys at most.
     */
    maxMorePatterns: number;
    /**
     * Slots that are shown at least.
     */
    minSlots: number;
    /**
     * Buckets of a salt at most.
     */
    maxSalt: number;
    /**
     * Characters of rows that a link holds.
     */
    maxLinkRows: number;
    /**
     * Characters of commands that it holds, and of a layout.
     */
    maxLinkText: number;
}

/**
 * The keys.
 */
export interface Keys {
    /**
     * The heaviest keys, heaviest first, [`MAX_ROWS`] at most; among equals the one given first.
     */
    rows: KeyRow[];
    /**
     * How many more rows there are.
     */
    more: number;
    /**
     * Whether a row has a key for each topic, because they are keyed in different ways: then it is rows that are counted.
     */
    byRow: boolean;
    /**
     * Distinct keys; records without a key are not among them, nor keys that are left out.
     */
    distinct: number;
    /**
     * Keys that are left out, because the format of a topic cannot take them.
     */
    leftOut: number;
    /**
     * The weight of all records with a key that is not left out.
     */
    weight: number;
    /**
     * The weight of the rows without a key.
     */
    noKeyWeight: number;
    /**
     * Whether rows are numbers of records by partition, of whose keys nothing is known, see [`Table::counted`](crate::scenario::Table::counted).
     */
    counted: boolean;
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
     * The busiest partition's share of the records whose partition is certain, as in Load. Without any, an even spread is assumed.
     */
    busiestPartitionShare: number;
    /**
     * The same for the busiest consumer, as in Consumers.
     */
    busiestConsumerShare: number;
    /**
     * The busiest partition's share of all records, including those that the client spreads evenly, such as null keys.
     */
    totalPartitionShare: number;
    /**
     * The same for the busiest consumer. This is what must stay within the capacity.
     */
    totalConsumerShare: number;
    /**
     * What other keys with the same weights would give.
     */
    otherKeys: Band;
}

/**
 * The load of both topics.
 */
export interface LoadReport {
    /**
     * Topic A.
     */
    a: TopicLoad;
    /**
     * Topic B.
     */
    b: TopicLoad;
    /**
     * How many more partitions both topics have than their rows say.
     */
    more: number;
    /**
     * `a` or `b`, the topic whose busiest partition is further above its fair share; `null` where no load is certain.
     */
    hotter: string | null;
    /**
     * `a` or `b`, the topic that is drawn where only one is: as the scenario says, or else the hotter one.
     */
    of: 'a' | 'b';
    /**
     * What else the records could be keyed by; empty unless the panel is open, and while many rows are listed in part only.
     */
    choices: ChoiceRow[];
    /**
     * More partitions for the drawn topic, as an alternative to those choices; absent while they are empty.
     */
    countChoice?: CountChoice;
}

/**
 * The load of one topic. Shares and measures are of the records whose partition is certain, by weight; `null` where there are
 * none with a weight.
 */
export interface TopicLoad {
    /**
     * The partitions by number; where there are more than [`MAX_ROWS`](super::MAX_ROWS), the heaviest of them.
     */
    rows: PartitionRow[];
    /**
     * How many more partitions there are.
     */
    more: number;
    /**
     * 1 ÷ partitions.
     */
    fairShare: number;
    /**
     * The load of the busiest partition ÷ the mean load; 1 is even.
     */
    maxOverMean: number | null;
    /**
     * The busiest partition, the lowest of several.
     */
    busiest: number | null;
    /**
     * Its share of the weight.
     */
    busiestShare: number | null;
    /**
     * The heaviest key of the busiest partition, so that it can be shown.
     */
    busiestKey: string | null;
    /**
     * That key's share of the weight of all.
     */
    busiestKeyShare: number | null;
    /**
     * Partitions on which no key lands for certain.
     */
    idle: number;
    /**
     * 0 is even, towards 1 is all on one partition.
     */
    gini: number | null;
    /**
     * How far partitions are from the mean load as a rule: the standard deviation ÷ the mean.
     */
    deviation: number | null;
    /**
     * The same that pure chance gives as many keys which weigh the same: √((partitions - 1) ÷ keys).
     */
    deviationByChance: number | null;
    /**
     * `even`, `too-few-keys`, `hot-key` or `hot-partition`, see [`verdict`]; `null` where no load is certain.
     */
    verdict: string | null;
    /**
     * The heaviest keys, [`HUES`] at most.
     */
    heaviest: HeavyKey[];
    /**
     * The weight of the records whose partition is drawn, one after the other or at random.
     */
    randomWeight: number;
    /**
     * So much of it comes to each partition on average.
     */
    randomEach: number;
    /**
     * The records without a key.
     */
    noKey: NoKey;
    /**
     * Keys with a partition of their own.
     */
    keys: number;
}

/**
 * The measured effect of a fix.
 */
export interface Outcome {
    /**
     * Without the fix.
     */
    before: Metrics;
    /**
     * With it.
     */
    after: Metrics;
}

/**
 * The numbers by which a fix is judged.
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
     * Keys with matching partitions that are read by different consumers.
     */
    split: number;
    /**
     * Consumers without a partition.
     */
    idle: number;
    /**
     * The busiest consumer's share of the load.
     */
    busiestConsumer: number | null;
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
     * The partition count that the keys prove; `null` if they prove none.
     */
    count: number | null;
    /**
     * The number of records at which most partitions were cut off, as by `kcat -o -1000`; `null` if they were not.
     */
    cap: number | null;
    /**
     * The key with the most records in one partition, as [`label()`] shows it; `null` for the null key.
     */
    topKey: string | null;
    /**
     * That partition.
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
 * The records of a topic that have no key.
 */
export interface NoKey {
    /**
     * Their weight: of the rows without a key, and of the topic's null share.
     */
    weight: number;
    /**
     * Where they go, see [`KeyRow::way_a`](super::KeyRow::way_a).
     */
    way: string;
    /**
     * Their partition, where all go to one.
     */
    partition: number | null;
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
     * Seconds from the last change until no lag is left; `null` if that never happens.
     */
    drainSeconds: number | null;
    /**
     * The last second at which a further change can be recorded; 0 if the history is full.
     */
    lastChange: number;
}

/**
 * The time in which records were seen, cut into slices of the same length.
 */
export interface Course {
    /**
     * Where the first slice begins, in milliseconds since 1970.
     */
    from: number;
    /**
     * How long each of them is, in milliseconds.
     */
    step: number;
    /**
     * One after the other.
     */
    slices: Slice[];
}

/**
 * Twice the partitions, as one of the Load panel's options.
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
 * What a client of the catalog is called where there is little room.
 */
export interface ClientName {
    /**
     * The id of its row.
     */
    id: string;
    /**
     * The client, with its versions where they matter; empty for people's own partitioners.
     */
    client: string;
    /**
     * Its partitioner where that has to be chosen, else empty.
     */
    chosen: string;
    /**
     * Both.
     */
    title: string;
    /**
     * Client and hash.
     */
    className: string;
    /**
     * Programs that are built on it and do the same if nobody chooses.
     */
    runBy: string[];
}

/**
 * What a client offers.
 */
export interface SaidGroup {
    /**
     * The client.
     */
    title: string;
    /**
     * The language that it is for, or what kind of program it is; empty for assignors.
     */
    language: string;
    /**
     * Its partitioners or assignors.
     */
    options: SaidOption[];
}

/**
 * What a cluster makes of the pairs.
 */
export interface RedisReport {
    /**
     * Pairs: one for each distinct key, with as many Redis keys as there are patterns.
     */
    pairs: number;
    /**
     * Pairs in one slot, as tags are set.
     */
    together: number;
    /**
     * Pairs in one slot if tags were off.
     */
    togetherPlain: number;
    /**
     * Pairs in one slot if tags were on.
     */
    togetherTagged: number;
    /**
     * Pairs in two slots of one master, as tags are set: still CROSSSLOT.
     */
    sameMasterOnly: number;
    /**
     * Whether no pair is together and none of these lengths could be: CRC16 is linear, so the xor of the two slots
     * depends on the prefixes and on the key's length alone, as long as no brace chooses what is hashed.
     */
    never: boolean;
    /**
     * That xor where it is one and the same for every pair.
     */
    xor: number | null;
    /**
     * A command that tags the heaviest pair that can be typed plainly; `null` where tags are on or mend nothing.
     */
    fix: string | null;
    /**
     * The heaviest pairs, in the order of the keys.
     */
    rows: RedisRow[];
    /**
     * How many more pairs there are.
     */
    more: number;
    /**
     * How many of the heaviest pairs a picture shows: [`MAX_DRAWN`] at most.
     */
    drawn: number;
    /**
     * The pair that is spoken of: the pinned one, else the heaviest of those that decide; `null` without a pair.
     */
    spoken: RedisRow | null;
    /**
     * Why two prefixes meet or never do, for the commonest lengths of keys; empty where braces or endings decide.
     */
    differences: DifferenceRow[];
    /**
     * The masters with the load that they get.
     */
    masters: MasterRow[];
    /**
     * The busiest slots, the busiest first; none of them can be split.
     */
    slots: SlotRow[];
    /**
     * What other tags would do.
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
     * What the nodes answer to the commands.
     */
    command: CommandReport;
}

/**
 * What a count of topic B would give.
 */
export interface CountRow {
    /**
     * The count.
     */
    count: number;
    /**
     * Keys that would line up.
     */
    keys: number;
    /**
     * Their share of the keys.
     */
    shareKeys: number | null;
    /**
     * Their share of the weight.
     */
    shareWeight: number | null;
    /**
     * The share by chance.
     */
    chance: number | null;
}

/**
 * What a count would give.
 */
export interface CurveRow {
    /**
     * The count.
     */
    count: number;
    /**
     * The share of the keys that would move; `null` without keys.
     */
    movedKeys: number | null;
    /**
     * Their share of the weight.
     */
    movedWeight: number | null;
    /**
     * The load of the busiest partition ÷ the mean load.
     */
    maxOverMean: number | null;
    /**
     * The share of the keys, or of the rows, that would have the same partition in both topics.
     */
    together: number | null;
}

/**
 * What a join of two topics finds of the keys that were seen in both.
 */
export interface JoinSeen {
    /**
     * Keys that were seen in both topics.
     */
    keys: number;
    /**
     * Those of them that were never seen in the same partition.
     */
    apart: number;
}

/**
 * What a stroke or a tint of a chart means.
 */
export interface LegendEntry {
    /**
     * The classes of its swatch; empty where it speaks of the whole chart.
     */
    swatch: string;
    /**
     * The meaning.
     */
    text: string;
}

/**
 * What a tag would do: how finely it cuts the keys into slots.
 */
export interface TagRow {
    /**
     * `none`; `key`, the whole key; `part`, what stands before the key's first `:` `-` `.` `_` `/` or `|`; `one`, the same for all.
     */
    id: string;
    /**
     * A tag of this kind; empty where it is of no kind, or no key has such a part.
     */
    example: string;
    /**
     * Pairs that it brings into one slot.
     */
    together: number;
    /**
     * Slots that get keys.
     */
    slots: number;
    /**
     * The share of the weight in the busiest slot.
     */
    busiestSlot: number | null;
    /**
     * The share of the weight on the busiest master.
     */
    busiestMaster: number | null;
}

/**
 * What an assignor is called.
 */
export interface AssignorName {
    /**
     * Its id in a link.
     */
    id: string;
    /**
     * The client whose it is, and what that calls it.
     */
    title: string;
    /**
     * Both as short as they are told apart by.
     */
    short: string;
}

/**
 * What another partition count does to a topic.
 */
export interface ChangeReport {
    /**
     * `a` or `b`, the topic that changes.
     */
    of: string;
    /**
     * Whether the new count is a whole number of old ones: a key's new number then still says what the old one was.
     */
    keepsRemainders: boolean;
    /**
     * The topic before, as topic A, against the same topic after, as topic B: what lines up is what stays. It has no change of
     * its own; its group and its Redis say nothing.
     */
    held: Report;
    /**
     * Every count that the topic could have, and the new one.
     */
    curve: CurveRow[];
}

/**
 * What holds for every key of one length, whichever it is, as long as it has no braces.
 */
export interface DifferenceRow {
    /**
     * The length in bytes.
     */
    bytes: number;
    /**
     * How many of the keys have it.
     */
    keys: number;
    /**
     * The xor of the two slots of a pair; 0: always one slot.
     */
    xor: number;
    /**
     * The share of the pairs whose two slots have one master, were keys of this length to fall evenly on all slots.
     */
    kept: number;
}

/**
 * What is said of a panel.
 */
export interface Said {
    /**
     * The sentence above the picture.
     */
    sentence: Sentence;
    /**
     * The example values that it assumes; may be empty.
     */
    assumed: Text;
    /**
     * The link fields of those values.
     */
    assumedFields: string[];
    /**
     * What the scenario comes to, and what mends it.
     */
    verdict: SaidVerdict;
    /**
     * What could not be taken as it stood, field by field.
     */
    issues: SaidIssue[];
    /**
     * Who writes the two topics, and how.
     */
    topics: SaidTopic[];
    /**
     * The pictures, from the top.
     */
    charts: SaidChart[];
    /**
     * What the strokes and tints of the pictures mean.
     */
    legend: LegendEntry[];
    /**
     * Numbers under the pictures.
     */
    measures: SaidMeasure[];
    /**
     * The names of the panel's tables, that of the picture first.
     */
    tables: string[];
    /**
     * The notes beside the pictures.
     */
    notes: Note[];
}

/**
 * What is set, as the controls show it.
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
     * The names of the data's columns; the one of plain lines has none.
     */
    columns: string[];
    /**
     * How data is drawn: `orders`, `ticks` or `uniform`; empty where it is given.
     */
    workload: string;
    /**
     * How many events are drawn.
     */
    events: number;
    /**
     * What the draws begin from.
     */
    seed: number;
    /**
     * The exponent of Zipf's law.
     */
    zipf: number;
    /**
     * How many keys the uniform workload has.
     */
    uniformKeys: number;
    /**
     * How the topics are joined: `keyed`, `global`, `foreign-key`, or `none`.
     */
    join: string;
    /**
     * The id of the group's assignor; `share` where it is a share group, which has none.
     */
    assignor: string;
    /**
     * What happened to the group, as in a link.
     */
    steps: string;
    /**
     * How many of the steps are played.
     */
    step: number;
    /**
     * Masters of the Redis Cluster.
     */
    masters: number;
    /**
     * A cluster in place of those, as a link holds it; empty where there is none.
     */
    layout: string;
    /**
     * Whether hash tags are on.
     */
    tags: boolean;
    /**
     * The pattern of the Redis keys that go with topic A.
     */
    patternA: string;
    /**
     * The pattern of the Redis keys that go with topic B.
     */
    patternB: string;
    /**
     * The first and the last slot that are shown.
     */
    slots: [number, number];
    /**
     * The patterns of further keys, joined by `;`.
     */
    morePatterns: string;
    /**
     * The open panel's id.
     */
    panel: string;
    /**
     * What widths, tints and bars stand for: `traffic` or `keys`.
     */
    by: string;
    /**
     * The language's id, `null` for the reader's own.
     */
    lang: string | null;
    /**
     * The theme's id.
     */
    theme: string;
    /**
     * The pinned key's id, `null` where none of the keys is pinned.
     */
    pin: number | null;
}

/**
 * What it comes to.
 */
export interface Verdict {
    /**
     * `not-needed`, `aligned-by-luck`, `key-differs`, `count-differs`, `bytes-differ`, `hash-differs`, `parted-consumers` or `aligned`.
     */
    id: string;
    /**
     * One light a rule, in the order in which they are read.
     */
    lights: Light[];
    /**
     * The verified fixes, in a stable order. Show them by [`Fix::rank`].
     */
    fixes: Fix[];
}

/**
 * What stands above a picture.
 */
export interface Sentence {
    /**
     * The counts that it is about, where they can be set; empty where they stand in the sentence itself.
     */
    counts: Text;
    /**
     * The outcome.
     */
    lead: Text;
    /**
     * Why, and what else there is to know; may be empty. Of a key that is pinned, what becomes of it.
     */
    rest: Text;
}

/**
 * What the open panel answers, beside its [sentence](super::Sentence).
 */
export interface SaidVerdict {
    /**
     * Its id, see [`Answer::id`].
     */
    id: string;
    /**
     * See [`Answer::tone`].
     */
    tone: string;
    /**
     * The rules that the answer hangs on, in the order in which they are read; none where it hangs on none of them.
     */
    lights: SaidLight[];
    /**
     * The fixes, in a stable order. Show them as [`ranked`](Self::ranked).
     */
    fixes: SaidFix[];
    /**
     * What to do where something is to mend and there is no fix.
     */
    advice: string | null;
    /**
     * Where all is well, the other panels that found trouble.
     */
    next: SaidNext[];
}

/**
 * What the open panel answers. [`Verdict`](super::Verdict) is about the alignment, whatever is open.
 */
export interface Answer {
    /**
     * - in Load `even-load`, `hot-key`, `hot-partition`, `too-few-keys`, or `drawn-load` where clients spread records whatever their key
     * - in Consumers `pairs-together`, `pairs-parted`, or `idle-members`; of topics that are not joined `even-members`, `hot-member`, or
     *   `idle-members`; of a share group `pairs-shared`, or `members-share` where that does no harm
     * - in Change `keys-stay` or `keys-move`
     * - in Plan `keep-count`, `increase-count`, `create-topic`, `no-count`, or `even-spread` without keys
     * - in Lag `no-lag`, `lag-drains`, `lag-stays`, `lag-grows`, or `no-model` without rate and capacity
     * - in Producer `written-alike` or `written-apart` where the client is certain, `several-writers`, `few-records`, `no-rule`, or `nothing-seen`
     * - in Redis `one-slot`, `uneven-masters` or `crossslot`; of commands that somebody typed `answered`, `crossslot` or `refused`
     * - with one topic `placed` in Mapping and Trace, `one-topic` in Alignment, and `identified` in Producer
     * - with three or more topics `topics-differ` where the compared pair matches and another topic does not
     * - with literal Redis keys `placed`, `hot-tag`, `uneven-masters` or `even-masters`
     * - elsewhere the id of the verdict, or `not-computed` where nobody knows how a client hashes
     * - `no-keys` where there is nothing to answer, and `needs-keys` where only numbers of records are known
     */
    id: string;
    /**
     * `on` where all is well, `luck` where it only looks so, `off` where it is not, `random` where nothing can be said.
     */
    tone: string;
}

/**
 * What the pasted output shows.
 */
export interface Diagnosis {
    /**
     * The kind of each source, and its group, if any.
     */
    sources: [string, string][];
    /**
     * All consumer groups.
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
     * The listed consumers without a partition; `null` if unknown.
     */
    idle: number | null;
    /**
     * The assignors that give exactly the observed assignment, of those that do not depend on the group's history.
     */
    assignors: string[];
    /**
     * The Redis masters.
     */
    masters: ObservedMaster[];
    /**
     * Most serious first.
     */
    findings: Finding[];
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
 * What there is to say about a scenario.
 *
 * ```
 * use copartition::{report::report, scenario::Scenario};
 * let report = report(&Scenario::default(), Vec::new());
 * assert_eq!((report.alignment.keys_together, report.alignment.keys), (1, 10));
 * ```
 */
export interface Report {
    /**
     * The shortest link that gives this report.
     */
    link: string;
    /**
     * Whether the rows are in the link; where they are too many they are not.
     */
    linkComplete: boolean;
    /**
     * What could not be taken as it stood.
     */
    issues: Issue[];
    /**
     * What is set.
     */
    settings: Settings;
    /**
     * All topics by class and name; empty unless there are three or more.
     */
    topics: TopicRow[];
    /**
     * The keys and where each goes.
     */
    keys: Keys;
    /**
     * What the open panel answers.
     */
    answer: Answer;
    /**
     * Whether the topics line up, with its lights and fixes.
     */
    verdict: Verdict;
    /**
     * The verified fixes of Load, Change, Redis, Plan or Lag, whichever is open.
     */
    panelFixes: Fix[];
    /**
     * How the mapping is drawn.
     */
    mapping: Mapping;
    /**
     * How much lines up.
     */
    alignment: AlignmentReport;
    /**
     * How the load falls.
     */
    load: LoadReport;
    /**
     * Who consumes what.
     */
    consumers: ConsumersReport;
    /**
     * What a new partition count does; `null` unless its panel is open.
     */
    change: ChangeReport | null;
    /**
     * The partition plan; absent unless the `plan` or `lag` panel is open.
     */
    plan?: PlanReport;
    /**
     * One key step by step, and on every client; `null` without a key.
     */
    trace: TraceReport | null;
    /**
     * Where any two clients agree, for the keys at hand.
     */
    agreement: Agreement;
    /**
     * The same keys in a Redis Cluster.
     */
    redis: RedisReport;
    /**
     * Who wrote the records that were seen.
     */
    evidence: Evidence;
    /**
     * The diagnosis of pasted cluster output; absent without any.
     */
    observed?: Diagnosis;
}

/**
 * What was read, in words.
 */
export interface SaidReading {
    /**
     * The form, the key, the weight, the rows; what can be chosen anew is a piece of its own.
     */
    line: Text;
    /**
     * What only a person can say: the question, and its answers `count` and `partition` with what each means for a key of the
     * file. In a word they are called `reading.count` and `reading.partition`.
     */
    question: SaidGroup | null;
}

/**
 * What was seen of both topics, and what it proves.
 */
export interface Evidence {
    /**
     * Who wrote topic A; `null` where none of its records was seen.
     */
    a: Found | null;
    /**
     * Who wrote topic B.
     */
    b: Found | null;
    /**
     * What a join finds today, where records of both topics were seen.
     */
    join: JoinSeen | null;
    /**
     * What the verdict is once the topics are set to what was found; `null` where nobody was named.
     */
    verdict: Verdict | null;
    /**
     * What may be the cause where keys are missing in a join; empty unless the panel is open and nothing was seen.
     */
    causes: Cause[];
}

/**
 * What was wrong with a field.
 */
export interface SaidIssue {
    /**
     * The field's id as in a link; `link` for the link as a whole.
     */
    field: string;
    /**
     * A sentence to stand beside it.
     */
    text: string;
}

/**
 * Where a client of the catalog sends a key.
 */
export interface ClientRow {
    /**
     * The id of its row.
     */
    row: string;
    /**
     * The partition of topic A's bytes at topic A's count, where it is certain.
     */
    a: number | null;
    /**
     * The partition of topic B's bytes at topic B's count.
     */
    b: number | null;
    /**
     * How it comes to them, see [`KeyRow::way_a`](super::KeyRow::way_a).
     */
    way: string;
}

/**
 * Where a key was seen.
 */
export interface KeySeen {
    /**
     * The key, as in [`KeyRow::id`](crate::report::KeyRow::id).
     */
    id: number;
    /**
     * The partition in which most of its records were seen.
     */
    partition: number;
}

/**
 * Where one writer's records end, or another's begin.
 */
export interface Moment {
    /**
     * The time of that record in milliseconds since 1970; `null` where times are not known.
     */
    time: number | null;
    /**
     * Its offset in each partition where it can be told.
     */
    offsets: PartitionOffset[];
}

/**
 * Where records stand, held against where a rule puts their keys.
 */
export interface Against {
    /**
     * The client whose rule it is.
     */
    client: string;
    /**
     * How many records are where it puts them.
     */
    explained: number;
    /**
     * How many partitions there are to draw on both sides.
     */
    lanes: number;
    /**
     * The records by where they were seen and where the rule puts them.
     */
    flows: Flow[];
}

/**
 * Who writes a topic, and how.
 */
export interface SaidTopic {
    /**
     * The client.
     */
    client: string;
    /**
     * The id of its row in the catalog.
     */
    row: string;
    /**
     * Its hash, or what it does with keys in place of one.
     */
    hash: string;
    /**
     * How the hash becomes a partition, see [`Reduction`](crate::partitioner::Reduction); empty where no key is hashed.
     */
    reduction: string;
    /**
     * The format of the keys.
     */
    format: string;
    /**
     * All of it in one line, with the name of the topic and its count.
     */
    line: string;
}

/**
 * Who wrote a topic.
 */
export interface Found {
    /**
     * How many records with a key were seen.
     */
    observed: number;
    /**
     * How many different pairs of key and partition they make.
     */
    keys: number;
    /**
     * How many records without a key, or with an empty one, were seen beside them.
     */
    noKey: number;
    /**
     * What wrote them, best first: first those that are [certain](Candidate::certain), by how many records they explain of what is left;
     * then others, to compare with.
     */
    candidates: Candidate[];
    /**
     * How many records none of the certain ones explains; where none is, how many the first candidate does not.
     */
    unexplained: number;
    /**
     * Those records, [`MAX_ROWS`](super::MAX_ROWS) pairs of key and partition at most; empty where no candidate is certain.
     */
    misfits: Misfit[];
    /**
     * How many of the rules that were tried fit every record, those that the seen keys do not tell apart counted once.
     */
    fitting: number;
    /**
     * Where the heaviest keys were seen, for the list beside the picture; empty unless the panel is open.
     */
    places: KeySeen[];
    /**
     * How many rules were tried: hashes with their sign steps × key formats × partition counts.
     */
    tried: number;
    /**
     * How many records a wrong rule explains on average.
     */
    byChance: number;
    /**
     * How many more different keys could make a client certain; 0 where one is, or where more would not help.
     */
    moreKeys: number;
    /**
     * How many records stand in the partition where the other topic has their key, as it is set or was found; `null` where that
     * cannot be worked out.
     */
    together: number | null;
    /**
     * The picture of it: where the first candidate, and then the other topic, has the keys that were seen; empty unless the panel is open,
     * and with too many partitions or records to draw.
     */
    against: Against[];
    /**
     * How much each of the certain candidates explains in the course of time; `null` unless there are several, and times are known.
     */
    course: Course | null;
    /**
     * A key that tells apart what the seen ones cannot; `null` where there is nothing to tell apart, or no such key was found.
     */
    telling: Telling | null;
    /**
     * The partitions that the records come from.
     */
    coverage: Coverage;
}


/**
 * The words of a language, as the page has fetched them.
 */
export class Language {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * What each assignor is called.
     */
    assignorNames(): AssignorName[];
    /**
     * The assignors that a group can have.
     */
    assignors(): SaidGroup[];
    /**
     * What each client is called where there is little room.
     */
    clientNames(): ClientName[];
    /**
     * The name of a client's hash function.
     */
    hash(client: string): string;
    /**
     * Reads the file of a language.
     */
    constructor(lang: string, json: string);
    /**
     * The partitioners that a topic can be written by.
     */
    partitioners(): SaidGroup[];
    /**
     * What was read of a file, from the text that `Reader.reading` gives: one line, and a question where only a person can decide.
     */
    reading(reading: string): SaidReading;
}

/**
 * Lines of keys that stay in the module's memory.
 */
export class Lines {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Takes the bytes over.
     */
    constructor(bytes: Uint8Array | number[]);
    /**
     * [`bulk::partitions`], and last the keys that no hash placed.
     */
    partitions(id: string, count: number): Uint32Array | undefined;
    /**
     * [`bulk::slots`].
     */
    slots(): Uint32Array;
}

/**
 * What one page has: the data that it was given, read once however often it is worked out, and the scenario before, from
 * which is taken what need not be made again.
 */
export class Session {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Works a scenario out; lists have so many rows at most.
     */
    evaluate(link: string, listed: number): View;
    /**
     * Takes data in place of the rows of the link: typed lines, or a table as the reader of files writes it; none to go back. Before them may
     * stand where records were seen, see [`Given::from_bytes`].
     */
    give(bytes?: Uint8Array | number[] | null): void;
    /**
     * Keeps the rows of the link that was worked out last as if they had been given; whether there were any.
     */
    keep(): boolean;
    /**
     * A session without data: the rows are those of the link.
     */
    constructor();
    /**
     * Does a part of what a scenario with much data or a large group needs, about so many rows of it; whether it can be worked out at
     * once now, with lists of so many rows.
     */
    prepare(link: string, rows: number, listed: number): boolean;
    /**
     * The same with all rows of its lists, but for those of keys: `View.csv` has them all.
     */
    whole(link: string): View;
}

/**
 * A scenario worked out.
 */
export class View {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * The left, top, width and height of a mark in a chart that was drawn; empty if it has no such mark.
     */
    bounds(chart: string, pick: string): Float64Array;
    /**
     * What stands over the picture of the open panel, see [`Voice::caption`].
     */
    caption(language: Language, topic: string): string;
    /**
     * Some rows of a table as CSV, its heads before the first; `undefined` past the last. The view has to be a whole one.
     */
    csv(language: Language, id: string, from: number, to: number, for_sheets: boolean): Uint8Array | undefined;
    /**
     * Draws a chart on a canvas whose backing store has its size in CSS pixels times the pixel ratio.
     */
    draw(chart: string, canvas: HTMLCanvasElement, options: DrawOptions): void;
    /**
     * The open panel as HTML that needs no script, with a picture as HTML in it.
     */
    figure(language: Language, picture: string): string;
    /**
     * Has them come from nowhere again.
     */
    forgetBefore(): void;
    /**
     * The key format to set when the user picks a client for a topic, if any.
     */
    formatFor(topic: string, client: string): string | undefined;
    /**
     * The id of what is drawn at a place of a chart, in CSS pixels.
     */
    hit(chart: string, x: number, y: number): string | undefined;
    /**
     * What a mark means, in words; empty where it means nothing.
     */
    mark(language: Language, pick: string): string;
    /**
     * The open panel as Markdown for a ticket, with the fix of this id.
     */
    markdown(language: Language, fix: string): string;
    /**
     * The ids of the listed keys that a pick means.
     */
    means(pick: string): Uint32Array;
    /**
     * The link field that pins a key by its id; one that pins none where there is no such key.
     */
    pin(id?: number | null): string;
    /**
     * The link with only the topics at these positions, in this order.
     */
    rearranged(order: Uint32Array | number[]): string;
    /**
     * The numbers, the issues and the canonical link.
     */
    report(): Report;
    /**
     * The data as text that can be typed, as bytes: lines, or CSV where it has columns with names.
     */
    rows(): Uint8Array;
    /**
     * All that is said of the open panel, but its tables.
     */
    say(language: Language): Said;
    /**
     * The link field that says in which partition of topic A or B a key was seen, by its id; in none for an empty text.
     */
    see(topic: string, id: number, partition: string): string;
    /**
     * The sentence that a panel has for this, as plain text with its counts.
     */
    sentence(language: Language, panel: string): string;
    /**
     * Has the pictures come from those of another view, which may be freed; where only one of them asks about a change they do not.
     */
    setBefore(before: View): void;
    /**
     * Gives the load charts of this view and of a fix's preview one scale.
     */
    shareScale(preview: View): void;
    /**
     * The id of the mark that a key press leads to: `next`, `previous`, `up`, `down`, `first` or `last`.
     */
    step(chart: string, from: string | null | undefined, step: string): string | undefined;
    /**
     * A table by its name, or some of its rows where there may be very many.
     */
    table(language: Language, id: string, from: number, to: number): SaidTable | undefined;
}

export function __wbg_reset_state(): void;

/**
 * The height that a chart wants at a width, in CSS pixels.
 */
export function chartHeight(chart: string, width: number): number;

/**
 * What there is to choose from.
 */
export function choices(): Choices;

/**
 * A text as a QR code, to be read from a screen: a byte a module, row by row, 1 where it is dark; nothing where the text is too long for one.
 */
export function qrCode(text: string): Uint8Array;

/**
 * The paths of a report that are `null` with one topic, one per line.
 */
export function secondTopic(): string;

