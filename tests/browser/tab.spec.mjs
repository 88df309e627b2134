// Back, Forward and a reload restore the whole scenario, apart from what is never stored.

import { randomUUID } from 'node:crypto';

import { seeded } from '../seeded.mjs';
import { act, expect, field, menu, open, paste, sentence, settled, test } from './support.mjs';
import { WAYS, lines, marksOf, openFile, pasteInto } from './ways.mjs';

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 800 } });

const SEED = Number(process.env.SEED ?? 1);
const ACTIONS = Number(process.env.ACTIONS ?? 5);
/** The ways that are also checked outside the full run. */
const SAMPLE = ['a CSV with three id columns', 'a scan'];

const element = (page) => page.locator('co-partition[controls="all"]');
const visible = (page, selector) => page.locator(selector).filter({ visible: true });

/** Waits until the address has the last change. It follows after a pause. */
async function addressed(page) {
  await settled(page);
  await page.waitForTimeout(400);
  await settled(page);
}

/** What the user sees, without the controls that need the undo history or the file's own bytes. */
const screenOf = (page) =>
  element(page).evaluate(({ shadowRoot }) => {
    // Some controls appear only beside the focus.
    shadowRoot.activeElement?.blur();
    const all = (selector) => [...shadowRoot.querySelectorAll(selector)].filter((one) => one.checkVisibility());
    const texts = (selector) => all(selector).map(({ textContent }) => textContent);
    const neverStored =
      '.source *, .inputwarnings *, [data-menu="add-candidate"], [data-act="undo"], [data-act="redo"]';
    const describe = (control) =>
      [
        control.ariaLabel ?? control.textContent.slice(0, 80),
        control.value,
        control.checked,
        ...['ariaChecked', 'ariaPressed', 'ariaSelected', 'ariaDisabled'].map((state) => control[state]),
      ].join('|');
    return {
      headline: texts('.says'),
      tags: texts('.tags'),
      hint: [...texts('.entry p > span'), ...all('[data-field="add"]').map(({ placeholder }) => placeholder)],
      warnings: texts('.inputwarnings :is(.unread, [data-warning]:not([data-warning="other-sheets"]) > span)'),
      cards: texts('.candidate'),
      controls: all('button, input, select, textarea')
        .filter((control) => !control.matches(neverStored))
        .map(describe),
    };
  });

/** Clicks one of these controls, if there is any. */
async function clickAny(page, selector, random) {
  const controls = await visible(page, selector).all();
  if (controls.length > 0) await random.pick(controls).click();
}

const MOVES = {
  tab: (page, random) => clickAny(page, '[role="tab"][aria-selected="false"]', random),
  async count(page, random) {
    const count = field(page, random.pick(['a', 'b', 'masters']));
    if (await count.isVisible()) await count.fill(String(3 + random.below(30)));
  },
  async column(page, random) {
    await page.getByRole('tab', { name: 'Load' }).click();
    await settled(page);
    await clickAny(page, '.candidate:has(input:not(:checked))', random);
  },
  pin: (page, random) => clickAny(page, '.keylist li:nth-child(-n + 5) .name', random),
  async key(page, random) {
    await field(page, 'add').pressSequentially(`typed${random.below(100)}\n`);
    await settled(page);
    await field(page, 'add').fill('');
  },
  tags: (page, random) => clickAny(page, '[role="switch"]:not([aria-disabled])', random),
  async fix(page) {
    if (!(await act(page, 'preview').isVisible())) return;
    await act(page, 'preview').click();
    await settled(page);
    await ((await act(page, 'apply').isVisible()) ? act(page, 'apply').click() : page.keyboard.press('Escape'));
  },
};

const RETURNS = {
  reload: (page) => page.reload(),
  async 'Back and Forward'(page) {
    await page.goBack();
    await settled(page);
    await page.goForward();
  },
  async 'New and Back'(page) {
    await act(page, 'new').click();
    await page.waitForURL(/rows=&assumed=a,a.client,members,masters$/);
    await page.goBack();
  },
};

