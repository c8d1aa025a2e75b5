// Sends watch events to observers outside the simulation: first the present objects, then the changes of each slice.
import { collectionPath, storedResources } from '../clients/kubectl/resources.ts';
import { type Cluster, type KubeObject, type ObjectList, objectOf, type WatchEvent } from '../index.ts';
import { Backlog } from './backlog.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';

interface OpenWatch {
  readonly id: number;
  readonly path: string;
  readonly plural: string;
  /** Prefix of the watched objects: `pods/` or `pods/default/`. */
  readonly prefix: string;
  /** The objects as they were last sent. The event of a deletion contains the last one. */
  readonly sent: Map<string, KubeObject>;
  /** The revision up to which changes have been sent. Negative before the first events. */
  sentRevision: number;
}

/** A longer message would block the observer's thread for too long while it is decoded. */
const FRAMES_A_MESSAGE = 200;

/** It reads the store, so observers put no load on the API server, and also work while that is down. */
export class WatchFeed implements LabFeature {
  readonly #lab: Lab;
  readonly #open = new Map<number, OpenWatch>();
  #generation = 0;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** Watches a collection, in one namespace or in all. The next `afterChange` sends the first events. */
  open(cluster: Cluster, id: number, path: string): void {
    // A built-in kind that this release lacks counts as empty. Its objects can appear after an upgrade.
    if (!storedResources.some((resource) => collectionPath(resource) === path)) checkCollection(cluster, path);
    if (this.#open.size === 0) this.#generation = cluster.parts.store.generation;
    const prefix = `${objectOf({ method: 'GET', path })}/`;
    const plural = prefix.slice(0, prefix.indexOf('/'));
    this.#open.set(id, { id, path, plural, prefix, sent: new Map(), sentRevision: -1 });
  }

  close(id: number): void {
    this.#open.delete(id);
  }

  /**
   * After a rewind or a restore, tells observers that the earlier events are no longer valid, and sends all objects
   * again.
   */
  afterReplace(cluster: Cluster): void {
    this.#generation = cluster.parts.store.generation;
    for (const watch of this.#open.values()) {
      watch.sentRevision = -1;
      watch.sent.clear();
      this.#lab.post({ event: 'watch', watch: watch.id, frames: [], closed: true });
    }
    this.afterChange(cluster);
  }

  afterChange(cluster: Cluster): void {
    if (this.#open.size > 0 && cluster.parts.store.generation !== this.#generation) return this.afterReplace(cluster);
    const { isFull } = this.#lab.feature(Backlog);
    for (const watch of this.#open.values()) {
      if (watch.sentRevision === cluster.revision || (isFull && watch.sentRevision >= 0)) continue;
      const frames = watch.sentRevision < 0 ? this.#everything(cluster, watch) : this.#changes(cluster, watch);
      watch.sentRevision = cluster.revision;
      for (let from = 0; from < frames.length; from += FRAMES_A_MESSAGE) {
        this.#lab.post({
          event: 'watch',
          watch: watch.id,
          frames: frames.slice(from, from + FRAMES_A_MESSAGE),
          closed: false,
        });
      }
    }
  }

  #everything(cluster: Cluster, watch: OpenWatch): WatchEvent[] {
    // After a rewind, a custom resource may not exist.
    const { items = [] } = cluster.read({ method: 'GET', path: watch.path }).body as Partial<ObjectList>;
    return items.map((object) => {
      const { namespace, name } = object.metadata;
      watch.sent.set(
        namespace === undefined ? `${watch.plural}/${name}` : `${watch.plural}/${namespace}/${name}`,
        object,
      );
      return { type: 'ADDED', object };
    });
  }

  /** Several writes to one object in a slice become one event, because observers need only the newest version. */
  #changes(cluster: Cluster, watch: OpenWatch): WatchEvent[] {
    const latest = new Map<string, KubeObject | undefined>();
    for (const { object, next } of cluster.changesSince(watch.sentRevision))
      if (object.startsWith(watch.prefix)) latest.set(object, next);
    const frames: WatchEvent[] = [];
    for (const [name, next] of latest) {
      const before = watch.sent.get(name);
      if (next === undefined) {
        watch.sent.delete(name);
        if (before !== undefined) frames.push({ type: 'DELETED', object: before });
        continue;
      }
      watch.sent.set(name, next);
      frames.push({ type: before === undefined ? 'ADDED' : 'MODIFIED', object: next });
    }
    return frames;
  }
}

function checkCollection(cluster: Cluster, path: string): void {
  const response = cluster.read({ method: 'GET', path });
  if (response.code !== 200) throw new Error(`cannot watch ${path}: HTTP ${response.code}`);
  if (!Array.isArray((response.body as Partial<ObjectList>).items))
    throw new Error(`cannot watch ${path}: it is not a collection`);
}
