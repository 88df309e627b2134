// A published figure goes back into the page, and its author sets its control's values.

import { readFileSync } from 'node:fs';

import { toMdx } from '../engine.mjs';
import { act, axe, copiesOnlyAtPress, expect, iframeAction, menu, open, settled, test, paste } from './support.mjs';

const RELEASED = readFileSync(new URL('./stored-snippet.html', import.meta.url), 'utf8');

const linkOf = (page) =>
  page
    .locator('co-partition')
    .first()
    .evaluate(({ link }) => link);
const valuesField = (dialog) => dialog.getByRole('textbox', { name: 'Values' });

async function embed(page) {
  await copiesOnlyAtPress(page);
  await menu(page, 'share');
  await act(page, 'embed').click();
  await expect(page.locator('.embed-preview .result')).toBeVisible();
  return page.getByRole('dialog');
}

async function copied(page, button = act(page, 'copy-element')) {
  await button.click();
  const box = page.locator('.embed-dialog textarea');
  await expect(box).toBeVisible();
  return box.inputValue();
}

test('a released snippet opens as one undo step, with its control', async ({ page }) => {
  await open(page, 'v1:a=3&rows=x;y', false);
  await paste(page, RELEASED, page.locator('[data-field="add"]'));
  expect(await linkOf(page)).toBe('v1:rows=BBCA;UNVR');
  await expect(valuesField(await embed(page))).toHaveValue('6, 8');
  await page.keyboard.press('Escape');
  await page.locator('[data-field="add"]').press('ControlOrMeta+z');
  await expect.poll(() => linkOf(page)).toBe('v1:a=3&rows=x;y');
  await expect(valuesField(await embed(page))).toHaveValue('3, 6, 8');
});

test("a new snippet with the author's values pastes back unchanged", async ({ page }) => {
  await open(page, 'v1:a=4&redis.a=cart:{<key>}&rows=maple;a%26b;oak', false);
  const dialog = await embed(page);
  await dialog.getByRole('button', { name: 'Dark' }).click();
  for (const [values, issue] of [
    ['4, x', '“x” is not a number.'],
    ['4, 0', '0 is below the minimum.'],
    ['4,500', /^“4,500” can be one number or several/],
    ['1 2 3 4 5 6 7', 'A control can list at most 6 values.'],
  ]) {
    await valuesField(dialog).fill(values);
    await expect(dialog.getByRole('alert')).toHaveText(issue);
    await expect(dialog.locator('.embed-actions')).toHaveAttribute('inert');
  }
  await valuesField(dialog).fill('5, 4, 20');
  const snippet = await copied(page);
  expect(snippet).toMatch(
    /^<div [^>]*>\n<co-partition link="[^"]*&amp;b=5&amp;theme=dark" compact caption legend controls="b=5\|4\|20"/,
  );
  const frame = await copied(page, await iframeAction(page, 'copy-frame'));
  const tag = (code) => /controls="[^"]*"/.exec(code)[0] + /link="([^"]*)"/.exec(code)[1].split('&amp;').sort();

  for (const [place, code] of Object.entries({ html: snippet, iframes: frame, mdx: toMdx(snippet) })) {
    await open(page, '', false);
    await paste(page, code);
    await embed(page);
    await expect(page.locator('.embed-actions')).toHaveAttribute('data-place', place);
    await page.locator('.embed-options button[data-value="html"]').click();
    expect(tag(await copied(page))).toBe(tag(snippet));
  }
});

test("the page's value replaces the selected one of a pasted figure", async ({ page }) => {
  await open(page, '', false);
  await paste(page, '<co-partition link="v1:a=12&amp;b=16" compact caption controls="b=12|16|24"></co-partition>');
  await page.locator('input[type="text"][data-field="b"]').fill('18');
  await page.keyboard.press('Enter');
  await expect.poll(() => linkOf(page)).toContain('b=18');
  await expect(valuesField(await embed(page))).toHaveValue('12, 18, 24');
  expect(await copied(page)).toMatch(/link="[^"]*b=18/);
});

for (const [values, expected] of [
  ['6|8|9|24', '6, 9, 10, 24'],
  ['24|9|8|6', '24, 10, 9, 6'],
  ['8|24|6', '10, 24, 6'],
])
  test(`the values ${values} keep their order when 8 becomes 10`, async ({ page }) => {
    await open(page, '', false);
    await paste(page, `<co-partition link="v1:b=8" compact caption controls="b=${values}"></co-partition>`);
    await page.locator('input[type="text"][data-field="b"]').fill('10');
    await expect.poll(() => linkOf(page)).toContain('b=10');
    await expect(valuesField(await embed(page))).toHaveValue(expected);
  });

test('a title comes back as it was typed', async ({ page }) => {
  const title = 'Write &amp; as &amp;amp;, & < as &lt;';
  await open(page, '', false);
  await (await embed(page)).getByLabel('Title').fill(title);
  const codes = [await copied(page), await copied(page, await iframeAction(page, 'copy-frame'))];
  for (const code of codes) {
    await open(page, '', false);
    await paste(page, code);
    await expect((await embed(page)).getByLabel('Title')).toHaveValue(title);
  }
});

