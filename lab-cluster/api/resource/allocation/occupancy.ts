// Says whether a device is still free for a request: as a whole, as a share of its capacity, or as a partition that
// needs counters.
// Models dynamic-resource-allocation/structured/internal.
import { addQuantities, milliValue } from '../../shared/quantities/quantity.ts';
import type { ResourceList } from '../../shared/quantities/resource-list.ts';
import { allocatedDevices, type DeviceCapacity, deviceKey, type ExactRequest, type ResourceClaim } from '../types.ts';
import type { Offer } from './supply.ts';

interface Use {
  readonly claim: ResourceClaim;
  /** Undefined if the claim has the whole device. */
  readonly share: ResourceList | undefined;
}

export class Occupancy {
  readonly #uses = new Map<string, Use[]>();

  constructor(claims: readonly ResourceClaim[]) {
    for (const claim of claims) {
      for (const result of allocatedDevices(claim))
        if (result.adminAccess !== true)
          this.take(deviceKey(result), {
            claim,
            share: result.shareID === undefined ? undefined : (result.consumedCapacity ?? {}),
          });
    }
  }

  take(key: string, use: Use): void {
    if (this.#uses.get(key)?.push(use) === undefined) this.#uses.set(key, [use]);
  }

  /** Undoes the last `take` of this device. */
  giveBack(key: string): void {
    this.#uses.get(key)?.pop();
  }

  /** The claims that leave too little of the device for the request. Undefined if it is free. */
  blockers(offer: Offer, request: ExactRequest): readonly ResourceClaim[] | undefined {
    if (request.adminAccess === true) return undefined;
    const uses = this.#usesOf(offer);
    if (uses.length === 0) return this.#counterBlockers(offer);
    const { capacity, allowMultipleAllocations } = offer.device;
    const fits = ([name, amount]: readonly [string, string]): boolean =>
      uses.reduce((sum, { share }) => sum + milliValue(share?.[name]), milliValue(amount)) <=
      milliValue(capacity?.[name]?.value);
    const isFree =
      allowMultipleAllocations === true &&
      uses.every(({ share }) => share) &&
      Object.entries(shareOf(offer, request) ?? {}).every(fits);
    return isFree ? undefined : uses.map(({ claim }) => claim);
  }

  #counterBlockers({ counters, pool }: Offer): readonly ResourceClaim[] | undefined {
    for (const [counter, amount] of counters) {
      const rivals = pool.offers.filter((other) => other.counters.has(counter) && this.#usesOf(other).length > 0);
      if (
        rivals.reduce((sum, other) => sum + (other.counters.get(counter) ?? 0), amount) >
        (pool.counters.get(counter) ?? 0)
      )
        return rivals.flatMap((other) => this.#usesOf(other).map(({ claim }) => claim));
    }
    return undefined;
  }

  #usesOf({ key }: Offer): readonly Use[] {
    return this.#uses.get(key) ?? [];
  }
}

/** What the request takes of each capacity. Undefined if even the unused device cannot give that. */
export function shareOf({ device: { capacity = {} } }: Offer, request: ExactRequest): ResourceList | undefined {
  const wanted = new Map(Object.entries(request.capacity?.requests ?? {}));
  if ([...wanted.keys()].some((name) => !Object.hasOwn(capacity, name))) return undefined;
  const share: Record<string, string> = {};
  for (const [name, offered] of Object.entries(capacity)) {
    const amount = portionOf(offered, wanted.get(name));
    if (
      amount === undefined ||
      milliValue(amount) > milliValue(offered.requestPolicy?.validRange?.max ?? offered.value)
    )
      return undefined;
    share[name] = amount;
  }
  return share;
}

/** Rounds up to what the policy allows. */
function portionOf({ value, requestPolicy = {} }: DeviceCapacity, wanted: string | undefined): string | undefined {
  if (wanted === undefined) return requestPolicy.default ?? value;
  const { validValues, validRange: { min = '0', step } = {} } = requestPolicy;
  if (validValues !== undefined) return validValues.find((valid) => milliValue(valid) >= milliValue(wanted));
  const excess = milliValue(wanted) - milliValue(min);
  if (excess <= 0) return min;
  return step === undefined
    ? wanted
    : addQuantities(min, `${Math.ceil(excess / milliValue(step)) * milliValue(step)}m`);
}
