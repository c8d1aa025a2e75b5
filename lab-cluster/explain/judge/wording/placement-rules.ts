// The sentences and repairs for the obstacles that keep a pod off the nodes.
import type { Taint } from '../../../api/core/node/types.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import type { MilliResources } from '../../../api/core/pod/pod-resources.ts';
import type { NodeSelectorTerm, PodAffinityTerm } from '../../../api/core/pod/spec/affinity.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { spellMilli } from '../../../api/shared/quantities/quantity.ts';
import { isExtendedResource } from '../../../api/shared/quantities/resource-names.ts';
import { type Labels, selectorText } from '../../../api/shared/selectors/selector.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { remedy, remedyTarget, stepCommand } from '../../../base/text/remedy.ts';
import { type Advice, inCluster, safe } from '../../../base/text/repair-harm.ts';
import { stopFirst } from '../../../manifests/application/hazards/reading/replicas.ts';
import { differingLabels } from '../../../manifests/application/nearest-labels.ts';
import { defineCauses } from '../diagnosis.ts';
import { taintsText } from './shared.ts';

/** `blocker` is in the way on the first of the nodes. `isReplica`: it belongs to the same workload as `pod`. */
interface Conflict {
  readonly pod: Pod;
  readonly blocker: Pod;
  readonly names: readonly string[];
  readonly isReplica: boolean;
}

const FOR_UPDATES = 'To update several replicas, set maxUnavailable: 1';

