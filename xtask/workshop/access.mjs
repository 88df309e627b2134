// Who may present: the slide by its token, and the notes view by a code that pairs it once.

import { createHash, randomBytes, randomInt, timingSafeEqual } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

import { Refusal } from './room.mjs';

const MAX_WRONG_CODES = 5;

/** @param {string} text */
const digest = (text) => createHash('sha256').update(text).digest();
/** @param {string} one @param {string} other */
const isSame = (one, other) => timingSafeEqual(digest(one), digest(other));

/** The presenter's token, which survives a restart. @param {string} file outside the served folder */
export async function tokenIn(file) {
  await mkdir(dirname(file), { recursive: true });
  const kept = (await readFile(file, 'utf8').catch(() => '')).trim();
  if (kept) return kept;
  const token = randomBytes(16).toString('hex');
  await writeFile(file, token, { mode: 0o600 });
  return token;
}

export class Access {
  code = String(randomInt(1_000_000)).padStart(6, '0');
  #triesLeft = MAX_WRONG_CODES;
  #notesToken;

  /** @param {string} token */
  constructor(token) {
    this.token = token;
    this.#notesToken = digest(`notes ${token}`).toString('hex');
  }

  /** @param {string} authorization the header */
  roleOf(authorization) {
    if (isSame(authorization, `Bearer ${this.token}`)) return 'slide';
    if (isSame(authorization, `Bearer ${this.#notesToken}`)) return 'notes';
    throw new Refusal('forbidden');
  }

  /** Returns the notes view's token. @param {unknown} code */
  pair(code) {
    if (this.#triesLeft === 0) throw new Refusal('void-code');
    const isRight = typeof code === 'string' && isSame(code, this.code);
    this.#triesLeft = isRight ? 0 : this.#triesLeft - 1;
    if (!isRight) throw new Refusal(this.#triesLeft === 0 ? 'void-code' : 'wrong-code');
    return this.#notesToken;
  }
}
