// The identity of a StatefulSet's pods: names with ordinals, labels, host names and volumes. Pure functions.
// Models pkg/controller/statefulset/stateful_set_utils.go.
import type { ClaimTemplate, StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import { isPodAvailable, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Draft, KubeObject } from '../../../api/shared/object/object.ts';
import type { Now } from '../../../base/sim/sim.ts';
import { podFrom } from '../shared/pod-writes.ts';

export const REVISION_LABEL = 'controller-revision-hash';
const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index';

/** The number at the end of the pod's name. Undefined if it is not the name of one of the set's pods. */
export function ordinalOf(set: StatefulSet, pod: KubeObject): number | undefined {
  const [, parent, ordinal] = /^(.*)-(\d+)$/.exec(pod.metadata.name) ?? [];
  return parent === set.metadata.name ? Number(ordinal) : undefined;
}

export function firstOrdinal({ spec }: StatefulSet): number {
  return spec.ordinals?.start ?? 0;
}

export function replicasOf({ spec }: StatefulSet): number {
  return spec.replicas ?? 1;
}

export function isWanted(set: StatefulSet, ordinal: number): boolean {
  return ordinal >= firstOrdinal(set) && ordinal < firstOrdinal(set) + replicasOf(set);
}

export function podName(set: StatefulSet, ordinal: number): string {
  return `${set.metadata.name}-${ordinal}`;
}

export function claimName(set: StatefulSet, { metadata }: ClaimTemplate, ordinal: number): string {
  return `${metadata?.name ?? ''}-${podName(set, ordinal)}`;
}

/** A new pod from the template of one revision. */
export function podDraft(set: StatefulSet, template: PodTemplateSpec, revision: string, ordinal: number): Draft<Pod> {
  const name = podName(set, ordinal);
  const draft = podFrom(set, template);
  const { serviceName = '' } = set.spec;
  return {
    ...draft,
    metadata: {
      ...draft.metadata,
      name,
      labels: { ...identityLabels(draft.metadata.labels, name, ordinal), [REVISION_LABEL]: revision },
    },
    spec: {
      ...draft.spec,
      hostname: name,
      ...(serviceName === '' ? {} : { subdomain: serviceName }),
      ...volumesWith(set, draft.spec.volumes, ordinal),
    },
  };
}

/** The pod with the labels and volumes that it should have. Returns the same object if nothing is missing. */
export function withIdentity(set: StatefulSet, pod: Pod, ordinal: number): Pod {
  const { metadata, spec } = pod;
  const hasName = metadata.labels?.[POD_NAME_LABEL] === metadata.name;
  const hasVolumes = (set.spec.volumeClaimTemplates ?? []).every((claim) => {
    const volume = spec.volumes?.find(({ name }) => name === claim.metadata?.name);
    return volume?.persistentVolumeClaim?.claimName === claimName(set, claim, ordinal);
  });
  if (hasName && hasVolumes) return pod;
  return {
    ...pod,
    metadata: hasName ? metadata : { ...metadata, labels: identityLabels(metadata.labels, metadata.name, ordinal) },
    spec: hasVolumes ? spec : { ...spec, ...volumesWith(set, spec.volumes, ordinal) },
  };
}

type Labels = Readonly<Record<string, string>>;

function identityLabels(labels: Labels | undefined, name: string, ordinal: number): Labels {
  return { ...labels, [POD_NAME_LABEL]: name, [POD_INDEX_LABEL]: String(ordinal) };
}

/** The volumes of the pod's claims come first. They replace volumes of the same name. */
function volumesWith(
  set: StatefulSet,
  volumes: readonly Volume[] | undefined,
  ordinal: number,
): { readonly volumes?: readonly Volume[] } {
  const templates = set.spec.volumeClaimTemplates ?? [];
  if (templates.length === 0) return volumes === undefined ? {} : { volumes };
  const claimed = templates.map((claim): Volume => {
    return { name: claim.metadata?.name ?? '', persistentVolumeClaim: { claimName: claimName(set, claim, ordinal) } };
  });
  const others = (volumes ?? []).filter(({ name }) => !claimed.some((claim) => claim.name === name));
  return { volumes: [...claimed, ...others] };
}

export function isTerminating(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp !== undefined;
}

export function isRunningAndReady(pod: Pod): boolean {
  return pod.status.phase === 'Running' && isPodReady(pod);
}

/** Whether the pod counts as available, so that the next one can be created, updated or deleted. */
export function isAvailable({ spec }: StatefulSet, pod: Pod, now: Now): boolean {
  return isPodAvailable(pod, spec.minReadySeconds ?? 0, now);
}
