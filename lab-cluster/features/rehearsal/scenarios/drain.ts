// Drains one node after the other, as an upgrade of the cluster does. Like kubectl, it waits for evicted pods and not for their replacements.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { gather } from '../run/placement.ts';
import type { Run } from '../run/run.ts';
import { underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

/** As in kubectl. */
const RETRY_SECONDS = 5;

export const drain = defineScenario({
  name: 'drain',
  summary: 'the nodes are drained, one after the other',
  async play(run) {
    await gather(run, 'node');
    const nodes = run.nodes.filter((node) => podsOn(run, node).length > 0);
    if (nodes.length === 0) return 'skipped';
    return underTraffic(run, 'eviction', async () => {
      for (const node of nodes) await run.withoutNodes([node], () => evictAll(run, node));
      run.settle();
    });
  },
});

async function evictAll(run: Run, node: string): Promise<void> {
  let second = 0;
  for (const _ of run.whileProgressing()) {
    const left = podsOn(run, node);
    if (left.length === 0) return;
    if (second++ % RETRY_SECONDS !== 0) continue;
    for (const { pod, object } of left) {
      if (pod.metadata.deletionTimestamp !== undefined) continue;
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod.metadata.name } };
      const { code } = await run.api.request({ method: 'POST', path: `${run.pathOf(pod)}/eviction`, body });
      if (code < 300 && object.kind === 'Pod') run.fail(object);
    }
  }
  for (const { pod, object } of podsOn(run, node)) {
    run.report({ type: 'not-evicted', object, pod });
    run.failed.add(run.keyOf(object));
  }
}

/** Only the application's pods: the add-ons and stand-ins of the cluster are not rehearsed. */
function podsOn(run: Run, node: string): readonly { readonly pod: Pod; readonly object: KubeObject }[] {
  const evictable = run.workloads.filter(({ object }) => object.kind !== 'DaemonSet');
  return evictable.flatMap(({ object }) => run.podsOf({ object }).flatMap((pod) => (pod.spec.nodeName === node ? [{ pod, object }] : [])));
}
