// Finds the objects of a kind that apply to a whole namespace, such as quotas and network policies.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';

/**
 * A manifest without a namespace goes with the others that name none. Whether it will share a named namespace is
 * unknown.
 */
export function inNamespaceOf<T extends KubeObject>(
  { metadata }: KubeObject,
  kind: string,
  around: Surroundings,
): readonly T[] {
  const kinds = around.index(byKind);
  const spaces = kinds.get(kind) ?? grouped(around.ofKind(kind), (object) => [object.metadata.namespace ?? '']);
  kinds.set(kind, spaces);
  return (spaces.get(metadata.namespace ?? '') ?? []) as readonly T[];
}

function byKind(): Map<string, ReadonlyMap<string, readonly KubeObject[]>> {
  return new Map();
}

/** Files can have several versions of one object, and only one of them is applied. */
export function isSameObject(one: KubeObject, other: KubeObject): boolean {
  return (
    one.kind === other.kind &&
    one.metadata.name === other.metadata.name &&
    one.metadata.namespace === other.metadata.namespace
  );
}

const MAX_SINGLE_PODS = 3;

/** Files with several versions of the object, or with many single pods, are examples that are not applied together. */
export function isAmongExamples(object: KubeObject, around: Surroundings): boolean {
  if (object.metadata.namespace === undefined && around.ofKind('Pod').length > MAX_SINGLE_PODS) return true;
  return around.named({ kind: object.kind, ...object.metadata }).length > 1;
}

export function nameOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}
