// A self-contained HTML file: a rendered figure, and the scripts and engine of a bundled page that make it interactive.

import { isAlone } from '../base/files.js';
import { attributesCode, staticCode } from './address.js';
import { offlineFile } from './files.js';
import { xml } from './svg.js';

/** @typedef {{scripts: string, scriptPolicy: string}} Runtime */

const STYLE = `
:root { color-scheme: light dark; background: light-dark(#fff, #16191d); color: light-dark(#14171a, #eceef0); }
[data-theme='light'] { color-scheme: light; }
[data-theme='dark'] { color-scheme: dark; }
body { max-width: 960px; margin: 0 auto; font: 13px/18px system-ui, sans-serif; }
figure { margin: 0; padding: 0 16px; overflow-x: auto; }
p { margin: 6px 0; }
strong { font-size: 19px; line-height: 24px; }
[caption] :is(figcaption, strong) { font-size: 15px; }
@media (width < 560px) { .wide { display: none; } }
@media (width >= 560px) { .narrow { display: none; } }
@media (prefers-color-scheme: dark) { :root:not([data-theme]) .light { display: none; } }
@media (prefers-color-scheme: light) { :root:not([data-theme]) .dark { display: none; } }
@media (scripting: enabled) { co-partition :is(table, table + p) { display: none; } }
`;

/** Extracts the runtime of a page; null unless the page is self-contained. @param {string} html @returns {Runtime | null} */
function runtimeOf(html) {
  const scripts = html.match(/<script\b[^]*?<\/script>/g) ?? [];
  const scriptPolicy = /script-src 'sha256-[^;"]+/.exec(html)?.[0];
  const hasEngine = scripts.some((script) => /^[^>]* data-file="[^"]+\.wasm"/.test(script));
  return scriptPolicy && hasEngine ? { scripts: scripts.join(''), scriptPolicy } : null;
}

/**
 * The runtime of this page if it is self-contained, else of the site's embed.html or of the page as one file.
 * The query makes `cargo xtask serve` bundle embed.html; other servers ignore it.
 * @param {string | null} full the URL of the full page
 */
export async function loadRuntime(full) {
  if (isAlone()) {
    const scripts = [...document.scripts].map(({ dataset: { file }, text }) =>
      file ? `<script type="text/plain" data-file="${xml(file)}">${text}</script>` : `<script>${text}</script>`,
    );
    const policy = document.querySelector('meta[http-equiv]')?.getAttribute('content');
    return runtimeOf(`${policy};${scripts.join('')}`);
  }
  for (const url of full ? [new URL('embed.html?bundled', full), offlineFile() ?? full] : []) {
    const runtime = await fetch(url)
      .then((response) => response.text())
      .then(runtimeOf, () => null);
    if (runtime) return runtime;
  }
  return null;
}

/**
 * @param {{link: string, attributes?: import('./embed-idea.js').Attributes, title: string, lang: string, theme: string, figure: string, full: string | null}} content `figure` is HTML
 * @param {Runtime | null} runtime null for a static file
 */
export function standalonePage({ link, attributes = {}, title, lang, theme, figure, full }, runtime) {
  const policy = `default-src 'none'; ${runtime?.scriptPolicy ?? "script-src 'none'"}; style-src 'unsafe-inline'; img-src data: blob:; base-uri 'none'; form-action 'none'`;
  const tag = `co-partition link="${xml(link)}"${attributesCode(attributes)} lang="${lang}" theme="${theme}"${full ? ` full="${xml(full)}"` : ''}`;
  return `<!doctype html>
<html lang="${lang}" data-standalone${theme === 'auto' ? '' : ` data-theme="${theme}"`}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${xml(title)}</title>
<style>${STYLE}</style>
</head>
<body>
<main>${runtime ? `<${tag}><div class="fallback">${figure}</div></co-partition>` : staticCode(link, attributes, figure)}</main>
${runtime?.scripts ?? ''}
</body>
</html>
`;
}