for (const [index, [way, importMarks]] of Object.entries(WAYS).entries())
  test(`${way} outlasts Back and a reload`, { tag: SAMPLE.includes(way) ? [] : '@full' }, async ({ page }, info) => {
    test.setTimeout(60_000 + 20_000 * ACTIONS);
    const random = seeded(SEED * 100 + index);
    await open(page, '', false);
    await importMarks(page, marksOf(random), info);
    await expect.poll(() => element(page).evaluate(({ link }) => link), { timeout: 30_000 }).toContain('imported=');
    for (let turn = 0; turn <= ACTIONS; turn += 1) {
      const [name, move] = turn === 0 ? ['import', () => {}] : random.pick(Object.entries(MOVES));
      const [back, comeBack] = random.pick(Object.entries(RETURNS));
      await test.step(`${name}, then ${back}`, async () => {
        await move(page, random);
        await page.mouse.move(0, 0);
        await addressed(page);
        const before = await screenOf(page);
        expect([before.headline.length, before.hint.length, before.controls.length]).not.toContain(0);
        await comeBack(page);
        await expect(async () => expect(await screenOf(page)).toEqual(before)).toPass({ timeout: 15_000 });
      });
    }
  });

const storage = (page) =>
  page.evaluate(() => JSON.stringify([location.href, history.state, { ...sessionStorage }, { ...localStorage }]));

test('a planted password is in no storage', async ({ page }) => {
  const command = page.locator('textarea[data-field="redis.command"]');
  const plants = {
    configuration: () =>
      paste(page, 'bootstrap.servers=kafka:9092\npartitioner=murmur2_random\nsasl.password=hunter2\nclient.id=hunter2'),
    'unrecognised text': () => paste(page, 'export REDIS_PASSWORD=hunter2\nexport DEBUG=1'),
    'client ids': () =>
      paste(
        page,
        lines([
          'GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID',
          ...[0, 1, 2].map((n) => `billing orders ${n} 10 ${20 + n} ${10 + n} hunter2-${n}-id /192.0.2.1 hunter2-${n}`),
        ]),
      ),
    recording: () =>
      paste(
        page,
        lines(
          ['"AUTH" "hunter2"', '"MULTI"', '"SET" "user:1" "hunter2"', '"SET" "cart:1" "hunter2"', '"EXEC"'].map(
            (words, n) => `1700000000.00010${n} [0 192.0.2.1:1] ${words}`,
          ),
        ),
      ),
    'a column of a file': () =>
      openFile(
        page,
        'users.csv',
        lines(['user_id,team_id,password', ...Array.from({ length: 90 }, (_, n) => `u${n},t${n % 9},hunter2-${n}`)]),
      ),
    async 'a rejected value'() {
      await field(page, 'a').fill('hunter2');
      await field(page, 'b').fill('9');
    },
    async 'a command whose keys get tags'() {
      await field(page, 'add').pressSequentially('maple\n');
      await page.getByRole('tab', { name: 'Redis' }).click();
      await page.getByRole('button', { name: 'Try a command' }).click();
      await pasteInto(page, command, 'MSET user:1 hunter2 cart:1 hunter2');
      await expect(command).toHaveValue(/^MSET/);
      await page.getByRole('switch', { name: 'Hash tags' }).click();
      await expect(command).toHaveValue(/user:\{1\}/);
    },
    async 'a command that is too long for a link'() {
      await page.getByRole('tab', { name: 'Redis' }).click();
      await command.fill(`MSET ${Array.from({ length: 900 }, (_, n) => `{user}:${n} hunter2`).join(' ')}`);
    },
  };
  for (const [name, plant] of Object.entries(plants)) {
    await open(page, '', false);
    await page.getByRole('tab', { name: 'Alignment' }).click();
    await page.getByRole('tab', { name: 'Mapping' }).click();
    await plant();
    await addressed(page);
    const stored = await storage(page);
    expect(stored, name).toContain('copartition-tab:');
    expect(stored.includes('hunter2'), name).toBe(false);
  }
});

/** Reloads, and returns whether the browser asked first. */
async function reloadAsks(page) {
  let hasAsked = false;
  const accept = (dialog) => {
    hasAsked = dialog.type() === 'beforeunload';
    return dialog.accept();
  };
  page.on('dialog', accept);
  await page.reload();
  page.off('dialog', accept);
  return hasAsked;
}

async function openKeys(page, name, rows) {
  await open(page, '', false);
  // A browser asks only after the user has used the page.
  await field(page, 'add').click();
  await openFile(page, name, lines(rows));
  await expect(page.locator('.source')).toContainText(name, { timeout: 30_000 });
  await addressed(page);
}

const uuids = (length) => Array.from({ length }, () => randomUUID());

test('95,000 UUIDs outlast a reload without a question', { tag: '@full' }, async ({ page }) => {
  await openKeys(page, 'ids.txt', uuids(95_000));
  const result = await sentence(page).textContent();
  await expect(page.locator('#note')).toContainText('A reload keeps it.');
  expect(await reloadAsks(page)).toBe(false);
  await expect(sentence(page)).toHaveText(result, { timeout: 30_000 });
});

