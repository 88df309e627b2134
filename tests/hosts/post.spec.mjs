// The embed dialog's unedited code in a Markdown post, built as the recipes say.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { act, copiesOnlyAtPress, downloadFiles, expect, menu, open, settled, test } from '../browser/support.mjs';
import { serve } from './server.mjs';

const ELEVENTY = resolve('target/hosts/projects/eleventy/node_modules/@11ty/eleventy/cmd.cjs');
const MKDOCS = resolve('target/engines/bin/mkdocs');
const GENERATORS = {
  hugo: {
    posts: 'content/posts',
    base: '/hugo',
    build: ['hugo', '--quiet', '--minify', '--destination', '_site/hugo'],
  },
  eleventy: { posts: 'posts', base: '', build: [process.execPath, ELEVENTY, '--quiet'] },
};

/** Copies a playground and three figures, and unzips the files. */
async function author(page, staticFolder, base) {
  await open(page, '', false);
  await copiesOnlyAtPress(page);
  const [dialog, codes] = [page.getByRole('dialog'), []];
  const press = (name) => () => dialog.locator('.embed-options').getByRole('button', { name, exact: true }).click();
  const copy = async () => {
    await act(page, 'copy-element').click();
    await expect(dialog.locator('footer > textarea')).toBeVisible();
    codes.push(await dialog.locator('footer > textarea').inputValue());
  };
  const actions = [
    () => menu(page, 'share'),
    () => act(page, 'embed').click(),
    press('Playground'),
    ...(base ? [() => dialog.getByLabel('Files are at').fill(`${base}/copartition`)] : []),
    copy,
    press('One idea'),
    () => dialog.getByLabel('Readers can type a key').check(),
    ...[copy, press('Load'), copy, press('Redis'), copy],
    () => downloadFiles(page, staticFolder),
  ];
  for (const action of actions) await action();
  expect(actions.length).toBeLessThanOrEqual(15);
  return codes;
}

async function typeInEach(page) {
  const figures = await page.locator('co-partition').all();
  for (const figure of figures) {
    await figure.scrollIntoViewIfNeeded();
    // The live field may replace the static one between finding it and focusing it.
    await expect(async () => {
      await figure.getByRole('textbox', { name: /key/ }).focus();
      expect(await figure.evaluate((element) => element.contains(document.activeElement))).toBe(true);
    }).toPass();
    await page.keyboard.type('maple\n');
    await expect(figure.locator('.says, .result')).toContainText('maple');
  }
  const panels = await Promise.all(figures.map((figure) => figure.evaluate(({ panel }) => panel)));
  expect(panels).toEqual(['mapping', 'mapping', 'load', 'redis']);
}

for (const [name, { posts, base, build }] of Object.entries(GENERATORS))
  test(`a post of ${name} takes a key in a playground and three figures`, { tag: '@full' }, async ({ page }, info) => {
    test.slow();
    const project = info.outputPath();
    cpSync(`examples/${name}`, project, { recursive: true });
    const codes = await author(page, join(project, 'static'), base);
    mkdirSync(join(project, posts), { recursive: true });
    writeFileSync(join(project, posts, 'name.md'), `---\ntitle: Keys\n---\n\n${codes.join('\nSome prose.\n\n')}`);
    execFileSync(build[0], build.slice(1), { cwd: project });
    const blog = await serve(join(project, '_site'), { charset: 'utf-8' });
    await page.goto(`${blog.address}${base}/posts/name/`);
    await typeInEach(page);
    await blog.close();
  });

test('a post of MkDocs shows a playground and two snippets once each', { tag: '@full' }, async ({ page }, info) => {
  test.slow();
  const [playground] = await author(page, info.outputPath('docs'), '');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Readers can type a key').uncheck();
  const snippets = [];
  for (const name of ['Mapping', 'Load']) {
    await dialog.locator('.embed-options').getByRole('button', { name, exact: true }).click();
    await dialog.getByRole('button', { name: 'Copy snippet' }).click();
    await expect(dialog.locator('footer > textarea')).toHaveValue(/cp-card/);
    snippets.push(await dialog.locator('footer > textarea').inputValue());
  }
  writeFileSync(info.outputPath('docs/index.md'), `# Keys\n\n${[playground, ...snippets].join('\nSome prose.\n\n')}`);
  writeFileSync(info.outputPath('mkdocs.yml'), 'site_name: Keys\ntheme: {name: mkdocs, highlightjs: false}\n');
  execFileSync(MKDOCS, ['build', '--quiet'], { cwd: info.outputPath() });
  const blog = await serve(info.outputPath('site'), { charset: 'utf-8' });
  await page.goto(`${blog.address}/`);
  await expect(page.locator('co-partition')).toHaveCount(3);
  await page.getByRole('textbox', { name: /key/ }).focus();
  for (const figure of await page.locator('co-partition').all()) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator('.frame')).toBeVisible();
  }
  await expect(page.locator('co-partition > .cp-card')).toHaveCount(3);
  await expect(page.locator('.cp-card:visible')).toHaveCount(0);
  await blog.close();
});

