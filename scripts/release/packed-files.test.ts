// Tests that the extension and the npm package contain each bundle that they load on first use.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { lazyBundles } from '../lib/lazy-bundles.mjs';
import { root } from '../tidy/sources.ts';

test.each([
  ['.vscodeignore', '!dist/', /^(extension|serve)\//],
  // Of the cluster's bundles, only those of exams, reviews, lenses and folders in the editor are not for the command.
  ['.npmignore', '!/dist/', /^(extension\/|host\/(exams|review|folders|forecasts)\.)/],
])('%s lets each lazy bundle in', (list, start, others) => {
  const lines = readFileSync(path.join(root, list), 'utf8').split(/\r?\n/);
  expect(
    lazyBundles.map(({ file }) => file).filter((file) => !others.test(file) && !lines.includes(start + file)),
  ).toEqual([]);
});