test('the browser asks before it loses keys that are too large to store', async ({ page }) => {
  await openKeys(page, 'ids.txt', uuids(120_000));
  await expect(page.locator('#note')).toContainText('A reload loses it.');
  expect(await reloadAsks(page)).toBe(true);
  await expect(sentence(page)).toContainText('The data is not loaded.');
  await expect(visible(page, '[part="notice"]')).toContainText('Open the file or paste it again.');
  await expect(page.locator('#note')).toBeEmpty();
  expect(await reloadAsks(page)).toBe(false);
});

test('the key column stays if only another column is too large to store', { tag: '@full' }, async ({ page }) => {
  await openKeys(page, 'events.csv', ['tenant_id,event_id', ...uuids(120_000).map((id, n) => `t-${n % 200},${id}`)]);
  await page.locator('.candidate', { hasText: 'tenant_id' }).click();
  await addressed(page);
  expect(await reloadAsks(page)).toBe(true);
  await expect(visible(page, '[part="notice"]')).toContainText('could not store all of the data');
  expect(await element(page).evaluate(({ report }) => report.keys.distinct)).toBe(200);
});

test('only the oldest scenarios make room, and only if that helps', { tag: '@full' }, async ({ page }) => {
  const sizes = () =>
    page.evaluate(() => Object.values(sessionStorage).flatMap(({ length }) => (length > 1e6 ? length : [])));
  await openKeys(page, 'first.txt', uuids(40_000));
  await page.evaluate(() => sessionStorage.setItem('copartition:slide', 'x'.repeat(1_500_000)));
  const openMore = async (name, length) => {
    await openFile(page, name, lines(uuids(length)));
    await expect(page.locator('.source')).toContainText(`${name}${length.toLocaleString('en')} keys`);
    await addressed(page);
    return (await sizes()).map((size) => Math.round(size / 1e5)).toSorted();
  };
  expect(await openMore('too-large.txt', 100_000)).toEqual([15, 19]);
  expect(await openMore('second.txt', 50_000)).toEqual([15, 24]);
});

test('a link whose keys did not fit shows its settings', async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&data=1206&imported=keys', false);
  await expect(visible(page, '[part="notice"]')).toContainText('1,206 keys did not fit');
  await expect(field(page, 'a')).toBeVisible();
});

test('Share says that only the observations of two large samples are missing', async ({ page }) => {
  const sample = (topic) =>
    lines(
      Array.from({ length: 3000 }, (_, offset) => {
        const [id, ts] = [offset % 865, 1_700_000_000_000 + offset * 1000];
        return JSON.stringify({ topic, partition: id % 6, offset, ts, key: `customer-${id}` });
      }),
    );
  await open(page, '', false);
  await openFile(page, 'orders.json', sample('orders'));
  await expect(page.locator('.source')).toContainText('orders.json');
  await openFile(page, 'payments.json', sample('payments'));
  await act(page, 'assign-new').click();
  await menu(page, 'share');
  await expect(act(page, 'copy-link')).toHaveText('Copy link with 865 keys');
  await expect(act(page, 'copy-link')).toHaveAccessibleDescription(/includes the keys, but not the partitions/);
});

test('the key column of a link without its data stays once the file is open', async ({ page }) => {
  const link = () => element(page).evaluate(({ link }) => link);
  const openOrders = async () => {
    await WAYS['a CSV with three id columns'](page, marksOf(seeded(1)));
    await expect(page.locator('.source')).toContainText('orders.csv');
  };
  await open(page, '', false);
  await openOrders();
  await page.locator('.candidate:has(input:not(:checked))').last().click();
  await addressed(page);
  const [whole, address] = [await link(), page.url()];
  expect(address).toContain('a.key=');
  await open(page, new URL(address).hash.slice(1), false);
  await openOrders();
  await addressed(page);
  expect([await link(), page.url()]).toEqual([whole, address]);
});

test("a salt does not change the number of a file's keys", async ({ page }) => {
  await open(page, 'v1:topics=1&panel=load', false);
  await openFile(page, 'tiny.csv', 'tenant,count\nacme,900\nb,10\nc,10\nd,10\ne,10\nf,10\n');
  await expect(page.locator('.source')).toContainText('tiny.csv6 keys');
  await element(page).evaluate((one) => one.edit('a.salt', '8'));
  await settled(page);
  expect(await element(page).evaluate(({ report }) => report.keys.distinct)).toBeGreaterThan(6);
  await expect(page.locator('.source')).toContainText('tiny.csv6 keys');
});
