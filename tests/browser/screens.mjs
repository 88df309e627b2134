// Everything that the page can show, for the tests that apply one check to all of it.

import { choices } from '../engine.mjs';
import { act, closeMenu, expect, field, go, menu, settled, sheet } from './support.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** The link fields of a preset. @param {string} id */
const fieldsOf = (id) =>
  choices()
    .presets.find((preset) => preset.id === id)
    .link.slice('v1:'.length);

/** The link fields that give each view something to show. */
export const VIEWS = {
  mapping: 'panel=mapping',
  records: 'panel=records',
  resize: fieldsOf('resize-order'),
  producer: 'panel=producer&a.seen=BBCA+0;ANTM+1;ASII+2',
  alignment: 'panel=alignment',
  load: 'panel=load',
  consumers: 'panel=consumers',
  plan: 'panel=plan',
  change: 'panel=change',
  lag: fieldsOf('growing-lag'),
  trace: 'panel=trace',
  redis: 'panel=redis',
  observed: fieldsOf('observed-hot-partition'),
};

/** The menus and popovers, by the view in which they are opened. @type {Record<string, string[]>} */
const MENUS = {
  mapping: ['examples', 'share', 'settings', 'topic-a', 'more'],
  consumers: ['rebalance'],
  plan: ['rates'],
  redis: ['pattern-b', 'cluster'],
};

/** The views whose previews differ in layout: one chart, two charts, and a long command. */
const PREVIEWED = ['mapping', 'load', 'consumers', 'plan', 'redis'];

/** Activates a button without the pointer, which is quicker, and waits for the result. @param {Page} page @param {string} name */
const press = (page, name) =>
  page.evaluate((name) => {
    const element = document.querySelector('co-partition');
    element.shadowRoot.querySelector(`[data-act="${name}"]`).click();
    return element.settled;
  }, name);

/** Shows each view. @param {Page} page @param {string} [fields] further link fields, each with its `&` */
export async function* views(page, fields = '') {
  for (const [name, link] of Object.entries(VIEWS)) {
    await go(page, `v1:${link}${fields}`);
    yield { name };
  }
}

/**
 * Shows each view with its details, menus and preview, then the sidebar, the start screen and an own scenario.
 * @param {Page} page
 * @param {string} [fields] further link fields, each with its `&`
 * @returns {AsyncGenerator<{name: string, part?: string}>} `part` selects what has just opened
 */
export async function* screens(page, fields = '') {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for await (const { name: view } of views(page, fields)) {
    yield { name: view };
    const ids = await page
      .locator('.disclosures .disclosure:not([hidden])')
      .evaluateAll((buttons) => buttons.map(({ dataset }) => dataset.act));
    for (const id of ids) {
      await press(page, id);
      yield { name: `${view}, ${id}`, part: '.panes' };
    }
    if (ids.length > 0) await press(page, 'details');
    for (const id of MENUS[view] ?? []) {
      if (id === 'more' && !(await page.locator('[data-menu="more"]').isVisible())) continue;
      const popover = await menu(page, id);
      await popover.locator('details').evaluateAll((all) => all.forEach((details) => (details.open = true)));
      await settled(page);
      yield { name: `${id} menu`, part: `.${id}-menu` };
      await closeMenu(page);
      await closeSheet(page);
    }
    if (!PREVIEWED.includes(view)) continue;
    await press(page, 'preview');
    yield { name: `${view}, preview`, part: '.stage' };
    await press(page, 'back');
  }
  await go(page, `v1:panel=mapping${fields}`);
  await sheet(page);
  yield { name: 'sidebar', part: '.sheet' };
  await act(page, 'edit').click();
  yield { name: 'key editor', part: '.sheet' };
  await closeSheet(page);
  await act(page, 'new').click();
  await expect(page.locator('.start-head')).toBeVisible();
  yield { name: 'start' };
  await page.keyboard.type('customer-17');
  await settled(page);
  yield { name: 'draft' };
  await page.keyboard.press('Enter');
  await press(page, 'add-topic');
  await expect(page.locator('.topic-bar .stepper[data-assumed]')).toHaveCount(2);
  await settled(page);
  yield { name: 'assumed counts' };
  await field(page, 'a').press('Enter');
  await field(page, 'b').fill('6');
  await settled(page);
  yield { name: 'assumed clients' };
  await press(page, 'details');
  await press(page, 'clients');
  yield { name: 'client pairs', part: '.panes' };
  await press(page, 'details');
}

