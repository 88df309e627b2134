// The rendered Help pages link only to files and headings that exist.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';

const help = new URL('../../www/help/', import.meta.url);

test('the manual has no broken links', () => {
  const pages = readdirSync(help).filter((name) => name.endsWith('.html'));
  assert.ok(pages.includes('guide.html') && pages.includes('guide.id.html'));
  const broken = [];
  for (const name of pages) {
    const page = new URL(name, help);
    for (const [, link] of readFileSync(page, 'utf8').matchAll(/<(?:a|img|link) [^>]*?(?:href|src)="([^"]+)"/g)) {
      const target = new URL(link, page);
      if (target.protocol !== 'file:') continue;
      const anchor = target.href.startsWith(help.href) && target.hash.slice(1);
      const found = existsSync(target) && (!anchor || readFileSync(target, 'utf8').includes(` id="${anchor}"`));
      if (!found) broken.push(`${name}: ${link}`);
    }
  }
  assert.deepEqual(broken, []);
});
