// Loads what a place in a lesson needs: the lesson, its messages, its styles and the engine.

import { choices } from '../base/engine.js';
import { style } from '../base/files.js';
import { FIRST_ROWS, Session } from '../base/session.js';
import { loadWords, needsAllWords } from '../base/words.js';
import { NEW, courseOf, courses } from './course.js';
import { Unreadable } from './issues.js';
import { selected } from './selection.js';

/** @typedef {import('./selection.js').Selection} Selection */

/** A lesson's link always has its rows. */
const NO_DATA = { rows: null };

/** @param {string} name @returns {Selection} */
export const emptyCourse = (name, title = '') => ({ name, title, steps: [], route: [] });

/** @param {import('./place.js').Place} place @param {string} language @param {HeadersInit} [headers] */
async function readCourse(place, language, headers) {
  if (place.lesson === NEW) return emptyCourse(NEW);
  try {
    return selected(await courseOf(place, language, headers), place.steps);
  } catch (error) {
    if (error instanceof Unreadable) return error;
    throw error;
  }
}

/** The size at which a puzzle's chart is laid out to find its kinds of mark. */
const CHART = { width: 692, height: 390, ratio: 1, dark: false, gone: -1 };

export class Loader {
  session = new Session(() => {});

  /**
   * @param {string} link @param {import('./place.js').Place} place
   * @param {{language: string, root: ShadowRoot, headers?: HeadersInit}} options `headers` are for the request of a lesson file
   */
  async load(link, place, { language, root, headers }) {
    const [all, offered, course, editor] = await Promise.all([
      courses(language),
      choices(),
      readCourse(place, language, headers),
      place.lesson === NEW ? import('./compose.js') : null,
      loadWords(language),
      this.session.start(),
      style(root),
      style(root, 'lesson/lesson.css'),
    ]);
    // The messages of every step are loaded now, so that the lesson needs no network later.
    const text = course instanceof Unreadable ? '' : course.text;
    const words = await loadWords(language, editor !== null || needsAllWords(`${link} ${text}`));
    return { lessons: [...all.values()], choices: offered, course, Composer: editor?.Composer, words };
  }

  /** @param {Pick<import('./states.js').Engine, 'words' | 'choices' | 'moreStates'>} parts @returns {import('./states.js').Engine} */
  engine(parts) {
    this.session.words = parts.words;
    return { ...parts, offers: this.session.speech.offers, evaluate: this.evaluate, describe: this.describe };
  }

  evaluate = (/** @type {string} */ link) => {
    this.session.evaluate(link, NO_DATA, FIRST_ROWS, () => null);
    return /** @type {import('../base/engine.js').Report} */ (this.session.complete);
  };

  /** The engine's headline for a scenario. */
  describe = (/** @type {string} */ link) => {
    this.session.evaluate(link, NO_DATA, FIRST_ROWS, () => null);
    const view = /** @type {import('../base/engine.js').View} */ (this.session.view);
    const { language } = this.session.speech;
    const [{ sentence, charts, issues }, caption] = [view.say(language), view.caption(language)];
    const { sign, chart, legend, needsLegend } = caption;
    const options = { ...CHART, labels: this.session.words?.labels(this.session.report) ?? '', captioned: true };
    const marks = chart && !needsLegend ? [...view.explain(language, view.meanings(chart.id, options)), ...legend] : [];
    const { lead, rest } = sentence;
    return { lead, rest, sign, marks, hasChart: charts.length > 0, issues: issues.map(({ text }) => text) };
  };
}
