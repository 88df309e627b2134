// What views are given: the state and the report, with the report's text in the current language.

import { formIn } from '../base/form.js';
import { forAddress } from '../base/imported.js';
import { ALL_ROWS } from '../base/session.js';

/** @typedef {import('../base/engine.js').Pick} Pick */
/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/engine.js').Said} Said */
/**
 * @typedef {object} Preview
 * @property {string} fix its id
 * @property {Report} report with the fix applied
 * @property {Said['sentence']} sentence
 * @property {import('../pkg/copartition.js').Way[]} ways the fixes in display order
 * @property {number} maxSaltBuckets 0 unless the fix is a salt
 * @property {number} leastHotSalt the best number of buckets if a partition is hot with every number, or else 0
 * @property {string} sign that of the result with the fix
 * @property {boolean} isBefore whether the side without the fix is selected
 * @property {{report: Report, said: Said, table: Now['table']}} drawn the selected side
 */
/**
 * @typedef {object} Now
 * @property {import('../state/state.js').State} state
 * @property {Report} report
 * @property {Said} said
 * @property {(columns: number) => Said['sentence']} widerSentence the page's, with names of up to that many columns
 * @property {() => string} subject the settings that the charts are drawn for, and which of them are assumed
 * @property {() => string} lastChange what the last change of a count or client has moved; may be empty
 * @property {string} assumedLine in the full page, names the assumed values that count as given; elsewhere `said` does
 * @property {(key?: number) => string} sign the one before the headline, or before the sentence about a key; may be empty
 * @property {Preview | null} preview
 * @property {(id: string) => import('../base/engine.js').Table | undefined} table
 * @property {(id: number) => Report['keys']['rows'][number] | undefined} keyRow also of a key that only a table lists
 * @property {() => import('../pkg/copartition.js').KeyCard[]} keyCards
 * @property {(pick: Pick) => string} describe what a mark means
 * @property {(fix: string) => string[]} risks the main one first
 * @property {() => string | undefined} goal what the fixes are for
 * @property {import('../base/engine.js').Offers} offers the clients and assignors, with their names
 * @property {import('../base/words.js').Words} words
 * @property {() => import('../pkg/copartition.js').TagSwitch | undefined} listSwitch the hash-tag switch beside Mapping, Alignment and Load
 * @property {() => import('../pkg/copartition.js').Companion[]} companions the small charts beside the open panel's
 * @property {(name: string) => string} topicLabel a topic's name without what all topics' names share
 * @property {() => string | undefined} topicPattern what they share, such as `prod.*.v1`
 * @property {number[]} typed the ids of the keys that the user typed, newest first
 * @property {boolean} dark
 * @property {Pick | null} held a pinned mark other than a key
 * @property {Pick | null} selection the mark whose keys are listed
 * @property {(field: string) => string | undefined} draft a field's text, if the link lacks it
 * @property {(field: string) => string} issue what is wrong with a field
 * @property {string} notice a message of the element's own
 * @property {string | null} before the headline of the scenario that is kept for comparison
 * @property {import('../base/capabilities.js').Capabilities} can
 * @property {boolean} chartsCommand whether the slot chart has a command's keys instead of the listed ones
 * @property {string} controls `all`, `playground`, `basic` or `none`
 * @property {string[]} fields the link fields that have a control instead; `controls` is then `none`
 * @property {Record<string, string[]>} options the values that `controls` lists for a field
 * @property {boolean} captioned whether the figure has a caption
 * @property {import('../pkg/copartition.js').SaidCaption | null} caption its chart, legend and result
 * @property {string} heading its title
 * @property {boolean} hasLegend whether it explains the marks of every chart
 * @property {ReturnType<typeof labelsOf>} labels
 * @property {string | null} fullLink the scenario in the full page, if the author gave its address
 * @property {boolean} concealed whether it hides its result
 * @property {boolean} inLesson whether it is the figure of a lesson's step
 * @property {string} named the host page's `preset` attribute
 * @property {boolean} still whether the element is `static`
 * @property {boolean} touched whether the user has changed what the host page gave
 * @property {string | null} full the URL of the full page with this scenario
 */

