// Figures with a caption: one control, one chart and one result.

import { article, drawn } from './article.mjs';
import { OWN, PANELS } from './own.mjs';
import { axe, expect, settled, test } from './support.mjs';

const captioned = (attributes) => `<co-partition compact caption ${attributes}></co-partition>`;
const result = (figure) => figure.locator('[part=caption]');

/** The figure's height, and the parts whose content does not fit. */
function layout(figure) {
  const isCut = (part) => part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 1;
  const parts = [...figure.shadowRoot.querySelectorAll('.compact, [part=caption]')];
  return { height: figure.offsetHeight, cut: parts.filter(isCut).map((part) => part.textContent.slice(-150)) };
}

for (const [width, lang, links, tag] of [
  [320, 'en', ['v1:'], []],
  [320, 'id', ['v1:', ...Object.values(OWN)], '@full'],
  [680, 'en', ['v1:', ...Object.values(OWN)], '@full'],
])
  test(`every panel fits 460 pixels at a width of ${width}, in ${lang}`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    await article(page, { figure: captioned(`controls="a" lang="${lang}"`) });
    const figure = page.locator('co-partition');
    await drawn(figure);
    for (const link of links)
      for (const panel of PANELS) {
        await figure.evaluate((element, properties) => void Object.assign(element, properties), { link, panel });
        await settled(page);
        await expect(result(figure)).not.toBeEmpty();
        expect.soft(await figure.evaluate(layout), panel).toEqual({ height: 460, cut: [] });
      }
  });

test('listed values are segments, or a menu where they do not fit', async ({ page }) => {
  const controls = 'b.client=java|confluent-kafka-python|sarama-hash';
  await article(page, { figure: captioned(`preset="wrong-client" controls="${controls}"`) });
  const figure = page.locator('co-partition');
  await expect(result(figure)).toContainText(/^0 of 10/);
  await expect(figure).toHaveJSProperty('controls', controls);
  await expect(figure.getByRole('combobox')).toHaveCount(0);
  await figure.getByRole('button', { name: 'Java' }).press('Enter');
  await expect(result(figure)).toContainText('10 of 10');
  await page.setViewportSize({ width: 320, height: 800 });
  await expect(figure.getByRole('button')).toHaveCount(0);
  await figure.getByRole('combobox').selectOption('confluent-kafka-python');
  await expect(result(figure)).toContainText(/^0 of 10/);
  await axe(page);
});

test("the reader's key carries into another figure, uncounted", async ({ page }) => {
  const typed = captioned('id="key" link="v1:topics=1&panel=trace&trace.view=route&yours=jakarta" controls="yours"');
  await article(page, { figure: typed + captioned('id="join" key-from="key"') });
  const [input, join] = [page.getByRole('textbox', { name: 'Your key' }), page.locator('#join')];
  const carried = () => join.evaluate(({ report }) => report?.yours);
  await input.fill('order-1062');
  await expect(result(page.locator('#key'))).toContainText('partition 3');
  await expect.poll(carried).toMatchObject({ key: 'order-1062', a: 3, b: 5 });
  await expect(result(join)).toContainText('1 of 10');
  await input.fill('<b>&b=6');
  await expect.poll(carried).toMatchObject({ key: '<b>&b=6' });
  await input.clear();
  await expect.poll(carried).toMatchObject({ key: 'jakarta' });
});

test('a concealed figure tells nobody its result', async ({ page }) => {
  await article(page, { figure: captioned('concealed controls="b"') });
  const figure = page.locator('co-partition');
  await expect(result(figure)).toContainText('guess');
  await expect(figure.getByRole('button')).toHaveCount(0);
  await expect(figure.getByRole('img')).toHaveAccessibleName(/^Chart without its result\. .* BBCA \(24%\)/);
  await expect(figure.getByRole('img')).not.toHaveAttribute('tabindex');
  await figure.evaluate((element) => (element.concealed = false));
  await expect(result(figure)).toContainText('1 of 10');
});

test("a standard figure's lookup reads in order", async ({ page }) => {
  await article(page, { figure: `<co-partition controls="none" link="${OWN['one key']}"></co-partition>` });
  await expect(page.locator('.says')).toContainText('goes to partition 10 of 12.');
});
