// Converts between the bytes that etcd's clients see and what the lab's store holds. The store holds Kubernetes'
// objects decoded, and every other value as bytes.
// Models the storage codecs of kube-apiserver: protobuf in an envelope that begins with `k8s\0`, and JSON for the
// groups of extensions.
import { schemalessKind } from '../../api/custom/kinds.ts';
import type { Kind } from '../../api/kind.ts';
import { prepareForCreate } from '../../api/prepare-object.ts';
import { kindOf, kinds } from '../../api/registry.ts';
import { objectText } from '../../api/shared/go/json-text.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { BASE_RELEASE, NEWEST_RELEASE, RELEASES } from '../../api/shared/releases/release.ts';
import { structOfKind } from '../../api/shared/schema/schema-types.ts';
import { fillStatus } from '../../api/shared/schema/fill-status.ts';
import { storedKindOf } from '../../api/stored-version.ts';
import { validateCreate } from '../../api/validate-object.ts';
import { fromByteArray, toByteArray } from '../../base/text/byte-text.ts';
import { parseText } from '../apiserver/encoding/body-text.ts';
import { decodeObject } from '../apiserver/encoding/decode.ts';
import { PROTOBUF } from '../apiserver/encoding/negotiation.ts';
import { encodeProtobuf } from '../apiserver/protobuf/encode-protobuf.ts';
import { conformObject } from '../apiserver/rest/shape.ts';
import { customResourceOfKey, REGISTRY, registryKey, registryPrefix } from '../apiserver/storage/registry-key.ts';
import { isDeletion, type KeyValue, LAST_KEY } from '../etcd/api.ts';
import { sealed, sealOf } from '../etcd/seals.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Bytes, Message } from './messages.ts';
import { sealBytes, unsealBytes } from './sealed-bytes.ts';

const ENVELOPE = 'k8s\0';
/** A byte that is no part of a character becomes a lone surrogate: this code plus the byte. */
const RAW_BYTE = 0xdc00;

/** A client gets back the bytes that it has put, also if the lab would encode the object in another way. */
const originals = new WeakMap<object, Bytes>();

/**
 * The API server's keys are text. Simplified: below /registry/, keys with letters outside ASCII are not sorted by their
 * bytes.
 */
export function storedKey(key: Bytes = ''): string {
  if (!key.startsWith(REGISTRY)) return key;
  return key.replace(/[\x80-\xff]+/g, (run) =>
    toBytes(toText(run)) === run
      ? toText(run)
      : run.replace(/[^]/g, (byte) => String.fromCharCode(RAW_BYTE + byte.charCodeAt(0))),
  );
}

export function keyBytes(key: string): Bytes {
  if (!key.startsWith(REGISTRY)) return key;
  return key.replace(/[^\0-\x7f]/gu, (sign) =>
    /^[\udc80-\udcff]$/.test(sign) ? String.fromCharCode(sign.charCodeAt(0) - RAW_BYTE) : toBytes(sign),
  );
}

/** The end `\0` stands for all further keys. */
export function storedRange({ key, range_end: end = '' }: Pick<Message<'RangeRequest'>, 'key' | 'range_end'>): {
  key: string;
  end?: string;
} {
  return { key: storedKey(key), ...(end !== '' && { end: end === '\0' ? LAST_KEY : storedKey(end) }) };
}

export function keyValueOf(version: KeyValue, withValue = true): Message<'KeyValue'> {
  const { key, createRevision, modRevision, lease } = version;
  const value = withValue && !isDeletion(version) ? valueBytes(version.value) : '';
  return {
    key: keyBytes(key),
    create_revision: createRevision,
    mod_revision: modRevision,
    version: version.version,
    value,
    lease,
  };
}

/** The bytes have no resourceVersion, because the API server takes it from the key's revision. */
export function valueBytes(value: unknown): Bytes {
  if (typeof value === 'string') return value;
  const stored = value as KubeObject;
  const original = originals.get(stored);
  if (original !== undefined) return original;
  const { resourceVersion: _, ...metadata } = stored.metadata;
  const object = { ...stored, metadata };
  const kind = kindOf(stored.apiVersion, stored.kind);
  const isExtension = kind === undefined || registryPrefix(kind).startsWith(`${REGISTRY}${kind.group}/`);
  const bytes = isExtension ? undefined : encodeProtobuf(object);
  const plain = bytes === undefined ? toBytes(`${objectText(object)}\n`) : fromByteArray(bytes);
  const seal = sealOf(stored);
  return seal === undefined ? plain : sealBytes(seal, plain);
}

/**
 * What the store holds for a client's put: the object, if the bytes are a valid one that belongs under this key, and
 * otherwise the bytes.
 * Simplified: a real API server also serves invalid objects, and answers with an error for bytes that it cannot decode.
 * Here it ignores both.
 */
