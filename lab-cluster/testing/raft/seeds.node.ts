// `npm run tool -- raft`: random runs of the Raft core and of whole etcd members. Prints what they reached, and
// `N passed, N failed` last.
import process from 'node:process';
import { parseArgs } from 'node:util';
import { runCore } from './core-run.ts';
import { runMembers } from './members-run.ts';
import { Tally } from './tally.ts';

const USAGE = `npm run tool -- raft [--seeds N] [--from SEED] [--only core|members] [--verbose]

Runs Raft under random faults. Checks its safety at every step, and that the histories of clients are linearizable.

  --seeds N     the number of seeds (default 1000)
  --from SEED   the first seed (default 1)
  --only PART   core: the Raft core in a small host. members: the etcd members of the cluster, on the simulated network and disks
  --verbose     print each fault, each message of the core, and the logs of the members`;

const SHOWN_FAILURES = 10;

const PARTS: Readonly<Record<string, (seed: number, tally: Tally, options: { log?: (line: string) => void }) => void>> =
  {
    core: runCore,
    members: runMembers,
  };

const { seeds, from, parts, verbose } = readFlags();
let passed = 0;
let failed = 0;
for (const [part, run] of parts) {
  const tally = new Tally();
  const startedMs = performance.now();
  const startedCpu = process.cpuUsage();
  const failedBefore = failed;
  for (let seed = from; seed < from + seeds; seed++) {
    try {
      run(seed, tally, verbose ? { log: console.log } : {});
      passed++;
    } catch (error) {
      if (++failed - failedBefore > SHOWN_FAILURES) continue;
      console.log(
        `${part}, seed ${seed}: ${error instanceof Error ? (verbose ? error.stack : error.message) : String(error)}`,
      );
      console.log(`  repeat with: npm run tool -- raft --only ${part} --from ${seed} --seeds 1 --verbose`);
    }
  }
  const { user, system } = process.cpuUsage(startedCpu);
  console.log(`${part}
  seeds       ${figure(seeds)}, from ${from}; ${figure(failed - failedBefore)} failed
  steps       ${figure(tally.steps)}, each checked for election safety, log matching, leader completeness and state-machine safety
  operations  ${figure(tally.operations)} checked for linearizability; ${figure(tally.operations - tally.answered)} of them have an unknown outcome
  faults      ${list(tally.faults)}
  reached     ${list(tally.features)}
  time        ${((performance.now() - startedMs) / 1000).toFixed(1)} s (${((user + system) / 1e6).toFixed(1)} s of CPU)`);
}
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;

function readFlags(): { seeds: number; from: number; parts: [string, (typeof PARTS)[string]][]; verbose: boolean } {
  try {
    const text = { type: 'string' } as const;
    const flag = { type: 'boolean' } as const;
    const { values } = parseArgs({
      options: { seeds: text, from: text, only: text, verbose: flag, help: { ...flag, short: 'h' } },
    });
    if (values.help === true) {
      console.log(USAGE);
      process.exit(0);
    }
    const chosen = Object.entries(PARTS).filter(([name]) => name === (values.only ?? name));
    if (chosen.length === 0) throw new Error(`--only must be ${Object.keys(PARTS).join(' or ')}, not "${values.only}"`);
    const [count, first] = [positive('--seeds', values.seeds ?? '1000'), positive('--from', values.from ?? '1')];
    return { seeds: count, from: first, parts: chosen, verbose: values.verbose === true };
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${USAGE}`);
    process.exit(2);
  }
}

function positive(flag: string, text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw new Error(`${flag} must be a whole number from 1 to 999999999, not "${text}"`);
  return Number(text);
}

function figure(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

function list(counts: ReadonlyMap<string, number>): string {
  const names = [...counts.keys()].sort();
  return names.map((name) => `${figure(counts.get(name) ?? 0)} ${name}`).join(`\n${' '.repeat(14)}`);
}
