// A lesson in an element: renders the state of `navigation.js`, and turns clicks into its events.

import { capabilitiesOf } from '../base/capabilities.js';
import { valueOf } from '../base/fields.js';
import { linkable, toFragment } from '../base/link.js';
import { setSlideScale } from '../base/pixel-ratio.js';
import { isRoom } from '../share/address.js';
import { CHOICES_STYLE } from '../ui/choices.js';
import { copyInto } from '../ui/controls.js';
import { CYCLE_STYLE } from '../ui/cycle.js';
import { adopt, el, patch, setAttribute } from '../ui/dom.js';
import { OwnAnswers } from './answers.js';
import { Attempts } from './attempts.js';
import { header, presenterBar } from './bars.js';
import { publicAddress } from './code.js';
import { NEW } from './course.js';
import { replaceDraft } from './draft.js';
import { Handout } from './handout.js';
import { Unreadable } from './issues.js';
import { Loader, emptyCourse } from './loader.js';
import { initial, optionCount, outcomeOf, progressOf, showsJoin, update } from './navigation.js';
import { recap, refusal } from './pages.js';
import { START, linkOf, placeIn } from './place.js';
import { outcome, question } from './question.js';
import { Remote } from './remote.js';
import { Stage } from './stage.js';
import { atFrame } from './states.js';

/** @typedef {import('./place.js').Place} Place */
/** @typedef {import('./states.js').Evaluated} Evaluated */
/** @typedef {import('./states.js').Engine & {place: Place, course: import('./selection.js').Selection}} Open */
/**
 * @typedef {object} Context What a lesson needs from its element.
 * @property {import('../co-partition.js').CoPartition} host
 * @property {Pick<import('../element/store.js').Store, 'asked' | 'language' | 'dispatch'>} store
 * @property {() => boolean} isDark whether the surrounding page is dark
 * @property {(words: import('../base/words.js').Words) => void} setWords sets the language of the element's own messages
 * @property {() => void} startOver leaves the lesson for the page's empty key input
 * @property {(link: string | null, field?: string) => void} navigate goes to a place in the lesson, or closes it; `field` is for `cp-change`
 */

/** A slide is laid out for this many pixels, and enlarged. */
const SLIDE = { width: 960, height: 540 };
/** From this width, in pixels, the prompt is beside the chart. */
const TWO_COLUMNS = 880;

export class Lesson {
  #context;
  #loader = new Loader();
  #attempts = new Attempts(this);
  #handout;
  /** @type {import('./compose.js').Composer | null} */
  #composer = null;
  /** A presentation has its own answers, so that a room sees none of the presenter's. */
  #ownAnswers;
  /** Counts the calls of `show`, of which only the latest renders. */
  #turn = 0;
  /** Whether the next render takes the focus. */
  #movesFocus = false;
  /** @type {Promise<import('../room/room.js').Room | null> | null} */
  #room = null;
  /** @type {import('./room-part.js').RoomPart | null} */
  roomPart = null;

