// Tests how flags, the config, the library's options and saved data choose the version of Kubernetes.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { COMPARISON_NOTE, VERSION_WORDS } from '../api/shared/releases/choice.ts';
import { NEWEST_RELEASE } from '../index.ts';
import { parseArguments } from './arguments.ts';
import { startCluster } from './library/library-cluster.ts';
import { runCommand } from './run-command.ts';
import { serve } from './serve.ts';
import { USAGE } from './usage.ts';

/** Before 1.36, the name of a Service must begin with a letter. */
const SERVICE = 'apiVersion: v1\nkind: Service\nmetadata: {name: 1st}\nspec: {ports: [{port: 80}]}\n';
const RELAXED = 'RelaxedServiceNameValidation';

function folderWith(config = ''): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-versions-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    '.kubelab/config.yaml': config,
    'a.yaml': SERVICE,
    'chart/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0\nkubeVersion: ">=1.35.0"',
    'chart/templates/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

/** `@` stands for the folder. A server ends when it is ready. */
async function kubelab(line: string, folder: string): Promise<readonly [number, string]> {
  const args = parseArguments(line.split(' ').map((word) => word.replace('@', folder)));
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  const output = { out: print, err: print };
  const code = await (args.command === 'serve'
    ? serve(args, output, { onEnd: (end) => (end(), end) })
    : runCommand(args, output));
  return [code, lines.join('\n')];
}

test.each([
  ['check @/a.yaml', '', 0, `Checked for Kubernetes ${NEWEST_RELEASE.minor}`],
  ['check @/a.yaml --kubernetes 1.34', '', 1, 'Checked for Kubernetes 1.34.'],
  ['check @/a.yaml', 'kubernetes: 1.36', 0, 'Checked for Kubernetes 1.36.'],
  ['check @/a.yaml', 'kubernetes: latest', 0, `Checked for Kubernetes ${NEWEST_RELEASE.minor}`],
  ['check @/a.yaml --kubernetes v1.35.2', 'kubernetes: 1.36', 1, 'Checked for Kubernetes 1.35.'],
  ['check @/a.yaml --kubernetes 1.37', '', 0, '1.37 (not compared with a real server)'],
  ['check @/a.yaml --kubernetes 1.33', '', 1, `--kubernetes takes ${VERSION_WORDS}, not "1.33"`],
  ['check @/a.yaml', 'kubernetes: 1.30', 1, `config.yaml:1: kubernetes: must be ${VERSION_WORDS}`],
  ['check @/a.yaml', `kubernetes: 1.34\nfeatureGates: {${RELAXED}: true}`, 0, 'no mistakes'],
  [
    `check @/a.yaml --feature-gates ${RELAXED}=false`,
    `kubernetes: 1.34\nfeatureGates: {${RELAXED}: true}`,
    1,
    '1 error',
  ],
  ['check @/a.yaml --kubernetes 1.36', 'featureGates: {ImageVolume: false}', 0, 'no mistakes'],
  [
    'check @/a.yaml',
    'featureGates: {ImageVolum: true}',
    1,
    'has no feature gate ImageVolum. Did you mean ImageVolume?',
  ],
  ['check @/a.yaml --feature-gates NodeDeclaredFeatures=true', 'kubernetes: 1.34', 1, 'It exists in 1.35, 1.36'],
  [
    'check @/a.yaml --feature-gates ImageVolume=false',
    'kubernetes: 1.36',
    1,
    'ImageVolume is locked to true in Kubernetes 1.36',
  ],
  ['check @/a.yaml --feature-gates ImageVolume', '', 1, '--feature-gates takes NAME=true or NAME=false'],
  [
    'check @/a.yaml --feature-gates EventedPLEG=true',
    'kubernetes: 1.36',
    0,
    'The feature gate EventedPLEG is not simulated',
  ],
  ['check @/chart', 'kubernetes: 1.34', 1, 'v1.34.0'],
  ['check @/chart', 'kubernetes: 1.35', 0, 'no mistakes'],
  ['draw @/a.yaml --kubernetes 1.36', '', 0, '1st'],
  ['run @/a.yaml --nodes 1', 'kubernetes: 1.36', 0, 'seed 1, Kubernetes 1.36'],
  ['try @/a.yaml --format json', 'kubernetes: 1.36', 2, '"kubernetes": "v1.36.3"'],
  ['test @/a.yaml --only start', 'kubernetes: 1.36', 2, 'The cluster runs Kubernetes 1.36.'],
  [
    'shell @/a.sh --feature-gates No=true',
    '',
    1,
    `--feature-gates: Kubernetes ${NEWEST_RELEASE.minor} has no feature gate No`,
  ],
  ['serve --session a --kubernetes 1.35', '', 1, 'leave out --kubernetes'],
])('kubelab %s, with the config "%s"', async (line, config, code, text) => {
  expect(await kubelab(line, folderWith(config))).toEqual([code, expect.stringContaining(text)]);
});

test('a data directory keeps its version and gates', async () => {
  const folder = folderWith();
  for (const [flags, code, text] of [
    ['--kubernetes 1.35 --nodes 1', 0, '"kubernetes":"v1.35.6"'],
    ['--nodes 1', 0, '"kubernetes":"v1.35.6"'],
    ['--kubernetes 1.36', 1, 'created with Kubernetes 1.35: leave out --kubernetes'],
    ['--feature-gates ImageVolume=false', 1, 'created with the default feature gates: leave out --feature-gates'],
  ] as const)
    expect(await kubelab(`serve --data @/data ${flags}`, folder)).toEqual([code, expect.stringContaining(text)]);
});

test('the library starts the chosen version, and reports wrong and unsimulated gates', async () => {
  await expect(startCluster({ featureGates: { No: true } })).rejects.toThrow('has no feature gate No');
  const warnings: string[] = [];
  const featureGates = { [RELAXED]: true, EventedPLEG: true, MemoryQoS: true };
  const cluster = await startCluster({
    nodes: 1,
    kubernetes: '1.35',
    featureGates,
    onWarning: (text) => warnings.push(text),
  });
  onTestFinished(cluster.stop);
  await cluster.apply(SERVICE);
  expect([cluster.kubernetes, ...warnings]).toEqual([
    'v1.35.6',
    'the feature gates EventedPLEG and MemoryQoS are not simulated, so switching them has no effect',
  ]);
});

test('each help and the types of the library list the versions, and name those that were not compared', () => {
  const commands = ['check', 'run', 'try', 'test', 'draw', 'serve', 'shell', 'envtest', 'grade', 'lesson'] as const;
  const texts = [
    ...commands.map((name) => USAGE[name]),
    readFileSync(path.join(import.meta.dirname, 'library/public-types.ts'), 'utf8'),
  ];
  expect(texts.filter((text) => !text.includes(VERSION_WORDS) || !text.includes(COMPARISON_NOTE))).toEqual([]);
});
