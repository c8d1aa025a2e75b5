// The scheduler's copy of nodes and their pods. It includes assumed pods: those that have a chosen node but are not yet
// seen bound.
// Models pkg/scheduler/backend/cache/cache.go.
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { Nominations } from './nominations.ts';
import { emptyNodeInfo, type NodeInfo, withNode, withoutPod, withPod } from './node-info.ts';
import { type PodInfo, podInfoOf, ShapeTable } from './pod-info.ts';
import { NodeList, type Snapshot } from './snapshot.ts';
import { VolumeUse } from './volume-use.ts';
import { PlacedCounts } from './placed-counts.ts';

interface PlacedPod {
  readonly info: PodInfo;
  readonly nodeName: string;
}

const MAX_LISTED_PODS = 32;

export class SchedulerCache {
  readonly volumeUse = new VolumeUse();
  readonly placed = new PlacedCounts();
  readonly #list = new NodeList();
  readonly #indexes = new Map<string, number>();
  readonly #placed = new Map<string, PlacedPod>();
  /** Pods on nodes that the cache does not have yet, by the node's name. */
  readonly #podsOfUnknownNodes = new Map<string, Set<string>>();
  readonly #shapes = new ShapeTable();
  #imageNodes: ReadonlyMap<string, number> = new Map();
  #antiAffineCount = 0;
  /** The node of each pod with preferences about other pods, by its uid. */
  readonly #preferring = new Map<string, string>();
  #preferringNodes: Snapshot['preferringNodes'] = [];
  readonly #nominations = new Nominations();

  podInfo(pod: Pod): PodInfo {
    return podInfoOf(pod, this.#shapes);
  }

  /** The node of a pod, assumed or bound. */
  nodeOf(podUid: string): string | undefined {
    return this.#placed.get(podUid)?.nodeName;
  }

  snapshot(): Snapshot {
    return {
      size: this.#list.size,
      chunks: this.#list.chunks(),
      indexes: this.#indexes,
      imageNodes: this.#imageNodes,
      antiAffineCount: this.#antiAffineCount,
      preferringNodes: this.#preferringNodes,
      nominated: this.#nominations.byNode,
    };
  }

  /**
   * Reserves a place on a node for a pod whose victims are still terminating. An empty name removes the reservation.
   */
  nominate(pod: Pod, nodeName: string): void {
    this.#nominations.remove(pod.metadata.uid);
    if (nodeName !== '') this.#nominations.add(this.podInfo(pod), nodeName);
  }

  /** The node that a waiting pod is nominated for. Empty if there is none. */
  nominatedNodeOf(podUid: string): string {
    return this.#nominations.nodeOf(podUid);
  }

  /** Adds the pod to its node. If the cache already has the pod, for example as assumed, it is replaced. */
  putPod(pod: Pod, nodeName: string): void {
    const uid = pod.metadata.uid;
    this.removePod(uid);
    this.#nominations.remove(uid);
    const info = this.podInfo(pod);
    this.#placed.set(uid, { info, nodeName });
    this.volumeUse.put(pod, nodeName);
    if (!this.#change(nodeName, info, 1)) {
      const uids = this.#podsOfUnknownNodes.get(nodeName) ?? new Set();
      uids.add(uid);
      this.#podsOfUnknownNodes.set(nodeName, uids);
    }
    if (info.requiredAntiAffinity.length > 0) this.#antiAffineCount += 1;
    if (!info.hasPreferences) return;
    this.#preferring.set(uid, nodeName);
    this.#listPreferringNodes();
  }

  removePod(uid: string): void {
    const placed = this.#placed.get(uid);
    if (placed === undefined) return;
    this.#placed.delete(uid);
    this.volumeUse.remove(uid);
    const { info, nodeName } = placed;
    if (!this.#change(nodeName, info, -1)) this.#podsOfUnknownNodes.get(nodeName)?.delete(uid);
    if (info.requiredAntiAffinity.length > 0) this.#antiAffineCount -= 1;
    if (info.hasPreferences && this.#preferring.delete(uid)) this.#listPreferringNodes();
  }

  #listPreferringNodes(): void {
    this.#preferringNodes = this.#preferring.size > MAX_LISTED_PODS ? 'many' : [...new Set(this.#preferring.values())];
  }

  putNode(node: KubeNode): void {
    const { name } = node.metadata;
    const index = this.#indexes.get(name);
    if (index !== undefined) {
      const known = this.#list.at(index);
      const next = withNode(known, node);
      this.#list.set(index, next);
      if (known.zone !== next.zone) {
        this.placed.addNode(known, -1);
        this.placed.addNode(next, 1);
      }
      if (known.node.status.images !== node.status.images) this.#countImages(known, next);
      return;
    }
    let info = emptyNodeInfo(node);
    for (const uid of this.#podsOfUnknownNodes.get(name) ?? []) {
      const placed = this.#placed.get(uid);
      if (placed !== undefined) info = withPod(info, placed.info);
    }
    this.#podsOfUnknownNodes.delete(name);
    this.#indexes.set(name, this.#list.size);
    this.#list.set(this.#list.size, info);
    this.placed.addNode(info, 1);
    this.#countImages(undefined, info);
  }

  removeNode(name: string): void {
    const index = this.#indexes.get(name);
    if (index === undefined) return;
    const gone = this.#list.at(index);
    this.placed.addNode(gone, -1);
    const moved = this.#list.remove(index);
    this.#indexes.delete(name);
    if (moved !== undefined) this.#indexes.set(moved.name, index);
    this.#countImages(gone, undefined);
    const left = [...this.#placed].filter(([, placed]) => placed.nodeName === name).map(([uid]) => uid);
    if (left.length > 0) this.#podsOfUnknownNodes.set(name, new Set(left));
  }

  /** False if the cache does not have the node. */
  #change(nodeName: string, pod: PodInfo, change: 1 | -1): boolean {
    const index = this.#indexes.get(nodeName);
    if (index === undefined) return false;
    const node = this.#list.at(index);
    this.#list.set(index, change > 0 ? withPod(node, pod) : withoutPod(node, pod));
    this.placed.add(pod.shape, node, change);
    return true;
  }

  #countImages(before: NodeInfo | undefined, after: NodeInfo | undefined): void {
    const counts = new Map(this.#imageNodes);
    for (const name of before?.images.keys() ?? []) counts.set(name, (counts.get(name) ?? 1) - 1);
    for (const name of after?.images.keys() ?? []) counts.set(name, (counts.get(name) ?? 0) + 1);
    this.#imageNodes = counts;
  }
}
