// The nodes that are reserved for pods whose victims are still terminating. Models
// pkg/scheduler/backend/queue/nominator.go.
import type { PodInfo } from './pod-info.ts';

export class Nominations {
  readonly #nodes = new Map<string, string>();
  /** Replaced with each change, because snapshots contain it. */
  #byNode: ReadonlyMap<string, readonly PodInfo[]> = new Map();

  get byNode(): ReadonlyMap<string, readonly PodInfo[]> {
    return this.#byNode;
  }

  nodeOf(podUid: string): string {
    return this.#nodes.get(podUid) ?? '';
  }

  add(info: PodInfo, nodeName: string): void {
    this.#nodes.set(info.pod.metadata.uid, nodeName);
    this.#byNode = new Map(this.#byNode).set(nodeName, [...(this.#byNode.get(nodeName) ?? []), info]);
  }

  remove(podUid: string): void {
    const nodeName = this.#nodes.get(podUid);
    if (nodeName === undefined) return;
    this.#nodes.delete(podUid);
    const left = (this.#byNode.get(nodeName) ?? []).filter(({ pod }) => pod.metadata.uid !== podUid);
    const next = new Map(this.#byNode);
    if (left.length === 0) next.delete(nodeName);
    else next.set(nodeName, left);
    this.#byNode = next;
  }
}
