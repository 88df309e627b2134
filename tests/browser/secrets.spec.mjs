// A secret that is typed or pasted into a field reaches neither the URL nor storage. What counts as one is tested natively.

import { expect, menu, open, sentence, settled, test } from './support.mjs';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const OWN = 'v1:origin=own&a=6&b=8&join=keyed&rows=acme;globex';
const box = (page, name) => page.locator(`[data-field="${name}"]`).filter({ visible: true }).last();
const openEditor = (page) => page.getByRole('button', { name: 'Edit', exact: true }).click();

/** The link that the URL and every export are made from, and the storage. */
async function stored(page) {
  await settled(page);
  return page
    .locator('co-partition')
    .evaluate(({ link }) =>
      JSON.stringify([link, location.href, history.state, { ...sessionStorage }, { ...localStorage }]),
    );
}

test('the command box keeps the values that the link omits', async ({ page }) => {
  await open(page, `${OWN}&panel=redis`, false);
  await page.getByRole('button', { name: 'Try a command' }).click();
  await box(page, 'redis.command').fill('AUTH hunter2\nMSET a hunter2 b hunter2');
  await expect(page).toHaveURL(/MSET%20a%20_%20b%20_/);
  await menu(page, 'cluster');
  await box(page, 'masters').fill('5');
  expect(await stored(page)).not.toContain('hunter2');
  await expect(box(page, 'redis.command')).toHaveValue('AUTH hunter2\nMSET a hunter2 b hunter2');
});

test('typed text is classified like a paste', async ({ page }) => {
  await open(page, OWN, false);
  await openEditor(page);
  await box(page, 'rows').fill('New York City\nREDIS_PASSWORD=hunter2\nacme');
  await expect(page.locator('.editor')).toContainText('Line 2 does not look like a key');
  expect(await stored(page)).toContain('rows=New%20York%20City;acme');
  await box(page, 'add').fill('MSET a 1 b 2');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toContainText('CROSSSLOT');
});

/** Views that together have every kind of text field. */
const VIEWS = {
  keys: ['', openEditor],
  topic: [
    '&a.format=pattern&a.client=kinesis',
    async (page) => (await menu(page, 'topic-a')).locator('summary').click(),
  ],
  records: ['&panel=records'],
  producer: ['&panel=producer'],
  plan: ['&panel=plan', (page) => menu(page, 'rates')],
  redis: ['&panel=redis&redis.keys=patterns&redis.a=a:<key>&redis.b=b:<key>'],
  cluster: [
    '&panel=redis',
    async (page) => {
      await (
        await menu(page, 'cluster')
      )
        .locator('details')
        .evaluateAll((all) => all.forEach((details) => (details.open = true)));
    },
  ],
};

for (const [view, [fields, reveal]] of Object.entries(VIEWS))
  for (const way of ['typed', 'pasted'])
    test(`a secret that is ${way} into any field is not stored: ${view}`, { tag: '@full' }, async ({ page }) => {
      test.slow();
      const inputs = page.locator('input[type="text"], textarea').filter({ visible: true });
      const start = async () => {
        await page.goto('about:blank');
        await open(page, OWN + fields, false);
        await reveal?.(page);
        await settled(page);
      };
      await start();
      const count = await inputs.count();
      expect(count).toBeGreaterThan(1);
      for (let index = 0; index < count; index++) {
        // A handle, since the focus may close a popover and so change the list.
        const input = await inputs.nth(index).elementHandle();
        const name = await input.getAttribute('data-field');
        await input.focus();
        await input.selectText();
        await page.evaluate(() => navigator.clipboard.writeText('REDIS_PASSWORD=hunter2'));
        await (way === 'typed' ? page.keyboard.type('AUTH hunter2') : page.keyboard.press('ControlOrMeta+V'));
        await page.keyboard.press('Enter');
        // The editor and the URL wait for a pause in the input.
        await page.waitForTimeout(500);
        expect(await stored(page), name).not.toContain('hunter');
        await start();
      }
    });
