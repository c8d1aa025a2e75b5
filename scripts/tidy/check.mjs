// npm run check [WORD …]: checks types, lint rules, formatting, unused code, and our own rules about the source and the
// manual. WORD chooses: types, lint, format, unused or rules.
import { duration, mustRun, run } from '../lib/exec.mjs';
import { inTwoLanes } from '../lib/lanes.mjs';
import { packageProgram } from '../lib/programs.mjs';
import { createReport } from '../lib/report.mjs';

const checks = [
  // Each further checker of TypeScript computes the shared types again.
  { name: 'types', command: packageProgram('typescript', 'tsc'), args: ['--build', '--checkers', '1'] },
  { name: 'lint', command: packageProgram('oxlint'), args: ['--deny-warnings', '--format=unix'] },
  { name: 'format', command: packageProgram('@biomejs/biome', 'biome'), args: ['format', '.'] },
  { name: 'unused code', command: packageProgram('knip'), args: ['--no-progress'] },
  { name: 'rules', command: process.execPath, args: ['scripts/test-parts/unit.mjs', '--rules', '--maxWorkers=1'] },
];

// Generated code is not committed. This is fast if it is up to date.
await mustRun(process.execPath, ['scripts/generate/generate.mjs']);

// The compiler and the linter are Go programs. With more memory, they spend less time on garbage collection.
process.env.GOGC ??= '400';
process.env.GOMEMLIMIT ??= '4GiB';

const only = process.argv.slice(2);
const report = createReport();
const chosen = checks.filter((check) => only.length === 0 || only.some((word) => check.name.includes(word)));
if (chosen.length === 0)
  report.fail(`no check is named ${only.join(' or ')}`, 'Choose types, lint, format, unused or rules.');
await inTwoLanes(chosen.map((check) => () => runCheck(check)));
report.end();

async function runCheck({ name, command, args }) {
  const result = await run(command, args);
  if (result.code === 0) report.pass(`${name} (${duration(result.ms)})`);
  else report.fail(`${name} (${duration(result.ms)})`, result.output.slice(0, 12_000));
}
