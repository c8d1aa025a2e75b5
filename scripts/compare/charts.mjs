// npm run tool -- charts FOLDER: installs each Helm chart in FOLDER into its own `kubelab serve`, tries a sample,
// upgrades and uninstalls it.
// --helm A,B names the helm programs, --kubectl the kubectl, --only A,B some charts. scripts/compare/charts/NAME.yaml
// has a chart's values and sample.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { mustRun } from '../lib/exec.mjs';
import { dist, root } from '../lib/paths.mjs';
import { printTable } from '../lib/table.mjs';

const USAGE =
  'Usage: npm run tool -- charts FOLDER [--helm PROGRAM,PROGRAM] [--kubectl PROGRAM] [--only CHART,CHART] [--timeout SECONDS]';
/** Virtual seconds per real second, so that the delays of probes pass quickly. */
const SPEED = 10;

/** @type {(value: string) => { type: 'string', default: string }} */
const text = (value) => ({ type: 'string', default: value });
const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { helm: text('helm'), kubectl: text('kubectl'), only: text(''), timeout: text('90') },
});
const from = (file) => path.resolve(process.env.INIT_CWD ?? '.', file);
const programOf = (name) => (name.includes('/') ? from(name) : name);
const folder = from(positionals[0] ?? '');
if (positionals.length !== 1 || !existsSync(folder) || !(Number(flags.timeout) > 0)) stop(USAGE);
const timeout = `--timeout=${flags.timeout}s`;
const charts = readdirSync(folder)
  .filter((name) => existsSync(path.join(folder, name, 'Chart.yaml')))
  .filter((name) => flags.only === '' || flags.only.split(',').includes(name));
if (charts.length === 0) stop(`${folder} has no such folder with a Chart.yaml`);
versionOf(programOf(flags.kubectl), ['version', '--client']);
const helms = flags.helm
  .split(',')
  .map((name) => ({ program: programOf(name), version: versionOf(programOf(name), ['version', '--short']) }));

await mustRun(process.execPath, ['scripts/build/build.mjs', '--command']);
const rows = [];
let failures = 0;
for (const chart of charts) {
  const cells = [];
  for (const helm of helms) {
    const began = performance.now();
    const problem = await withCluster(planOf(chart).preset, (scratch) => tryChart(chart, helm.program, scratch));
    const seconds = Math.round((performance.now() - began) / 1000);
    console.log(
      `${chart} with helm ${helm.version}: ${problem === undefined ? 'Ready' : `${problem.stage} failed\n${problem.output}`}`,
    );
    if (problem !== undefined) failures++;
    cells.push(`${problem === undefined ? 'Ready' : `${problem.stage} failed`}, ${seconds} s`);
  }
  rows.push([chart, ...cells, planOf(chart).sample === undefined ? '' : 'yes']);
}
console.log('');
printTable(['chart', ...helms.map(({ version }) => `helm ${version}`), 'sample'], rows);
console.log('');
for (const chart of charts)
  if (planOf(chart).limit !== undefined) console.log(`Limit of ${chart}: ${planOf(chart).limit}`);
console.log(`${charts.length * helms.length - failures} of ${charts.length * helms.length} installations work`);
process.exit(failures === 0 ? 0 : 1);

function stop(message) {
  console.error(message);
  process.exit(2);
}

function versionOf(program, args) {
  const { status, stdout } = spawnSync(program, args, { encoding: 'utf8' });
  if (status !== 0) stop(`${program} does not run.\n${USAGE}`);
  return /\d+\.\d+/.exec(stdout)?.[0] ?? '?';
}

function planOf(chart) {
  const file = path.join(root, 'scripts/compare/charts', `${chart}.yaml`);
  return existsSync(file) ? parse(readFileSync(file, 'utf8')) : {};
}

/** Calls `use` only after the server has written its kubeconfig, so that no client falls back to another cluster. */
async function withCluster(preset, use) {
  const scratch = mkdtempSync(path.join(tmpdir(), 'kubelab-charts-'));
  const kubeconfig = path.join(scratch, 'kubeconfig');
  const args = [path.join(dist, 'serve/kubelab.cjs'), 'serve', '--kubeconfig', kubeconfig, '--speed', `${SPEED}`];
  if (preset !== undefined) args.push('--preset', preset);
  const server = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'exit');
  try {
    const [line] = await Promise.race([once(createInterface({ input: server.stdout }), 'line'), ended]);
    const isReady = String(line).includes('"ready":true') && existsSync(kubeconfig) && statSync(kubeconfig).size > 0;
    return isReady ? use(scratch) : { stage: 'start', output: `kubelab serve printed: ${line}` };
  } finally {
    server.kill();
    await ended;
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Returns the first stage that failed, with its output. */
function tryChart(chart, helm, scratch) {
  const { values = {}, namespace = chart, needs = [], sample, expect = [] } = planOf(chart);
  const [valuesFile, sampleFile] = [path.join(scratch, 'values.json'), path.join(scratch, 'sample.yaml')];
  writeFileSync(valuesFile, JSON.stringify(values));
  writeFileSync(sampleFile, sample ?? '');
  const kubectl = programOf(flags.kubectl);
  const release = (name) => [name, path.join(folder, name), '--namespace', namespace, '--wait', timeout];
  const stages = [
    ...needs.map((other) => [other, helm, 'install', ...release(other), '--create-namespace']),
    ['install', helm, 'install', ...release(chart), '--create-namespace', '--values', valuesFile],
    ...(sample === undefined ? [] : [['sample', kubectl, 'apply', '--filename', sampleFile]]),
    ...expect.map((words) => ['sample', kubectl, 'wait', ...words.split(' '), timeout]),
    ['upgrade', helm, 'upgrade', ...release(chart), '--values', valuesFile],
    ...(sample === undefined ? [] : [['sample', kubectl, 'delete', '--filename', sampleFile, timeout]]),
    ['uninstall', helm, 'uninstall', chart, '--namespace', namespace, '--wait', timeout],
  ];
  const homes = { KUBECACHEDIR: scratch, HELM_CACHE_HOME: scratch, HELM_CONFIG_HOME: scratch, HELM_DATA_HOME: scratch };
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('HELM_'))),
    ...homes,
  };
  const call = (program, args) =>
    spawnSync(program, [...args, '--kubeconfig', path.join(scratch, 'kubeconfig')], { encoding: 'utf8', env });
  for (const [stage, program, ...args] of stages) {
    const { status, stderr } = call(program, args);
    if (status === 0) continue;
    const pods = call(kubectl, ['get', 'pods', '--namespace', namespace, '--request-timeout=20s']).stdout;
    const warnings = call(kubectl, ['events', '--all-namespaces', '--types=Warning', '--request-timeout=20s']).stdout;
    return { stage, output: [stderr.slice(-1500), pods, warnings.slice(-2500)].join('\n') };
  }
  return undefined;
}
