// Moves custom objects between their versions, as far as that needs no webhook. Each version prunes what its schema
// does not know, but only the version in which an object is stored gives it defaults. Models
// crdConversionRESTOptionsGetter of apiextensions-apiserver.
import type {
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
  JSONSchemaProps,
} from '../apiextensions/custom-resource-definition/types.ts';
import type { CustomKind, Kind } from '../kind.ts';
import { cloneValue } from '../shared/object/equal-and-clone.ts';
import type { KubeObject } from '../shared/object/object.ts';
import { coerceObject } from './schema/coerce.ts';
import { asRead } from './schema/defaults.ts';

const ANYTHING: JSONSchemaProps = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

export function schemaOf(version: CustomResourceDefinitionVersion | undefined): JSONSchemaProps {
  return version?.schema?.openAPIV3Schema ?? ANYTHING;
}

/** Undefined if the definition has no such version, served or not. */
export function versionNamed(
  { group, versions }: CustomResourceDefinitionSpec,
  apiVersion: string,
): CustomResourceDefinitionVersion | undefined {
  return versions.find(({ name }) => apiVersion === `${group}/${name}`);
}

const NO_FIELDS: JSONSchemaProps = { type: 'object' };

/** A body is pruned by the version that it names, and not at all if it names another kind. Later steps reject both. */
export function claimedSchema(
  kind: Kind,
  { spec, schema }: CustomKind,
  body: Readonly<Record<string, unknown>>,
): JSONSchemaProps {
  const { apiVersion = kind.apiVersion, kind: name = kind.kind } = body;
  if (apiVersion === kind.apiVersion && name === kind.kind) return schema;
  if (name !== kind.kind || typeof apiVersion !== 'string' || !apiVersion.startsWith(`${kind.group}/`)) return ANYTHING;
  return versionNamed(spec, apiVersion)?.schema?.openAPIV3Schema ?? NO_FIELDS;
}

export function storageApiVersion({ group, versions }: CustomResourceDefinitionSpec): string {
  return `${group}/${versions.find(({ storage }) => storage)?.name ?? ''}`;
}

/** Prunes and defaults a stored object by the present schema of its own version. Returns it if that changes nothing. */
export function refreshed(spec: CustomResourceDefinitionSpec, stored: KubeObject): KubeObject {
  return asRead(schemaOf(versionNamed(spec, stored.apiVersion)), stored);
}

/** Changes `object`, which already has the apiVersion of its new version. */
export function pruned(spec: CustomResourceDefinitionSpec, object: KubeObject): KubeObject {
  coerceObject(schemaOf(versionNamed(spec, object.apiVersion)), object);
  return object;
}

/** The conversion strategy None. */
export function renamed(spec: CustomResourceDefinitionSpec, object: KubeObject, apiVersion: string): KubeObject {
  return object.apiVersion === apiVersion ? object : pruned(spec, { ...cloneValue(object), apiVersion });
}

/** Stored objects and kinds never change, so each pair needs one conversion. */
const read = new WeakMap<Kind, WeakMap<KubeObject, KubeObject>>();

/**
 * A stored object as clients of this kind read it, with the strategy None. Objects of built-in kinds stay as they are.
 */
export function readAs(kind: Kind, stored: KubeObject): KubeObject {
  const { custom, apiVersion } = kind;
  if (custom === undefined) return stored;
  let known = read.get(kind);
  if (known === undefined) read.set(kind, (known = new WeakMap()));
  let object = known.get(stored);
  if (object === undefined) {
    object =
      stored.apiVersion === apiVersion
        ? asRead(custom.schema, stored)
        : renamed(custom.spec, refreshed(custom.spec, stored), apiVersion);
    known.set(stored, object);
  }
  return object;
}

export function hasConversionWebhook({ custom }: Kind): boolean {
  return custom?.spec.conversion?.strategy === 'Webhook';
}
