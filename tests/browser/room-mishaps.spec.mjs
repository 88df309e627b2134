// What goes wrong in a class: a lost server, an early guess, a closed lesson, a slip of the presenter's.

import { writeFileSync } from 'node:fs';

import { SHORT, count, each, enter, next, press, setAsleep, shows, test, vote, votes } from './room.mjs';
import { axe, expect } from './support.mjs';

const wayBack = (page) => page.getByText('Back to the presenter');

test('an own lesson takes an early guess, and runs to its end without the server', async ({ room }, info) => {
  const steps = ['First?', 'Second?'].map((question) => ({ link: 'v1:a=12&b=16', question, why: 'Remainders.' }));
  writeFileSync(info.outputPath('talk.json'), JSON.stringify({ steps }));
  await room.start(info.outputPath('talk.json'));
  const slide = await room.slide('v1:lesson=workshop.json&view=present');
  const [early, other] = await each([1, 2], () => room.device('/join'));
  await expect(count(slide)).toHaveText('2 joined');
  await expect(early.locator('.room-notice')).toContainText('This room gets');
  await early.locator('[data-guess="2"]').click();
  await expect(early.locator('.outcome')).toHaveText('Your guess counts once the presenter asks this question.');
  await expect(early.getByRole('button', { name: /answer/ })).toHaveCount(0);
  await next(slide);
  await expect(count(slide)).toHaveText('1 of 2 have voted');

  await room.stop();
  await each([slide, other], (page) => expect(page.locator('.room-notice')).toContainText('No connection'));
  await next(slide);
  await expect(votes(slide).nth(1)).toContainText('1');
  await other.locator('[data-guess="1"]').click();
  await next(slide, 5);
  await next(other, 6);
  await each([slide, other], (page) => expect(page.locator('.end li')).toHaveCount(2));

  await room.start(info.outputPath('talk.json'));
  await expect(early.locator('.end li')).toHaveCount(2);
  await each([slide, early, other], (page) => expect(page.locator('.room-notice')).toBeEmpty());
});

test('a phone that closes the lesson keeps the way back, also after a reload', async ({ room }) => {
  await room.start();
  const [slide, phone] = await Promise.all([room.slide(), room.device('/join')]);
  await expect(phone.locator('.room-notice')).toContainText('This room gets');
  await phone.locator('[data-do="close"]').click();
  await next(slide, 2);
  await expect(wayBack(phone)).toBeVisible();
  await expect.poll(() => phone.url()).not.toContain('lesson');
  await phone.reload();
  await expect(phone.locator('.toolbar')).toBeVisible();
  await axe(phone);
  await wayBack(phone).click();
  await vote(phone, 1);
  await expect(count(slide)).toHaveText('1 of 1 have voted');
  await expect(wayBack(phone)).toHaveCount(0);
});

test('equal names are one key, a click hides a name, and a closed vote says so', async ({ room }) => {
  await room.start();
  const slide = await room.slide();
  const phones = await each([1, 2, 3], () => room.device('/join'));
  await next(slide, 2);
  await vote(phones[0], 1);
  await next(slide);
  await each(phones, (phone, index) => enter(phone, ['Budi', 'Budi', 'rude'][index]));
  await expect(count(slide)).toContainText('3 of 3 sent a key');
  await shows([slide], '2 keys from this room');
  await expect(count(slide)).toContainText('“This room” needs 3 more names.');
  await slide.keyboard.press('n');
  await shows([slide, phones[0]], 'rude');
  await slide.getByText('rude').click();
  await each([slide, phones[0]], (page) => expect(page.locator('.queues')).not.toContainText('rude'));
  await expect(count(slide)).toContainText('“This room” needs 4 more names.');

  await slide.keyboard.press('PageUp');
  await expect(count(slide)).toHaveText('The vote is closed. Shift+R asks again.');
  const late = await room.device('/join');
  await expect(late.locator('.outcome')).toHaveText('Make a guess to see the result.');
  await late.locator('[data-guess="1"]').click();
  await expect(late.locator('.outcome h2:not(.held)')).toBeVisible();
  await slide.keyboard.press('Shift+R');
  await expect(count(slide)).toHaveText('0 of 4 have voted');
});

test('text that is typed into a puzzle is no shortcut', async ({ room }) => {
  await room.start();
  const slide = await room.slide('v1:lesson=puzzles&lesson.step=3&view=present');
  await expect(count(slide)).toContainText('0 of 0');
  const actions = [];
  slide.on('request', (request) => request.method() === 'POST' && actions.push(request.postDataJSON().type));
  await slide.locator('.lesson textarea').first().pressSequentially('paymentR');
  await expect(slide.locator('.lesson textarea').first()).toHaveValue(/paymentR/);
  await next(slide);
  await expect.poll(() => actions).toEqual(['show']);
  await expect(slide.locator('.lesson textarea')).toHaveValue('MSET order:{jakarta} 1 payment:{jakarta} 2');
});

test('the notes view turns a hidden slide', async ({ room }) => {
  await room.start();
  const [slide, notes] = await Promise.all([room.slide(SHORT), room.device('/notes')]);
  await expect(count(slide)).toHaveText('0 joined');
  await setAsleep(slide, true);
  await notes.getByLabel('The code in the terminal').fill(room.server.access.code);
  await notes.keyboard.press('Enter');
  for (const title of [/Introduction/, /Question/, /Answer/]) {
    await press(notes, 'Next');
    await expect(notes.getByRole('heading')).toHaveText(title);
  }
});
