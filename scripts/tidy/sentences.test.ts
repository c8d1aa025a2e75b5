// The sentences of "why?" quote the user's names, paths and logs, and we reword them. So code decides from `Why.cause`.
import { expect, test } from 'vitest';
import { codeOnly, typescriptSources } from './sources.ts';

const FIELDS = 'text|because|next|steps|assumed';
const METHODS = 'includes|startsWith|endsWith|match|matchAll|search|indexOf|lastIndexOf|split';
const OF_ANSWER = String.raw`\bwhy(?:\([^()]*(?:\([^()]*\))?\))?\??\.(?:${FIELDS})`;
const UNPACKED = /\{([^{}]*)\}(?:: (?:Pick<)?Why\b| = (?:[\w.]+\.)?why\b)|\bwhy: \{([^{}]*)\}/g;

/** These choose what they show, and no verdict of a command. The list must only get shorter. */
const REMAINING = [
  'extension/commands/why.ts',
  'lab-cluster/cluster/view/flow/ending.ts',
  'lab-cluster/command/verdict-lines.ts',
  'lab-cluster/features/try/report.ts',
];

/** It knows an answer by its name or its type, and does not follow a sentence into another function. */
function searchesSentence(code: string): boolean {
  const unpacked = [...code.matchAll(UNPACKED)].flatMap(([, a, b]) => (a ?? b)?.match(new RegExp(`\\b(?:${FIELDS})\\b`, 'g')) ?? []);
  const sentence = `(?:${[OF_ANSWER, ...unpacked.map((name) => `(?<![.\\w])${name}`)].join('|')})\\b`;
  const ofItems = String.raw`\.(?:some|every|find|filter)\(.*\.(?:${METHODS}|test)\(`;
  return new RegExp(String.raw`${sentence}\??(?:\.(?:${METHODS})\(|${ofItems})|\.(?:test|exec)\((?:\w+\.)*${sentence}`).test(code);
}

test('only the code that writes the sentences of an answer searches them', () => {
  const readers = typescriptSources().filter(({ file, isTest, text }) => !isTest && !file.includes('/view/why/') && /\bwhy\b/i.test(text));
  expect(readers.filter(({ text }) => searchesSentence(codeOnly(text))).map(({ file }) => file)).toEqual(REMAINING);
});

test.each([
  ['why.text.includes(word)', true],
  ['LIMITS.test(answer.why?.because)', true],
  ['cluster.why(keyOf(pod))?.next.startsWith(word)', true],
  ['function isLoss({ text }: Why) { return /lost/.test(text); }', true],
  ['why.assumed.some((text) => text.includes(word))', true],
  ['say(why.text); line.text.includes(word)', false],
  ['why.cause?.field.includes(name)', false],
])('`%s` counts as a search: %s', (code, isSearch) => {
  expect(searchesSentence(code)).toBe(isSearch);
});
