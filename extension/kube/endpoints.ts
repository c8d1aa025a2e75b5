// Reads from EndpointSlices whether a Service has a ready pod. Pure.
import type { KubeObject } from '../../lab-cluster/index.ts';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';

export const slicesPlural = 'endpointslices';

interface EndpointSlice extends KubeObject {
  readonly endpoints?:
    | readonly { readonly conditions?: { readonly ready?: boolean; readonly serving?: boolean } }[]
    | null;
}

/** The resources that the state of an object of this resource needs. */
export function withEndpoints(plural: string): readonly string[] {
  return plural === 'services' ? [plural, slicesPlural] : [plural];
}

export function serviceOf({ metadata: { namespace = '', labels } }: EndpointSlice): ObjectRef {
  return { plural: 'services', namespace, name: labels?.['kubernetes.io/service-name'] ?? '' };
}

/** A missing condition counts as true. With publishNotReadyAddresses, only `serving` follows the pod. */
export function hasReadyEndpoint({ endpoints }: EndpointSlice): boolean {
  return (endpoints ?? []).some(({ conditions }) => conditions?.ready !== false && conditions?.serving !== false);
}

/** The Service that may have gained its first ready pod with this change, or lost its last one. */
export function changedService(change: {
  readonly plural: string;
  readonly object: KubeObject;
  readonly previous?: KubeObject;
}): ObjectRef | undefined {
  const { plural, object, previous } = change;
  if (plural !== slicesPlural || (previous !== undefined && hasReadyEndpoint(previous) === hasReadyEndpoint(object)))
    return undefined;
  return serviceOf(object);
}
