// Rejects nodes that cannot give a pod the devices of its ResourceClaims. Prefers nodes with earlier entries of
// `firstAvailable`.
// Models pkg/scheduler/framework/plugins/dynamicresources.
import { type ExtendedClaim, extendedClaimOf } from '../../../api/resource/allocation/extended-resources.ts';
import { Occupancy } from '../../../api/resource/allocation/occupancy.ts';
import { searchDevices, type SearchResult, type Stock, wishesOf } from '../../../api/resource/allocation/search.ts';
import { isReachable } from '../../../api/resource/allocation/supply.ts';
import type { ResourceClaim } from '../../../api/resource/types.ts';
import { bindingState } from '../devices/allocation.ts';
import type { PodDevices } from '../devices/device-cache.ts';
import type { ActiveFilter } from '../filters.ts';
import { type CycleInput, definePlugin, type Prepared, type Refusal, scaleByHighest, SKIP } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';

interface DeviceState extends Stock {
  readonly input: CycleInput;
  readonly devices: PodDevices;
  readonly claims: readonly ResourceClaim[];
  /** The claims whose present devices have ruled out a node. */
  readonly unavailable: Set<ResourceClaim>;
}

const MAX_ALTERNATIVES = 8;
const GAVE_UP = 'timed out trying to allocate devices';

export const dynamicResources = definePlugin<DeviceState, DeviceState>({
  name: 'DynamicResources',
  weight: 2,
  retriedAfter: ['node-added', 'node-changed', 'devices-changed'],
  beforeFilter: prepareDevices,
  filter(state, node) {
    const { devices, claims, unavailable, input } = state;
    if (devices.leftover !== undefined) return unfit('cannot schedule extended resource claim');
    const { result } = searchOn(state, node);
    if (result.type === 'error') return failure(result.message);
    if (result.type === 'gave-up')
      return input.release?.has('DeviceTimeoutIsError') === true
        ? failure(`node ${node.name}: ${GAVE_UP}`)
        : unfit(GAVE_UP);
    if (result.type !== 'found')
      return unfit(result.type === 'none' ? 'cannot allocate all claims' : 'invalid resource pools were encountered');
    const elsewhere = claims.filter(
      (claim) =>
        !isReachable(claim.status.allocation ?? {}, node) || typeof bindingState(claim, devices.now) === 'string',
    );
    for (const claim of elsewhere) unavailable.add(claim);
    return elsewhere.length === 0 ? undefined : unfit('resourceclaim not available on the node');
  },
  beforeScore: (input) =>
    input.devices !== undefined && input.release?.has('DeviceAlternativesScored') === true
      ? prepareDevices(input)
      : SKIP,
  score(state, node) {
    if (!state.claims.some(({ spec }) => spec.devices.requests?.some(({ firstAvailable }) => firstAvailable))) return 0;
    const { result } = searchOn(state, node);
    const wishes = new Set(result.type === 'found' ? result.choices.map(({ wish }) => wish) : []);
    return [...wishes].reduce(
      (sum, { request, rank }) => (request.name === undefined ? sum : sum + MAX_ALTERNATIVES - rank),
      0,
    );
  },
  normalize: (scores) => scaleByHighest(scores, 'straight'),
});

function prepareDevices(input: CycleInput): Prepared<DeviceState> {
  const { devices, release } = input;
  if (devices === undefined) return SKIP;
  const { claims, classes } = devices;
  if (typeof claims === 'string') return { refusal: unfit(claims) };
  const classless = claims
    .filter(isUnallocated)
    .flatMap(wishesOf)
    .flat()
    .find(({ request }) => !classes.has(request.deviceClassName));
  if (classless !== undefined)
    return {
      refusal: unfit(`request ${classless.name}: device class ${classless.request.deviceClassName} does not exist`),
    };
  return {
    state: {
      input,
      release,
      devices,
      claims,
      classes,
      occupancy: new Occupancy(devices.allClaims),
      unavailable: new Set(),
    },
  };
}

function isUnallocated({ status }: ResourceClaim): boolean {
  return status.allocation === undefined;
}

/** The scheduler evicts no pods to free devices. */
function unfit(reason: string): Refusal {
  return { reasons: [reason], resolvable: false };
}

function failure(message: string): Refusal {
  return { ...unfit(message), isError: true };
}

/** An extended resource that the node itself has needs no claim. */
export function searchOn(
  state: DeviceState,
  node: NodeInfo,
): {
  readonly result: SearchResult;
  readonly claims: readonly ResourceClaim[];
  readonly extended: ExtendedClaim | undefined;
} {
  const { devices, input } = state;
  const lacking = new Map([...devices.extended].filter(([resource]) => !node.allocatableOthers[resource]));
  const extended = lacking.size === 0 ? undefined : extendedClaimOf(input.pod.pod, lacking);
  const claims = extended === undefined ? state.claims : [...state.claims, extended.claim];
  return {
    result: searchDevices(state, claims.filter(isUnallocated), devices.supply.offersFor(node)),
    claims,
    extended,
  };
}

/** Undefined if the plugin had no part in the decision. */
export function deviceStateIn(filters: readonly ActiveFilter[]): DeviceState | undefined {
  return filters.find(({ plugin }) => plugin.name === dynamicResources.name)?.state as DeviceState | undefined;
}

/**
 * If no node fits, a claim that no other pod uses gives up its devices. `words` go into the message. Models PostFilter.
 */
export function deviceRemedy(filters: readonly ActiveFilter[]): {
  readonly words: string;
  readonly deallocate?: ResourceClaim;
  readonly remove?: ResourceClaim;
} {
  const state = deviceStateIn(filters);
  if (state === undefined) return { words: 'no new claims to deallocate' };
  const deallocate = [...state.unavailable].find(({ status }) =>
    (status.reservedFor ?? []).every(({ uid }) => uid === state.input.pod.pod.metadata.uid),
  );
  if (deallocate !== undefined) return { words: 'deallocation of ResourceClaim completed', deallocate };
  const remove = state.devices.leftover;
  return remove === undefined
    ? { words: 'still not schedulable' }
    : { words: 'deletion of ResourceClaim completed', remove };
}
