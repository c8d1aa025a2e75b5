// Passes releases between our helm and an unmodified one, in both directions.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../../../features/computer/script-runner.ts';
import type { Cluster } from '../../../../index.ts';
import { findHelm, runRealHelm } from '../../../../testing/clients/helm.ts';
import { chartFiles, CHARTS_FOLDER } from '../../../../testing/fixtures/helm-charts.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';

/** Gets a command line without `helm`. `NOTE` and `VALUES` stand for paths. Returns the output of a success. */
type Helm = (line: string) => Promise<string>;

const VALUES = `word: grüß dich
objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: farewell, annotations: {helm.sh/hook: pre-delete}}}
`;

let lab: ServedLab;
let cluster: Cluster;
let ours: Helm;
beforeAll(async () => {
  lab = await new ServedLab().start({ speed: 'max', workers: 1 });
  cluster = lab.cluster as Cluster;
  writeFileSync(path.join(lab.dir, 'values.yaml'), VALUES);
  const runner = new ScriptRunner(cluster, { files: { ...chartFiles(), VALUES } });
  ours = (line) => {
    const { stdout, stderr, exitCode } = runner.run(`helm ${line.replace('NOTE', './note')}`);
    expect([line, exitCode, stderr]).toEqual([line, 0, '']);
    return Promise.resolve(stdout);
  };
});
afterAll(() => lab.stop());

describe.each(['3', '4'])('helm %s', (major) => {
  const binary = findHelm(major);
  const real: Helm = async (line) => {
    const paths = new Map(
      Object.entries({ NOTE: path.join(CHARTS_FOLDER, 'note'), VALUES: path.join(lab.dir, 'values.yaml') }),
    );
    const { code, out, err } = await runRealHelm(
      binary ?? '',
      lab,
      line.split(' ').map((word) => paths.get(word) ?? word),
    );
    expect(code, `${line}: ${err}`).toBe(0);
    return out;
  };

  test('takes over a release of ours', needs({ [`helm ${major}`]: binary }), () =>
    handOver(`ours-${major}`, ours, real),
  );
  test('hands a release over to ours', needs({ [`helm ${major}`]: binary }), () =>
    handOver(`real-${major}`, real, ours),
  );
});

async function handOver(namespace: string, maker: Helm, taker: Helm): Promise<void> {
  const [make, take] = [maker, taker].map((helm) => (line: string) => helm(`${line} --namespace ${namespace}`)) as [
    Helm,
    Helm,
  ];
  const map = (name: string): unknown => cluster.objectAt(`configmaps/${namespace}/${name}`);
  const history = async (helm: Helm): Promise<readonly string[]> =>
    (JSON.parse(await helm('history memo -o json')) as Record<string, string>[]).map(
      (row) => `${row['status']}: ${row['description']}`,
    );

  await make('install memo NOTE --values VALUES --labels team=a --create-namespace');
  expect(JSON.parse(await take('list --selector team=a -o json'))).toMatchObject([
    { name: 'memo', revision: '1', chart: 'note-0.1.0' },
  ]);
  expect(await take('status memo')).toContain('STATUS: deployed\nREVISION: 1\n');
  expect(JSON.parse(await take('get values memo --all -o json'))).toMatchObject({ word: 'grüß dich', count: 1 });
  expect(await take('get manifest memo')).toContain('# Source: note/templates/map.yaml\napiVersion: v1\n');
  expect(await take('get hooks memo')).toContain('name: farewell');

  await take('upgrade memo NOTE --reuse-values --set count=2 --set-json objects=[]');
  expect([map('memo'), map('extra')]).toEqual([
    expect.objectContaining({ data: { word: 'grüß dich', count: '2' } }),
    undefined,
  ]);
  expect(await history(make)).toEqual(['superseded: Install complete', 'deployed: Upgrade complete']);

  await take('rollback memo 1');
  expect([map('memo'), map('extra')]).toMatchObject([{ data: { count: '1' } }, { kind: 'ConfigMap' }]);
  await make('upgrade memo NOTE --reuse-values --set word=again');
  expect(map('memo')).toMatchObject({ data: { word: 'again', count: '1' } });
  expect((await history(take)).slice(2)).toEqual(['superseded: Rollback to 1', 'deployed: Upgrade complete']);

  await take('uninstall memo');
  expect([map('memo'), map('extra'), map('farewell')]).toEqual([
    undefined,
    undefined,
    expect.objectContaining({ kind: 'ConfigMap' }),
  ]);
  expect(await make('list --short')).toBe('');
}
