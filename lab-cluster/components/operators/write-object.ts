// Carries out the write of one step. It sends no request if the object is as wanted already.
import { type Kind, pathOf } from '../../api/kind.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { Client } from '../client/client.ts';
import { resultOf } from '../client/rest-client.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import { coversObject, merged, sortedJson } from './json-values.ts';
import type { Write } from './operator-definition.ts';
import { isName, type PassReads } from './pass-reads.ts';
import { idOf, type WatchedObjects } from './watched-objects.ts';
import { namedObject } from '../client/pass-decisions.ts';
import type { OperatorChange } from './decisions.ts';

export interface Writer {
  readonly ctx: Context;
  readonly client: Client;
  readonly objects: WatchedObjects;
  readonly reads: PassReads;
  /** What the process last wrote, by the id of the object. A field that a rule no longer sets shows only here. */
  readonly sent: Map<string, string>;
  /** For objects that name none. */
  readonly namespace: string;
  readonly owner: KubeObject | undefined;
}

/** `change` is absent if nothing changed. `stored` is the object after the change. */
export type Written = { readonly change?: OperatorChange; readonly stored?: KubeObject } | { readonly error: string };

const MAX_REMEMBERED = 10_000;

export function* writeObject(writer: Writer, write: Write, given: unknown): Task<Written> {
  const { ctx, objects, reads, sent } = writer;
  if (!isObject(given)) return { error: 'the object needs apiVersion, kind and a valid metadata.name' };
  const found = yield* objects.kind(ctx, given);
  if (!found.ok) return { error: found.status.message ?? '' };
  const kind = found.value;
  if (kind === undefined) return { error: `no matches for kind "${given.kind}" in version "${given.apiVersion}"` };
  const wanted = placed(writer, kind, write, given);
  const { namespace = '', name } = wanted.metadata;
  const read = write.isDryRun ? undefined : yield* reads.object(kind, namespace, name);
  // A role may allow to create an object, but not to read it.
  if (read?.ok === false && (write.verb !== 'create' || read.status.code !== 403))
    return { error: read.status.message ?? '' };
  const present = read?.ok === true ? read.value : null;
  const id = idOf(kind, keyOf(wanted));
  const text = sortedJson(wanted);
  if (!isNeeded(write, present, wanted, sent.get(id) === text)) return {};
  const result = yield* send(writer, write, kind, wanted, present);
  reads.forget();
  if (!result.ok) {
    const isHarmless = result.status.reason === { create: 'AlreadyExists', delete: 'NotFound' }[write.verb as string];
    return isHarmless ? {} : { error: result.status.message ?? `code ${result.status.code}` };
  }
  if (write.isDryRun) return {};
  if (sent.size >= MAX_REMEMBERED) sent.clear();
  sent.set(id, text);
  const change = {
    verb: present === null ? 'create' : write.verb,
    kind: kind.kind,
    ...namedObject(present ?? result.value),
  };
  if (write.verb === 'delete') return { change };
  objects.remember(kind, result.value);
  return result.value.metadata.resourceVersion === present?.metadata.resourceVersion
    ? {}
    : { change, stored: result.value };
}

function isObject(value: unknown): value is KubeObject {
  if (!isPlainObject(value) || !isPlainObject(value['metadata'])) return false;
  const { name, namespace = '' } = value['metadata'];
  if (
    typeof name !== 'string' ||
    !isName(name) ||
    typeof namespace !== 'string' ||
    (namespace !== '' && !isName(namespace))
  )
    return false;
  return typeof value['apiVersion'] === 'string' && typeof value['kind'] === 'string';
}

/** Adds the namespace and the owner. */
function placed({ namespace, owner }: Writer, kind: Kind, { verb, isOwned }: Write, given: KubeObject): KubeObject {
  const { namespace: named, ...metadata } = given.metadata;
  const ownerReferences = owner && [
    {
      apiVersion: owner.apiVersion,
      kind: owner.kind,
      name: owner.metadata.name,
      uid: owner.metadata.uid,
      controller: true,
      blockOwnerDeletion: true,
    },
  ];
  const object = {
    ...given,
    metadata: {
      ...metadata,
      ...(kind.namespaced ? { namespace: named || namespace } : {}),
      ...(isOwned && ownerReferences ? { ownerReferences } : {}),
    },
  };
  // Only in a patch null has a meaning.
  return verb === 'patch' ? object : (merged({}, object) as KubeObject);
}

function isNeeded({ verb }: Write, present: KubeObject | null, wanted: KubeObject, wasSent: boolean): boolean {
  if (present === null) return verb !== 'patch' && verb !== 'delete';
  if (verb === 'create') return false;
  if (verb === 'delete') return present.metadata.deletionTimestamp === undefined;
  if (verb === 'patch') return sortedJson(merged(present, wanted)) !== sortedJson(present);
  return !wasSent || !coversObject(present, wanted);
}

function* send(
  { ctx, client }: Writer,
  { verb, isDryRun }: Write,
  kind: Kind,
  wanted: KubeObject,
  present: KubeObject | null,
): Task<Result<KubeObject>> {
  const { namespace, name } = wanted.metadata;
  if (isDryRun)
    return resultOf(
      yield* client.transport.send(
        { method: 'POST', path: pathOf(kind, namespace), query: { dryRun: 'All' }, body: wanted },
        ctx,
      ),
    );
  if (verb === 'apply') return yield* client.apply(ctx, kind, wanted, { fieldManager: client.name });
  if (verb === 'patch') return yield* client.patch(ctx, kind, namespace, name, wanted, 'merge');
  if (verb === 'delete') return yield* client.delete(ctx, kind, namespace, name, { propagationPolicy: 'Background' });
  if (present === null) return yield* client.create(ctx, kind, wanted);
  return yield* client.update(ctx, kind, {
    ...present,
    ...wanted,
    metadata: merged(present.metadata, wanted.metadata) as KubeObject['metadata'],
  });
}
