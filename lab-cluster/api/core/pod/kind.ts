// Pod: containers that share an address and run together on one node. It is the smallest unit that Kubernetes runs.
import { defineKind, type Kind, type RowCondition } from '../../kind.ts';
import { warningsOfIp } from '../../shared/addresses/ip.ts';
import { ageColumn, column, nameColumn, NONE, wideColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { Editable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { warningsOfAppArmor } from './app-armor-annotations.ts';
import { setPodDefaults } from './defaults.ts';
import { withoutDisabledStatus } from './disabled-fields.ts';
import { withPodResources, withStoredResources } from './pod-level/defaults.ts';
import { preparePod } from './prepare-for-create.ts';
import { printedReadiness, printedRestarts, printedStatus } from './printed-status.ts';
import { replaceSpec, resizedSpec, withEphemeral } from './subresource-changes.ts';
import { warningsOfName } from './template/warnings.ts';
import type { Pod, PodStatus } from './types.ts';
import { validatePod } from './validate/pod.ts';
import { validateEphemeralUpdate, validateResize } from './validate/resize.ts';
import { validatePodStatus } from './validate/status.ts';
import { validatePodUpdate } from './validate/update.ts';
import { warningsOfPod } from './warnings/pod-warnings.ts';

const DEFAULT_GRACE_SECONDS = 30;

const SUCCEEDED: RowCondition = {
  type: 'Completed',
  status: 'True',
  reason: 'Succeeded',
  message: 'The pod has completed successfully.',
};
const FAILED: RowCondition = { type: 'Completed', status: 'True', reason: 'Failed', message: 'The pod failed.' };

export const pods: Kind<Pod> = defineKind<Pod>({
  group: '',
  version: 'v1',
  kind: 'Pod',
  plural: 'pods',
  singular: 'pod',
  shortNames: ['po'],
  categories: ['all'],
  namespaced: true,
  showsDeleted: true,
  subresources: [
    'attach',
    'binding',
    'ephemeralcontainers',
    'eviction',
    'exec',
    'log',
    'portforward',
    'proxy',
    'resize',
    'status',
  ],
  assignForCheck: (pod) => {
    const { spec }: { spec?: { serviceAccountName?: string } } = pod;
    if (spec !== undefined) spec.serviceAccountName ||= 'default';
  },
  setDefaults: setPodDefaults,
  defaultsOnlySpec: true,
  prepareForCreate: preparePod,
  prepareForUpdate: (next, previous, release) => {
    next.spec = withStoredResources(next.spec, previous.spec, release);
    next.status = previous.status;
    next.metadata = { ...next.metadata, generation: generationAfter(next, previous) };
  },
  prepareForStatusUpdate: prepareStatus,
  validate: validatePod,
  validateUpdate: validatePodUpdate,
  validateStatusUpdate: validatePodStatus,
  subresourceRules: {
    ephemeralcontainers: {
      prepare: (next, previous) => replaceSpec(next, previous, withEphemeral(next.spec, previous.spec)),
      validate: validateEphemeralUpdate,
    },
    resize: {
      prepare: (next, previous, _, release) => {
        const spec = withStoredResources(resizedSpec(next.spec, previous.spec, release), previous.spec, release);
        replaceSpec(next, previous, withPodResources(spec, release));
      },
      validate: validateResize,
    },
  },
  arrivalWarnings: warningsOfAppArmor,
  warnings: warningsOfNewPod,
  statusWarnings: warningsOfPodStatus,
  columns: [
    nameColumn,
    column('Ready', 'Ready containers, of all containers.', printedReadiness),
    column('Status', 'The state of the pod and its containers, or why they do not run.', (pod, _, release) =>
      printedStatus(pod, release),
    ),
    column('Restarts', 'How often containers were restarted, and when the last time.', printedRestarts),
    ageColumn,
    wideColumn(
      'IP',
      'Address of the pod, reachable from every node and pod.',
      (pod) => pod.status.podIP || pod.status.podIPs?.[0]?.ip || NONE,
    ),
    wideColumn('Node', 'The node on which the pod runs.', (pod) => pod.spec.nodeName || NONE),
    wideColumn(
      'Nominated Node',
      'The node where the pod can run once pods with a lower priority are evicted.',
      (pod) => pod.status.nominatedNodeName || NONE,
    ),
    wideColumn('Readiness Gates', 'Extra conditions that must hold before the pod is ready.', printedGates),
  ],
  rowConditions: ({ status: { phase } }) => (phase === 'Succeeded' ? [SUCCEEDED] : phase === 'Failed' ? [FAILED] : []),
  // Every kubelet watches the pods of its node, so this index makes watches fast.
  index: { field: 'spec.nodeName', value: (pod) => pod.spec.nodeName ?? '' },
  selectableFields: (pod) => ({
    'spec.nodeName': pod.spec.nodeName ?? '',
    // The old name of `spec.nodeName`.
    'spec.host': pod.spec.nodeName ?? '',
    'spec.restartPolicy': pod.spec.restartPolicy ?? '',
    'spec.schedulerName': pod.spec.schedulerName ?? '',
    'spec.serviceAccountName': pod.spec.serviceAccountName ?? '',
    'spec.hostNetwork': String(pod.spec.hostNetwork ?? false),
    'status.phase': pod.status.phase ?? '',
    'status.podIP': pod.status.podIP ?? '',
    // Upstream accepts this name in selectors, but the field never has a value.
    'status.podIPs': '',
    'status.nominatedNodeName': pod.status.nominatedNodeName ?? '',
  }),
  deletionGraceSeconds: graceSeconds,
});

/** Models pkg/registry/core/pod/strategy.go CheckGracefulDelete. */
function graceSeconds(pod: Pod, asked: number | undefined): number {
  const { phase } = pod.status;
  if (pod.spec.nodeName === undefined || pod.spec.nodeName === '' || phase === 'Failed' || phase === 'Succeeded')
    return 0;
  const seconds = asked ?? pod.spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS;
  return seconds < 0 ? 1 : seconds;
}

/**
 * An update of the status must not change the spec, the deletion time or the owners. Fields that old kubelets do not
 * know keep their values.
 */
function prepareStatus(next: Editable<Pod>, previous: Pod, _now: string, release: Release): void {
  next.spec = previous.spec;
  const { ownerReferences, deletionTimestamp } = previous.metadata;
  if (next.metadata.ownerReferences !== ownerReferences || next.metadata.deletionTimestamp !== deletionTimestamp) {
    const { ownerReferences: _owners, deletionTimestamp: _end, ...metadata } = next.metadata;
    const kept = deletionTimestamp === undefined ? metadata : { ...metadata, deletionTimestamp };
    next.metadata = ownerReferences === undefined ? kept : { ...kept, ownerReferences };
  }
  const { qosClass, observedGeneration } = previous.status;
  if (next.status.qosClass === undefined && qosClass !== undefined) next.status = { ...next.status, qosClass };
  if (!next.status.observedGeneration && observedGeneration !== undefined)
    next.status = { ...next.status, observedGeneration };
  const conditions = keepObservedGenerations(next.status.conditions, previous.status.conditions);
  if (conditions !== next.status.conditions)
    next.status = { ...next.status, ...(conditions === undefined ? {} : { conditions }) };
  if (release.has('PodStatusKeepsClaims'))
    for (const field of ['resourceClaimStatuses', 'extendedResourceClaimStatus'] as const)
      if (next.status[field] === undefined && previous.status[field] !== undefined)
        next.status = { ...next.status, [field]: previous.status[field] };
  next.status = withoutDisabledStatus(next.status, previous.status, release);
}

type Conditions = PodStatus['conditions'];

/**
 * A condition without `observedGeneration` keeps the stored value. If several conditions have the same type, they are
 * matched in order.
 */
function keepObservedGenerations(next: Conditions, previous: Conditions): Conditions {
  if (next === previous || next === undefined || previous === undefined) return next;
  if (next.every(({ observedGeneration }) => observedGeneration)) return next;
  const known = new Map<string, (number | undefined)[]>();
  for (const { type, observedGeneration } of previous)
    known.set(type, [...(known.get(type) ?? []), observedGeneration]);
  let changed = false;
  const remembering = next.map((condition) => {
    const observedGeneration = known.get(condition.type)?.shift();
    if (!observedGeneration || condition.observedGeneration) return condition;
    changed = true;
    return { ...condition, observedGeneration };
  });
  return changed ? remembering : next;
}

function generationAfter(next: Pod, previous: Pod): number {
  const generation = previous.metadata.generation ?? 0;
  return deepEqual(next.spec, previous.spec) ? generation : generation + 1;
}

function printedGates(pod: Pod): string {
  const gates = pod.spec.readinessGates ?? [];
  if (gates.length === 0) return NONE;
  const met = gates.filter((gate) =>
    pod.status.conditions?.some((condition) => condition.type === gate.conditionType && condition.status === 'True'),
  );
  return `${met.length}/${gates.length}`;
}

/** Kubelets update pods often and users seldom, so only new pods get warnings. */
function warningsOfNewPod(pod: Pod, previous?: Pod): readonly string[] {
  if (previous !== undefined) return [];
  return [...warningsOfName(pod, "the Pod's hostname"), ...warningsOfPod('', pod)];
}

function warningsOfPodStatus({ status }: Pod): readonly string[] {
  const { podIPs = [], hostIPs = [] } = status;
  return [
    ...podIPs.flatMap(({ ip }, index) => warningsOfIp(`status.podIPs[${index}].ip`, ip)),
    ...hostIPs.flatMap(({ ip }, index) => warningsOfIp(`status.hostIPs[${index}].ip`, ip)),
  ];
}
