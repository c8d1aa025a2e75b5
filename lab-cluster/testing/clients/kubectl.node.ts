// `npm run tool -- kubectl`: runs a scripted session with each kubectl on this computer, each against a new cluster.
// Flags: --version 1.33 (only this version), --slice (only the newest one).
// With --record it records the answers of a stock kubectl 1.34 for the tests of our kubectl instead. Flags: --only
// GROUP,GROUP.
import process from 'node:process';
import { findKubectl } from './kubectl.ts';
import { recordStock } from '../kubectl-comparison/record.ts';
import { compareRecorded } from '../oracle/kubectl-recorded.ts';
import { runSession } from '../kubectl-session/run-session.ts';
import { session } from '../kubectl-session/session.ts';
import { oracleFolder } from '../oracle/recordings.ts';

const flag = (name: string): string =>
  process.argv.includes(name) ? (process.argv[process.argv.indexOf(name) + 1] ?? '') : '';
if (process.argv.includes('--record')) process.exit(await recordStock(flag('--only')));

const VERSIONS = ['1.27', '1.30', '1.33'];
const wanted =
  flag('--version') === '' ? VERSIONS.slice(process.argv.includes('--slice') ? -1 : 0) : [flag('--version')];

// The versions run in parallel, each with its own cluster.
const totals = await Promise.all(wanted.map((version) => runVersion(version)));
const passed = totals.reduce((sum, total) => sum + total.passed, 0);
const failed = totals.reduce((sum, total) => sum + total.failed, 0);
const recorded = await compareWithRecording(wanted.at(-1) ?? '');
console.log(`${passed + recorded.passed} passed, ${failed + recorded.failed} failed`);
process.exit(failed + recorded.failed === 0 ? 0 : 1);

async function runVersion(version: string): Promise<{ readonly passed: number; readonly failed: number }> {
  const binary = findKubectl(version);
  if (binary === undefined) {
    console.log(`${session.length} skipped: need kubectl ${version}`);
    return { passed: 0, failed: 0 };
  }
  const { ran, failed } = await runSession(binary, version, session, (line) => console.log(line));
  console.log(`kubectl ${version}: ${ran - failed} of ${ran} commands`);
  return { passed: ran - failed, failed };
}

/**
 * Compares the newest kubectl's output for recorded objects. Differences with a known reason are printed but do not
 * count as failures.
 */
async function compareWithRecording(version: string): Promise<{ readonly passed: number; readonly failed: number }> {
  const binary = findKubectl(version);
  const folder = oracleFolder();
  const compared = binary === undefined ? undefined : await compareRecorded(binary, folder);
  if (compared === undefined) {
    console.log(`1 skipped: need kubectl ${version}`);
    return { passed: 0, failed: 0 };
  }
  for (const { name, differences, reasons } of compared) {
    for (const why of reasons) console.log(`differs ${name}: ${why}`);
    if (differences.length > 0) console.log(`FAIL ${name}: ${differences.slice(0, 3).join(', ')}`);
  }
  for (const [title, prefix] of [
    ['tables', 'get-'],
    ['describe', 'describe-'],
  ] as const) {
    const all = compared.filter(({ name }) => name.startsWith(prefix));
    console.log(
      `${title}: ${all.filter(({ differences, reasons }) => differences.length + reasons.length === 0).length} of ${all.length}`,
    );
  }
  const failed = compared.filter(({ differences }) => differences.length > 0).length;
  return { passed: compared.length - failed, failed };
}
