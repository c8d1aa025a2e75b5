// Converts between the keys of the lab's store and a snapshot file.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { REGISTRY } from '../../apiserver/storage/registry-key.ts';
import { stampResourceVersion } from '../../apiserver/storage/storage.ts';
import type { SnapshotResult } from '../../etcd/api.ts';
import type { SavedData, SavedKey } from '../../etcd/saved-data.ts';
import type { Bytes } from '../messages.ts';
import { decodeStored, type Identity, keyBytes, keyValueOf, storedKey, storedValue } from '../stored-values.ts';
import { hashOf, type SnapshotContent, writeDatabase } from './snapshot-file.ts';

export function snapshotFileOf({ revision, keys, leases }: SnapshotResult): Bytes {
  const database = writeDatabase({
    revision,
    keys: keys.map((version) => keyValueOf(version)),
    leases: leases.map(({ id, ttlSeconds }) => ({ ID: id, TTL: ttlSeconds })),
    foreignKeys: keys
      .filter(({ key, value }) => typeof value === 'string' && key.startsWith(REGISTRY))
      .map(({ key }) => keyBytes(key)),
  });
  return database + hashOf(database);
}

/** The data with which a member begins after a restore. */
export function savedDataOf({ revision, keys, leases, foreignKeys }: SnapshotContent, identity: Identity): SavedData {
  const foreign = new Set(foreignKeys);
  const leaseIds = new Set(leases.map(({ ID }) => ID));
  const saved = keys.map(
    ({ key: bytes = '', value: content = '', mod_revision: modRevision = 1, lease = 0, ...rest }): SavedKey => {
      const key = storedKey(bytes);
      // What the lab's API server has stored is not validated again, because its rules for updates allow more than
      // those for new objects.
      const own = (): KubeObject | Bytes =>
        foreign.has(bytes) ? content : (decodeStored(key, content)?.object ?? content);
      const value = foreignKeys === undefined ? storedValue(key, content, identity) : own();
      stampResourceVersion(value, modRevision);
      const { create_revision: createRevision = modRevision, version = 1 } = rest;
      return {
        key,
        value,
        createRevision,
        modRevision,
        version: Math.max(1, version),
        lease: leaseIds.has(lease) ? lease : 0,
      };
    },
  );
  const granted = leases.map(({ ID = 0, TTL = 0 }) => ({ id: ID, ttlSeconds: TTL }));
  return { revision, term: 1, index: 1, leases: { lastId: 0, leases: granted }, whole: true, keys: saved };
}
