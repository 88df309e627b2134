// Where the element's own files are, and nothing else knows: beside this module, or inside a page that brings them all.

import { compileEngine, download, fetchFile, noteProgress } from './downloads.js';

/** Each address written out, so that bundlers find it and bring the file along. */
const ADDRESSES = {
  'style.css': () => new URL('../style.css', import.meta.url),
  'compact.css': () => new URL('../compact.css', import.meta.url),
  'pkg/en.compact.json': () => new URL('../pkg/en.compact.json', import.meta.url),
  'pkg/id.compact.json': () => new URL('../pkg/id.compact.json', import.meta.url),
  'pkg/en.json': () => new URL('../pkg/en.json', import.meta.url),
  'pkg/id.json': () => new URL('../pkg/id.json', import.meta.url),
  'assignor/kafkajs.js': () => new URL('../assignor/kafkajs.js', import.meta.url),
  'lesson/lesson.css': () => new URL('../lesson/lesson.css', import.meta.url),
  'lesson/lessons.json': () => new URL('../lesson/lessons.json', import.meta.url),
  'lesson/en.json': () => new URL('../lesson/en.json', import.meta.url),
  'lesson/id.json': () => new URL('../lesson/id.json', import.meta.url),
  'pkg/copartition_bg.wasm': () => new URL('../pkg/copartition_bg.wasm', import.meta.url),
  'pkg/reader_bg.wasm': () => new URL('../pkg/reader_bg.wasm', import.meta.url),
  'pkg/workbook_bg.wasm': () => new URL('../pkg/workbook_bg.wasm', import.meta.url),
  'pkg/animation_bg.wasm': () => new URL('../pkg/animation_bg.wasm', import.meta.url),
};

/** @typedef {keyof typeof ADDRESSES} File */

/** @param {File} file */
const blockOf = (file) => globalThis.document?.querySelector(`script[data-file="${file}"]`);

/** A file that a page of one file has inside, as base64 of gzip. @param {File} file */
const inside = (file) => blockOf(file)?.textContent;

/** Resolves once a file's block is complete: a single-file page starts before its last files have arrived. @param {File} file */
async function arrival(file) {
  const isComplete = () => document.readyState !== 'loading' || Boolean(blockOf(file)?.nextSibling);
  if (isComplete()) return;
  const arrived = new Promise((resolve) => {
    const check = () => {
      noteProgress();
      if (!isComplete()) return;
      parser.disconnect();
      resolve(undefined);
    };
    const parser = new MutationObserver(check);
    parser.observe(document.body, { childList: true, characterData: true, subtree: true });
    document.addEventListener('readystatechange', check);
  });
  await download(() => arrived);
}

/** Runs the script that a block names in place of its content, as embed.html does for the reader. @param {File} file */
async function fill(file) {
  const src = blockOf(file)?.getAttribute('data-src');
  if (!src || inside(file)) return;
  await new Promise((onload, reject) => {
    const onerror = () => reject(new Error(`${src} failed to load`));
    document.head.append(Object.assign(document.createElement('script'), { src, onload, onerror }));
  });
}

/** @param {string} text @returns {Uint8Array<ArrayBuffer>} */
export function fromBase64(text) {
  const native = /** @type {any} */ (Uint8Array).fromBase64?.(text);
  if (native) return native;
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  // `Uint8Array.from` would make a string of each byte, which takes a phone a fifth of a second.
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = letters.charCodeAt(at);
  return bytes;
}

/**
 * A file; rejects where it cannot be had.
 * @param {File} file
 * @returns {Promise<Response>}
 */
export async function load(file) {
  if (isAlone()) await arrival(file);
  await fill(file);
  const packed = inside(file);
  if (packed) {
    const bytes = fromBase64(packed);
    const type = file.endsWith('.wasm') ? 'application/wasm' : 'text/plain; charset=utf-8';
    return new Response(new Response(bytes).body?.pipeThrough(new DecompressionStream('gzip')), { headers: { 'content-type': type } });
  }
  const address = ADDRESSES[file]();
  const answer = await fetchFile(address);
  // A server that bundles while a page is written answers with a module, unless it is asked for a style sheet.
  const isModule = file.endsWith('.css') && answer.headers.get('content-type')?.includes('javascript');
  return isModule ? fetchFile(address, { accept: 'text/css' }) : answer;
}

/** The engine, in a form that its script can start. */
export const loadEngine = () => (isAlone() ? load('pkg/copartition_bg.wasm') : compileEngine(ADDRESSES['pkg/copartition_bg.wasm']()));

/**
 * What comes out of a file; where nothing does, the error says which file it was.
 * @template T @param {File | 'pkg/copartition.js' | 'app/app.js' | 'figure/frame.js' | 'lesson/lesson.js'} file @param {Promise<T>} coming @returns {Promise<T>}
 */
export const outOf = (file, coming) => coming.catch((error) => { throw Object.assign(error, { file: file.split('/').at(-1) }); });

/** An address of a file, for a link to it. @param {File} file */
export const href = async (file) => (isAlone() ? URL.createObjectURL(await (await load(file)).blob()) : ADDRESSES[file]().href);

/**
 * The text of a style sheet with its imports inlined, because a constructed sheet ignores `@import`. A bundled sheet has none.
 * @param {Response} response @returns {Promise<string>}
 */
async function withImports(response) {
  const parts = (await response.text()).split(/^@import '(.+)';$/m);
  return (await Promise.all(parts.map((part, at) => (at % 2 ? fetchFile(new URL(part, response.url)).then(withImports) : part)))).join('');
}

/** A style sheet, loaded once; rejects where it cannot be had. @param {'style.css' | 'compact.css' | 'lesson/lesson.css'} file */
export function sheetOf(file) {
  let sheet = sheets.get(file);
  if (!sheet) {
    sheet = outOf(file, load(file).then(async (answer) => new CSSStyleSheet().replace(await withImports(answer))));
    sheet.catch(() => sheets.delete(file));
    sheets.set(file, sheet);
  }
  return sheet;
}

/**
 * Adds a style sheet to a shadow root; resolves once it is there, and rejects where it cannot be had.
 * @param {ShadowRoot} root
 * @param {'style.css' | 'compact.css' | 'lesson/lesson.css'} [file]
 */
export async function style(root, file = 'style.css') {
  // The full sheet has all that the small one has.
  const whole = await sheetOf(file === 'compact.css' && (isAlone() || sheets.has('style.css')) ? 'style.css' : file);
  const small = file === 'style.css' && (await sheets.get('compact.css')?.catch(() => null));
  const there = root.adoptedStyleSheets.filter((sheet) => sheet !== small);
  // What holds before it is there holds over it, and a lesson's over that of figures.
  const at = file === 'lesson/lesson.css' ? there.length - 1 : 0;
  if (!there.includes(whole)) root.adoptedStyleSheets = [...there.slice(0, at), whole, ...there.slice(at)];
}

/** One of each for all elements of a page. @type {Map<string, Promise<CSSStyleSheet>>} */
const sheets = new Map();

/** Whether a page brings all files inside, and so has none to start a worker from. */
export const isAlone = () => Boolean(blockOf('style.css'));
