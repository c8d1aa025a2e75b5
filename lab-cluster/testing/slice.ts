// Samples generated inputs, combinations and the repeats of one check. KUBELAB_SEED changes the choice.
import { sampleSeed } from '../../scripts/lib/sample-seed.mjs';
import { createRng } from '../base/sim/rng.ts';
import type { Rng } from '../base/sim/sim.ts';

export const SAMPLE_SEED = sampleSeed();

export function sampleRng(sweep: string): Rng {
  // The first numbers of a stream hardly differ between neighbouring seeds.
  return createRng(0, createRng(SAMPLE_SEED, sweep).uuid());
}

/** Consecutive seeds for random runs. A higher count adds seeds at the end. */
export function sampleSeeds(sweep: string, count: number): readonly number[] {
  const first = 1 + sampleRng(sweep).below(100_000);
  return Array.from({ length: count }, (_, index) => first + index);
}

/** One case of `every`. */
export function sampleOf<Case>(sweep: string, cases: readonly Case[], every: number): readonly Case[] {
  const offset = sampleRng(sweep).below(every);
  return cases.filter((_, index) => index % every === offset);
}

/** All cases, or a sample in a run with `--slice`. */
export function sliceOf<Case>(sweep: string, cases: readonly Case[], every = 3): readonly Case[] {
  return process.env['KUBELAB_SLICE'] === undefined ? cases : sampleOf(sweep, cases, every);
}
