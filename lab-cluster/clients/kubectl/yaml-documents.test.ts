// Tests how a text is split into documents, and the limits and the cache for reading them.
import { expect, test } from 'vitest';
import { DocumentCache, isTemplate, isTooDense, keyText, parseYaml, readDocument, topMap } from './yaml-documents.ts';
import { isBinary, offsetOfLine, splitDocuments, startOfLine } from './yaml-text.ts';

test.each([
  ['a: 1\n--- # note\n# only a comment\n---\nb: 2', { 0: 'a: 1\n', 37: 'b: 2' }],
  ['a: 1\n--- b\n...\nc', { 0: 'a: 1\n--- b\n...\nc' }],
  [' {"a": {"b": "}\\"{"}}\n{"c": 1}\n', { 1: '{"a": {"b": "}\\"{"}}\n', 22: '{"c": 1}\n' }],
  [' {"a": 1}\n', { 0: ' {"a": 1}\n' }],
  ['{"a": 1}\n---\n{"b": 2}', { 0: '{"a": 1}\n', 13: '{"b": 2}' }],
  ['{a: 1}\n{b: 2}', { 0: '{a: 1}\n{b: 2}' }],
])('splits %j', (text, byStart) => {
  expect(Object.fromEntries(splitDocuments(text).map((segment) => [segment.start, segment.text]))).toEqual(byStart);
});

test.each([
  ['a NUL', 'a\0', true],
  ['ten control characters', '\x1f'.repeat(10), false],
  ['eleven control characters', '\x1f'.repeat(11), true],
  ['eleven characters that were no UTF-8', '\ufffd'.repeat(11), true],
  ['control characters that are one percent of it', '\x01'.repeat(11).padEnd(1100), false],
  ['white space', '\t\n\r\f '.repeat(20), false],
])('a text with %s is binary: %j', (_, text, expected) => {
  expect(isBinary(text)).toBe(expected);
});

test('finds the start of a line by its number or by an offset in it', () => {
  const text = '\na\nbc';
  expect([0, 1, 2, 9].map((line) => startOfLine(text, line))).toEqual([0, 1, 3, 3]);
  expect([1, 2, 3, 4].map((offset) => offsetOfLine(text, offset))).toEqual([1, 1, 3, 3]);
});

test('the tree has the keys that Kubernetes reads: those of YAML 1.1, without times', () => {
  const keys = topMap(parseYaml('on: 1\n2025-01-01: 1\n1:30: 1\n<<: {}\n[a]: 1\n'))?.items.map(keyText);
  expect([keys, topMap(parseYaml('- a'))]).toEqual([['true', '2025-01-01', '1:30', '<<', undefined], undefined]);
});

test('a document is too dense because of its tokens, not because of its length', () => {
  expect(['a: 1', 'a'.repeat(200_000), '#\n'.repeat(50_001)].map(isTooDense)).toEqual([false, false, true]);
});

test('names the line of a separator that has text after it', () => {
  expect(readDocument('a: 1\n--- b \n')).toEqual({ ok: false, problem: 'invalid Yaml document separator: b', line: 1 });
});

test.each([
  ['a: {{ .b }}\n', true],
  ['a: 1\n{% if b %}\nc: 1\n', true],
  ['a: "{{ .b }}"\nc: @\nd: 1\n', false],
  ['a: @\n', false],
])('the unreadable text %j is a template: %s', (text, expected) => {
  const read = readDocument(text);
  expect(read.ok ? 'readable' : isTemplate(text, read)).toBe(expected);
});

test('the cache computes each text once, pauses after each new result, and drops texts that have left the file', () => {
  const made: string[] = [];
  const cache = new DocumentCache((text) => made.push(text));
  const pauses = [['a', 'b', 'a'], ['b'], ['a', 'b']].map((texts) => [...cache.resolve(texts)].length);
  expect([made, pauses, cache.resolve(['b', 'a']).next().value]).toEqual([
    ['a', 'b', 'a'],
    [2, 0, 1],
    [2, 3],
  ]);
});

test('the cache keeps the results of a reading that was stopped', () => {
  const cache = new DocumentCache((text) => text.length);
  cache.resolve(['a', 'bb']).next();
  expect(cache.resolve(['a']).next()).toEqual({ done: true, value: [1] });
});
