// The OpenAPI version 3 document of one group version. Clients use it to explain, validate and merge objects.
import { builtInCatalogOf } from '../../../api/catalog.ts';
import type { Kind } from '../../../api/kind.ts';
import { perRelease } from '../../../api/shared/releases/per-release.ts';
import { BASE_RELEASE, type Release } from '../../../api/shared/releases/release.ts';
import { type GroupVersion, servedVersions } from '../discovery/groups.ts';
import { customPart, merged, type Part } from './custom-parts.ts';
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

const documents = perRelease(() => new Map<string, object>());

/**
 * `path` is, for example, `api/v1`, `apis/apps/v1`, `apis/apps` or `version`. A document is built at its first request
 * and then reused, because the registries do not change.
 */
export function documentV3(path: string, release = BASE_RELEASE): object | undefined {
  const known = documents(release).get(path);
  if (known !== undefined) return known;
  const served = servedVersions(builtInCatalogOf(release)).find((one) => pathOf(one) === path);
  const root =
    served === undefined ? rootOperations(builtInCatalogOf(release)).find((one) => one.document === path) : undefined;
  if (served === undefined && root === undefined) return undefined;
  const document = served === undefined ? describeRoot(root as RootOperation, release) : describe(served, release);
  documents(release).set(path, document);
  return document;
}

const CUSTOM_INFO = { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' };
const customParts = new WeakMap<Kind, Part>();

/** The document of custom kinds that have one group and version. The part of each kind is built once. */
export function customDocumentV3(kinds: readonly Kind[]): object {
  const { paths, schemas } = merged(kinds.map((kind) => customPart(customParts, kind, 'v3', describePath)));
  return { openapi: '3.0.0', info: CUSTOM_INFO, paths, components: { schemas } };
}

/** `api/v1`, `apis/apps/v1`. */
export function pathOf({ group, apiVersion }: Pick<GroupVersion, 'group' | 'apiVersion'>): string {
  return group === '' ? `api/${apiVersion}` : `apis/${apiVersion}`;
}

function describe(served: GroupVersion, release: Release): object {
  const collector = new SchemaCollector('v3', release);
  const items = served.kinds.flatMap(pathsOf).sort((left, right) => (left.path < right.path ? -1 : 1));
  const tag = `${tagOf(served.group)}_${served.version}`;
  const resources = resourcesOperation(served, pathOf(served));
  const paths = {
    [`/${resources.document}/`]: describeRootPath(resources, collector),
    ...Object.fromEntries(items.map((item) => [item.path, describePath(item, tag, collector)])),
  };
  return {
    openapi: '3.0.0',
    info: infoOf(release),
    paths,
    components: { schemas: collector.schemas, securitySchemes: SECURITY_SCHEMES },
  };
}

function describeRoot(operation: RootOperation, release: Release): object {
  const collector = new SchemaCollector('v3', release);
  const paths = { [`/${operation.document}/`]: describeRootPath(operation, collector) };
  const schemas = operation.schema === undefined ? {} : { schemas: collector.schemas };
  return {
    openapi: '3.0.0',
    info: infoOf(release),
    paths,
    components: { ...schemas, securitySchemes: SECURITY_SCHEMES },
  };
}

function describeRootPath(
  { tag, description, operationId, types, schema }: RootOperation,
  collector: SchemaCollector,
): Schema {
  const answer = {
    schema: schema === undefined ? { type: 'string' } : { $ref: collector.refTo(collector.addStandard(schema)) },
  };
  const content = Object.fromEntries(types.map((type) => [type, answer]));
  const responses = { 200: { description: 'OK', content }, 401: { description: 'Unauthorized' } };
  return { get: { tags: [tag], description, operationId, responses } };
}

function describePath({ parameters, operations }: PathItem, tag: string, collector: SchemaCollector): Schema {
  const methods = operations.map(
    (operation) => [operation.method, describeOperation(operation, tag, collector)] as const,
  );
  return {
    ...Object.fromEntries(methods),
    ...(parameters.length === 0 ? {} : { parameters: parameters.map(describeParameter) }),
  };
}

function describeOperation(operation: Operation, tag: string, collector: SchemaCollector): Schema {
  const { action, body, codes, description, gvk, operationId, parameters } = operation;
  const answer = { schema: describeAnswer(operation, collector) };
  const content = Object.fromEntries(answerTypes(operation).map((type) => [type, answer]));
  const responses = Object.fromEntries(codes.map((code) => [code, { description: REASONS[code], content }]));
  return {
    tags: [tag],
    description,
    operationId,
    ...(parameters.length === 0 ? {} : { parameters: parameters.map(describeParameter) }),
    ...(body === undefined ? {} : { requestBody: describeRequest(operation, collector) }),
    responses: { ...responses, 401: { description: 'Unauthorized' } },
    'x-kubernetes-action': action,
    'x-kubernetes-group-version-kind': gvk,
  };
}

const STREAMED = ['application/json;stream=watch', 'application/vnd.kubernetes.protobuf;stream=watch'];
const LIST_TYPES = [...MEDIA_TYPES, ...STREAMED].sort();
const REASONS: Readonly<Record<number, string>> = { 200: 'OK', 201: 'Created', 202: 'Accepted' };

function answerTypes({ action, answers, custom }: Operation): readonly string[] {
  if (custom !== undefined) return CUSTOM_MEDIA_TYPES;
  if (answers.as === 'session') return [ANY_TYPE];
  if (answers.as === 'text') return [...MEDIA_TYPES, TEXT_TYPE];
  return action === 'list' ? LIST_TYPES : MEDIA_TYPES;
}

function describeRequest(operation: Operation, collector: SchemaCollector): Schema {
  const schema = { schema: { $ref: describeBody(operation, collector) } };
  const types = bodyTypes(operation).toSorted();
  // The body of a delete is optional.
  return {
    content: Object.fromEntries(types.map((type) => [type, schema])),
    ...(operation.body === 'DeleteOptions' ? {} : { required: true }),
  };
}

function describeParameter({ name, in: place, type, description }: Parameter): Schema {
  return {
    name,
    in: place,
    description,
    ...(place === 'path' ? { required: true } : {}),
    schema: { type, uniqueItems: true },
  };
}
