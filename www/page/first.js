// Before anything is painted: hides what stands in the page from those whose link says something else, and fetches what is to take its
// place, for them at once, for others when it is painted. No module, so that it waits for none; behind the style sheets, which are asked
// for at the same time so.
{
  const follow = () => {
    // A lesson has a bar of its own.
    document.documentElement.toggleAttribute('data-lesson', /[:&]lesson=/.test(location.hash));
    return document.documentElement.toggleAttribute('data-linked', /^#(?!v1:$)./.test(location.hash));
  };
  const linked = follow();
  const lang = /[:&]lang=(en|id)/.exec(location.hash)?.[1] ?? (navigator.languages.some((lang) => /^(id|in)\b/i.test(lang)) ? 'id' : 'en');
  document.documentElement.dataset.language = lang;
  addEventListener('hashchange', follow);
  const ask = (/** @type {Record<string, string>} */ attributes) =>
    document.head.append(Object.assign(document.createElement('link'), attributes));
  const start = () => {
    ask({ rel: 'modulepreload', href: './pkg/copartition.js' });
    // A compressed link hides its view and language, so the element asks for those files itself.
    const view = /^#v\d+z/.test(location.hash) ? '' : document.documentElement.hasAttribute('data-lesson') ? 'lesson' : 'app';
    if (view) ask({ rel: 'preload', as: 'fetch', crossOrigin: 'anonymous', href: `./pkg/${lang}.compact.json` });
    const { content } = /** @type {HTMLTemplateElement} */ (document.getElementById('later'));
    const script = /** @type {Element} */ (content.querySelector('script'));
    script.remove();
    for (const unused of content.querySelectorAll(`[data-view]:not([data-view="${view}"])`)) unused.remove();
    document.head.append(document.importNode(content, true));
    const run = () => document.head.append(document.importNode(script, true));
    // Unlike a script of the parser's it would not wait for the rest of the page.
    if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', run);
    else run();
  };
  // The engine is already downloading, but compiling it and the scripts would delay that paint. A background tab never paints.
  if (linked || document.hidden || !PerformanceObserver.supportedEntryTypes.includes('paint')) start();
  else
    new PerformanceObserver((_, paint) => {
      paint.disconnect();
      start();
    }).observe({ type: 'paint', buffered: true });
}
