// Keeps live copies of objects, and finds them by namespace, owner and node. All users of a resource share one watch.
import { controllerOf, podWarningOf, type KubeObject, type WatchEvent } from '../../lab-cluster/index.ts';
import { Emitter, type Subscription } from '../lab/emitter.ts';
import type { KubeApi, WatchSession } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { collectionPath, resourceByKind } from '../../lab-cluster/clients/kubectl/resources.ts';
import { type Definition, definitionsPlural, isCustomObject, resourceByPlural, setDefinitions } from './resources.ts';
import type { KubeEvent, Pod } from './shapes.ts';
import { keyText } from './owners.ts';
import { hasReadyEndpoint, serviceOf, slicesPlural } from './endpoints.ts';
import { healthOf, type Surroundings } from './summary.ts';
import { trim } from './trim.ts';

export interface Change {
  readonly plural: string;
  readonly type: 'added' | 'changed' | 'deleted';
  readonly object: KubeObject;
  readonly previous?: KubeObject;
  /**
   * No deletion was observed: the object was missing after the watch was opened again, for example after a rewind, or
   * the cluster ended.
   */
  readonly lost?: true;
}

/** Delay before a closed watch is opened again, so that a server that rejects it gets few requests. */
const reopenMs = 500;
/** How long a reopened watch may take to list the known objects. After that, the missing ones are dropped. */
const graceMs = 1000;

interface Held {
  /** How often `hold` was called for the resource and not disposed yet. */
  holders: number;
  readonly objects: Map<string, KubeObject>;
  /**
   * `namespace:default`, `unowned:default`, `owner:UID`, `broken:UID of the owner`, `node:NAME`, `warning:UID`,
   * `serves:SERVICE` → keys.
   */
  readonly index: Map<string, Set<string>>;
  /** True if the existing objects have arrived. An object that is not here is then not in the cluster. */
  isListed: boolean;
  /** Keys of objects from the previous watch that the new one has not listed yet. */
  readonly stale: Set<string>;
  session: WatchSession | undefined;
  timer: ReturnType<typeof setTimeout> | undefined;
}

export class LiveStore {
  readonly #api: KubeApi;
  readonly #held = new Map<string, Held>();
  readonly #changes = new Emitter<readonly Change[]>();
  readonly #listings = new Emitter<string>();
  readonly #resources = new Emitter<void>();
  #connected = false;

  constructor(api: KubeApi) {
    this.#api = api;
  }

  readonly onChange = this.#changes.event;
  /** Fires with the resource when its existing objects have arrived. */
  readonly onListed = this.#listings.event;

  /** Fires when custom resources appear, change or disappear. Their definitions must be held. */
  readonly onResources = this.#resources.event;

