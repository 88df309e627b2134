export class Classified {
    free(): void;
    [Symbol.dispose](): void;
    clients(): string[];
    extracted(): string | undefined;
    hasSecret(): boolean;
    static headBytes(): number;
    kind(): string;
    static maxBytes(): number;
    mayBeRedis(): boolean;
    needsRest(): boolean;
    constructor(bytes: Uint8Array | number[]);
    value(): string;
    readonly clientIds: string;
}

export class Language {
    free(): void;
    [Symbol.dispose](): void;
    assignorNames(): AssignorName[];
    assignors(): SaidGroup[];
    cardImage(link: string, controls: string, title: string): string[];
    clientNames(): ClientName[];
    facts(client: string): ClientFacts | undefined;
    hash(client: string): string;
    leadingClients(): string[];
    libraries(client: string): string[];
    constructor(lang: string, json: string);
    parseLine(line: string): ParsedLine;
    partitioners(): SaidGroup[];
    playground(link: string, full: string): string;
    reading(reading: string): SaidReading;
    snippet(link: string, controls: string, full: string, title: string, is_live?: boolean | null): string;
    title(client: string): string;
}

export class Lines {
    free(): void;
    [Symbol.dispose](): void;
    constructor(bytes: Uint8Array | number[]);
    partitions(id: string, count: number): Uint32Array | undefined;
    slots(): Uint32Array;
}

export class Pair {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    evaluate(rows: number, listed: number): View | undefined;
    isOf(view: View, topic: string): boolean;
}

export class Reader {
    free(): void;
    [Symbol.dispose](): void;
    addComposite(column: number): void;
    begin(columns: Uint32Array | number[], weight: number | null | undefined, size: number): void;
    compare(key: number, added: Uint32Array | number[]): void;
    feedParsed(chunk: Uint8Array | number[], parsed: Uint8Array | number[]): void;
    feed(chunk: Uint8Array | number[]): void;
    finish(): string;
    fresh(): Reader;
    isSniffedFrom(head: Uint8Array | number[], settings: string): boolean;
    constructor(head: Uint8Array | number[], form: string, header?: boolean | null);
    parseAhead(chunk: Uint8Array | number[], spare?: ArrayBuffer | null): Uint8Array;
    reading(): string;
    review(): string;
    rows(): number;
    see(key: number, partition: number, offset?: number | null, time?: number | null): void;
    seed(seed: bigint): void;
    seen(): Uint8Array | undefined;
    shape(): string;
    static sniff(head: Uint8Array | number[], settings: string): Reader | undefined;
    table(): Uint8Array;
}

export class Recorded {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    get bytes(): Uint8Array;
    set bytes(value: Uint8Array | number[]);
    needsChanges: boolean;
    get output(): string | undefined;
    set output(value: string | null | undefined);
}

export class RecordingReader {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    feed(bytes: Uint8Array | number[]): void;
    finish(): Recorded;
    static start(head: Uint8Array | number[]): RecordingReader | undefined;
}

export class Session {
    free(): void;
    [Symbol.dispose](): void;
    evaluate(link: string, listed: number): View;
    giveRecording(bytes?: Uint8Array | number[] | null): void;
    give(bytes?: Uint8Array | null): void;
    constructor();
    prepare(link: string, rows: number, listed: number): boolean;
    whole(link: string): View;
    assumesRates: boolean;
    chartsCommands: boolean;
}

export class View {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    anchorPreview(preview: View): void;
    assumedLine(language: Language): string;
    bounds(chart: string, pick: string): Float64Array;
    caption(language: Language): SaidCaption;
    commandRows(): Uint8Array | undefined;
    compactFigure(language: Language, picture: string): string;
    companions(language: Language): Companion[];
    controlLabel(language: Language, field: string): string | undefined;
    csv(language: Language, id: string, from: number, to: number, for_sheets: boolean): Uint8Array | undefined;
    describedRows(): DescribedRows;
    dragShare(row: number, percent: number): boolean;
    draw(chart: string, canvas: HTMLCanvasElement, options: DrawOptions): Drawn;
    editRows(language: Language, edit: RowEdit): EditedRows;
    editsForRecords(topic: string, name: string): string[];
    encodedTable(topic?: number | null): Uint8Array | undefined;
    explain(language: Language, meanings: number): LegendEntry[];
    families(): EditableFamilies;
    figure(language: Language, picture: string): string;
    followChange(previous: View, field?: string | null): void;
    forgetBefore(): void;
    formatFor(topic: string, client: string): string | undefined;
    goal(language: Language): string | undefined;
    hit(chart: string, x: number, y: number): string | undefined;
    keyCards(language: Language): KeyCard[];
    keyLabel(id: number): string | undefined;
    keyRow(id: number): KeyRow | undefined;
    keys(query: KeyQuery): KeyWindow;
    lastChange(language: Language): string | undefined;
    listSwitch(): TagSwitch | undefined;
    mark(language: Language, pick: string): string;
    markdown(language: Language, fix: string): string;
    meanings(chart: string, options: DrawOptions): number;
    means(pick: string): Uint32Array;
    omitDefaultComparison(): void;
    pair(topic: string): Pair;
    pin(id?: number | null): string;
    previewMarkdown(language: Language, after: View, fix: string): string;
    preview(language: Language, after: View, fix: string): Sentence;
    railDetails(language: Language, controlled: string): string[];
    rearranged(order: Uint32Array | number[]): string;
    replayLabel(key: string, columns: number): string | undefined;
    report(): Report;
    reveal(ids: Uint32Array | number[]): void;
    risks(language: Language, fix: string): string[];
    rows(): Uint8Array;
    sayInPage(language: Language, client_ids?: string | null): Said;
    say(language: Language): Said;
    see(topic: string, id: number, partition: string): string;
    select(lines: Uint8Array | number[]): Uint32Array;
    sentence(language: Language, panel: string): string;
    setBefore(before: View): void;
    setLoadScale(share: number): void;
    shownReport(): Report;
    sign(key?: number | null): string;
    slotsHeight(width: number): number;
    step(chart: string, from: string | null | undefined, step: string): string | undefined;
    subject(language: Language): string;
    svg(chart: string, options: DrawOptions): string;
    table(language: Language, id: string, from: number, to: number, client_ids?: string | null): SortableTable | undefined;
    tagTarget(language: Language): TagTarget;
    topicCard(language: Language): TopicCard;
    topicLabel(language: Language, name: string): string;
    topicPattern(): string | undefined;
    usualValues(language: Language, field: string): string[];
    valueName(language: Language, field: string, value: string): string;
    ways(language: Language, after: View): Way[];
    why(language: Language, draft: string, key?: number | null, key_columns?: number | null, selection?: string | null): SaidWhy | undefined;
    widerSentence(language: Language, client_ids: string | null | undefined, columns: number): Sentence;
    readonly chartsCommand: boolean;
    readonly leastHotSalt: number | undefined;
    readonly maxSaltBuckets: number;
}

