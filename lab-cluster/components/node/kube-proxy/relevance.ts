// Decides whether a new version of an object can change any rule. Most cannot: changes of annotations or conditions.
// Models pkg/proxy/servicechangetracker.go and endpointschangetracker.go, which drop changes without effect.
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';

/** Results by newer version. Every node compares the same two objects, so one comparison is enough. */
const results = new WeakMap<object, { readonly previous: object; readonly matters: boolean }>();

function remember<T extends object>(next: T, previous: T, differs: () => boolean): boolean {
  const known = results.get(next);
  if (known?.previous === previous) return known.matters;
  const matters = differs();
  results.set(next, { previous, matters });
  return matters;
}

export function serviceMatters(next: Service, previous: Service): boolean {
  return remember(
    next,
    previous,
    () =>
      !deepEqual(next.spec, previous.spec) ||
      !deepEqual(next.status.loadBalancer, previous.status.loadBalancer) ||
      !deepEqual(next.metadata.labels, previous.metadata.labels),
  );
}

export function sliceMatters(next: EndpointSlice, previous: EndpointSlice): boolean {
  return remember(
    next,
    previous,
    () =>
      !deepEqual(next.endpoints, previous.endpoints) ||
      !deepEqual(next.ports, previous.ports) ||
      !deepEqual(next.metadata.labels, previous.metadata.labels),
  );
}
