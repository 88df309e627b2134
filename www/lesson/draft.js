// Autosave for the lesson editor. The URL has only the fields that the author has left, and goes with the tab.

const KEY = 'copartition:lesson-draft';

/**
 * @param {string} text the draft as JSON
 * @param {string} base the draft in the URL that it was edited from
 * @returns {boolean} false if storage is blocked or full
 */
export function saveDraft(text, base) {
  try {
    localStorage.setItem(KEY, JSON.stringify({ text, base }));
    return true;
  } catch {
    return false;
  }
}

/** The saved draft, unless the URL has an unrelated one. @param {string} linked the draft in the URL, or '' @returns {string} */
export function restoreDraft(linked) {
  try {
    const { text, base } = JSON.parse(localStorage.getItem(KEY) ?? '');
    return linked === '' || linked === base ? text : linked;
  } catch {
    return linked;
  }
}
