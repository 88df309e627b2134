// Leaves a page's figures static until a reader needs one, and then loads the element.

import { compileEngine, download } from './base/downloads.js';
import { noticeOf } from './early/load-notice.js';
import { StaticControls, cardOf, controlsOf, isPointing, languageOf } from './early/static-controls.js';
import { addButton } from './prose/set-button.js';
import { el } from './ui/dom.js';

const TAG = 'co-partition';
/** As in element/room.js. */
const NEAR = '600px';
const EAGER = '[loading="eager"]';

/** The elements that wait for the files. @type {Set<Element>} */
const waiting = new Set();
let isLoading = false;
let tries = 0;

/** The element is defined last, because its scripts can no longer be replaced after that. */
async function importModules() {
  const { importScripts } = await import('./co-partition.js');
  await Promise.all([...document.querySelectorAll(TAG)].map(importScripts));
  await import('./co-partition-define.js');
}

/**
 * A stalled module cannot be requested again, and some browsers cache a failed one. A retry therefore loads the script that
 * contains all modules, from a new address. A site's own bundle has no such script, so it tries the modules again.
 */
async function loadScripts() {
  if (tries++ > 0) {
    const src = `${import.meta.url.replace(/[^/]*$/, '')}copartition.js?try=${tries}`;
    await new Promise((onload) =>
      document.head.append(Object.assign(el('script', { src }), { onload, onerror: onload })),
    );
  }
  if (!customElements.get(TAG)) await importModules();
}

/** @param {Element} element the one that needs the engine */
async function load(element) {
  // A defined element loads itself.
  if (customElements.get(TAG)) return;
  waiting.add(element);
  for (const host of isLoading ? [element] : waiting) showNotice(host, 'showProgress');
  if (isLoading) return;
  isLoading = true;
  // The element would ask for it only after its scripts have run. It also reports a failure.
  compileEngine(new URL('./pkg/copartition_bg.wasm', import.meta.url));
  try {
    await download(loadScripts);
    // Only a figure takes over its notice.
    for (const host of waiting) if (host.localName !== TAG) noticeOf(host).hide();
  } catch {
    isLoading = false;
    for (const host of waiting) showNotice(host, 'showFailure');
  }
}

/** @param {Element} host @param {'showProgress' | 'showFailure'} show */
function showNotice(host, show) {
  const controls = controlsOf(host);
  controls?.field.showLoading(controls.isUsed && show === 'showProgress');
  noticeOf(host)[show](languageOf(cardOf(host) ?? host), () => {
    controls?.focusControl();
    load(host);
  });
}

/** The figure that an element of the prose is bound to. @param {Element} element */
const figureOf = (element) => document.getElementById(element.getAttribute('for') ?? '');

/** Downloads the scripts. They define nothing, so the engine stays unloaded. */
const prefetch = () => import('./co-partition.js').catch(() => {});

/** @param {Element} figure @param {HTMLElement} card */
function prepareFigure(figure, card) {
  if (figure.hasAttribute('static')) return;
  const controls = new StaticControls(figure, card);
  controls.isIdle = !figure.matches(EAGER);
  controls.onIntent = (isUsed) => (isUsed ? load(figure) : prefetch());
  figure.addEventListener('change', ({ target }) => {
    if (!(target instanceof HTMLInputElement) || target.type !== 'radio') return;
    // The element applies the chosen value first, so a press that came before it would override it.
    if (controls.pending.length > 0)
      controls.pending.push(() => /** @type {any} */ (figure).edit(target.name, target.value));
    const prose = document.querySelectorAll(`${TAG}-value, ${TAG}-if`);
    if ([...prose].some((one) => one.getAttribute('for') === figure.id)) controls.use();
  });
}

/** @param {HTMLElement} set */
function prepareSet(set) {
  addButton(set);
  // A page may reserve the button's room until it is there.
  set.toggleAttribute('data-button', true);
  set.addEventListener('pointermove', (event) => isPointing(event) && prefetch());
  set.addEventListener('click', () => {
    const figure = figureOf(set);
    if (!figure) return;
    const controls = controlsOf(figure);
    if (controls && !controls.isReplaced) {
      controls.pending.push(() => set.click());
      controls.use();
    } else if (!customElements.get(TAG)) {
      figure.addEventListener('cp-ready', () => set.click(), { once: true });
      load(figure);
    }
  });
}

function start() {
  const prepared = new WeakSet();
  const approach = new IntersectionObserver(
    (entries) => entries.forEach(({ isIntersecting, target }) => isIntersecting && load(figureOf(target) ?? target)),
    { rootMargin: NEAR },
  );
  const prepareAll = () => {
    const selector = ['', '-set', '-guess', '-cycle'].map((suffix) => TAG + suffix).join();
    for (const element of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector))) {
      if (prepared.has(element)) continue;
      prepared.add(element);
      const card = cardOf(element);
      if (element.localName === `${TAG}-set`) prepareSet(element);
      else if (card) prepareFigure(element, card);
      else approach.observe(element);
      if (element.matches(EAGER)) load(element);
    }
  };
  const inserted = new MutationObserver(prepareAll);
  inserted.observe(document, { childList: true, subtree: true });
  prepareAll();
  customElements.whenDefined(TAG).then(() => [approach, inserted].forEach((observer) => observer.disconnect()));
}

// A server has no elements, and a defined element loads itself.
if (globalThis.customElements && !customElements.get(TAG)) start();
