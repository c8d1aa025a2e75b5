// The sentences and repairs for the causes that pod-unscheduled.ts finds.
import type { ObjectMeta } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import type { RejectedNode } from '../../../components/scheduler/rejection-types.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { defineCausesOf, type Diagnosed, wordsOf } from '../diagnosis.ts';
import { unfitText } from '../facts/scheduling/unfit-reasons.ts';
import type { Finding } from '../question.ts';
import { inNamespace } from '../words.ts';

export const DEFAULT_SCHEDULER = 'default-scheduler';

export const schedulingCauses = defineCausesOf('is pending', {
  gated: ({ gates, metadata }: { gates: string[]; metadata: ObjectMeta }) => ({
    because:
      gates.length === 1
        ? `its scheduling gate ${gates[0]} is still set`
        : `its scheduling gates ${listed(gates)} are still set`,
    steps: ['The scheduler ignores a pod until the last of its gates is removed'],
    next: safe('Remove spec.schedulingGates', `kubectl edit pod ${metadata.name}${inNamespace(metadata)}`),
  }),
  undecided: ({ nominatedNodeName }: { nominatedNodeName: string | undefined }) => ({
    because: nominatedNodeName
      ? `the scheduler has chosen ${nominatedNodeName}, but has not bound the pod yet`
      : 'the scheduler has not chosen a node yet',
  }),
  preempting: ({ nominatedNodeName }: { nominatedNodeName: string }) => ({
    because: `it is waiting for lower-priority pods to leave ${nominatedNodeName}`,
    steps: ['The scheduler evicts them, because no node had room'],
  }),
  otherScheduler: ({ schedulerName }: { schedulerName: string }) => ({
    because: `no scheduler named ${schedulerName} has looked at it`,
    steps: [
      `The cluster's own scheduler takes pods whose spec.schedulerName is ${DEFAULT_SCHEDULER}, or that of another profile`,
    ],
    next: safe('Remove spec.schedulerName, or run that scheduler'),
  }),
  schedulerCannotStart: ({ error }: { error: string }) => ({
    because: `the scheduler cannot start: ${error}`,
    next: safe(
      'Correct the ConfigMap kube-scheduler in the namespace kube-system: the scheduler tries again every 10 s',
    ),
  }),
  nodeAwaited({ found, node, reasons }: { found: Finding; node: string; reasons: string }) {
    const { state, because, next = inCluster('Look at the node', `kubectl describe node ${node}`) } = wordsOf(found);
    return {
      because: `it is waiting for node ${node}, which ${state}: ${because}`,
      steps: [`The scheduler reports: ${reasons}`],
      next,
    };
  },
  noNodeFits: ({
    reasons,
    obstacles,
    rejected,
  }: {
    reasons: string;
    obstacles: readonly Diagnosed[];
    rejected: readonly RejectedNode[];
  }) => ({
    headline: unfitText(reasons),
    because: reasons,
    steps: [
      ...obstacles.flatMap((each) => [wordsOf(each).because, ...(wordsOf(each).steps ?? [])]),
      ...reasonLines(rejected),
    ],
    next:
      wordsOf(obstacles[0])?.next ??
      inCluster('Compare what the pod asks for with what the nodes have', 'kubectl describe nodes'),
  }),
});

/** `node-1 and node-3: Insufficient cpu`. Nodes with the same reason share a line. */
function reasonLines(rejected: readonly RejectedNode[]): readonly string[] {
  const byReason = grouped(rejected, ({ reason }) => [reason]);
  // A single reason is already in the scheduler's message.
  return byReason.size < 2
    ? []
    : [...byReason].map(([reason, nodes]) => `${listed(nodes.map(({ name }) => name))}: ${reason}`);
}
