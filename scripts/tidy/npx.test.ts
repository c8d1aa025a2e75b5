// Without `--no`, npx downloads a missing package and runs it. In CI it does not even ask.
import { expect, test } from 'vitest';
import { listFiles, readSource } from './sources.ts';

const DOWNLOADS = /\b(?:npx|npm\s+exec|npm\s+x|bunx|dlx)\s+(?:(?!--no\s)-[\w=-]+\s+)*kubelab\b/;

test('no page, hint or help text starts kubelab in a way that could download a package of that name', () => {
  const texts = listFiles().filter((file) => /\.(ts|mjs|md|ya?ml|json|html|txt|sh)$/.test(file));
  expect(texts.filter((file) => DOWNLOADS.test(readSource(file).text))).toEqual([]);
});

test.each([
  ['npx', true],
  ['npx -y', true],
  ['npx --yes --', true],
  ['npm exec', true],
  ['npx --no', false],
  ['npx --no --', false],
])('`%s` before the name counts as a download: %s', (starter, downloads) => {
  expect(DOWNLOADS.test(`${starter} kubelab try`)).toBe(downloads);
});
