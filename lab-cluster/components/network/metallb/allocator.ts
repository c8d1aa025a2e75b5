// Assigns the addresses of pools to Services. Services can share an address if they have the same sharing key and
// different ports.
// Models internal/allocator/allocator.go of MetalLB.
import { type Labels, matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { formatAddress } from '../../../base/sim/address.ts';
import { type Pool, poolOf } from './config.ts';

/** What a Service asks for. */
export interface Demand {
  /** `namespace/name` */
  readonly service: string;
  readonly labels?: Labels | undefined;
  /** `TCP/80` */
  readonly ports: readonly string[];
  /** Empty: it shares its address with no other Service. */
  readonly sharingKey: string;
  /** Services with externalTrafficPolicy Local can share an address only if they have the same pods. */
  readonly backendKey: string;
}

export type Allocated = { readonly ok: true; readonly ip: string } | { readonly ok: false; readonly problem: string };

export class Allocator {
  #pools: readonly Pool[] = [];
  readonly #given = new Map<string, Demand & { readonly ip: string }>();

  /**
   * Returns why the new pools do not fit. Then the old ones stay. With `reassigns`, Services lose such addresses
   * instead.
   */
  setPools(pools: readonly Pool[], { reassigns = false } = {}): string | undefined {
    for (const { service, ip } of reassigns ? [] : this.#given.values()) {
      if (poolOf(pools, ip) === undefined)
        return `new config not compatible with assigned IPs: service "${service}" cannot own ["${ip}"] under new config`;
    }
    this.#pools = pools;
    return undefined;
  }

  poolOf(ip: string): Pool | undefined {
    return poolOf(this.#pools, ip);
  }

  /** Returns why the Service cannot have the address. */
  assign(demand: Demand, ip: string): string | undefined {
    const pool = this.poolOf(ip);
    if (pool === undefined) return `["${ip}"] is not allowed in config`;
    if (!isOpenTo(pool, demand)) return `pool ${pool.name} not compatible for ip assignment`;
    const conflict = this.#conflict(demand, ip);
    if (conflict === undefined) this.#given.set(demand.service, { ...demand, ip });
    return conflict;
  }

  release(service: string): boolean {
    return this.#given.delete(service);
  }

  /** Finds a free address, in one pool or in all that are automatic. */
  allocate(demand: Demand, poolName?: string): Allocated {
    const pools = this.#pools.filter(({ name, isAutomatic }) =>
      poolName === undefined ? isAutomatic : name === poolName,
    );
    if (poolName !== undefined && pools.length === 0) return { ok: false, problem: `unknown pool "${poolName}"` };
    for (const pool of pools
      .filter((one) => isOpenTo(one, demand))
      .sort((left, right) => rankOf(left) - rankOf(right))) {
      for (const ip of addressesOf(pool)) if (this.assign(demand, ip) === undefined) return { ok: true, ip };
    }
    return {
      ok: false,
      problem: poolName === undefined ? 'no available IPs' : `no available IPs in pool "${poolName}" for ipv4 IPFamily`,
    };
  }

  #conflict({ service, ports, sharingKey, backendKey }: Demand, ip: string): string | undefined {
    const others = [...this.#given.values()].filter((other) => other.ip === ip && other.service !== service);
    const [first] = others;
    if (first === undefined) return undefined;
    const canShare = sharingKey !== '' && first.sharingKey === sharingKey && first.backendKey === backendKey;
    if (!canShare)
      return `can't change sharing key for "${service}", address also in use by ${others.map((other) => other.service).join(',')}`;
    const taken = ports.find((port) => others.some((other) => other.ports.includes(port)));
    return taken === undefined ? undefined : `port ${taken} is already in use on "${ip}"`;
  }
}

function isOpenTo(
  { allocation: { namespaces = [], serviceSelectors = [] } = {} }: Pool,
  { service, labels }: Demand,
): boolean {
  if (namespaces.length > 0 && !namespaces.some((namespace) => service.startsWith(`${namespace}/`))) return false;
  return serviceSelectors.length === 0 || serviceSelectors.some((selector) => matchesSelector(selector, labels));
}

/** Reserved pools come first, and among them those with a priority. */
function rankOf({ allocation }: Pool): number {
  return allocation === undefined ? Number.MAX_SAFE_INTEGER : allocation.priority || Number.MAX_SAFE_INTEGER - 1;
}

function* addressesOf({ ranges, avoidsBuggyIps }: Pool): Iterable<string> {
  for (const [first, last] of ranges) {
    for (let value = first; value <= last; value++) {
      const isBuggy = value % 256 === 0 || value % 256 === 255;
      if (!(avoidsBuggyIps && isBuggy)) yield formatAddress(value);
    }
  }
}
