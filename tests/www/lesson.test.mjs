// The lessons, their guesses and the puzzles, held to the engine: which guess is right, and every number in a text, come from its report.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { at, written as number } from "../../www/base/paths.js";
import { figure, filled, guess, guessesFor, isRight, told } from "../../www/lesson/asked.js";
import { written } from "../../www/lesson/course.js";
import { linkOf, placeIn, sameFields, scenariosOf } from "../../www/lesson/place.js";
import { best, changed, changes, isSolved } from "../../www/lesson/puzzle.js";
import { VALUES, stepFor } from "../../www/lesson/values.js";
import { cycleLength, cycleSummary } from "../../www/ui/cycle.js";
import { plain } from "../../www/ui/said.js";
import { choices } from "../engine.mjs";
import { english, evaluate as work, languages } from "./lesson-support.mjs";

const read = (name) => readFileSync(new URL(`../../${name}`, import.meta.url), "utf8");

/** A step as the page shows it. */
function shown(step, { words, open }, link = "v1:") {
  const { reports, value: wanted, choices: guesses } = open(step, link);
  const say = (text, change = step.bet) => filled(text, reports[0], reports[change], words);
  return { reports, say, wanted, guesses, right: guesses.filter(({ isCorrect }) => isCorrect).map(({ text }) => text) };
}

const stepsOf = (name) => languages.flatMap((all) => all.courses.get(name).steps.map((step, at) => ({ ...all, step, name: `${all.lang}, ${name} ${at + 1}` })));
const ONE_CHANGE = stepsOf("puzzles").filter(({ step }) => step.puzzle.most === 1);

test("every step can be read by the engine, and each of its texts is whole", () => {
  for (const { step, name, ...all } of ["partitions", "six-against-eight", "sizing", "puzzles"].flatMap(stepsOf)) {
    const { reports, say } = shown(step, all);
    for (const { issues } of reports) assert.deepEqual(issues, [], name);
    const texts = [step.lead, step.question, step.take, step.start ?? "", ...step.notes, ...step.guesses].map((text) => say(text)).concat(step.changes.map(({ text }, change) => say(text, change + 1)));
    const { intros, path } = all.open(step);
    texts.push(...[...intros, ...path].map(({ text }) => text.replaceAll("{BBCA}", "")));
    for (const text of texts) assert.doesNotMatch(text, /[{}]|undefined|(?<!\*\*)null/, name);
    assert.ok(say(step.question).length > 10, name);
  }
});

test("each question has two to four guesses, of which one is right", () => {
  for (const { step, name, ...all } of ["partitions", "six-against-eight", "sizing"].flatMap(stepsOf)) {
    const { guesses, right } = shown(step, all);
    assert.ok(guesses.length >= 2 && guesses.length <= 4, name);
    assert.equal(right.length, 1, `${name}: ${right}`);
  }
});

test("the hour teaches what it says it does", () => {
  const outcomes = english.courses.get("partitions").steps.map((step) => {
    const { reports, wanted, right } = shown(step, english);
    return [right[0], told(wanted, english.words), ...step.changes.map((_, change) => told(figure(reports[change + 1], step.result), english.words))];
  });
  assert.deepEqual(outcomes, [
    ["Always the same one", "", ""],
    ["Clearly more", "54%", "41.8%", "30%", "19%"],
    ["0 to 3 keys", "1 of 10", "2 of 10", "10 of 10", "1 of 10", "1 of 10"],
    ["6 partitions", "6", "3 of 10", "10 of 10", "10 of 10"],
    ["0 to 3 keys", "0 of 10", "10 of 10", "0 of 10"],
    ["No", "", "34.3%", "100%", "0%"],
    ["60 to 100%", "70%", "70%", "70%", "10%"],
    ["Under a third", "20.1%", "42%", "20.1%", "50%"],
    ["0 to 3 keys", "0 of 10", "10 of 10", "10 of 10", "0 of 10"],
    ["3 consumers", "3 of 9", "0 of 6", "6 of 12"],
    ["About half", "501 of 1,000", "859 of 1,000", "667 of 1,000", "", ""],
    ["No", "", "", "", "", ""],
  ]);
});