  /** Call this when a cluster is ready. Opens the watches of all held resources. */
  connect(): void {
    this.#connected = true;
    for (const [plural, held] of this.#held) this.#open(plural, held);
  }

  /** Call this when the cluster has ended. Drops all objects. */
  disconnect(): void {
    this.#connected = false;
    for (const [plural, held] of this.#held) {
      this.#close(held);
      held.isListed = false;
      this.#drop(plural, held, [...held.objects.keys()]);
    }
  }

  /** Keeps live copies of these resources until the result is disposed. */
  hold(...plurals: readonly string[]): Subscription {
    for (const plural of plurals) this.#holdOne(plural);
    let done = false;
    return {
      dispose: () => {
        if (done) return;
        done = true;
        for (const plural of plurals) this.#release(plural);
      },
    };
  }

  /** False until the existing objects of the resource have arrived. */
  isListed(plural: string): boolean {
    return this.#held.get(plural)?.isListed ?? false;
  }

  get(plural: string, key: string): KubeObject | undefined {
    return this.#held.get(plural)?.objects.get(key);
  }

  list(plural: string): readonly KubeObject[] {
    return [...(this.#held.get(plural)?.objects.values() ?? [])];
  }

  count(plural: string): number {
    return this.#held.get(plural)?.objects.size ?? 0;
  }

  inNamespace(plural: string, namespace: string): readonly KubeObject[] {
    return this.#indexed(plural, `namespace:${namespace}`);
  }

  countInNamespace(plural: string, namespace: string): number {
    return this.#held.get(plural)?.index.get(`namespace:${namespace}`)?.size ?? 0;
  }

  /** Objects of a namespace that have no owner with a row in the explorer. */
  unowned(plural: string, namespace: string): readonly KubeObject[] {
    return this.#indexed(plural, `unowned:${namespace}`);
  }

  countUnowned(plural: string, namespace: string): number {
    return this.#held.get(plural)?.index.get(`unowned:${namespace}`)?.size ?? 0;
  }

  /** What other objects say about the state of this one. */
  surroundingsOf(object: KubeObject): Surroundings {
    if (object.kind !== 'Service' || isCustomObject(object)) return { brokenPod: this.brokenPod(object) };
    return { hasEndpoints: this.#indexed(slicesPlural, `serves:${keyText(object.metadata)}`).length > 0 };
  }

  /** A broken pod of a workload. Pods and ReplicaSets must be held. */
  brokenPod({ kind, metadata }: KubeObject): Pod | undefined {
    const owners =
      kind === 'Deployment' ? this.ownedBy('replicasets', metadata.uid).map((set) => set.metadata.uid) : [metadata.uid];
    const held = this.#held.get('pods');
    for (const uid of owners) {
      for (const key of held?.index.get(`broken:${uid}`) ?? []) return held?.objects.get(key) as Pod | undefined;
    }
    return undefined;
  }

  ownedBy(plural: string, uid: string): readonly KubeObject[] {
    return this.#indexed(plural, `owner:${uid}`);
  }

  onNode(node: string): readonly KubeObject[] {
    return this.#indexed('pods', `node:${node}`);
  }

  #indexed(plural: string, entry: string): readonly KubeObject[] {
    const held = this.#held.get(plural);
    const keys = held?.index.get(entry);
    if (held === undefined || keys === undefined) return [];
    return [...keys].map((key) => held.objects.get(key)).filter((object) => object !== undefined);
  }

  #holdOne(plural: string): void {
    let held = this.#held.get(plural);
    if (held === undefined) {
      held = {
        holders: 0,
        objects: new Map(),
        index: new Map(),
        isListed: false,
        stale: new Set(),
        session: undefined,
        timer: undefined,
      };
      this.#held.set(plural, held);
      if (this.#connected) this.#open(plural, held);
    }
    held.holders += 1;
  }

  #release(plural: string): void {
    const held = this.#held.get(plural);
    if (held === undefined || --held.holders > 0) return;
    this.#close(held);
    this.#held.delete(plural);
  }

  #open(plural: string, held: Held): void {
    const resource = resourceByPlural(plural);
    if (resource === undefined || held.session !== undefined) return;
    held.session = this.#api.watch(collectionPath(resource), {
      frames: (frames) => this.#receive(plural, held, frames),
      closed: () => this.#reopen(plural, held),
    });
  }

  #close(held: Held): void {
    clearTimeout(held.timer);
    held.timer = undefined;
    held.session?.cancel();
    held.session = undefined;
  }

  #reopen(plural: string, held: Held): void {
    held.session = undefined;
    if (!this.#connected || this.#held.get(plural) !== held) return;
    for (const key of held.objects.keys()) held.stale.add(key);
    clearTimeout(held.timer);
    held.timer = setTimeout(() => {
      this.#open(plural, held);
      held.timer = setTimeout(() => this.#drop(plural, held, [...held.stale]), graceMs);
    }, reopenMs);
  }

  #drop(plural: string, held: Held, keys: readonly string[]): void {
    held.stale.clear();
    const changes: Change[] = [];
    for (const key of keys) {
      const object = held.objects.get(key);
      if (object === undefined) continue;
      this.#remove(held, key, object);
      changes.push({ plural, type: 'deleted', object, lost: true });
    }
    this.#report(plural, changes);
  }

  #report(plural: string, changes: readonly Change[]): void {
    if (changes.length === 0) return;
    if (plural === definitionsPlural) this.#followDefinitions();
    this.#changes.fire(changes);
  }

  /** A resource with another version needs another watch. */
  #followDefinitions(): void {
    const changed = setDefinitions(this.list(definitionsPlural) as readonly Definition[]);
    for (const plural of changed) {
      const held = this.#held.get(plural);
      if (held === undefined) continue;
      this.#close(held);
      this.#drop(plural, held, [...held.objects.keys()]);
      if (this.#connected) this.#open(plural, held);
    }
    if (changed.length > 0) this.#resources.fire();
  }

  #receive(plural: string, held: Held, frames: readonly WatchEvent[]): void {
    const changes: Change[] = [];
    for (const frame of frames) {
      if (frame.type === 'ERROR' || frame.type === 'BOOKMARK') continue;
      const key = keyText(frame.object.metadata);
      const previous = held.objects.get(key);
      held.stale.delete(key);
      if (previous !== undefined) this.#remove(held, key, previous);
      if (frame.type === 'DELETED') {
        changes.push({ plural, type: 'deleted', object: previous ?? trim(plural, frame.object) });
        continue;
      }
      const trimmed = trim(plural, frame.object);
      const object = plural === 'pods' ? this.#withWarning(trimmed) : trimmed;
      put(held, key, object);
      if (plural === 'events') changes.push(...this.#noteWarning(object));
      changes.push(
        previous === undefined ? { plural, type: 'added', object } : { plural, type: 'changed', object, previous },
      );
    }
    this.#report(plural, changes);
    if (held.isListed) return;
    held.isListed = true;
    this.#listings.fire(plural);
  }

  /** Only events say that the probes or mounts of a pod fail, not its status. The events may arrive before the pod. */
  #withWarning(pod: Pod): Pod {
    const event: KubeEvent | undefined = this.#indexed('events', `warning:${pod.metadata.uid}`).at(-1);
    const warning = event && podWarningOf(event);
    return warning === undefined ? pod : { ...pod, warning };
  }

  #noteWarning(event: KubeEvent): readonly Change[] {
    if (podWarningOf(event) === undefined) return [];
    const { namespace, name, uid } = event.involvedObject ?? {};
    const held = this.#held.get('pods');
    const key = `${namespace}/${name}`;
    const pod = held?.objects.get(key);
    if (held === undefined || pod === undefined || pod.metadata.uid !== uid) return [];
    const object = this.#withWarning(pod);
    this.#remove(held, key, pod);
    put(held, key, object);
    return [{ plural: 'pods', type: 'changed', object, previous: pod }];
  }

  #remove(held: Held, key: string, object: KubeObject): void {
    held.objects.delete(key);
    for (const entry of entriesOf(object)) {
      const keys = held.index.get(entry);
      keys?.delete(key);
      if (keys?.size === 0) held.index.delete(entry);
    }
  }
}

