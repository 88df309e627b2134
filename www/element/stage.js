// What an element shows, from its first picture on.
//
// The way of a change: it is written into the input (input.js) by the page around or by a person (person.js), the loop takes a turn
// (loop.js), the session works the input out (session.js), the figure shows it, and the page around is told.

import { Frame } from '../figure/frame.js';
import { Charts } from './charts.js';
import { choices, linkField, runs } from './engine.js';
import { style } from './files.js';
import { Imports } from './imports.js';
import { EMPTY, Input } from './input.js';
import { pinnedBytes } from './link.js';
import { AGAIN, DRAW, Loop, PAINT, WORK } from './loop.js';
import { Person, shownIn } from './person.js';
import { Room } from './room.js';
import { ALL_ROWS, FIRST_ROWS, Session } from './session.js';
import { Topics } from './topics.js';
import { el } from '../ui/dom.js';
import { WITHOUT, loadWords } from './words.js';
import { Working } from './working.js';

/** @typedef {import('./input.js').Beside} Beside */

/** Past so many keys a change is seen in sentence and charts first, in lists and tables a frame later. */
const MANY = 2000;
/** What a fix comes to is worked out at once where that takes fewer milliseconds, or else once the hand rests; where even that would be felt, not at all. */
const QUICK = 12;
const FELT = 150;
/** Nor is it where so many partitions are dealt out in all, or so many pairs of them may have keys: it is worked out in one go. */
const MANY_DEALT = 100_000;

export class Stage {
  #root;
  input;
  room;
  loop = new Loop((what) => this.#turn(what), () => this.#complete());
  session = new Session(() => this.loop.ask(DRAW));
  person = new Person(this);
  imports = new Imports(this);
  #charts = new Charts(this);
  /** The figure, from shortly before the first picture. @type {Frame | null} */
  frame = null;
  /** A sentence of the element's own. */
  notice = '';
  /** Whether the text of the keys, which may be open, is another one now. */
  hasOtherKeys = false;
  /** from when the element is put into a page until it is taken out, or cannot show anything */
  #life = new AbortController();
  /** resolves once it is known how far the element is from the screen @type {Promise<void> | null} */
  #isPlaced = null;
  /** the input that was shown last */
  #shown = { link: EMPTY, data: /** @type {import('./input.js').Data} */ ({ rows: null }) };
  #working = new Working();
  /** Whether a person wanted no more of it than is there. */
  #isEnough = false;
  /** how often the engine aborted since then */
  #aborts = 0;
  /** from when nothing could be shown until the next try @type {AbortController | null} */
  #failure = null;
  /** Whether the words of the language that is asked for could not be had. */
  lacksWords = false;
  /** what stands in the figure's place while somebody is taught @type {import('../lesson/lesson.js').Lesson | null} */
  #lesson = null;

  /** @param {import('../co-partition.js').CoPartition} host @param {ShadowRoot} root */
  constructor(host, root) {
    this.host = host;
    this.#root = root;
    this.input = new Input(host);
    this.room = new Room(root);
    this.room.works.append(this.#working.element);
  }

  /** The element stands in a page. */
  enter() {
    this.#failure?.abort();
    this.#failure = null;
    this.#life = new AbortController();
    const { signal } = this.#life;
    this.#isPlaced = new Promise((placed) => {
      signal.addEventListener('abort', () => placed());
      this.room.watch((isNear) => {
        placed();
        if (isNear) this.loop.go();
        else this.loop.stop();
      }, () => this.loop.ask(PAINT), signal);
    });
    this.refresh();
  }

  /** It was taken out. */
  leave() {
    this.#failure?.abort();
    this.#failure = null;
    this.#end();
    this.session.release();
  }