export function __wbg_reset_state(): void;

export function chartHeight(chart: string, width: number): number;

export function choices(): Choices;

export function commonClients(): string[];

export function hasEscapedFormulas(csv: Uint8Array | number[]): boolean;

export function headLength(): number;

export function joinKeys(first: Uint8Array | number[], second: Uint8Array | number[]): Uint8Array;

export function qrCode(text: string): Uint8Array;

export function secondTopic(): string;

export function splitList(text: string): SplitList | undefined;

export function start(): void;

export function toMdx(html: string): string;

export function unescapeFormulas(csv: Uint8Array | number[]): Uint8Array;

export function withoutImported(text: string): string;

export interface Against {
    client: string;
    format: string;
    partitions: number;
    explained: number;
    lanes: number;
    flows: Flow[];
}

export interface Agreement {
    keys: number;
    classes: string[][];
    elsewhere: (number | null)[];
}

export interface AlignmentReport {
    keys: number;
    undecided: number;
    expected: number | null;
    keysTogether: number;
    keysApart: number;
    shareKeys: number | null;
    shareWeight: number | null;
    chance: number | null;
    chanceOf: [number, number];
    rows: CellRow[];
    more: number;
    group: number;
    byCount: CountRow[];
    allLineUp: number[];
}

export interface Answer {
    id: AnswerId;
    tone: Tone;
    reason: Reason | null;
}

export interface AssignorName {
    id: string;
    title: string;
    short: string;
}

export interface Band {
    low: number;
    mean: number;
    high: number;
}

export interface Candidate {
    client: string;
    format: string;
    partitions: number;
    explained: number;
    share: number | null;
    certain: boolean;
    asOther: boolean;
    alike: string[];
    from: Moment | null;
    to: Moment | null;
}

export interface Cause {
    missing: MissRate;
    share: number;
    kind: CauseKind;
    values: string[];
}

export interface CellRow {
    a: number;
    b: number;
    keys: number;
    weight: number;
    share: number | null;
}

export interface ChangeReport {
    of: TopicId;
    keepsRemainders: boolean;
    held: Report;
    curve: CurveRow[];
}

export interface Check {
    rule: RuleKind;
    outcome: OutcomeKind;
}

export interface ChoiceRow {
    key: string[];
    salt: number;
    salted: SaltScope;
    now: UsedBy;
    keys: number;
    ratioA: number | null;
    ratioB: number | null;
    busiestA: number | null;
    busiestB: number | null;
    a: Skew;
    b: Skew;
}

export interface Choices {
    panels: string[];
    langs: string[];
    themes: string[];
    measures: string[];
    joins: string[];
    formats: string[];
    schemaFormats: string[];
    workloads: string[];
    redisClients: Named[];
    redisServers: Named[];
    newestRedis: string;
    presets: PresetChoice[];
    maxPartitions: number;
    maxTopics: number;
    maxMasters: number;
    maxMembers: number;
    maxSteps: number;
    maxMorePatterns: number;
    minSlots: number;
    maxSalt: number;
    maxLinkRows: number;
    maxLinkText: number;
}

export interface ClientFact {
    label: string;
    code: string | null;
    text: string;
}

export interface ClientFacts {
    title: string;
    facts: ClientFact[];
}

export interface ClientName {
    id: string;
    client: string;
    chosen: string;
    title: string;
    className: string;
    runBy: string[];
}

export interface ClientPair {
    matching: number | null;
    lines: [number, number][];
}

export interface ClientPairs {
    clients: [string[], string[]];
    keys: number;
    cells: ClientPair[][];
}

export interface ClientRow {
    row: string;
    a: number | null;
    b: number | null;
    way: PlacementKind;
}

export interface CommandReport {
    text: string;
    standard: boolean;
    node: number | null;
    client: string;
    server: string;
    rows: CommandRow[];
    more: number;
    pipeline: ClientOutcome;
    pipelineError: string;
    mended: string | null;
}

export interface CommandRow {
    line: number;
    words: Word[];
    moreWords: number;
    keys: number;
    slots: number[];
    asked: number | null;
    reason: string;
    text: string;
    slot: number | null;
    master: number | null;
    blamed: Word[];
    script: boolean;
    undeclared?: Word;
    lookup: boolean;
    availableOn: string[];
    outcome: ClientOutcome;
    error: string;
    otherSlot: Word | null;
}

export interface Companion {
    panel: string;
    chart: string;
    caption: string;
    remark: string;
    isHot: boolean;
    tags: TagSwitch | undefined;
}

export interface ComparedKey {
    key: string;
    flipped: number | null;
    side: TraceSide;
}

export interface ComparedState {
    bytes: number[];
    value: number;
    flipped: number;
}

