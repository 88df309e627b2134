// Makes the engine smaller to download, without changing what it computes.

import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';

import { reassignLocals } from './locals.mjs';
import { decode, encode } from './module.mjs';
import { bySimilarity } from './order.mjs';
import { inlineTraps } from './traps.mjs';

const FEATURES = ['simd', 'bulk-memory', 'reference-types', 'multivalue', 'nontrapping-float-to-int', 'sign-ext'];

/** Passes before those of `-O1`. The first three remove the blocks and arguments that only panics used. */
const PASSES = ['dce', 'remove-unused-names', 'dae', 'code-folding', 'merge-blocks', 'remove-unused-brs', 'rse'];

/** Options for wasm-opt. Higher levels take longer, and their smaller code compresses worse. */
const OPTIONS = [
  ...PASSES.map((name) => `--${name}`),
  '-O1',
  '--shrink-level=1',
  // The lowest kilobyte is the far end of the 1 MB stack, so constants can be folded into the offsets of loads and stores.
  '--low-memory-unused',
  '--zero-filled-memory',
  // Alignment is only a hint. With one value for all, more loads and stores are the same bytes.
  '--dealign',
  ...FEATURES.map((name) => `--enable-${name}`),
];

/** The same module with its functions and locals renumbered for gzip. @param {Uint8Array} wasm */
export function rearrange(wasm) {
  const module = decode(wasm);
  // Each step helps the other: functions are compared with their locals, and locals follow the functions before them.
  const functions = reassignLocals(bySimilarity(reassignLocals(module.functions)));
  const rearranged = encode({ ...module, functions });
  if (!WebAssembly.validate(rearranged)) throw new Error('the rearranged module is invalid');
  return rearranged;
}

/** The module in `file`, optimized and rearranged. @param {string} file @param {string} scratch a file for wasm-opt */
export async function shrink(file, scratch) {
  const wasmOpt = createRequire(import.meta.url).resolve('binaryen/bin/wasm-opt');
  const module = decode(await readFile(file));
  for (const func of module.functions) func.code = inlineTraps(func.code);
  await writeFile(scratch, encode(module));
  execFileSync(process.execPath, [wasmOpt, scratch, ...OPTIONS, '-o', scratch]);
  return rearrange(await readFile(scratch));
}
