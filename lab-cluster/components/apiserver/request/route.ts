// Converts the path and method of a request to a verb on a resource. Pure; does not read objects.
// Models apiserver/pkg/endpoints/request/requestinfo.go.
import { builtInCatalog, builtInCatalogOf, type Catalog } from '../../../api/catalog.ts';
import type { Kind, ResourceVerb } from '../../../api/kind.ts';
import {
  badRequest,
  methodNotAllowed,
  noSuchResource,
  notFoundStatus,
} from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { isSet } from '../rest/options.ts';
import { resourcePath } from './proxied-path.ts';

export type Verb = ResourceVerb;

/** The resource that a path names. */
interface Place {
  readonly kind: Kind;
  readonly namespace: string | undefined;
  /** Undefined for collections. */
  readonly name: string | undefined;
  readonly subresource: string | undefined;
  /** The name in traces, for example `pods/default/web/status`. */
  readonly object: string;
  /** True for deprecated paths that contain `watch`. Such a path may name one object. */
  readonly watched?: boolean;
}

export interface ResourceRequest extends Place {
  readonly type: 'resource';
  readonly verb: Verb;
}

export interface NonResourceRequest {
  readonly type: 'nonResource';
  /** The method in lower case. */
  readonly verb: string;
  /** Without leading and closing slash: `version`, `apis/apps/v1`. */
  readonly path: string;
}

/** A request for something that this server does not have. It is authorised by its path first, and then rejected. */
export interface RefusedRequest {
  readonly type: 'refused';
  readonly status: Status;
  /** The method in lower case, or the verb on a resource. */
  readonly verb: string;
  /** Undefined if the path does not have the form of a resource path. */
  readonly requested?: RequestedResource;
}

export type Route = ResourceRequest | NonResourceRequest | RefusedRequest;

/** A path below /api or /apis, split without checking what exists. Missing parts are empty texts. */
export interface RequestedResource {
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly resource: string;
  readonly name: string;
  readonly subresource: string;
}

const METHOD_VERBS = { GET: 'get', POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' } as const;
type MethodVerb = (typeof METHOD_VERBS)[keyof typeof METHOD_VERBS];

const NAMESPACE_SUBRESOURCES = new Set(['status', 'finalize']);

export function route(request: ApiRequest, catalog: Catalog = builtInCatalog): Route {
  const found = typeof request.path === 'string' ? locate(resourcePath(request.path), catalog) : plainNotFound();
  if ('status' in found) return refused(request, found);
  if ('plain' in found) return { type: 'nonResource', verb: String(request.method).toLowerCase(), path: found.plain };
  const verb = verbOfMethod(request, found);
  if (verb === undefined)
    return refused(
      request,
      found.kind.custom === undefined ? methodNotAllowed(undefined) : unsupported(found.kind, ''),
    );
  const { kind, namespace, subresource, object } = found;
  // A new custom object has its name from the body, even if the path has one.
  const name = kind.custom !== undefined && verb === 'create' && subresource === undefined ? undefined : found.name;
  const exact =
    found.watched === true ? watchVerb(verb) : verbOf(verb, name, subresource, isSet(request.query, 'watch'));
  const everywhere = kind.namespaced && namespace === undefined;
  const problem = kind.custom === undefined ? undefined : customProblem(found, exact ?? verb);
  if (problem !== undefined) return refused(request, problem);
  if (exact === undefined || (everywhere && exact !== 'list' && exact !== 'watch'))
    return refused(request, methodNotAllowed(undefined));
  return { type: 'resource', verb: exact, kind, namespace, name, subresource, object };
}

/**
 * Custom resources have a router of their own, with other errors. Models crdHandler.ServeHTTP of
 * apiextensions-apiserver.
 */
function customProblem({ kind, namespace, name, subresource }: Place, verb: Verb): Status | undefined {
  if (kind.namespaced && namespace === undefined && verb !== 'list' && verb !== 'watch') return plainNotFound();
  if (subresource === undefined)
    return name === undefined && (verb === 'update' || verb === 'patch')
      ? badRequest('name must be provided')
      : undefined;
  if (!kind.subresources.includes(subresource)) return notFoundStatus(kind, name ?? '');
  return verb === 'create' || verb === 'delete' ? unsupported(kind, verb) : undefined;
}

function unsupported(kind: Kind, verb: string): Status {
  return { ...methodNotAllowed(kind), message: `${verb} is not supported on resources of kind "${kind.resource}"` };
}

/** Undefined for unknown methods. Only proxies and custom resources accept HEAD. */
function verbOfMethod(request: ApiRequest, { kind, subresource }: Place): MethodVerb | undefined {
  const method = String(request.method);
  // A proxy serves OPTIONS like GET. `accessOf` authorises it differently.
  if (method === 'OPTIONS' && subresource === 'proxy') return 'get';
  if (method === 'HEAD' && (subresource === 'proxy' || kind.custom !== undefined)) return 'get';
  return Object.hasOwn(METHOD_VERBS, method) ? METHOD_VERBS[request.method] : undefined;
}

/** Upstream answers unknown paths in plain text. As a Status this is a message without a reason. */
export function plainNotFound(): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: '404 page not found',
    code: 404,
  };
}

