// Measures for tests how CPU time grows with the size of the input. It compares CPU times measured together, so that a
// slow or busy computer does not make a test fail.
import process from 'node:process';

/** The ratio between the larger and the smaller size. */
const FACTOR = 8;
/** Limit between linear cost (8 times as much at 8 times the size) and quadratic cost (64 times as much). */
export const MAX_GROWTH = 28;
/** Shorter times are too imprecise. */
const MIN_MS = 10;
/**
 * The first run and garbage collection can distort a measurement. Quadratic cost exceeds the limit in every attempt.
 */
const ATTEMPTS = 4;

/** CPU time of `act` in ms. */
export async function costOf(act: () => unknown): Promise<number> {
  const began = process.cpuUsage();
  await act();
  const { user, system } = process.cpuUsage(began);
  return (user + system) / 1000;
}

/**
 * Cost at `size` divided by the cost at an eighth of it. Measures until the result is below MAX_GROWTH, and returns the
 * lowest one.
 */
export async function growthOf(size: number, costAt: (size: number) => number | Promise<number>): Promise<number> {
  let lowest = Number.POSITIVE_INFINITY;
  for (let attempt = 0; attempt < ATTEMPTS && lowest >= MAX_GROWTH; attempt++) {
    const small = Math.max(await costAt(size / FACTOR), MIN_MS);
    lowest = Math.min(lowest, (await costAt(size)) / small);
  }
  return lowest;
}