test("a Load figure has only the page's topic", async ({ page }) => {
  await open(page, 'v1:panel=load&load.of=b', false);
  await embed(page);
  const { settings } = await page.locator('.embed-preview co-partition').evaluate(({ report }) => report);
  expect([settings.topics, settings.a.name, settings.a.partitions]).toEqual([1, 'notifications', 8]);
});

test('a compressed link opens, and a damaged one says so', { tag: '@full' }, async ({ page }) => {
  const link = `v1:a=5&rows=${Array.from({ length: 400 }, (_, n) => `account-${n}`).join(';')}`;
  await open(page, link, false);
  const packed = await page.locator('co-partition').evaluate((element) => element.shareLink());
  expect(packed).toMatch(/^v1z:/);
  await open(page, '', false);
  await paste(page, `https://example.org/#${packed}`, page.locator('[data-field="add"]'));
  expect(await linkOf(page)).toBe(link);
  await paste(page, packed.slice(0, -100));
  await expect(page.getByText('The link is truncated or corrupted.').first()).toBeVisible();
});

test('a pasted control keeps its values, and takes another', { tag: '@full' }, async ({ page }) => {
  await open(page, '', false);
  await paste(page, '<co-partition link=v1:b=6 compact caption controls=b.format=text|avro-string>');
  const dialog = await embed(page);
  await expect(dialog.getByRole('radio', { name: 'Key format of notifications' }).first()).toBeChecked();
  await dialog.getByLabel('Value 3').selectOption('long');
  expect(await copied(page)).toContain('controls="b.format=text|avro-string|long"');
  await axe(page, 'co-partition');
});

test('one line lists the assumed values of the figure, and the page keeps them', async ({ page }) => {
  const link = 'v1:origin=own&join=keyed&assumed=a,b,a.client,b.client,members,masters&rows=maple;birch;cedar;oak';
  await open(page, link, false);
  const before = await linkOf(page);
  const dialog = await embed(page);
  const line = dialog.getByText('The figure is computed with these assumptions');
  await expect(line).toContainText(/6 partitions for my-topic, the Java client, and text keys/);
  await expect(line).not.toContainText(/8 partitions|master|consumers/);
  expect(await linkOf(page)).toBe(before);
});

test("a table's candidate keys are the control, and only a live figure's must fit in a link", async ({ page }) => {
  const regions = ['north', 'north', 'north', 'south', 'east'];
  const rows = Array.from({ length: 5000 }, (_, n) => `order-${n},customer-${n % 199},${regions[n % 5]}`);
  await open(page, '', false);
  await paste(page, `order_id,customer_id,region\n${rows.join('\n')}\n`);
  await page.getByRole('radio', { name: /^customer_id/ }).click();
  await settled(page);
  const dialog = await embed(page);
  await dialog.getByRole('radio', { name: /^Key column/ }).check();
  const all = await copied(page);
  expect(all).toMatch(/value="order_id"[^]*value="customer_id"[^>]* checked[^]*value="region"/);
  expect(all).not.toContain('order-2500');
  await expect(dialog.locator('.embed-preview [data-control] button')).toHaveCount(3);
  await dialog.getByLabel('Add hover and animation').check();
  await expect(dialog.locator('footer').getByRole('alert')).toContainText('Remove order_id');
  await expect(act(page, 'copy-element')).toHaveCount(0);
  await dialog.getByLabel('Add hover and animation').uncheck();
  await dialog.getByLabel('Value 1').selectOption('');
  await expect(dialog.getByRole('alert')).toBeEmpty();
  const snippet = await copied(page);
  expect(snippet).toMatch(/value="customer_id"[^>]* checked[^]*value="region"/);
  expect(snippet).not.toContain('order-1');
  await dialog.getByLabel('Add hover and animation').check();
  await expect(act(page, 'copy-element')).toHaveText('Copy live figure with 597 rows of keys');
  await expect(dialog).toContainText('a live figure contain 597 rows of keys.');
  const live = await copied(page);

  await open(page, '', false);
  await paste(page, live);
  const { settings, keys } = await page.locator('co-partition').evaluate(({ report }) => report);
  expect([settings.columns, keys.distinct, keys.weight]).toEqual([['customer_id', 'region'], 199, 5000]);
  await embed(page);
  expect(await copied(page)).toContain('controls="a.key"');
});

test('the dialog closes when a file that was being read replaces its scenario', async ({ page }) => {
  await open(page, '', false);
  const dialog = await embed(page);
  const file = { name: 'keys.txt', mimeType: 'text/plain', buffer: Buffer.from('medan\nbali\n') };
  await page.locator('input[type="file"]').first().setInputFiles(file);
  await expect(dialog).toHaveCount(0);
  expect(await linkOf(page)).toContain('medan');
});
