// Tests that the table of parts leaves no test out.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readChoice, testFiles } from '../lib/test-files.mjs';
import { listFiles } from '../tidy/sources.ts';
import { type Part, PARTS } from './parts.mjs';

const argumentsOf = (script: string, parts: readonly Part[]): readonly string[][] =>
  parts.filter(({ command }) => command.startsWith(script)).map(({ command }) => command.split(' ').slice(1));
const filesOf = (parts: readonly Part[]): readonly string[] =>
  argumentsOf('test-parts/unit.mjs', parts)
    .flatMap((words) => readChoice(words).files)
    .concat(
      argumentsOf('hosts/playwright.mjs', parts)
        .flat()
        .filter((word) => word.endsWith('.browser.test.ts')),
    )
    .sort();

test('each test file belongs to exactly one part, except the rules that check runs and the repeats', () => {
  const parts = PARTS.filter(({ name }) => name !== 'repeats');
  expect(filesOf(parts)).toEqual(testFiles([], ['quick', 'slow', 'sweep', 'browser']));
});

test('the part `repeats` runs whole files of which .ci/run takes a sample', () => {
  const repeats = PARTS.filter(({ name }) => name === 'repeats');
  const isSampled = (file: string): boolean => readFileSync(file, 'utf8').includes('sliceOf(');
  expect(filesOf(repeats).filter(isSampled)).toHaveLength(argumentsOf('test-parts/unit.mjs', repeats).flat().length);
});

test('.ci/run always runs every file of written cases', () => {
  const files = filesOf(PARTS.filter(({ tier }) => tier === '.ci/run'));
  expect(testFiles([], ['slow']).filter((file) => !files.includes(file))).toEqual([]);
});

test('each test in VS Code belongs to exactly one part, except those that run only on request', () => {
  const specs = listFiles().filter((file) => file.endsWith('.spec.ts') && !file.includes('/on-request/'));
  const paths = argumentsOf('hosts/playwright.mjs', PARTS).flat();
  expect(specs.filter((file) => paths.filter((path) => file.startsWith(path)).length !== 1)).toEqual([]);
  expect(specs.length).toBeGreaterThan(10);
});
