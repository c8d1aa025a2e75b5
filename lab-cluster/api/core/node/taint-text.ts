// Prints a taint as `kubectl taint` takes it.
import type { Taint } from './types.ts';

/** Without the prefix of the taints that Kubernetes itself sets. */
export function shortTaint({ key, value, effect }: Taint): string {
  return `${key.replace(/^node(?:-role)?\.kubernetes\.io\//, '')}${value ? `=${value}` : ''}:${effect}`;
}