test("with other keys another guess is right, and the question names their number", () => {
  const step = english.courses.get("six-against-eight").steps[0];
  const { guesses, say, right } = shown(step, english, "v1:rows=UNVR;a;b;c");
  assert.equal(say(step.question), "How many of the 4 keys land on the same partition in both topics?");
  const together = work("v1:rows=UNVR;a;b;c").alignment.keysTogether;
  assert.deepEqual([right.length, guesses.find(({ isCorrect }) => isCorrect)], [1, guesses.find(({ from, to }) => from <= together && together <= to)]);
  assert.ok(guesses.every(({ from }) => from <= 4), "no option has more keys than there are");
});

test("guesses leave no gap, whatever there is to count", () => {
  for (let of = 0; of <= 60; of += 1) {
    const guesses = guessesFor([], { value: 0, of, kind: "count" }, english.words);
    assert.ok(guesses.length >= 1 && guesses.length <= 4, String(of));
    for (let value = 0; value <= of; value += 1) assert.equal(guesses.filter((one) => isRight(one, { value, of, kind: "count" })).length, 1, `${value} of ${of}`);
  }
});

test("a guess is read as people write it", () => {
  const { words } = english;
  assert.deepEqual(guess("3", words), { from: 3, to: 3, text: "3" });
  assert.deepEqual(guess(" 1-2 ", words), { from: 1, to: 2, text: "1 or 2" });
  assert.deepEqual(guess("25–50%", words), { from: 0.25, to: 0.5, text: "25 to 50%" });
  assert.deepEqual(guess("10 = All of them", words), { from: 10, to: 10, text: "All of them" });
  assert.deepEqual(guess("!aligned = No", words), { is: "!aligned", text: "No" });
});

test("a place of the report is its own and nothing inherited", () => {
  assert.equal(at({ a: [1, 2] }, "a.length"), 2);
  assert.equal(at({ a: 1 }, "constructor.name"), undefined);
  assert.equal(at(null, "a"), undefined);
});

test("a link holds the place, and the scenario of the step beside it", () => {
  const place = { lesson: "partitions", steps: "", step: 3, guess: 2, choice: null, change: 1, page: "", values: "", inRoom: false, presents: true, own: "" };
  const link = linkOf(place, "v1:b=7", "v1:lang=id&theme=dark&a=3");
  assert.equal(link, "v1:lesson=partitions&lesson.step=3&lesson.guess=2&lesson.change=1&view=present&b=7&lang=id&theme=dark");
  assert.deepEqual(placeIn(link), place);
  assert.deepEqual(placeIn("v1:lesson.step=x&lesson=a%2"), { lesson: "a%2", steps: "", step: 1, guess: null, choice: null, change: 0, page: "", values: "", inRoom: false, presents: false, own: "" });
  assert.equal(work(link).settings.b.partitions, 7);
  assert.deepEqual(work(link).issues, []);
});

test("what a change has set does not change what was asked", () => {
  const step = english.courses.get("six-against-eight").steps[0];
  const [asked, seven, six] = scenariosOf(step, "v1:b=7&rows=x;y", 1);
  assert.ok(sameFields(asked, "v1:rows=x;y") && sameFields(seven, "v1:b=7&rows=x;y") && sameFields(six, "v1:rows=x;y&b=6"), `${asked} ${seven} ${six}`);
});

test("each puzzle is open at first, and one change solves it", () => {
  for (const { step: { puzzle, link }, name } of ONE_CHANGE) {
    assert.ok(!isSolved(puzzle, work(link), link, link), name);
    const found = best(puzzle, link, work);
    assert.ok(found && isSolved(puzzle, work(found.link), found.link, link), name);
    assert.deepEqual(changes(puzzle, found.link, link), [found.setting], name);
  }
});

test("the key with many small values is the solution, and a second change is one too many", () => {
  const { puzzle, link } = english.courses.get("puzzles").steps[0];
  const found = best(puzzle, link, work);
  assert.deepEqual([found.setting.name, found.value, found.figure.toFixed(2)], ["key", "customer", "0.40"]);
  const twice = changed(found.link, puzzle.settings[3], "json");
  assert.ok(!isSolved(puzzle, work(twice), twice, link));
});

