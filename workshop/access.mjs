// Who may present: the slide by its token, and the notes view by a code that pairs it once.

import { createHash, randomInt, timingSafeEqual } from 'node:crypto';
import { EventEmitter } from 'node:events';

import { Refusal } from './room.mjs';
import { randomToken } from './secrets.mjs';

const MAX_WRONG_CODES = 5;

/** @param {string} text */
const digest = (text) => createHash('sha256').update(text).digest();
/** Compares secrets in constant time. @param {string} one @param {string} other */
export const isSame = (one, other) => timingSafeEqual(digest(one), digest(other));

const newCode = () => String(randomInt(1_000_000)).padStart(6, '0');

/** Emits `unpair`. */
export class Access extends EventEmitter {
  code = newCode();
  #triesLeft = MAX_WRONG_CODES;

  /** @param {import('./secrets.mjs').Secrets} secrets */
  constructor(secrets) {
    super();
    this.secrets = secrets;
  }

  get token() {
    return this.secrets.token;
  }

  /** @param {string} authorization the header */
  roleOf(authorization) {
    if (isSame(authorization, `Bearer ${this.token}`)) return 'slide';
    if (isSame(authorization, `Bearer ${this.secrets.notes}`)) return 'notes';
    throw new Refusal('forbidden');
  }

  /** Returns the notes view's token. @param {unknown} code */
  pair(code) {
    if (this.#triesLeft === 0) throw new Refusal('void-code');
    const isRight = typeof code === 'string' && isSame(code, this.code);
    this.#triesLeft = isRight ? 0 : this.#triesLeft - 1;
    if (!isRight) throw new Refusal(this.#triesLeft === 0 ? 'void-code' : 'wrong-code');
    return this.secrets.notes;
  }

  /** Locks out the paired notes view, and makes a new code. */
  unpair() {
    this.secrets = { ...this.secrets, notes: randomToken() };
    [this.code, this.#triesLeft] = [newCode(), MAX_WRONG_CODES];
    this.emit('unpair');
  }
}
