// Converts objects between the served versions of a kind and the one version in which the server stores them.
// Models the round trip of apimachinery's codecs: decode, default, convert, store, convert back.
import type { Kind } from './kind.ts';
import type { KubeObject } from './shared/object/object.ts';
import type { Release } from './shared/releases/release.ts';

/** The kind in which the server stores objects of this kind. For nearly all kinds it is the kind itself. */
export function storedKindOf(kind: Kind): Kind {
  return kind.storedAs?.kind ?? kind;
}

/** Whether the server stores objects in this version, and not in another one or not at all. */
export function isStored(kind: Kind): boolean {
  return kind.computed !== true && kind.storedAs === undefined;
}

/** Cached conversions. Stored objects are immutable, so each needs only one. */
const shown = new Map<Kind, WeakMap<KubeObject, KubeObject>>();

/** Converts a stored object to this version. */
export function asServed(kind: Kind, stored: KubeObject): KubeObject {
  const { storedAs } = kind;
  if (storedAs === undefined) return stored;
  let known = shown.get(kind);
  if (known === undefined) shown.set(kind, (known = new WeakMap()));
  let object = known.get(stored);
  if (object === undefined) known.set(stored, (object = storedAs.fromStored(stored)));
  return object;
}

/**
 * Converts a decoded object to the stored version, after setting the defaults of its own version. Callers must pass
 * their own copy.
 */
export function asStored(kind: Kind, object: KubeObject, release: Release): KubeObject {
  if (kind.storedAs === undefined) return object;
  kind.setDefaults?.(object, release);
  return kind.storedAs.toStored(object, release);
}

/** The name of a kind's internal Go type, for example `core.ConfigMap`. */
export function internalTypeName(kind: Kind): string {
  if (kind.custom !== undefined) return 'unstructured.Unstructured';
  const { group, kind: name } = storedKindOf(kind);
  return `${group === '' ? 'core' : group.split('.')[0]}.${name}`;
}
