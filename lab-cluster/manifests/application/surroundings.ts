// The objects of an application with their indexes, as rules see them. An index is built when a rule first needs it.
import { isServedGroup } from '../../api/registry.ts';
import { groupOf } from '../../api/custom/catalog-for.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { LabelSelector } from '../../api/shared/selectors/label-selector.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { ObjectName } from './model-types.ts';
import { kindsWithPods, POD_PATHS, type Workload, workloadOf } from './workload.ts';
import { BASE_RELEASE, type Release } from '../../api/shared/releases/release.ts';

export interface ApplicationInput {
  /**
   * Valid objects with their defaults. A manifest that names no namespace has none here, and fits into every namespace.
   * Files may have several versions of one object. A link is whole if one version fits.
   */
  readonly objects: Iterable<KubeObject>;
  /** `cluster`: these are all objects, so what is absent is missing. `files`: what is absent may exist elsewhere. */
  readonly scope: 'files' | 'cluster';
  /**
   * Manifests that exist, but whose content is unknown: templates, patches, and those whose errors leave it in doubt.
   */
  readonly unreadable?: readonly ObjectName[];
  /** Requests that pods were seen to send to Services. */
  readonly calls?: readonly SeenCall[];
  /** Default: the built-in images. */
  readonly images?: ImageCatalogue;
  /**
   * It decides the version of the Pod Security Standards, and the defaults of pod-level resources. Default: the oldest.
   */
  readonly release?: Release | undefined;
}

export interface SeenCall {
  /** The workload of the pod. */
  readonly from: ObjectName;
  readonly to: ObjectName;
  readonly hasFailed: boolean;
  /**
   * A program has tried a name that does not resolve. It may be secret, so the call counts only if a visible setting
   * has it, too.
   */
  readonly needsSetting?: boolean;
  /** Only the simulation has made this call, in place of an unknown program. */
  readonly isAssumed?: boolean;
}

const builtInImages = new ImageCatalogue();

export class Surroundings {
  readonly scope: ApplicationInput['scope'];
  readonly images: ImageCatalogue;
  readonly release: Release;
  readonly unreadable: readonly ObjectName[];
  readonly calls: readonly SeenCall[];
  readonly objects: readonly KubeObject[];
  /** Counts what would be wrong with other objects. Absent in the model that does this count. */
  readonly faultsIn: ((objects: readonly KubeObject[]) => number) | undefined;
  readonly #byKind: ReadonlyMap<string, readonly KubeObject[]>;
  readonly #byName = new Map<string, ReadonlyMap<string, readonly KubeObject[]>>();
  readonly #indexes = new Map<unknown, unknown>();
  readonly #topOwners = new Map<KubeObject, KubeObject>();

  constructor(
    { objects, scope, unreadable = [], calls = [], images = builtInImages, release = BASE_RELEASE }: ApplicationInput,
    faultsIn?: Surroundings['faultsIn'],
  ) {
    this.faultsIn = faultsIn;
    this.scope = scope;
    this.release = release;
    this.images = images;
    this.unreadable = unreadable;
    this.calls = calls;
    this.objects = [...objects];
    this.#byKind = grouped(this.objects, (object) => [kindKeyOf(object)]);
  }

