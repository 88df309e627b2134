// Numbers that are typed with thousands separators.

import { article } from './article.mjs';
import { expect, field, open, paste, settled, test } from './support.mjs';

const reportOf = (page) => page.locator('co-partition').evaluate((element) => element.report);

async function type(input, text) {
  await input.clear();
  await input.pressSequentially(text);
  await settled(input.page());
}

test('a count takes thousands separators, and reports any other comma or dot', async ({ page }) => {
  await open(page, '', false);
  const count = field(page, 'a');
  const partitions = async () => (await reportOf(page)).settings.a.partitions;
  for (const [text, expected] of Object.entries({ '1,000': 1000, '2.000': 2000, '3 000': 3000 })) {
    await type(count, text);
    expect(await partitions()).toBe(expected);
    await expect(count).toHaveValue(text);
    await expect(count).not.toHaveAttribute('aria-invalid');
  }
  await count.press('ArrowUp');
  await expect(count).toHaveValue('3001');
  for (const text of ['1,5', '1.5', '1,00', '1,000.000']) {
    await type(count, text);
    await expect(count).toHaveAccessibleDescription(new RegExp(`“${text}” is not a`));
  }
});

test('Enter confirms an assumed count that has a separator', { tag: '@full' }, async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&rows=mango;kiwi&panel=consumers&assumed=a,members', false);
  await type(field(page, 'members'), '1.000\n');
  expect((await reportOf(page)).consumers.members).toBe(1000);
  await expect(field(page, 'members')).toHaveValue('1000');
});

test("a rate's dot follows the language", { tag: '@full' }, async ({ page }) => {
  for (const [lang, rate] of Object.entries({ en: 1.5, id: 1500 })) {
    await open(page, `v1:topics=1&panel=lag&lang=${lang}`, false);
    await type(field(page, 'rate'), '1.500');
    expect((await reportOf(page)).plan.rate).toBe(rate);
  }
});

test("a figure's count takes a separator", { tag: '@full' }, async ({ page }) => {
  await article(page, { figure: '<co-partition controls="b"></co-partition>' });
  await type(field(page, 'b'), '1,000');
  expect((await reportOf(page)).settings.b.partitions).toBe(1000);
});

test('a question about counts takes a separator', { tag: '@full' }, async ({ page }) => {
  await open(page, '', false);
  await paste(
    page,
    'java.lang.IllegalStateException: Something failed\n\tat com.example.Main.run(Main.java:42)\n\tat com.example.Main.main(Main.java:7)',
  );
  const question = page.locator('.count-question').filter({ visible: true }).first();
  await type(question.getByRole('textbox').first(), '1,000');
  await type(question.getByRole('textbox').last(), '2.000\n');
  await expect(field(page, 'a')).toHaveValue('1000');
  await expect(field(page, 'b')).toHaveValue('2000');
});
