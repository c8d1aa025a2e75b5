// Names a container, and finds the pod for an object: the pod itself, or one of a workload or Service. Ready pods come
// first.
import { type ObjectList, selectorText } from '../../lab-cluster/index.ts';
import { isFailure, type KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { collectionPath, type ObjectRef, objectPath } from '../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from '../kube/resources.ts';
import type { LabelSelector, Pod, Service } from '../kube/shapes.ts';

export interface ContainerRef {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

export function subresourcePath(
  { namespace, pod }: Omit<ContainerRef, 'container'>,
  subresource: 'exec' | 'log' | 'portforward',
): string {
  return `/api/v1/namespaces/${namespace}/pods/${pod}/${subresource}`;
}

/** Resolves to the object. Rejects with the words of kubectl if the API server has none. */
export async function readObject<T>(api: KubeApi, { plural, namespace, name }: ObjectRef): Promise<T> {
  const resource = resourceByPlural(plural);
  if (resource === undefined) throw new Error(`the server doesn't have a resource type "${plural}"`);
  const response = await api.request({ method: 'GET', path: objectPath(resource, namespace, name) });
  if (isFailure(response)) throw new Error(refusal(response.body));
  return response.body as T;
}

export async function podOf(api: KubeApi, ref: ObjectRef): Promise<Pod> {
  const [best] = await podsBehind(api, ref);
  if (best === undefined) throw new Error(`${resourceByPlural(ref.plural)?.kind} "${ref.name}" has no pods`);
  return best;
}

export async function podsBehind(api: KubeApi, ref: ObjectRef): Promise<readonly Pod[]> {
  if (ref.plural === 'pods') return [await readObject<Pod>(api, ref)];
  const resource = resourceByPlural('pods');
  const labelSelector = await podSelector(api, ref);
  if (resource === undefined) throw new Error('the server has no pods');
  const response = await api.request({
    method: 'GET',
    path: collectionPath(resource, ref.namespace),
    query: { labelSelector },
  });
  if (isFailure(response)) throw new Error(refusal(response.body));
  const pods = (response.body as ObjectList<Pod>).items;
  return pods.toSorted((a, b) => rankOf(a) - rankOf(b));
}

export async function podSelector(api: KubeApi, ref: ObjectRef): Promise<string> {
  return selectorOf(ref, await readObject<Selecting>(api, ref));
}

/** A workload has a label selector, a Service a map of labels. */
type Selecting = { readonly spec?: { readonly selector?: LabelSelector } } | Service;

function selectorOf({ plural, name }: ObjectRef, { spec }: Selecting): string {
  const selector =
    plural === 'services'
      ? { matchLabels: (spec as Service['spec'])?.selector ?? {} }
      : (spec?.selector as LabelSelector);
  // An empty selector would find every pod.
  if (Object.keys(selector.matchLabels ?? {}).length + (selector.matchExpressions?.length ?? 0) > 0)
    return selectorText(selector);
  throw new Error(
    plural === 'services'
      ? `invalid service '${name}': Service is defined without a selector`
      : `"${name}" selects no pods`,
  );
}

function rankOf({ metadata, status }: Pod): number {
  if (metadata.deletionTimestamp !== undefined || status?.phase !== 'Running') return 2;
  return status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true ? 0 : 1;
}

/** For the name of a terminal. */
export function containerTitle({ pod, container }: ContainerRef): string {
  return pod === container ? pod : `${pod} (${container})`;
}
