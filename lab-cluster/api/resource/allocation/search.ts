// Searches the devices of one node for a combination that fulfils all claims of a pod. Pure.
// Models Allocate of dynamic-resource-allocation/structured/internal/incubating.
// Simplified: the search gives up after a number of tries, and not after ten seconds.
import type { Release } from '../../shared/releases/release.ts';
import { keyOf } from '../../shared/object/object.ts';
import { selects } from '../selector.ts';
import {
  alternativesOf,
  type DeviceClass,
  type DeviceConstraint,
  type ExactRequest,
  MAX_RESULTS,
  type ResourceClaim,
} from '../types.ts';
import { type Occupancy, shareOf } from './occupancy.ts';
import type { Offer } from './supply.ts';
import { repellingTaint } from './taints.ts';

const MAX_TRIES = 20_000;
const MISSING_KEY_HINT =
  '. consider using CEL optional chaining (.? followed by orValue()) or guarding the check with has() for optional fields';

export interface Stock {
  readonly classes: ReadonlyMap<string, DeviceClass>;
  /** A search leaves it as it was. */
  readonly occupancy: Occupancy;
  /** For the wording of errors. */
  readonly release?: Release | undefined;
}

/** One way to fulfil a request. */
export interface Wish {
  readonly claim: ResourceClaim;
  readonly request: ExactRequest;
  /** `request` or `request/alternative`. */
  readonly name: string;
  /** Its place in `firstAvailable`. */
  readonly rank: number;
}

export interface Choice {
  readonly wish: Wish;
  readonly offer: Offer;
}

export type SearchResult =
  | { readonly type: 'found'; readonly choices: readonly Choice[] }
  | { readonly type: 'none' | 'invalid-pool' | 'gave-up' }
  | { readonly type: 'error'; readonly message: string };

interface Option {
  readonly wish: Wish;
  readonly count: number;
  /** The error of a selector counts only when the search reaches that device. */
  readonly candidates: readonly { readonly offer: Offer; readonly error: string | undefined }[];
}

/** For each request of the claim, its alternatives. */
export function wishesOf(claim: ResourceClaim): readonly (readonly Wish[])[] {
  return (claim.spec.devices.requests ?? []).map((parent) =>
    alternativesOf(parent).map((request, rank) => ({
      claim,
      request,
      rank,
      name: request.name === undefined ? parent.name : `${parent.name}/${request.name}`,
    })),
  );
}

/** Whether a constraint, a configuration or a container with these request names means this one. No names mean all. */
export function namesRequest(names: readonly string[] | undefined, request: string): boolean {
  return names?.some((name) => name === request || request.startsWith(`${name}/`)) ?? true;
}

export function searchDevices(stock: Stock, claims: readonly ResourceClaim[], offers: readonly Offer[]): SearchResult {
  const requests: (readonly Option[])[] = [];
  for (const claim of claims) {
    let total = 0;
    for (const wishes of wishesOf(claim)) {
      const read = wishes.map((wish) => optionOf(stock, wish, offers));
      const message = read.find((option) => typeof option === 'string');
      if (message !== undefined) return { type: 'error', message };
      const options = read.filter((option) => typeof option !== 'string');
      requests.push(options);
      total += fewest(options);
    }
    if (total > MAX_RESULTS)
      return {
        type: 'error',
        message: `claim ${keyOf(claim)}: number of requested devices ${total} exceeds the claim limit of ${MAX_RESULTS}`,
      };
  }
  const result = hasTooFew(requests) ? undefined : new Search(stock.occupancy, requests).fulfil(0);
  return result ?? { type: offers.some(({ pool }) => pool.problem === 'invalid') ? 'invalid-pool' : 'none' };
}

function fewest(options: readonly Option[]): number {
  return Math.min(...options.map(({ count }) => count));
}

/** Spares the search from trying all orders of too few devices. */
function hasTooFew(requests: readonly (readonly Option[])[]): boolean {
  const options = requests.flat();
  const candidates = options.flatMap((option) => option.candidates);
  if (
    options.some(({ wish }) => wish.request.adminAccess) ||
    candidates.some(({ offer, error }) => error ?? offer.device.allowMultipleAllocations)
  )
    return false;
  return new Set(candidates.map(({ offer }) => offer)).size < requests.reduce((sum, each) => sum + fewest(each), 0);
}

