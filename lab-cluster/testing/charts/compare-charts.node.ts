// Renders each chart of a folder with our engine and with a real helm, with its default values and with each file of
// its `ci/`.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { createRng } from '../../base/sim/rng.ts';
import type { Chart, LoadedChart } from '../../clients/helm/chart/chart.ts';
import { loadChart } from '../../clients/helm/chart/load-chart.ts';
import { DEFAULT_CAPABILITIES } from '../../clients/helm/render/capabilities.ts';
import { manifestText } from '../../clients/helm/render/documents.ts';
import { renderChart } from '../../clients/helm/render/render-chart.ts';
import { readUserValues } from '../../clients/helm/values/user-values.ts';
import { ValuesError } from '../../clients/helm/values/values-file.ts';
import { diskFiles } from '../../manifests/sources/disk-files.node.ts';
import { differenceOfOutputs } from './object-differences.ts';

const USAGE = 'Usage: npm run tool -- compare-charts FOLDER [--helm PROGRAM] [--cache FOLDER] [--only CHART,CHART]';
const RELEASE = { name: 'trial', namespace: 'shop' };

interface Outcome {
  readonly output: string;
  readonly error?: string;
}

interface Case {
  readonly folder: string;
  readonly loaded: LoadedChart;
  readonly valuesFile: string | undefined;
}

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { helm: { type: 'string', default: 'helm' }, cache: { type: 'string' }, only: { type: 'string' } },
});
const absolute = (file: string): string => path.resolve(process.env.INIT_CWD ?? '.', file).replaceAll('\\', '/');
const helm = flags.helm.includes('/') ? absolute(flags.helm) : flags.helm;
const root = absolute(positionals[0] ?? '');
const version = spawnSync(helm, ['version', '--short'], { encoding: 'utf8' });
if (positionals.length !== 1 || !existsSync(root) || version.status !== 0) {
  console.error(version.status === 0 ? USAGE : `${helm} does not run.\n${USAGE}`);
  process.exit(2);
}
const home = mkdtempSync(path.join(tmpdir(), 'kubelab-compare-'));
const cache = flags.cache === undefined ? home : absolute(flags.cache);
mkdirSync(cache, { recursive: true });

const charts = readdirSync(root).filter(
  (name) => existsSync(`${root}/${name}/Chart.yaml`) && (flags.only?.split(',').includes(name) ?? true),
);
const counts = { cases: 0, same: 0, sameText: 0, random: 0, refused: 0, sameError: 0, sameCharts: 0 };
for (const name of charts) {
  const folder = `${root}/${name}`;
  const loaded = loadChart(diskFiles(), folder);
  const valueFiles = existsSync(`${folder}/ci`)
    ? readdirSync(`${folder}/ci`).filter((file) => /\.ya?ml$/.test(file))
    : [];
  const results = [undefined, ...valueFiles].map((file) =>
    compare(`${name} ${file ?? '(defaults)'}`, { folder, loaded, valuesFile: file && `${folder}/ci/${file}` }),
  );
  if (results.every(Boolean)) counts.sameCharts++;
}
rmSync(home, { recursive: true, force: true });
console.log(
  `\nhelm ${version.stdout.trim()}: ${counts.sameCharts} of ${charts.length} charts agree in all their cases`,
);
console.log(
  `${counts.same} of ${counts.cases} cases agree; ${counts.sameText} of them in every character, and ${counts.random} apart from random values`,
);
console.log(`Both refuse ${counts.refused} of these, ${counts.sameError} in the same words`);
process.exit(counts.same === counts.cases && counts.cases > 0 ? 0 : 1);

function compare(label: string, given: Case): boolean {
  const real = realRun(given, 1);
  const ours = ourRun(given, real.nowMs);
  counts.cases++;
  let difference: string | undefined;
  if (real.error !== undefined && ours.error !== undefined) {
    counts.refused++;
    if (real.error.includes(ours.error.trim())) counts.sameError++;
    else console.log(`${label}: other words\n  ours: ${ours.error.slice(0, 400)}\n  helm: ${real.error.slice(0, 400)}`);
  } else if (real.error !== undefined || ours.error !== undefined)
    difference = `only ${real.error === undefined ? 'ours' : 'helm'} fails: ${(real.error ?? ours.error)?.slice(0, 600)}`;
  else if (ours.output.trim() === real.output.trim()) counts.sameText++;
  else {
    const again = realRun(given, 2).output;
    difference = differenceOfOutputs(ours.output, real.output, again);
    if (difference === undefined && again !== real.output) counts.random++;
    else if (difference === undefined) console.log(`${label}: the same objects in other text`);
  }
  if (difference === undefined) counts.same++;
  else console.log(`${label}: DIFFERS: ${difference}`);
  return difference === undefined;
}

function ourRun({ loaded, valuesFile }: Case, nowMs: number): Outcome {
  if (!loaded.ok) return { output: '', error: loaded.failure.message };
  try {
    const values = readUserValues({
      files: valuesFile === undefined ? [] : [{ path: valuesFile, text: readFileSync(valuesFile, 'utf8') }],
    });
    const options = {
      release: RELEASE,
      values,
      random: createRng(1, 'helm'),
      nowMs,
      skipsSchema: hasRemoteSchema(loaded.chart),
    };
    const { documents, hooks, failures } = renderChart(loaded.chart, options);
    return failures[0] === undefined
      ? { output: `${manifestText(documents).trim()}\n${manifestText(hooks)}` }
      : { output: '', error: failures[0].message };
  } catch (error) {
    if (error instanceof ValuesError) return { output: '', error: error.message };
    throw error;
  }
}

/** The cache knows a run by its arguments, so empty it after a chart has changed. */
function realRun({ folder, loaded, valuesFile }: Case, round: number): Outcome & { readonly nowMs: number } {
  const args = [
    ...[
      'template',
      RELEASE.name,
      folder,
      '--namespace',
      RELEASE.namespace,
      '--kube-version',
      DEFAULT_CAPABILITIES.kubeVersion,
    ],
    ...(valuesFile === undefined ? [] : ['--values', valuesFile]),
    ...(!loaded.ok || hasRemoteSchema(loaded.chart) ? ['--skip-schema-validation'] : []),
  ];
  const file = `${cache}/${createHash('sha256')
    .update(JSON.stringify([version.stdout, args, round]))
    .digest('hex')}.json`;
  if (!existsSync(file)) {
    const env = { PATH: process.env.PATH, HOME: home, KUBECONFIG: `${home}/none`, TZ: 'UTC' };
    const { status, stdout, stderr } = spawnSync(helm, args, { encoding: 'utf8', env, maxBuffer: 2 ** 28 });
    writeFileSync(
      file,
      JSON.stringify({ output: stdout, error: status === 0 ? undefined : stderr, nowMs: Date.now() }),
    );
  }
  return JSON.parse(readFileSync(file, 'utf8')) as Outcome & { readonly nowMs: number };
}

/**
 * Helm may download what a schema refers to, also by a relative name below its `$id`. So neither side checks such a
 * schema.
 */
function hasRemoteSchema({ raw, dependencies }: Chart): boolean {
  return (
    raw.some(
      ({ name, text }) =>
        name === 'values.schema.json' &&
        /"\$(ref|dynamicRef|recursiveRef)"\s*:\s*"[^#]|"\$schema"\s*:\s*"(?!https?:\/\/json-schema\.org)/.test(text),
    ) || dependencies.some(hasRemoteSchema)
  );
}
