// The number of pods in each zone and on each node, by their shape. Without it, each decision would count the pods of all nodes to spread
// new ones. It always has the present state, so it is used for decisions and not to explain them later.
import type { NodeInfo } from './node-info.ts';
import type { PodShape } from './pod-info.ts';

interface Places {
  readonly shape: PodShape;
  readonly byNode: Map<string, number>;
  readonly byZone: Map<string, number>;
}

export class PlacedCounts {
  readonly #places = new Map<PodShape, Places>();
  readonly #nodesInZone = new Map<string, number>();

  /** The number of zones that have nodes. */
  get zoneCount(): number {
    return this.#nodesInZone.size;
  }

  /** Adds or removes a node with its pods. Also needed when a node has a new zone. */
  addNode(node: NodeInfo, sign: 1 | -1): void {
    if (node.zone !== undefined) increase(this.#nodesInZone, node.zone, sign);
    for (const { shape, count } of node.shapes) this.add(shape, node, sign * count);
  }

  add(shape: PodShape, { name, zone }: NodeInfo, change: number): void {
    let places = this.#places.get(shape);
    if (places === undefined) {
      places = { shape, byNode: new Map(), byZone: new Map() };
      this.#places.set(shape, places);
    }
    increase(places.byNode, name, change);
    if (zone !== undefined) increase(places.byZone, zone, change);
    if (places.byNode.size === 0) this.#places.delete(shape);
  }

  /** Adds the matching pods to the zones that `zones` has. */
  countZones(matches: (shape: PodShape) => boolean, zones: Map<string, number>): void {
    for (const { shape, byZone } of this.#places.values()) {
      if (!matches(shape)) continue;
      for (const [zone, count] of byZone) if (zones.has(zone)) increase(zones, zone, count);
    }
  }

  /** The number of matching pods on each node that has any. */
  countNodes(matches: (shape: PodShape) => boolean): ReadonlyMap<string, number> {
    const found: ReadonlyMap<string, number>[] = [];
    for (const { shape, byNode } of this.#places.values()) if (matches(shape)) found.push(byNode);
    if (found.length < 2) return found[0] ?? none;
    const counts = new Map<string, number>();
    for (const byNode of found) for (const [name, count] of byNode) increase(counts, name, count);
    return counts;
  }
}

const none: ReadonlyMap<string, number> = new Map();

/** Places without pods have no entry, except those that a caller added. */
function increase(counts: Map<string, number>, key: string, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
