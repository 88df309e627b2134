// What each view offers. A part asks for a capability, and never for the view that it is in.

import { formIn } from './form.js';

/**
 * @typedef {object} Capabilities
 * @property {boolean} keyList a key input and list, with the page's layout and wording
 * @property {boolean} tools the toolbar and every control of a panel; in a lesson, its header, slides and shortcuts
 * @property {boolean} reader files, tables, tool output and the key editor
 * @property {boolean} allPanels panels besides `MAIN_PANELS`
 * @property {boolean} authorKeys the link's keys are an author's: they count as typed, and the reader's are pinned among them
 * @property {boolean} document pastes, drops, shortcuts and the address of the whole document
 */

/** The panels of the main job. */
export const MAIN_PANELS = ['mapping', 'alignment', 'load', 'redis'];

/** `page` is an `app` that has its document to itself. A lesson has the capabilities of its element. */
export const CAPABILITIES = {
  page: { keyList: true, tools: true, reader: true, allPanels: true, authorKeys: false, document: true },
  app: { keyList: true, tools: true, reader: true, allPanels: true, authorKeys: false, document: false },
  playground: { keyList: true, tools: false, reader: false, allPanels: false, authorKeys: true, document: false },
  figure: { keyList: false, tools: false, reader: false, allPanels: true, authorKeys: true, document: false },
};

/** @param {Element} host @returns {Capabilities} */
export function capabilitiesOf(host) {
  const { kind } = formIn(host);
  if (kind === 'app' && host.matches('body > main > :only-child')) return CAPABILITIES.page;
  return CAPABILITIES[kind === 'app' || kind === 'playground' ? kind : 'figure'];
}
