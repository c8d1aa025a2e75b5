// Says which pods a PodDisruptionBudget protects.
import type { Pod } from '../../core/pod/types.ts';
import { matchesSelector } from '../../shared/selectors/selector.ts';
import type { PodDisruptionBudget } from './kind.ts';

/** A null selector matches no pods, and an empty one all pods of the namespace. */
export function coversPod({ spec: { selector } }: PodDisruptionBudget, { metadata }: Pod): boolean {
  return selector !== undefined && matchesSelector(selector, metadata.labels);
}
