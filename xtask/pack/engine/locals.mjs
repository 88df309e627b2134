// Reassigns locals so that the same instructions name the same locals wherever they occur, which gzip then finds as repeats.
// Optimizing compilers convert locals to SSA form, so the numbering does not affect their code.

import { I32, Op, isLocal } from './module.mjs';
import { websOf } from './webs.mjs';

/** The local for a function's stack frame, which is the most used one. Few functions have so many parameters that it is taken. */
const FRAME = 8;

/** The contexts that predict a local: how many instructions before and after its use must be the same. */
const CONTEXTS = [
  [1, 2],
  [2, 1],
  [3, 3],
  [2, 0],
  [0, 2],
  [4, 0],
  [0, 4],
  [8, 0],
  [0, 8],
];

/** About as many instructions as gzip's window holds. */
const WINDOW = 15_000;

/** The web that holds the stack frame: the prologue writes it to the stack pointer. */
function frameOf(webs, code) {
  const at = code.slice(0, 8).findIndex(({ op }) => op === Op.globalSet) - 1;
  return code[at]?.op === Op.localTee ? webs.find(({ uses }) => uses[0] === at) : undefined;
}

/** Low for a web with many uses close together. Such webs choose first. */
const sparseness = ({ uses }) => (uses.at(-1) - uses[0]) / uses.length ** 3;

const mix = (hash, value) => Math.imul(hash ^ value, 0x9e3779b1) >>> 2;

/** Remembers which local was last used in each context. */
class Predictor {
  #last = new Map();
  #start = 0;
  #tokens = [];

  /** Moves on to the next function. */
  enter(code) {
    this.#start += this.#tokens.length;
    this.#tokens = code.map(({ op, index, rest }) =>
      (isLocal({ op }) ? [] : [index ?? 0, ...rest]).reduce(mix, mix(1, op)),
    );
  }

  #contexts(at) {
    return CONTEXTS.map(([before, after], kind) =>
      this.#tokens.slice(Math.max(0, at - before), at + after + 1).reduce(mix, kind),
    );
  }

  /** How many of a web's contexts each local was last used in. @returns {Map<number, number>} */
  votes({ uses }) {
    const votes = new Map();
    for (const at of uses) {
      for (const context of this.#contexts(at)) {
        const last = this.#last.get(context);
        if (last && this.#start + at - last.at < WINDOW) votes.set(last.local, (votes.get(last.local) ?? 0) + 1);
      }
    }
    return votes;
  }

  learn({ uses }, local) {
    for (const at of uses)
      for (const context of this.#contexts(at)) this.#last.set(context, { local, at: this.#start + at });
  }
}

/** @param {import('./module.mjs').Func} func @param {Predictor} predictor @returns {import('./module.mjs').Func} */
function reassigned(func, predictor) {
  const { params, locals, code } = func;
  const oldTypes = [...params, ...locals];
  const webs = websOf(code);
  const frame = frameOf(webs, code);
  const types = [...params];
  const first = Math.max(FRAME, params.length);
  const assigned = new Map(
    webs.filter((web) => web.isLiveOnEntry && web.local < params.length).map((web) => [web, web.local]),
  );
  predictor.enter(code);

  // By type first, so that the declarations are a few runs.
  const byPriority = (one, other) =>
    oldTypes[other.local] - oldTypes[one.local] ||
    (other === frame) - (one === frame) ||
    sparseness(one) - sparseness(other);
  for (const [web, local] of assigned) predictor.learn(web, local);
  for (const web of webs.filter((web) => !assigned.has(web)).sort(byPriority)) {
    const type = oldTypes[web.local];
    const taken = new Set([...web.conflicts].map((other) => assigned.get(other)));
    // A web that relies on its local starting as zero cannot move into a parameter.
    const isFree = (local) =>
      !taken.has(local) && (types[local] ?? type) === type && (local >= params.length || !web.isLiveOnEntry);
    // The lowest free local, unless its contexts vote for another.
    let best = web === frame ? first : first + 1;
    while (!isFree(best)) best += 1;
    if (web !== frame) {
      const votes = predictor.votes(web);
      votes.set(best, (votes.get(best) ?? 0) + 1);
      for (const [local, count] of votes) if (count > votes.get(best) && isFree(local) && local !== first) best = local;
      predictor.learn(web, best);
    }
    assigned.set(web, best);
    types[best] = type;
  }

  const renamed = [...code];
  for (const [{ uses }, index] of assigned) for (const at of uses) renamed[at] = { ...code[at], index };
  // An unused local continues the run before it.
  for (let local = params.length; local < types.length; local += 1)
    types[local] ??= local > params.length ? types[local - 1] : I32;
  return { ...func, locals: types.slice(params.length), code: renamed };
}

/** @param {import('./module.mjs').Func[]} functions in the order in which they are encoded */
export function reassignLocals(functions) {
  const predictor = new Predictor();
  return functions.map((func) => reassigned(func, predictor));
}