function entriesOf(object: KubeObject): readonly string[] {
  const { namespace } = object.metadata;
  const owner = controllerOf(object);
  const { spec } = object as KubeObject & { readonly spec?: { readonly nodeName?: string } };
  const entries: string[] = [];
  if (namespace !== undefined) {
    entries.push(`namespace:${namespace}`);
    if (owner === undefined || resourceByKind(owner.apiVersion, owner.kind)?.namespaced !== true)
      entries.push(`unowned:${namespace}`);
  }
  if (owner !== undefined) entries.push(`owner:${owner.uid}`);
  if (isCustomObject(object)) return entries;
  if (owner !== undefined && object.kind === 'Pod' && isBroken(object)) entries.push(`broken:${owner.uid}`);
  if (spec?.nodeName !== undefined) entries.push(`node:${spec.nodeName}`);
  if (object.kind === 'EndpointSlice' && hasReadyEndpoint(object)) entries.push(`serves:${keyText(serviceOf(object))}`);
  const event: KubeEvent = object;
  if (event.kind === 'Event' && podWarningOf(event) !== undefined) entries.push(`warning:${event.involvedObject?.uid}`);
  return entries;
}

function put(held: Held, key: string, object: KubeObject): void {
  held.objects.set(key, object);
  for (const entry of entriesOf(object)) addTo(held.index, entry, key);
}

/** A pod that has failed for good is replaced by its controller, so it does not break its workload. */
export function isBroken(pod: Pod): boolean {
  return pod.status?.phase !== 'Failed' && healthOf(pod).health === 'broken';
}

function addTo(index: Map<string, Set<string>>, entry: string, key: string): void {
  const keys = index.get(entry);
  if (keys === undefined) index.set(entry, new Set([key]));
  else keys.add(key);
}
