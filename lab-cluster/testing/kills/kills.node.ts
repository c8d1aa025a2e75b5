// Kills `kubelab serve --data` and the extension's worker at random instants, damages the ends of their files, and
// counts lost writes. Arguments: the folder of the build, --kills N (in all), --seed N, --only serve or worker. Prints
// `N passed, N failed` last.
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { createRng } from '../../base/sim/rng.ts';
import { SAMPLE_SEED } from '../slice.ts';
import { KillRun } from './kill-run.ts';
import { serveTarget, workerTarget } from './targets.ts';

const MEMBERS = [1, 3];

const [folder = '', ...flags] = process.argv.slice(2);
const dist = path.resolve(folder);
const valueOf = (flag: string): string | undefined =>
  flags.includes(flag) ? (flags[flags.indexOf(flag) + 1] ?? '') : undefined;
const kills = Number(valueOf('--kills') ?? 1000);
const seed = Number(valueOf('--seed') ?? SAMPLE_SEED);
const kinds = Object.entries({ serve: serveTarget, worker: workerTarget }).filter(
  ([kind]) => kind === (valueOf('--only') ?? kind),
);
if (!Number.isSafeInteger(kills) || kills < 1 || !Number.isSafeInteger(seed) || kinds.length === 0) {
  console.error('error: --kills must be a whole number from 1, --seed a whole number, and --only serve or worker');
  process.exit(2);
}

const begun = performance.now();
const plans = MEMBERS.flatMap((members) =>
  kinds.map(([kind, create]) => ({ kind, members, target: create(dist, members) })),
);
const runs: KillRun[] = [];
const waiting = plans.entries();
const progress = setInterval(() => console.log(`so far: ${summary(runs)}`), 30_000);
// Each core takes the next target.
await Promise.all(
  Array.from({ length: availableParallelism() }, async () => {
    for (const [index, { kind, members, target }] of waiting) {
      const run = new KillRun(target, createRng(seed, target.name));
      runs.push(run);
      await run.run(Math.ceil((kills - index) / plans.length), { migrates: kind === 'serve' && members === 1 });
      console.log([...run.faults, `${target.name}: ${summary([run])}`].join('\n'));
    }
  }),
);
clearInterval(progress);
console.log(`seed ${seed}: ${summary(runs)}, in ${((performance.now() - begun) / 1000).toFixed(0)} s`);
// A run without writes tests nothing, so it fails.
const failed = runs.filter(
  ({ faults, known, counts }) => faults.length > 0 || (counts.kills > 0 && known.confirmedWrites === 0),
).length;
console.log(`${runs.length - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

function summary(some: readonly KillRun[]): string {
  const sum = (read: (run: KillRun) => number): number => some.reduce((total, run) => total + read(run), 0);
  const count = (name: keyof KillRun['counts']): number => sum(({ counts }) => counts[name]);
  return (
    `${count('kills')} kills (${count('starting')} during a start, ${count('migrating')} of these in a migration, ` +
    `${count('rewriting')} while the file was rewritten), ${count('torn')} torn and ${count('flipped')} flipped tails ` +
    `(${count('real')} in a real batch, the others in an added one), ${sum(({ known }) => known.confirmedWrites)} acknowledged writes, ` +
    `${sum(({ faults }) => faults.length)} lost or incomplete`
  );
}
