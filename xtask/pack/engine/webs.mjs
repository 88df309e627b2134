// Liveness analysis of a function's locals, as in a register allocator.

import { Op, isLocal } from './module.mjs';

/** The writes of a local and the reads that can see them. Webs that do not conflict can share a local, and a local's webs need not. */
export class Web {
  /** The positions of its instructions in the function's code, ascending. @type {number[]} */
  uses = [];
  /** The webs that are live at the same time. @type {Set<Web>} */
  conflicts = new Set();
  /** Whether it can read the value that the local has on entry: an argument, or zero. */
  isLiveOnEntry = false;
  #parent = this;

  /** @param {number} local */
  constructor(local) {
    this.local = local;
  }

  /** The web that it has been merged into (union-find). @returns {Web} */
  get root() {
    while (this.#parent !== this.#parent.#parent) this.#parent = this.#parent.#parent;
    return this.#parent;
  }

  /** @param {Web} other */
  merge(other) {
    this.root.#parent = other.root;
  }
}

/**
 * A basic block. `live` has a bit for each local that is live at its start, and `webs` their webs there.
 * @typedef {{uses: number[], next: Block[], live: bigint, webs: Map<number, Web>}} Block
 */

/** The control-flow graph in the order of the code, so the entry is first. @param {import('./module.mjs').Instruction[]} code */
function basicBlocks(code) {
  /** @returns {Block} */
  const block = () => ({ uses: [], next: [], live: 0n, webs: new Map() });
  const blocks = [block()];
  const fallInto = (next) => {
    blocks.at(-1).next.push(next);
    blocks.push(next);
  };
  // The open constructs. `target` is where a branch to one goes, and `condition` is the block before an `if` until its `else`.
  const open = [{ target: block() }];
  for (const [at, { op, labels = [] }] of code.entries()) {
    const [current, inner] = [blocks.at(-1), open.at(-1)];
    if (isLocal({ op })) current.uses.push(at);
    current.next.push(...labels.map((label) => open.at(-1 - label).target));
    switch (op) {
      case Op.block:
        open.push({ target: block() });
        break;
      case Op.loop:
        fallInto(block());
        open.push({ target: blocks.at(-1), isLoop: true });
        break;
      case Op.if:
        fallInto(block());
        open.push({ target: block(), condition: current });
        break;
      case Op.else:
        current.next.push(inner.target);
        blocks.push(block());
        inner.condition.next.push(blocks.at(-1));
        inner.condition = undefined;
        break;
      case Op.end:
        open.pop();
        inner.condition?.next.push(inner.target);
        if (!inner.isLoop) fallInto(inner.target);
        break;
      case Op.brIf:
        fallInto(block());
        break;
      case Op.br:
      case Op.brTable:
      case Op.return:
      case Op.unreachable:
        blocks.push(block());
    }
  }
  return blocks;
}

/** Fills in `live`, and gives each live local a web of its own. @param {Block[]} blocks */
function findLive(blocks, code) {
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const block of blocks.toReversed()) {
      let live = block.next.reduce((all, next) => all | next.live, 0n);
      for (const at of block.uses.toReversed()) {
        const bit = 1n << BigInt(code[at].index);
        live = code[at].op === Op.localGet ? live | bit : live & ~bit;
      }
      hasChanged ||= live !== block.live;
      block.live = live;
    }
  }
  for (const block of blocks) {
    for (let local = 0, { live } = block; live > 0n; local += 1, live >>= 1n)
      if (live & 1n) block.webs.set(local, new Web(local));
  }
}

/** The webs of a function's code, in the order of their first use. @param {import('./module.mjs').Instruction[]} code @returns {Web[]} */
export function websOf(code) {
  const blocks = basicBlocks(code);
  findLive(blocks, code);

  /** The web of each instruction, by position. @type {Map<number, Web>} */
  const webAt = new Map();
  for (const block of blocks) {
    const current = new Map(block.webs);
    for (const at of block.uses) {
      const { op, index } = code[at];
      if (op !== Op.localGet) current.set(index, new Web(index));
      webAt.set(at, current.get(index));
    }
    for (const next of block.next) for (const [local, web] of next.webs) web.merge(current.get(local));
  }
  for (const [at, web] of webAt) web.root.uses.push(at);

  const conflict = (web, others) => {
    for (const other of others) {
      if (other === web) continue;
      web.conflicts.add(other);
      other.conflicts.add(web);
    }
  };
  const liveAtStart = (block) => [...block.webs.values()].map((web) => web.root);
  for (const block of blocks) {
    const live = new Set(block.next.flatMap(liveAtStart));
    for (const at of block.uses.toReversed()) {
      const web = webAt.get(at).root;
      if (code[at].op === Op.localGet) live.add(web);
      else {
        live.delete(web);
        conflict(web, live);
      }
    }
  }
  const onEntry = liveAtStart(blocks[0]);
  for (const web of onEntry) {
    web.isLiveOnEntry = true;
    conflict(web, onEntry);
  }
  return [...new Set([...webAt.values()].map((web) => web.root))];
}
