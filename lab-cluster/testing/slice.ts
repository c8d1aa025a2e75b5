// Chooses the cases of a long sweep.
import { createRng } from '../base/sim/rng.ts';

/** All cases, or a seeded sample in a run with `--slice`: one case of `every`. */
export function sliceOf<Case>(sweep: string, cases: readonly Case[], every = 3): readonly Case[] {
  if (process.env['KUBELAB_SLICE'] === undefined) return cases;
  const offset = createRng(1, sweep).below(every);
  return cases.filter((_, index) => index % every === offset);
}
