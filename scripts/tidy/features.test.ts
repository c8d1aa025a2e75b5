// Checks the lists of features that a release can have.
import { expect, test } from 'vitest';
import { minors } from '../../lab-cluster/api/shared/releases/minors/registry.ts';
import { SIMULATED_GATES } from '../../lab-cluster/api/shared/releases/simulated-gates.ts';
import { typescriptSources } from './sources.ts';

const features: readonly string[] = [
  ...SIMULATED_GATES,
  ...minors.flatMap(({ changes }): readonly string[] => changes),
];

test('each feature is listed once', () => {
  expect(features.filter((name, index) => features.indexOf(name) !== index)).toEqual([]);
});

test('some code asks for each feature', () => {
  const code = typescriptSources().filter(({ file, isTest }) => !isTest && !file.includes('/shared/releases/'));
  // As a text, or as a key of a table.
  const named = new Set(
    code.flatMap(({ text }) => text.match(/(?<=')[A-Z]\w+(?=')|(?<=^ +|[{,] )[A-Z]\w+(?=:)/gm) ?? []),
  );
  expect(features.filter((name) => !named.has(name))).toEqual([]);
});
