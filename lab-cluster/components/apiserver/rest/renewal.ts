// Recognises a component that only renews its own Lease. Nearly all writes of a cluster are of this kind, so they skip
// the steps that cannot change them.
import { type Lease, leases } from '../../../api/coordination/lease/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { readGoTime } from '../../../api/shared/time/go-time.ts';
import type { ResourceCall } from '../call.ts';
import { decodeEntries, entryOf, isSameOwner, listOf } from '../fields/managed-entries.ts';
import { writerOf } from '../fields/write-owners.ts';
import type { Wanted } from '../write/write.ts';
import type { WriteQuery } from './options.ts';

/** Undefined unless the body is `present` itself with another `renewTime`, from the only owner of its fields. */
export function renewalOf(
  call: ResourceCall,
  query: WriteQuery,
  present: KubeObject | undefined,
  now: string,
): Wanted | undefined {
  const { body } = call.request;
  if (call.route.kind !== leases || present === undefined || !isPlainObject(body)) return undefined;
  const { spec } = present as Lease;
  const sent = body['spec'];
  if (!differsOnlyIn('spec', body, present) || !isPlainObject(sent) || !differsOnlyIn('renewTime', sent, spec))
    return undefined;
  const renewTime = sent['renewTime'];
  if (typeof renewTime !== 'string' || spec.renewTime === undefined) return undefined;
  const time = readGoTime(renewTime, 'MicroTime');
  if (!('text' in time) || time.text === spec.renewTime) return undefined;
  const entries = decodeEntries(present.metadata.managedFields);
  const entry = entries?.length === 1 ? entries[0] : undefined;
  const writer = writerOf(call, query, now);
  if (entry?.fieldsV1['f:spec']?.['f:renewTime'] === undefined || !isSameOwner(entry, writer)) return undefined;
  const metadata = { ...present.metadata, managedFields: listOf([entryOf(writer, now, entry.fieldsV1)]) ?? [] };
  const object: Lease = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata,
    spec: { ...spec, renewTime: time.text },
  };
  return { object, isRenewal: true };
}

function differsOnlyIn(field: string, sent: Readonly<Record<string, unknown>>, stored: object): boolean {
  const known = stored as Readonly<Record<string, unknown>>;
  for (const key in sent) if (key !== field && sent[key] !== known[key]) return false;
  for (const key in known) if (sent[key] === undefined) return false;
  return true;
}
