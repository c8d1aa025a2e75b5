// Rejects cordoned nodes, unless the pod tolerates their taint.
// Models pkg/scheduler/framework/plugins/nodeunschedulable.
import { toleratesAny } from '../../../api/core/pod/placement.ts';
import { definePlugin } from '../framework.ts';

const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' } as const;
const refusal = { reasons: ['node(s) were unschedulable'], resolvable: false };

export const nodeUnschedulable = definePlugin<{ readonly tolerated: boolean }>({
  name: 'NodeUnschedulable',
  isLocal: true,
  retriedAfter: ['node-added', 'node-changed'],
  judgesTaints: true,
  mayHelp: (_, { node }) => node?.after?.spec.unschedulable !== true && node?.before?.spec.unschedulable !== false,
  beforeFilter: ({ pod }) => ({
    state: { tolerated: toleratesAny(pod.pod.spec.tolerations ?? [], CORDON) },
  }),
  filter: ({ tolerated }, node) => (node.unschedulable && !tolerated ? refusal : undefined),
  explain: () => [{ type: 'cordon' }],
});
