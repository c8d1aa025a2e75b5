// Decides which nodes the cluster does not need: little is requested on them, and their pods fit elsewhere. Pure.
// Models cluster-autoscaler/core/scaledown/eligibility and cluster-autoscaler/simulator/drainability.
import type { KubeNode } from '../../api/core/node/types.ts';
import { podRequests } from '../../api/core/pod/pod-resources.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { PodDisruptionBudget } from '../../api/policy/pod-disruption-budget/kind.ts';
import { usesDevices } from '../../api/resource/pod-claims.ts';
import { controllerOf } from '../../api/shared/object/object.ts';
import { milliValue } from '../../api/shared/quantities/quantity.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { isDaemon } from './node-template.ts';
import { type ClaimsOf, Simulation } from './simulation.ts';

const SAFE = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const DISABLED = 'cluster-autoscaler.kubernetes.io/scale-down-disabled';
const MIRROR = 'kubernetes.io/config.mirror';
/** --scale-down-utilization-threshold */
const LOW_USE = 0.5;

export interface ScaleDownInput {
  readonly nodes: readonly KubeNode[];
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly claimsOf: ClaimsOf;
}

export interface Utilization {
  readonly cpu: number;
  readonly memory: number;
}

export interface Unneeded {
  readonly node: KubeNode;
  /** The pods that must move. */
  readonly pods: readonly Pod[];
  readonly use: Utilization;
}

/** The nodes of `names` that can go. Each is judged alone. */
export function unneededNodes(names: readonly string[], input: ScaleDownInput): readonly Unneeded[] {
  return input.nodes.flatMap((node) => {
    const { name, annotations = {} } = node.metadata;
    if (!names.includes(name) || annotations[DISABLED] === 'true') return [];
    const own = input.pods.filter((pod) => pod.spec.nodeName === name && !isPodTerminal(pod));
    const use = utilizationOf(node, own);
    if (Math.max(use.cpu, use.memory) >= LOW_USE) return [];
    const pods = own.filter((pod) => !isDaemon(pod) && pod.metadata.annotations?.[MIRROR] === undefined);
    return canMove(node, pods, input) ? [{ node, pods, use }] : [];
  });
}

function utilizationOf({ status: { allocatable = {} } }: KubeNode, pods: readonly Pod[]): Utilization {
  const share = (resource: string): number => {
    const total = milliValue(allocatable[resource] ?? '0');
    const asked = pods.reduce((sum, pod) => sum + (podRequests(pod.spec)[resource] ?? 0), 0);
    return total === 0 ? 0 : asked / total;
  };
  return { cpu: share('cpu'), memory: share('memory') };
}

function canMove(
  node: KubeNode,
  pods: readonly Pod[],
  { nodes, pods: all, budgets, claimsOf }: ScaleDownInput,
): boolean {
  // Simplified: upstream moves a pod with devices if another node has free ones.
  if (pods.some((pod) => usesDevices(pod) || !isEvictable(pod, budgets))) return false;
  for (const { metadata, spec, status } of budgets) {
    const protectedCount = pods.filter(
      (pod) => pod.metadata.namespace === metadata.namespace && matchesSelector(spec.selector, pod.metadata.labels),
    ).length;
    if (protectedCount > (status?.disruptionsAllowed ?? 0)) return false;
  }
  const { name } = node.metadata;
  const others = all.filter((pod) => pod.spec.nodeName !== name && !isPodTerminal(pod));
  const simulation = new Simulation(
    nodes.filter(({ metadata }) => metadata.name !== name),
    others,
    claimsOf,
  );
  return pods.every((pod) => simulation.place({ ...pod, spec: withoutNode(pod.spec) }));
}

function withoutNode({ nodeName: _, ...spec }: Pod['spec']): Pod['spec'] {
  return spec;
}

/** Whether the autoscaler may evict the pod. */
function isEvictable(pod: Pod, budgets: readonly PodDisruptionBudget[]): boolean {
  const { annotations = {}, namespace } = pod.metadata;
  if (annotations[SAFE] === 'true') return true;
  if (annotations[SAFE] === 'false' || controllerOf(pod) === undefined) return false;
  const keepsData = pod.spec.volumes?.some(
    (volume) => 'hostPath' in volume || ('emptyDir' in volume && volume.emptyDir?.medium !== 'Memory'),
  );
  if (keepsData === true) return false;
  if (namespace !== 'kube-system') return true;
  return budgets.some(
    ({ metadata, spec }) => metadata.namespace === namespace && matchesSelector(spec.selector, pod.metadata.labels),
  );
}
