// Finds the scenario and the form of a figure in a pasted link or embed code. The text is only searched, and never becomes DOM.

import { CONTROLS, STILL, USER_DATA } from '../base/field-table.js';
import { fieldNames, linkField } from '../base/fields.js';
import { readable } from '../base/link.js';

/** @typedef {import('../state/scenario.js').Figure} Figure */
/** `link` may be compressed, or start with a preset's id. `figure` is null for a plain link. @typedef {{link: string, figure: Figure | null}} Pasted */
/** The presets' ids, and the folder of the full page. @typedef {{presets: readonly string[], site: string | null}} Known */
/** @typedef {Record<string, string | undefined>} Attributes */

/** No embed code is longer, and a longer text is not searched. */
const MAX_LENGTH = 4_000_000;
/** Text such as `v1:user=7` is a key, unless it has one of these fields. */
const FIELDS = new Set([...Object.keys(CONTROLS), ...Object.keys(USER_DATA), ...STILL, 'origin', 'lesson', 'workload']);
/** The attributes that override a link field. */
const OVERRIDES = ['lesson', 'panel', 'step', 'theme'];
/** @type {Record<string, string>} */
const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const ATTRIBUTE = /([^\s=>/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]*)))?|>/g;

/** The attributes that hold a link or an address. */
const LINKS = ['link', 'data-co-partition', 'href', 'src'];

