// The one footer of a view: its fix or next step.

import { countOf, topicById } from '../base/counts.js';
import { hasField } from '../base/fields.js';
import { awaited } from '../base/origin.js';
import { patternNode } from '../keys/offer.js';
import { partLabel } from '../panels/key-parts.js';
import { button } from '../ui/button.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { copyCommand, instructions, ranked, riskList, saltNote } from './fix-parts.js';
import { prefixStep } from './redis-prefixes.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/actions.js').Actions} Actions */
/** @typedef {import('./fix-parts.js').Fix} Fix */
/** @typedef {import('../pkg/copartition.js').TaggingReport} Tagging */
/**
 * @typedef {object} Page What the footer asks of the page.
 * @property {() => void} refocus takes the focus if its button has gone
 * @property {(panel: string) => void} openPanel
 * @property {(pattern: string) => void} addMany
 * @property {() => void} compareClients
 * @property {(id: string) => void} saveTable
 */

/** The assumed counts that the answer waits for. @param {Now} now */
const awaitedCounts = ({ report }) => awaited(report).filter((field) => /^(a|b|t\d+|members|masters)$/.test(field));

/** The assumed clients that the answer waits for, each with its link field. @param {Now} now */
const awaitedClients = ({ report }) =>
  awaited(report)
    .filter((field) => field.endsWith('.client'))
    .map((field) => ({ field, client: topicById(report, field.split('.')[0]).client }));

/** @param {Fix} shown @param {Now} now */
function otherFixes(shown, now) {
  const others = ranked(now).filter((fix) => fix !== shown);
  const items = others.map(({ id, title }) => button('other', title, { class: 'link under', value: id }));
  const summary = el('summary', {}, now.words.text('page.otherFixes', { n: items.length }));
  return items.length > 0 ? [el('details', { class: 'others' }, summary, ...items)] : [];
}

/**
 * @param {{heading: string, title: string | Node, remark?: string | Node, isBrief?: boolean}} text
 * `isBrief` cuts it to one line on a phone, and is for text that a button shows in full.
 * @param {HTMLElement[]} buttons
 */
function line({ heading, title, remark = '', isBrief = false }, buttons) {
  const text = el('p', {}, el('span', { class: 'title' }, title), ' ', el('span', { class: 'cost' }, remark));
  return el('header', { 'data-brief': isBrief }, el('div', {}, el('h2', {}, heading), ' ', text), ...buttons);
}

/** The button that settles what the answer waits for, if there is one. @param {Now} now */
function settleButton(now) {
  if (now.report.clientPairs && awaitedClients(now).length > 0)
    return [button('compare-clients', now.words.text('page.compareClients'))];
  const { length } = awaitedCounts(now);
  return length > 0 ? [button('confirm', now.words.text('page.confirm', {}, length))] : [];
}

/** The same beside Preview, where no advice asks for the clients. @param {Now} now */
function settleLink(now) {
  const clients = [...new Set(awaitedClients(now).map(({ client }) => now.offers.title(client)))];
  const text = now.words.text(clients.length > 1 ? 'page.confirmClients' : 'page.confirmClient', {
    client: clients[0],
  });
  const [settle = clients.length > 0 && button('confirm-clients', text)] = settleButton(now);
  if (settle) settle.className = 'link under';
  return settle ? [settle] : [];
}

/** A fix, or a command that collects input. @param {Fix} fix @param {Now} now @param {boolean} isExpanded */
function offer(fix, now, isExpanded) {
  const {
    said: { verdict },
    words,
    risks,
  } = now;
  const text = { heading: verdict.heading, title: fix.title, isBrief: !isExpanded };
  const [main, ...further] = risks(fix.id);
  if (fix.set.length > 0) {
    const [goal, n] = [isExpanded ? undefined : now.goal(), verdict.fixes.length];
    const summary = goal
      ? { title: goal, remark: n > 1 ? words.text('page.ways', { n }) : fix.title }
      : { remark: main };
    const head = line({ ...text, ...summary }, [...settleLink(now), button('preview', words.text('page.preview'))]);
    return isExpanded ? [head, instructions(fix, now)] : [head];
  }
  const [expanded, settle] = [{ 'aria-expanded': String(isExpanded) }, settleButton(now)];
  const show = button(
    'risks',
    words.text(isExpanded ? 'page.hideCommand' : fix.isLine ? 'page.showCommand' : 'page.showSteps'),
    expanded,
  );
  // The line has one button. If that settles the answer, the title shows the command.
  const title = settle.length > 0 ? button('risks', fix.title, { ...expanded, class: 'link under' }) : fix.title;
  const head = line({ ...text, title, remark: verdict.advice ?? '' }, settle.length > 0 ? settle : [show]);
  const notes = further.length > 0 ? riskList(risks(fix.id)) : el('p', { class: 'how' }, main ?? '');
  return isExpanded
    ? [head, instructions(fix, now), notes, ...otherFixes(fix, now), ...(withheldSalt(now, true) ?? [])]
    : [head];
}

