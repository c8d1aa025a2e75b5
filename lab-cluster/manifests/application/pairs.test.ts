// Checks the failing manifests and the working twin of each warning. testing/rule-pairs.slow.test.ts also runs them in
// a cluster.
import path from 'node:path';
import { expect, test } from 'vitest';
import { namesIn } from '../../base/causes/catalogue.ts';
import { reportOf } from '../../testing/fixtures/model-report.ts';
import { findingsIn, readPairs } from '../../testing/fixtures/rule-pairs.ts';

const pairs = readPairs();

test('each warning has a pair', () => {
  expect([...new Set(pairs.map(({ name }) => name))].sort()).toEqual(namesIn('check').toSorted());
});

test('each pair says either what the cluster shows, or why it shows nothing', () => {
  expect(pairs.filter(({ shows, exception }) => (shows === '') === (exception === ''))).toEqual([]);
});

test.each(pairs)('only the failing manifests get $title', ({ name, failing, working, release }) => {
  expect([findingsIn(failing, release), findingsIn(working, release)]).toEqual([[name], []]);
});

test('words the cause, the repair and the note of each warning', async () => {
  const blocks = pairs.map(({ title, failing, release }) => [
    title,
    ...reportOf(failing, 'mistakes', release),
    ...reportOf(failing, 'notes', release),
  ]);
  const text = blocks.map((lines) => `${lines.map((line) => line.trimEnd()).join('\n  ')}\n`).join('');
  await expect(text).toMatchFileSnapshot(path.join(import.meta.dirname, 'testdata', 'pair-warnings.txt'));
});
