// The file that `etcdctl snapshot save` writes: etcd's buckets in a bbolt database, followed by its SHA-256.
// Models server/storage/schema and etcdutl/snapshot.
// Simplified: a file that the lab writes has only the newest version of each key, as after a compaction.
import { fromByteArray, toByteArray } from '../../../base/text/byte-text.ts';
import { digestOf } from '../../../base/text/digest.ts';
import { crc32c } from '../../etcd/hash.ts';
import type { Bytes, Message } from '../messages.ts';
import { decode, encode } from '../wire.ts';
import { type Buckets, type Entry, readBolt, writeBolt } from './bolt.ts';

export interface SnapshotContent {
  readonly revision: number;
  readonly keys: readonly Message<'KeyValue'>[];
  readonly leases: readonly Message<'Lease'>[];
  /** The keys below /registry/ that hold no object. Undefined if a real etcd wrote the file. */
  readonly foreignKeys: readonly Bytes[] | undefined;
}

export interface SnapshotStatus {
  readonly hash: number;
  readonly revision: number;
  readonly totalKey: number;
  readonly totalSize: number;
  readonly version: string;
}

// Simplified: a later etcd writes its own version into a snapshot.
export const STORAGE_VERSION = '3.6.0';
/** A bucket that only the lab writes. etcd ignores it. */
const FOREIGN_KEYS = 'kubelab_foreign_keys';
const HASH_BYTES = 32;
const SECTOR_BYTES = 512;
/** The key of a version has its revision, `_` and its place in the revision. That of a deletion also has a `t`. */
const REVISION_KEY_BYTES = 17;
/** A version of this key only records a revision. Nothing else may have an empty key. */
const NO_KEY = '';

/** The database without its hash, as it stands in a data directory. */
export function writeDatabase({ revision, keys, leases, foreignKeys }: SnapshotContent): Bytes {
  const sorted = keys.toSorted((a, b) => (a.mod_revision ?? 0) - (b.mod_revision ?? 0));
  let place = 0;
  const versions = sorted.map((version, at): Entry => {
    place = sorted[at - 1]?.mod_revision === version.mod_revision ? place + 1 : 0;
    return [revisionKey(version.mod_revision ?? 0, place), encode('KeyValue', version)];
  });
  // Readers take the snapshot's revision from its last version, but that revision may have deleted a key.
  if (sorted.at(-1)?.mod_revision !== revision)
    versions.push([`${revisionKey(revision, 0)}t`, encode('KeyValue', { key: NO_KEY })]);
  const leaseEntries = leases.map((lease): Entry => [big(BigInt(lease.ID ?? 0)), encode('Lease', lease)]);
  const compacted = revisionKey(revision, 0);
  const empty = (...names: Bytes[]): [Bytes, Entry[]][] => names.map((name) => [name, []]);
  const meta = {
    consistent_index: big(0n),
    finishedCompactRev: compacted,
    scheduledCompactRev: compacted,
    storageVersion: STORAGE_VERSION,
  };
  return writeBolt(
    new Map([
      ...empty('alarm', 'auth', 'authRoles', 'authUsers', 'cluster'),
      ['key', versions],
      ...(foreignKeys === undefined
        ? []
        : [[FOREIGN_KEYS, foreignKeys.toSorted().map((key): Entry => [key, ''])] as const]),
      ['lease', leaseEntries.sort(([a], [b]) => (a < b ? -1 : 1))],
      ...empty('members', 'members_removed'),
      ['meta', Object.entries(meta)],
    ]),
  );
}

export function hashOf(database: Bytes): Bytes {
  return fromByteArray(digestOf('sha256', database));
}

/** Why the hash at the end of the file does not confirm its content. Undefined if it does. */
export function hashProblem(file: Bytes): string | undefined {
  if (file.length % SECTOR_BYTES !== HASH_BYTES) return 'snapshot missing hash but --skip-hash-check=false';
  const [expected, actual] = [file.slice(-HASH_BYTES), hashOf(file.slice(0, -HASH_BYTES))].map((hash) =>
    toByteArray(hash).join(' '),
  );
  return expected === actual ? undefined : `expected sha256 [${expected}], got [${actual}]`;
}

/** Throws an error if the file is damaged. */
export function readSnapshot(file: Bytes): SnapshotContent {
  return contentOf(readBolt(file).buckets);
}

/** Throws an error if the file is damaged. */
export function snapshotStatus(file: Bytes): SnapshotStatus {
  const { buckets, sizeBytes } = readBolt(file);
  let hash = 0;
  for (const [name, entries] of buckets)
    hash = entries.reduce((sum, [key, value]) => crc32c(key + value, sum), crc32c(name, hash));
  const { revision, keys } = contentOf(buckets);
  return {
    hash,
    revision,
    totalKey: keys.length,
    totalSize: sizeBytes,
    version: new Map(buckets.get('meta')).get('storageVersion') ?? '',
  };
}

function contentOf(buckets: Buckets): SnapshotContent {
  const versions = buckets.get('key');
  if (versions === undefined) throw new Error('the database has no bucket "key", so it is no snapshot of etcd');
  const newest = new Map<Bytes, Message<'KeyValue'>>();
  let revision = Math.max(1, revisionIn(new Map(buckets.get('meta')).get('scheduledCompactRev') ?? revisionKey(0, 0)));
  for (const [place, bytes] of versions) {
    const version = { ...decode('KeyValue', bytes), mod_revision: revisionIn(place) };
    revision = Math.max(revision, version.mod_revision);
    const { key = NO_KEY } = version;
    if (place.length > REVISION_KEY_BYTES) newest.delete(key);
    else if (key !== NO_KEY) newest.set(key, version);
  }
  const leases = (buckets.get('lease') ?? []).map(([, bytes]) => decode('Lease', bytes));
  return { revision, keys: [...newest.values()], leases, foreignKeys: buckets.get(FOREIGN_KEYS)?.map(([key]) => key) };
}

function revisionKey(revision: number, place: number): Bytes {
  return `${big(BigInt(revision))}_${big(BigInt(place))}`;
}

function revisionIn(key: Bytes): number {
  const revision = toByteArray(key.slice(0, 8)).reduce((value, byte) => value * 256 + byte, 0);
  if (key.length < REVISION_KEY_BYTES || key[8] !== '_' || !Number.isSafeInteger(revision * 2))
    throw new Error(`cannot parse revision key: ${JSON.stringify(key)}`);
  return revision;
}

function big(value: bigint): Bytes {
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, BigInt.asUintN(64, value));
  return fromByteArray(new Uint8Array(view.buffer));
}