test("a lesson of one's own is read", () => {
  const text = JSON.stringify({ title: "Mine <b>", steps: [{ link: "v1:a=4&b=4", question: "How many?", changes: ["b=5"] }] });
  const { title, steps } = written(text, "own");
  assert.deepEqual([title, steps[0].question, steps[0].changes[0].set.get("b")], ["Mine <b>", "How many?", "5"]);
  assert.deepEqual(shown(steps[0], english).right, ["9 or 10"]);
});

test("both languages have the same texts, with the same numbers in them", () => {
  const [en, id] = ["en", "id"].map((lang) => JSON.parse(read(`www/lesson/${lang}.json`)));
  const shape = (value) => typeof value === "string" ? [...value.matchAll(/\{[\w.]+\}/g)].map(String).sort() : Object.fromEntries(Object.entries(value).map(([name, one]) => [name, shape(one)]));
  assert.deepEqual(shape(en), shape(id));
});

test("a link with two topics keeps both in a step that has one", () => {
  const { steps } = english.courses.get("partitions");
  const counts = (step, link, change) => scenariosOf(steps[step - 1], link, change).map(work).map(({ settings }) => `${settings.topics}: ${settings.a.partitions} ${settings.b.partitions}`);
  assert.equal(counts(1, "v1:", 0)[0], "1: 6 6");
  assert.equal(counts(1, "v1:b=9&rows=BBCA&panel=trace", 0)[0], "2: 6 9");
  assert.deepEqual(counts(7, "v1:a=12&b=12", 1), ["2: 6 6", "2: 12 12", "2: 100 100", "2: 12 12"]);
});

test("the cycle has the numbers of the report", () => {
  for (let a = 1; a <= 12; a += 1) for (let b = 1; b <= 12; b += 1) {
    const { chance } = work(`v1:a=${a}&b=${b}`).alignment;
    const length = cycleLength([a, b]);
    if (length !== null) assert.ok(Math.abs(Math.min(a, b) / length - chance) < 1e-6, `${a} vs ${b}`);
  }
  assert.equal(cycleSummary([6, 8], english.words), "6 of every 24 hashes get the same partition.");
  assert.deepEqual([[11, 12], [0, 6], [6, NaN]].map(cycleLength), [null, null, null]);
});

test("step 3 offers no state that answers step 4, but a released link still opens it", () => {
  const step = english.courses.get("partitions").steps[2];
  const counts = (link) => english.open(step, link).states.filter(({ change }) => change >= 0).map((state) => work(state.link).settings.b.partitions);
  assert.deepEqual(counts("v1:"), [8, 8, 7, 8]);
  assert.deepEqual(counts("v1:lesson.guess=1&lesson.change=2&b=6"), [8, 8, 7, 8, 6]);
});

test("every built-in question has a why and two speaker notes, and a file's notes are optional", () => {
  for (const { step, name } of ["partitions", "sizing"].flatMap(stepsOf)) assert.deepEqual([step.notes.length >= 2, Boolean(step.why)], [true, true], name);
  const notesOf = (notes) => written(JSON.stringify({ steps: [{ link: "v1:", question: "?", notes }] }), "own").steps[0].notes;
  assert.deepEqual([undefined, "One", ["A", "B"], { any: 1 }].map(notesOf), [[], ["One"], ["A", "B"], []]);
});

test("a suggested question about load names its topic", () => {
  const { question } = stepFor(work("v1:a.name=orders&panel=load"), english.words);
  assert.equal(question, "How much traffic does the busiest partition of orders get?");
});

test("each button names its change", () => {
  const { open, courses } = english;
  const steps = courses.get("partitions").steps;
  assert.equal(open(steps[2]).states.find(({ change }) => change === 1).label, "7 partitions");
  assert.equal(open(ownStep({ link: "v1:", changes: ["b=7"] })).states[1].label, "notifications: 7 partitions");
  for (const step of [...steps, ...courses.get("sizing").steps])
    for (const { label } of open(step).states) assert.match(label, /^[^=]*[a-z][^=]*$/);
});

