// Keeps custom kinds apart from built-in ones of the same name, such as the Service of Knative. Texts choose their
// rules by that name.
import { findKind, kindOf } from '../../api/registry.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';

/** Adds the group to the kind of such an object. Returns any other object as it is. */
export function withDistinctKind(object: KubeObject): KubeObject {
  const { apiVersion, kind } = object;
  const isNamesake = kindOf(apiVersion, kind) === undefined && findKind(kind)?.kind === kind;
  return isNamesake ? { ...object, kind: `${kind}.${apiVersion.split('/')[0]}` } : object;
}