export interface ConsumersReport {
    members: number;
    present: number[];
    rows: MemberRow[];
    more: number;
    drawn: number;
    keys: number;
    keysTogether: number;
    shareKeys: number | null;
    shareWeight: number | null;
    numbers: number;
    numbersTogether: number;
    idle: number;
    partitions: number;
    partitionsEach: [number, number];
    split: [string, string] | null;
    fairShare: number;
    maxOverMean: number | null;
    busiest: number | null;
    busiestShare: number | null;
    hotKey: string | null;
    hotKeyShare: number | null;
    moves: MoveRow[];
    moved: number;
    orphaned: number;
    revoked: number;
    strip: StripRow[];
}

export interface CountChoice {
    count: number;
    busiestShare: number;
}

export interface CountRow {
    count: number;
    keys: number;
    shareKeys: number | null;
    shareWeight: number | null;
    chance: number | null;
}

export interface Course {
    from: number;
    step: number;
    slices: Slice[];
}

export interface Coverage {
    partitions: number;
    leastCount: number;
    count: number | null;
    cap: number | null;
    topKey: string | null;
    topPartition: number;
    topShare: number;
    records: number;
}

export interface CurveRow {
    count: number;
    movedKeys: number | null;
    movedWeight: number | null;
    maxOverMean: number | null;
    together: number | null;
}

export interface DescribedRow {
    name: string;
    isPattern: boolean;
    count: number;
    canCount: boolean;
    id: number | null;
    share: number;
    given: number | null;
    isHot: boolean;
}

export interface DescribedRows {
    rows: DescribedRow[];
    isWhole: boolean;
    suggestion: string | null;
}

export interface Diagnosis {
    sources: [string, string][];
    groups: string[];
    group: string;
    topic: string;
    topics: ObservedTopic[];
    members: number | null;
    idle: number | null;
    interval: number | null;
    assignors: string[];
    masters: ObservedMaster[];
    findings: Finding[];
    checks: Check[];
    shown: boolean;
    switchable: boolean;
    hasKeys: boolean;
    whatIf: [string, string] | null;
}

export interface DifferenceRow {
    bytes: number;
    keys: number;
    xor: number;
    kept: number;
}

export interface DrawOptions {
    width: number;
    height: number;
    ratio: number;
    bitmap?: number;
    dark: boolean;
    forced?: number[];
    labels: string;
    hover?: string;
    pin?: string;
    focus?: string;
    gone: number;
    time?: number;
    goal?: number;
    goalLabel?: string;
    draft?: string;
    explained?: number;
    traceless?: boolean;
    lastChange?: boolean;
    captioned?: boolean;
    clientIds?: string;
}

export interface Drawn {
    meanings: number;
    hasEarlier: boolean;
}

export interface EditableFamily {
    parts: FamilyPart[];
    keys: number;
    addsTag: boolean;
    note: FamilyNote | null;
    noTag: string | null;
}

export interface EditedRows {
    fields: string;
    keys: Uint8Array | null;
    issue: string;
}

export interface Event {
    step: number;
    kind: EventKind;
    key: string | null;
    partition: number | null;
    consumer: number | null;
    value: number | null;
    turn: number | null;
    outcome: EventOutcome | null;
}

export interface Evidence {
    a: Found | null;
    b: Found | null;
    join: JoinSeen | null;
    verdict: Verdict | null;
    causes: Cause[];
    leading?: TopicId;
    repair?: Repair;
}

export interface FamilyChoice {
    name: string;
    example: string;
    groups: number;
    busiestMaster: number | null;
    isChosen: boolean;
    value: string;
}

export interface FamilyPart {
    separator: string;
    text: string;
    pattern: string;
    isTagged: boolean;
    isVariable: boolean;
    value: string | null;
}

export interface FamilyPattern {
    old: string;
    new: string;
    keys: number;
    row: number | null;
}

export interface FamilyRow {
    template: string;
    keys: number;
    groups: number;
    state: string;
    parts: FamilyPart[];
    others: string[];
    choices: FamilyChoice[];
    group: KeyGroup | null;
}

export interface Finding {
    id: FindingKind;
    panel: FindingPanel;
    tone: Tone;
    confidence: Confidence;
    topic: string | null;
}

export interface Fix {
    id: FixKind;
    side: string;
    partitions: number | null;
    client: string | null;
    format: string | null;
    assignor: string | null;
    library: string | null;
    command: string;
    leaves: CheckKind[];
    rank: number;
    edits: [string, string][];
    requires: Requirement[];
    risks: Risk[];
    reversible: boolean;
    worsens: Regression[];
    breaks: string[];
    outcome: Outcome | null;
}

export interface Flow {
    seen: number;
    computed: number;
    records: number;
}

export interface Follower {
    id: TopicId;
    name: string;
    client: string;
    partitions: number;
}

export interface Found {
    observed: number;
    keys: number;
    noKey: number;
    candidates: Candidate[];
    unexplained: number;
    misfits: Misfit[];
    fitting: number;
    places: KeySeen[];
    tried: number;
    byChance: number;
    moreKeys: number;
    together: number | null;
    against: Against[];
    course: Course | null;
    telling: Telling | null;
    coverage: Coverage;
}

export interface GroupMember {
    id: number;
    label: string;
    slot: number;
    slotToday: number;
}

export interface HashState {
    step: HashStep;
    number: number;
    bytes: number[];
    word: number;
    value: number;
    compared: ComparedState | null;
}

export interface HashTrace {
    input: KeyExcerpt;
    states: HashState[];
    quotient: number | null;
    compared: ComparedKey | null;
}

export interface HeavyKey {
    id: number;
    key: string;
    share: number | null;
    partition: number | null;
    weight: number;
    expected: number | null;
}

export interface HotTag {
    tag: string;
    slot: number;
    master: number | null;
    keys: number;
    share: number | null;
}

export interface IdReport {
    count: number;
    patterns: [string, string];
    keys: number;
}

export interface Issue {
    field: string;
    code: string;
    given: string;
    kept: string;
    count: number;
    lines: number[];
}

