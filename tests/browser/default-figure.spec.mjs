// The default figure has the page's sign, topic bar and Redis switch.

import { article, drawn } from './article.mjs';
import { expect, test } from './support.mjs';

test('the page, the default figure and a caption show the same sign', async ({ page }) => {
  const forms = ['controls="all"', '', 'compact caption'];
  await article(page, {
    figure: forms.map((form) => `<co-partition ${form}></co-partition>`).join(''),
    css: 'main { display: grid; grid-template-columns: 100%; } main > * { grid-area: 1 / 1; }',
  });
  const signs = page.locator('[part=verdict] .sign, .headline-sign .sign, [part=caption] .sign');
  for (const [link, sign] of [
    ['v1:origin=own&a=6&b=6&join=keyed&a.format=avro-string&b.format=avro-string&rows=maple;birch;cedar', 'neutral'],
    ['v1:b=6', 'on'],
    ['v1:panel=redis', 'off'],
    ['v1:topics=1&a=3&panel=load&rows=jakarta,700;bandung,100;medan,100;bali,100', 'hot'],
  ]) {
    await page.locator('co-partition').evaluateAll((all, link) => all.forEach((one) => (one.link = link)), link);
    await expect(signs, link).toHaveClass(forms.map(() => `sign ${sign}`));
  }
});

test("a figure's topics are set in their popovers, without loading the page's code", async ({ page }) => {
  const asked = [];
  page.on('request', (request) => asked.push(new URL(request.url()).pathname));
  await article(page, { figure: '<co-partition link="v1:b=6&topics=3&t3=8&t3.name=trades"></co-partition>' });
  const figure = page.locator('co-partition');
  const settings = () => figure.evaluate(({ report }) => report.settings);
  await drawn(figure);
  await figure.getByRole('button', { name: /^(?!Add|Remove).*trades/ }).click();
  await figure.getByRole('button', { name: /trades.* B$/ }).click();
  await expect.poll(settings).toMatchObject({ b: { name: 'trades', partitions: 8 } });
  await figure.getByRole('button', { name: /^(?!Add|Remove).*trades/ }).click();
  await figure.getByRole('combobox', { name: 'Join type' }).selectOption('none');
  await expect.poll(settings).toMatchObject({ join: 'none' });
  expect(asked.filter((path) => path.includes('/app/'))).toEqual([]);
});

test('a Redis figure has the hash-tag switch and its key patterns', async ({ page }) => {
  await article(page, { figure: '<co-partition preset="crossslot"></co-partition>' });
  const figure = page.locator('co-partition');
  await figure.getByRole('switch').click();
  await expect.poll(() => figure.evaluate(({ report }) => report.redis.together)).toBe(10);
  await figure.getByRole('button', { name: /^market:/ }).click();
  await figure.getByRole('textbox', { name: /market-updates/ }).fill('price:<key>');
  await expect.poll(() => figure.evaluate(({ report }) => report.settings.patternA)).toBe('price:<key>');
});
