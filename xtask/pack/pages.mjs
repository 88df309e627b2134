// A small page for each preset and each lesson, for `cargo xtask dist`: `node xtask/pack/pages.mjs SITE [ADDRESS]` writes
//   hot-region/index.html    title, answer and picture for chats and social cards, which never see what stands behind a `#`; people go on to the full page
//   hot-region/card.png      that picture
//   hot-region/oembed.json   the figure for hosts that ask what they may embed
// Cards and hosts ask for whole addresses: without the ADDRESS of the site, which is else the homepage of Cargo.toml, the pages name no picture, and
// there is no oembed.json.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import { roomOf } from '../../www/base/heights.js';
import { Words } from '../../www/base/words.js';
import { coursesOf } from '../../www/lesson/course.js';
import { frameCode } from '../../www/share/address.js';
import { xml } from '../../www/share/svg.js';
import { plain } from '../../www/ui/said.js';
import { Language, Session, choices, initSync } from '../../www/pkg/copartition.js';
import { HEIGHT, WIDTH, card } from './card.mjs';
import { crate } from './manifest.mjs';

const NAME = 'Copartition';
/** As many rows as a report lists at most on the page. */
const ROWS = 1000;
/** The width of a text beside which a figure stands, in pixels. */
const BESIDE_TEXT = 692;

const site = process.argv[2];
const given = process.argv[3] || crate.homepage || '';
const address = given && new URL('./', given.endsWith('/') ? given : `${given}/`).href;
const own = (name) => readFile(new URL(`../../www/${name}`, import.meta.url));

initSync({ module: await own('pkg/copartition_bg.wasm') });
const words = new Words('en', await own('pkg/en.json').then(String));
const language = new Language('en', words.json);

const meta = (kind, entries) =>
  Object.entries(entries).map(([name, content]) => `  <meta ${kind}="${name}" content="${xml(String(content))}">\n`).join('');

/** What chats and cards read in the head of a page. */
function cardTags({ id, title, text }) {
  const folder = `${address}${id}/`;
  const whole = address && {
    'og:url': folder, 'og:image': `${folder}card.png`, 'og:image:width': WIDTH, 'og:image:height': HEIGHT, 'og:image:alt': text,
  };
  return meta('property', { 'og:type': 'website', 'og:site_name': NAME, 'og:title': title, 'og:description': text, ...whole })
    + meta('name', { 'twitter:card': address ? 'summary_large_image' : 'summary' })
    + (address && `  <link rel="alternate" type="application/json+oembed" href="${xml(folder)}oembed.json" title="${xml(title)}">\n`);
}

const page = (preset) => `<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>${xml(preset.title)} · ${NAME}</title>
${meta('name', { description: preset.text })}${cardTags(preset)}  <meta http-equiv="refresh" content="0; url=../#${preset.link}">
</head>
<body>
  <h1>${xml(preset.title)}</h1>
  <p>${xml(preset.text)}</p>
  <p><a href="../#${preset.link}">${NAME}</a></p>
</body>
</html>
`;

/** See oembed.com, 2.3.4: the type `rich`. */
const oembed = ({ id, link, title, panel }) => ({
  version: '1.0', type: 'rich', provider_name: NAME, provider_url: address, title,
  width: BESIDE_TEXT, height: roomOf(panel),
  html: frameCode({ site: address, link, title: `${NAME}: ${title}`, height: roomOf(panel) }).trim(),
  thumbnail_url: `${address}${id}/card.png`, thumbnail_width: WIDTH, thumbnail_height: HEIGHT,
});

/** @param {{id: string, link: string, title: string, text: string, panel: string}} about @param {Uint8Array} picture */
async function write(about, picture) {
  const folder = join(site, about.id);
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'index.html'), page(about));
  await writeFile(join(folder, 'card.png'), picture);
  if (address) await writeFile(join(folder, 'oembed.json'), JSON.stringify(oembed(about)));
}

const json = async (name) => JSON.parse(String(await own(`lesson/${name}.json`)));
for (const { name, title, steps } of coursesOf(await json('lessons'), await json('en')).values()) {
  // Neither answer nor chart: who opens it is to guess.
  const text = `${steps.length} questions. Guess first, then see.`;
  const about = { id: `lesson-${name}`, link: `v1:lesson=${name}`, title, text, panel: 'lesson' };
  await write(about, card({ view: null, words, said: { charts: [] }, question: title, answer: text }));
}

/** The lesson that a room opens by typing `join` after the site's address. */
const JOINED = 'partitions';
const room = xml(`../#v1:lesson=${JOINED}&view=room`);
await mkdir(join(site, 'join'), { recursive: true });
await writeFile(join(site, 'join/index.html'), `<!doctype html><html lang="en"><meta charset="utf-8"><title>${NAME}</title><link rel="icon" href="../logo.svg"><meta http-equiv="refresh" content="0; url=${room}"><a href="${room}">${NAME}</a></html>\n`);

for (const { id, link } of choices().presets) {
  const session = new Session();
  const view = session.evaluate(link, ROWS);
  const [said, { settings: { panel } }] = [view.say(language), view.report()];
  const { lead, rest } = said.sentence;
  const sentence = (...parts) => parts.map(plain).filter(Boolean).join(' ');
  const preset = { id, link: id, panel, title: words.text(`question.${id}`), text: sentence(lead, rest) };
  await write(preset, card({ view, words, said, question: preset.title, answer: sentence(lead) }));
  view.free();
  session.free();
  // The full page is the first preset.
  if (link !== 'v1:') continue;
  const index = join(site, 'index.html');
  // By this the full page knows that there are such pages, and copies their addresses.
  const pages = address && meta('name', { 'copartition-pages': address });
  await writeFile(index, (await readFile(index, 'utf8')).replace('  <meta name="color-scheme"', (next) => cardTags(preset) + pages + meta('name', { 'copartition-join': JOINED }) + next));
}

// Link previews need the absolute URL of the essay's title card.
for (const name of address ? ['index.html', 'id.html'] : []) {
  const path = join(site, 'essay', name);
  await writeFile(path, (await readFile(path, 'utf8')).replace('content="card.', `content="${xml(address)}essay/card.`));
}
