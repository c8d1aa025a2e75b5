// Tests the tags with versions in the architecture diagram.
import { expect, test } from 'vitest';
import { paintArchitecture } from '../../../pictures/architecture/paint-architecture.ts';
import { flawsOf } from '../../../pictures/architecture/testing.ts';
import { tableMeasure } from '../../../pictures/table-measure.ts';
import { bootToIdle, createCluster, ScriptRunner } from '../../../index.ts';
import { drawnRows } from './drawn-rows.ts';
import { architectureOf } from './architecture-of.ts';
import { jointVersion, versionsOf } from './shown-versions.ts';

test.each([
  [['v1.36.3', 'v1.35.6'], '1.35 + 1.36'],
  [['v1.34.11', 'v1.34.9'], '.9 + .11'],
])('of %j the first is the newest, and together they read "%s"', (versions, joint) => {
  const rows = versions.map((version) => ({
    name: version,
    version,
    host: '',
    up: true,
    restarts: 0,
    watches: [],
    controllers: [],
  }));
  const shown = [...versionsOf(rows).values()];
  expect([...shown.map(({ isNewest }) => isNewest), jointVersion(shown)?.names[0]]).toEqual([true, false, joint]);
});

test('components show their versions only while these differ, at every size', () => {
  const cluster = createCluster({ preset: 'kubeadm', workers: 3 });
  bootToIdle(cluster);
  const tagged = (width: number, height: number): readonly string[] => {
    const shown = architectureOf(drawnRows(cluster.picture()));
    const scene = { width, height, measure: tableMeasure, cluster: shown, nowUs: cluster.nowUs };
    const painted = paintArchitecture(scene);
    expect(flawsOf(scene, painted)).toEqual([]);
    return painted.parts.flatMap(({ key, texts }) => (texts.some(({ text }) => /1\.3\d/.test(text)) ? [key] : []));
  };
  expect(tagged(510, 480)).toEqual([]);
  new ScriptRunner(cluster, {}).run(
    'ssh control-plane sed -i s/v1.34.9/v1.35.6/ /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 60',
  );
  expect(tagged(500, 264)).toEqual(expect.arrayContaining(['api', 'controllers', 'scheduler', 'node node-1']));
  for (const keys of [tagged(510, 480), tagged(1200, 700)])
    expect(keys).toEqual(expect.arrayContaining(['api', 'controllers', 'scheduler', 'kubelet node-1', 'proxy node-1']));
});
