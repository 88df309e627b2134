// A student's guesses by step, for the recap. The page keeps them in session storage, so that they survive a reload.

const KEY = 'copartition-guesses';

/** @returns {Record<string, Record<string, number>>} by lesson */
const readAll = () => JSON.parse(sessionStorage.getItem(KEY) ?? '{}');

/** The entry of a puzzle or a task, once it was solved, or its solution was shown first. */
export const [SOLVED, SHOWN] = [1, 2];

/** Where a task's entry is, beside its step's guess. @param {number} step */
export const taskOf = (step) => `task${step}`;

export class Guesses {
  #isStored;
  /** @type {Record<string, number>} */
  #byStep = {};
  /** @type {Guesses | undefined} */
  #presented;
  /** A puzzle's scenario by step, which is not stored. @type {Map<number, string>} */
  entered = new Map();
  /** The same for the values of a task, and the records that were sent. @type {Map<number, string>} */
  values = new Map();

  /** @param {string} lesson identifies it @param {boolean} isStored */
  constructor(lesson, isStored) {
    this.lesson = lesson;
    this.#isStored = isStored;
    try {
      const byLesson = isStored ? readAll() : {};
      this.#byStep = { ...byLesson[lesson] };
    } catch {
      this.#isStored = false;
    }
  }

  /** A presentation has its own, so that a room sees none of the presenter's. @param {boolean} presents */
  of(presents) {
    return presents ? (this.#presented ??= new Guesses(`present:${this.lesson}`, this.#isStored)) : this;
  }

  /** 0 if there was none. @param {number | string} step */
  get(step) {
    return this.#byStep[step] ?? 0;
  }

  /** @param {number | string} step @param {number} guess */
  set(step, guess) {
    this.#store({ ...this.#byStep, [step]: guess });
  }

  clear() {
    this.entered.clear();
    this.values.clear();
    this.#store({});
  }

  /** @param {Record<string, number>} byStep */
  #store(byStep) {
    this.#byStep = byStep;
    try {
      if (this.#isStored) sessionStorage.setItem(KEY, JSON.stringify({ ...readAll(), [this.lesson]: byStep }));
    } catch {
      this.#isStored = false;
    }
  }
}