export interface JoinSeen {
    keys: number;
    apart: number;
}

export interface KeyCandidate {
    column: string;
    isKey: boolean;
    distinct: number;
    isUnique: boolean;
    isId: boolean;
    isIncomplete: boolean;
    isHot: boolean | null;
    load: TopicLoad;
}

export interface KeyCard {
    sign: string;
    result: string;
    note: string;
}

export interface KeyExcerpt {
    bytes: number[];
    text: string;
    length: number;
}

export interface KeyGroup {
    name: string;
    keys: number;
    slot: number | null;
    members: GroupMember[];
}

export interface KeyPart {
    id: string;
    separator: string;
    text: string;
    isTagged: boolean;
}

export interface KeyQuery {
    text: string;
    selection: string;
    first: number[];
    from: number;
    to: number;
    columns: number;
    locate?: number;
}

export interface KeyRow {
    id: number;
    key: string | null;
    keyB: string | null;
    weight: number;
    share: number | null;
    a: number | null;
    b: number | null;
    wayA: PlacementKind;
    wayB: PlacementKind;
    memberA: number | null;
    memberB: number | null;
    linesUp: boolean | null;
    hue: number | null;
}

export interface KeySeen {
    id: number;
    partition: number;
}

export interface KeyWindow {
    rows: ListedKey[];
    length: number;
    keys: number;
    known: number | null;
    located: number | null;
    heaviest: number;
    isWeighted: boolean;
    nameColumns: number;
    draft: ListedKey | null;
    fitsFormats: boolean;
}

export interface Keys {
    rows: KeyRow[];
    more: number;
    byRow: boolean;
    distinct: number;
    leftOut: number;
    weight: number;
    noKeyWeight: number;
    counted: boolean;
}

export interface LagPhase {
    until: number;
    settings: string;
}

export interface LagReport {
    phases: LagPhase[];
    bySecond: number[];
    byPartition: number[];
    busiestRate: number;
    growth: number;
    drainSeconds: number | null;
    lastChange: number;
}

export interface LegendEntry {
    swatch: string;
    text: string;
}

export interface Light {
    id: CheckKind;
    on: boolean;
    needed: boolean;
}

export interface ListedKey {
    row: KeyRow;
    labels: (string | null)[];
    matches: (string | null)[];
    slots: number[];
    seen: (number | null)[];
}

export interface LoadReport {
    a: TopicLoad;
    b: TopicLoad;
    more: number;
    hotter: TopicId | null;
    of: 'a' | 'b';
    choices: ChoiceRow[];
    countChoice?: CountChoice;
    candidates?: KeyCandidate[];
    withholdsSalt?: boolean;
}

export interface Lookup {
    id: number | null;
    key: string | null;
    keyB: string | null;
    a: number | null;
    b: number | null;
    consumerA: number | null;
    consumerB: number | null;
    value: number | null;
    found: number | null;
    hit: boolean;
    cause: MissCause | null;
    isPinned: boolean;
}

export interface Mapping {
    form: string;
    bands: number;
    pairs: number;
    covers: number;
}

export interface MasterRow {
    master: number;
    address: string;
    ranges: [number, number][];
    slots: number;
    keys: number;
    share: number | null;
    weight: number;
}

export interface MemberRow {
    member: number;
    a: number[];
    b: number[];
    partitions: number;
    weight: number;
    share: number | null;
    together: number;
    parted: number;
    key: string | null;
    keyShare: number | null;
}

export interface Metrics {
    matches: number | null;
    skipped: number | null;
    busiest: [number | null, number | null];
    split: number;
    idle: number;
    busiestConsumer: number | null;
}

export interface Misfit {
    key: string;
    partition: number;
    records: number;
    time: number | null;
    expected: (number | null)[];
}

export interface MissShare {
    consumer: number;
    partition: number;
    global: number;
}

export interface Moment {
    time: number | null;
    offsets: PartitionOffset[];
}

export interface MoveRow {
    topic: TopicId;
    partition: number;
    from: number | null;
    to: number | null;
}

export interface Named {
    id: string;
    name: string;
}

export interface NoKey {
    weight: number;
    way: PlacementKind;
    partition: number | null;
}

export interface Note {
    id: string;
    title: string;
    body: Block[];
}

export interface ObservedMaster {
    address: string;
    keys: number | null;
    slots: number | null;
}

export interface ObservedTopic {
    name: string;
    partitions: number | null;
    records: (number | null)[];
    recent: (number | null)[];
    retained: (number | null)[];
    bytes: (number | null)[];
    lag: (number | null)[];
    lagBefore: (number | null)[];
    consumers: (number | null)[];
    skew: number | null;
}

export interface ObstacleRow {
    kind: ObstacleKind;
    command: string;
    patterns: string[];
    count: number;
}

export interface Origins {
    observed: string[];
    assumed: string[];
}

export interface Outcome {
    before: Metrics;
    after: Metrics;
}

export interface Outcome {
    count: number;
    consumers: number;
    share: number;
    utilization: number | null;
    oneFewerShare: number | null;
    oneMoreShare: number;
    movedKeys: number;
    keys: number;
}

export interface OverallSummary {
    maxOverMean: number | null;
    busiest: number | null;
    busiestShare: number | null;
    busiestKey: string | null;
    busiestKeyShare: number | null;
    gini: number | null;
    deviation: number | null;
    verdict: SkewKind | null;
}

export interface ParsedLine {
    kind: 'key' | 'pattern' | 'invalid';
    name: string;
    key: string | null;
    isCommand: boolean;
    isId: boolean;
    share: number | null;
    like: string | null;
    issue: string;
    hasInvalidWeight: boolean;
}

export interface PartitionOffset {
    partition: number;
    offset: number;
}

export interface PartitionRow {
    partition: number;
    keys: number;
    weight: number;
    share: number | null;
    expected: number | null;
}

export interface PlanOption {
    id: OptionKind;
    key: string[];
    salt: number;
    count: number;
    consumers: number;
    share: number;
    enough: boolean;
}