const INCLUDES = {
  hugo: { folder: 'assets', post: 'content/posts/name.md', path: '/hugo/posts/name/', ...GENERATORS.hugo },
  jekyll: {
    folder: '_includes',
    post: 'name.md',
    path: '/name.html',
    files: '.',
    build: ['jekyll', 'build', '--quiet', '--disable-disk-cache'],
  },
  eleventy: { folder: '_includes', post: 'name.md', path: '/name/', ...GENERATORS.eleventy },
  mkdocs: {
    folder: 'figures',
    post: 'docs/name.md',
    path: '/name/',
    files: 'docs',
    build: [MKDOCS, 'build', '--quiet', '--site-dir', '_site'],
  },
};

/** The line that the recipe of a generator puts in a post. */
function includeLine(generator) {
  const [, row] = new RegExp(`^\\| ${generator} \\|.*\\| \`(.*)\` \\|$`, 'im').exec(
    readFileSync('docs/recipes.md', 'utf8'),
  );
  return (name) => row.replace('joins.html', name);
}

for (const [name, { folder, post, path, files = 'static', base = '', build }] of Object.entries(INCLUDES))
  test(`${name} includes a saved playground and a saved snippet`, { tag: '@full' }, async ({ page }, info) => {
    test.slow();
    const project = info.outputPath('project');
    cpSync(`examples/${name}`, project, { recursive: true });
    // An include needs no raw HTML in Markdown.
    if (name === 'hugo') writeFileSync(join(project, 'hugo.toml'), 'baseURL = "https://example.org/hugo/"\n');
    await open(page, 'v1:rows=%7B%7Bid%7D%7D;%7B%25a;*b*', false);
    await menu(page, 'share');
    await act(page, 'embed').click();
    const dialog = page.getByRole('dialog');
    const save = async (file) => {
      const [download] = await Promise.all([page.waitForEvent('download'), act(page, 'save-include').click()]);
      await download.saveAs(join(project, folder, file));
      return includeLine(name)(file);
    };
    const lines = [await save('snippet.html')];
    await dialog.getByRole('button', { name: 'Playground' }).click();
    await dialog.getByLabel('Files are at').fill(`${base}/copartition`);
    lines.push(await save('playground.html'));
    await downloadFiles(page, join(project, files));
    mkdirSync(dirname(join(project, post)), { recursive: true });
    writeFileSync(join(project, post), `---\ntitle: Keys\n---\n\n${lines.join('\n\nSome *prose*.\n\n')}\n`);
    execFileSync(build[0], build.slice(1), { cwd: project });

    const blog = await serve(join(project, '_site'), { charset: 'utf-8' });
    await page.route('**/favicon.ico', (route) => route.fulfill({ body: '' }));
    await page.goto(blog.address + path);
    await expect(page.locator('co-partition > .cp-card')).toHaveCount(2);
    await expect(page.locator('em')).toHaveText(['prose']);
    await expect(page.locator('.cp-keys span:not([role])')).toContainText(['{{id}}', '{%a', '*b*']);
    await page.getByRole('radio', { name: '6', exact: true }).check();
    await expect(page.locator('figcaption:visible').first()).toContainText('3 of 3 keys');
    await page.getByRole('textbox', { name: /key/ }).pressSequentially('maple\n');
    await expect(page.locator('.says')).toContainText('maple');
    await blog.close();
  });

test('the dialog keeps its choices, and figures far below load no engine', async ({ page }, info) => {
  test.slow();
  const codes = await author(page, info.outputPath('blog'), '/blog');
  const notices = readFileSync(info.outputPath('blog/copartition/NOTICES.txt'), 'utf8');
  for (const crate of ['plotters', 'qrcodegen', 'calamine']) expect(notices).toContain(`\n${crate} `);

  await page.getByRole('button', { name: 'Close' }).click();
  expect(await page.locator('main > co-partition').evaluate(({ link }) => link)).toBe('v1:');
  await menu(page, 'share');
  await act(page, 'embed').click();
  await act(page, 'copy-element').click();
  await expect(page.locator('.embed-dialog footer > textarea')).toHaveValue(codes[1]);
  await page.getByLabel('Load on approach').check();
  await act(page, 'copy-element').click();
  await expect(page.locator('.embed-dialog footer > textarea')).toHaveValue(/<p>.*<\/p>\n<\/co-partition>/);
  const short = await page.locator('.embed-dialog footer > textarea').inputValue();
  expect(Buffer.byteLength(short.replace(/link="[^"]*"/, 'link=""'))).toBeLessThan(600);

  const blog = await serve(info.outputPath(), {
    page: `<meta charset="utf-8"><p style="height: 4000px"></p>${codes.join('')}`,
  });
  await page.goto(`${blog.address}/page.html`);
  await settled(page);
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(loaded.filter((name) => name.includes('/pkg/'))).toEqual([]);
  await typeInEach(page);
  await blog.close();
});
