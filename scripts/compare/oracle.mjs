// npm run tool -- oracle: compares the API server's responses with recorded ones of a real server,
// or with those of a running cluster (--live DIR). lab-cluster/testing/oracle/oracle.node.ts has all flags.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const program = [
  process.execPath,
  await bundleForNode('lab-cluster/testing/oracle/oracle.node.ts'),
  ...process.argv.slice(2),
];
const [command, ...args] = [...prefixForLive(), ...program];
const result = await run(command, args, { show: true });
process.exit(result.code);

/**
 * A real cluster may run in a separate network namespace. `run/pid` contains the id of a process in it. Comparisons
 * wait for each other, because each creates and deletes objects with the same names.
 */
function prefixForLive() {
  const folder = process.argv[process.argv.indexOf('--live') + 1] ?? '';
  const file = path.join(folder, 'run/pid');
  if (!process.argv.includes('--live') || !existsSync(file)) return [];
  return ['flock', path.join(folder, 'live.lock'), 'nsenter', '--target', readFileSync(file, 'utf8').trim(), '--net'];
}