/** Resolves character references. @param {string} text */
const unescaped = (text) =>
  text.replace(/&(?:(amp|lt|gt|quot|apos)|#(\d{1,5})|#x([\da-f]{1,4}));/gi, (_, name, decimal, hex) =>
    name ? ENTITIES[name.toLowerCase()] : String.fromCharCode(decimal ? Number(decimal) : parseInt(hex, 16)),
  );

/** Also resolves those that a site has escaped again. Unlike a title, a link never contains one as text. @param {string} link */
const unescapedLink = (link) => unescaped(link.replace(/&(?:amp;)+/gi, '&'));

/** The attributes of every start tag with this name. @param {string} html @param {string} name */
function* tags(html, name) {
  const start = new RegExp(`<${name}(?=[\\s>/])`, 'gi');
  const attribute = new RegExp(ATTRIBUTE);
  while (start.test(html)) {
    /** @type {Attributes} */
    const attributes = {};
    attribute.lastIndex = start.lastIndex;
    for (let found = attribute.exec(html); found?.[1]; found = attribute.exec(html)) {
      const [key, value] = [found[1].toLowerCase(), found[2] ?? found[3] ?? found[4] ?? ''];
      attributes[key] = LINKS.includes(key) ? unescapedLink(value) : unescaped(value);
      start.lastIndex = attribute.lastIndex;
    }
    yield attributes;
  }
}

/** The HTML in the string literal of the MDX form; any other text as it is. @param {string} text @returns {string} */
function withoutMdx(text) {
  const [, literal] = /__html:\s*html\s*\}\}\s*\/>\)\(("[^"\\]*(?:\\.[^"\\]*)*")/.exec(text) ?? [];
  try {
    return literal ? JSON.parse(literal) : text;
  } catch {
    return text;
  }
}

/** @param {string} link */
const isVersioned = (link) => /^v\d+(z:e[\w-]{8}|:($|[a-z][\w.]*=))/.test(link);

/** @param {string} link @param {Known} known */
const isPreset = (link, { presets }) => presets.includes(link.split('&', 1)[0]);

/** An element's attributes, or an iframe's parameters. @param {Attributes} attributes @param {Known} known @returns {Pasted | null} */
function fromAttributes(attributes, known) {
  const link = readable(attributes.link || attributes.preset || 'v1:');
  if (!isVersioned(link) && !isPreset(link, known)) return null;
  const overrides = OVERRIDES.flatMap((name) => (attributes[name] ? [linkField(name, attributes[name])] : []));
  const size = 'compact' in attributes ? ('caption' in attributes ? 'captioned' : 'compact') : 'standard';
  const [controls, { heading }] = [attributes.controls || attributes['data-controls'] || '', attributes];
  return { link: [link, ...overrides].join('&'), figure: { size, controls, ...(heading && { heading }) } };
}

/** @param {string} address @param {Known} known @returns {Pasted | null} */
function fromAddress(address, known) {
  const [, path, query = '', fragment = ''] = /^([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s.exec(address) ?? [];
  const link = readable(fragment);
  // Other sites have pages with these names too.
  const page = known.site !== null && path.startsWith(known.site) ? path.slice(known.site.length) : null;
  if (/(^|\/)embed\.html$/.test(path)) {
    const [, options, rest] = /^(.*?)(?:(?:^|&)(v\d+z?:.*))?$/s.exec(link) ?? [];
    const parameters = { link: rest, ...Object.fromEntries(new URLSearchParams(`${query}&${options}`)) };
    if (rest) return fromAttributes({ ...parameters, link: rest }, known);
    if (isPreset(link, known)) return fromAttributes({ ...parameters, link }, known);
    return page !== null || parameters.link || 'preset' in parameters ? fromAttributes(parameters, known) : null;
  }
  if (isVersioned(link) || (page !== null && isPreset(link, known))) return { link, figure: null };
  const [, lesson, id = ''] = /^(lesson-)?([\w-]+)\/$/.exec(page ?? '') ?? [];
  if (lesson) return { link: `v1:lesson=${id}`, figure: null };
  return isPreset(id, known) ? { link: id, figure: null } : null;
}

/** A link in HTML or Markdown. In a snippet without its element, each value of the control has one. @param {string} text @param {Known} known @returns {Pasted | null} */
function fromAnchors(text, known) {
  const addresses = [
    ...[...tags(text, 'a')].map(({ href = '' }) => href),
    ...[...text.matchAll(/\]\((?:<([^\s()]+)>|([^\s()]+))/g)].map(([, inner, bare]) => unescapedLink(inner ?? bare)),
  ];
  const links = addresses.flatMap((address) => fromAddress(address, known) ?? []);
  const radios = text.includes('cp-card') ? [...tags(text, 'input')] : [];
  const current = links[radios.findIndex((radio) => 'checked' in radio)];
  if (!current) return links[0] ?? null;
  const controls = `${radios[0].name}=${radios.map(({ value }) => value).join('|')}`;
  const [, title] = /class="cp-title"><b>([^<]*)/.exec(text) ?? [];
  return { link: current.link, figure: { size: 'captioned', controls, ...(title && { heading: unescaped(title) }) } };
}

/** The folder of a script's or frame's address. @param {string} src @returns {Figure['files']} */
function filesOf(src) {
  const [, folder] = /^([^?#]*\/|)(?:co-partition-(?:lazy|define)\.js|embed\.html)(?:[?#]|$)/.exec(src.trim()) ?? [];
  // An address with a host of its own has the same origin against any base.
  const [one, other] = ['https://a.invalid/', 'https://b.invalid/'].map((base) =>
    folder !== undefined && URL.canParse(folder, base) ? new URL(folder, base) : null,
  );
  if (!one || !other || !/^https?:$/.test(one.protocol)) return undefined;
  const isPath = one.origin !== other.origin && !/^[^/]*:/.test(folder);
  return { folder: isPath ? folder || './' : one.href, isPath };
}

/** @param {Pasted | null} pasted @param {Partial<Figure>} code what the code around the figure says @returns {Pasted | null} */
const inCode = (pasted, code) => pasted && { ...pasted, figure: pasted.figure && { ...pasted.figure, ...code } };

/** Whether a file may be a figure that the embed dialog saved. @param {Blob} file */
export const mayBeFigure = (file) =>
  file instanceof File && /\.(html?|mdx)$/i.test(file.name) && file.size <= MAX_LENGTH;

/** Empty if it cannot be read. Unlike `Blob.text`, this follows a byte order mark. @param {Blob} file @returns {Promise<string>} */
export const textOf = (file) =>
  new Promise((resolve) => {
    const reader = new FileReader();
    reader.addEventListener('loadend', () => resolve(String(reader.result ?? '')));
    reader.readAsText(file);
  });

/** The element's attributes for a figure that has no element, because it lacks its data. @param {string} text @returns {Attributes | undefined} */
function staticFigure(text) {
  const found = text.includes('data-co-partition') && [...tags(text, 'div')].find((div) => div['data-co-partition']);
  if (!found) return undefined;
  const attributes = Object.entries(found).map(([name, value]) => [name.replace(/^data-/, ''), value]);
  return { ...Object.fromEntries(attributes), link: found['data-co-partition'] };
}

/** The first figure in a text; null if the text is anything else, such as a list of URLs. @param {string} pasted @param {Known} known @returns {Pasted | null} */
export function pastedFigure(pasted, known) {
  if (pasted.length > MAX_LENGTH) return null;
  const text = withoutMdx(pasted).trim();
  if (/^(https?|file):\S+$/.test(text)) return fromAddress(unescapedLink(text), known);
  if (/^#?v\d\S+$/.test(text)) {
    const link = readable(unescapedLink(text));
    const isLink = isVersioned(link) && (/^v\d+z/.test(link) || fieldNames(link).some((name) => FIELDS.has(name)));
    return isLink ? { link, figure: null } : null;
  }
  const [element = staticFigure(text)] = tags(text, 'co-partition');
  if (element) {
    const [files] = [...tags(text, 'script')].flatMap(({ src = '' }) => filesOf(src) ?? []);
    const place = text === pasted.trim() ? 'html' : 'mdx';
    const hasChart = /cp-card|<svg|<img/.test(text) || !files;
    const script = files && !text.includes('co-partition-lazy.js') ? { lacksLoader: true } : {};
    return inCode(fromAttributes(element, known), { place, files, hasChart, ...script });
  }
  const [framed] = [...tags(text, 'iframe')].flatMap(
    ({ src = '' }) => inCode(fromAddress(src, known), { place: 'iframes', files: filesOf(src) }) ?? [],
  );
  return framed ?? (/^(<|!?\[)/.test(text) ? fromAnchors(text, known) : null);
}
