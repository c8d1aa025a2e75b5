// Sends each change through the real kubectl, Helm 3 and Helm 4, and writes what became of the objects to
// testdata/recorded.json. It needs kubectl in PATH, and a new, disposable cluster, which needs no nodes. It leaves its
// namespaces there.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { stringAt } from '../../clients/kubectl/values.ts';
import { isNamed } from '../../manifests/project/release.ts';
import { type Change, CHANGES, chartOf, COMPARED_TOOLS, type ComparedTool } from './changes.ts';
import { objectsIn, observed, type Recording } from './observe.ts';

const FILE = 'lab-cluster/testing/tool-comparison/testdata/recorded.json';
const SETTLE_MS = 8000;

const PATH = { type: 'string' } as const;
const { values, positionals } = parseArgs({
  options: { kubeconfig: PATH, helm3: PATH, helm4: PATH },
  allowPositionals: true,
});
const { kubeconfig, helm3, helm4 } = values;
if (!kubeconfig || !helm3 || !helm4) throw new Error('--kubeconfig, --helm3 and --helm4 are required');
const programs = { kubectl: 'kubectl', helm3, helm4 };
const scratch = mkdtempSync(join(tmpdir(), 'tool-comparison-'));
const env = { PATH: process.env.PATH, HOME: scratch, KUBECONFIG: resolve(kubeconfig) };

function run(
  tool: ComparedTool,
  words: readonly string[],
  input = '',
): { readonly output: string; readonly error: string } {
  const { status, stdout, stderr, error } = spawnSync(programs[tool], words, { env, input, encoding: 'utf8' });
  if (error !== undefined) throw error;
  return {
    output: stdout,
    error: status === 0 ? '' : stderr.replaceAll(/^(?:level=|Warning: |[IW]\d{4} ).*\n/gm, '').trim(),
  };
}

interface Trial {
  readonly change: Change;
  readonly tool: ComparedTool;
  readonly namespace: string;
}

function apply(
  { change, tool, namespace }: Trial,
  side: 0 | 1,
): { readonly error: string; readonly rejected: readonly string[] } {
  const folder = join(scratch, `${namespace}-${side}`);
  for (const [name, text] of Object.entries(chartOf(change, side, namespace))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const chart = ['shop', folder, '-n', namespace, ...(change.set?.[side] ? ['--set', change.set[side]] : [])];
  const flags = change.flags?.[tool]?.split(' ') ?? [];
  const rendered = (path = folder): string =>
    run('helm4', ['template', '--include-crds', ...chart.with(1, path)]).output;
  if (tool === 'kubectl' && side === 0) run(tool, ['create', 'namespace', namespace]);
  const { error } =
    tool === 'kubectl'
      ? run(tool, ['apply', '-n', namespace, '-f', '-', ...flags], rendered())
      : run(tool, ['upgrade', '--install', '--create-namespace', ...chart, ...flags]);
  const objects =
    error === '' ? [] : readObjects(rendered() + rendered(join(scratch, `${namespace}-0`))).objects.filter(isNamed);
  const rejected = objects
    .filter(
      ({ kind, metadata: { name } }) =>
        new RegExp(`[ ]"${name}"|/${name}[ ;]|"${name}.",."namespace`).test(error) && new RegExp(kind, 'i').test(error),
    )
    .map(({ kind, metadata }) => `${kind}/${metadata.name}`);
  if (error !== '' && rejected.length === 0) console.log(`${namespace}: this error names no object: ${error}`);
  return { error, rejected };
}

const proxy = spawn('kubectl', ['proxy', '--address=127.0.0.1', '--port=0'], { env });
try {
  const port = /:(\d+)/.exec(String(await once(proxy.stdout, 'data')))?.[1];
  const get = async (path: string): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { headers: { connection: 'close' } });
    return response.status === 404 ? {} : response.json();
  };
  const trials = CHANGES.filter(({ name }) => positionals.length === 0 || positionals.includes(name)).flatMap(
    (change) => COMPARED_TOOLS.map((tool) => ({ change, tool, namespace: `${change.name}-${tool}` })),
  );
  for (const trial of trials) {
    // kubectl needs a second run for the objects of a new CRD.
    const error = apply(trial, 0).error && apply(trial, 0).error;
    if (error !== '') throw new Error(`${trial.namespace}: ${error}`);
  }
  await setTimeout(SETTLE_MS);
  const results = [];
  for (const trial of trials)
    results.push({ ...trial, before: await objectsIn(trial.namespace, get), ...apply(trial, 1) });
  await setTimeout(SETTLE_MS);
  const changes = positionals.length === 0 ? {} : (JSON.parse(readFileSync(FILE, 'utf8')) as Recording).changes;
  for (const { change, tool, namespace, before, rejected, error } of results) {
    const excerpt = error.length > 300 ? `${error.slice(0, 150)} … ${error.slice(-150)}` : error;
    (changes[change.name] ??= {})[tool] = {
      ...observed(before, await objectsIn(namespace, get), rejected),
      ...(error && { error: excerpt }),
    };
  }
  const versionOf = (tool: ComparedTool): unknown => /v[\d.]+/.exec(run(tool, ['version']).output)?.[0];
  const versions = {
    server: stringAt(await get('/version'), 'gitVersion'),
    ...Object.fromEntries(COMPARED_TOOLS.map((tool) => [tool, versionOf(tool)])),
  };
  writeFileSync(FILE, `${JSON.stringify({ versions, changes }, undefined, 2)}\n`);
} finally {
  proxy.kill();
  rmSync(scratch, { recursive: true });
}
