// Identifies an object by its kind, namespace and name.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ObjectName } from './model-types.ts';

export function objectNameOf({ kind, metadata: { namespace, name } }: KubeObject): ObjectName {
  return { kind, namespace, name };
}

export function nameKey({ kind, namespace, name }: ObjectName): string {
  return `${kind}/${namespace}/${name}`;
}

/** Such as `Deployment web`. */
export function titleOf(object: KubeObject | ObjectName): string {
  return `${object.kind} ${'metadata' in object ? object.metadata.name : object.name}`;
}
