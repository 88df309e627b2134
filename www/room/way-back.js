// Keeps *Back to the presenter* on the page of an attendee who has left the room's lesson.

import { valueOf } from '../base/fields.js';
import { el, setText } from '../ui/dom.js';
import { stored } from './storage.js';
import { roomWords } from './words.js';

const link = el('a');
const bar = el('nav', { class: 'way-back' }, link);

/** @param {import('../co-partition.js').CoPartition} element @param {string} lang */
export function showWayBack(element, lang) {
  const isInRoom = element.lesson !== '' && valueOf(element.link, 'view') !== '';
  setText(link, roomWords(lang).text('rejoin'));
  // Unlike `/join`, a fragment keeps the page, and the keys that were typed there.
  const lesson = document.querySelector('meta[name="copartition-join"]')?.getAttribute('content');
  link.href = `#v1:lesson=${lesson}&view=room&lang=${lang}`;
  if (isInRoom || !stored('sessionStorage', 'joined')) bar.remove();
  else if (!bar.isConnected) document.body.prepend(bar);
}
