// Steps of a write: record in `metadata.managedFields` who owns which fields.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { ownersOfSent, ownerVersionsOf } from '../fields/custom-owners.ts';
import { ownersOfChanged, ownersOfCreated, writerOf } from '../fields/write-owners.ts';
import type { Change, Write } from './write.ts';

type Owners = readonly ManagedFieldsEntry[] | undefined;

/** The client owns what it sent. */
export function ownSentFields(write: Write): undefined {
  const { call, server, kind, query, object, wanted } = write;
  const owners = wanted.owners ?? ownersOfCreated(kind, object, writerOf(call, query, server.sim.clock.timestamp));
  const metadata: { managedFields?: Owners } = object.metadata;
  if (owners === undefined || owners.length === 0) delete metadata.managedFields;
  else metadata.managedFields = owners;
}

/**
 * The strategies of custom kinds and their definitions change fields that upstream does not exempt. So their owners
 * come from the object as it was sent.
 */
export function decideCustomOwners(write: Change): Task<undefined> | undefined {
  const { kind, wanted } = write;
  if (wanted.owners !== undefined || (kind.custom === undefined && kind.group !== 'apiextensions.k8s.io'))
    return undefined;
  return decide(write);
}

function* decide(write: Change): Task<undefined> {
  const { call, server, kind, query, object, oldObject, wanted } = write;
  const writer = writerOf(call, query, server.sim.clock.timestamp);
  const owners = yield* ownersOfSent(
    kind,
    oldObject,
    object,
    writer,
    kind.custom && ownerVersionsOf(call, server, kind.custom),
    call.release,
  );
  write.wanted = { ...wanted, owners: owners ?? [] };
}

/** The client owns what it changed. */
export function ownChangedFields(write: Change): undefined {
  const { call, server, kind, query, object, oldObject, wanted } = write;
  const owners =
    wanted.owners ??
    ownersOfChanged(
      kind,
      oldObject,
      write.unassigned ?? object,
      wanted.object.metadata.managedFields,
      writerOf(call, query, server.sim.clock.timestamp),
    );
  write.object = withOwners(object, oldObject, owners?.length === 0 ? undefined : owners);
}

function withOwners(next: KubeObject, existing: KubeObject, owners: Owners): KubeObject {
  if (
    owners === next.metadata.managedFields ||
    (next === existing && isSameButTimes(owners, existing.metadata.managedFields))
  )
    return next;
  if (owners !== undefined) return { ...next, metadata: { ...next.metadata, managedFields: owners } };
  const { managedFields: _, ...metadata } = next.metadata;
  return { ...next, metadata };
}

/**
 * Without this, a write that changes nothing would create a new version only because of its time. Models
 * IgnoreManagedFieldsTimestampsTransformer.
 */
function isSameButTimes(owners: Owners, live: Owners): boolean {
  if (owners?.length !== live?.length) return false;
  return (owners ?? []).every((entry, index) => deepEqual({ ...entry, time: '' }, { ...live?.[index], time: '' }));
}