/** The note in place of a salt. Its title shows the reason. @param {Now} now @param {boolean} isExpanded */
function withheldSalt(now, isExpanded) {
  const note = saltNote(now);
  if (!note) return null;
  const title = button('risks', note.title, { 'aria-expanded': String(isExpanded), class: 'link under' });
  const head = line({ heading: now.words.text('page.note'), title }, [note.button]);
  return isExpanded ? [head, note.text] : [head];
}

/** What to do if there is no fix: advice, counts to confirm, or another panel's problem. @param {Now} now */
function nextStep(now) {
  const {
    said: { verdict },
    words,
  } = now;
  const [heading, settle] = [words.text('page.nextStep'), settleButton(now)];
  if (verdict.advice || settle.length > 0)
    return [line({ heading, title: verdict.advice ?? words.text('page.checkAssumed') }, settle)];
  const open = verdict.next.map(({ panel }) =>
    button('panel', words.text('page.openIn', { panel: words.text(`tabs.${panel}`) }), { value: panel }),
  );
  const title = verdict.next.map(({ text }) => text).join(' ');
  return open.length > 0 ? [line({ heading: words.text('page.also'), title, isBrief: true }, open)] : [];
}

/** The rows of the user's own short list in Load, unless one has a share. @param {Now} now @param {Actions} actions */
function rowsWithoutShares({ state, report }, actions) {
  const own = report.settings.panel === 'load' && !state.scenario.example ? actions.describedRows() : null;
  return own?.isWhole && own.rows.every(({ given }) => given === null) ? own : null;
}

/** Offers a pattern in place of a few typed keys; `null` if there is none. @param {Now} now @param {Actions} actions */
function manyKeysStep(now, actions) {
  const [own, { words }] = [rowsWithoutShares(now, actions), now];
  if (!own?.suggestion || own.rows.some(({ isPattern }) => isPattern)) return null;
  const remark = patternNode(own.suggestion);
  const text = { heading: words.text('page.nextStep'), title: words.text('page.manyKeys.try'), remark, isBrief: true };
  return [line(text, [button('add-many', words.text('page.manyKeys.add'), { value: own.suggestion })])];
}

/** Says how to give one of a pattern's keys its share. @param {Now} now @param {Actions} actions */
function busyKeyStep(now, actions) {
  const [key, { words }] = [now.report.keys.rows[0]?.key, now];
  if (!key || !rowsWithoutShares(now, actions)?.rows.some(({ isPattern }) => isPattern)) return [];
  const remark = el('bdi', { class: 'key' }, `${key},10%`);
  return [line({ heading: words.text('page.nextStep'), title: words.text('page.busyKey'), remark }, [])];
}

/** A button that sets a link field. @param {string} act @param {string} text @param {string} field @param {string} value */
const setButton = (act, text, field, value) => button(act, text, { 'data-set': JSON.stringify([[field, value]]) });

/** Offers the switch, with an example of its tags; `null` if it would join no keys. @param {Tagging} tagging @param {Now} now */
function tryTagsStep({ families, parts, part, split, isOn }, { words }) {
  const tagged = families.find((row) => row.state !== 'alone')?.parts.filter((one) => one.isTagged) ?? [];
  const suggested = tagged.map(({ separator, text }, index) => (index > 0 ? separator : '') + text).join('');
  const tag = families.length > 0 ? suggested : parts.find(({ id }) => id === part)?.text;
  if (!tag || isOn || split === 0) return null;
  const text = { heading: words.text('page.nextStep'), title: words.text('page.tagNext'), isBrief: true };
  const label = words.text('page.tryTag', { tag: partLabel(tag, true) });
  return [line(text, [setButton('try-tag', label, 'redis.tags', 'on')])];
}

/** The next step of the hash-tag what-if: the switch, or the new names; `null` if there is none. @param {Now} now */
function tagStep(now) {
  const { report, said, words } = now;
  const { tagging, command, pairs } = report.redis;
  if (!tagging || report.observed?.shown) return null;
  const isHot = said.verdict.id === 'hot-tag';
  if (tagging.renamed === 0) return isHot || command.text !== '' ? null : tryTagsStep(tagging, now);
  const chosen = isHot && ['redis.part', 'redis.families'].find((field) => hasField(report.link, [field]));
  const keys = tagging.ids?.keys ?? pairs;
  const text = {
    heading: words.text('page.whatIf'),
    title: words.text('page.renames', { n: tagging.renamed, m: keys }, keys),
    // A finer part than the suggested one would split its groups, as a job number splits a queue.
    remark: words.text(chosen ? 'page.renames.hot' : 'page.renames.risk'),
  };
  const action = chosen
    ? setButton('suggested-tags', words.text('page.suggestedTags'), chosen, '')
    : button('save-names', words.text('page.saveNames'));
  return [line(text, [action])];
}