test("a solved puzzle never shows its limit as the result", () => {
  const { puzzle, link } = english.courses.get("puzzles").steps[0];
  const report = work(link);
  for (const value of [0.48, 0.4994, 0.4996, 0.5]) {
    report.load.a.overall.busiestShare = value;
    assert.equal(isSolved(puzzle, report, link, link), number(value, "share", english.words) !== "50%");
  }
});

test("every view is captured as a step with several guesses, of which one is right", () => {
  for (const panel of choices().panels) for (const topics of [1, 2]) {
    const captured = stepFor(work(`v1:panel=${panel}&topics=${topics}&lang=id`), english.words);
    const { guesses, right } = shown(written(JSON.stringify({ steps: [captured] }), "own").steps[0], english);
    assert.ok(guesses.length > 1 && right.length === 1 && !captured.link.includes("lang"), `${panel}, ${topics}`);
  }
});

const ownStep = (fields) => written(JSON.stringify({ steps: [{ question: "?", ...fields }] }), "own").steps[0];

/** A reveal's panel and headline, its charts, and the values that it assumes. */
function revealed(step, change = step.proof) {
  const { states, reports, unset } = english.open(step, step.retired?.includes(change) ? `v1:lesson.guess=0&lesson.change=${change}` : "v1:");
  const { headline, link } = states.find((state) => state.change === change);
  return { text: `${reports[change].settings.panel}: ${plain(headline)}`, hasChart: english.describe(link).hasChart, unset, report: reports[change] };
}

test("the chart and headline of every built-in reveal are about its question", () => {
  const steps = ["partitions", "sizing"].flatMap((name) => english.courses.get(name).steps);
  assert.deepEqual(steps.map((step) => revealed(step).text), [
    "trace: The 3 records of BBCA are together in partition 0.",
    "load: The busiest gets 54%: three busy keys collide.",
    "mapping: Only 1 of 10 keys has matching partitions.",
    "mapping: With 6, the same as the first topic, all 10 keys match.",
    "mapping: 0 of 10 keys match. Chance alone gives one in 6.",
    "mapping: No. Only 2 of 5 keys have matching partitions.",
    "load: The busiest partition gets 70% of the traffic.",
    "load: The busiest partition gets 20.1% of the traffic.",
    "consumers: No key has the same consumer in both topics.",
    "consumers: Idle consumers: 3 of 9.",
    "change: 501 of 1,000 keys move. Each partition splits, like 5 into 5 and 11.",
    "redis: No. They are in slots 9301 and 7647, so Redis refuses. That error is called CROSSSLOT.",
    "plan: No. Here the busiest consumer goes from 60% to 76%.",
    "lag: No. Lag grows by 216 records/s.",
    "lag: New records spread out at once, and the old ones drain gradually.",
  ]);
  assert.match(revealed(steps[11], 2).text, /85%/);
  assert.equal(revealed(steps[5], 1).text, "mapping: 34.3% of the traffic has matching partitions.");
  assert.match(revealed(steps[10], 3).text, /^records: Growing market-updates to 12 partitions would risk a stale value for BBCA/);
});

test("a value is revealed in a panel that shows it, whichever the link has", () => {
  for (const { path, panels } of VALUES) for (const panel of choices().panels) {
    const { report } = revealed(ownStep({ link: `v1:panel=${panel}`, figure: path }));
    assert.ok(panels.includes(report.settings.panel) && typeof figure(report, path).value === "number", `${path}, ${panel}`);
  }
  assert.equal(revealed(ownStep({ link: "v1:", figure: "redis.together of redis.pairs" })).text, "redis: Pairs that share a slot: 0 of 10.");
  assert.equal(revealed(ownStep({ link: "v1:join=global" })).text, "mapping: Keys with matching partitions: 1 of 10.");
  assert.match(revealed(ownStep({ link: "v1:", figure: "load.a.gini" })).text, /^load: The answer is [\d.]+%/);
  assert.match(revealed(ownStep({ link: "v1:panel=load" })).text, /^load: Uneven load/);
});