export const placementCauses = defineCauses({
  nodeSelector: ({ nodeSelector, nodeLabels }: { nodeSelector: Labels; nodeLabels: Labels[] }) => ({
    because: `The pod must run on a certain kind of node, but ${differingLabels(nodeSelector, nodeLabels, 'node')}`,
    next: safe('Correct spec.nodeSelector, or label a node: kubectl label node NAME KEY=VALUE'),
  }),
  nodeAffinity({ terms }: { terms: readonly NodeSelectorTerm[] }) {
    const wanted = requirementsOf(terms);
    if (wanted.length === 0) {
      const next = safe('Remove spec.affinity.nodeAffinity, or add matchExpressions to the term');
      return { because: 'Its required node affinity has only empty terms, and an empty term matches no node', next };
    }
    const hint = /control-plane|master/.test(wanted.join())
      ? '. A control-plane node also has a taint that the pod must tolerate'
      : '';
    return {
      because: `No node matches the required node affinity: ${listed(wanted)}`,
      next: safe(`Correct spec.affinity.nodeAffinity, or label a node${hint}`),
    };
  },
  cordoned: ({ names }: { names: readonly string[] }) => ({
    because: `${listed(names)} ${names.length === 1 ? 'is' : 'are'} cordoned`,
    next: inCluster('When the node may take pods again', `kubectl uncordon ${names[0]}`),
  }),
  noWorker: () => ({
    because:
      'The cluster has no worker, and the taint node-role.kubernetes.io/control-plane keeps the pod off the control plane',
    next: safe('Join a worker, or remove the taint: kubectl taint nodes --all node-role.kubernetes.io/control-plane-'),
  }),
  /** `names` is undefined if the pod may run on every node. */
  tainted: ({ names, taints }: { names: readonly string[] | undefined; taints: readonly Taint[] }) => ({
    because:
      names === undefined
        ? `Every node has a taint that the pod does not tolerate: ${taintsText(taints)}`
        : `The pod may run only on ${listed(names)}, and does not tolerate ${taintsText(taints)} there`,
    next: safe('Add a toleration to the pod, or remove the taint: kubectl taint node NAME KEY-'),
  }),
  spreadLabelMissing: ({ names, topologyKey }: { names: readonly string[]; topologyKey: string }) => ({
    because: `Its topologySpreadConstraints require the label ${topologyKey}, which is missing on ${listed(names)}`,
    next: safe('Correct topologyKey, label the nodes, or set whenUnsatisfiable: ScheduleAnyway'),
  }),
  skewExceeded: ({
    names,
    topologyKey,
    maxSkew,
  }: {
    names: readonly string[];
    topologyKey: string;
    maxSkew: number;
  }) => ({
    because: `One more pod on ${names[0]} would exceed its maxSkew of ${maxSkew} over ${topologyKey}`,
    next: safe('Raise maxSkew, or set whenUnsatisfiable: ScheduleAnyway'),
  }),
  ownAntiAffinity: (conflict: Conflict & { term: PodAffinityTerm }) => ({
    because: `Its anti-affinity rules out ${listed(conflict.names)}: it ${separationText(conflict.term)}, such as ${blockerName(conflict)}`,
    next: safe(
      conflict.isReplica
        ? `Lower replicas, make the anti-affinity preferred, or add a ${domainText(conflict.term)}. ${FOR_UPDATES}`
        : 'Narrow the labelSelector of the anti-affinity, or make it preferred',
    ),
  }),
  otherAntiAffinity: (conflict: Conflict & { term: PodAffinityTerm }) => ({
    because: `The anti-affinity of pod ${blockerName(conflict)} rules out ${conflict.names[0]}: that pod ${separationText(conflict.term)}`,
    next: safe(`Change the anti-affinity of pod ${blockerName(conflict)}, or add a ${domainText(conflict.term)}`),
  }),
  podAffinity({ terms }: { terms: readonly PodAffinityTerm[] }) {
    const selectors = listed(terms.map(({ labelSelector }) => selectorText(labelSelector ?? {})));
    if (terms.length > 1) {
      return {
        because: `Its affinity has terms for ${selectors}, and the scheduler counts only a pod that matches all of them at once`,
        next: safe(
          'Give one pod all these labels, or keep one term in spec.affinity.podAffinity required and make the others preferred',
        ),
      };
    }
    return {
      because: `Its affinity requires a pod with ${selectors} in the same ${terms[0]?.topologyKey}`,
      next: safe('Start that pod, or correct labels, namespaces and topologyKey in spec.affinity.podAffinity'),
    };
  },
  claimTaken: ({ claim, blocker }: { claim: string; blocker: Pod }) => ({
    because: `Pod ${blocker.metadata.name} uses the claim ${claim}, and ReadWriteOncePod allows one pod in the whole cluster`,
    next: safe(`Wait until pod ${blocker.metadata.name} has ended, or give each pod a claim of its own`),
  }),
  hostPortTaken: (conflict: Conflict & { port: number }) => ({
    because: `The pod needs port ${conflict.port} of its node, and pod ${blockerName(conflict)} already uses that port on ${conflict.names[0]}`,
    next: safe(
      `Remove hostPort or hostNetwork and use a Service${conflict.isReplica ? `, or run fewer pods. ${FOR_UPDATES}` : ''}`,
    ),
  }),
  tiedByVolume: ({ names }: { names: readonly string[] }) => ({ because: `Its volume ties it to ${listed(names)}` }),
  volumeElsewhere: ({ volume }: { volume: PersistentVolume }) => ({
    because: `Its volume ${volume.metadata.name} needs a node with ${volumeNodesText(volume)}, which leaves no node where the pod may run`,
    next: inCluster(
      'Compare the nodeAffinity of the volume with the pod and the nodes',
      `kubectl describe pv ${volume.metadata.name}`,
    ),
  }),
  volumeOnNoNode: ({ volume }: { volume: PersistentVolume }) => ({
    because: `No node matches the node affinity of the free PersistentVolume ${volume.metadata.name}: ${volumeNodesText(volume)}`,
    next: safe(
      'Create a volume whose nodeAffinity matches the node with the data. To see the labels',
      'kubectl get nodes --show-labels',
    ),
  }),
  noFreeVolume: () => ({
    because: 'No free PersistentVolume fits its claim on a node where the pod may run',
    next: safe('Create a volume that fits, or use a class with a provisioner'),
  }),
});

function requirementsOf(terms: readonly NodeSelectorTerm[]): string[] {
  return terms.flatMap(({ matchExpressions = [], matchFields = [] }) =>
    [...matchExpressions, ...matchFields].map(({ key, operator, values = [] }) =>
      `${key} ${operator} ${values.join(',')}`.trim(),
    ),
  );
}

