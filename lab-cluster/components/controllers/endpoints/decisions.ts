// The decisions about the addresses behind a Service.
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { decisionType, defineDecision } from '../../../base/sim/decision.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { NOTHING_TO_DO } from '../../client/routine-decisions.ts';

export const endpointsUnmanaged = decisionType<string>('endpoints.no-selector', 'unchanged', (key) => ({
  saw: `service ${key} selects no pods`,
  decided: 'do not change its endpoints',
}));

export const endpointsSynced = defineDecision<{ key: string; ready: number; verb: 'create' | 'update' | undefined }>({
  name: 'endpoints.sync',
  outcome: ({ verb }) => (verb ? 'acted' : 'unchanged'),
  words: ({ key, ready, verb }) => ({
    saw: `${counted(ready, 'ready pod')} behind service ${key}`,
    decided: verb ? `${verb} its endpoints` : 'its endpoints are up to date',
    wrote: verb && `endpoints/${key}`,
  }),
});

export const endpointsDeleted = decisionType<string>('endpoints.delete', 'acted', (key) => ({
  saw: `service ${key} is gone`,
  decided: 'delete its endpoints',
  wrote: `deleted endpoints/${key}`,
}));

export const endpointsMirrored = decisionType<{ key: string; addresses: number }>(
  'mirroring.copy',
  'acted',
  ({ key, addresses }) => ({
    saw: `${counted(addresses, 'address')} in endpoints ${key}`,
    decided: 'copy them to EndpointSlices',
  }),
);

export const mirrorsDeleted = decisionType<{ key: string; slices: number }>(
  'mirroring.delete',
  'acted',
  ({ key, slices }) => ({
    saw: `endpoints ${key} need no copy`,
    decided: `delete ${counted(slices, 'slice')}`,
  }),
);

export const nothingSelected = decisionType<{ service: string; externalName: string | undefined }>(
  'endpointslice.no-selector',
  'unchanged',
  ({ service, externalName }) => ({
    did: `lists no pods for Service ${service}`,
    because: externalName ? `it is only a DNS alias for ${externalName}` : 'it has no selector',
    saw: externalName ? 'type: ExternalName' : 'no spec.selector',
    decided: NOTHING_TO_DO,
    note: externalName
      ? 'DNS answers with a CNAME record. The Service has no cluster IP and no proxy rules.'
      : 'You provide its addresses in an EndpointSlice.',
  }),
);

/**
 * What a pass of the EndpointSlice controller records. It counts the pods and doesn't list them, because a Service can
 * have thousands. `explain/request-flow/endpoint-change.ts` finds the addresses that came or left in the stored
 * versions.
 */
interface SliceSync {
  readonly key: string;
  readonly service: string;
  readonly selector: Labels;
  readonly endpoints: number;
  readonly slices: number;
  readonly created: number;
  readonly updated: number;
  readonly deleted: number;
}

export const slicesSynced = defineDecision<SliceSync>({
  name: 'endpointslice.sync',
  outcome: ({ created, updated, deleted }) => (created + updated + deleted > 0 ? 'acted' : 'unchanged'),
  words({ key, service, endpoints, slices, created, updated, deleted }) {
    const saw = `${counted(endpoints, 'endpoint')} behind service ${key}, ${counted(slices, 'slice')}`;
    const changes = Object.entries({ create: created, update: updated, delete: deleted }).filter(
      ([, count]) => count > 0,
    );
    if (changes.length === 0) return { saw, decided: 'its slices are up to date' };
    return {
      did: `listed ${counted(endpoints, 'pod')} behind Service ${service}`,
      saw,
      decided: listed(changes.map(([verb, count]) => `${verb} ${counted(count, 'slice')}`)),
      wrote: counted(created + updated + deleted, 'EndpointSlice'),
    };
  },
});
