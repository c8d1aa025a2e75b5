// Steps of a write: set the name of the object, and the metadata that only the server may set.
// Models FillObjectMetaSystemFields, BeforeCreate and BeforeUpdate of apiserver/pkg/registry/rest.
import type { Kind } from '../../../api/kind.ts';
import { invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import { isUnversioned, staleVersion } from '../storage/storage.ts';
import type { Change, Write } from './write.ts';

const SUFFIX_LENGTH = 5;
const MAX_GENERATED_PREFIX = 58;
/** Removed from new objects. */
const SERVER_FIELDS = new Set([
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'resourceVersion',
  'selfLink',
  'generation',
]);

/** Metadata that is being filled. Old clients still send `selfLink`. */
type OpenMeta = { -readonly [Key in keyof ObjectMeta]: ObjectMeta[Key] } & { selfLink?: unknown };
type DraftMeta = Partial<OpenMeta>;

/** Generates the name of an object that came without one. */
export function nameObject(write: Write): undefined {
  if (write.requestName !== '') return;
  const metadata: DraftMeta = write.object.metadata;
  write.name = generateName(metadata.generateName, write);
  metadata.name = write.name;
}

/** Models names.SimpleNameGenerator. Without a prefix no name is generated, and validation reports the missing name. */
function generateName(prefix: unknown, { server }: Write): string {
  if (typeof prefix !== 'string' || prefix === '') return '';
  return `${prefix.slice(0, MAX_GENERATED_PREFIX)}${server.sim.rng.suffix(SUFFIX_LENGTH)}`;
}

/** Gives a new object its identity. */
export function identify(write: Write): undefined {
  const { server, storedKind: kind } = write;
  const metadata: DraftMeta = write.object.metadata;
  const { resourceVersion } = metadata;
  dropServerFields(write, metadata);
  // Only etcd would replace it.
  if (write.dryRun && resourceVersion) metadata.resourceVersion = resourceVersion;
  if (!kind.namespaced) delete metadata.namespace;
  metadata.uid = server.sim.rng.uuid();
  metadata.creationTimestamp = server.sim.clock.timestamp;
  if (kind.namesItself === true && !metadata.name) metadata.name = server.sim.rng.uuid();
}

export function dropServerFields(write: Write, metadata: DraftMeta): void {
  // An update or apply that creates the object may name a version. In a dry run the version is never checked.
  write.isVersioned ||= write.call.route.verb === 'create' && !write.dryRun && isVersion(metadata.resourceVersion);
  for (const field in metadata) if (SERVER_FIELDS.has(field)) delete metadata[field as keyof DraftMeta];
}

function isVersion(text: string | undefined): boolean {
  return text !== undefined && /^\d+$/.test(text) && Number(text) !== 0;
}

/** Compares the version that the client wants to replace, and keeps the identity of the stored object. */
export function keepIdentity(write: Change): Status | undefined {
  const { storedKind: kind, object, oldObject } = write;
  const stale = staleVersion(kind, object, oldObject);
  if (stale !== undefined) return stale;
  if (kind.unconditionalUpdate === false && isUnversioned(object)) return versionMissing(kind, oldObject);
  write.object = { ...object, metadata: withSystemFields(object.metadata, oldObject.metadata) };
  return undefined;
}

function versionMissing(kind: Kind, existing: KubeObject): Status {
  const error = {
    type: 'FieldValueInvalid',
    field: 'metadata.resourceVersion',
    value: 0,
    detail: 'must be specified for an update',
  } as const;
  // This message names the resource, where others name the kind.
  return invalidStatus({ group: kind.group, kind: kind.plural }, existing.metadata.name, [error]);
}

/**
 * If the client sends a uid, a deletion time or a grace period that the stored object does not have, validation checks
 * it.
 */
export function withSystemFields(wanted: ObjectMeta, existing: ObjectMeta): ObjectMeta {
  const metadata: OpenMeta = { ...wanted };
  metadata.name = existing.name;
  if (existing.namespace !== undefined) metadata.namespace = existing.namespace;
  if ((metadata.uid ?? '') === '') metadata.uid = existing.uid;
  metadata.resourceVersion = existing.resourceVersion;
  metadata.creationTimestamp = existing.creationTimestamp;
  if (existing.generation === undefined) delete metadata.generation;
  else metadata.generation = existing.generation;
  if (existing.managedFields === undefined) delete metadata.managedFields;
  else metadata.managedFields = existing.managedFields;
  if (existing.deletionTimestamp !== undefined) metadata.deletionTimestamp = existing.deletionTimestamp;
  if (existing.deletionGracePeriodSeconds !== undefined)
    metadata.deletionGracePeriodSeconds ??= existing.deletionGracePeriodSeconds;
  delete metadata.selfLink;
  return metadata;
}
