// Checks whether the namespace and name of an object in a body match the URL.
import type { Kind } from '../../../api/kind.ts';
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';

type SentMeta = { -readonly [Key in keyof ObjectMeta]?: ObjectMeta[Key] };

/** Sets the namespace of the URL if the object has none. Another namespace is an error. */
export function matchNamespace(kind: Kind, object: KubeObject, namespace: string | undefined): Status | undefined {
  const metadata: SentMeta = object.metadata;
  if (!kind.namespaced) {
    if (metadata.namespace !== undefined) delete metadata.namespace;
    return undefined;
  }
  if (metadata.namespace === undefined || metadata.namespace === '') {
    if (namespace !== undefined) metadata.namespace = namespace;
    return undefined;
  }
  if (metadata.namespace === namespace) return undefined;
  return badRequest('the namespace of the provided object does not match the namespace sent on the request');
}

export function matchName({ metadata }: KubeObject, name: string): Status | undefined {
  const { name: sentName = '' }: SentMeta = metadata;
  if (sentName === name) return undefined;
  if (sentName === '')
    return badRequest(`the name of the object (${name} based on URL) was undeterminable: name must be provided`);
  return badRequest(`the name of the object (${sentName}) does not match the name on the URL (${name})`);
}
