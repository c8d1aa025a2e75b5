// A host port or required anti-affinity allows one pod on each node. Replicas and the extra pod of an update then need
// enough nodes.
import type { KubeNode } from '../../../../api/core/node/types.ts';
import { mayRunOn, toleratesAny } from '../../../../api/core/pod/placement.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { matchesSelector } from '../../../../api/shared/selectors/selector.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { Workload } from '../../workload.ts';
import { forWorkloads } from '../reading/pod-rule.ts';
import { isTopLevel, needsExtraPod, replicasOf, stopFirst } from '../reading/replicas.ts';

const HOSTNAME = 'kubernetes.io/hostname';
/** Files do not show the nodes. A cluster with several nodes usually has at least this many. */
const USUAL_NODES = 3;

const causes = defineWording({
  tooFewNodes: ({ nodes, limit, replicas }: { nodes: number; limit: Limit; replicas: number }) => ({
    state: `can run only ${counted(nodes, 'pod')}`,
    because: `${limitText(limit)} allows one pod on each node, and the ${replicas} replicas can use only ${counted(nodes, 'node')}`,
    repair: safe('Run fewer replicas, or let the pods share a node'),
  }),
  noNodeForUpdate: (evidence: { limit: Limit; nodes: number | undefined; replicas: number; object: KubeObject }) => {
    const { limit, nodes, replicas, object } = evidence;
    return {
      state: 'can hang at its next update',
      because: `a rolling update first starts an additional pod, and ${limitText(limit)} keeps it Pending ${nodes === undefined ? `unless it can use more than ${counted(replicas, 'node')}` : 'because each node that it can use has an old pod'}`,
      repair: stopFirst(object),
    };
  },
});

export const onePodPerNode = defineRule<Finding>(
  forWorkloads(function* (workload, around) {
    const { object } = workload;
    const replicas = object.kind === 'Pod' || !isTopLevel(object) ? undefined : replicasOf(object, around);
    const limit = replicas === undefined ? undefined : limitOf(workload);
    if (replicas === undefined || limit === undefined) return;
    const nodes = isPinned(workload) ? 1 : nodesFor(workload, replicas + 1, around);
    if (nodes !== undefined && nodes > 0 && nodes < replicas) {
      yield {
        name: 'more-replicas-than-nodes',
        // An autoscaler of nodes can add some.
        outcome: isPinned(workload) ? 'fails' : 'may-fail',
        path: limit.path,
        ...causes.tooFewNodes({ nodes, limit, replicas }),
      };
    } else if (
      needsExtraPod(object, around) &&
      (nodes === undefined ? limit.fillsUsualCluster(replicas) : nodes === replicas)
    ) {
      yield {
        name: 'no-room-for-update',
        outcome: 'can-hang',
        path: ['spec', 'strategy'],
        ...causes.noNodeForUpdate({ limit, nodes, replicas, object }),
      };
    }
  }),
);

export function isPinned({ spec }: Workload): boolean {
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const isOneHost =
    terms.length === 1 &&
    terms[0]?.matchExpressions?.some(
      ({ key, operator, values }) => key === HOSTNAME && operator === 'In' && values?.length === 1,
    );
  return Boolean(spec.nodeName) || spec.nodeSelector?.[HOSTNAME] !== undefined || isOneHost === true;
}

interface Limit {
  /** Absent for an anti-affinity. */
  readonly hostPort?: number;
  readonly path: Path;
  /** Whether a cluster with such a workload probably has no more nodes than replicas. */
  fillsUsualCluster(replicas: number): boolean;
}

export function limitText({ hostPort }: Limit): string {
  return hostPort === undefined ? 'the required anti-affinity' : `host port ${hostPort}`;
}

export function limitOf({ spec, labels, containers, path }: Workload): Limit | undefined {
  for (const { container, path: at, role } of containers) {
    const index =
      role === 'init' ? -1 : (container.ports ?? []).findIndex(({ hostPort }) => hostPort || spec.hostNetwork);
    const port = container.ports?.[index];
    if (port === undefined) continue;
    // One replica with a host port often runs in a cluster of one node.
    const fillsUsualCluster = (replicas: number): boolean => replicas === 1 || replicas >= USUAL_NODES;
    return { hostPort: port.hostPort || port.containerPort, path: [...at, 'ports', index], fillsUsualCluster };
  }
  const terms = spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const isExclusive = terms.some(
    (term) =>
      term.topologyKey === HOSTNAME &&
      !term.matchLabelKeys?.length &&
      !term.namespaces?.length &&
      matchesSelector(term.labelSelector, labels),
  );
  return isExclusive
    ? {
        path: [...path, 'spec', 'affinity', 'podAntiAffinity'],
        fillsUsualCluster: (replicas) => replicas >= USUAL_NODES,
      }
    : undefined;
}

/**
 * Counts up to `most`. Undefined if the nodes are unknown. Taints that Kubernetes sets for a passing state do not
 * count.
 */
function nodesFor({ spec }: Workload, most: number, around: Surroundings): number | undefined {
  if (around.scope === 'files') return undefined;
  let count = 0;
  for (const node of around.ofKind<KubeNode>('Node')) {
    const taints = (node.spec.taints ?? []).filter(
      ({ key, effect }) => effect !== 'PreferNoSchedule' && !key.startsWith('node.kubernetes.io/'),
    );
    if (mayRunOn(spec, node.metadata) && taints.every((taint) => toleratesAny(spec.tolerations ?? [], taint))) count++;
    if (count === most) break;
  }
  return count;
}
