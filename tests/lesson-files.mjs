// One lesson as editors save it and as people mistype it. `says` matches its sentences, and `isError` keeps it from opening.

const STEP = { link: 'v1:a=6&b=8', question: 'How many cafés match?', guesses: ['0-2', '3-10'], changes: ['b=6'] };
export const LESSON = { title: 'Ours', steps: [STEP] };
const TEXT = JSON.stringify(LESSON, null, 2);

const withStep = (fields) => JSON.stringify({ steps: [STEP, { ...STEP, ...fields }] });
const utf16 = (text) => Buffer.from(text, 'utf16le');

const SAME = {
  plain: TEXT,
  crlf: TEXT.replaceAll('\n', '\r\n'),
  bom: `\ufeff${TEXT}`,
  'utf-16le': utf16(`\ufeff${TEXT}`),
  'utf-16be': utf16(`\ufeff${TEXT}`).swap16(),
};

const WARNED = {
  latin1: [Buffer.from(TEXT, 'latin1'), /^Line 6: Some bytes are not UTF-8/],
  misspelt: [withStep({ guesess: [] }), /^Step 2, field “guesess”: .* Did you mean “guesses”\?$/],
  capital: [withStep({ fix: { Text: 'Six.' } }), /^Step 2, field “fix.Text”: .* Did you mean “text”\?$/],
  unknown: [JSON.stringify({ ...LESSON, author: 'us' }), /^Field “author”: .* title, steps\.$/],
  'quoted number': [withStep({ proof: '1' }), /^Step 2, field “proof”: Write the number of a change.* not "1"\.$/],
  percent: [withStep({ fix: { text: 'Six.', limit: 20 } }), /^Step 2, field “fix.limit”: .* such as 0.2, not 20\.$/],
  'no such change': [withStep({ why: { text: 'So.', change: 2 } }), /“why.change”: The step has no change 2\./],
  'bad link': [withStep({ link: 'v1:a=six' }), /^Step 2, field “link”: .*six[^\n]*$/],
  'bad change': [withStep({ changes: ['c.clinet=java'] }), /^Step 2, field “changes”: .*clinet/],
  'bad figure': [withStep({ figure: 'load.busiest' }), /^Step 2, field “figure”: .*no value “load.busiest”/],
  'bad placeholder': [withStep({ take: '{alignment.kees}' }), /^Step 2, field “take”: \{alignment.kees\} is no.*$/],
  'two paths': [withStep({ lead: '{alignment.keysApart of alignment.keys}' }), /^Step 2, field “lead”: .*as written/],
  'hash tag': [withStep({ link: 'v1:panel=redis', take: 'Use cart:{user}.' }), /^$/],
  'key with braces': [withStep({ link: 'v1:rows=a%7Bx.y%7D', take: 'It is a{x.y}.' }), /^$/],
  'id without guesses': [withStep({ figure: 'answer.id', guesses: [] }), /^Step 2, field “guesses”: Options cannot.*$/],
  'count without total': [withStep({ figure: 'alignment.keys', guesses: [] }), /“guesses”: Options cannot/],
  'goal without task': [withStep({ fix: { text: 'Six.', goal: 'match' } }), /^Step 2, field “fix.task”: A goal/],
  'bare task': [withStep({ fix: { task: 'Fix it.' } }), /^Step 2, field “fix.task”: A task without/],
};

const withTask = (fix, fields) =>
  withStep({ fix: { text: 'Six.', task: 'Fix it.', goal: 'match', ...fix }, ...fields });

const AT_FIELD = {
  'no right guess': [withStep({ guesses: ['5', '6-10'] }), /^Step 2, field “guesses”: .* answer, 1 of 10\..*$/],
  'no right id': [withStep({ figure: 'answer.id', guesses: ['aligned'] }), /“guesses”: .* answer, count-differs\./],
  'no total': [withStep({ link: 'v1:origin=own&rows=', guesses: [] }), /^Step 2, field “figure”: The total/],
  'misspelt goal': [withTask({ goal: 'mach' }), /^Step 2, field “fix.goal”: .* one of: match, load, .*$/],
  'no limit': [withTask({ goal: 'load' }), /^Step 2, field “fix.limit”: The goal “load” has no limit/],
  'no change': [withTask({}, { changes: [] }), /^Step 2, field “fix.change”: The fix is not a task/],
  'two settings': [withTask({}, { changes: ['a=4&b=4'] }), /^Step 2, field “fix.change”: The fix is not a task/],
  'goal met': [withTask({}, { link: 'v1:a=8&b=8' }), /^Step 2, field “fix.goal”: .* from the start/],
  'goal missed': [withTask({}, { changes: ['b=7'] }), /^Step 2, field “fix.goal”: The fix does not reach/],
};

const REFUSED = {
  empty: ['\n', /^This is not valid JSON: Unexpected end/],
  'trailing comma': [TEXT.replace('"3-10"', '$&,'), /^This is not valid JSON: Unexpected token/],
  'missing comma': [TEXT.replace('"Ours",', '"Ours"'), /^This is not valid JSON: Expected ','/],
  'utf-16 without a mark': [utf16(TEXT), /^Line 1: Some bytes are not UTF-8/],
  'no steps': ['[]', /^Field “steps”: A lesson needs a list/],
  'no step': ['{"steps": [null]}', /^Step 1: Write an object/],
  'misspelt question': [withStep({ question: undefined, qestion: '?' }), /mean “question”\?\nStep 2, field “question”/],
  'whole address': [withStep({ link: 'https://x.org/#v1:' }), /^Step 2, field “link”: Use the part/],
  numbers: [withStep({ guesses: [1, 2] }), /^Step 2, field “guesses”: Write a list of texts.* not \[1,2\]\.$/],
};

const listed = (files, more) =>
  Object.entries(files).map(([name, [content, says]]) => ({ name, bytes: Buffer.from(content), says, ...more }));

export const FILES = [
  ...Object.entries(SAME).map(([name, content]) => ({ name, bytes: Buffer.from(content), says: /^$/, isSame: true })),
  ...listed(WARNED),
  ...listed(REFUSED, { isError: true }),
];

/** The editor shows these in its own words, beside the field, and not in its list of warnings. */
export const WARNED_AT_FIELD = listed(AT_FIELD);
