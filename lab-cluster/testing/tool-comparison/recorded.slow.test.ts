// Compares the installer with what the real kubectl, Helm 3 and Helm 4 did. `npm run tool -- record-tools` has recorded
// that.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Step } from '../../manifests/project/delivery/step-types.ts';
import { Installer } from '../../manifests/project/installer.ts';
import { type Release, releaseOf } from '../../manifests/project/release.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { projectWith } from '../fixtures/project-files.ts';
import { CHANGES, chartOf, COMPARED_TOOLS } from './changes.ts';
import { objectsIn, observed, type Recording } from './observe.ts';

const recording = JSON.parse(readFileSync(new URL('testdata/recorded.json', import.meta.url), 'utf8')) as Recording;
const trials = CHANGES.flatMap((change) => COMPARED_TOOLS.map((tool) => [change.name, tool, change] as const));

test.each(trials)('%s: does what the real %s did', async (name, tool, change) => {
  const namespace = `${name}-${tool}`;
  const cluster = bootedCluster({ workers: 1 });
  const api = new ClusterApi(cluster);
  const installer = new Installer(api, cluster);
  const version = (side: 0 | 1): Release => {
    const set = change.set?.[side] ? [change.set[side]] : [];
    const config = {
      namespace,
      tool: `${tool} ${change.flags?.[tool] ?? ''}`.trim(),
      applications: [{ path: '.', set }],
    };
    return releaseOf(
      projectWith({ ...chartOf(change, side, namespace), '.kubelab/config.yaml': JSON.stringify(config) }),
    );
  };
  const settled = (): ReturnType<typeof objectsIn> => {
    cluster.runUntil(cluster.nowUs + 2_000_000);
    return objectsIn(namespace, async (path) => (await api.request({ method: 'GET', path })).body ?? {});
  };
  await installer.create(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    { source: '', namespace },
  );
  await settled();
  expect(namesOf(installer.establish(version(0)), 'rejected')).toEqual([]);
  const before = await settled();
  const steps = installer.deliver(version(1));
  const { error: _error, ...real } = recording.changes[name]?.[tool] ?? expect.unreachable('not recorded');
  expect(observed(before, await settled(), namesOf(steps, 'rejected'))).toEqual(real);
  // The steps must say so, too.
  const lasting = steps.filter((step) => step.type !== 'deleted' || step.why !== 'rolled back');
  expect(namesOf(lasting, 'deleted')).toEqual(real.deleted ?? []);
  expect(namesOf(steps, 'recreated')).toEqual(
    (real.recreated ?? []).filter((each) => !namesOf(steps, 'hook').includes(each)),
  );
});

function namesOf(steps: readonly Step[], type: Step['type']): readonly string[] {
  return steps.flatMap((step) => (step.type === type ? [`${step.object?.kind}/${step.object?.name}`] : [])).sort();
}
