// Where a scenario can be opened, and the code that puts it on another page.

import { splitLink } from '../base/fields.js';
import { linkable } from '../base/link.js';

/** What an attribute may not hold as it is; site generators read braces as templates. @type {Record<string, string>} */
const ENTITIES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', '{': '&#123;' };
/** @param {string} text */
const html = (text) => text.replace(/[&<>"{]/g, (character) => ENTITIES[character]).replaceAll('#}', '#&#125;');

/** @typedef {import('./embed-idea.js').Attributes} Attributes */

/** Attributes as HTML, each after a space. @param {Record<string, string>} attributes */
export const attributesCode = (attributes) => Object.entries(attributes).map(([name, value]) => (value ? ` ${name}="${html(value)}"` : ` ${name}`)).join('');

/** Where the README puts the folder, for a page without a public address. */
export const NO_SITE = '/copartition/';

/**
 * The folder of the full page, which has the element and the frame too; `null` where that came from no server.
 * @param {string | null} full the address of the full page
 */
export const siteOf = (full) => (full !== null && /^https?:/.test(full) ? new URL('./', full).href : null);

/** Whether only this computer can open an address. @param {string | null} site */
export const isLocal = (site) => site !== null && /^(localhost|.+\.localhost|127\..+|\[::1\])$/.test(new URL(site).hostname);

/** Private and link-local addresses, and names that only a local network resolves. */
const PRIVATE_HOST = /^((0|10|127|169\.254|192\.168|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))(\.\d+)+|\[(f[cd]|fe[89ab]).*|[^.[]+|.+\.(local|lan|internal|home\.arpa))$/;

/** Whether the workshop's server serves this page. Its address lasts only as long as the class. */
export const isRoom = () => Boolean(globalThis.document?.querySelector('meta[name="copartition-room"]'));

/** Whether the readers of an article can reach an address. @param {string | null} site */
export const isPublic = (site) => site !== null && !isRoom() && !isLocal(site) && !PRIVATE_HOST.test(new URL(site).hostname);

/** A site as people write it. @param {string} site */
export const shortAddress = (site) => site.replace(/^https?:\/\//, '').replace(/\/$/, '');

/**
 * The full page with a scenario.
 * @param {string | null} full its address, if that is known @param {string} link @param {string} here the address of this page
 */
export const pageAddress = (full, link, here) => `${(full ?? here).replace(/#.*/s, '').replace(/^(https?:.*\/)index\.html$/, '$1')}#${linkable(link)}`;

/**
 * The page of a preset, where this site has one for each: chats make a card of it, and never see what stands behind a `#`.
 * @param {string} link @param {readonly {id: string, link: string}[]} presets
 */
export function presetPage(link, presets) {
  const pages = document.querySelector('meta[name="copartition-pages"]')?.getAttribute('content');
  const fields = (/** @type {string} */ link) => splitLink(link).sort().join('&');
  // The first is the site itself.
  const preset = pages && presets.slice(1).find((preset) => fields(preset.link) === fields(link));
  return preset ? `${pages}${preset.id}/` : null;
}

/** Some Markdown parsers would put an unknown element into a paragraph, and so move its content out of it. @param {string} element */
export const inBlock = (element, isStyled = true) => `<div${isStyled ? ' style="margin-bottom: 1em"' : ''}>\n${element}\n</div>\n`;

/** The element with a static figure inside. `data-controls` survives a minifier. @param {string} link @param {Record<string, string>} attributes @param {string} figure */
export const figureCode = (link, attributes, figure, isStyled = true) => inBlock(`<co-partition link="${html(link)}"${attributesCode({ ...attributes, ...(attributes.controls && { 'data-controls': attributes.controls }) })}>\n${figure}</co-partition>`, isStyled);

/** A figure that never goes live, whatever scripts its page has. The attributes only let the page reopen it. @param {string} link @param {Record<string, string>} attributes @param {string} figure */
export const staticCode = (link, attributes, figure) => inBlock(`<div data-co-partition="${html(link)}"${attributesCode(Object.fromEntries(Object.entries(attributes).map(([name, value]) => [`data-${name}`, value])))}>\n${figure}</div>`);

/** A figure's result as its only fallback. @param {string} result */
export const resultCode = (result) => `<p>${html(result)}</p>\n`;

/** The tag that makes a page's figures live when a reader needs them. @param {string | null} site */
export const scriptCode = (site) => `<script type="module" src="${html(site ?? NO_SITE)}co-partition-lazy.js"></script>\n`;

/** Shrinks an iframe to its content. On a site that removes scripts, the iframe keeps the height that a phone needs. */
export const RESIZE_SCRIPT = `<script>addEventListener('message', ({ source, data }) => { if (data?.type === 'copartition:height') for (const frame of document.querySelectorAll('iframe')) if (frame.contentWindow === source) frame.height = Math.min(data.height, 4000); });</script>\n`;

/**
 * The frame, with its height reserved.
 * @param {{site: string | null, link: string, attributes?: Attributes, title: string, height: number}} what
 */
export function frameCode({ site, link, attributes = {}, title, height }) {
  const query = String(new URLSearchParams(attributes));
  return iframeTag(`${site ?? NO_SITE}embed.html#${query && `${query}&`}${link}`, title, height);
}

/** @param {string} src @param {string} title @param {number} height */
export function iframeTag(src, title, height) {
  return `<iframe src="${html(src)}" title="${html(title)}" width="100%" height="${height}" loading="lazy" style="border: 0"></iframe>\n`;
}
