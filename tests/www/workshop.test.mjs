// The workshop's arguments, secrets and terminal.

import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { parseOptions } from '../../workshop/options.mjs';
import { CATALOG } from '../room-site.mjs';
import { client } from '../room.mjs';
import { STATE, startWorkshop } from '../workshop.mjs';

const parse = (text) => parseOptions(text.split(' '), CATALOG);

async function start(context, ...args) {
  const workshop = await startWorkshop(...args);
  context.after(workshop.stop);
  return workshop;
}

test('--minutes opens that version, for the slide and at /join', async (context) => {
  const { presenter, room } = await start(context, '--minutes', '20');
  assert.match(presenter, /#v1:lesson=partitions&lesson.steps=1,3,4,7,12&view=present$/);
  const { headers } = await fetch(room, { redirect: 'manual' });
  assert.equal(headers.get('location'), '/#v1:lesson=partitions&lesson.steps=1,3,4,7,12&view=room');
  assert.equal((await parse('--minutes 60')).lesson.steps, '');
});

test('a room on loopback does not say that the network can join', async (context) => {
  const { line } = await start(context);
  assert.match(await line(''), /^Only this computer can open/);
  assert.match(await line(''), /^Keep the presenter’s address/);
});

test('any other --minutes lists the choices', async () => {
  for (const args of ['--minutes 30', 'sizing --minutes 20', '--minutes constructor'])
    await assert.rejects(parse(args), /no version of \w+ minutes.*partitions has 20, 40, 60$/);
});

test('--address takes the root of an HTTPS host, and listens on loopback', async () => {
  const { address, host } = await parse('--address https://room.test:8443');
  assert.deepEqual([address.href, host], ['https://room.test:8443/', '127.0.0.1']);
  for (const bad of [
    'http://room.test',
    'room.test',
    'https://room.test/a',
    'https://room.test/?a',
    'https://a@room.test',
  ])
    await assert.rejects(parse(`--address ${bad}`), /not the root of an HTTPS host/);
});

test('secrets are private, survive a restart, and belong to one address', async (context) => {
  const secretsOf = async (...args) => {
    const { presenter, room, stop } = await start(context, ...args);
    await stop();
    return [new URL(presenter).searchParams.get('presenter'), new URL(room).searchParams.get('key')];
  };
  const [local, first] = [await secretsOf(), await secretsOf('--address', 'https://one.test')];
  assert.deepEqual([await secretsOf(), await secretsOf('--address', 'https://one.test/')], [local, first]);
  assert.equal(new Set([...local, ...first, ...(await secretsOf('--address', 'https://two.test'))]).size, 6);
  if (process.platform !== 'win32') assert.equal(statSync(join(STATE, 'copartition/local.json')).mode & 0o777, 0o600);
});

test('Enter unpairs the notes view for good, and prints a code that pairs another', async (context) => {
  const workshop = await start(context);
  const { origin } = new URL(workshop.room);
  const pair = (line) => client(origin, {}).post({ code: line.slice(-6) }, 'pair');
  const notes = ({ token }, at = origin) => client(at, { authorization: `Bearer ${token}` });
  const renew = () => (workshop.pressEnter(), workshop.line('Notes:'));

  const first = await pair(workshop.notes);
  const waiting = notes(first).state((await notes(first).state()).version);
  const voided = await renew();
  await waiting;
  assert.equal((await notes(first).state()).refused, 'forbidden');
  for (let guess = 0; guess < 5; guess += 1) await pair('wrong');
  assert.equal((await pair(voided)).refused, 'void-code');
  const second = await pair(await renew());

  await workshop.stop();
  const restarted = new URL((await start(context)).room).origin;
  const statuses = await Promise.all([first, second].map(async (one) => (await notes(one, restarted).state()).status));
  assert.deepEqual(statuses, [403, 200]);
});