export interface PlanReport {
    of: 'a' | 'b';
    rate: number | null;
    capacity: number | null;
    capacityShare: number | null;
    minConsumers: number | null;
    stableKeys: boolean;
    byCount: PlanRow[];
    floor: number;
    heaviestKey: string | null;
    heaviestShare: number;
    spreadShare: number;
    limit: number;
    action: PlanAction;
    reason: PlanReason;
    recommended: Outcome;
    current: Outcome | null;
    selected: Outcome | null;
    ifStable: Outcome | null;
    followers: Follower[];
    options: PlanOption[];
    lag: LagReport | null;
}

export interface PlanRow {
    count: number;
    busiestPartitionShare: number;
    busiestConsumerShare: number;
    totalPartitionShare: number;
    totalConsumerShare: number;
    otherKeys: Band;
}

export interface PresetChoice {
    id: string;
    link: string;
    source: string | null;
}

export interface ReadOrder {
    rollout: Rollout;
    versions: [number, number, number];
    turns: [number, number, number];
    isStale: boolean;
}

export interface RecordingReport {
    runs: Runs;
    obstacles: ObstacleRow[];
}

export interface RecordsReport {
    story: Story;
    step: number;
    steps: number;
    place: string;
    events: Event[];
    acceptsKey: boolean;
    rejectedKey: string | null;
    lookup: Store;
    missShare: MissShare | null;
    lookups: Lookup[];
    of: 'a' | 'b';
    counts: [number, number];
    resize: Resize | null;
}

export interface RedisKey {
    before: string;
    hashed: string;
    after: string;
    slot: number;
    master: number | null;
}

export interface RedisReport {
    mode: KeyMode;
    pairs: number;
    together: number;
    togetherPlain: number;
    togetherTagged: number;
    sameMasterOnly: number;
    never: boolean;
    xor: number | null;
    fix: string | null;
    rows: RedisRow[];
    more: number;
    drawn: number;
    spoken: RedisRow | null;
    differences: DifferenceRow[];
    masters: MasterRow[];
    slots: SlotRow[];
    tags: TagRow[];
    slotsUsed: number;
    hotTags: HotTag[];
    command: CommandReport;
    tagging?: TaggingReport;
    recording?: RecordingReport;
}

export interface RedisRow {
    id: number;
    key: string;
    keys: RedisKey[];
    otherSlots: number[];
    otherKeys: string[];
    otherMaster: number | null;
    together: boolean;
    oneMaster: boolean;
}

export interface Repair {
    topic: TopicId;
    keys: number;
    steps: RepairStep[];
}

export interface Report {
    link: string;
    linkComplete: boolean;
    issues: Issue[];
    settings: Settings;
    missing: Setting[];
    unconfirmed?: Setting[];
    origins?: Origins;
    topics: TopicRow[];
    keys: Keys;
    answer: Answer;
    verdict: Verdict;
    panelFixes: Fix[];
    mapping: Mapping;
    alignment: AlignmentReport;
    clientPairs?: ClientPairs;
    load: LoadReport;
    consumers: ConsumersReport;
    change: ChangeReport | null;
    plan?: PlanReport;
    records?: RecordsReport;
    trace: TraceReport | null;
    yours?: YourKey;
    agreement: Agreement;
    redis: RedisReport;
    evidence: Evidence;
    observed?: Diagnosis;
    assumedRates?: string[];
    pending?: string[];
}

export interface Resize {
    rollout: Rollout;
    key: string;
    partitions: [number, number];
    backlog: number;
    lag: number[];
    isObserved: boolean;
    orders: ReadOrder[];
    drainSeconds: number | null;
    catchUpSeconds: number | null;
    isOverloaded: boolean;
}

export interface RowEdit {
    kind: 'add' | 'rename' | 'remove' | 'share' | 'slide' | 'count';
    row?: number;
    text?: string;
    value?: number | null;
}

export interface Said {
    sentence: Sentence;
    assumed: Text;
    assumedFields: string[];
    verdict: SaidVerdict;
    issues: SaidIssue[];
    topics: SaidTopic[];
    charts: SaidChart[];
    legend: LegendEntry[];
    measures: SaidMeasure[];
    tables: string[];
    notes: Note[];
}

export interface SaidCaption {
    yours: Text;
    yourSign: string;
    line: Text;
    sign: string;
    chart: SaidChart | null;
    legend: LegendEntry[];
    needsLegend: boolean;
}

export interface SaidChart {
    id: string;
    title: string | null;
    label: string;
}

export interface SaidColumn {
    id: string;
    head: string;
    badge: string | null;
    group: string | null;
    isNumber: boolean;
}

export interface SaidFix {
    id: string;
    title: string;
    command: string;
    isLine: boolean;
    not: string;
    set: [string, string][];
    rank: number;
    precondition?: string;
    withheld?: string;
}

export interface SaidGroup {
    title: string;
    language: string;
    options: SaidOption[];
}

export interface SaidIssue {
    field: string;
    text: string;
}

export interface SaidLight {
    id: string;
    state: string;
    label: string;
    value: string;
    reason: string;
}

export interface SaidMeasure {
    id: string;
    label: string;
    values: string[];
}

export interface SaidNext {
    panel: string;
    text: string;
}

export interface SaidOption {
    id: string;
    text: string;
}

export interface SaidReading {
    line: Text;
    question: SaidGroup | null;
}

export interface SaidRow {
    pick: string | null;
    mark: string;
    cells: Text[];
}

export interface SaidTable {
    id: string;
    caption: Text;
    columns: SaidColumn[];
    rows: SaidRow[];
    more: string;
}

export interface SaidTopic {
    client: string;
    row: string;
    hash: string;
    reduction: string;
    format: string;
    line: string;
}

export interface SaidVerdict {
    id: AnswerId;
    tone: Tone;
    lights: SaidLight[];
    fixes: SaidFix[];
    heading: string;
    advice: string | null;
    next: SaidNext[];
}