export function storedValue(key: string, bytes: Bytes, identity: Identity): unknown {
  const decoded = decodeStored(key, bytes);
  if (decoded === undefined) return bytes;
  const { kind, object } = decoded;
  const { status, metadata } = object as {
    status?: { phase?: string };
    metadata: { uid?: string; creationTimestamp?: string | null };
  };
  // Controllers rely on what the API server gives to every new object.
  const isBare =
    kind.custom === undefined
      ? status === undefined || (kind.kind === 'Pod' && status.phase === undefined)
      : !object.metadata.generation;
  if (isBare) prepareForCreate(kind, object, NEWEST_RELEASE);
  metadata.uid ??= identity.rng.uuid();
  metadata.creationTimestamp ??= identity.clock.timestamp;
  // Some fields are forbidden only in new objects.
  if (
    RELEASES.every((release) =>
      validateCreate(kind, object, release).some(({ type }) => type !== 'FieldValueForbidden'),
    )
  )
    return bytes;
  originals.set(object, bytes);
  return object;
}

/** For an object without uid or time of creation. */
export interface Identity {
  readonly rng: Pick<Sim['rng'], 'uuid'>;
  readonly clock: Pick<Sim['clock'], 'timestamp'>;
}

/** The object with its defaults. It is not validated. */
export function decodeStored(
  key: string,
  bytes: Bytes,
): { readonly kind: Kind; readonly object: KubeObject } | undefined {
  const unsealed = unsealBytes(bytes);
  const decoded = decodePlain(key, unsealed?.plain ?? bytes);
  sealed(decoded?.object, unsealed?.seal);
  return decoded;
}

/** The decoder adds an empty status, even to a kind that has one only in later releases. */
function dropLaterStatus(kind: Kind, object: KubeObject & { status?: object }): void {
  const oldest = structOfKind(kind, BASE_RELEASE);
  if (oldest !== undefined && oldest.fields['status'] === undefined && Object.keys(object.status ?? {}).length === 0)
    delete object.status;
}

function decodePlain(key: string, bytes: Bytes): ReturnType<typeof decodeStored> {
  const isProtobuf = bytes.startsWith(ENVELOPE);
  if (!key.startsWith(REGISTRY) || !(isProtobuf || bytes.trimStart().startsWith('{'))) return undefined;
  for (const served of kinds.filter(
    (kind) => kind.computed !== true && key.startsWith(registryPrefix(storedKindOf(kind))),
  )) {
    const headers = { 'content-type': isProtobuf ? PROTOBUF : 'application/json' };
    const decoded = decodeObject(
      served,
      { method: 'PUT', path: '', headers, body: toByteArray(bytes) },
      'Ignore',
      NEWEST_RELEASE,
    );
    if (!decoded.ok) continue;
    const kind = storedKindOf(served);
    const { object } = decoded.value;
    const { namespace, name = '' }: Partial<KubeObject['metadata']> = object.metadata ?? {};
    if (name === '' || kind.namespaced !== (namespace !== undefined) || registryKey(kind, namespace, name) !== key)
      return undefined;
    // etcd does not know the release of the API server. So it reads the newest fields, and adds only the oldest
    // defaults.
    kind.setDefaults?.(object, BASE_RELEASE);
    fillStatus(kind, object);
    dropLaterStatus(kind, object);
    // Protobuf has lost the empty serviceName, which is no default.
    if (kind.kind === 'StatefulSet' && isProtobuf) kind.prepareForUpdate?.(object, { ...object }, NEWEST_RELEASE);
    return { kind, object };
  }
  return isProtobuf ? undefined : decodeCustom(key, bytes);
}

/**
 * Only the metadata is checked, because etcd does not know the definition. As upstream, the API server serves the rest
 * unchecked.
 */
function decodeCustom(key: string, bytes: Bytes): { readonly kind: Kind; readonly object: KubeObject } | undefined {
  const resource = customResourceOfKey(key);
  if (resource === undefined || kinds.some((kind) => key.startsWith(registryPrefix(kind)))) return undefined;
  const parsed = parseText(toText(bytes), 'json', { kind: '' });
  const value = parsed.ok ? parsed.value.value : undefined;
  const kind = isPlainObject(value) ? schemalessKind(resource, value) : undefined;
  const shaped = kind && conformObject(kind, value as Readonly<Record<string, unknown>>, NEWEST_RELEASE);
  if (kind === undefined || shaped?.ok !== true) return undefined;
  const { object } = shaped.value;
  return registryKey(kind, object.metadata.namespace, object.metadata.name) === key ? { kind, object } : undefined;
}
