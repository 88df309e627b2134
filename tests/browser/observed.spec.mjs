// Pasted cluster output. The diagnoses themselves are tested in tests/native/observed.rs.

import { readFileSync } from 'node:fs';

import { axe, expect, field, open, panel, sentence, test, verdict } from './support.mjs';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const file = (name) => readFileSync(new URL(`../fixtures/observed/${name}`, import.meta.url), 'utf8');

async function paste(page, text) {
  await page.evaluate((value) => navigator.clipboard.writeText(value), text);
  await page.keyboard.press('ControlOrMeta+V');
}

test('a group description and recorded kcat output name the hot key and the producer', async ({ page }) => {
  // The description has the end offsets that kcat reported for the sampled topic.
  const rows = [...file('cases/kcat-offsets.txt').matchAll(/\[(\d)] offset (\d+)/g)].map(
    ([, n, end]) => `pay payouts ${n} ${end} ${end} 0 app-secret${n} /192.0.2.1 app`,
  );
  await open(page, '', false);
  await field(page, 'a').focus();
  await paste(
    page,
    ['GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID', ...rows].join('\n'),
  );
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'hot-partition');
  expect(await page.locator('.frame').innerText()).not.toMatch(/BBCA|market-updates|notifications/);
  await expect(field(page, 'a')).toBeFocused();
  await expect(field(page, 'a')).not.toBeEditable();

  await paste(page, file('kcat-partition-0.txt'));
  await expect(sentence(page)).toContainText(/merchant-17 makes partition 0 of payouts hot/);
  await expect(page.locator('.assumed')).toContainText('librdkafka');
  await expect(page.locator('.fix')).toContainText('more specific key than merchant-17');
  expect(await page.locator('co-partition').evaluate((element) => element.link)).not.toMatch(/secret|192\.0/);
  await axe(page, 'co-partition');

  await page.getByRole('button', { name: 'Remove Keys' }).click();
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'hot-partition');
  await page.getByRole('button', { name: 'Remove Consumer group pay' }).click();
  // Nothing is left, and the example does not come back.
  await expect(page.locator('.sources')).toBeHidden();
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'no-keys');
  expect(await page.locator('.stage').innerText()).not.toMatch(/merchant|BBCA/);
});

test(
  'topics and what-ifs can be selected, and other pastes go where they belong',
  { tag: '@full' },
  async ({ page }) => {
    await open(page, '', false);
    await paste(page, file('cases/group-many-topics-1.txt'));
    await field(page, 'observed.members').fill('4');
    await expect(sentence(page)).toContainText('range and a group of 4');
    await panel(page, 'load');
    await page.locator('[data-field="observed.topic"]').selectOption('vessels');
    await expect(sentence(page)).toContainText('The load of vessels is even.');

    await paste(page, 'java.lang.NullPointerException\n\tat a.B.c(B.java:1)');
    await expect(page.locator('.unrecognised')).toContainText('stack trace');
    await page.getByRole('button', { name: 'Clear' }).click();
    await page.locator('[data-field="add"]').focus();
    await paste(page, 'a key of five words');
    await expect(page.locator('[data-field="add"]')).toHaveValue('a key of five words');
  },
);
