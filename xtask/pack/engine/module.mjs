// Decodes a WebAssembly module into functions and instructions, and encodes it again with its functions in any order.
// It knows the features that rustc emits for the engine, and throws on any other.

export const Op = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  else: 0x05,
  end: 0x0b,
  br: 0x0c,
  brIf: 0x0d,
  brTable: 0x0e,
  return: 0x0f,
  call: 0x10,
  localGet: 0x20,
  localSet: 0x21,
  localTee: 0x22,
  globalSet: 0x24,
  refFunc: 0xd2,
};

export const I32 = 0x7f;

const Section = { type: 1, import: 2, function: 3, global: 6, export: 7, start: 8, element: 9, code: 10 };

/** The kind of an import or export that is a function. */
const FUNCTION = 0;

/**
 * @typedef {object} Instruction
 * @property {number} op the first byte of the opcode
 * @property {number} [index] the local or function that it names
 * @property {number[]} [labels] the targets of a branch
 * @property {number[]} rest the bytes after `op`; empty where there is an `index`
 *
 * @typedef {{index: number, type: number, params: number[], locals: number[], code: Instruction[]}} Func `params` and `locals` are value types.
 * @typedef {{sections: {id: number, bytes: Uint8Array}[], imports: number, functions: Func[]}} Module
 */

export const isLocal = ({ op }) => op >= Op.localGet && op <= Op.localTee;

class Reader {
  at = 0;

  constructor(bytes) {
    this.bytes = bytes;
  }

  get isDone() {
    return this.at >= this.bytes.length;
  }

  byte() {
    return this.bytes[this.at++];
  }

  /** An unsigned LEB128. It also skips a signed one. */
  number() {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  take(length = this.number()) {
    return this.bytes.subarray(this.at, (this.at += length));
  }

  list(item) {
    return Array.from({ length: this.number() }, item);
  }
}

const leb = (value) => (value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...leb(value >>> 7)]);
const list = (items) => Buffer.concat([leb(items.length), ...items].map((item) => Buffer.from(item)));
const sized = (bytes) => Buffer.concat([Buffer.from(leb(bytes.length)), Buffer.from(bytes)]);

/** The immediates after an opcode, as ranges of opcodes with the number of LEB128s and then of plain bytes. */
const PLAIN = [
  [0x00, 0x01, 0, 0],
  [0x02, 0x04, 1, 0],
  [0x05, 0x05, 0, 0],
  [0x0b, 0x0b, 0, 0],
  [0x0f, 0x0f, 0, 0],
  [0x11, 0x11, 2, 0],
  [0x1a, 0x1b, 0, 0],
  [0x1c, 0x1c, 0, 2],
  [0x23, 0x26, 1, 0],
  [0x28, 0x3e, 2, 0],
  [0x3f, 0x42, 1, 0],
  [0x43, 0x43, 0, 4],
  [0x44, 0x44, 0, 8],
  [0x45, 0xc4, 0, 0],
  [0xd0, 0xd0, 1, 0],
  [0xd1, 0xd1, 0, 0],
];

/** The same for the opcodes after a prefix: 0xfc for saturating conversions, bulk memory and tables, and 0xfd for SIMD. */
const PREFIXED = {
  0xfc: [
    [0, 7, 0, 0],
    [10, 10, 2, 0],
    [11, 11, 1, 0],
    [15, 17, 1, 0],
  ],
  0xfd: [
    [0, 11, 2, 0],
    [12, 13, 0, 16],
    [14, 20, 0, 0],
    [21, 34, 0, 1],
    [35, 83, 0, 0],
    [84, 91, 2, 1],
    [92, 93, 2, 0],
    [94, 255, 0, 0],
  ],
};

/** @param {Reader} reader @returns {Instruction} */
function instruction(reader) {
  const op = reader.byte();
  if (isLocal({ op }) || op === Op.call || op === Op.refFunc) return { op, index: reader.number(), rest: [] };
  const start = reader.at;
  let labels;
  if (op === Op.br || op === Op.brIf) labels = [reader.number()];
  else if (op === Op.brTable) labels = [...reader.list(() => reader.number()), reader.number()];
  else {
    const code = op in PREFIXED ? reader.number() : op;
    const range = (PREFIXED[op] ?? PLAIN).find(([first, last]) => code >= first && code <= last);
    if (!range) throw new Error(`unsupported WebAssembly instruction 0x${op.toString(16)} (${code})`);
    const [, , numbers, bytes] = range;
    for (let read = 0; read < numbers; read += 1) reader.number();
    reader.take(bytes);
  }
  return { op, labels, rest: [...reader.bytes.subarray(start, reader.at)] };
}