function volumeNodesText({ spec }: PersistentVolume): string {
  return listed(requirementsOf(spec.nodeAffinity?.required?.nodeSelectorTerms ?? []));
}

function separationText(term: PodAffinityTerm): string {
  return `must not share a ${domainText(term)} with a pod that has ${selectorText(term.labelSelector ?? {}) || 'any labels'}`;
}

function domainText({ topologyKey }: PodAffinityTerm): string {
  return topologyKey === 'kubernetes.io/hostname' ? 'node' : topologyKey.slice(topologyKey.lastIndexOf('/') + 1);
}

function blockerName({ pod, blocker }: Conflict): string {
  return blocker.metadata.namespace === pod.metadata.namespace ? blocker.metadata.name : keyOf(blocker);
}

export type RoomRepair = { readonly workload: KubeObject } & (
  | {
      readonly type: 'lower-requests' | 'correct-unit';
      readonly container: string;
      readonly amounts: MilliResources;
      readonly stuck: readonly Pod[];
    }
  | { readonly type: 'stop-first' }
);

export const roomCauses = defineCauses({
  /** `node` has the most room among those that lack it. `largest` is what the largest node offers when it is empty. */
  noRoom(evidence: {
    resource: string;
    requested: number;
    free: number;
    node: string;
    largest: number;
    repair: RoomRepair | undefined;
  }) {
    const { resource, requested, free, node, largest, repair } = evidence;
    if (largest === 0 && isExtendedResource(resource)) {
      const next = safe(`Install a device plugin or DRA driver that offers ${resource}, or remove the request`);
      return { because: `The pod requests ${resource}, and no node has any`, next };
    }
    const isTooLarge = requested > largest;
    const left = free > 0 ? `only ${spellMilli(resource, free)}` : 'none';
    const room = isTooLarge ? `the largest node has ${spellMilli(resource, largest)}` : `${node} has ${left} left`;
    const inWords = safe(`Lower the pod's request for ${resource}, or add a ${isTooLarge ? 'larger node' : 'node'}`);
    return {
      because: `The pod requests ${spellMilli(resource, requested)} ${resource}, and ${room}`,
      steps: isTooLarge
        ? []
        : ['The scheduler adds up the requests of the pods on a node, however little they really use'],
      // The amounts fit the simulated nodes, so a report about files leaves them out.
      next: repair === undefined ? inWords : { ...adviceFor(repair), forFiles: inWords.text },
    };
  },
});

function adviceFor(repair: RoomRepair): Advice {
  const { workload } = repair;
  if (repair.type === 'stop-first') return stopFirst(workload);
  const { container, stuck } = repair;
  const amounts = Object.entries(repair.amounts);
  const isUnit = repair.type === 'correct-unit';
  const total = listed(
    amounts.map(([resource, milli]) => (isUnit ? spellMilli(resource, milli) : amountText(resource, milli))),
  );
  const text = isUnit
    ? `A number without a unit means whole CPUs. Request ${total} for container ${container}`
    : `Request at most ${total} for container ${container}`;
  if (workload.kind === 'Pod') return safe(text);
  const target = remedyTarget(`${workload.kind.toLowerCase()}s`, workload.metadata);
  const requests = Object.fromEntries(amounts.map(([resource, milli]) => [resource, spellMilli(resource, milli)]));
  const deletions = stuck.map(({ metadata }) => ({ do: 'delete', target: remedyTarget('pods', metadata) }) as const);
  const edit = remedy(`Request ${total}`, { do: 'set-requests', target, container, requests }, ...deletions);
  const purpose = isUnit ? '' : ', so that every pod has room during the rollout';
  return { ...safe(text + purpose, edit.steps.map(stepCommand).join(' && ')), remedy: edit };
}

function amountText(resource: string, milli: number): string {
  return resource === 'cpu' ? counted(milli / 1000, 'CPU') : `${spellMilli(resource, milli)} of ${resource}`;
}
