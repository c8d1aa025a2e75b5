// Rejects nodes with taints that the pod does not tolerate. Prefers nodes without such taints of the effect
// PreferNoSchedule.
// Models pkg/scheduler/framework/plugins/tainttoleration.
import type { Taint } from '../../../api/core/node/types.ts';
import type { Toleration } from '../../../api/core/pod/spec/pod-spec.ts';
import { toleratesAny } from '../../../api/core/pod/placement.ts';
import { definePlugin, scaleByHighest } from '../framework.ts';

const refusal = { reasons: ['node(s) had untolerated taint(s)'], resolvable: false };
const none: readonly Toleration[] = [];

export const taintToleration = definePlugin<readonly Toleration[], readonly Toleration[]>({
  name: 'TaintToleration',
  isLocal: true,
  weight: 3,
  retriedAfter: ['node-added', 'node-changed'],
  judgesTaints: true,
  mayHelp({ spec: { tolerations = none } }, { node }) {
    const repels = (taints: readonly Taint[] = []): boolean =>
      taints.some((taint) => isRequired(taint) && !toleratesAny(tolerations, taint));
    return !repels(node?.after?.spec.taints) && (node?.before === undefined || repels(node.before.spec.taints));
  },
  beforeFilter: ({ pod }) => ({ state: pod.pod.spec.tolerations ?? none }),
  filter: (tolerations, node) =>
    node.taints.length > 0 && node.taints.some((taint) => isRequired(taint) && !toleratesAny(tolerations, taint))
      ? refusal
      : undefined,
  explain: (tolerations, { taints }) =>
    taints
      .filter((taint) => isRequired(taint) && !toleratesAny(tolerations, taint))
      .map((taint) => ({ type: 'taint', taint })),
  beforeScore: ({ pod }) => ({ state: pod.pod.spec.tolerations ?? none }),
  score(tolerations, node) {
    if (node.taints.length === 0) return 0;
    return node.taints.filter((taint) => taint.effect === 'PreferNoSchedule' && !toleratesAny(tolerations, taint))
      .length;
  },
  normalize: (scores) => scaleByHighest(scores, 'reverse'),
});

function isRequired(taint: Taint): boolean {
  return taint.effect === 'NoSchedule' || taint.effect === 'NoExecute';
}
