// Runs hundreds of random histories in which processes, machines and links fail, and checks all invariants.
// `--slice` runs the part that `npm run test:all` runs, `--from N --to M` any range of seeds, `--preset NAME` all with
// one preset. Prints `N passed, N failed` last.
import { sampleRng } from '../slice.ts';
import { FAULT_KINDS, type FaultKind } from './chaos-faults.ts';
import { runChaos } from './chaos.ts';

const SLICE_SEEDS = 10;
const ALL_SEEDS = 500;
/** Every tenth history runs twice, and must give the same hash. */
const REPEAT_EVERY = 10;

const args = process.argv.slice(2);
const valueOf = (flag: string, otherwise: number): number =>
  args.includes(flag) ? Number(args[args.indexOf(flag) + 1]) : otherwise;
const count = args.includes('--slice') ? SLICE_SEEDS : ALL_SEEDS;
const first = 1 + count * sampleRng('soak').below(ALL_SEEDS / count);
const from = valueOf('--from', first);
const to = valueOf('--to', first + count - 1);

const preset = args.includes('--preset') ? args[args.indexOf('--preset') + 1] : undefined;

let passed = 0;
let failed = 0;
let writes = 0;
let repeated = 0;
const faults: FaultKind[] = [];
for (let seed = from; seed <= to; seed++) {
  try {
    const result = runChaos(seed, preset);
    if (seed % REPEAT_EVERY === 0) {
      if (runChaos(seed, preset).traceHash !== result.traceHash) throw new Error('a second run gave another hash');
      repeated++;
    }
    writes += result.checkedWrites;
    faults.push(...result.faults);
    passed++;
  } catch (error) {
    failed++;
    console.log(
      `seed ${seed}: ${error instanceof Error ? error.message : String(error)}\n  repeat with: npm run tool -- soak --from ${seed} --to ${seed}${preset === undefined ? '' : ` --preset ${preset}`}`,
    );
  }
}
const counts = FAULT_KINDS.map((kind) => `${faults.filter((each) => each === kind).length} ${kind}`);
console.log(`seeds ${from} to ${to}: ${to - from + 1} histories with ${counts.join(', ')}`);
console.log(`${writes} writes checked against every invariant; ${repeated} histories ran twice, with the same hash`);
// A run without faults or checked writes tests nothing, so it fails.
if (passed > 0 && (faults.length === 0 || writes === 0)) failed++;
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