  /** Only what stands inside the element is shown. @param {string} [why] */
  #end(why) {
    this.#life.abort();
    this.loop.stop();
    this.#working.end();
    for (const shown of [this.frame, this.#lesson]) shown?.element.remove();
    this.frame = this.#lesson = null;
    this.room.empty(why);
  }

  /** Something was set on the element. */
  refresh() {
    if (this.#failure) return this.enter();
    this.#reserve();
    this.loop.ask(WORK);
  }

  /** Room for what is to come, so that what follows does not move when it does. */
  #reserve() {
    this.room.reserve(this.input.lesson === '' ? this.input.panel : 'lesson', this.host.controls);
  }

  /** @param {string} link @param {Beside | null | Promise<Beside | null>} [beside] */
  restore(link, beside = null) {
    const restored = this.input.restore(link, beside, () => {
      this.person.held = null;
      this.person.example.reset();
      this.hasOtherKeys = true;
      if (this.#failure) return this.enter();
      // The same panel keeps its room.
      if (!this.room.isTaken || this.input.panel !== this.session.report?.settings.panel) this.#reserve();
      this.loop.ask(WORK);
    });
    this.loop.expect(restored);
    return restored;
  }

  /** @param {boolean} on */
  keepBefore(on) {
    this.session.keepBefore(on, this.input.link, this.input.data);
    this.loop.ask(PAINT);
  }

  async settled() {
    await this.#isPlaced;
    do await this.loop.settled(); while (this.frame?.isWhole === false && !this.loop.isStopped);
    await this.#lesson?.settled;
  }

  /** Another thing than before takes the element's place: a lesson that of the figure, or the figure that of the lesson. */
  #exchange() {
    this.#end();
    this.session.release();
    this.session.report = null;
    this.enter();
  }

  /** Shows the lesson where the link has it. What a figure knows would give its answers away, so there is none meanwhile. */
  async #teach() {
    const { signal } = this.#life;
    try {
      const { Lesson } = await import('../lesson/lesson.js');
      while (this.input.coming) await this.input.coming;
      if (signal.aborted) return AGAIN;
      const lesson = (this.#lesson ??= new Lesson(this, signal));
      await lesson.show();
      if (signal.aborted) return AGAIN;
      if (this.room.isTaken) return undefined;
      this.room.prepare(lesson.element, this.host.controls !== 'all');
      this.room.give(lesson.element);
      this.room.tell('cp-ready');
    } catch (error) {
      return signal.aborted ? undefined : this.#fail(error);
    }
    return undefined;
  }

  // The first picture.

  /**
   * Comes to it in tasks of their own, so that a slow machine can answer in between. What is asked for meanwhile takes the place of what is
   * left of them.
   * @returns {Promise<unknown>}
   */
  async #begin() {
    const { signal } = this.#life;
    let offers;
    try {
      [offers] = await Promise.all([choices(), this.session.start(), this.#loadFirstWords(), style(this.#root)]);
    } catch (error) {
      return signal.aborted ? undefined : this.#fail(error);
    }
    // Nothing that is made now would hear of a hand.
    if (signal.aborted) return AGAIN;
    this.input.presets = offers.presets;
    const frame = (this.frame ??= this.#build(offers, signal));
    const steps = /** @type {(() => unknown)[]} */ ([
      () => this.#work(),
      () => void this.session.speech,
      () => this.#paint(),
      () => frame.updateRest(),
      // Attached only when it is complete, so that no partial figure is laid out.
      () => {
        this.room.prepare(frame.element, this.host.controls !== 'all');
        void frame.element.offsetHeight;
      },
      () => {
        this.#draw();
        this.room.give(frame.element);
        this.#tell();
        this.room.tell('cp-ready');
      },
    ]);
    for (const step of steps) {
      await pause();
      if (signal.aborted || this.loop.isStopped || this.loop.isStale || this.#guarded(step) === AGAIN) return AGAIN;
    }
    return undefined;
  }

  /** The words of a link are known once it is unpacked; no other one is shown first. */
  async #loadFirstWords() {
    while (this.input.coming) await this.input.coming;
    await this.#loadWords();
  }

  async #loadWords() {
    let words;
    do words = await loadWords(this.input.language); while (words.lang !== this.input.language);
    this.session.words = words;
    this.lacksWords = false;
  }

  /** Waits for the words of a language; where they cannot be had, that is said in those that there are. @param {Promise<unknown>} coming */
  awaitWords(coming) {
    this.loop.expect(coming.catch(() => { this.lacksWords = true; }).then(() => this.loop.ask(PAINT)));
  }

  /** The fallback stays; a line above it says why nothing can be changed, and offers another try. @param {any} error */
  async #fail(error) {
    this.#end();
    const { signal } = (this.#failure = new AbortController());
    const { language } = this.input;
    const words = await loadWords(language).catch((other) => {
      error.file ??= other.file;
      return WITHOUT[language];
    });
    if (!signal.aborted) {
      const can = runs();
      // What stands inside may be hidden, as another scenario's is.
      const refused = this.host.innerText.trim() === '' ? 'state.failedEmpty' : 'state.failed';
      const why = !can ? refused : error.file ? 'state.missing' : 'state.broken';
      this.room.empty(words.text(words.has(why) ? why : 'state.missing', { file: error.file }), can ? this.#again(error, words, signal) : '');
    }
    this.room.tell('cp-error', { error });
  }

  /** A button for another try. It is made as well once there is a network, or another element has what it takes. @param {any} error @param {import('./words.js').Words} words @param {AbortSignal} signal */
  #again(error, words, signal) {
    const again = () => this.enter();
    addEventListener('online', again, { signal });
    document.addEventListener('cp-ready', again, { signal });
    const button = el('button', { type: 'button' }, words.text('state.again'));
    // A module that was cut off is kept by the browser as long as the page.
    button.addEventListener('click', () => (error.name === 'SyntaxError' && error.file.endsWith('.js') ? location.reload() : again()));
    return button;
  }

  // Those that follow it.

  /** @param {number} what is to be done anew @returns {unknown} */
  #turn(what) {
    const isTaught = this.input.lesson !== '';
    if (this.room.isTaken && isTaught !== (this.#lesson !== null)) return this.#exchange();
    if (isTaught) return this.#teach();
    if (!this.room.isTaken) return this.#begin();
    // Its engine was let go, or started anew.
    if (what !== WORK && !this.session.view) return this.loop.ask(WORK);
    return this.#guarded(() => {
      if (what === WORK && this.#work() === AGAIN) return AGAIN;
      const { changed } = this.person;
      const isHalf = what === WORK && changed.size > 0 && !changed.has('panel') && (this.session.report?.keys.distinct ?? 0) > MANY;
      if (what >= PAINT) this.#paint();
      if (what >= PAINT && !isHalf) this.frame?.updateRest();
      this.#draw();
      if (what === WORK) this.#tell();
      return isHalf ? this.#paintRest() : undefined;
    });
  }

  /** Once the first half can be seen. */
  async #paintRest() {
    await new Promise((seen) => { requestAnimationFrame(() => setTimeout(seen)); });
    this.#guarded(() => {
      this.frame?.updateRest();
      this.#mark();
    });
  }

  /** Works the input out, or a part of it: then it answers `AGAIN`. */
  #work() {
    this.#isEnough = false;
    if (!this.#prepare(FIRST_ROWS, () => this.#stop())) return AGAIN;
    this.#evaluate(FIRST_ROWS);
    if (this.imports.applyDetected()) return AGAIN;
    // Until there are words of another language it is said in those that there are.
    if (this.session.words?.lang !== this.input.language) this.awaitWords(this.#loadWords());
    return undefined;
  }

  /** Does a part of what takes long, and says so; whether there is no more of it. @param {number} listed @param {() => void} stop */
  #prepare(listed, stop) {
    const { input, session, session: { words } } = this;
    const isReady = session.prepare(input.asked, input.data, listed);
    if (isReady) this.#working.end();
    else if (words) this.#working.goesOn(words, words.text('state.working'), stop);
    return isReady;
  }

  /** A person stopped what took long: what was shown before holds again. */
  #stop() {
    const { input, person, session: { words }, room } = this;
    if (!room.isTaken) {
      this.#end();
      this.#failure = new AbortController();
      const again = el('button', { type: 'button' }, words?.text('state.again') ?? '');
      again.addEventListener('click', () => this.enter());
      room.empty(words?.text('state.stopped'), again);
      return;
    }
    input.take(this.#shown.link, null);
    input.data = this.#shown.data;
    // The address follows, wherever the link came from that took so long.
    person.changed.clear();
    person.changed.add('link');
    this.hasOtherKeys = true;
    this.loop.ask(WORK);
  }

  /** @param {number} listed so many rows of each table */
  #evaluate(listed) {
    const { input, session, person } = this;
    const { asked } = input;
    if (person.changed.size > 0) input.linkIssue = null;
    const report = session.evaluate(asked, input.data, listed, ({ settings, mapping }) =>
      !person.moves ? null : settings.panel === 'mapping' && mapping.form === 'lines' ? 'travels' : 'moves');
    input.settle(asked, report);
    person.example.follow(report, input.presets);
  }

  /** The report and view with every edit applied, including those not yet painted. */
  current() {
    const { session } = this;
    if (this.loop.isStale || !session.view || this.input.link !== session.report?.link) this.#evaluate(FIRST_ROWS);
    return /** @type {{report: import('./engine.js').Report, view: import('./engine.js').View}} */ ({ report: session.report, view: session.view });
  }

  #paint() {
    const { input, input: { linkIssue }, session, session: { report, view, words, before }, host: { controls, full } } = this;
    if (!report || !view || !words) return;
    const { language, offers } = session.speech;
    const { panel } = report.settings;
    this.frame?.update({
      report,
      said: view.say(language),
      table: (id) => session.view?.table(session.speech.language, id, 0, ALL_ROWS),
      describe: (pick) => session.describe(pick),
      offers,
      words: report.settings.topics === 1 ? words.variant('@one') : words,
      isMixed: this.person.example.added !== '',
      dark: this.#charts.isDark,
      held: this.person.held,
      draft: (field) => input.drafts.get(field),
      before: before.view?.sentence(language, panel === 'change' ? 'mapping' : panel) ?? null,
      notice: [linkIssue === null ? '' : words.text(`link.${linkIssue}`), this.lacksWords ? words.text('state.noLanguage') : '', this.notice].filter(Boolean).join(' '),
      controls,
      named: this.host.preset,
      still: this.host.static,
      touched: this.person.untouched !== null,
      full: full === null ? null : `${full.split('#')[0]}#${report.link}`,
    });
    this.#try();
  }

  /** Shows what the fix would come to beside what is so now, or not yet. @param {number} [most] so many milliseconds may be taken */
  #try(most = QUICK) {
    const { frame, input, session, session: { report } } = this;
    if (!frame || !report) return;
    const { step, a, b } = report.settings;
    const dealt = (step + 1) * report.consumers.partitions;
    const pairs = Math.min(report.keys.distinct, Math.max(a.partitions, b.partitions) ** 2);
    const set = Math.max(dealt, pairs) > MANY_DEALT ? [] : frame.tries;
    const link = set.length === 0 ? '' : [input.asked, ...set.map(([field, text]) => linkField(field, text))].join('&');
    // Few keys never take long: where they did once, the machine was busy.
    const isFew = most > QUICK && report.keys.distinct <= MANY;
    session.try(session.cost < most || isFew || session.hasTried(link) ? link : '');
    frame.showTried(session.tried?.caption(session.speech.language, report.load.of) ?? null);
  }

  #draw() {
    this.frame?.draw();
    this.#mark();
    // Marks are still on their way.
    if (this.session.before.gone < 1) this.loop.ask(DRAW);
  }

  #mark() {
    const { report, view } = this.session;
    const { hovered, pinned } = this.person;
    const pick = hovered ?? pinned;
    if (report) this.frame?.mark(shownIn(report), pick, pick === null ? [] : view?.means(pick) ?? [], pinned);
  }

  /** Tells of what was painted: those who listen, and the page around, what a person did. */
  #tell() {
    const { frame, input, person: { changed }, session: { report } } = this;
    if (!frame || !report) return;
    if (this.host.controls !== 'all') this.room.fit(report.settings.panel);
    if (this.hasOtherKeys) frame.keys.refreshText(report);
    this.hasOtherKeys = false;
    const fields = [...changed];
    changed.clear();
    this.#shown = { link: input.link, data: input.data };
    this.#aborts = 0;
    if (fields.length === 0) return;
    frame.say(frame.sentence);
    this.room.tell('cp-change', { link: report.link, complete: report.linkComplete, fields });
  }

  /** The hand rests: the long tables, for programs that read them all. */
  #complete() {
    return this.#guarded(() => {
      const { frame, session } = this;
      if (!frame || !session.report || !session.view || !this.room.isTaken || this.#isEnough) return undefined;
      for (const card of [frame.cards.a, frame.cards.b]) card.offerAll();
      const { keys, alignment, load, consumers, redis, settings } = session.report;
      const late = (settings.panel === 'consumers' && consumers.strip.length === 0) || (settings.panel === 'load' && load.choices.length === 0);
      if (keys.more || alignment.more || load.more || consumers.more || redis.more || late) {
        if (!this.#prepare(ALL_ROWS, () => { this.#isEnough = true; })) return AGAIN;
        this.#evaluate(ALL_ROWS);
        frame.complete({ report: session.report, said: session.view.say(session.speech.language) });
      }
      this.#try(FELT);
      // Another view knows no marks until it has drawn them.
      this.#draw();
      // A picture that nobody changes needs no engine; another width asks for all of it again.
      if (this.host.static && session.report.linkComplete) session.release();
      return undefined;
    });
  }

  /** Does something with the engine, which may abort. @template T @param {() => T} act */
  #guarded(act) {
    try {
      return act();
    } catch (error) {
      this.#recover(error);
      return undefined;
    }
  }

  /**
   * The engine aborted: it is started anew with what was typed, and says so; if it aborts again, with what stood before.
   * @param {unknown} error
   */
  #recover(error) {
    this.#aborts += 1;
    if (!(error instanceof WebAssembly.RuntimeError) || this.#aborts > 2) {
      // Before the first picture there is nothing better to keep than the fallback.
      if (this.room.isTaken) this.room.tell('cp-error', { error });
      else this.#fail(error);
      throw error;
    }
    this.notice = this.session.words?.text('state.restarted') ?? '';
    if (this.#aborts === 2) this.input.take(this.#shown.link, { rows: this.#shown.data.rows, texts: [] });
    this.session.restart();
    this.loop.ask(WORK);
  }

  /** @param {import('./engine.js').Choices} offers @param {AbortSignal} signal */
  #build(offers, signal) {
    const { host, input, session, person } = this;
    const charts = this.#charts;
    return new Frame(offers, {
      edit: (field, text) => person.edit(field, text),
      type: (text) => person.type(text),
      add: (lines) => person.add(lines),
      removeExample: () => person.replace(person.example.added),
      topics: new Topics(this),
      bounds: (chart, pick) => session.view?.bounds(chart, pick) ?? [],
      weigh: (id, weight) => person.weigh(id, weight),
      table: (bytes, key, isTyped) => person.takeTable(bytes, key, isTyped),
      imports: this.imports,
      saw: (side, id, text) => person.saw(side, id, text),
      read: (reading) => (session.isLost ? null : session.speech.language.reading(reading)),
      open: (link) => person.open(link),
      reset: () => person.reset(),
      hover: (pick) => person.hover(pick),
      pin: (pick) => person.pin(pick),
      height: (chart, width) => charts.height(chart, width),
      draw: (chart, canvas, width, height, ratio, focus) => charts.draw(chart, canvas, width, height, ratio, focus),
      drawTried: (chart, canvas, width, height, ratio) => charts.drawTried(chart, canvas, width, height, ratio),
      otherFix: () => {
        this.#try(FELT);
        this.#draw();
      },
      putBy: (side, client) => {
        const format = session.view?.formatFor(side, client);
        const link = `${input.asked}&${linkField(`${side}.client`, client)}${format ? `&${side}.format=${format}` : ''}`;
        // With few keys, a slow report means a busy machine rather than a costly scenario.
        return session.cost > FELT && session.report?.keys.more ? null : session.firstPlace(link, side);
      },
      picture: (chart, canvas, width, height, ratio, dark) => charts.picture(chart, canvas, width, height, ratio, dark),
      hit: (chart, x, y) => charts.hit(chart, x, y),
      step: (chart, from, way) => charts.step(chart, from, way),
      text: () => input.text(session.view),
      bytes: (id) => pinnedBytes(session.view?.pin(id) ?? ''),
      full: () => host.full,
      fragment: () => host.shareLink(),
      working: () => {
        const working = new Working();
        this.room.works.append(working.element);
        signal.addEventListener('abort', () => working.element.remove());
        return working;
      },
      whole: () => {
        this.current();
        return session.whole(input.asked);
      },
    }, signal);
  }
}

/** Lets what else there is to do come first. @returns {Promise<void>} */
const pause = () => /** @type {any} */ (globalThis).scheduler?.yield?.() ?? new Promise((resolve) => { setTimeout(resolve); });
