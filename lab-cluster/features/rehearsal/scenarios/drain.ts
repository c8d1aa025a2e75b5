// Drains nodes, as an upgrade of the cluster does. Like kubectl, it waits for evicted pods and not for their
// replacements.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import { underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

/** As in kubectl. */
export const EVICTION_RETRY_SECONDS = 5;

interface OwnedPod {
  readonly pod: Pod;
  readonly object: KubeObject;
}

export const drain = defineScenario({
  name: 'drain',
  series: 'pods',
  summary: 'the nodes are drained, in turn or all at once',
  play(run) {
    const pods = evictablePods(run).map(({ pod }) => pod);
    if (pods.length === 0) return 'skipped';
    run.assumptions.add('In one run all nodes are drained at once, as when a new node pool replaces them.');
    return underTraffic(run, 'eviction', () => {
      // Simplified: the same nodes stand for the new pool.
      if (run.variation.hasWorstPlacement)
        evict(run, ({ metadata }) => pods.some((old) => old.metadata.uid === metadata.uid));
      else
        for (const node of new Set(pods.map(({ spec }) => spec.nodeName))) {
          run.cordon([node]);
          evict(run, ({ spec }) => spec.nodeName === node);
          run.uncordon();
        }
      run.settle();
    });
  },
});

function evict(run: RehearsalRun, isChosen: (pod: Pod) => boolean): void {
  const chosen = (): readonly OwnedPod[] => evictablePods(run).filter(({ pod }) => isChosen(pod));
  let second = 0;
  for (const _ of run.whileProgressing()) {
    const left = chosen();
    if (left.length === 0) return;
    if (second++ % EVICTION_RETRY_SECONDS !== 0) continue;
    for (const { pod, object } of left)
      if (pod.metadata.deletionTimestamp === undefined && run.evict(pod) && object.kind === 'Pod') run.fail(object);
  }
  for (const { pod, object } of chosen()) {
    run.report({ type: 'not-evicted', object, pod });
    run.failed.add(run.keyOf(object));
  }
}

/** Only the application's pods: the add-ons and stand-ins of the cluster are not rehearsed. */
function evictablePods(run: RehearsalRun): readonly OwnedPod[] {
  return run.workloads.flatMap(({ object }) =>
    object.kind === 'DaemonSet' ? [] : run.podsOf({ object }).map((pod) => ({ pod, object })),
  );
}