/** @param {import('./controller.js').Controller} controller @returns {Now | null} */
export function nowOf({ host, store, session, evaluator, pointer, charts, notice, lacksWords }) {
  const { report, view, words } = session;
  if (!report || !view || !words) return null;
  const { language, offers } = session.speech;
  const { panel, topics } = report.settings;
  const { overflow, issue, transient } = store.scenario;
  const { drafts, clientIds } = transient;
  const said = store.can.keyList ? view.sayInPage(language, clientIds) : view.say(language);
  const { kind, level, fields, options } = formIn(host);
  const captioned = kind === 'captioned';
  const fullLink = host.full && `${host.full.split('#')[0]}#${forAddress(report.link, store.untouched ?? report.link)}`;
  return {
    state: store.state,
    report,
    said,
    widerSentence: (columns) =>
      session.view?.widerSentence(session.speech.language, clientIds, columns) ?? said.sentence,
    subject: () => session.drawn?.subject(session.speech.language) ?? '',
    lastChange: () => session.view?.lastChange(session.speech.language) ?? '',
    assumedLine: store.can.keyList ? (session.preview ?? view).assumedLine(language) : '',
    sign: (key) => session.view?.sign(key) ?? '',
    preview: store.preview && previewOf(session, store.preview.fix),
    table: (id) => withValues(session.view?.table(session.speech.language, id, 0, ALL_ROWS, clientIds)),
    keyCards: () => session.view?.keyCards(session.speech.language) ?? [],
    keyRow: (id) => session.view?.keyRow(id),
    describe: (pick) => session.describe(pick),
    risks: (id) => session.view?.risks(session.speech.language, id) ?? [],
    goal: () => session.view?.goal(session.speech.language),
    listSwitch: () => session.view?.listSwitch(),
    companions: () => session.view?.companions(session.speech.language) ?? [],
    topicLabel: (name) => session.view?.topicLabel(session.speech.language, name) ?? name,
    topicPattern: () => session.view?.topicPattern(),
    typed: evaluator.typed,
    offers,
    words: topics === 1 ? words.variant('@one') : words,
    dark: charts.isDark,
    held: pointer.held,
    selection: pointer.selection,
    draft: (field) => [...drafts, ...overflow].find(([name]) => name === field)?.[1],
    issue: (field) => said.issues.flatMap((one) => (one.field === field ? [one.text] : [])).join(' '),
    before: session.before.view?.sentence(language, panel === 'change' ? 'mapping' : panel) ?? null,
    notice: [issue && words.text(`link.${issue}`), lacksWords && words.text('state.noLanguage'), notice]
      .filter(Boolean)
      .join(' '),
    can: store.can,
    chartsCommand: view.chartsCommand,
    controls: level,
    fields,
    options,
    captioned,
    caption: captioned ? view.caption(language) : null,
    heading: host.heading.trim(),
    hasLegend: host.legend,
    labels: labelsOf(session),
    fullLink: /^https?:/.test(host.getAttribute('full') ?? '') ? fullLink : null,
    concealed: captioned && host.concealed,
    inLesson: store.lessonScale !== null,
    named: host.preset,
    still: host.static,
    touched: store.untouched !== null,
    full: fullLink,
  };
}

/** @param {import('../base/session.js').Session} session @param {string} fix @returns {Preview | null} */
function previewOf(session, fix) {
  const { view, preview, drawn, showsBefore } = session;
  const { language } = session.speech;
  if (!view || !preview || !drawn) return null;
  const report = preview.shownReport();
  return {
    fix,
    report,
    sentence: view.preview(language, preview, fix),
    ways: view.ways(language, preview),
    maxSaltBuckets: preview.maxSaltBuckets,
    leastHotSalt: preview.leastHotSalt ?? 0,
    sign: preview.sign(),
    isBefore: showsBefore,
    drawn: {
      report: showsBefore ? drawn.shownReport() : report,
      said: drawn.say(language),
      table: (id) => withValues(session.drawn?.table(language, id, 0, ALL_ROWS)),
    },
  };
}

/**
 * Attaches its values to each row, so that they move with it when the table is sorted.
 * @param {import('../pkg/copartition.js').SortableTable | undefined} sortable
 * @returns {import('../base/engine.js').Table | undefined}
 */
function withValues(sortable) {
  if (!sortable) return undefined;
  const { table, values } = sortable;
  return { ...table, rows: table.rows.map((row, index) => ({ ...row, values: values[index] })) };
}

/**
 * The labels that a live figure shares with its snippet. They come from the current view, because an earlier one is freed.
 * @param {import('../base/session.js').Session} session
 */
const labelsOf = (session) => ({
  control: (/** @type {string} */ field) => session.view?.controlLabel(session.speech.language, field),
  values: (/** @type {string} */ field) => session.view?.usualValues(session.speech.language, field) ?? [],
  value: (/** @type {string} */ field, /** @type {string} */ value) =>
    session.view?.valueName(session.speech.language, field, value) ?? value,
  rails: (/** @type {string} */ controlled) => session.view?.railDetails(session.speech.language, controlled) ?? [],
});