  /** @param {Context} context @param {AbortSignal} signal */
  constructor(context, signal) {
    const can = capabilitiesOf(context.host);
    this.#context = context;
    this.state = initial(can.tools);
    this.#ownAnswers = ['student', 'slide'].map((who) => new OwnAnswers(can.tools ? `copartition-${who}` : null));
    this.stage = new Stage(this.#newFigure, (index, value) => this.#set(index, value), signal);
    this.#handout = new Handout(this, this.#loader.session, context.host);
    this.top = el('header', { class: 'top' });
    this.talk = el('div', { class: 'talk' });
    this.foot = el('div', { class: 'for-the-room' });
    this.floor = el('div', { class: 'floor' }, this.talk, this.stage.element, this.foot);
    this.element = el('div', { class: 'frame lesson', part: 'frame', hidden: true }, this.top, this.floor);
    // The inner figure's events are not the host's.
    for (const event of ['cp-ready', 'cp-render', 'cp-change', 'cp-pin', 'cp-error'])
      this.element.addEventListener(event, (inner) => inner.stopPropagation());
    this.element.addEventListener('click', (event) => this.#press(event), { signal });
    this.element.addEventListener('change', (event) => this.#select(event), { signal });
    this.stage.element.addEventListener('cp-render', () => this.#followReplay(), { signal });
    this.remote = new Remote(this, context.host, signal);
    const resized = new ResizeObserver(() => this.#scale());
    resized.observe(this.element);
    signal.addEventListener('abort', () => {
      resized.disconnect();
      this.#loader.session.release();
    });
    addEventListener('beforeprint', () => this.#handout.print(), { signal });
    if (isRoom() && can.document)
      this.#room = import('../room/room.js').then(
        ({ Room }) => new Room(this, signal),
        () => null,
      );
  }

  /** Resolves once its figure is at rest. */
  get settled() {
    return this.stage.settled;
  }

  get #own() {
    return this.#ownAnswers[Number(this.state.place.presents)];
  }

  get #answers() {
    return this.roomPart?.answers ?? this.#own.answers;
  }

  /** @param {import('./navigation.js').Event} event */
  dispatch(event) {
    const { state, move } = update(this.state, event);
    this.state = state;
    setAttribute(this.element, 'data-blank', state.isBlank);
    if (!move) return;
    this.#movesFocus ||= move.movesFocus;
    this.#context.navigate(linkOf(move.place, move.scenario, this.#context.store.asked()), move.field);
  }

  next() {
    this.dispatch({ type: 'next', vote: this.roomPart?.vote });
  }

  back() {
    this.dispatch({ type: 'back', answers: this.#answers });
  }

  /** @param {number} option from 1 */
  guess(option) {
    if (option <= optionCount(this.state) && !this.roomPart?.takesGuess?.(option))
      this.dispatch({ type: 'guess', option, isLive: Boolean(this.roomPart?.isLive) });
  }

  /** Discards all that was guessed, tried or typed in any lesson. The place stays. */
  forget() {
    for (const answers of this.#ownAnswers) answers.clearAll();
    this.#attempts = new Attempts(this);
    this.stage.forget();
    this.dispatch({ type: 'forget' });
  }

  /** Leaves the lesson, for the scenario below it. */
  close() {
    this.#context.navigate(null);
  }

  /** The address of a place, without a room's join key. @param {Partial<Place>} to */
  async address(to) {
    const link = linkOf({ ...placeIn('v1:'), ...to }, 'v1:', this.#context.store.asked());
    return `${publicAddress(false) ?? location.href.replace(/[?#].*/s, '')}#${linkable(await toFragment(link))}`;
  }

  /** Loads and renders the link's place. */
  async show() {
    const turn = (this.#turn += 1);
    const { store, host, setWords } = this.#context;
    const [link, root] = [store.asked(), /** @type {ShadowRoot} */ (host.shadowRoot)];
    const place = placeIn(link);
    place.lesson ||= host.getAttribute('lesson') ?? '';
    const room = await this.#room;
    const loaded = await this.#loader.load(link, place, { language: store.language, root, headers: room?.headers });
    // A newer link may not have started its own turn yet, and this one would undo its edit. So nothing is awaited after this check.
    if (turn !== this.#turn || link !== store.asked()) return;
    const { words, choices, course } = loaded;
    adopt(root, CHOICES_STYLE, CYCLE_STYLE);
    setWords(words);
    this.roomPart = room?.partAt(place, root) ?? null;
    const engine = this.#loader.engine({ words, choices, moreStates: this.roomPart?.moreStates });
    this.dispatch({ type: 'opened', link, place, course: course instanceof Unreadable ? null : course, engine });
    const { shown } = this.state;
    // A link may omit its step's scenario, but whoever gets this one may know no lessons.
    if (shown)
      store.dispatch({ type: 'lesson', link: linkOf(this.state.place, shown.current?.scenario ?? shown.start, link) });
    if (!this.roomPart?.answers) this.#own.add(progressOf(this.state));
    this.#render(loaded, engine, ['light', 'dark'].find((id) => id === valueOf(link, 'theme')) ?? 'auto');
    this.roomPart?.rendered();
    if (this.#movesFocus) this.#focusHeading();
    this.#movesFocus = false;
  }

  /** @param {Awaited<ReturnType<Loader['load']>>} loaded @param {import('./states.js').Engine} engine @param {string} theme */
  #render({ course, lessons, Composer }, engine, theme) {
    const { place, step, shown, isPage } = this.state;
    const attributes = {
      lang: engine.words.lang,
      'data-dark': theme === 'auto' ? this.#context.isDark() : theme === 'dark',
      'data-whole': isPage,
      'data-presents': place.presents,
      'data-numbered': (place.presents || place.inRoom) && !this.roomPart?.isLive,
    };
    for (const [name, value] of Object.entries(attributes)) setAttribute(this.element, name, value);
    this.#scale();
    const isUnreadable = course instanceof Unreadable;
    const now = { ...engine, place, course: isUnreadable ? emptyCourse(place.lesson, place.lesson) : course };
    this.top.replaceChildren(...header(now, isPage, lessons));
    if (isUnreadable) return this.#showPage(refusal(course.all, engine.words));

    if (Composer) this.#compose(Composer, { ...now, theme });
    else if (showsJoin(this.state)) this.#showPage(this.#handout.joinSlide(now, shown?.start));
    else if (step && shown) this.#teach(now, step, shown, theme);
    else this.#recap(now);
    const hasCode = place.presents && step && !showsJoin(this.state);
    const code = hasCode ? this.#handout.code(place.step, true, shown?.start) : null;
    patch(this.foot, place.presents ? [presenterBar(now, optionCount(this.state)), code ?? ''] : []);
    for (const menu of this.foot.querySelectorAll('select')) menu.value = String(place.step);
  }

  /** @param {Open} now @param {import('./course.js').Step} step @param {Evaluated} shown @param {string} theme */
  #teach(now, step, shown, theme) {
    const [{ place, words, course }, { current, start, reports, attempt }] = [now, shown];
    const position = { isFirst: place.step === course.route[0], isLast: place.step === course.route.at(-1) };
    const begun = step.puzzle && now.evaluate(step.link);
    const render = (/** @type {Evaluated} */ adapted) =>
      question({ ...adapted, ...position, words, sends: step.sends, isSlide: place.presents });
    const marks = begun && this.#loader.describe(shown.answer.link).marks;
    const parts =
      begun && marks
        ? this.#attempts.parts({ ...now, ...position, step, link: start, report: reports[0], begun, marks })
        : (this.roomPart?.adapt(shown, now, render) ?? render(shown));
    // All states share the scale of the tallest bar.
    const loads = [...reports.filter(({ settings }) => settings.panel === 'load'), begun ?? reports[0]];
    const scale = Math.max(
      ...loads.flatMap(({ load }) => [load.a, load.b].map((one) => one.overall.busiestShare ?? 0)),
    );
    const goals = (step.puzzle ?? attempt?.task)?.goals;
    const limit = goals?.find(({ figure }) => figure === 'load.a.overall.busiestShare')?.below;
    const goal = limit && limit * (attempt?.report ?? reports[0]).settings.a.partitions;
    this.talk.replaceChildren();
    this.stage.show(
      parts,
      { link: current?.link ?? shown.concealed, theme, scale, isConcealed: !current, goal },
      words,
    );
  }

  /** @param {Open} now */
  #recap({ words, course, place }) {
    const outcomes = course.route.map((number) => outcomeOf(this.state, number, this.#answers));
    const links = course.steps.map(({ link }) => link);
    this.#showPage(recap(words, outcomes, { isPage: this.state.isPage, isPersonal: !place.presents, links }));
  }

  /** @param {typeof import('./compose.js').Composer} Composer @param {Open & {theme: string}} tools */
  #compose(Composer, tools) {
    this.#composer ??= new Composer(this, this.#newFigure, tools);
    this.#showPage(this.#composer.element);
    this.#composer.show(tools.place.own, tools);
  }

  /** Shows something other than a step. @param {HTMLElement} page */
  #showPage(page) {
    this.stage.hide();
    if (page.parentNode !== this.talk) this.talk.replaceChildren(page);
  }

  #focusHeading() {
    const parts = this.state.shown?.attempt?.isSolved ? '.solution p' : '.told, .task h2, .outcome h2';
    const heading = this.floor.querySelector(parts) ?? this.floor.querySelector('h2');
    if (heading instanceof HTMLElement) heading.focus({ preventScroll: true });
  }

  #followReplay() {
    const [current, { engine }] = [this.state.shown?.current, this.state];
    if (!current || !engine || valueOf(current.link, 'panel') !== 'records') return;
    this.stage.showOutcome(outcome({ current: atFrame(current, this.stage.replay, engine), words: engine.words }));
  }

  /** An element of the host's class, whatever its tag. */
  #newFigure = () =>
    new /** @type {typeof import('../co-partition.js').CoPartition} */ (this.#context.host.constructor)();

  #scale() {
    const [{ clientWidth, clientHeight }, { presents }] = [this.element, this.state.place];
    setAttribute(this.element, 'data-wide', presents || clientWidth >= TWO_COLUMNS);
    setSlideScale(this.floor, presents ? Math.min(clientWidth / SLIDE.width, clientHeight / SLIDE.height) : 1);
  }

  /** @param {Event} event */
  #select({ target }) {
    if (!(target instanceof HTMLSelectElement)) return;
    if (target.dataset.do === 'jump') this.dispatch({ type: 'jump', step: Number(target.value) });
    if (target.dataset.do !== 'choose') return;
    const [[lesson, steps = ''], { course, engine }] = [target.value.split(' '), this.state];
    // The editor gets a copy of a lesson that is not built in.
    const own = lesson === NEW ? (course?.text ?? '') : '';
    const isCopied = own && replaceDraft(own, () => confirm(engine?.words.text('lesson.make.confirmCopy')));
    this.dispatch({ type: 'go', to: { lesson, steps, own: isCopied ? own : '', ...START } });
  }

  /** @param {Event} event */
  #press({ target }) {
    const { place, course, step, shown, engine, isBlank } = this.state;
    if (!(target instanceof Element) || !engine) return;
    // A click advances the presentation, except in a task or a puzzle, where it would discard the attempt.
    const isOnControl = target.closest('button, label, .settings, .cycle, .drawn[data-panel="records"]');
    const isAttempt = (step?.puzzle || shown?.attempt) && !showsJoin(this.state);
    if (isBlank || (place.presents && !isOnControl && !isAttempt)) return this.next();
    const pressed = target.closest('[data-do], [data-guess]');
    if (!(pressed instanceof HTMLElement)) return;
    const { dataset } = pressed;
    /** @type {Record<string, () => void>} */
    const acts = {
      guess: () => this.guess(Number(dataset.guess)),
      change: () => this.dispatch({ type: 'tab', change: Number(dataset.change), page: dataset.page ?? '' }),
      main: () => this.next(),
      next: () => this.next(),
      back: () => this.back(),
      step: () => this.dispatch({ type: 'nextStep' }),
      open: () => this.dispatch({ type: 'review', step: Number(dataset.step), answers: this.#answers }),
      own: () => this.#context.startOver(),
      first: () => {
        if (course) this.#own.clear(course);
        this.dispatch({ type: 'startOver' });
      },
      present: () => this.dispatch({ type: 'present', isOn: !place.presents }),
      close: () => this.close(),
      print: () => print(),
      article: () => copyInto(pressed, engine.words, () => this.#handout.article()),
      copy: () => copyInto(pressed, engine.words, () => dataset.link ?? ''),
      puzzles: () => this.dispatch({ type: 'puzzles' }),
      hint: () => this.#attempts.hint(),
      join: () => this.dispatch({ type: 'toggleJoin' }),
      solve: () => this.#attempts.solve(),
      undo: () => this.dispatch({ type: 'try', scenario: step?.link ?? 'v1:' }),
    };
    acts[dataset.do ?? 'guess']?.();
  }

  /** Changes a setting of a puzzle or a task, or sends a record. @param {number} index @param {string} value */
  #set(index, value) {
    if (this.state.step?.puzzle) this.#attempts.set(index, value);
    else if (!this.roomPart?.takesKey?.(value)) this.dispatch({ type: 'set', index, value });
  }
}
