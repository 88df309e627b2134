// What a lesson gives to those in the room and after it: a code for their phones, a sheet, and the code that puts it into an article.

import { siteOf } from '../share/address.js';
import { el } from '../ui/dom.js';
import { plain } from '../ui/said.js';
import { articleCode } from './article.js';
import { codeOf } from './code.js';
import { ASKING, linkOf, sameFields } from './place.js';
import { solved } from './puzzle-view.js';
import { sheet } from './sheet.js';
import { evaluateStep } from './states.js';

/** A chart on paper, in CSS pixels. */
const CHART = { width: 330, height: 210, ratio: 3 };

export class Handout {
  #lesson;
  #session;
  #host;

  /** @param {import('./lesson.js').Lesson} lesson @param {import('../base/session.js').Session} session @param {import('../co-partition.js').CoPartition} host */
  constructor(lesson, session, host) {
    this.#lesson = lesson;
    this.#session = session;
    this.#host = host;
  }

  /** A code that leads to a step's question. @param {number} step @param {string} [scenario] where it is another than the step's own */
  code(step, scenario) {
    const { course, place } = this.#lesson;
    const { engine, words } = this.#session;
    const own = course?.steps[step - 1]?.link ?? 'v1:';
    // What the step says anyway would only make the code finer.
    const said = scenario === undefined || sameFields(own, scenario) ? 'v1:' : scenario;
    return codeOf(engine, linkOf({ ...place, ...ASKING, step, presents: false }, said, this.#host.link), words?.text('lesson.code', { n: step }) ?? '');
  }

  /** Puts the lesson on paper. */
  print() {
    const { element, course, engine } = this.#lesson;
    element.querySelector('.worksheet')?.remove();
    if (!course || !engine) return;
    const steps = course.steps.map((step, index) => {
      const evaluated = evaluateStep(step, 'v1:', engine);
      const { puzzle } = step;
      const solution = puzzle ? solved({ ...engine, step: { ...step, puzzle } }, engine.evaluate) : plain(evaluated.answer.headline);
      return { ...evaluated, solution, chart: this.#concealedChart(evaluated.concealed), code: this.code(index + 1) };
    });
    element.append(sheet(course.title, steps, engine.words));
  }

  /** @param {string} link */
  #concealedChart(link) {
    const labels = this.#session.words?.labels(this.#lesson.evaluate(link)) ?? '';
    const canvas = el('canvas', { width: CHART.width * CHART.ratio, height: CHART.height * CHART.ratio });
    this.#session.view?.draw('concealed', canvas, { ...CHART, labels, dark: false, gone: -1 });
    return canvas;
  }

  /** The code that puts the lesson into an article, with its first question for readers without scripts. */
  article() {
    const { course, engine } = this.#lesson;
    if (!engine || !course?.steps.length) return '';
    const [step] = course.steps;
    const { lead, question, answer } = evaluateStep(step, 'v1:', engine);
    const solution = step.puzzle ? Object.values(step.puzzle.why)[0] : plain(answer.headline);
    return articleCode(course, engine.words, { site: siteOf(this.#host.full), question: `${lead} ${question}`.trim(), answer: solution });
  }
}
