// A room on the internet serves nothing without its join key. A link has the key, and a cookie keeps it.

import { isSame } from './access.mjs';

/** The prefix keeps other hosts of a tunnel's domain from setting it. */
const COOKIE = '__Host-copartition';
const COOKIE_SECONDS = 30 * 24 * 60 * 60;

const REFUSAL = {
  en: 'This room opens only from its link, so ask the presenter for it.',
  id: 'Ruangan ini hanya bisa dibuka lewat link-nya, jadi mintalah kepada presenter.',
};

/**
 * Whether a request may pass; if not, it has been answered.
 * @param {import('./secrets.mjs').Secrets} secrets
 * @param {import('./files.mjs').Request} request @param {import('./files.mjs').Response} response
 */
export function admits({ key, token }, { url = '', headers }, response) {
  const query = new URLSearchParams(url.split('?')[1]);
  const cookie = `${COOKIE}=${key}`;
  if (isSame(query.get('key') ?? '', key) || isSame(query.get('presenter') ?? '', token)) {
    response.setHeader('set-cookie', `${cookie}; Max-Age=${COOKIE_SECONDS}; Path=/; HttpOnly; Secure; SameSite=Lax`);
    return true;
  }
  if (headers.cookie?.split(';').some((one) => isSame(one.trim(), cookie))) return true;
  response
    .writeHead(403, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' })
    .end(REFUSAL[/^(id|in)\b/i.test(headers['accept-language'] ?? '') ? 'id' : 'en']);
  return false;
}
