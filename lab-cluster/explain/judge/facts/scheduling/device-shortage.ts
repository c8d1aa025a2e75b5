// Finds the step at which a request for devices runs out of candidates: class, driver, selectors, capacity, taints,
// other claims, nodes.
import type { KubeNode } from '../../../../api/core/node/types.ts';
import { Occupancy, shareOf } from '../../../../api/resource/allocation/occupancy.ts';
import { searchDevices, type Stock, type Wish, wishesOf } from '../../../../api/resource/allocation/search.ts';
import { type Offer, Supply } from '../../../../api/resource/allocation/supply.ts';
import { deviceTaintText, repellingTaint } from '../../../../api/resource/allocation/taints.ts';
import { selects } from '../../../../api/resource/selector.ts';
import type { DeviceClass, ResourceClaim } from '../../../../api/resource/types.ts';
import { editDistance, nearestName } from '../../../../api/shared/names/nearest-name.ts';
import type { ExplainedCause, WhySource } from '../../question.ts';
import { shortageCauses } from '../../wording/devices.ts';

/** Undefined if one of the nodes has the devices for all these claims. */
export function deviceShortage(claims: readonly ResourceClaim[], source: WhySource): ExplainedCause | undefined {
  const classes = new Map(source.list<DeviceClass>('deviceclasses').map((one) => [one.metadata.name, one]));
  const stock = { classes, occupancy: new Occupancy(source.list('resourceclaims')) };
  const requests = claims.flatMap(wishesOf);
  const absent = requests
    .flat()
    .map(({ request }) => request.deviceClassName)
    .find((name) => !classes.has(name));
  if (absent !== undefined) {
    // The classes of one vendor share most of their name, yet select different devices.
    const near = nearestName(
      absent,
      [...classes.keys()].filter((name) => name.includes(absent) || editDistance(absent, name, 2) <= 2),
    );
    return shortageCauses.noClass({ absent, near });
  }
  const hasRules = source.serverRelease?.has('DRADeviceTaintRules') !== false;
  const supply = new Supply(source.list('resourceslices'), hasRules ? source.list('devicetaintrules') : []);
  const byNode = source
    .list<KubeNode>('nodes')
    .map(({ metadata: { name, labels = {} } }) => supply.offersFor({ name, labels }));
  const results = byNode.map((offers) => searchDevices(stock, claims, offers));
  const error = results.find((result) => result.type === 'error')?.message;
  if (error !== undefined) return shortageCauses.searchFails({ error });
  if (results.length === 0 || results.some(({ type }) => type === 'found')) return undefined;
  for (const wishes of requests) {
    const causes = wishes.flatMap((wish) => shortageOf(wish, stock, supply.offers, byNode) ?? []);
    if (causes.length < wishes.length) continue;
    if (causes.length === 1) return causes[0];
    const last = causes.at(-1);
    const names = wishes.map(({ name }) => name);
    return { ...last, ...shortageCauses.noAlternative({ last, causes, names }) };
  }
  if (results.some(({ type }) => type === 'gave-up')) return shortageCauses.searchTimedOut();
  const constraints = claims.flatMap(({ spec }) => spec.devices.constraints ?? []);
  return { ...shortageCauses.noCombination({ constraints }), cause: 'no-device' };
}

function shortageOf(
  wish: Wish,
  { classes, occupancy }: Stock,
  all: readonly Offer[],
  byNode: readonly (readonly Offer[])[],
): ExplainedCause | undefined {
  const { request } = wish;
  const matching = matchingOffers(wish, classes.get(request.deviceClassName), all);
  if ('diagnosis' in matching) return matching;
  const { count = 1, allocationMode } = request;
  const own = new Set(matching);
  const devices = matching.length;
  const groups = byNode.map((offers) => offers.filter((offer) => own.has(offer)));
  const isEnough = (isUsable: (offer: Offer) => boolean): boolean =>
    groups.some(
      (group) => group.filter(isUsable).length >= Math.max(count, allocationMode === 'All' ? group.length : 0),
    );
  if (!isEnough(() => true)) {
    const most = Math.max(...groups.map(({ length }) => length));
    if (most === 0) return { ...shortageCauses.unreachable({ devices }), cause: 'no-device' };
    return { ...shortageCauses.tooFewOnOneNode({ wish, most }), cause: 'no-device' };
  }
  const pool = matching.find((offer) => offer.pool.problem)?.pool;
  if (!isEnough((offer) => !offer.pool.problem))
    return shortageCauses.poolUnusable({ problem: pool?.problem, poolName: pool?.name });
  const taintOf = ({ taints }: Offer) => repellingTaint(taints, request.tolerations);
  if (isEnough((offer) => !taintOf(offer) && !occupancy.blockers(offer, request))) return undefined;
  const taints = matching.flatMap((offer) => taintOf(offer) ?? []).map(deviceTaintText);
  const held = matching
    .filter((offer) => !taintOf(offer))
    .map((offer) => occupancy.blockers(offer, request))
    .filter((blockers) => blockers !== undefined);
  const holders = [...new Set(held.flat().flatMap((claim) => holdersOf(claim, wish.claim)))];
  return { ...shortageCauses.takenOrTainted({ wish, devices, held, holders, taints }), cause: 'no-device' };
}

function matchingOffers(
  { request, name }: Wish,
  deviceClass: DeviceClass | undefined,
  all: readonly Offer[],
): readonly Offer[] | ExplainedCause {
  if (all.length === 0) return shortageCauses.noDriver();
  let left = all;
  for (const [owner, selectors = []] of [
    [`DeviceClass ${request.deviceClassName}`, deviceClass?.spec.selectors],
    [`request ${name}`, request.selectors],
  ] as const) {
    for (const { cel: { expression = '' } = {} } of selectors) {
      const examples = left.slice(0, 1);
      left = left.filter(({ id, device }) => selects(expression, id.driver, device) === true);
      if (left.length === 0) return shortageCauses.selectorMatchesNothing({ examples, owner, expression });
    }
  }
  const large = left.filter((offer) => shareOf(offer, request));
  return large.length > 0
    ? large
    : { ...shortageCauses.tooSmall({ requests: request.capacity?.requests, left }), cause: 'no-device' };
}

function holdersOf({ metadata, status }: ResourceClaim, asking: ResourceClaim): readonly string[] {
  const prefix = metadata.namespace === asking.metadata.namespace ? '' : `${metadata.namespace}/`;
  return status.reservedFor?.map(({ name }) => `${prefix}${name}`) ?? [`ResourceClaim ${prefix}${metadata.name}`];
}
