// Findings about preStop rest on the order of events when a pod ends. testdata/pod-end.json has what a watch saw after
// `kubectl delete pod` on Kubernetes 1.34.3, with a real control plane and kubelet and a stand-in for the container
// runtime.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { applyManifests } from '../../clients/kubectl/apply.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import type { StoredChange } from '../../cluster/observe/observe-store.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

type Write = readonly [ms: number, state: string];

const recordings = JSON.parse(
  readFileSync('lab-cluster/features/rehearsal/testdata/pod-end.json', 'utf8'),
) as readonly {
  name: string;
  manifests: string;
  writes: readonly Write[];
}[];

/** The kubelet looks at its containers once a second. */
const TOLERANCE_MS = 1500;

function stateOf({ plural, next }: StoredChange): string {
  if (plural === 'events') return `Event ${String(valueAt(next, ['reason']))}`;
  if (plural === 'endpoints') return `Endpoints ${valueAt(next, ['subsets', 0]) ? 'filled' : 'empty'}`;
  const conditions = ['ready', 'serving', 'terminating'].filter((name) =>
    valueAt(next, ['endpoints', 0, 'conditions', name]),
  );
  if (plural === 'endpointslices') return `EndpointSlice ${conditions.join(' ') || 'empty'}`;
  const pod = next as Pod | undefined;
  return pod
    ? `Pod ${pod.status.phase} ready=${isPodReady(pod)} grace=${pod.metadata.deletionGracePeriodSeconds}`
    : 'Pod gone';
}

/**
 * Each new state of the pod, with the writes until its next one. Those race, and their order differs between the
 * recordings.
 */
function stagesOf(writes: readonly Write[]): readonly (readonly string[])[] {
  const stages: string[][] = [];
  for (const state of new Set(writes.map(([, each]) => each))) {
    if (state.startsWith('Pod ')) stages.push([]);
    stages.at(-1)?.push(state);
  }
  return stages.map((stage) => stage.toSorted());
}

test.each(recordings)(
  'the pod $name ends in the order and at the times of a real cluster',
  async ({ name, manifests, writes }) => {
    const cluster = bootedCluster({ workers: 1 });
    const api = new ClusterApi(cluster);
    await applyManifests(api, new RestMapper(api), readObjects(manifests).objects, {
      source: name,
      namespace: 'default',
    });
    cluster.runUntil(cluster.nowUs + 12_000_000);
    const { nowUs, revision } = cluster;
    await api.request({ method: 'DELETE', path: `/api/v1/namespaces/default/pods/${name}` });
    cluster.runUntil(nowUs + 15_000_000);
    const times = new Map(
      cluster.parts.store.revisions(revision).map((each) => [each.revision, (each.timeUs - nowUs) / 1000]),
    );
    const changes = cluster.changesSince(revision).filter(({ object }) => object.includes(`/default/${name}`));
    const ours = changes.map((change): Write => [times.get(change.revision) ?? Number.NaN, stateOf(change)]);
    expect(stagesOf(ours)).toEqual(stagesOf(writes));
    for (const [ms, state] of writes)
      expect(Math.abs(ms - (ours.find(([, each]) => each === state)?.[0] ?? Number.NaN)), state).toBeLessThan(
        TOLERANCE_MS,
      );
  },
);
