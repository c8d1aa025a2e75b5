// The conditions of a claim while its volume is resized or modified.
import type { PersistentVolumeClaimStatus } from './types.ts';

/**
 * For a merge patch that replaces the conditions of the operation. Unused belongs to another controller, so it stays.
 */
export function operationConditions(
  { conditions = [] }: PersistentVolumeClaimStatus,
  ...own: readonly object[]
): readonly object[] | null {
  const all = [...conditions.filter(({ type }) => type === 'Unused'), ...own];
  return all.length === 0 ? null : all;
}