export class Footer {
  #context;
  #page;
  /** @type {Now | null} */
  #now = null;
  /** The id of a fix that the user chose and that cannot be previewed. */
  #chosen = '';
  /** Whether such a fix shows its command; `null` until the user decides. @type {boolean | null} */
  #isExpanded = null;
  /** Paper has no buttons, so the command is printed. */
  #isPrinted = false;
  #awaitsSalt = false;
  /** @type {Fix | null} */
  shown = null;
  element = el('section', { class: 'fix', part: 'fix' });

  /** @param {import('../element/controller.js').Context} context @param {Page} page */
  constructor(context, page) {
    const { signal } = (this.#context = context);
    this.#page = page;
    const print = (/** @type {Event} */ { type }) => {
      this.#isPrinted = type === 'beforeprint';
      if (this.#now) this.update(this.#now);
    };
    for (const type of ['beforeprint', 'afterprint']) addEventListener(type, print, { signal });
    const click = (/** @type {Event} */ { target }) => this.#click(/** @type {Element} */ (target).closest('button'));
    this.element.addEventListener('click', click, { signal });
  }

  /** @param {HTMLButtonElement | null} pressed */
  #click(pressed) {
    const [now, { actions }] = [this.#now, this.#context];
    if (!pressed || !now) return;
    const fix = ranked(now).find(({ id }) => id === pressed.value) ?? this.shown;
    switch (pressed.dataset.act) {
      case 'copy':
        return void copyCommand(pressed, this.shown, now);
      case 'panel':
        return this.#page.openPanel(pressed.value);
      case 'add-many':
        return this.#page.addMany(pressed.value);
      case 'compare-clients':
        return this.#page.compareClients();
      case 'save-names':
        return this.#page.saveTable('redis-renames');
      case 'confirm':
        return awaitedCounts(now).forEach((field) => actions.edit(field, String(countOf(field, now).value)));
      case 'confirm-clients':
        return awaitedClients(now).forEach(({ field, client }) => actions.edit(field, client));
      case 'not-joined':
        return this.offerSalt();
      case 'risks':
        this.#isExpanded = pressed.ariaExpanded !== 'true';
        this.update(now);
        // On a phone, an expanded footer no longer sticks to the window.
        return this.element.scrollIntoView({ block: 'nearest' });
      case 'preview':
      case 'other':
        if (fix) this.choose(fix);
    }
  }

  /** Clears the join, and previews the salt that it has withheld. */
  offerSalt() {
    this.#awaitsSalt = true;
    this.#context.actions.edit('join', 'none');
  }

  /** Previews a fix, or shows its command if it cannot be previewed. @param {Fix} fix */
  choose(fix) {
    const [now, { actions }] = [this.#now, this.#context];
    if (fix.set.length > 0) return actions.preview(fix);
    [this.#chosen, this.#isExpanded] = [fix.id, true];
    if (now?.preview) actions.closePreview();
    else if (now) this.update(now);
  }

  /** @param {Now} now */
  update(now) {
    const hadFocus = this.element.matches(':focus-within');
    const fixes = ranked((this.#now = now));
    this.shown = fixes.find(({ id }) => id === this.#chosen) ?? fixes[0] ?? null;
    if (this.#awaitsSalt && !now.report.load.withholdsSalt) {
      const salt = fixes.find(({ set }) => set.some(([field, value]) => field.endsWith('.salt') && Number(value) > 1));
      this.#awaitsSalt = false;
      if (salt) queueMicrotask(() => this.choose(salt));
    }
    const content = this.#content(now);
    this.element.hidden = content.length === 0;
    setAttribute(this.element, 'aria-label', this.shown ? now.said.verdict.heading : now.words.text('page.nextStep'));
    patch(this.element, content);
    if (hadFocus && !this.element.matches(':focus-within')) this.focus();
  }

  /** @param {Now} now */
  #content(now) {
    const [fix, assumed] = [this.shown, prefixStep(now)];
    if (assumed) return [line(assumed.text, assumed.buttons)];
    if (!fix) {
      const { actions } = this.#context;
      const step =
        tagStep(now) ??
        withheldSalt(now, this.#isPrinted || Boolean(this.#isExpanded)) ??
        manyKeysStep(now, actions) ??
        nextStep(now);
      return step.length > 0 ? step : busyKeyStep(now, actions);
    }
    // The command is the point of a diagnosis, and of a view without a chart.
    const isExpanded = this.#isExpanded ?? (now.said.charts.length === 0 || Boolean(now.report.observed?.shown));
    return offer(fix, now, this.#isPrinted || (isExpanded && fix.set.length === 0));
  }

  focus() {
    /** @type {HTMLElement | null} */
    const first = this.element.querySelector('[data-act="preview"]') ?? this.element.querySelector('header button');
    if (!first) return this.#page.refocus();
    first.focus();
    // The chart gets its new height after this update, and may push the footer out of view.
    requestAnimationFrame(() => this.element.scrollIntoView({ block: 'nearest' }));
  }
}
