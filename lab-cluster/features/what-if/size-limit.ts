// The sizes above which a What if is refused, because its copies would take minutes and a great deal of memory.
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';

const MAX_RUNNING_PODS = 300;
const MAX_STORED_PODS = 3_000;
const ADVICE = 'Try it in a cluster that has only this application.';

export function podCountOf({ parts }: Cluster): number {
  return parts.store.listAt<Pod>('pods').filter((pod) => !isPodTerminal(pod)).length;
}

/** Returns a sentence if a copy cannot hold that many pods. */
export function tooManyToStore(pods: number): string | undefined {
  if (pods <= MAX_STORED_PODS) return undefined;
  return `Your cluster has ${pods} pods, and What if can copy at most ${MAX_STORED_PODS}. ${ADVICE}`;
}

/** Returns a sentence if a copy cannot run that many pods. */
export function tooManyToRun(pods: number): string | undefined {
  if (pods <= MAX_RUNNING_PODS) return undefined;
  return `Each copy would have to run ${pods} pods, and What if runs at most ${MAX_RUNNING_PODS}. ${ADVICE}`;
}
