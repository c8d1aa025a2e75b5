// The OpenAPI version 2 document of the whole API, for helm and for kubectl up to 1.28. Its parts are built at the
// first request.
import { builtInCatalog, builtInCatalogOf } from '../../../api/catalog.ts';
import type { Kind } from '../../../api/kind.ts';
import { perRelease } from '../../../api/shared/releases/per-release.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { servedVersions } from '../discovery/groups.ts';
import { customPart, merged, type Part } from './custom-parts.ts';
import { pathOf } from './document-v3.ts';
import { type Operation, type Parameter, type PathItem, pathsOf, tagOf } from './operations.ts';
import {
  ANY_TYPE,
  bodyTypes,
  CUSTOM_MEDIA_TYPES,
  describeAnswer,
  describeBody,
  infoOf,
  MEDIA_TYPES,
  SECURITY_SCHEMES,
  TEXT_TYPE,
} from './parts.ts';
import { resourcesOperation, type RootOperation, rootOperations } from './root-operations.ts';
import type { Schema } from './schema-description.ts';
import { SchemaCollector } from './schemas.ts';

export interface DocumentV2 {
  readonly swagger: '2.0';
  readonly info: Schema;
  readonly paths: Readonly<Record<string, Schema>>;
  readonly definitions: Readonly<Record<string, Schema>>;
  readonly securityDefinitions: Schema;
  readonly security: readonly Schema[];
}

const builtInDocument = perRelease(describe);
const customParts = new WeakMap<Kind, Part>();

export function documentV2({ customKinds, release } = builtInCatalog): DocumentV2 {
  const document = builtInDocument(release);
  if (customKinds.length === 0) return document;
  const parts = customKinds.map((kind) => customPart(customParts, kind, 'v2', describePath));
  const { paths, schemas } = merged([...parts, { paths: document.paths, schemas: document.definitions }]);
  return { ...document, paths, definitions: schemas };
}

function describe(release: Release): DocumentV2 {
  const collector = new SchemaCollector('v2', release);
  const paths: Record<string, Schema> = {};
  for (const served of servedVersions(builtInCatalogOf(release))) {
    const tag = `${tagOf(served.group)}_${served.version}`;
    const resources = resourcesOperation(served, pathOf(served));
    paths[`/${resources.document}/`] = describeRoot(resources, collector);
    for (const item of served.kinds.flatMap(pathsOf)) paths[item.path] = describePath(item, tag, collector);
  }
  for (const operation of rootOperations(builtInCatalogOf(release)))
    paths[`/${operation.document}/`] = describeRoot(operation, collector);
  const ordered = Object.fromEntries(Object.entries(paths).sort(([left], [right]) => (left < right ? -1 : 1)));
  const security = [{ BearerToken: [] }];
  return {
    swagger: '2.0',
    info: infoOf(release),
    paths: ordered,
    definitions: collector.schemas,
    securityDefinitions: SECURITY_SCHEMES,
    security,
  };
}

function describeRoot(
  { tag, description, operationId, types, schema }: RootOperation,
  collector: SchemaCollector,
): Schema {
  const answer = schema === undefined ? { type: 'string' } : { $ref: collector.refTo(collector.addStandard(schema)) };
  const mediaTypes = [...types].sort((left, right) => V2_TYPES.indexOf(left) - V2_TYPES.indexOf(right));
  const get = {
    description,
    ...(schema === undefined ? {} : { consumes: mediaTypes }),
    produces: mediaTypes,
    schemes: ['https'],
    tags: [tag],
    operationId,
    responses: { 200: { description: 'OK', schema: answer }, 401: { description: 'Unauthorized' } },
  };
  return { get };
}

/** The order of media types in version 2. */
const V2_TYPES = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];

function describePath({ parameters, operations }: PathItem, tag: string, collector: SchemaCollector): Schema {
  const methods = operations.map(
    (operation) => [operation.method, describeOperation(operation, tag, collector)] as const,
  );
  return { ...Object.fromEntries(methods), parameters: parameters.map(describeParameter) };
}

const REASONS: Readonly<Record<number, string>> = { 200: 'OK', 201: 'Created', 202: 'Accepted' };

function describeOperation(operation: Operation, tag: string, collector: SchemaCollector): Schema {
  const { action, body, codes, description, gvk, operationId, parameters } = operation;
  const schema = describeAnswer(operation, collector);
  const responses = Object.fromEntries(codes.map((code) => [code, { description: REASONS[code], schema }]));
  const sent = body === undefined ? [] : [bodyParameter(operation, collector)];
  return {
    description,
    consumes: bodyTypes(operation),
    produces: producedTypes(operation),
    schemes: ['https'],
    tags: [tag],
    operationId,
    ...(sent.length + parameters.length === 0 ? {} : { parameters: [...sent, ...parameters.map(describeParameter)] }),
    responses: { ...responses, 401: { description: 'Unauthorized' } },
    'x-kubernetes-action': action,
    'x-kubernetes-group-version-kind': gvk,
  };
}

function producedTypes({ answers, custom }: Operation): readonly string[] {
  if (custom !== undefined) return CUSTOM_MEDIA_TYPES;
  if (answers.as === 'session') return [ANY_TYPE];
  return answers.as === 'text' ? [TEXT_TYPE, ...MEDIA_TYPES] : MEDIA_TYPES;
}

function bodyParameter(operation: Operation, collector: SchemaCollector): Schema {
  const required = operation.body === 'DeleteOptions' ? {} : { required: true };
  return { name: 'body', in: 'body', ...required, schema: { $ref: describeBody(operation, collector) } };
}

function describeParameter({ name, in: place, type, description }: Parameter): Schema {
  return { uniqueItems: true, type, description, name, in: place, ...(place === 'path' ? { required: true } : {}) };
}
