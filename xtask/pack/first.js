// Before anything is painted: a page of one file hides the figure that stands in it from those whose address asks for another one.
{
  const flags = new URLSearchParams(location.search);
  const { dataset } = document.documentElement;
  const asksForAnother = ['link', 'preset', 'lesson', 'panel', 'lang', 'step', 'compact'].some((name) => flags.has(name));
  if (asksForAnother || /^#(?!v1:$)./.test(location.hash)) {
    dataset.linked = dataset.loading = '';
    for (const event of ['cp-ready', 'cp-error']) document.addEventListener(event, () => delete dataset.loading);
    // If the element cannot draw, no figure is better than a wrong one.
    document.addEventListener('DOMContentLoaded', () => document.querySelector('.fallback')?.remove());
  }
  dataset.language = /[:&]lang=(en|id)/.exec(location.hash)?.[1] ?? (navigator.languages.some((lang) => /^(id|in)\b/i.test(lang)) ? 'id' : 'en');
  const theme = flags.get('theme');
  if (theme === 'light' || theme === 'dark') dataset.theme = theme;
}