export interface SaidWhy {
    key: number | null;
    tone: string;
    branches: WhyBranch[];
}

export interface Sentence {
    counts: Text;
    lead: Text;
    rest: Text;
}

export interface Settings {
    a: TopicSettings;
    b: TopicSettings;
    topics: number;
    isOwn: boolean;
    assumed: Setting[];
    exampleKeys: boolean;
    literalKeys: boolean;
    columns: string[];
    candidates?: string[];
    workload: string;
    events: number;
    seed: number;
    zipf: number;
    uniformKeys: number;
    join: Join;
    assignor: string;
    steps: string;
    step: number;
    masters: number;
    layout: string;
    tags: boolean;
    patternA: string;
    patternB: string;
    slots: [number, number];
    morePatterns: string;
    panel: Panel;
    by: Measure;
    lang: string | null;
    theme: string;
    pin: number | null;
}

export interface ShareBar {
    label: Text;
    share: number;
    text: string;
    linesUp: boolean;
}

export interface Skew {
    ratio: number | null;
    busiest: number | null;
}

export interface Slice {
    records: number;
    explained: number[];
}

export interface SlotKey {
    key: string;
    before: KeyExcerpt;
    hashed: KeyExcerpt;
    after: KeyExcerpt;
    slot: number;
    master: number | null;
}

export interface SlotRow {
    slot: number;
    master: number | null;
    keys: number;
    share: number | null;
    key: string;
}

export interface SlotTrace {
    traced: SlotKey;
    states: HashState[];
    compared: SlotKey | null;
}

export interface SortableTable {
    table: SaidTable;
    values: (number | null)[][];
}

export interface SplitList {
    describing: string[];
    rest: string;
}

export interface StripRow {
    assignor: string;
    keys: (number | null)[];
    traffic: (number | null)[];
    busiest: (number | null)[];
    idle: number[];
}

export interface TagRow {
    id: TagOption;
    example: string;
    together: number;
    slots: number;
    busiestSlot: number | null;
    busiestMaster: number | null;
}

export interface TagSwitch {
    field: string;
    position: SwitchPosition;
    next: string | null;
}

export interface TagTarget {
    ofList: TagSwitch;
    typedTags: number;
    isCommand: boolean;
    tagged: string | null;
    untagged: string | null;
    note: string;
    transaction: string | null;
    mayHaveIds: boolean;
}

export interface TaggingReport {
    isOn: boolean;
    part: string;
    preselected: string;
    parts: KeyPart[];
    renamed: number;
    renamesUnlisted?: boolean;
    withoutPart: number;
    collisions: number;
    groups: number;
    split: number;
    rows: KeyGroup[];
    families: FamilyRow[];
    moreFamilies: number;
    patterns: FamilyPattern[];
    morePatterns: number;
    ids?: IdReport;
}

export interface Telling {
    key: string;
    isThere: boolean;
    places: TellingPlace[];
}

export interface TellingPlace {
    partition: number;
    clients: string[];
}

export interface TopicCard {
    matching: string;
    cause: string;
    isCoPartitioned: boolean | null;
}

export interface TopicLoad {
    rows: PartitionRow[];
    more: number;
    fairShare: number;
    maxOverMean: number | null;
    busiest: number | null;
    busiestShare: number | null;
    busiestKey: string | null;
    busiestKeyShare: number | null;
    idle: number;
    gini: number | null;
    deviation: number | null;
    deviationByChance: number | null;
    verdict: SkewKind | null;
    heaviest: HeavyKey[];
    randomWeight: number;
    randomEach: number;
    noKey: NoKey;
    keys: number;
    overall: OverallSummary;
}

export interface TopicRow {
    id: TopicId;
    name: string;
    partitions: number;
    client: string;
    format: string;
    schema: number;
    class: number;
    differs: CheckKind[];
}

export interface TopicSettings {
    name: string;
    partitions: number;
    shards: string;
    client: string;
    format: string;
    schema: number;
    pattern: string;
    nullShare: number;
    key: string[];
    salt: number;
    salted: string;
}

export interface TraceReport {
    id: number;
    key: string;
    keyB: string | null;
    a: TraceSide;
    b: TraceSide;
    partsAt: Divergence | null;
    clients: ClientRow[];
    view?: TraceView;
    slot?: SlotTrace;
}

export interface TraceSide {
    bytes: string | null;
    length: number;
    hex: string;
    unsigned: number | null;
    signed: number | null;
    dividend: number | null;
    divisor: number | null;
    remainder: number | null;
    partition: number | null;
    way: PlacementKind;
    member: number | null;
    hashing?: HashTrace;
}

export interface Verdict {
    id: VerdictKind;
    lights: Light[];
    fixes: Fix[];
}

export interface Way {
    fix: SaidFix;
    result: string;
    risks: string[];
    isCostly: boolean;
}

export interface WhyBranch {
    keys: Text[];
    function: string;
    hash: string;
    ends: WhyEnd[];
}

export interface WhyEnd {
    topic: string;
    step: string;
    unit: string;
    result: string;
}

export interface Word {
    before: string;
    hashed: string;
    after: string;
    slot: number | null;
    master: number | null;
    blamed: boolean;
}

export interface YourKey {
    key: string;
    a: number | null;
    b: number | null;
    matches: boolean | null;
    consumerA: number | null;
    consumerB: number | null;
    sameConsumer: boolean | null;
    resized: number | null;
    moves: boolean | null;
    slotA: number | null;
    slotB: number | null;
    sameSlot: boolean | null;
}