test("a shared step with unset values lists them, and has a chart and an answer", () => {
  const link = "v1:origin=own&topics=3&join=keyed&rows=x,5;y&assumed=a,b,t3,a.client,b.client,t3.client,members,masters";
  for (const { path } of VALUES) {
    const { unset, hasChart, report } = revealed(ownStep({ link, figure: path }));
    assert.ok(hasChart, path);
    assert.equal(unset.length === 0, path.startsWith("redis."), path);
    assert.doesNotMatch(report.answer.id, /^(missing|assumed)-value/, path);
    assert.deepEqual(report.issues, [], path);
  }
});

test("every solution of a puzzle has an explanation", () => {
  for (const { step: { puzzle, link }, name, words } of ONE_CHANGE) for (const setting of puzzle.settings) {
    const found = best({ ...puzzle, settings: [setting] }, link, work);
    assert.equal(setting.name in puzzle.why, found !== null, `${name}, ${setting.name}`);
    if (found) assert.doesNotMatch(filled(puzzle.why[setting.name], work(found.link), null, words), /[{}]/);
  }
});

test("a released link to a salt keeps its load, which is no solution under the join", () => {
  const [step] = english.courses.get("puzzles").steps;
  const [link] = scenariosOf(step, "v1:a=3&b=3&rows=jakarta,70;bandung,10;surabaya,8;medan,7;makassar,5&panel=load&a.salted=hot&b.salted=hot&a.salt=19&b.salt=19", 0);
  const report = work(link);
  assert.deepEqual([report.issues, report.load.a.maxOverMean.toFixed(2), isSolved(step.puzzle, report, link, step.link)], [[], "1.24", false]);
});

test("literal Redis keys are asked about their slots, since they form no pairs", () => {
  const step = ownStep(stepFor(work("v1:origin=own&masters=3&rows={u}a;{u}b;c&panel=redis"), english.words));
  assert.equal(told(shown(step, english).wanted, english.words), "2 of 3");
});

test("a value at the border of two generated options is in one of them", () => {
  for (const [kind, values] of [["share", [0, 0.25, 0.5, 1]], ["ratio", [1, 1.25, 2]]]) for (const value of values) {
    const asked = { value, of: null, kind };
    assert.equal(guessesFor([], asked, english.words).filter((one) => isRight(one, asked)).length, 1, `${kind} ${value}`);
  }
  assert.equal(number(41 / 40, "ratio", english.words), "1.03×");
});

test("a file's intro, why and fix are pages of its step, unless they have another type", () => {
  const pages = (fields) => {
    const { intros, path } = english.open(ownStep({ link: "v1:", changes: ["b=7", "b=6"], ...fields }));
    return [...intros.map(({ text }) => text), ...path.map(({ page, change }) => page + change)];
  };
  assert.deepEqual(pages({ intro: "Terms", why: "Because", fix: "So" }), ["Terms", "0", "why0", "fix2"]);
  assert.deepEqual(pages({ fix: { text: "So", change: 1 } }), ["0", "fix1"]);
  assert.deepEqual(pages({ intro: 3, why: ["x"], fix: null }), ["0", "1", "2"]);
});

test("every option of a puzzle is a value of its field", () => {
  for (const { puzzle, link } of english.courses.get("puzzles").steps) for (const setting of puzzle.settings)
    for (const value of setting.of ?? []) assert.deepEqual(work(changed(link, setting, value)).issues, [], value);
});

test("the join is repaired by its three stored changes, and by no two of them", () => {
  const { puzzle, link } = english.courses.get("puzzles").steps[3];
  for (const omitted of [-1, 0, 1, 2]) {
    const tried = puzzle.settings.reduce((tried, setting, at) => (at === omitted ? tried : changed(tried, setting, puzzle.solution[at])), link);
    const report = work(tried);
    assert.deepEqual([isSolved(puzzle, report, tried, link), report.alignment.keysTogether === 1000], [omitted < 0, omitted < 0]);
  }
});

test("a question about one topic's load is not explained by the other topic", () => {
  const link = "v1:origin=own&rows=kopi,50;teh,30;gula,15;susu,5&panel=load";
  const { why } = english.open(ownStep({ link, figure: "load.a.busiestShare" })).answer;
  assert.deepEqual(why, []);
  assert.notDeepEqual(english.open(ownStep({ link: `${link}&topics=1`, figure: "load.a.busiestShare" })).answer.why, []);
});
