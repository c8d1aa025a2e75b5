// Writes the chosen devices as the allocation of a claim, and reads whether their drivers have made them ready.
// Models dynamic-resource-allocation/structured/internal/incubating, and isClaimReadyForBinding of the plugin
// DynamicResources.
import type { NodeSelector } from '../../../api/core/pod/spec/affinity.ts';
import { shareOf } from '../../../api/resource/allocation/occupancy.ts';
import { type Choice, namesRequest, type Stock } from '../../../api/resource/allocation/search.ts';
import {
  type AllocatedDevice,
  allocatedDevices,
  type Allocation,
  type DeviceConfiguration,
  type ResourceClaim,
  shareKey,
} from '../../../api/resource/types.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { Sim } from '../../../base/sim/sim.ts';

const BINDING_TIMEOUT_MS = 600_000;

export function allocationOf(
  sim: Sim,
  claim: ResourceClaim,
  choices: readonly Choice[],
  classes: Stock['classes'],
  nodeName: string,
): Allocation {
  const release = releaseOf(sim);
  const nodeSelector = reachOf(choices, nodeName);
  return {
    devices: {
      results: choices.map((choice) => resultOf(sim, choice)),
      config: configOf(claim, choices, classes, release),
    },
    ...(nodeSelector && { nodeSelector }),
    ...(release.has('DRADeviceBindingConditions') && { allocationTimestamp: sim.clock.timestamp }),
  };
}

function resultOf({ rng }: Sim, { wish, offer }: Choice): AllocatedDevice {
  const { adminAccess, tolerations } = wish.request;
  const { allowMultipleAllocations, bindingConditions, bindingFailureConditions = [] } = offer.device;
  return {
    request: wish.name,
    ...offer.id,
    ...(adminAccess === true && { adminAccess }),
    ...(tolerations && { tolerations }),
    ...(bindingConditions && { bindingConditions, bindingFailureConditions }),
    ...(allowMultipleAllocations === true && {
      shareID: rng.uuid(),
      consumedCapacity: shareOf(offer, wish.request) ?? {},
    }),
  };
}

function configOf(
  { spec }: ResourceClaim,
  choices: readonly Choice[],
  classes: Stock['classes'],
  release: Release,
): readonly DeviceConfiguration[] {
  const wishes = [...new Set(choices.map(({ wish }) => wish))];
  const ofClasses = [...new Set(wishes.map(({ request }) => request.deviceClassName))].flatMap((className) => {
    const requests = wishes.filter(({ request }) => request.deviceClassName === className).map(({ name }) => name);
    const isForAll = release.has('ClassConfigForAllRequests') && requests.length === wishes.length;
    return (classes.get(className)?.spec.config ?? []).map((config) => ({
      source: 'FromClass',
      ...(!isForAll && { requests }),
      ...config,
    }));
  });
  const own = (spec.devices.config ?? []).filter(({ requests }) =>
    wishes.some(({ name }) => namesRequest(requests, name)),
  );
  return [...ofClasses, ...own.map((config) => ({ source: 'FromClaim', ...config }))];
}

/** Undefined if all nodes reach the devices. */
function reachOf(choices: readonly Choice[], nodeName: string): NodeSelector | undefined {
  if (choices.some(({ offer }) => offer.access.nodeName ?? offer.device.bindsToNode))
    return { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [nodeName] }] }] };
  const terms = [...new Set(choices.flatMap(({ offer }) => offer.access.nodeSelector?.nodeSelectorTerms ?? []))];
  const merged = {
    matchExpressions: terms.flatMap((term) => term.matchExpressions ?? []),
    matchFields: terms.flatMap((term) => term.matchFields ?? []),
  };
  return terms.length === 0 ? undefined : { nodeSelectorTerms: [merged] };
}

/** Whether all binding conditions are true. A text says why they never will be. `now` is a timestamp. */
export function bindingState(claim: ResourceClaim, now: string): boolean | string {
  const { metadata, status } = claim;
  for (const result of allocatedDevices(claim)) {
    const met =
      status.devices
        ?.find((device) => shareKey(device) === shareKey(result))
        ?.conditions?.filter((one) => one.status === 'True') ?? [];
    const failed = met.find(({ type }) => result.bindingFailureConditions?.includes(type));
    if (failed !== undefined)
      return `device binding failed: claim=${metadata.name}, reason=${failed.reason}, message=${JSON.stringify(failed.message ?? '')}`;
    if ((result.bindingConditions ?? []).every((wanted) => met.some(({ type }) => type === wanted))) continue;
    return (
      parseDateMs(now) - parseDateMs(status.allocation?.allocationTimestamp ?? now) > BINDING_TIMEOUT_MS &&
      `device binding timeout: claim=${metadata.name}`
    );
  }
  return true;
}
