// What both OpenAPI versions have in common: titles, media types, and the schema of each body.
import { builtInCatalogOf } from '../../../api/catalog.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { servedVersions } from '../discovery/groups.ts';
import { versionsKnownToBuilder } from './custom-operations.ts';
import { CUSTOM_TYPE, type Operation } from './operations.ts';
import type { Schema } from './schema-description.ts';
import type { GroupVersionKind, SchemaCollector } from './schemas.ts';

export const MEDIA_TYPES = ['application/json', 'application/vnd.kubernetes.protobuf', 'application/yaml'];
export const TEXT_TYPE = 'text/plain';
/** The type of sessions, and of bodies that can have any type. */
export const ANY_TYPE = '*/*';
const PATCH_TYPES = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
];

/** Custom kinds have no protobuf, and no strategic merge patch. */
export const CUSTOM_MEDIA_TYPES = ['application/json', 'application/yaml'];

const BEARER = { type: 'apiKey', description: 'Bearer Token authentication', name: 'authorization', in: 'header' };
export const SECURITY_SCHEMES = { BearerToken: BEARER };

const SCALE = { group: 'autoscaling', version: 'v1', kind: 'Scale' };
const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';

export function infoOf({ minor }: Release): Schema {
  return { title: 'Kubernetes', version: minor };
}

export function bodyTypes({ body, custom }: Operation): readonly string[] {
  if (custom === undefined) return body === 'Patch' ? PATCH_TYPES : [ANY_TYPE];
  return body === 'Patch' ? PATCH_TYPES.filter((type) => !type.includes('strategic')) : CUSTOM_MEDIA_TYPES;
}

/** A reference to the schema of the request's body. */
export function describeBody({ body = '', gvk, custom }: Operation, collector: SchemaCollector): string {
  if (body === 'Patch') return collector.refTo(collector.addStandard(`${META}.Patch`));
  if (body !== 'DeleteOptions') return collector.refTo(addObject(collector, body, gvk, custom));
  const versions =
    custom === undefined ? servedVersions(builtInCatalogOf(collector.release)) : versionsKnownToBuilder();
  const kinds = versions.map(({ group, version }) => ({ group, version, kind: body }));
  return collector.refTo(collector.addType(body, kinds));
}

function addObject(collector: SchemaCollector, type: string, gvk: GroupVersionKind, custom: Kind | undefined): string {
  if (custom === undefined) return collector.addType(type, [gvk]);
  return type === CUSTOM_TYPE ? collector.addCustom(custom, 'object') : collector.addType(type, [SCALE]);
}

/** The schema of the answer. */
export function describeAnswer({ answers, gvk, custom }: Operation, collector: SchemaCollector): Schema {
  switch (answers.as) {
    case 'text':
    case 'session':
      return { type: 'string' };
    case 'status':
      return { $ref: collector.refTo(collector.addStandard(`${META}.Status`)) };
    case 'list':
      return {
        $ref: collector.refTo(
          custom === undefined ? collector.addList(answers.type, gvk) : collector.addCustom(custom, 'list'),
        ),
      };
    case 'object':
      return { $ref: collector.refTo(addObject(collector, answers.type, gvk, custom)) };
  }
}
