// Compares two lists of taints. A taint is identified by its key and effect.
import type { Taint } from './types.ts';

export function taintsBeyond(taints: readonly Taint[] = [], others: readonly Taint[] = []): readonly Taint[] {
  return taints.filter(({ key, effect }) => !others.some((other) => other.key === key && other.effect === effect));
}
