// Detects outages, in which so many nodes are not ready that pods should not be evicted. The cause is then probably the
// network or the control plane. Models ComputeZoneState and handleDisruption of pkg/controller/nodelifecycle.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { conditionOf } from '../shared/conditions.ts';

/**
 * `all`: no node of the cluster is ready (master disruption mode). `zone`: most nodes of a small zone are not ready.
 */
export type Outage = 'none' | 'zone' | 'all';

const REGION = 'topology.kubernetes.io/region';
const ZONE = 'topology.kubernetes.io/zone';
/** The default of --unhealthy-zone-threshold. */
const UNHEALTHY_SHARE = 0.55;
const TOLERATED_NODES = 2;
/** The default of --large-cluster-size-threshold. */
const LARGE_ZONE = 50;
/** Nodes with this label do not count for outages. */
const EXCLUDED = 'node.kubernetes.io/exclude-disruption';
/**
 * The time between two NoExecute taints in a zone: --node-eviction-rate, and --secondary-node-eviction-rate in an
 * outage.
 */
const TAINT_PERIOD_US = 10_000_000;
const SLOW_TAINT_PERIOD_US = 100_000_000;

export interface Outages {
  readonly isAll: boolean;
  /** The zones in which most nodes are not ready. */
  readonly zones: ReadonlySet<string>;
}

export const NO_OUTAGES: Outages = { isAll: false, zones: new Set() };

interface SeenNode {
  readonly zone: string;
  readonly isReady: boolean;
}

interface ZoneCount {
  readonly size: number;
  readonly notReady: number;
}

/**
 * Counts the nodes in each zone that are not ready. It updates the counts for single nodes, because large clusters
 * change often.
 */
export class ZoneTally {
  readonly #nodes = new Map<string, SeenNode>();
  readonly #zones = new Map<string, ZoneCount>();
  /** When the last node of each zone got a NoExecute taint. */
  readonly #taintedUs = new Map<string, number>();

  /** Returns false if the node's zone and readiness did not change. */
  see(node: KubeNode): boolean {
    const { name, labels } = node.metadata;
    if (labels?.[EXCLUDED] !== undefined) return this.forget(name);
    const seen = { zone: zoneOf(node), isReady: conditionOf(node.status.conditions, 'Ready')?.status === 'True' };
    const known = this.#nodes.get(name);
    if (known?.zone === seen.zone && known.isReady === seen.isReady) return false;
    this.forget(name);
    this.#nodes.set(name, seen);
    this.#count(seen, 1);
    return true;
  }

  /** Returns false if the node did not count. */
  forget(name: string): boolean {
    const known = this.#nodes.get(name);
    if (known === undefined) return false;
    this.#nodes.delete(name);
    this.#count(known, -1);
    return true;
  }

  /** Takes the zone's turn to taint a node and returns 0, or returns the time until the next turn. */
  takeTurn(node: KubeNode, nowUs: number): number {
    const zone = zoneOf(node);
    const count = this.#zones.get(zone);
    const periodUs = count !== undefined && isMostlyDown(count) ? SLOW_TAINT_PERIOD_US : TAINT_PERIOD_US;
    const waitUs = (this.#taintedUs.get(zone) ?? Number.NEGATIVE_INFINITY) + periodUs - nowUs;
    if (waitUs > 0) return Math.min(waitUs, TAINT_PERIOD_US);
    this.#taintedUs.set(zone, nowUs);
    return 0;
  }

  outages(): Outages {
    const zones = [...this.#zones];
    const partial = zones.filter(([, count]) => isMostlyDown(count) && count.size <= LARGE_ZONE);
    return {
      isAll: zones.length > 0 && zones.every(([, { size, notReady }]) => notReady === size),
      zones: new Set(partial.map(([zone]) => zone)),
    };
  }

  #count({ zone, isReady }: SeenNode, by: 1 | -1): void {
    const { size, notReady } = this.#zones.get(zone) ?? { size: 0, notReady: 0 };
    if (size + by === 0) this.#zones.delete(zone);
    else this.#zones.set(zone, { size: size + by, notReady: notReady + (isReady ? 0 : by) });
  }
}

function isMostlyDown({ size, notReady }: ZoneCount): boolean {
  return notReady > TOLERATED_NODES && notReady / size >= UNHEALTHY_SHARE && notReady < size;
}

export function sameOutages(one: Outages, other: Outages): boolean {
  return (
    one.isAll === other.isAll &&
    one.zones.size === other.zones.size &&
    [...one.zones].every((zone) => other.zones.has(zone))
  );
}

export function outageOf(node: KubeNode, { isAll, zones }: Outages): Outage {
  if (isAll) return 'all';
  return zones.has(zoneOf(node)) ? 'zone' : 'none';
}

function zoneOf({ metadata: { labels = {} } }: KubeNode): string {
  return `${labels[REGION] ?? ''}:${labels[ZONE] ?? ''}`;
}
