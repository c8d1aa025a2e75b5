// Matches pods with nodes and with other pods: taints and tolerations, node selectors, node affinity and pod affinity.
// Models component-helpers/scheduling/corev1 and staging/src/k8s.io/api/core/v1/toleration.go.
import type { Taint } from '../node/types.ts';
import type { NodeSelectorTerm, PodAffinityTerm } from './spec/affinity.ts';
import type { PodSpec, Toleration } from './spec/pod-spec.ts';
import type { LabelSelector } from '../../shared/selectors/label-selector.ts';
import { isEmptySelector, type Labels, matchesRequirements, matchesSelector } from '../../shared/selectors/selector.ts';

/** Models ToleratesTaint. */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  // An empty text matches every effect or key, like an absent one.
  if (toleration.effect && toleration.effect !== taint.effect) return false;
  if (toleration.key && toleration.key !== taint.key) return false;
  return toleration.operator === 'Exists' || (toleration.value ?? '') === (taint.value ?? '');
}

export function toleratesAny(tolerations: readonly Toleration[], taint: Taint): boolean {
  return tolerations.some((toleration) => tolerates(toleration, taint));
}

/** The fields of a node that selectors can match. A Node's metadata has them. */
interface NodeFacts {
  readonly name: string;
  readonly labels?: Labels;
}

/** Whether a pod's nodeSelector and required node affinity let it run on the node. Models GetRequiredNodeAffinity. */
export function mayRunOn({ nodeSelector, affinity }: Partial<PodSpec>, node: NodeFacts): boolean {
  for (const key in nodeSelector) if (node.labels?.[key] !== nodeSelector[key]) return false;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required === undefined || required.nodeSelectorTerms.some((term) => matchesNodeTerm(term, node));
}

/** An empty term matches nothing. */
export function matchesNodeTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  { name, labels }: NodeFacts,
): boolean {
  if (matchExpressions.length === 0 && matchFields.length === 0) return false;
  return matchesRequirements(matchExpressions, labels) && matchesRequirements(matchFields, { 'metadata.name': name });
}

/** The pods that a term of pod affinity or a spread constraint selects. */
export interface PodGroup {
  readonly selector: LabelSelector | undefined;
  /** Undefined for all namespaces. */
  readonly namespaces: ReadonlySet<string> | undefined;
}

/**
 * The pods that a term selects for a pod in `ownNamespace`. `labelsOfNamespaces` has the labels of each namespace, for
 * terms that select namespaces by label.
 */
export function groupOfTerm(
  { labelSelector, namespaces = [], namespaceSelector }: PodAffinityTerm,
  ownNamespace: string,
  labelsOfNamespaces: ReadonlyMap<string, Labels> = new Map(),
): PodGroup {
  if (namespaceSelector === undefined)
    return { selector: labelSelector, namespaces: new Set(namespaces.length > 0 ? namespaces : [ownNamespace]) };
  if (isEmptySelector(namespaceSelector)) return { selector: labelSelector, namespaces: undefined };
  const selected = new Set(namespaces);
  for (const [name, labels] of labelsOfNamespaces) if (matchesSelector(namespaceSelector, labels)) selected.add(name);
  return { selector: labelSelector, namespaces: selected };
}

export function isInGroup(
  { selector, namespaces }: PodGroup,
  pod: { readonly namespace: string; readonly labels: Labels },
): boolean {
  return (namespaces === undefined || namespaces.has(pod.namespace)) && matchesSelector(selector, pod.labels);
}
