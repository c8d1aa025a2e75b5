// The state of all nodes at one time. Snapshots share their unchanged parts, so that every decision can keep its own.
// Models pkg/scheduler/backend/cache/snapshot.go.
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';

const CHUNK_BITS = 5;
const CHUNK_MASK = (1 << CHUNK_BITS) - 1;

type Chunk = readonly NodeInfo[];

export interface Snapshot {
  readonly size: number;
  readonly chunks: readonly Chunk[];
  /** The present index of each node, by its name. In an old snapshot, the node may have another. */
  readonly indexes: ReadonlyMap<string, number>;
  /** The number of nodes that have each image. */
  readonly imageNodes: ReadonlyMap<string, number>;
  /** The number of pods with required anti-affinity on all nodes. */
  readonly antiAffineCount: number;
  /** The names of the nodes whose pods have preferences about other pods. Often these are only the pods of CoreDNS. */
  readonly preferringNodes: readonly string[] | 'many';
  /** The pods that evicted others and wait for their places, by the node's name. */
  readonly nominated: ReadonlyMap<string, readonly PodInfo[]>;
}

export function nodeAt(snapshot: Snapshot, index: number): NodeInfo {
  return (snapshot.chunks[index >> CHUNK_BITS] as Chunk)[index & CHUNK_MASK] as NodeInfo;
}

export function* nodesOf(snapshot: Snapshot): Iterable<NodeInfo> {
  for (const chunk of snapshot.chunks) yield* chunk;
}

export function nodeNamed(snapshot: Snapshot, name: string): NodeInfo | undefined {
  const index = snapshot.indexes.get(name) ?? snapshot.size;
  if (index < snapshot.size && nodeAt(snapshot, index).name === name) return nodeAt(snapshot, index);
  for (const chunk of snapshot.chunks) for (const node of chunk) if (node.name === name) return node;
  return undefined;
}

/** In the order of the snapshot. */
export function nodesNamed(snapshot: Snapshot, names: ReadonlySet<string>): readonly NodeInfo[] {
  if (names.size > 1) return [...nodesOf(snapshot)].filter(({ name }) => names.has(name));
  return [...names].flatMap((name) => nodeNamed(snapshot, name) ?? []);
}

/** The mutable list of nodes. A chunk that belongs to a snapshot is copied before it changes. */
export class NodeList {
  #chunks: NodeInfo[][] = [];
  /** The chunks created since the last snapshot, which no snapshot contains. */
  readonly #own = new Set<NodeInfo[]>();
  #taken: readonly Chunk[] | undefined;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  at(index: number): NodeInfo {
    return (this.#chunks[index >> CHUNK_BITS] as NodeInfo[])[index & CHUNK_MASK] as NodeInfo;
  }

  set(index: number, info: NodeInfo): void {
    const at = index >> CHUNK_BITS;
    let chunk = this.#chunks[at];
    if (chunk === undefined || !this.#own.has(chunk)) {
      chunk = chunk === undefined ? [] : chunk.slice();
      this.#own.add(chunk);
      // A snapshot may contain the outer array too.
      if (this.#taken !== undefined) this.#chunks = this.#chunks.slice();
      this.#taken = undefined;
      this.#chunks[at] = chunk;
    }
    chunk[index & CHUNK_MASK] = info;
    this.#size = Math.max(this.#size, index + 1);
  }

  /** Moves the last node to the index of the removed one. Returns the moved node, if any. */
  remove(index: number): NodeInfo | undefined {
    const last = this.#size - 1;
    const moved = this.at(last);
    if (index !== last) this.set(index, moved);
    this.set(last, moved);
    const chunk = this.#chunks[last >> CHUNK_BITS] as NodeInfo[];
    chunk.pop();
    if (chunk.length === 0) this.#chunks.pop();
    this.#size = last;
    return index === last ? undefined : moved;
  }

  chunks(): readonly Chunk[] {
    if (this.#taken === undefined) {
      this.#taken = this.#chunks;
      this.#own.clear();
    }
    return this.#taken;
  }
}