/** A text is an error. */
function optionOf({ classes, occupancy, release }: Stock, wish: Wish, offers: readonly Offer[]): Option | string {
  const { claim, request, name } = wish;
  const matching = offers.flatMap((offer) => {
    const verdict =
      offer.pool.problem === undefined && verdictOf(classes.get(request.deviceClassName), wish, offer, release);
    return verdict === false ? [] : { offer, error: verdict === true ? undefined : verdict };
  });
  const candidates = matching.filter(
    ({ offer }) => !occupancy.blockers(offer, request) && !repellingTaint(offer.taints, request.tolerations),
  );
  if (request.allocationMode !== 'All') return { wish, candidates, count: request.count ?? 1 };
  const pool = offers.find((offer) => offer.pool.problem !== undefined)?.pool;
  if (pool !== undefined)
    return `claim ${keyOf(claim)}, request ${name}: asks for all devices, but resource pool ${pool.name} is currently ${pool.problem}`;
  return matching.find(({ error }) => error)?.error ?? { wish, candidates, count: Math.max(1, matching.length) };
}

function verdictOf(
  deviceClass: DeviceClass | undefined,
  { claim, request }: Wish,
  offer: Offer,
  release: Release | undefined,
): boolean | string {
  for (const selectors of [deviceClass?.spec.selectors, request.selectors]) {
    for (const [index, { cel }] of (selectors ?? []).entries()) {
      const verdict = selects(cel?.expression ?? '', offer.id.driver, offer.device);
      if (verdict === true) continue;
      if (verdict === false) return false;
      const owner = selectors === request.selectors ? `claim ${keyOf(claim)}` : `class ${request.deviceClassName}`;
      const hint =
        release?.has('MissingAttributeHint') === true && verdict.error.includes('no such key:') ? MISSING_KEY_HINT : '';
      return `${owner}: selector #${index}: CEL runtime error: ${verdict.error}${hint}`;
    }
  }
  return shareOf(offer, request) !== undefined;
}

/** Its methods return undefined at a dead end, after which the search backtracks. */
class Search {
  readonly #occupancy: Occupancy;
  readonly #requests: readonly (readonly Option[])[];
  readonly #choices: Choice[] = [];
  #tries = 0;

  constructor(occupancy: Occupancy, requests: readonly (readonly Option[])[]) {
    this.#occupancy = occupancy;
    this.#requests = requests;
  }

  fulfil(index: number): SearchResult | undefined {
    const options = this.#requests[index];
    if (options === undefined) return { type: 'found', choices: [...this.#choices] };
    for (const option of options) {
      const result = this.#choose(index, option, option.count, 0);
      if (result !== undefined) return result;
    }
    return undefined;
  }

  #choose(index: number, option: Option, missing: number, start: number): SearchResult | undefined {
    if (missing === 0) return this.fulfil(index + 1);
    const { wish, candidates } = option;
    const { claim, request } = wish;
    const earlier = this.#choices.filter((choice) => choice.wish.claim === claim);
    if (earlier.length + missing > MAX_RESULTS) return undefined;
    for (const [skipped, { offer, error }] of candidates.slice(start).entries()) {
      if (++this.#tries > MAX_TRIES) return { type: 'gave-up' };
      if (error !== undefined) return { type: 'error', message: error };
      if (candidates.length - start - skipped < missing) return undefined;
      if (
        request.adminAccess === true
          ? earlier.some((choice) => choice.offer === offer)
          : this.#occupancy.blockers(offer, request)
      )
        continue;
      if (
        claim.spec.devices.constraints?.some((constraint) => violates(constraint, { wish, offer }, earlier)) === true
      ) {
        if (request.allocationMode !== 'All') continue;
        return {
          type: 'error',
          message: `claim ${keyOf(claim)}, request ${wish.name}: cannot add device ${offer.key} because a claim constraint would not be satisfied`,
        };
      }
      this.#choices.push({ wish, offer });
      this.#occupancy.take(offer.key, {
        claim,
        share: offer.device.allowMultipleAllocations === true ? shareOf(offer, request) : undefined,
      });
      const result = this.#choose(index, option, missing - 1, start + skipped + 1);
      this.#occupancy.giveBack(offer.key);
      this.#choices.pop();
      if (result !== undefined) return result;
    }
    return undefined;
  }
}

function violates(
  { requests, matchAttribute, distinctAttribute = '' }: DeviceConstraint,
  choice: Choice,
  earlier: readonly Choice[],
): boolean {
  if (!namesRequest(requests, choice.wish.name)) return false;
  const name = matchAttribute ?? distinctAttribute;
  const valueOf = ({ offer: { device, id } }: Choice): string | undefined =>
    JSON.stringify(device.attributes?.[name] ?? device.attributes?.[name.replace(`${id.driver}/`, '')]);
  const value = valueOf(choice);
  return (
    value === undefined ||
    earlier.some(
      (other) =>
        namesRequest(requests, other.wish.name) && (valueOf(other) === value) === (matchAttribute === undefined),
    )
  );
}
