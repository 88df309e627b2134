// A lesson in an element: it asks, takes a guess, and then reveals its figure.
//
// Where one is stands in the link alone (place.js): what is done writes another link, and `show` follows it.

import { choices } from '../base/engine.js';
import { linkField, valueOf } from '../base/fields.js';
import { style } from '../base/files.js';
import { toFragment } from '../base/link.js';
import { FIRST_ROWS, Session } from '../base/session.js';
import { loadWords, needsAllWords } from '../base/words.js';
import { CHOICES_STYLE } from '../ui/choices.js';
import { copyInto } from '../ui/controls.js';
import { CYCLE_STYLE } from '../ui/cycle.js';
import { adopt, el, patch, setAttribute } from '../ui/dom.js';
import { figure, filled } from './asked.js';
import { Attempts } from './attempts.js';
import { header, presenterBar } from './bars.js';
import { publicAddress } from './code.js';
import { NEW, PUZZLES, Unreadable, courseOf, courses } from './course.js';
import { Handout } from './handout.js';
import { refusal, summary } from './pages.js';
import { ASKING, adjacentState, changeAt, linkOf, placeIn, scenariosOf } from './place.js';
import { question } from './question.js';
import { Remote } from './remote.js';
import { chartOf, revealedLink } from './reveal.js';
import { Stage } from './stage.js';
import { completed, unsetText } from './unset.js';

/** @typedef {import('./place.js').Place} Place */
/** @typedef {import('./course.js').Course} Course */
/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {typeof import('./compose.js').Composer} ComposerClass */
/** @typedef {{words: Words, place: Place, course: Course, choices: import('../base/engine.js').Choices}} Open */
/**
 * @typedef {object} Context What a lesson needs from its element.
 * @property {import('../co-partition.js').CoPartition} host
 * @property {Pick<import('../element/store.js').Store, 'asked' | 'language' | 'dispatch'>} store
 * @property {() => boolean} isDark whether the surrounding page is dark
 * @property {(words: Words) => void} setWords sets the language of the element's own messages
 * @property {(link: string | null, field?: string) => void} navigate goes to a place in the lesson, or closes it; `field` is for `cp-change`
 */

/** What is shown to a room is laid out for this many pixels, and enlarged. */
const ROOM = { width: 960, height: 540 };
/** From this width, in pixels, the prompt is beside the chart. */
const TWO_COLUMNS = 880;
/** The link has the rows, always. */
const NO_DATA = { rows: null };

