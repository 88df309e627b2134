// What a lesson gives to those in the room and after it: a code for their phones, a sheet, and the code that puts it into an article.

import { hasFewKeys } from '../base/few-keys.js';
import { capabilitiesOf } from '../base/capabilities.js';
import { isRoom, siteOf } from '../share/address.js';
import { el } from '../ui/dom.js';
import { plain } from '../ui/said.js';
import { articleCode } from './article.js';
import { codeOf, metaContent, publicAddress } from './code.js';
import { OWN } from './course.js';
import { joinSlide } from './pages.js';
import { ASKING, START, linkOf, sameFields } from './place.js';
import { printedPuzzle, solved } from './puzzle-view.js';
import { introduces, positionOf } from './selection.js';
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

  /** A code that leads to a step's question. @param {number} step @param {boolean} inRoom @param {string} [scenario] where it is another than the step's own */
  code(step, inRoom, scenario) {
    const { course } = this.#lesson.state;
    const { engine, words } = this.#session;
    const own = course?.steps[step - 1]?.link ?? 'v1:';
    // What the step says anyway would only make the code finer.
    const said = scenario === undefined || sameFields(own, scenario) ? 'v1:' : scenario;
    return this.#address ? codeOf(engine, this.#addressOf({ ...ASKING, step, inRoom }, said), words?.text('lesson.code', { n: course ? positionOf(course, step) : step }) ?? '') : null;
  }

  /** Only the full page opens the link in its address, and a room's only with its join key. */
  get #address() {
    return isRoom() ? null : publicAddress(capabilitiesOf(this.#host).document);
  }

  /** @param {Partial<import('./place.js').Place>} to */
  #addressOf(to, scenario = 'v1:') {
    return `${this.#address}#${linkOf({ ...this.#lesson.state.place, ...to, presents: false }, scenario, this.#host.link)}`;
  }

  /** @param {import('./bars.js').Now} now @param {string} [scenario] the current step's */
  joinSlide({ words, course, place: { step, steps, page } }, scenario) {
    const hasBegun = page !== 'start' && step <= course.steps.length;
    const slide = { words, step: hasBegun ? positionOf(course, step) : 0, title: course.title || words.text('lesson.choose') };
    if (isRoom()) return this.#roomSlide({ ...slide, step: 0 });
    if (!this.#address) return joinSlide({ ...slide, text: 'lesson.join.local' });
    const version = `${course.name}${steps && `&lesson.steps=${steps}`}`;
    // The site names the lesson to which its /join redirects.
    const short = metaContent('join') === version && new URL('join', this.#address).href;
    const code = hasBegun ? this.code(step, true, scenario) : codeOf(this.#session.engine, short || this.#addressOf({ ...START, inRoom: true }), words.text('lesson.join.code'));
    if (!code) return joinSlide({ ...slide, text: 'lesson.join.long' });
    if (course.name === OWN) return joinSlide({ ...slide, code, text: 'lesson.join.scan' });
    return joinSlide({ ...slide, code, text: 'lesson.join.open', address: short || `${this.#address}#v1:lesson=${version}&view=room` });
  }

  /** A phone that joins a live room opens whatever the slide shows. @param {{words: import('../base/words.js').Words, title: string, step: number}} slide */
  #roomSlide(slide) {
    const [key, root] = [this.#lesson.roomPart?.joinKey, publicAddress(true)];
    if (!key || !root) return joinSlide({ ...slide, text: key ? 'lesson.join.loopback' : 'lesson.join.keyed' });
    const address = new URL(`join?key=${key}`, root).href;
    return joinSlide({ ...slide, text: 'lesson.join.live', address, code: codeOf(this.#session.engine, address, slide.words.text('lesson.join.code')) ?? undefined });
  }

  /** Puts the lesson on paper. */
  print() {
    const { element, state: { course, engine } } = this.#lesson;
    element.querySelector('.worksheet')?.remove();
    if (!course || !engine) return;
    const steps = course.route.map((number) => {
      const step = course.steps[number - 1];
      const evaluated = evaluateStep(step, 'v1:', engine);
      const open = step.puzzle && { ...engine, step: { ...step, puzzle: step.puzzle } };
      const solution = open ? solved(open, engine.evaluate) : plain(evaluated.answer.headline);
      const intros = introduces(course, number) ? evaluated.intros : [];
      return { ...evaluated, intros, solution, puzzle: open && printedPuzzle(open), chart: this.#concealedChart(engine.evaluate(evaluated.concealed)), code: this.code(number, false) };
    });
    element.append(sheet(course.title, steps, engine.words));
  }

  /** @param {import('../base/engine.js').Report} report the session's latest */
  #concealedChart(report) {
    const labels = this.#session.words?.labels(report) ?? '';
    const canvas = el('canvas', { width: CHART.width * CHART.ratio, height: CHART.height * CHART.ratio });
    this.#session.view?.draw('concealed', canvas, { ...CHART, labels, dark: false, gone: -1 });
    // The other charts name their topics themselves.
    const { panel, topics, a, b } = report.settings;
    const names = panel === 'mapping' && topics > 1 && hasFewKeys(report) ? [a, b] : [];
    return el('figure', {}, el('figcaption', {}, ...names.map(({ name }) => el('b', {}, name))), canvas);
  }

  /** The code that puts the lesson into an article, with its first question for readers without scripts. */
  article() {
    const { course, engine, place } = this.#lesson.state;
    if (!engine || !course?.steps.length) return '';
    const step = course.steps[course.route[0] - 1];
    const { lead, question, answer } = evaluateStep(step, 'v1:', engine);
    const solution = step.puzzle ? Object.values(step.puzzle.why)[0] : plain(answer.headline);
    return articleCode(course, engine.words, { site: isRoom() ? null : siteOf(this.#host.full), steps: place.steps, question: `${lead} ${question}`.trim(), answer: solution });
  }
}
