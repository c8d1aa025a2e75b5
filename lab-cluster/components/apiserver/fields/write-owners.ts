// Computes field owners for the write operations: who writes, and which owners the object has afterwards.
import type { Kind } from '../../../api/kind.ts';
import type { ManagedFieldsList } from '../../../api/shared/object/managed-fields.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { WriteQuery } from '../rest/options.ts';
import type { ResourceCall } from '../call.ts';
import { managerName } from './manager-name.ts';
import { mergeTypeOf } from './kind-type.ts';
import { ownersAfterUpdate, ownersOfNew, type Writer } from './ownership.ts';
import { fitsType } from './typed-problems.ts';

export function writerOf(call: ResourceCall, query: WriteQuery, time: string): Writer {
  const { kind, subresource } = call.route;
  const manager = managerName(query.fieldManager, call.request.headers?.['user-agent']);
  const { apiVersion } = kind;
  return subresource === undefined
    ? { manager, operation: 'Update', apiVersion, time }
    : { manager, operation: 'Update', apiVersion, time, subresource };
}

/** The owners of a new object, before its strategy and admission add fields without an owner. */
export function ownersOfCreated(kind: Kind, object: KubeObject, writer: Writer): ManagedFieldsList | undefined {
  const shown = kind.storedAs?.fromStored(object) ?? object;
  const type = mergeTypeOf(kind);
  if (!fitsType(type, shown)) return undefined;
  return ownersOfNew(type, shown, writer, kind.subresources.includes('status') ? 'status' : undefined);
}

/**
 * The owners of an object that becomes `next`. `sent` is the list in the request. Fields are owned in the version of
 * the request.
 * Simplified: entries of another version are compared by the field names of this one.
 */
export function ownersOfChanged(
  kind: Kind,
  existing: KubeObject,
  next: KubeObject,
  sent: unknown,
  writer: Writer,
): ManagedFieldsList | undefined {
  const { storedAs } = kind;
  const shown = (object: KubeObject): KubeObject => storedAs?.fromStored(object) ?? object;
  return ownersAfterUpdate(mergeTypeOf(kind), shown(existing), shown(next), sent, writer);
}
