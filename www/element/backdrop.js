// Detects a dark host page from its colours, because many dark themes set no `color-scheme`.

/**
 * Brightness and opacity of a computed colour in any colour space, each from 0 to 1.
 * @param {string} color @param {HTMLElement} scratch
 */
function measure(color, scratch) {
  if (!color.startsWith('rgb')) {
    scratch.style.floodColor = `color-mix(in srgb, ${color}, ${color})`;
    color = getComputedStyle(scratch).floodColor;
  }
  const [red, green, blue, alpha = 1] = (color.match(/-?[\d.]+(e-?\d+)?/g) ?? []).map(Number);
  return { brightness: (0.299 * red + 0.587 * green + 0.114 * blue) / (color.startsWith('rgb') ? 255 : 1), alpha };
}

/** @param {Element} element @returns {Element | undefined} */
const parentOf = (element) =>
  element.assignedSlot ?? element.parentElement ?? /** @type {ShadowRoot} */ (element.getRootNode()).host;

/**
 * Whether the nearest background colour is dark. Without one, or over an image, light text implies a dark page.
 * @param {Element} host @param {HTMLElement} scratch a connected element, used to convert colours
 */
export function hasDarkBackdrop(host, scratch) {
  for (let /** @type {Element | undefined} */ element = host; element; element = parentOf(element)) {
    const { backgroundColor, backgroundImage } = getComputedStyle(element);
    if (backgroundImage !== 'none') break;
    const { brightness, alpha } = measure(backgroundColor, scratch);
    if (alpha > 0.5) return brightness < 0.5;
  }
  return measure(getComputedStyle(host).color, scratch).brightness > 0.6;
}
