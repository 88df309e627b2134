// Who gets into a room, and for how long.

import { writeFileSync } from 'node:fs';

import { newSecrets } from '../../workshop/secrets.mjs';
import { SHORT, confirm, count, each, enter, next, pair, press, scan, shows, test, vote } from './room.mjs';
import { axe, expect, sideways } from './support.mjs';

test('a phone joins by the QR code or by typing the key, and shares no key', async ({ room }) => {
  await room.start();
  const [{ key }, slide] = [room.server.access.secrets, await room.slide()];
  await expect(count(slide)).toHaveText('0 joined');
  const address = await scan(slide);
  expect(address).toBe(room.address(`/join?key=${key}`));
  await expect(slide.locator('.address')).toHaveText(address.replace('http://', ''));
  const scanned = await room.open(address);
  await expect(count(slide)).toHaveText('1 joined');

  const typing = await room.open(room.address('/'), { width: 320, height: 568 });
  await expect(typing.getByLabel('Join key')).toBeFocused();
  await typing.keyboard.type('acde fhjk\n');
  await expect(typing.getByLabel('Join key')).toHaveAccessibleDescription(/^That is not this room’s key/);
  await expect(typing.getByLabel('Join key')).toHaveValue('acde fhjk');
  await axe(typing);
  expect(await sideways(typing)).toBe(0);
  await typing.getByLabel('Join key').fill(key.toUpperCase().replaceAll('-', ' '));
  await press(typing, 'Join');
  await expect(count(slide)).toHaveText('2 joined');

  // An app's browser hands its address to another one, which has no cookie.
  await next(slide, 2);
  await vote(scanned, 1);
  await vote(await room.open(scanned.url()), 2);
  await expect(count(slide)).toHaveText('2 of 3 have voted');

  await scanned.locator('[data-do="close"]').click();
  await scanned.evaluate(() =>
    addEventListener('copy', () => (window.copied = String(getSelection()) || document.activeElement.value)),
  );
  await press(scanned, 'Share');
  await press(scanned, 'Copy link');
  await expect.poll(() => scanned.evaluate(() => window.copied)).toContain(room.address('/#v1:'));
});

test('the notes of an own lesson reach the notes view, and no attendee', async ({ room }, info) => {
  const steps = [{ link: 'v1:a=6&b=8', question: 'Ours?', notes: ['Mention the outage'] }];
  writeFileSync(info.outputPath('talk.json'), JSON.stringify({ steps }));
  await room.start(info.outputPath('talk.json'));
  const [phone, replies] = [await room.open('about:blank'), []];
  phone.on('requestfinished', async (request) => replies.push(await (await request.response()).text().catch(String)));
  await phone.goto(room.address(`/join?key=${room.server.access.secrets.key}`));
  const [slide, notes] = await Promise.all([room.slide('v1:lesson=workshop.json&view=present'), room.device('/notes')]);
  await pair(notes, room);
  await next(slide);
  await expect(notes.locator('main')).toContainText('Mention the outage');
  await vote(phone, 1);
  await next(slide, 2);
  await expect(phone.locator('.end li')).toHaveCount(1);
  expect(replies.filter((text) => text.includes('Ours?')).length).toBeGreaterThan(2);
  expect([...replies, phone.url()].filter((text) => text.includes('outage'))).toEqual([]);
});

/** A class in which one phone has voted and sent a name, the presenter has sent and typed keys, and the notes view is paired. */
async function holdClass(room) {
  await room.start();
  const [slide, phone, notes] = await Promise.all([room.slide(), room.device('/join'), room.device('/notes')]);
  await pair(notes, room);
  await next(slide, 2);
  await vote(phone, 1);
  await next(slide);
  await enter(phone, 'maple');
  await expect(notes.locator('main')).toContainText('maple');
  await press(slide, 'Send TLKM');
  await enter(slide, 'Priya');
  await shows([slide], 'Priya');
  await slide.getByLabel('Your name').fill('Priya R');
  return { slide, phone, notes };
}

/** The earlier devices are locked out, and the phone starts afresh with the new key. */
async function expectCleanStart(room, { slide, phone, notes }) {
  await expect(count(slide)).toHaveText('0 joined');
  await each([phone, notes], (page) => expect(page.getByRole('status').first()).toContainText('new join key'));
  await expect(notes.locator('main')).not.toContainText('maple');
  expect((await phone.reload()).status()).toBe(403);
  await phone.goto(await scan(slide));
  await next(slide, 2);
  await expect(count(slide)).toHaveText('0 of 1 have voted');
  await vote(phone, 2);
  await next(slide);
  await shows([slide], '0 of 1 sent a key');
  await expect(slide.locator('.record')).toHaveText(Array(3).fill('BBCA'));
  await expect(slide.getByLabel('Your name')).toHaveValue('');
  const { items, entry } = await slide.evaluate(() => ({
    items: [['address', location.href], ...Object.entries(sessionStorage)],
    entry: JSON.stringify(history.state),
  }));
  expect(items.join()).not.toContain('maple');
  // An earlier history entry keeps what the presenter tried, as its address does.
  const isCurrent = ([name]) => entry.includes(/^copartition-tab:(.+)/.exec(name)?.[1] ?? '');
  expect(items.filter(isCurrent).join()).not.toContain('Priya');
  await notes.goto(room.address(`/notes?key=${room.server.access.secrets.key}`));
  await expect(notes.getByLabel('The code in the terminal')).toBeVisible();
}

test('a new class starts clean, also in the same tab', async ({ room }) => {
  const devices = await holdClass(room);
  await room.stop();
  await room.start(undefined, newSecrets());
  await expect(devices.slide.locator('.room-notice')).toContainText('This address is not the presenter’s');
  await expect(count(devices.slide)).toHaveText('0 joined');
  await devices.slide.goto(room.presenter());
  await expectCleanStart(room, devices);
});

test('the join slide of a used room offers a new one, and asks first', async ({ room }) => {
  const devices = await holdClass(room);
  const [{ slide }, { key }] = [devices, room.server.access.secrets];
  await expect(slide.locator('.room-notice')).toBeEmpty();
  for (let page = 0; page < 3; page += 1) await press(devices.notes, 'Back');
  await expect(slide.locator('.join-slide')).toBeVisible();
  await confirm(slide, 'New room', 'dismiss');
  await expect(slide.locator('.address')).toContainText(key);
  await confirm(slide, 'New room');
  await expect(slide.locator('.address')).not.toContainText(key);
  await slide.reload();
  await expectCleanStart(room, devices);
});

test('a new room after the recap has none of the presenter’s guesses and tries', async ({ room }) => {
  const devices = await holdClass(room);
  const { slide } = devices;
  await next(slide, 3);
  await slide.keyboard.press('2');
  await shows([slide], 'Your guess');
  await next(slide, 2);
  await enter(slide, 'Priya');
  await shows([slide], 'Priya');
  await slide.evaluate((link) => (location.hash = link), `${SHORT}&lesson.step=13`);
  await shows([slide], 'Lesson complete');
  await slide.keyboard.press('q');
  await confirm(slide, 'New room');
  await expectCleanStart(room, devices);

  await slide.evaluate((link) => (location.hash = link), `${SHORT}&lesson.step=13`);
  await slide
    .locator('.end li button')
    .nth(1)
    .evaluate((rule) => rule.click());
  await expect(slide.locator('[data-correct]')).toBeVisible();
  await expect(slide.locator('.floor')).not.toContainText('Your guess');
  await next(slide, 2);
  await expect(slide.getByLabel('Type a key')).toHaveValue(/^(?!Priya)/);
});
