// Replaces each branch to a trap by the trap itself. A failed check is then the same four bytes everywhere, instead of a branch of any depth
// and a block of its own, which wasm-opt removes afterwards.

import { Op } from './module.mjs';

/** The type of a block without results. */
const EMPTY = 0x40;

const TRAP = { op: Op.unreachable, rest: [] };
const TRAP_IF = [{ op: Op.if, rest: [EMPTY] }, TRAP, { op: Op.end, rest: [] }];

const opensBlock = (op) => op === Op.block || op === Op.loop || op === Op.if;

/** The positions of the blocks whose end is followed by a trap. A branch to a loop goes to its start, so no loop is among them. */
function trapping(code) {
  const [open, found] = [[], new Set()];
  for (const [at, { op }] of code.entries()) {
    if (opensBlock(op)) open.push(at);
    if (op !== Op.end || open.length === 0) continue;
    const start = open.pop();
    let next = at;
    while (code[next]?.op === Op.end) next += 1;
    if (code[start].op !== Op.loop && code[next]?.op === Op.unreachable) found.add(start);
  }
  return found;
}

/** @param {import('./module.mjs').Instruction[]} code */
export function inlineTraps(code) {
  const [open, traps] = [[], trapping(code)];
  return code.flatMap((instruction, at) => {
    const { op, labels } = instruction;
    if (opensBlock(op)) open.push(at);
    if (op === Op.end) open.pop();
    if ((op !== Op.br && op !== Op.brIf) || !traps.has(open.at(-1 - labels[0]))) return instruction;
    return op === Op.br ? TRAP : TRAP_IF;
  });
}