export class Lesson {
  #context;
  #session = new Session(() => {});
  stage = new Stage(() => this.#newFigure());
  #attempts = new Attempts(this);
  #handout;
  /** @type {import('./compose.js').Composer | null} */
  #composer = null;
  /** @type {Course | null} */
  #course = null;
  /** @type {import('../base/engine.js').Choices | null} */
  #choices = null;
  #place = placeIn('v1:');
  /** the scenarios of the step, as links: its own, and one for each change @type {string[]} */
  #scenarios = [];
  /** counts what was asked for: the latest wins */
  #turn = 0;
  /** Whether the next render follows a move to another question or to its answer, and so takes the focus. */
  #movesFocus = false;

  /** @param {Context} context @param {AbortSignal} signal */
  constructor(context, signal) {
    this.#context = context;
    this.#handout = new Handout(this, this.#session, context.host);
    this.top = el('header', { class: 'top' });
    this.talk = el('div', { class: 'talk' });
    this.foot = el('div', { class: 'for-the-room' });
    this.floor = el('div', { class: 'floor' }, this.talk, this.stage.element, this.foot);
    this.element = el('div', { class: 'frame lesson', part: 'frame', hidden: true }, this.top, this.floor);
    // The figure inside is an element as any other; what it tells is not the page's to hear.
    for (const event of ['cp-ready', 'cp-render', 'cp-change', 'cp-pin', 'cp-error']) this.element.addEventListener(event, (inner) => inner.stopPropagation());
    this.element.addEventListener('click', (event) => this.#press(event), { signal });
    this.element.addEventListener('input', ({ target }) => this.#input(/** @type {HTMLInputElement} */ (target)), { signal });
    this.element.addEventListener('change', ({ target }) => {
      if (target instanceof HTMLSelectElement && target.dataset.do === 'choose') this.go({ lesson: target.value, own: '', step: 1, ...ASKING });
    }, { signal });
    this.remote = new Remote(this, context.host, signal);
    const resized = new ResizeObserver(() => this.#scale());
    resized.observe(this.element);
    signal.addEventListener('abort', () => {
      resized.disconnect();
      this.#session.release();
    });
    addEventListener('beforeprint', () => this.#handout.print(), { signal });
  }

  get place() {
    return this.#place;
  }

  /** The lesson, once it could be read. */
  get course() {
    return this.#course;
  }

  /** The step that is shown; none before the first and after the last. */
  get step() {
    return this.#course?.steps[this.#place.step - 1] ?? null;
  }

  /** Resolves once its figure is at rest. */
  get settled() {
    return this.stage.settled;
  }

  get #isWhole() {
    return this.#context.host.controls === 'all';
  }

  /** Follows the link. */
  async show() {
    const turn = (this.#turn += 1);
    const { store, host, isDark, setWords } = this.#context;
    const asked = store.asked();
    const place = placeIn(asked);
    place.lesson ||= host.getAttribute('lesson') ?? '';
    const root = /** @type {ShadowRoot} */ (host.shadowRoot);
    const { language } = store;
    const [all, offered] = await Promise.all([courses(language), choices(), loadWords(language), this.#session.start(), style(root), style(root, 'lesson/lesson.css')]);
    adopt(root, CHOICES_STYLE, CYCLE_STYLE);
    const [course, wrong] = place.lesson === NEW ? [{ name: NEW, title: '', steps: [] }, null]
      : await courseOf(place, language).then((course) => [course, null], (error) => [null, error]);
    const editor = place.lesson === NEW ? await import('./compose.js') : null;
    // The messages of every step are loaded now, so that the lesson needs no network later.
    const words = await loadWords(language, editor !== null || needsAllWords(`${asked} ${course?.text}`));
    // A newer link may not have started its own turn yet, and this one would undo its edit. So nothing is awaited after this check.
    if (turn !== this.#turn || asked !== store.asked()) return;
    this.#session.words = words;
    setWords(words);
    this.#place = place;
    this.#course = course;
    this.#choices = offered;
    const theme = ['light', 'dark'].find((id) => id === valueOf(asked, 'theme')) ?? 'auto';
    for (const [name, value] of Object.entries({ lang: words.lang, 'data-dark': theme === 'auto' ? isDark() : theme === 'dark', 'data-whole': this.#isWhole, 'data-presents': place.presents }))
      setAttribute(this.element, name, value);
    this.#scale();
    try {
      if (wrong) throw wrong;
      this.#open({ words, place, course, choices: offered }, asked, theme, [...all.values()], editor?.Composer);
    } catch (error) {
      this.#refuse(error, words, [...all.values()]);
    }
    const heading = this.floor.querySelector('.outcome h2') ?? this.floor.querySelector('h2');
    if (this.#movesFocus && heading instanceof HTMLElement) heading.focus({ preventScroll: true });
    this.#movesFocus = false;
  }

  /** @param {Open} now @param {string} asked @param {string} theme @param {Course[]} all @param {ComposerClass} [Composer] if a lesson is being written */
  #open(now, asked, theme, all, Composer) {
    const { words, place, course } = now;
    const { step } = this;
    this.top.replaceChildren(...header(now, this.#isWhole, all));
    if (Composer) this.#compose(Composer, now, theme);
    else if (step) this.#teach({ ...now, step }, asked, theme);
    else this.#showPage(summary(words, course.steps.map(({ take, link }) => filled(take, this.evaluate(link), null, words)).filter(Boolean)));
    const code = place.presents && step ? this.#handout.code(place.step, this.#scenarios[0]) : null;
    const choices = this.floor.querySelectorAll('[data-guess]:enabled').length;
    patch(this.foot, place.presents ? [presenterBar(now, choices), code ?? ''] : []);
  }

  /** @param {Open & {step: import('./course.js').Step}} now @param {string} asked @param {string} theme */
  #teach(now, asked, theme) {
    const { place, step, words, course } = now;
    place.change = changeAt(step, place);
    this.#scenarios = scenariosOf(step, asked, place.change);
    const worked = this.work(step, this.#scenarios);
    const { links, reports } = worked;
    // A link may leave out what its step has anyway; whoever is handed this one may know no lessons.
    this.#context.store.dispatch({ type: 'lesson', link: linkOf(place, this.#scenarios[place.change], asked) });
    if (figure(reports[0], step.figure).value === undefined) throw new Unreadable([{ where: `${place.step}.figure`, code: 'no-figure', given: step.figure }]);
    const shared = { ...now, isLast: place.step === course.steps.length, offers: this.#session.speech.offers };
    const typed = valueOf(this.#scenarios[place.change], step.changes[place.change - 1]?.type ?? '');
    const start = step.puzzle && this.evaluate(step.link);
    const parts = start
      ? this.#attempts.parts({ ...shared, link: this.#scenarios[0], report: reports[0], begun: start })
      : question({ ...shared, ...worked, typed }, this.result(revealedLink(step, links[place.change])));
    this.talk.replaceChildren();
    this.stage.show(parts, { ...chartOf(step, place, links, start ? [...reports, start] : reports), theme }, words);
  }

  /** Shows something other than a step. @param {HTMLElement} page */
  #showPage(page) {
    this.stage.hide();
    if (page.parentNode !== this.talk) this.talk.replaceChildren(page);
  }

  /** An element of the host's class, whatever its tag. */
  #newFigure() {
    return new (/** @type {typeof import('../co-partition.js').CoPartition} */ (this.#context.host.constructor))();
  }

  /** Works a scenario out. @param {string} link */
  evaluate(link) {
    this.#session.evaluate(link, NO_DATA, FIRST_ROWS, () => null);
    return /** @type {import('../base/engine.js').Report} */ (this.#session.released);
  }

  /** Evaluates a step and its changes. Its introduction then names any value that had to be assumed. @param {import('./course.js').Step} step */
  work(step, scenarios = scenariosOf(step, 'v1:', 0)) {
    const { links, reports, unset } = completed(step, scenarios, (link) => this.evaluate(link));
    const { words, speech: { offers } } = this.#session;
    if (unset.length === 0 || !words || !this.#choices) return { step, links, reports };
    const assumed = words.text('lesson.assumes', { settings: unsetText(unset, { report: reports[0], words, offers }, this.#choices) });
    return { step: { ...step, lead: `${step.lead} ${assumed}`.trim() }, links, reports, assumed };
  }

  /** The engine's headline for a scenario, and its sign. @param {string} link */
  result(link) {
    const { sentence } = this.#said(link);
    return { sentence, sign: this.#session.view?.caption(this.#session.speech.language).sign ?? '' };
  }

  /** @param {string} link */
  #said(link) {
    this.evaluate(link);
    return /** @type {import('../base/engine.js').View} */ (this.#session.view).say(this.#session.speech.language);
  }

  /** @param {ComposerClass} Composer @param {Open} now @param {string} theme */
  #compose(Composer, { words, choices }, theme) {
    const hasChart = (/** @type {string} */ link) => this.#said(link).charts.length > 0;
    const tools = { words, choices, theme, hasChart, offers: this.#session.speech.offers, evaluate: (/** @type {string} */ link) => this.evaluate(link) };
    this.#composer ??= new Composer(this, () => this.#newFigure(), tools);
    this.#showPage(this.#composer.element);
    this.#composer.show(this.#place.own, tools);
  }

  /** Says what is wrong with a lesson, and offers the others. @param {unknown} error @param {Words} words @param {Course[]} all */
  #refuse(error, words, all) {
    if (!(error instanceof Unreadable)) throw error;
    this.top.replaceChildren(...header({ words, place: this.#place, course: { name: this.#place.lesson, title: this.#place.lesson, steps: [] } }, this.#isWhole, all));
    this.#showPage(refusal(error.all, words));
  }

  /** To a room everything is shown as large as the screen allows: one drawing, whatever the projector. */
  #scale() {
    const { clientWidth, clientHeight } = this.element;
    setAttribute(this.element, 'data-wide', this.#place.presents || clientWidth >= TWO_COLUMNS);
    this.floor.style.zoom = this.#place.presents ? String(Math.min(clientWidth / ROOM.width, clientHeight / ROOM.height)) : '';
  }

  // What a person does.

  /** Another link takes the place of the one that is shown, and the page around is told. @param {Place} place @param {string} scenario @param {string} [field] */
  #change(place, scenario, field = 'link') {
    this.#context.navigate(linkOf(place, scenario, this.#context.store.asked()), field);
  }

  /** Goes to another place. @param {Partial<Place>} to */
  go(to) {
    const place = { ...this.#place, ...to };
    const isHere = place.lesson === this.#place.lesson;
    const own = isHere ? this.#course?.steps[place.step - 1]?.link : undefined;
    this.#movesFocus = Object.keys(to).some((name) => name !== 'change');
    this.#change(place, isHere && place.step === this.#place.step ? this.#scenarios[place.change] ?? 'v1:' : own ?? 'v1:');
  }

  /** Another setting of a puzzle. A hand that turns it through many values makes one entry of the history. @param {string} scenario */
  try(scenario) {
    this.#change(this.#place, scenario, 'lesson.setting');
  }

  /** Keeps the text of a lesson that is being written. @param {string} own */
  write(own) {
    this.#change({ ...this.#place, own }, 'v1:', 'lesson.text');
  }

  /** The address of a place, to be handed on. @param {Partial<Place>} to */
  async address(to) {
    const link = linkOf({ ...placeIn('v1:'), ...to }, 'v1:', this.#context.store.asked());
    return `${publicAddress() ?? location.href.replace(/#.*/s, '')}#${await toFragment(link)}`;
  }

  /** One on: the answer, each change, the next question. */
  next() {
    const { step } = this;
    const { guess, change } = this.#place;
    if (!step) return;
    const next = adjacentState(step, change, 1);
    if (guess === null && !step.puzzle) this.go({ guess: 0, change: step.proof });
    else if (next !== undefined) this.go({ change: next });
    else this.#leap(1);
  }

  /** One back. */
  back() {
    const { step: at, guess, change } = this.#place;
    const previous = this.step ? adjacentState(this.step, change, -1) : undefined;
    if (guess !== null && previous !== undefined) this.go({ change: previous });
    else if (guess !== null) this.go(ASKING);
    else if (at > 1) this.go({ step: at - 1, guess: this.#course?.steps[at - 2]?.puzzle ? null : 0, change: 0 });
  }

  /** To the question of another step. @param {number} by */
  #leap(by) {
    this.go({ step: this.#place.step + by, ...ASKING });
  }

  /** @param {number} at from 1 */
  guess(at) {
    if (this.floor.querySelector(`[data-guess="${at}"]:enabled`)) this.go({ guess: at, change: this.step?.proof ?? 0 });
  }

  /** Whether the screen is blank, so that the room looks at who speaks. */
  get isBlank() {
    return this.element.hasAttribute('data-blank');
  }

  /** @param {boolean} on */
  blank(on) {
    setAttribute(this.element, 'data-blank', on);
  }

  present(on = !this.#place.presents) {
    if ((this.#isWhole || !on) && on !== this.#place.presents) this.go({ presents: on });
  }

  /** Leaves the lesson, for the scenario below it. */
  close() {
    this.#context.navigate(null);
  }

  /** @param {Event} event */
  #press({ target }) {
    if (this.isBlank) return this.blank(false);
    // A click advances the presentation, except in a puzzle, where it would discard the attempt.
    const isOnControl = target instanceof Element && target.closest('button, label, .cycle, .drawn[data-panel="records"]');
    if (this.#place.presents && !isOnControl && !this.step?.puzzle) return this.next();
    const pressed = /** @type {HTMLElement | null} */ (target instanceof Element ? target.closest('[data-do], [data-guess]') : null);
    /** @type {Record<string, () => void>} */
    const acts = {
      guess: () => this.guess(Number(pressed?.dataset.guess)),
      change: () => this.go({ change: Number(pressed?.dataset.change) }),
      next: () => this.next(),
      back: () => this.back(),
      step: () => this.#leap(1),
      first: () => this.go({ step: 1, ...ASKING }),
      present: () => this.present(),
      close: () => this.close(),
      print: () => print(),
      article: () => copyInto(/** @type {HTMLElement} */ (pressed), /** @type {Words} */ (this.#session.words), () => this.#handout.article()),
      puzzles: () => this.go({ lesson: PUZZLES, own: '', step: 1, ...ASKING }),
      solve: () => this.#attempts.solve(),
      undo: () => this.try(this.step?.link ?? 'v1:'),
    };
    if (pressed) acts[pressed.dataset.do ?? 'guess']?.();
  }

  /** A typed key replaces the step's own at once. Any other input belongs to a puzzle. @param {HTMLInputElement} input */
  #input(input) {
    const change = Number(input.dataset?.types);
    const field = this.step?.changes[change - 1]?.type;
    if (!field) return this.#attempts.set(input);
    const text = input.value.trim();
    const scenario = text === '' ? this.#scenarios[0] : `${this.#scenarios[0]}&${linkField(field, text)}`;
    this.#change({ ...this.#place, change: text === '' ? 0 : change }, scenario, 'lesson.setting');
  }
}
