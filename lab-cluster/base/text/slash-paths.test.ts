// Compares the functions for paths with those of Node.
import { posix as real } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { posix } from './slash-paths.ts';

const paths = fc
  .array(fc.constantFrom('a', 'b.yaml', '.git', 'c.d.', '.', '..', ''), { maxLength: 5 })
  .map((names) => names.join('/'));
const clean = (path: string): string => real.normalize(path).replace(/(?<=.)\/$/, '');

test('gives the results of node:path, in their clean form', async () => {
  const agrees = fc.property(paths, paths, (one, other) => {
    expect([posix.join(one, other), posix.dirname(one)]).toEqual([real.join(one, other), real.dirname(one)].map(clean));
    for (const name of ['basename', 'extname', 'isAbsolute'] as const) expect(posix[name](one)).toBe(real[name](one));
    expect(posix.relative(`/${one}`, `/${other}`)).toBe(real.relative(`/${one}`, `/${other}`));
  });
  await fc.assert(agrees, { seed: 1, numRuns: 1000 });
});