export type AnswerId = "no-keys" | "missing-value" | "assumed-value" | "missing-data" | "partial-sample" | "placed" | "not-computed" | "not-joined" | "not-needed" | "aligned" | "parted-consumers" | "aligned-by-luck" | "key-differs" | "bytes-differ" | "hash-differs" | "topics-differ" | "undecided" | "too-few-keys" | "drawn-load" | "small-sample" | "one-partition-sample" | "pairs-together" | "hot-member" | "even-partitions" | "uneven-partitions" | "pairs-shared" | "members-share" | "keys-stay" | "keys-move" | "keep-count" | "increase-count" | "create-topic" | "no-count" | "even-spread" | "no-lag" | "lag-drains" | "lag-stays" | "lag-grows" | "no-model" | "written-alike" | "written-apart" | "identified" | "split-keys" | "mixed-keys" | "earlier-count" | "no-rule" | "nothing-seen" | "one-slot" | "answered" | "undeclared-key" | "refused" | "lookups-hit" | "lookups-hit-by-luck" | "lookups-miss" | "order-kept" | "order-by-luck" | "stale-value" | "no-growth" | "count-differs" | "count-unknown" | "counts-equal" | "internal-topic" | "changelog-count" | "rebalancing" | "no-consumers" | "manual-assignment" | "unassigned" | "share-group" | "stuck" | "still-offset" | "open-transaction" | "never-committed" | "lag-of-one" | "expired" | "several-writers" | "sampled-client" | "hot-key" | "null-keys" | "empty-keys" | "few-keys" | "many-keys" | "compacted-sample" | "sticky-batches" | "hot-partition" | "one-partition" | "alternating" | "empty-partitions" | "starved-partitions" | "added-later" | "uneven-batches" | "few-records" | "partial-table" | "single-partition" | "start-offsets" | "even-load" | "mild-skew" | "idle-members" | "idle-by-assignor" | "range-limit" | "unbalanced" | "no-assignment" | "balance-undecided" | "even-members" | "slow-consumer" | "hot-lag" | "uneven-share" | "group-behind" | "catching-up" | "lag-undecided" | "keeps-up" | "partition-lag" | "little-lag" | "silent-join" | "pairs-parted" | "healthy-unless-joined" | "ignores-keys" | "partitioner" | "consumer-config" | "config" | "one-topic" | "no-counts-equal" | "some-counts-equal" | "master-down" | "slots-uncovered" | "open-slots" | "empty-master" | "failed-node" | "slots-repaired" | "cluster-ok" | "crossslot" | "command-failed" | "moved" | "ask" | "tryagain" | "clusterdown" | "non-local-key" | "other-database" | "piped-keys" | "redirect-loop" | "nodes-disagree" | "big-key" | "no-big-key" | "hot-redis-key" | "no-hot-key" | "hot-tag" | "little-traffic" | "big-tag" | "no-big-tag" | "hot-slot" | "even-slots" | "little-data" | "uneven-masters" | "uneven-slots" | "uneven-keys" | "uneven-memory" | "uneven-traffic" | "full-master" | "even-masters" | "layout" | "rejected-commands" | "none-rejected" | "rebalance-plan" | "no-rebalance" | "healthy" | "needs-keys" | "needs-counts" | "needs-group" | "needs-redis";

export type Block = { text: Text } | { list: Text[] } | { code: string } | { bars: ShareBar[] };

export type CauseKind = "client" | "format" | "count";

export type CheckKind = "key" | "count" | "partitioner" | "consumers";

export type ClientOutcome = "" | "whole" | "split" | "refused" | "passed" | "unknown";

export type Confidence = "certain" | "likely" | "possible";

export type Divergence = "bytes" | "hash" | "sign" | "divisor" | "member";

export type EditableFamilies = EditableFamily[];

export type EventKind = "value" | "lookup" | "backlog" | "resize" | "send" | "read";

export type EventOutcome = "hit" | "luck" | "miss" | "stale" | "newest";

export type FamilyNote = "guess" | "asks" | "unlinked";

export type FindingKind = "count-differs" | "count-unknown" | "counts-equal" | "internal-topic" | "changelog-count" | "rebalancing" | "no-consumers" | "manual-assignment" | "unassigned" | "share-group" | "stuck" | "still-offset" | "open-transaction" | "never-committed" | "lag-of-one" | "expired" | "several-writers" | "sampled-client" | "hot-key" | "null-keys" | "empty-keys" | "few-keys" | "many-keys" | "compacted-sample" | "sticky-batches" | "hot-partition" | "one-partition" | "alternating" | "empty-partitions" | "starved-partitions" | "added-later" | "uneven-batches" | "few-records" | "partial-table" | "single-partition" | "start-offsets" | "even-load" | "mild-skew" | "idle-members" | "idle-by-assignor" | "range-limit" | "unbalanced" | "no-assignment" | "balance-undecided" | "even-members" | "slow-consumer" | "hot-lag" | "uneven-share" | "group-behind" | "catching-up" | "lag-undecided" | "keeps-up" | "partition-lag" | "little-lag" | "silent-join" | "pairs-parted" | "healthy-unless-joined" | "ignores-keys" | "partitioner" | "consumer-config" | "config" | "one-topic" | "no-counts-equal" | "some-counts-equal" | "master-down" | "slots-uncovered" | "open-slots" | "empty-master" | "failed-node" | "slots-repaired" | "cluster-ok" | "crossslot" | "command-failed" | "moved" | "ask" | "tryagain" | "clusterdown" | "non-local-key" | "other-database" | "piped-keys" | "redirect-loop" | "nodes-disagree" | "big-key" | "no-big-key" | "hot-redis-key" | "no-hot-key" | "hot-tag" | "little-traffic" | "big-tag" | "no-big-tag" | "hot-slot" | "even-slots" | "little-data" | "uneven-masters" | "uneven-slots" | "uneven-keys" | "uneven-memory" | "uneven-traffic" | "full-master" | "even-masters" | "layout" | "rejected-commands" | "none-rejected" | "rebalance-plan" | "no-rebalance" | "healthy" | "needs-keys" | "needs-counts" | "needs-group" | "needs-redis";

export type FindingPanel = "mapping" | "producer" | "load" | "consumers" | "redis";