  /**
   * The result of `build` for these objects, computed once. `build` is the key, so it must be a function of a module.
   */
  index<T>(build: (around: Surroundings) => T): T {
    if (!this.#indexes.has(build)) this.#indexes.set(build, build(this));
    return this.#indexes.get(build) as T;
  }

  /**
   * All objects of a kind, in all namespaces. Use it to build an index. A custom kind is written
   * `Certificate.cert-manager.io`.
   */
  ofKind<T extends KubeObject>(kind: string): readonly T[] {
    return (this.#byKind.get(kind) ?? []) as readonly T[];
  }

  /**
   * The objects with this name that an object in `namespace` can reach. Without a namespace: those of all namespaces.
   */
  named<T extends KubeObject>({ kind, namespace, name }: ObjectName): readonly T[] {
    const inSpace = (space: string): readonly KubeObject[] => this.#namesOf(kind).get(`${space}/${name}`) ?? [];
    return (namespace === undefined ? inSpace(ANYWHERE) : [...inSpace(namespace), ...inSpace(NOWHERE)]) as readonly T[];
  }

  /** The workloads and pods in `namespace` whose labels match. */
  selected(namespace: string | undefined, selector: LabelSelector): readonly Workload[] {
    const index = this.index(byLabel);
    const pairs = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => `${key}=${value}`);
    const spaces = namespace === undefined ? [ANYWHERE] : [namespace, NOWHERE];
    return spaces.flatMap((space) => {
      const lists = (pairs.length === 0 ? [''] : pairs).map((pair) => index.get(`${space}/${pair}`) ?? []);
      const ofValues = (selector.matchExpressions ?? []).flatMap(({ key, operator, values = [] }) =>
        operator === 'In' ? [[...new Set(values)].map((value) => index.get(`${space}/${key}=${value}`) ?? [])] : [],
      );
      const sizeOf = (parts: readonly (readonly Workload[])[]): number =>
        parts.reduce((sum, { length }) => sum + length, 0);
      const shortest = [...lists.map((list) => [list]), ...ofValues].reduce((best, parts) =>
        sizeOf(parts) < sizeOf(best) ? parts : best,
      );
      return shortest.flat().filter(({ labels }) => matchesSelector(selector, labels));
    });
  }

  /** The object that the user wrote: the Deployment of a pod. An object without a known owner is its own. */
  topOwner(object: KubeObject): KubeObject {
    const known = this.#topOwners.get(object);
    if (known !== undefined) return known;
    let top = object;
    // Owners can form a circle.
    for (let depth = 0; depth < MAX_OWNERS; depth++) {
      const owner = controllerOf(top);
      if (owner === undefined || !POD_PATHS.has(owner.kind)) break;
      const found = this.named({ ...owner, namespace: top.metadata.namespace }).find(
        ({ metadata }) => metadata.uid === owner.uid,
      );
      if (found === undefined) break;
      top = found;
    }
    if (top !== object) this.#topOwners.set(object, top);
    return top;
  }

  #namesOf(kind: string): ReadonlyMap<string, readonly KubeObject[]> {
    const keysOf = ({ metadata }: KubeObject): string[] =>
      [ANYWHERE, metadata.namespace ?? NOWHERE].map((space) => `${space}/${metadata.name}`);
    const names = this.#byName.get(kind) ?? grouped(this.ofKind(kind), keysOf);
    this.#byName.set(kind, names);
    return names;
  }
}

const MAX_OWNERS = 4;
/** Keys in the indexes: for the objects of all namespaces, and for those that name none. */
const ANYWHERE = '*';
const NOWHERE = '';

/** `Service`, or `Service.serving.knative.dev`: a custom kind may have the name of a built-in one. */
export function kindKeyOf({ apiVersion, kind }: KubeObject): string {
  const group = groupOf(apiVersion);
  return isServedGroup(group) || group === 'gateway.networking.k8s.io' ? kind : `${kind}.${group}`;
}

export function isInNamespace({ metadata }: KubeObject, namespace: string | undefined): boolean {
  return namespace === undefined || metadata.namespace === undefined || metadata.namespace === namespace;
}

export function grouped<T>(
  items: Iterable<T>,
  keysOf: (item: T) => readonly string[],
): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    for (const key of keysOf(item)) {
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [item]);
      else group.push(item);
    }
  }
  return groups;
}

function byLabel(around: Surroundings): ReadonlyMap<string, readonly Workload[]> {
  const workloads = kindsWithPods.flatMap((kind) => around.ofKind(kind).flatMap((object) => workloadOf(object) ?? []));
  return grouped(workloads, ({ object, labels }) => {
    const pairs = ['', ...Object.entries(labels).map(([key, value]) => `${key}=${value}`)];
    return [ANYWHERE, object.metadata.namespace ?? NOWHERE].flatMap((space) => pairs.map((pair) => `${space}/${pair}`));
  });
}
