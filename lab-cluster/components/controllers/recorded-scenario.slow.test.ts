// Types the recorded kubectl sessions of a real 1.34 cluster again. The same actors must make the same writes in the
// same order. Those in testing/testdata/sessions/ always run, and those in ORACLE_DIR if it is set.
// `npm run tool -- oracle --only traces/NAME` prints the differences.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readTrace } from '../../testing/traces/recording.ts';
import { replayTrace } from '../../testing/traces/replay-trace.ts';

const oracle = process.env['ORACLE_DIR'];
const folders = [
  fileURLToPath(new URL('../../testing/testdata/sessions/', import.meta.url)),
  ...(oracle === undefined ? [] : [join(oracle, 'traces')]),
];
const sessions = new Map(
  folders.flatMap((folder) => readdirSync(folder).map((file) => [file.replace(/\.json$/, ''), join(folder, file)])),
);

/**
 * The share of equal writes and final objects. Two recordings of the real cluster agree to 97 %; the rest is chance of
 * timing.
 */
const USUAL = 0.97;

/** Sessions that reach less. */
const LEAST: Readonly<Record<string, number>> = {
  // A rollout ends between two commands here, because pods start sooner.
  'apply-flow': 0.94,
  // The namespace controller skips kinds that the cluster has never had, such as ResourceClaims.
  'namespace-delete': 0.95,
  'namespace-stuck': 0.95,
};

test.each([...sessions])('the recorded session %s makes the writes of the real cluster', async (name, file) => {
  const { comparison, notRepeated } = await replayTrace(readTrace(file));
  expect(notRepeated).toEqual([]);
  expect(comparison.matched / comparison.total, comparison.differences.join('\n')).toBeGreaterThanOrEqual(
    LEAST[name] ?? USUAL,
  );
});
