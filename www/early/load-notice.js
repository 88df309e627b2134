// Shows on a figure's top edge that it is loading, has stalled or has failed. It takes no room, so nothing moves.

import { downloads, restartStalled } from '../base/downloads.js';
import { adopt, el } from '../ui/dom.js';

/** The loader and the element are bundled apart, and share the notice of a figure through this property of it. */
const SHARED = Symbol.for('copartition.notice');
/** In pixels. The line lies across the figure's border, between the text before it and its first control. */
const RAISED = 12;

const TEXTS = {
  en: {
    loading: 'Loading the figure',
    stalled: 'Loading stalled. ',
    failed: 'Loading failed. ',
    retry: 'Try again',
    reload: ', or reload the page.',
  },
  id: {
    loading: 'Memuat gambar',
    stalled: 'Unduhan terhenti. ',
    failed: 'Gagal dimuat. ',
    retry: 'Coba lagi',
    reload: ', atau muat ulang.',
  },
};

// A quick load shows nothing.
const STYLE = `
:host { all: initial !important; display: block !important; position: relative !important; z-index: 2 !important; color-scheme: inherit !important; }
progress { position: absolute; left: 10px; width: calc(100% - 20px); height: 3px; appearance: none; border: 0; background: #878f9860; color: light-dark(#14171a, #eceef0); animation: wait 0.2s; }
::-webkit-progress-bar { background: none; }
::-webkit-progress-value { background: currentColor; }
::-moz-progress-bar { background: currentColor; }
@keyframes wait { from, to { opacity: 0; } }
p { position: absolute; left: 10px; margin: 0; border-radius: 4px; background: light-dark(#eaedf0, #22272d); color: light-dark(#14171a, #eceef0); font: 12px/16px system-ui, sans-serif; white-space: nowrap; }
@supports not (color: light-dark(#fff, #000)) { p { background: #eaedf0; color: #14171a; } }
p:not(:empty) { padding: 0 6px; animation: wait 0.2s; }
button { margin: -4px 0; padding: 4px 0; border: 0; background: none; color: inherit; font: inherit; text-decoration: underline; cursor: pointer; }
@media print { progress, p { display: none; } }
`;

class LoadNotice {
  #host;
  #element = el('span');
  #bar = el('progress');
  #line = el('p', { role: 'status' });
  #texts = TEXTS.en;
  #hasFailed = false;
  #wasRetried = false;
  /** The problem that the line names, if any. */
  #problem = '';
  #onRetry = () => {};

  /** @param {Element} host */
  constructor(host) {
    this.#host = host;
    const root = this.#element.attachShadow({ mode: 'open' });
    adopt(root, STYLE);
    root.append(this.#bar, this.#line);
  }

  /** @param {'en' | 'id'} language @param {() => void} onRetry called after the reader has restarted stalled downloads */
  showProgress(language, onRetry) {
    this.#show(language, onRetry, false);
  }

  /** @param {'en' | 'id'} language @param {() => void} onRetry */
  showFailure(language, onRetry) {
    this.#show(language, onRetry, true);
  }

  hide() {
    downloads.listeners.delete(this.#update);
    this.#host.removeAttribute('data-failed');
    this.#element.remove();
    this.#say('');
  }

  /** @param {'en' | 'id'} language @param {() => void} onRetry @param {boolean} hasFailed */
  #show(language, onRetry, hasFailed) {
    this.#texts = TEXTS[language];
    this.#onRetry = onRetry;
    this.#hasFailed = hasFailed;
    this.#element.lang = language;
    this.#bar.ariaLabel = this.#texts.loading;
    const parent = this.#host.shadowRoot ?? this.#host;
    if (this.#element.parentNode !== parent) parent.prepend(this.#element);
    downloads.listeners.add(this.#update);
    this.#update();
  }

  #update = () => {
    const { fraction, isStalled } = downloads;
    this.#bar.value = fraction ?? 0;
    this.#bar.hidden = this.#hasFailed || fraction === undefined;
    this.#say(this.#hasFailed ? this.#texts.failed : isStalled ? this.#texts.stalled : '');
  };

  /** @param {string} problem */
  #say(problem) {
    if (problem === this.#problem) return;
    this.#problem = problem;
    if (problem === '') return this.#line.replaceChildren();
    // A page that hides the fallback can show it now. That lasts through a retry.
    this.#host.toggleAttribute('data-failed', true);
    const button = el('button', { type: 'button' }, this.#texts.retry);
    button.addEventListener('click', () => {
      this.#wasRetried = true;
      restartStalled();
      this.#onRetry();
    });
    // Nothing is visible above the top of a document, such as an iframe's.
    const above = this.#element.getBoundingClientRect().top + scrollY;
    this.#line.style.top = `${-Math.min(RAISED, Math.abs(above))}px`;
    // A reload loses what was typed, so it is only the second remedy.
    this.#line.replaceChildren(problem, button, this.#wasRetried ? this.#texts.reload : '');
  }
}

/** @param {Element} host @returns {LoadNotice} */
export function noticeOf(host) {
  if (!(SHARED in host)) Reflect.set(host, SHARED, new LoadNotice(host));
  return Reflect.get(host, SHARED);
}