/** The instructions up to the reader's end. @param {Reader} reader */
function instructions(reader) {
  const code = [];
  while (!reader.isDone) code.push(instruction(reader));
  return code;
}

/** @param {Uint8Array} wasm @returns {Module} */
export function decode(wasm) {
  const sections = [];
  for (const reader = new Reader(wasm.subarray(8)); !reader.isDone;)
    sections.push({ id: reader.byte(), bytes: reader.take() });
  const items = (id, item) => {
    const reader = new Reader(sections.find((section) => section.id === id)?.bytes ?? Uint8Array.of(0));
    return reader.list(() => item(reader));
  };
  const params = items(Section.type, (reader) => [reader.byte(), [...reader.take()], reader.take()][1]);
  const imports = items(Section.import, (reader) => {
    const [, , kind] = [reader.take(), reader.take(), reader.byte(), reader.number()];
    if (kind !== FUNCTION) throw new Error('unsupported import: not a function');
  }).length;
  const types = items(Section.function, (reader) => reader.number());
  const functions = items(Section.code, (reader) => new Reader(reader.take())).map((body, at) => ({
    index: imports + at,
    type: types[at],
    params: params[types[at]],
    locals: body.list(() => Array.from({ length: body.number() }).fill(body.byte())).flat(),
    code: instructions(body),
  }));
  return { sections, imports, functions };
}

/** @param {Instruction[]} code @param {(index: number) => number} moved the new index of a function */
export function encodeCode(code, moved = (index) => index) {
  const bytes = [];
  for (const { op, index, rest } of code)
    bytes.push(op, ...(index === undefined ? rest : leb(isLocal({ op }) ? index : moved(index))));
  return Buffer.from(bytes);
}

/** @param {number[]} types */
function encodeLocals(types) {
  const runs = [];
  for (const type of types) {
    if (runs.at(-1)?.type === type) runs.at(-1).count += 1;
    else runs.push({ type, count: 1 });
  }
  return list(runs.map(({ type, count }) => [...leb(count), type]));
}

/** Encodes a module. Its functions get new indexes, by their position in `functions`. @param {Module} module */
export function encode({ sections, imports, functions }) {
  const indexes = new Map(functions.map(({ index }, at) => [index, imports + at]));
  const moved = (index) => indexes.get(index) ?? index;
  const constant = (reader) => {
    const code = [];
    while (code.at(-1)?.op !== Op.end) code.push(instruction(reader));
    return encodeCode(code, moved);
  };
  const global = (reader) => [...reader.take(2), ...constant(reader)];
  const exported = (reader) => {
    const [name, kind, index] = [reader.take(), reader.byte(), reader.number()];
    return [...sized(name), kind, ...leb(kind === FUNCTION ? moved(index) : index)];
  };
  const element = (reader) => {
    const mode = reader.number();
    if (mode !== 0) throw new Error(`unsupported element segment of mode ${mode}`);
    return [mode, ...constant(reader), ...list(reader.list(() => leb(moved(reader.number()))))];
  };
  const each = (item) => (reader) => list(reader.list(() => item(reader)));
  const rewrite = {
    [Section.function]: () => list(functions.map(({ type }) => leb(type))),
    [Section.global]: each(global),
    [Section.export]: each(exported),
    [Section.start]: (reader) => leb(moved(reader.number())),
    [Section.element]: each(element),
    [Section.code]: () =>
      list(functions.map(({ locals, code }) => sized(Buffer.concat([encodeLocals(locals), encodeCode(code, moved)])))),
  };
  const encoded = sections.flatMap(({ id, bytes }) => [
    Buffer.of(id),
    sized(rewrite[id]?.(new Reader(bytes)) ?? bytes),
  ]);
  return Buffer.concat([Buffer.from('\0asm\x01\0\0\0', 'latin1'), ...encoded]);
}
