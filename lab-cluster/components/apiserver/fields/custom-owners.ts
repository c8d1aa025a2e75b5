// Computes the field owners of custom objects, which can take calls of a conversion webhook. Models the field manager
// that apiextensions-apiserver/pkg/apiserver/customresource_handler.go creates.
import type { CustomKind, Kind } from '../../../api/kind.ts';
import type { ManagedFieldsList } from '../../../api/shared/object/managed-fields.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { ResourceCall } from '../call.ts';
import { convertObjects } from '../webhooks/conversion.ts';
import type { Server } from '../server-state.ts';
import { appliedSet, type ApplyOutcome, type ApplyRequest, presentEntries, settleOwners } from './apply.ts';
import { compareObjects } from './compare.ts';
import { OwnerVersions } from './custom-versions.ts';
import { LEAF } from './field-set.ts';
import { mergeTypeOf } from './kind-type.ts';
import { entryOf, isSameOwner } from './managed-entries.ts';
import { mergeValues } from './merge-values.ts';
import { baseEntries, updatedList, type Writer } from './ownership.ts';
import { resetFieldsOf, withoutResetFields } from './reset-fields.ts';
import { fitsType } from './typed-problems.ts';

type Json = Readonly<Record<string, unknown>>;

export function ownerVersionsOf(call: ResourceCall, server: Server, custom: CustomKind): OwnerVersions {
  return new OwnerVersions(custom, function* (object, apiVersion) {
    const answer = yield* convertObjects(server, call.ctx, call.route.kind, [object], apiVersion);
    return answer.ok ? { ok: true, value: answer.value[0] as KubeObject } : answer;
  });
}

/**
 * The owners after an update, for the object as the client sent it. As upstream, an object loses all its owners if it
 * does not fit the schema of one of them. `versions` is undefined for a built-in kind.
 */
export function* ownersOfSent(
  kind: Kind,
  existing: KubeObject,
  sent: KubeObject,
  writer: Writer,
  versions: OwnerVersions | undefined,
  release: Release,
): Task<ManagedFieldsList | undefined> {
  const type = mergeTypeOf(kind);
  const live = existing.metadata.managedFields;
  const base = baseEntries(live, sent.metadata.managedFields, writer.subresource);
  if (base.length === 0 || !fitsType(type, existing) || !fitsType(type, sent, existing)) return undefined;
  const entries = versions === undefined ? base : yield* versions.reconciled(base, existing);
  if (typeof entries === 'string') return undefined;
  const elsewhere = versions && (yield* versions.changes(entries, existing, sent));
  if (typeof elsewhere === 'string') return undefined;
  const changes = withoutResetFields(
    compareObjects(type, existing, sent),
    resetFieldsOf(kind, writer.subresource, release),
  );
  return updatedList(entries, live, changes, writer, elsewhere?.size === 0 ? undefined : elsewhere);
}

/** Like `applyConfiguration`. Returns a text if the object has no valid form in the version of one of its owners. */
export function* applyToCustom(request: ApplyRequest, versions: OwnerVersions): Task<ApplyOutcome | string> {
  const { type, live = {}, config, writer } = request;
  const entries = yield* versions.reconciled(presentEntries(request), live);
  if (typeof entries === 'string') return entries;
  const last = entries.find((entry) => isSameOwner(entry, writer));
  const others = entries.filter((entry) => entry !== last);
  const merged = mergeValues(type, live, config) as Json;
  const owners = [...others, entryOf(writer, undefined, appliedSet(request) ?? LEAF)];
  const object = last === undefined ? merged : yield* versions.pruned(merged, last, owners);
  if (typeof object === 'string') return `failed to prune fields: ${object}`;
  const elsewhere = yield* versions.changes(others, live, object);
  return typeof elsewhere === 'string' ? elsewhere : settleOwners(request, entries, object, elsewhere);
}
