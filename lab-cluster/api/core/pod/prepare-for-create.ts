// Prepares a new pod for storage: sets its status, and completes selectors with the pod's labels.
// Models pkg/registry/core/pod/strategy.go PrepareForCreate.
import { beginGeneration } from '../../shared/object/generation-and-status.ts';
import type { Condition } from '../../shared/object/object.ts';
import { type Editable, writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { LabelSelector, LabelSelectorRequirement } from '../../shared/selectors/label-selector.ts';
import { applyAppArmorAnnotations } from './app-armor-annotations.ts';
import { withPodResources } from './pod-level/defaults.ts';
import { qosClassOf } from './pod-resources.ts';
import type { PodAffinity, PodAffinityTerm } from './spec/affinity.ts';
import type { Pod } from './types.ts';

type Labels = Readonly<Record<string, string>>;

/** Changes `pod`, so callers must pass their own copy. */
export function preparePod(pod: Editable<Pod>, release: Release): void {
  beginGeneration(pod);
  pod.spec = withPodResources(pod.spec, release);
  pod.status = { phase: 'Pending', qosClass: qosClassOf(pod.spec, release), ...conditionsOf(pod) };
  completeAffinity(pod);
  for (const { labelSelector, matchLabelKeys } of pod.spec.topologySpreadConstraints ?? [])
    complete(labelSelector, matchLabelKeys, 'In', pod.metadata.labels);
  applyAppArmorAnnotations(pod);
}

function conditionsOf({ metadata, spec }: Pod): { readonly conditions?: readonly Condition[] } {
  if ((spec.schedulingGates ?? []).length === 0) return {};
  const gated = {
    type: 'PodScheduled',
    status: 'False',
    lastProbeTime: null,
    lastTransitionTime: metadata.creationTimestamp ?? '',
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
  };
  return { conditions: [gated as Condition] };
}

function completeAffinity({ metadata, spec: { affinity } }: Pod): void {
  if (affinity === undefined) return;
  for (const term of [...termsOf(affinity.podAffinity), ...termsOf(affinity.podAntiAffinity)]) {
    complete(term.labelSelector, term.matchLabelKeys, 'In', metadata.labels);
    complete(term.labelSelector, term.mismatchLabelKeys, 'NotIn', metadata.labels);
  }
}

function termsOf(affinity: PodAffinity | undefined): readonly PodAffinityTerm[] {
  const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return [
    ...preferred.map(({ podAffinityTerm = { topologyKey: '' } }) => podAffinityTerm),
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
  ];
}

/** An absent selector matches no pods and stays absent. */
function complete(
  selector: LabelSelector | undefined,
  keys: readonly string[] | undefined,
  operator: LabelSelectorRequirement['operator'],
  labels: Labels = {},
): void {
  if (selector === undefined || keys === undefined) return;
  for (const key of keys) {
    const value = labels[key];
    if (value === undefined) continue;
    const draft = writable(selector);
    draft.matchExpressions = [...(draft.matchExpressions ?? []), { key, operator, values: [value] }];
  }
}
