// The errors for a request that expects another object or version than the stored one.
import type { Kind } from '../../../api/kind.ts';
import { conflict } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { registryKey } from '../storage/registry-key.ts';

interface ObjectId {
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly uid: string;
}

export function otherUid(kind: Kind, { namespace, name, uid: present }: ObjectId, uid: string, dryRun = false): Status {
  return brokenPrecondition(
    kind,
    { namespace, name },
    `UID in precondition: ${uid}, UID in object meta: ${present}`,
    dryRun,
  );
}

/** The error of the storage for an object that does not meet the preconditions. */
export function brokenPrecondition(kind: Kind, id: Omit<ObjectId, 'uid'>, which: string, dryRun = false): Status {
  return invalidStored(kind, id, `Precondition failed: ${which}`, dryRun);
}

/** Models storage.NewInvalidObjError. */
export function invalidStored(
  kind: Kind,
  { namespace, name }: Omit<ObjectId, 'uid'>,
  why: string,
  dryRun = false,
): Status {
  const stored = registryKey(kind, namespace, name);
  // Upstream's storage for dry runs omits the common prefix of all keys.
  const key = dryRun ? stored.replace(/^\/registry/, '') : stored;
  return conflict(
    kind,
    name,
    `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: ${why}`,
  );
}
