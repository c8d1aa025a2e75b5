// The number of pods in each zone and on each node, by their shape. Without it, each decision would count the pods of
// all nodes to spread new ones. It always has the present state, so it is used for decisions and not to explain them
// later.
import type { Labels } from '../../api/shared/selectors/selector.ts';
import { slot } from '../../base/sim/machine.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodShape } from './pod-info.ts';

interface Places {
  readonly shape: PodShape;
  readonly byNode: Map<string, number>;
  readonly byZone: Map<string, number>;
}

interface Matcher {
  readonly labels: Labels | undefined;
  matches(shape: PodShape): boolean;
}

export class PlacedCounts {
  readonly #places = new Map<PodShape, Places>();
  /** By `key=value`. A large cluster has thousands of shapes, and a selector matches few. */
  readonly #byLabel = new Map<string, Set<Places>>();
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
      for (const label of labelTexts(shape.labels)) slot(this.#byLabel, label, () => new Set<Places>()).add(places);
    }
    increase(places.byNode, name, change);
    if (zone !== undefined) increase(places.byZone, zone, change);
    if (places.byNode.size > 0) return;
    this.#places.delete(shape);
    for (const label of labelTexts(shape.labels)) {
      const withLabel = this.#byLabel.get(label);
      if (withLabel?.delete(places) === true && withLabel.size === 0) this.#byLabel.delete(label);
    }
  }

  /** Adds the matching pods to the zones that `zones` has. */
  countZones(matcher: Matcher, zones: Map<string, number>): void {
    for (const { shape, byZone } of this.#candidates(matcher)) {
      if (!matcher.matches(shape)) continue;
      for (const [zone, count] of byZone) if (zones.has(zone)) increase(zones, zone, count);
    }
  }

  /** The number of matching pods on each node that has any. */
  countNodes(matcher: Matcher): ReadonlyMap<string, number> {
    const found: ReadonlyMap<string, number>[] = [];
    for (const { shape, byNode } of this.#candidates(matcher)) if (matcher.matches(shape)) found.push(byNode);
    if (found.length < 2) return found[0] ?? none;
    const counts = new Map<string, number>();
    for (const byNode of found) for (const [name, count] of byNode) increase(counts, name, count);
    return counts;
  }

  /** The shapes with the rarest label that the matcher needs. */
  #candidates({ labels = {} }: Matcher): Iterable<Places> {
    let fewest: ReadonlySet<Places> | undefined;
    for (const label of labelTexts(labels)) {
      const withLabel = this.#byLabel.get(label);
      if (withLabel === undefined) return [];
      if (fewest === undefined || withLabel.size < fewest.size) fewest = withLabel;
    }
    return fewest ?? this.#places.values();
  }
}

function labelTexts(labels: Labels): readonly string[] {
  return Object.keys(labels).map((key) => `${key}=${labels[key]}`);
}

const none: ReadonlyMap<string, number> = new Map();

/** Places without pods have no entry, except those that a caller added. */
function increase(counts: Map<string, number>, key: string, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
