// Tests that the catalogue keeps each name that a release has printed, and that its entries fit together.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { causeNamed, meaningOf, namesIn, showsAs, topics, usualOriginOf } from './catalogue.ts';
import type { CauseEntry, Report } from './entry.ts';
import { migrateIgnoredCauses } from '../../migrations/retired-causes.ts';
import { isIgnorable } from './ignored.ts';

/**
 * Each paragraph has a report, and the names that scripts and configs may rely on. Never remove a name from this file.
 */
const published = readFileSync(path.join(import.meta.dirname, 'testdata/published-names.txt'), 'utf8')
  .trim()
  .split('\n\n')
  .map((paragraph) => paragraph.split(/:?\s+/))
  .map(([report = '', ...names]) => ({ report, names }));
const entries = Object.values(topics).flatMap((topic) => Object.entries<CauseEntry>(topic));

test.each(published.filter(({ report }) => report !== 'retired'))(
  '$report keeps its published names',
  ({ report, names }) => {
    expect(namesIn(report as Report)).toEqual(expect.arrayContaining(names));
  },
);

test('a config may still name each retired reason', () => {
  const retired = published.find(({ report }) => report === 'retired')?.names ?? [];
  expect(retired.length).toBeGreaterThan(0);
  const { ignore } = migrateIgnoredCauses({ try: { ignore: retired } }).try;
  expect(ignore.filter((name) => !isIgnorable(name))).toEqual([]);
});

test('no name belongs to two entries', () => {
  const names = entries.flatMap(([key, entry]) => [
    ...new Set([key, ...Object.values(entry.in).filter((name) => name !== true)]),
  ]);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

test('an entry refers only to names that exist', () => {
  const symptoms = entries.flatMap(([, { observedAs }]) => observedAs ?? []);
  const narrower = entries.flatMap(([, { alsoIgnores }]) => alsoIgnores ?? []);
  expect(symptoms.filter((name) => causeNamed(name, 'why') === undefined)).toEqual([]);
  expect(narrower.filter((name) => !isIgnorable(name))).toEqual([]);
});

test('the names of one cause share its meaning, and only the names of rules in SARIF have one', () => {
  expect(meaningOf('strict-budget')).toBe('A PodDisruptionBudget never allows an eviction, so a drain hangs.');
  expect(meaningOf('budget-allows-no-eviction')).toBe(meaningOf('strict-budget'));
  expect(['port-closed', 'constructor'].map(meaningOf)).toEqual([undefined, undefined]);
});

test.each([
  ['port-not-listening', 'port-closed', true],
  ['loopback-only', 'port-closed', true],
  ['port-not-declared', 'port-closed', false],
  ['missing-secret', 'container-not-started', false],
] as const)('whether the warning %s shows as %s: %s', (mistake, observed, expected) => {
  expect(showsAs(mistake, observed)).toBe(expected);
});

test.each([
  ['port-closed', 'manifest'],
  ['container-crashes', 'program'],
  ['no-node', 'cluster'],
  ['not-simulated', 'gap'],
] as const)('%s usually has the origin %s', (name, origin) => {
  expect(usualOriginOf(name)).toBe(origin);
});
