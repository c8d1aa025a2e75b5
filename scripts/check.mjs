// npm run check: checks types, lint rules, formatting and unused code.
import path from 'node:path';
import { duration, mustRun, run } from './lib/exec.mjs';
import { inTwoLanes } from './lib/lanes.mjs';
import { root } from './lib/paths.mjs';
import { packageProgram } from './lib/programs.mjs';
import { createReport } from './lib/report.mjs';

/** Remembers what was checked, so that the next check only takes what changed. */
const memory = (project) => [
  '--incremental',
  '--tsBuildInfoFile',
  path.join(root, 'out/types', `${project.replaceAll('/', '-')}.tsbuildinfo`),
];

/** Each folder is a separate TypeScript project, because each may use different globals. The last one has the scripts in JavaScript. */
const projects = [
  'lab-cluster',
  'lab-cluster/host',
  'lab-cluster/command',
  'extension',
  'extension/host',
  'extension/test',
  'extension/page',
  'webview',
  'scripts',
  'scripts/lib',
];

const checks = [
  ...projects.map((project) => ({
    name: `types of ${project}`,
    command: packageProgram('typescript', 'tsc'),
    args: ['-p', project, ...memory(project)],
  })),
  { name: 'lint', command: packageProgram('oxlint'), args: ['--deny-warnings', '--format=unix'] },
  { name: 'format', command: packageProgram('@biomejs/biome', 'biome'), args: ['format', '.'] },
  { name: 'unused code', command: packageProgram('knip'), args: ['--no-progress'] },
];

// Generated code is not committed. This is fast if it is up to date.
await mustRun(process.execPath, ['scripts/generate.mjs']);

const only = process.argv.slice(2);
const report = createReport();
const chosen = checks.filter((check) => only.length === 0 || only.some((word) => check.name.includes(word)));
await inTwoLanes(chosen.map((check) => () => runCheck(check)));
report.end();

async function runCheck({ name, command, args }) {
  const result = await run(command, args);
  if (result.code === 0) report.pass(`${name} (${duration(result.ms)})`);
  else report.fail(`${name} (${duration(result.ms)})`, result.output.slice(0, 12_000));
}