function refused(request: ApiRequest, status: Status): RefusedRequest {
  const method = String(request.method);
  const verb = Object.hasOwn(METHOD_VERBS, method) ? METHOD_VERBS[request.method] : undefined;
  const read = typeof request.path === 'string' ? readRequested(resourcePath(request.path)) : undefined;
  if (read === undefined) return { type: 'refused', status, verb: method.toLowerCase() };
  const { watched, ...requested } = read;
  if (watched) return { type: 'refused', status, verb: 'watch', requested };
  // Upstream has no verb for unknown methods.
  if (verb === undefined) return { type: 'refused', status, verb: '', requested };
  const collection = requested.name === '' && requested.subresource === '';
  const exact = collection ? (verbOf(verb, undefined, undefined, isSet(request.query, 'watch')) ?? verb) : verb;
  return { type: 'refused', status, verb: exact, requested };
}

function readRequested(path: string): (RequestedResource & { readonly watched: boolean }) | undefined {
  const segments = splitPath(path);
  const [root, group = ''] = segments ?? [];
  if (segments === undefined || (root !== 'api' && root !== 'apis')) return undefined;
  const behind = segments.slice(root === 'api' ? 2 : 3);
  const watched = behind[0] === 'watch' && behind.length > 1;
  const all = watched ? behind.slice(1) : behind;
  if (all.length === 0) return undefined;
  const below = all[0] === 'namespaces' && all.length > 1;
  const inside = below && all.length > 2 && !NAMESPACE_SUBRESOURCES.has(all[2] as string);
  const [resource = '', name = '', subresource = ''] = inside ? all.slice(2) : all;
  const namespace = below ? (all[1] as string) : '';
  const version = segments[root === 'api' ? 1 : 2] as string;
  return {
    group: root === 'api' ? '' : group,
    version,
    namespace,
    resource,
    name,
    subresource: watched ? '' : subresource,
    watched,
  };
}

type Location = Place | Status | { readonly plain: string };

/** Caches parsed paths, because the same few occur again and again. */
const locatedIn = new WeakMap<Catalog, Map<string, Location>>();
const LOCATED_LIMIT = 4096;

function locate(path: string, catalog: Catalog): Location {
  let located = locatedIn.get(catalog);
  if (located === undefined) locatedIn.set(catalog, (located = new Map()));
  let location = located.get(path);
  if (location === undefined) {
    location = readPath(path, catalog);
    if (located.size >= LOCATED_LIMIT) located.clear();
    if (path.length < 1000) located.set(path, location);
  }
  return location;
}

function readPath(path: string, catalog: Catalog): Location {
  const segments = splitPath(path);
  if (segments === undefined) return plainNotFound();
  const [root, first = '', second = ''] = segments;
  if (root === 'api' && segments.length > 2) return readPlace(catalog, '', first, segments.slice(2));
  if (root === 'apis' && segments.length > 3) return readPlace(catalog, first, second, segments.slice(3));
  return { plain: segments.join('/') };
}

/** Upstream splits the path after decoding it, so an encoded slash counts as a slash. */
function splitPath(path: string): readonly string[] | undefined {
  const plain = decoded(path);
  if (plain === undefined || !plain.startsWith('/')) return undefined;
  const inner = plain.endsWith('/') ? plain.slice(1, -1) : plain.slice(1);
  if (inner === '') return [];
  const segments = inner.split('/');
  return segments.includes('') ? undefined : segments;
}

function decoded(path: string): string | undefined {
  if (!path.includes('%')) return path;
  try {
    return decodeURIComponent(path);
  } catch {
    // The path contains an invalid escape, so it does not exist.
    return undefined;
  }
}

function readPlace(catalog: Catalog, group: string, version: string, all: readonly string[]): Location {
  const watched = all[0] === 'watch' && all.length > 1;
  const place = placeOf(catalog, group, version, watched ? all.slice(1) : all);
  if (!watched || 'status' in place || 'plain' in place) return place;
  return place.subresource === undefined ? { ...place, watched } : noSuchResource();
}

function placeOf(catalog: Catalog, group: string, version: string, parts: readonly string[]): Location {
  const scoped =
    parts[0] === 'namespaces' &&
    parts.length > 2 &&
    !(parts.length === 3 && NAMESPACE_SUBRESOURCES.has(parts[2] as string));
  const at = scoped ? 2 : 0;
  const namespace = scoped ? parts[1] : undefined;
  const plural = parts[at] as string;
  const name = parts[at + 1];
  const subresource = parts[at + 2];
  const kind = catalog.kindOfResource(group, version, plural);
  // Upstream's router answers for unknown groups. A built-in group answers for the versions that it does not have.
  if (kind === undefined || (scoped && !kind.namespaced))
    return builtInCatalogOf(catalog.release).isServedGroup(group) ? noSuchResource() : plainNotFound();
  const isUnknown = parts.length > at + 3 || (subresource !== undefined && !kind.subresources.includes(subresource));
  if (kind.custom === undefined && (isUnknown || (!scoped && kind.namespaced && name !== undefined)))
    return noSuchResource();
  let object = kind.collection;
  if (namespace !== undefined) object += `/${namespace}`;
  if (name !== undefined) object += `/${name}`;
  if (subresource !== undefined) object += `/${subresource}`;
  return { kind, namespace, name, subresource, object };
}

function verbOf(
  method: MethodVerb,
  name: string | undefined,
  subresource: string | undefined,
  watch: boolean,
): Verb | undefined {
  if (subresource !== undefined) return method;
  if (name !== undefined) return method === 'create' ? undefined : method;
  if (method === 'get') return watch ? 'watch' : 'list';
  if (method === 'delete') return 'deletecollection';
  return method === 'create' ? method : undefined;
}

function watchVerb(method: MethodVerb): Verb | undefined {
  return method === 'get' ? 'watch' : undefined;
}
