// What the page does with each class of input. The classes themselves are tested in tests/native/input.rs.

import { readFileSync } from 'node:fs';

import { axe, expect, open, sentence, settled, sideways, test } from './support.mjs';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

async function paste(page, text) {
  await page.evaluate((value) => navigator.clipboard.writeText(value), text);
  await page.keyboard.press('ControlOrMeta+V');
  await settled(page);
}

/** The link, the report, the history entry and the browser's storage. */
const stored = (page) =>
  page.evaluate(() => {
    const { link, report } = document.querySelector('co-partition');
    return JSON.stringify([location.href, link, report, history.state, { ...sessionStorage }, { ...localStorage }]);
  });

/** The same without the report and the tab's own storage, which have the candidate key columns. */
const shared = async (page) =>
  JSON.stringify(
    JSON.parse(await stored(page))
      .toSpliced(4, 1)
      .toSpliced(2, 1),
  );

const keyCount = (page) => page.locator('.keys > header .summary');
const settings = (page) => page.evaluate(() => document.querySelector('co-partition').report.settings);

test('unrecognised text is kept without a verdict, and becomes keys on request', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await open(page, '', false);
  await paste(
    page,
    'fn send(order: &Order) {\n    producer.send(order.id, "a line that is much wider than a phone");\n}',
  );
  await expect(page.locator('.unrecognised')).toContainText(/source code.*producer\.send/s);
  await expect(page.locator('.unrecognised')).toBeFocused();
  await expect(sentence(page)).toBeHidden();
  expect(await stored(page)).not.toContain('producer.send');
  expect(await sideways(page)).toBe(0);
  await axe(page, 'co-partition');

  await page.getByRole('button', { name: 'Use each line as a key' }).click();
  await expect(keyCount(page)).toHaveText('3');
  await expect(sentence(page)).toBeVisible();
  await expect(page.locator('.unrecognised')).toBeHidden();
});

test('unrecognised text leads to facts about its client, and to questions about counts', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await open(page, '', false);
  for (const [name, panel, counts, answer] of [
    ['Why is a consumer idle?', 'consumers', ['3', '4', '8'], '4 of 8'],
    ['What if I add partitions?', 'change', ['12', '18'], '66.7%'],
  ]) {
    await page.locator('[data-field="add"]').focus();
    await paste(page, 'Since we moved checkout to Sarama, the enricher finds no payment for most orders.');
    await expect(page.locator('.client-facts')).toContainText(/Sarama does by default.*fnv1a.*NewMurmur2Partitioner/s);
    await expect(page.locator('.unrecognised mark')).toHaveText('Sarama');
    await expect(page.locator('.client-facts .sample')).toContainText('Sarama: partition 1Java: partition 10');
    const row = page.getByRole('group', { name });
    for (const [index, count] of counts.entries()) await row.getByRole('textbox').nth(index).fill(count);
    await expect(row.getByRole('status')).toContainText(answer);
    await expect(sentence(page)).toBeHidden();
    expect(await stored(page)).not.toContain('enricher');
    expect(await sideways(page)).toBe(0);
    await axe(page, 'co-partition');

    await page.getByRole('button', { name }).click();
    await settled(page);
    await expect(page.locator('.unrecognised')).toBeHidden();
    expect(await settings(page)).toMatchObject({ panel, isOwn: true });
    await expect(sentence(page)).toContainText(answer);
  }
});

test('a Redis password cannot be used as a key', async ({ page }) => {
  await open(page, '', false);
  await paste(page, 'port 6379\nrequirepass hunter2');
  await expect(page.locator('.unrecognised [data-act="close"]')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Use each line as a key' })).toHaveCount(0);
});

test('a secret is neither displayed nor stored, wherever it is pasted', async ({ page }) => {
  await open(page, 'v1:panel=redis', false);
  for (const [field, text] of [
    [null, 'KAFKA_USERNAME=ana\nKAFKA_PASSWORD=hunter2'],
    ['add', 'DB_PASSWORD=hunter2'],
    ['redis.command', 'host: db\npassword: hunter2'],
  ]) {
    if (field) await page.locator(`[data-field="${field}"]`).focus();
    await paste(page, text);
    await expect(page.locator('.unrecognised')).toContainText('may contain credentials');
    expect((await stored(page)) + (await page.locator('.frame').textContent())).not.toContain('hunter2');
    await page.getByRole('button', { name: 'Clear' }).click();
    await expect(sentence(page)).toBeVisible();
  }
  await page.locator('[data-field="redis.command"]').focus();
  await paste(page, '1339518083.107412 [0 127.0.0.1:60866] "MSET" "a" "hunter2" "b" "hunter2"');
  await expect(page.locator('[data-field="redis.command"]')).toHaveValue('MSET a _ b _');
  expect(await stored(page)).not.toContain('hunter2');
});

test('keys that are pasted after a step are imported, and leave the count alone', async ({ page }) => {
  await open(page, '', false);
  await page.locator('.topic-bar input[data-field="b"]').press('ArrowDown');
  await paste(page, 'maple\nbirch\ncedar');
  await expect(keyCount(page)).toHaveText('3');
  expect(await settings(page)).toMatchObject({ b: { partitions: 7 } });
});

test('a link has only the columns in use', async ({ page }) => {
  await open(page, '', false);
  await paste(page, readFileSync(new URL('../fixtures/input/cases/hidden-columns-1.csv', import.meta.url), 'utf8'));
  await expect(keyCount(page)).toHaveText('3');
  expect(await shared(page)).not.toContain('mail.example');
  await page.getByRole('radio', { name: /^email/ }).check();
  await expect.poll(() => page.locator('co-partition').evaluate(({ link }) => link)).toContain('mail.example');
  expect(await stored(page)).not.toContain('FAKETOK');
});

test('a candidate key that is not chosen stays in the tab', async ({ page }) => {
  await open(page, '', false);
  for (const name of ['diagnosis', 'national_id']) {
    await paste(page, `order_id,${name}\no-1,PRIVATE1\no-2,PRIVATE2\no-3,PRIVATE1\n`);
    await expect(page.locator('.key-candidates')).toContainText(name);
    await page.getByRole('button', { name: 'Pasted text' }).click();
    await expect(page.locator('[data-kept]')).toHaveText('Columns kept for the link: order_id.');
    await page.getByRole('button', { name: 'Back to the charts' }).click();
    await expect.poll(() => stored(page)).toContain('o-3');
    expect(await shared(page)).not.toContain('PRIVATE');
  }
});

test('records replace the topics of the example', { tag: '@full' }, async ({ page }) => {
  await open(page, '', false);
  await paste(page, readFileSync(new URL('../fixtures/input/follow-up/console.txt', import.meta.url), 'utf8'));
  await expect(page.locator('.assumed')).toContainText('covers 7 of 12 partitions');
  expect(await settings(page)).toMatchObject({ topics: 1, a: { name: 'my-topic', partitions: 12, client: 'java' } });
});

test('the review says when another reading has replaced the earlier keys', async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&a=6&rows=mine', false);
  await paste(page, '"oak",5\n"elm",7\n"fir",9\n');
  await page.locator('[data-act="review"]').first().click();
  const notice = page.locator('.import .issue');
  const header = page.getByLabel('First row is a header');
  await expect(header).toBeVisible();
  await expect(notice).toBeHidden();
  await header.click();
  await expect(notice).toBeVisible();
  await expect(notice).toHaveText('This replaced your keys. Undo restores them.');
  await page.locator('[data-act="undo"]').click();
  await expect(sentence(page)).toContainText('4 keys');
});
