// Decides whether a change may help a pod that its affinity, or the anti-affinity of other pods, kept from all nodes.
// Models isSchedulableAfterPodChange and isSchedulableAfterNodeChange of
// pkg/scheduler/framework/plugins/interpodaffinity.
import type { PodAffinityTerm } from '../../../api/core/pod/spec/affinity.ts';
import { groupOfTerm, isInGroup } from '../../../api/core/pod/placement.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ChangeDetail } from '../framework.ts';

export function mayHelpAffinity(waiting: Pod, { node, pod }: ChangeDetail): boolean {
  const { podAffinity, podAntiAffinity } = waiting.spec.affinity ?? {};
  const near = podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const far = podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  if (pod === undefined) {
    // A node in another domain may be near the right pods, or away from the wrong ones.
    const isNew = ({ topologyKey }: PodAffinityTerm): boolean => {
      const value = node?.after?.metadata.labels?.[topologyKey];
      return value !== undefined && value !== node?.before?.metadata.labels?.[topologyKey];
    };
    return node?.before === undefined || [...near, ...far].some(isNew) || (near.length === 0 && far.length === 0);
  }
  const { before, after } = pod;
  if (near.length > 0 && matchesAll(waiting, near, after) && !matchesAll(waiting, near, before)) return true;
  // Without any matching pod, the waiting pod may be the first of its group.
  if (near.length > 0 && after === undefined && matchesAll(waiting, near, before)) return true;
  if (matchesAny(waiting, far, before) && !matchesAny(waiting, far, after)) return true;
  const theirs = before?.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return before !== undefined && after === undefined && matchesAny(before, theirs, waiting);
}

function matchesAll(owner: Pod, terms: readonly PodAffinityTerm[], other: Pod | undefined): boolean {
  return other !== undefined && terms.every((term) => matches(owner, term, other));
}

function matchesAny(owner: Pod, terms: readonly PodAffinityTerm[], other: Pod | undefined): boolean {
  return other !== undefined && terms.some((term) => matches(owner, term, other));
}

function matches({ metadata }: Pod, term: PodAffinityTerm, other: Pod): boolean {
  const { namespace = '', labels = {} } = other.metadata;
  // The labels of namespaces are not known here, so a term that selects by them counts for all.
  const group = groupOfTerm(
    term.namespaceSelector === undefined ? term : { ...term, namespaceSelector: {} },
    metadata.namespace ?? '',
  );
  return isInGroup(group, { namespace, labels });
}
