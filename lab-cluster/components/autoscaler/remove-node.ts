// Empties a node that the autoscaler removes: it keeps new pods away, and evicts the present ones.
// Models cluster-autoscaler/core/scaledown/actuation.
import { nodes } from '../../api/core/node/kind.ts';
import { pods } from '../../api/core/pod/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import type { Client } from '../client/client.ts';
import type { EventRecorder } from '../client/event-recorder.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { Unneeded } from './scale-down.ts';

const TAINT = 'ToBeDeletedByClusterAutoscaler';
/** --node-delete-delay-after-taint */
const AFTER_TAINT_MS = 5_000;
const EVICTION_RETRY_MS = 10_000;
/** --max-pod-eviction-time */
const EVICTION_TRIES = 12;
const LOOK_MS = 5_000;
/** --max-graceful-termination-sec, and 30 s more. */
const LOOKS = 126;

interface Tools {
  readonly sim: Sim;
  readonly client: Client;
  readonly recorder: EventRecorder;
}

/** Returns false, and opens the node again, if a pod does not leave. */
export function* removeNode(
  tools: Tools,
  ctx: Context,
  { node, pods: own, use }: Unneeded,
  note: (reason: string, text: string) => void,
): Task<boolean> {
  const { sim, client, recorder } = tools;
  const { name } = node.metadata;
  const names = own.map(({ metadata }) => metadata.name).join(',');
  const most = Math.max(use.cpu, use.memory);
  const utilization = `{${use.cpu} ${use.memory} 0 ${use.cpu >= use.memory ? 'cpu' : 'memory'} ${most}}`;
  if (own.length === 0) note('ScaleDownEmpty', `Scale-down: removing empty node "${name}"`);
  else
    note('ScaleDown', `Scale-down: removing node ${name}, utilization: ${utilization}, pods to reschedule: ${names}`);
  const seconds = Math.floor(sim.clock.calendar.dateUs(sim.clock.nowUs) / 1_000_000);
  const others = (node.spec.taints ?? []).filter(({ key }) => key !== TAINT);
  const setTaints = (taints: readonly object[]): Task<Result<KubeNode>> =>
    client.patch(ctx, nodes, undefined, name, { spec: { taints } }, 'merge');
  const marked = yield* setTaints([...others, { key: TAINT, value: String(seconds), effect: 'NoSchedule' }]);
  if (!marked.ok) return false;
  recorder.event(ctx, node, 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable');
  yield* sleep(sim, AFTER_TAINT_MS);
  if (!(yield* evictAll(tools, ctx, own))) {
    yield* setTaints(others);
    recorder.event(ctx, node, 'Warning', 'ScaleDownFailed', 'failed to drain the node, aborting ScaleDown');
    return false;
  }
  recorder.event(ctx, node, 'Normal', 'ScaleDown', 'node removed by cluster autoscaler');
  if (own.length === 0) note('ScaleDownEmpty', `Scale-down: empty node ${name} removed`);
  else note('ScaleDown', `Scale-down: node ${name} removed with drain`);
  return true;
}

function* evictAll(tools: Tools, ctx: Context, own: readonly Pod[]): Task<boolean> {
  for (const pod of own) if (!(yield* evict(tools, ctx, pod))) return false;
  for (const pod of own) if (!(yield* waitUntilGone(tools, ctx, pod))) return false;
  return true;
}

function* evict({ sim, client, recorder }: Tools, ctx: Context, pod: Pod): Task<boolean> {
  const { name, namespace = '' } = pod.metadata;
  recorder.event(ctx, pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down');
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
  for (let tries = 0; tries < EVICTION_TRIES; tries++) {
    const evicted = yield* client.post(ctx, pods, namespace, name, 'eviction', eviction);
    if (evicted.ok || evicted.status.reason === 'NotFound') return true;
    yield* sleep(sim, EVICTION_RETRY_MS, true);
  }
  recorder.event(ctx, pod, 'Warning', 'ScaleDownFailed', 'failed to delete pod for ScaleDown');
  return false;
}

function* waitUntilGone({ sim, client }: Tools, ctx: Context, pod: Pod): Task<boolean> {
  const { name, namespace } = pod.metadata;
  for (let looks = 0; looks < LOOKS; looks++) {
    const found = yield* client.get(ctx, pods, namespace, name);
    // A StatefulSet's new pod has the same name.
    if (found.ok ? found.value.spec.nodeName !== pod.spec.nodeName : found.status.reason === 'NotFound') return true;
    yield* sleep(sim, LOOK_MS);
  }
  return false;
}
