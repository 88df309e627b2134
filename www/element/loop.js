// One loop for all that an element shows: whatever changes asks for a turn, several that ask in one frame are one, and the latest wins.

/** What a turn has to do anew, each with all that stands before it. */
export const DRAW = 1;
export const SELECT = 2;
export const PAINT = 3;
export const WORK = 4;
/** Answers that a turn is not done yet, and is taken once more after other tasks have run. */
export const AGAIN = Symbol('again');

/** The hand rests when nothing was worked out for so many milliseconds. */
const REST = 200;

export class Loop {
  #turn;
  #rested;
  /** the most that was asked for since the last turn */
  #what = 0;
  #frame = 0;
  /** the frame in which a change was answered at once */
  #answered = /** @type {CSSNumberish | null} */ (null);
  /** whether a turn is under way that takes longer than a task */
  #isWaiting = false;
  #isResuming = false;
  /** how much is on its way that will ask for a turn */
  #expected = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #rest;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #later;

  /** Whether nothing is done until `go`. */
  isStopped = true;

  /**
   * @param {(what: number) => unknown} turn may answer `AGAIN`, or a promise; what is asked for meanwhile is done after it
   * @param {() => unknown} rested what can wait until the hand rests; may answer `AGAIN` as well
   */
  constructor(turn, rested) {
    this.#turn = turn;
    this.#rested = rested;
  }

  /** Whether more was asked for than the turn that is under way knows of. */
  get isStale() {
    return this.#what > 0;
  }

  /**
   * Asks for a turn in the next frame.
   * @param {number} what
   * @param {boolean} [atOnce] answers at the end of this task; of several in one frame only the first
   */
  ask(what, atOnce = false) {
    this.#what = Math.max(this.#what, what);
    if (what === WORK) this.#forgetLater();
    if (this.isStopped || this.#isWaiting) return;
    cancelAnimationFrame(this.#frame);
    const frame = document.timeline.currentTime;
    if (atOnce && frame !== this.#answered) {
      this.#answered = frame;
      this.#frame = 0;
      queueMicrotask(() => this.#run());
    } else this.#frame = requestAnimationFrame(() => this.#run());
  }

  /** Asks for work once nothing else was asked for so many milliseconds, as while a person types. @param {number} pause */
  askLater(pause) {
    this.#forgetLater();
    this.#later = setTimeout(() => this.ask(WORK), pause);
  }

  #forgetLater() {
    clearTimeout(this.#later);
    this.#later = undefined;
  }

  /** Something is on its way that will ask for a turn: `settled` waits for it, and nothing else does. @param {Promise<unknown>} coming */
  async expect(coming) {
    this.#expected += 1;
    await coming.catch(() => {});
    this.#expected -= 1;
  }

  /** Nothing is done until `go`; what is asked for meanwhile is not forgotten. */
  stop() {
    this.isStopped = true;
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    // What waited for the hand to rest is made up for with the rest.
    if (this.#rest !== undefined) this.#what = WORK;
    clearTimeout(this.#rest);
    this.#rest = undefined;
  }

  go() {
    if (!this.isStopped) return;
    this.isStopped = false;
    this.#goOn();
  }

  #goOn() {
    if (this.#what > 0) this.ask(this.#what);
  }

  /** Runs the next slice of a long evaluation in a new task, without idling until the next frame. @param {number} what */
  #resume(what) {
    this.#what = Math.max(this.#what, what);
    if (this.#isResuming) return;
    this.#isResuming = true;
    // Unlike nested timers, a message has no minimum delay.
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      this.#isResuming = false;
      this.#run();
    };
    port2.postMessage(null);
  }

  #run() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    if (this.isStopped || this.#isWaiting || this.#what === 0) return;
    const what = this.#what;
    this.#what = 0;
    if (what === WORK) this.#awaitRest();
    const answer = this.#turn(what);
    if (answer === AGAIN) this.#resume(what);
    if (!(answer instanceof Promise)) return;
    this.#isWaiting = true;
    answer.then((end) => { if (end === AGAIN) this.#what = Math.max(this.#what, what); }).finally(() => {
      this.#isWaiting = false;
      this.#goOn();
    });
  }

  /** @param {number} [pause] */
  #awaitRest(pause = REST) {
    clearTimeout(this.#rest);
    this.#rest = setTimeout(() => {
      this.#rest = undefined;
      if (this.isStale || this.#isWaiting || this.#later !== undefined) this.#awaitRest();
      else if (this.#rested() === AGAIN) this.#awaitRest(0);
    }, pause);
  }

  get #isBusy() {
    return !this.isStopped && (this.isStale || this.#frame !== 0 || this.#isWaiting || this.#expected > 0 || this.#rest !== undefined || this.#later !== undefined);
  }

  /** Resolves once everything that was asked for is done and painted. @returns {Promise<void>} */
  async settled() {
    // What stands beside a picture is measured behind the frame in which it came, and may ask for another one.
    for (let quiet = 0; quiet < 2; quiet = this.#isBusy ? 0 : quiet + 1) await new Promise(requestAnimationFrame);
  }
}
