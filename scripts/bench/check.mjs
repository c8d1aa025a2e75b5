// Measures `kubelab check` of 1,200 objects beside another version, and beside kubeconform if the PATH or the variable
// KUBECONFORM has it.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { fileOfImport } from '../generate/known-kinds/read-models.mjs';
import { readValidator } from '../generate/known-kinds/read-validators.mjs';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { findProgram } from '../lib/programs.mjs';
import { median } from './median.mjs';
import { commandUsages, compared } from './side-by-side.mjs';

const WHAT = 'kubelab check of 1,200 objects in 120 files, CPU';
const TYPES = { deployment: 'AppsV1Deployment', service: 'CoreV1Service', configmap: 'CoreV1ConfigMap' };
const seconds = (value) => `${value.toFixed(2)} s`;

export async function measureCheck({ quick, other }) {
  const { manifestFiles } = await import(pathToFileURL(await bundleForNode('extension/test/bench/warnings.ts')).href);
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-check-'));
  const [manifests, rounds] = [path.join(folder, 'manifests'), quick ? 3 : 7];
  try {
    mkdirSync(manifests);
    for (const [index, text] of manifestFiles(120).entries())
      writeFileSync(path.join(manifests, `${index}.yaml`), text);
    const [ours, before] = (await commandUsages([root, other ?? []].flat(), ['check', manifests], rounds)).map(
      ({ cpuS }) => cpuS,
    );
    const peer = await kubeconformSeconds(folder, manifests, rounds);
    const beside = peer && {
      against: `kubeconform: ${seconds(peer)}`,
      ratio: (ours / peer).toFixed(2),
      aim: '≤ 2',
      met: ours <= 2 * peer,
    };
    return [
      ...(before === undefined
        ? []
        : [{ what: WHAT, ...compared(ours, before, seconds), aim: '≤ 1', met: ours <= before }]),
      { what: WHAT, measured: seconds(ours), against: 'skipped: needs kubeconform and bash', ...beside },
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** It gets strict schemas on the disk, and so downloads nothing. */
async function kubeconformSeconds(folder, manifests, rounds) {
  const program = process.env.KUBECONFORM ?? findProgram('kubeconform');
  if (program === undefined || findProgram('bash') === undefined) return undefined;
  const modules = path.join(root, 'node_modules');
  const read = (file) => readValidator(readFileSync(file, 'utf8'), (name) => read(fileOfImport(name, file, modules)));
  const strict = (_, value) =>
    value?.type === 'object' && value.properties ? { ...value, additionalProperties: false } : value;
  for (const [kind, type] of Object.entries(TYPES))
    writeFileSync(
      path.join(folder, `${kind}.json`),
      JSON.stringify(read(path.join(modules, `kubernetes-models/_schemas/IoK8sApi${type}.js`)), strict),
    );
  const words = [
    program,
    '-strict',
    '-summary',
    '-schema-location',
    path.join(folder, '{{.ResourceKind}}.json'),
    manifests,
  ];
  const samples = [];
  for (let round = 0; round < rounds; round++) {
    const { output } = await mustRun('bash', ['-c', 'LC_ALL=C; TIMEFORMAT="cpu %U %S"; time "$@"', 'bash', ...words]);
    if (!output.includes('Valid: 1200,')) throw new Error(`kubeconform has not checked all objects:\n${output}`);
    const [, user, system] = /^cpu (\S+) (\S+)/m.exec(output);
    samples.push(Number(user) + Number(system));
  }
  return median(samples);
}
