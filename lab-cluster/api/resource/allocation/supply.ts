// The devices that drivers offer, by pool and by node. Models GatherPools of dynamic-resource-allocation/structured,
// and its resourceslice/tracker.
import { slot } from '../../../base/sim/machine.ts';
import { matchesNodeTerm } from '../../core/pod/placement.ts';
import { milliValue } from '../../shared/quantities/quantity.ts';
import {
  type Counters,
  type Device,
  type DeviceId,
  deviceKey,
  type DeviceTaint,
  type DeviceTaintRule,
  type NodeAccess,
  type ResourceSlice,
} from '../types.ts';
import { taintsByRules } from './taints.ts';

type DeviceNode = Parameters<typeof matchesNodeTerm>[1];
/** In thousandths, by `set/counter`. */
type CounterAmounts = ReadonlyMap<string, number>;

export interface Offer {
  readonly id: DeviceId;
  readonly key: string;
  readonly device: Device;
  readonly access: NodeAccess;
  /** Those of its driver and of rules. */
  readonly taints: readonly DeviceTaint[];
  readonly counters: CounterAmounts;
  readonly pool: Pool;
}

interface Pool {
  readonly name: string;
  readonly offers: Offer[];
  readonly counters: CounterAmounts;
  /** Its devices cannot be allocated. */
  problem?: 'being updated' | 'invalid';
}

export class Supply {
  readonly offers: readonly Offer[];
  /** Devices that belong to no single node are under the empty name. */
  readonly #byNode = new Map<string, Offer[]>();

  constructor(slices: readonly ResourceSlice[], rules: readonly DeviceTaintRule[]) {
    const sorted = slices.toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
    const pools = new Map<string, ResourceSlice[]>();
    for (const slice of sorted)
      slot<ResourceSlice[]>(pools, `${slice.spec.driver}/${slice.spec.pool.name}`, () => []).push(slice);
    this.offers = [...pools].flatMap(([name, own]) => poolOf(name, own, rules).offers);
    for (const offer of this.offers) slot<Offer[]>(this.#byNode, offer.access.nodeName ?? '', () => []).push(offer);
  }

  /** In the order in which they are tried: those that make a pod wait come last. */
  offersFor(node: DeviceNode): readonly Offer[] {
    const remote = this.#byNode.get('')?.filter(({ access }) => isReachable(access, node)) ?? [];
    const waits = ({ device }: Offer): number => Number(device.bindingConditions !== undefined);
    return [...(this.#byNode.get(node.name) ?? []), ...remote].sort(
      (a, b) => waits(a) - waits(b) || Number(a.pool.name > b.pool.name) - Number(a.pool.name < b.pool.name),
    );
  }
}

export function isReachable({ nodeSelector }: Pick<NodeAccess, 'nodeSelector'>, node: DeviceNode): boolean {
  return nodeSelector?.nodeSelectorTerms?.some((term) => matchesNodeTerm(term, node)) ?? true;
}

function poolOf(name: string, slices: readonly ResourceSlice[], rules: readonly DeviceTaintRule[]): Pool {
  const newest = Math.max(...slices.map(({ spec }) => spec.pool.generation));
  const specs = slices.map(({ spec }) => spec).filter((spec) => spec.pool.generation === newest);
  const sets = specs.flatMap(({ sharedCounters = [] }) => sharedCounters);
  const pool: Pool = {
    name,
    offers: [],
    counters: new Map(sets.flatMap((set) => counterAmounts(set.name, set.counters))),
  };
  for (const spec of specs) {
    for (const device of spec.devices ?? []) {
      const id = { driver: spec.driver, pool: spec.pool.name, device: device.name };
      const taints = [...(device.taints ?? []), ...taintsByRules(rules, id)];
      const counters = new Map(device.consumesCounters?.flatMap((use) => counterAmounts(use.counterSet, use.counters)));
      pool.offers.push({
        id,
        key: deviceKey(id),
        device,
        access: spec.perDeviceNodeSelection === true ? device : spec,
        taints,
        counters,
        pool,
      });
    }
  }
  const names = [...pool.offers.map(({ key }) => key), ...sets.map((set) => set.name)];
  const lacksCounter = pool.offers.some(({ counters }) =>
    [...counters.keys()].some((counter) => !pool.counters.has(counter)),
  );
  if (specs.length !== specs[0]?.pool.resourceSliceCount) pool.problem = 'being updated';
  else if (lacksCounter || new Set(names).size < names.length) pool.problem = 'invalid';
  return pool;
}

function counterAmounts(set: string, counters: Counters = {}): readonly (readonly [string, number])[] {
  return Object.entries(counters).map(([name, { value }]) => [`${set}/${name}`, milliValue(value)]);
}
