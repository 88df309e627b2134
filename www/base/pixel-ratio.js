// Device pixels per CSS pixel of a chart, which depend on the screen, a host page's `zoom` and a slide's scale.

const SCALE = '--slide-scale';
/** Scaling changes no layout, so no observer reports it. */
const slides = new EventTarget();

/** @param {Element & {currentCSSZoom?: number}} element */
export const pixelRatioOf = (element) =>
  devicePixelRatio * (element.currentCSSZoom ?? 1) * (Number(getComputedStyle(element).getPropertyValue(SCALE)) || 1);

/** @param {HTMLElement} slide @param {number} scale */
export function setSlideScale(slide, scale) {
  if (scale === Number(slide.style.getPropertyValue(SCALE) || 1)) return;
  slide.style.setProperty(SCALE, String(scale));
  slides.dispatchEvent(new Event('change'));
}

/** @param {() => void} listener @param {AbortSignal} signal */
export function onPixelRatioChange(listener, signal) {
  const changed = () => {
    listener();
    watchScreen();
  };
  const watchScreen = () =>
    matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', changed, { signal, once: true });
  watchScreen();
  slides.addEventListener('change', listener, { signal });
}
