// The objects of a build, with all identities that they have had. Searches by name do not visit the other objects.
import { fail } from './failure.ts';
import { type Mapping, mapIn, scalar, type Spot, textAt } from './tree/nodes.ts';

/** In a selector or a field specification, an empty or absent part matches anything. */
export interface Type {
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
}

export interface Id extends Required<Type> {
  readonly name: string;
  readonly namespace: string;
}

export interface Resource {
  node: Mapping;
  /** The file that has it, or the kustomization that generates it. */
  readonly source: string;
  /** Its number among the objects of its file. Absent for a generated object. */
  readonly index?: number;
  /** The oldest first. Patches and references may use any of them. */
  readonly earlier: Id[];
  readonly prefixes: string[];
  readonly suffixes: string[];
  /** The names of the `vars` that read it. */
  readonly variables: string[];
  /** Its final name gets a hash of its data. */
  isHashed?: boolean;
  isOfChart?: boolean;
  /** A step that would have changed it has failed. */
  isUnsure?: boolean;
  /** In a draft: its name without affixes or hash, which its references get. */
  plainName?: string;
  /** The value of the annotation `config.kubernetes.io/origin`. */
  provenance?: string;
  /** The value of the annotation `alpha.config.kubernetes.io/transformations`. */
  transformations?: string;
}

export function createResource(node: Mapping, source: string, index?: number): Resource {
  return {
    node,
    source,
    ...(index !== undefined && { index }),
    earlier: [],
    prefixes: [],
    suffixes: [],
    variables: [],
  };
}

export function typeOf(apiVersion: string, kind: string): Required<Type> {
  const slash = apiVersion.indexOf('/');
  return { group: apiVersion.slice(0, Math.max(0, slash)), version: apiVersion.slice(slash + 1), kind };
}

export function idOf({ node }: { readonly node: Mapping }): Id {
  const { group, version, kind } = typeOf(textAt(node, 'apiVersion'), textAt(node, 'kind'));
  return {
    group,
    version,
    kind,
    name: textAt(node, 'metadata', 'name'),
    namespace: textAt(node, 'metadata', 'namespace'),
  };
}

export function allIdsOf(resource: Resource): readonly Id[] {
  return [...resource.earlier, idOf(resource)];
}

export function firstIdOf(resource: Resource): Id {
  return resource.earlier[0] ?? idOf(resource);
}

/** Must be called before a change of the name, namespace or kind. */
export function rememberId(resource: Resource): void {
  const id = idOf(resource);
  resource.earlier.push({ ...id, namespace: scopeOf(id) });
}

export function setMetadata({ node }: Resource, field: 'name' | 'namespace', text: string, spot: Spot): void {
  mapIn(node, 'metadata', spot).fields.set(field, scalar(text, spot));
}

/** kustomize knows the kinds of Kubernetes 1.21. It takes all others, such as a ClusterIssuer, for namespaced. */
const CLUSTER_WIDE: ReadonlyMap<string, readonly string[]> = new Map([
  ['', ['ComponentStatus', 'Namespace', 'Node', 'PersistentVolume']],
  ['admissionregistration.k8s.io', ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']],
  ['apiextensions.k8s.io', ['CustomResourceDefinition']],
  ['apiregistration.k8s.io', ['APIService']],
  ['certificates.k8s.io', ['CertificateSigningRequest']],
  ['networking.k8s.io', ['IngressClass']],
  ['node.k8s.io', ['RuntimeClass']],
  ['rbac.authorization.k8s.io', ['ClusterRole', 'ClusterRoleBinding']],
  ['scheduling.k8s.io', ['PriorityClass']],
  ['storage.k8s.io', ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment']],
]);
const ONLY_AS_BETA = new Set(['PodSecurityPolicy', 'FlowSchema', 'PriorityLevelConfiguration']);

export function isClusterWide({ group = '', version, kind = '' }: Type): boolean {
  if (version === 'v1beta1' && ONLY_AS_BETA.has(kind)) return true;
  return (version === 'v1' || version === 'v1beta1') && CLUSTER_WIDE.get(group)?.includes(kind) === true;
}

export const NO_NAMESPACE = '_non_namespaceable_';

/** The namespace by which kustomize compares objects. */
export function scopeOf(id: Id): string {
  return isClusterWide(id) ? NO_NAMESPACE : id.namespace || 'default';
}

export function hasType(id: Type, { group, version, kind }: Type): boolean {
  return (!kind || kind === id.kind) && (!group || group === id.group) && (!version || version === id.version);
}

export function keyOf(id: Id): string {
  return `${id.group} ${id.version} ${id.kind} ${scopeOf(id)} ${id.name}`;
}

export function typeText({ group, version, kind }: Type): string {
  return `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}`;
}

export function idText(id: Partial<Id>): string {
  return `${typeText(id)}/${id.name || '[noName]'}.${id.namespace || '[noNs]'}`;
}

/** Keeps the order in which the objects were added. */
export class Resources {
  /** Object → the key of its present identity. */
  readonly #keys = new Map<Resource, string>();
  readonly #counts = new Map<string, number>();
  /** It may still list an object under a name that the object has lost. */
  readonly #byName = new Map<string, Set<Resource>>();

  get all(): readonly Resource[] {
    return [...this.#keys.keys()];
  }

  add(resource: Resource): void {
    this.update(resource);
    if (!this.isRepeated(resource)) return;
    this.remove(resource);
    fail(`may not add resource with an already registered id: ${idText(idOf(resource))}`);
  }

  /** Must be called after a change that may have renamed the object. */
  update(resource: Resource): void {
    const key = keyOf(idOf(resource));
    this.#count(this.#keys.get(resource), -1);
    this.#count(key, 1);
    this.#keys.set(resource, key);
    for (const { name } of allIdsOf(resource))
      this.#byName.set(name, (this.#byName.get(name) ?? new Set<Resource>()).add(resource));
  }

  remove(resource: Resource): void {
    this.#count(this.#keys.get(resource), -1);
    this.#keys.delete(resource);
  }

  isRepeated(resource: Resource): boolean {
    return (this.#counts.get(this.#keys.get(resource) ?? '') ?? 0) > 1;
  }

  /** The objects that have or once had the name. */
  named(name: string): readonly Resource[] {
    return [...(this.#byName.get(name) ?? [])].filter(
      (one) => this.#keys.has(one) && allIdsOf(one).some((id) => id.name === name),
    );
  }

  /** The objects that have or once had the identity. */
  withId(id: Id): readonly Resource[] {
    const key = keyOf(id);
    return this.named(id.name).filter((one) => allIdsOf(one).some((other) => keyOf(other) === key));
  }

  #count(key: string | undefined, change: number): void {
    if (key !== undefined) this.#counts.set(key, (this.#counts.get(key) ?? 0) + change);
  }
}