/** @param {Page} page */
const closeSheet = (page) =>
  page.locator('.drawer[aria-expanded="true"]').evaluateAll((drawers) => drawers[0]?.click());

/** The element that has the focus, through all shadow roots. @param {Page} page */
export const focused = (page) =>
  page.evaluateHandle(() => {
    let element = document.activeElement;
    while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
    return element;
  });

/**
 * Text that is cut off, and text or fields that lie on each other. Text that can be scrolled to is not cut off.
 * @param {Page} page @param {string} [part] a selector within the element @returns {Promise<string[]>}
 */
export const collisions = (page, part) =>
  page.evaluate((part) => {
    const root = document.querySelector('co-partition').shadowRoot;
    const [found, seen] = [[], []];
    const nameOf = (node) => node.data?.trim() ?? node.ariaLabel;
    const rectsOf = (node) => {
      const range = document.createRange();
      range.selectNode(node);
      return range.getClientRects();
    };
    for (const top of part ? [root.querySelector(part)] : [document.body, root]) {
      const walker = document.createTreeWalker(top, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
      for (let node; (node = walker.nextNode());) {
        const isText = node instanceof Text;
        if (isText ? !node.data.trim() : !node.matches('input, select, textarea, canvas')) continue;
        const element = isText ? node.parentElement : node;
        const isFolded = element.localName === 'details' && !element.open;
        if (isFolded || element.closest('option, noscript') || !element.checkVisibility({ visibilityProperty: true }))
          continue;
        if (getComputedStyle(element).fontSize === '0px') continue;
        for (const { left, right, top, bottom } of rectsOf(node)) {
          const box = { left, right, top, bottom };
          let [isCut, isUnseen, layer] = [false, false, null];
          for (let around = element; around; around = around.parentElement) {
            const [style, room] = [getComputedStyle(around), around.getBoundingClientRect()];
            isUnseen ||= style.clipPath !== 'none';
            // What is sticky stays in sight while the rest scrolls beneath it.
            if (style.position === 'sticky') layer ??= around;
            // The steppers of a replay replace the column titles of its chart.
            if (around.matches('[data-covers]')) layer ??= around;
            // On a phone, the offer of a pattern is a dropdown over the tabs.
            if (around.matches('.offer') && style.position === 'absolute') layer ??= around;
            for (const [from, to, slack, overflow] of [
              ['left', 'right', 1.5, style.overflowX],
              ['top', 'bottom', 2.5, style.overflowY],
            ]) {
              if (overflow === 'visible') continue;
              if (['hidden', 'clip'].includes(overflow))
                isCut ||= box[to] > room[to] + slack || box[from] < room[from] - slack;
              box[from] = Math.max(box[from], room[from]);
              box[to] = Math.min(box[to], room[to]);
            }
            if (around.popover) break;
          }
          if (isUnseen) continue;
          // Trace shows all bytes, and its list names the clients of the matrix. A brief fix's button shows all of it.
          if (isCut && !element.closest('.bytes, [data-table="agreement"] th, [data-brief], .under-chart > .assumed'))
            found.push(`cut off: ${nameOf(node)}`);
          else if (box.right > box.left && box.bottom > box.top) seen.push({ node, layer, ...box });
        }
      }
    }
    for (const [index, one] of seen.entries())
      for (const other of seen.slice(index + 1)) {
        const across = Math.min(one.right, other.right) - Math.max(one.left, other.left);
        const down = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
        if (one.node !== other.node && one.layer === other.layer && across > 3 && down > 6)
          found.push(`overlap: ${nameOf(one.node)} / ${nameOf(other.node)}`);
      }
    return [...new Set(found)];
  }, part);
