// Tells whether the cluster has lost a workload that a folder's result speaks of.
import type { ResultState } from '../../../webview/protocol.ts';
import type { LiveStore } from '../../kube/live-store.ts';
import { keyText } from '../../kube/owners.ts';

/** The kinds that are meant to stay. A Job or a pod may be cleaned up when it has finished. */
export const RUNNING_PLURALS: ReadonlyMap<string, string> = new Map([
  ['Deployment', 'deployments'],
  ['StatefulSet', 'statefulsets'],
  ['DaemonSet', 'daemonsets'],
]);

export function isDeleted(state: ResultState, store: LiveStore): boolean {
  if (state.type !== 'done' || state.result.outcome === 'failed') return false;
  return state.result.workloads.names.some(({ kind, namespace = 'default', name }) => {
    const plural = RUNNING_PLURALS.get(kind);
    return (
      plural !== undefined && store.isListed(plural) && store.get(plural, keyText({ namespace, name })) === undefined
    );
  });
}
