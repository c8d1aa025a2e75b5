// Checks that an endpoint is ready only if its pod has been ready at that address. The controller may lag behind a pod
// that stops being ready, so convergence.ts checks that direction at the end of the run.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { CheckerFactory, World } from './checker.ts';

export const readyEndpoints: CheckerFactory = () => {
  /** `uid address` of each pod that has been ready. */
  const wereReady = new Set<string>();
  return {
    name: 'only ready pods are ready endpoints',
    onChange({ object, plural, next }, world) {
      if (next === undefined) return [];
      if (plural === 'pods' && isPodReady(next as Pod))
        wereReady.add(`${next.metadata.uid} ${(next as Pod).status.podIP}`);
      if (plural !== 'endpointslices' || publishesUnready(next as EndpointSlice, world)) return [];
      return ((next as EndpointSlice).endpoints ?? [])
        .filter(({ conditions, targetRef }) => conditions?.ready === true && targetRef?.kind === 'Pod')
        .filter(({ addresses, targetRef }) => !wereReady.has(`${targetRef?.uid} ${addresses[0]}`))
        .map(({ addresses, targetRef }) => `${object}: ${targetRef?.name} was never ready at ${addresses[0]}`);
    },
  };
};

function publishesUnready({ metadata }: EndpointSlice, world: World): boolean {
  const key = `services/${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`;
  return (world.objects.get('services')?.get(key) as Service | undefined)?.spec.publishNotReadyAddresses === true;
}
