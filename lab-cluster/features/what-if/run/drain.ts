// Repeats a drain. Its requests name the pods of one node, and a copy may have other pods there.
// Simplified: the copy evicts the pods of all controllers except DaemonSets, whatever flags the drain had.
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { splitActionMark } from '../../../api/shared/requests/action-mark.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Cluster, Input } from '../../../cluster/cluster-types.ts';

export const DRAIN_RETRY_US = 5_000_000;

/** The node, if the input evicts a pod from a cordoned one, or begins the drain of one that has nothing to evict. */
export function drainedNode(cluster: Cluster, input: Input): string | undefined {
  if (input.type !== 'api' || input.request.method === 'GET') return undefined;
  const { request, mark } = splitActionMark(input.request);
  if (request.query?.['dryRun'] !== undefined || valueAt(request.body, ['deleteOptions', 'dryRun']) !== undefined)
    return undefined;
  const cordoned = /^\/api\/v1\/nodes\/([^/]+)$/.exec(request.path)?.[1];
  if (cordoned !== undefined)
    return mark?.command === 'kubectl drain' && evictionsFrom(cluster, cordoned).length === 0 ? cordoned : undefined;
  const [, namespace, name] = /^\/api\/v1\/namespaces\/([^/]+)\/pods\/([^/]+)\/eviction$/.exec(request.path) ?? [];
  const pod = name === undefined ? undefined : (cluster.objectAt(`pods/${namespace}/${name}`) as Pod | undefined);
  return pod !== undefined && isDrained(pod) && isCordoned(cluster, pod.spec.nodeName ?? '')
    ? pod.spec.nodeName
    : undefined;
}

export function isCordoned(cluster: Cluster, node: string): boolean {
  return valueAt(cluster.objectAt(`nodes/${node}`), ['spec', 'unschedulable']) === true;
}

export function evictionsFrom({ parts: { store } }: Cluster, node: string): readonly Input[] {
  return store
    .listAt<Pod>('pods')
    .filter((pod) => pod.spec.nodeName === node && pod.metadata.deletionTimestamp === undefined && isDrained(pod))
    .map(({ metadata: { name, namespace } }): Input => {
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
      return {
        type: 'api',
        request: { method: 'POST', path: `/api/v1/namespaces/${namespace}/pods/${name}/eviction`, body },
      };
    });
}

function isDrained(pod: Pod): boolean {
  return ![undefined, 'DaemonSet', 'Node'].includes(controllerOf(pod)?.kind);
}
