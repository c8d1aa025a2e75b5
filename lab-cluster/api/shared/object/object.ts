// The fields that all Kubernetes objects share. Objects are plain, immutable and shared, so code must never change one
// in place.

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
  readonly blockOwnerDeletion?: boolean;
}

export interface ObjectMeta {
  readonly name: string;
  readonly generateName?: string;
  readonly namespace?: string;
  readonly uid: string;
  /** The etcd revision of the last change, in decimal. */
  readonly resourceVersion: string;
  readonly generation?: number;
  /** The date in the cluster (`base/sim/calendar.ts`), in RFC 3339 with whole seconds, in UTC. */
  readonly creationTimestamp: string;
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly OwnerReference[];
  readonly finalizers?: readonly string[];
  /** Which client set which fields, for server-side apply. */
  readonly managedFields?: readonly ManagedFieldsEntry[];
}

/** Models `metav1.ManagedFieldsEntry`. */
export interface ManagedFieldsEntry {
  readonly manager?: string;
  readonly operation?: 'Apply' | 'Update';
  readonly apiVersion?: string;
  readonly time?: string;
  readonly fieldsType?: 'FieldsV1';
  /** A tree of `f:field`, `k:{"name":"c"}`, `v:value` and `.`. */
  readonly fieldsV1?: Readonly<Record<string, unknown>>;
  readonly subresource?: string;
}

export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMeta;
}

/** An object as a client sends it, before the server sets the other fields. */
export type Draft<T extends KubeObject> = Omit<T, 'metadata' | 'status'> & {
  readonly metadata: Partial<ObjectMeta>;
  readonly status?: unknown;
};

/** Models `metav1.Condition` and similar older types. */
export interface Condition {
  readonly type: string;
  readonly status: 'True' | 'False' | 'Unknown';
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
  readonly lastUpdateTime?: string;
  readonly lastProbeTime?: string | null;
  readonly observedGeneration?: number;
}

/** The controller that owns `object`, if any (`metav1.GetControllerOf`). */
export function controllerOf(object: KubeObject): OwnerReference | undefined {
  const owners = object.metadata.ownerReferences;
  // Dozens of handlers ask this for every change of a pod, which seldom has a second owner.
  return owners?.[0]?.controller === true ? owners[0] : owners?.find((owner) => owner.controller === true);
}

/**
 * The object of `kind` that controls `object`. Undefined if an object of another kind does, or if the owner no longer
 * exists, even if a new object has its name. Models resolveControllerRef.
 */
export function controllerIn<T extends KubeObject>(
  source: { get(key: string): T | undefined },
  kind: { readonly kind: string },
  object: KubeObject,
): T | undefined {
  const owner = controllerOf(object);
  if (owner?.kind !== kind.kind) return undefined;
  const { namespace } = object.metadata;
  const found = source.get(keyIn(namespace, owner.name));
  return found?.metadata.uid === owner.uid ? found : undefined;
}

/** The key in queues and stores: `namespace/name`, or just `name` for cluster-wide objects. */
export function keyOf({
  metadata,
}: {
  readonly metadata: { readonly name: string; readonly namespace?: string };
}): string {
  return keyIn(metadata.namespace, metadata.name);
}

/**
 * Recent keys by name. Many maps hold the key of an object, and they find a string faster if they have seen it before.
 */
const recentKeys = new Map<string, { readonly namespace: string; readonly key: string }>();
const KEY_LIMIT = 512;

function keyIn(namespace: string | undefined, name: string): string {
  if (namespace === undefined) return name;
  const known = recentKeys.get(name);
  if (known?.namespace === namespace) return known.key;
  const key = `${namespace}/${name}`;
  if (recentKeys.size >= KEY_LIMIT) recentKeys.clear();
  recentKeys.set(name, { namespace, key });
  return key;
}