export type FixKind = "repartition" | "assignor" | "bullmq" | "tags" | "split" | "client" | "both-clients" | "ascii" | "format" | "column" | "key" | "salt" | "new-topic" | "more-partitions" | "rollout" | "create-topic" | "salt-all" | "consumers" | "dedicated" | "argv";

export type HashStep = "seed" | "block" | "tail" | "byte" | "hash" | "sign" | "slot";

export type Join = "keyed" | "global" | "foreign-key" | "none";

export type KeyMode = "patterns" | "ids" | "mixed" | "literal";

export type Lang = "en" | "id";

export type Measure = "traffic" | "keys";

export type MissCause = "null-key" | "key" | "salt" | "bytes" | "partitioner" | "count" | "assignor";

export type MissRate = "none" | "beyond-ascii" | "some" | "third" | "half" | "two-thirds" | "chance" | "most" | "all";

export type ObstacleKind = "cross-slot" | "unsplit" | "built-key" | "rejected" | "database" | "undeclared" | "arguments" | "empty" | "sort" | "no-cluster" | "no-transactions" | "sort-version" | "socket" | "unlogged" | "unknown" | "shared-master" | "built-name" | "no-cluster-loaded";

export type OptionKind = "key" | "salt" | "salt-all" | "dedicated" | "consumers";

export type OutcomeKind = "problem" | "risk" | "undecided" | "clear";

export type Panel = "mapping" | "producer" | "alignment" | "load" | "consumers" | "change" | "trace" | "redis" | "plan" | "lag" | "records";

export type Piece = string | { key: string; on: boolean } | { none: string } | { before: string; hashed: string; after: string; blamed: boolean } | { count: string; text: string } | { choose: string; text: string } | { way: string; text: string; title: string } | { topic: TopicId; text: string } | { on: string } | { code: string } | { link: string; text: string } | { set: [string, string][]; text: string; title: string };

export type PlacementKind = "at" | "random" | "sticky" | "round-robin" | "refused" | "not-text" | "not-computed" | "left-out";

export type PlanAction = "no-count" | "keep-count" | "increase-count" | "create-topic";

export type PlanReason = "best" | "lucky" | "expected" | "headroom" | "joined" | "small-gain" | "small-sample" | "even-spread" | "share-group";

export type Reading = "patterns" | "literal" | "auto";

export type Reason = "assumed-count" | "missing-keys" | "damaged-keys" | "over-capacity" | "not-co-partitioned" | "null-keys" | "observed-break" | "colliding-name" | "recorded-commands" | "cross-slot-traffic" | "topics-differ" | "chosen-tag" | "split-groups" | "guessed-groups" | "other-group" | "assumed-order" | "not-needed" | "not-replayed" | "salted-lookup" | "skipped-keys" | "rejected-rows" | "keyed-by-time" | "mostly-keyless" | "uneven-partitions" | "uneven-consumers" | "doubled-partitions" | "skipped-partitions" | "unchecked-topic" | "uncounted-records" | "by-chance" | "salted-join" | "unordered-table" | "unshared-keys" | "split-elsewhere" | "missing-assignor" | "other-default" | "observed-problem" | "assumed-group" | "no-headroom" | "spare-consumers" | "one-topic" | "other-hot-keys" | "no-timeout" | "unproven-script" | "one-slot-for-all-ids" | "higher-count" | "assumed-value" | "step";

export type Regression = "key" | "matches" | "skipped" | "load-a" | "load-b" | "consumers" | "idle" | "consumer-load" | "master";

export type RepairStep = "correct-producer" | "tombstone" | "resend-value" | "resend-events";

export type Requirement = "drained" | "joined-count" | "both-clients" | "ksql-stream" | "assigner" | "library" | "version" | "murmur-gem" | "cockroachdb" | "fluentd" | "materialize" | "spring-cloud-stream" | "watermill" | "bullmq";

export type Risk = "irreversible" | "offset-reset" | "old-records" | "moved-keys" | "streams-state" | "topic-config" | "empty-topic" | "internal-topic" | "every-producer" | "deserializers" | "leaves-murmur2" | "ascii-only" | "new-stream" | "key-order" | "salt-order" | "salt-join" | "null-keys" | "rolling-restart" | "full-restart" | "broker-assignor" | "share-group" | "renamed-keys" | "kept-key" | "renamed-value" | "omitted-values" | "changed-script" | "one-slot" | "script" | "not-atomic" | "not-measured" | "other-topics";

export type Rollout = "now" | "drain" | "new-topic";

export type RuleKind = "join-error" | "internal-topic" | "group-state" | "stuck" | "commits" | "producers" | "sampled-keys" | "load" | "idle" | "balance" | "lag-trend" | "lag" | "streams-join" | "co-location" | "config" | "counts" | "cluster-state" | "redis-errors" | "redis-keys" | "redis-tags" | "redis-slots" | "redis-masters" | "redis-follow-ups";

export type Runs = "yes" | "unknown" | "no";

export type SaltScope = "all" | "hot";

export type Setting = string;

export type SkewKind = "even" | "too-few-keys" | "hot-key" | "hot-partition";

export type Store = "consumer" | "partition" | "global";

export type Story = "join" | "resize";

export type SwitchPosition = "off" | "half" | "on";

export type TagOption = "none" | "key" | "part" | "one";

export type Target = "key" | "count" | "partitioner" | "consumers" | "load" | "change" | "plan" | "slot";

export type Text = Piece[];

export type Theme = "auto" | "light" | "dark";

export type Tone = "random" | "on" | "luck" | "off" | "none";

export type TopicId = string;

export type TraceView = "hash" | "route" | "slot";

export type UsedBy = "" | "a" | "b" | "both";

export type VerdictKind = "not-needed" | "aligned" | "parted-consumers" | "aligned-by-luck" | "key-differs" | "count-differs" | "bytes-differ" | "hash-differs" | "topics-differ" | "undecided";
