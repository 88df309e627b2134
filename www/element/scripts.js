// The scripts that a figure imports on demand.

import { importEngine } from '../base/engine.js';
import { formIn } from '../base/form.js';

export const importApp = () => import('../app/app.js');
export const importFrame = () => import('../figure/frame.js');
export const importLesson = () => import('../lesson/lesson.js');

/** Imports what a figure's attributes show that it needs for its first chart. @param {Element} host @returns {Promise<unknown>} */
export function importScripts(host) {
  const { kind } = formIn(host);
  return Promise.all([
    importEngine(),
    (kind === 'app' || kind === 'playground') && importApp(),
    kind === 'figure' && importFrame(),
    host.matches('[lesson], [link*="lesson="]') && importLesson(),
  ]);
}
