// Decides on which nodes a DaemonSet's pods run. Pure functions.
// Models NodeShouldRunDaemonPod of pkg/controller/daemon/daemon_controller.go, and pkg/controller/daemon/util.
import { TEMPLATE_GENERATION } from '../../../api/apps/daemon-set/defaults.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { mayRunOn, toleratesAny } from '../../../api/core/pod/placement.ts';
import type { Affinity, NodeSelector } from '../../../api/core/pod/spec/affinity.ts';
import type { PodSpec, PodTemplateSpec, Toleration } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Obstacle } from './daemonset-decisions.ts';

export const REVISION_HASH_LABEL = 'controller-revision-hash';
const GENERATION_LABEL = 'pod-template-generation';
const NODE_NAME_FIELD = 'metadata.name';

/** Problems of a node that do not stop its daemons, which may be there to solve them. */
const tolerated: readonly Toleration[] = [
  { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/disk-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/memory-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/pid-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' },
];
const toleratedWithHostNetwork: Toleration = {
  key: 'node.kubernetes.io/network-unavailable',
  operator: 'Exists',
  effect: 'NoSchedule',
};

export interface NodeFit {
  /** Whether the node should get a pod if it has none. */
  readonly starts: boolean;
  /** Whether a pod that already runs there stays. */
  readonly keeps: boolean;
  readonly obstacle: Obstacle | undefined;
}

/** Returns a function that decides about one node. */
export function nodeFitOf(set: DaemonSet): (node: KubeNode) => NodeFit {
  const { spec } = set.spec.template;
  const tolerations = daemonTolerations(spec);
  const { affinity: _, ...withoutAffinity } = spec;
  return ({ metadata, spec: { taints = [] } }) => {
    if ((spec.nodeName ?? '') !== '' && spec.nodeName !== metadata.name)
      return { starts: false, keeps: false, obstacle: 'nodeName' };
    if (!mayRunOn(spec, metadata))
      return {
        starts: false,
        keeps: false,
        obstacle: mayRunOn(withoutAffinity, metadata) ? 'nodeAffinity' : 'nodeSelector',
      };
    const repelling = taints.filter(
      (taint) => taint.effect !== 'PreferNoSchedule' && !toleratesAny(tolerations, taint),
    );
    const evicting = repelling.find((taint) => taint.effect === 'NoExecute');
    return { starts: repelling.length === 0, keeps: evicting === undefined, obstacle: evicting ?? repelling[0] };
  };
}

function daemonTolerations({ tolerations = [], hostNetwork }: PodSpec): readonly Toleration[] {
  const added = hostNetwork === true ? [...tolerated, toleratedWithHostNetwork] : tolerated;
  const replaced = tolerations.map((own) => added.find((one) => isSameToleration(one, own)) ?? own);
  return [...replaced, ...added.filter((one) => !tolerations.some((own) => isSameToleration(one, own)))];
}

/** Models MatchToleration, which does not compare tolerationSeconds. */
function isSameToleration(left: Toleration, right: Toleration): boolean {
  return (
    left.key === right.key &&
    left.effect === right.effect &&
    left.operator === right.operator &&
    (left.value ?? '') === (right.value ?? '')
  );
}

/** The template of a daemon pod for one node. The scheduler binds the pod, but its affinity allows only this node. */
export function templateForNode(set: DaemonSet, hash: string, node: string): PodTemplateSpec {
  const { metadata, spec } = set.spec.template;
  const generation = set.metadata.annotations?.[TEMPLATE_GENERATION];
  // With a spread at the start, V8 would give each pod a layout of its own.
  const labels = Object.assign(
    {},
    metadata?.labels,
    generation === undefined ? {} : { [GENERATION_LABEL]: generation },
    {
      [REVISION_HASH_LABEL]: hash,
    },
  );
  return {
    metadata: { ...metadata, labels },
    spec: Object.assign({}, spec, {
      tolerations: daemonTolerations(spec),
      affinity: affinityToNode(spec.affinity, node),
    }),
  };
}

function affinityToNode(affinity: Affinity | undefined, node: string): Affinity {
  const only: NodeSelector = {
    nodeSelectorTerms: [{ matchFields: [{ key: NODE_NAME_FIELD, operator: 'In', values: [node] }] }],
  };
  return {
    ...affinity,
    nodeAffinity: { ...affinity?.nodeAffinity, requiredDuringSchedulingIgnoredDuringExecution: only },
  };
}

/** The node that a daemon pod is for, even if the scheduler has not bound it yet. */
export function targetNodeOf({ spec }: Pod): string | undefined {
  if ((spec.nodeName ?? '') !== '') return spec.nodeName;
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  for (const { matchFields = [] } of required?.nodeSelectorTerms ?? []) {
    for (const { key, operator, values = [] } of matchFields) {
      if (key === NODE_NAME_FIELD && operator === 'In') return values.length === 1 ? values[0] : undefined;
    }
  }
  return undefined;
}

/** Whether the pod has the current template. Pods from before there were revisions have only the generation. */
export function isUpdated(pod: Pod, set: DaemonSet, hash: string): boolean {
  const labels = pod.metadata.labels ?? {};
  const generation = set.metadata.annotations?.[TEMPLATE_GENERATION];
  return labels[REVISION_HASH_LABEL] === hash || (generation !== undefined && labels[GENERATION_LABEL] === generation);
}
