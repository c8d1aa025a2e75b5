// Asks the API server which resources it has, and finds the one that a user or a manifest names.
// Models client-go/restmapper.
import type { Task } from '../../../base/sim/sim.ts';
import type { ClusterLink } from '../cluster-link.ts';
import { apiVersionOf, isBuiltInGroup, qualified, type Resource } from '../resources.ts';
import { type Context, extendingLinks } from './context.ts';
import { fail } from './errors.ts';

export interface ApiResource extends Resource {
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  readonly subresources: readonly string[];
}

interface DiscoveredResource {
  readonly resource: string;
  readonly responseKind?: { readonly kind: string };
  readonly scope: string;
  readonly singularResource: string;
  readonly verbs: readonly string[];
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly subresources?: readonly { readonly subresource: string }[];
}

interface DiscoveredGroups {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly freshness?: string;
      readonly resources?: readonly DiscoveredResource[];
    }[];
  }[];
}

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/**
 * Like kubectl's cache on disk, this saves two requests for each command. Custom kinds come and go, so a cluster that
 * has some is asked once by each command.
 */
const cache = new WeakMap<ClusterLink | Context, readonly ApiResource[]>();

/** All versions of all resources, in the server's order of preference. */
export function* discover(ctx: Context): Task<readonly ApiResource[]> {
  const link = ctx.link.wrapped ?? ctx.link;
  return cache.get(ctx) ?? (extendingLinks.has(link) ? undefined : cache.get(link)) ?? (yield* discoverAgain(ctx));
}

export function* discoverAgain(ctx: Context): Task<readonly ApiResource[]> {
  const resources = yield* servedResources(ctx);
  const link = ctx.link.wrapped ?? ctx.link;
  cache.set(ctx, resources);
  if (resources.every(({ group }) => isBuiltInGroup(group) || group === 'metrics.k8s.io')) cache.set(link, resources);
  else cache.delete(link);
  return resources;
}

/** Uses no cache. */
export function* servedResources(ctx: Pick<Context, 'request'>): Task<readonly ApiResource[]> {
  const resources: ApiResource[] = [];
  for (const path of ['/api', '/apis']) {
    const { items } = yield* ctx.request<DiscoveredGroups>({ method: 'GET', path, headers: { accept: AGGREGATED } });
    for (const { metadata, versions } of items)
      for (const { version, freshness, resources: rows = [] } of versions) {
        // A version is stale while its aggregated server does not answer.
        if (freshness !== 'Stale') resources.push(...rows.map((row) => resourceOf(metadata.name ?? '', version, row)));
      }
  }
  return resources;
}

/** Asks the server only if the cache has no answer. */
function* lookUp<T>(ctx: Context, find: (resources: readonly ApiResource[]) => T | undefined): Task<T | undefined> {
  return find(yield* discover(ctx)) ?? (cache.has(ctx) ? undefined : find(yield* discoverAgain(ctx)));
}

/** The resources of a category such as `all`, or else the one resource with this name. */
export function* resolveResources(ctx: Context, typed: string): Task<readonly ApiResource[]> {
  const members = yield* lookUp(ctx, (resources) => {
    const found = preferredResources(resources.filter(({ categories }) => categories.includes(typed)));
    return found.length > 0 || matchResource(resources, typed) !== undefined ? found : undefined;
  });
  return members === undefined || members.length === 0 ? [yield* resolveResource(ctx, typed)] : members;
}

/** Finds `deploy`, `Deployment`, `deployments.apps` or `deployments.v1.apps`. */
export function* findResource(ctx: Context, typed: string): Task<ApiResource | undefined> {
  const found = yield* lookUp(ctx, (resources) => matchResource(resources, typed));
  if (found?.shortNames.includes(typed) !== true || found.plural === typed || found.singular === typed) return found;
  for (const other of preferredResources(
    (yield* discover(ctx)).filter(({ shortNames }) => shortNames.includes(typed)),
  ).slice(1)) {
    // Two groups serve the same events.
    if (other.group === 'events.k8s.io') continue;
    const text = `short name "${typed}" could also match lower priority resource ${qualified(other.plural, other)}`;
    if (!ctx.warnings.has(text)) yield* ctx.warn(text);
    ctx.warnings.add(text);
  }
  return found;
}

/** Like `findResource`, but fails if the server has no such resource. */
export function* resolveResource(ctx: Context, typed: string): Task<ApiResource> {
  const [type, ...group] = typed.split('.');
  const where =
    group.join('') !== '' && ctx.release.has('UnknownTypeNamesGroup') ? ` in group "${group.join('.')}"` : '';
  return (yield* findResource(ctx, typed)) ?? fail(`the server doesn't have a resource type "${type}"${where}`);
}

export function* resourceOfKind(ctx: Context, apiVersion: string, kind: string): Task<ApiResource | undefined> {
  return yield* lookUp(ctx, (resources) =>
    resources.find((resource) => resource.kind === kind && apiVersionOf(resource) === apiVersion),
  );
}

/** Only the preferred version of each resource. */
export function preferredResources(resources: readonly ApiResource[]): readonly ApiResource[] {
  return resources.filter(
    (one, at) => resources.findIndex((other) => other.group === one.group && other.plural === one.plural) === at,
  );
}

function matchResource(resources: readonly ApiResource[], typed: string): ApiResource | undefined {
  const [name = '', ...rest] = typed.split('.');
  const lower = name.toLowerCase();
  const named = [
    ...resources.filter(({ plural, singular }) => plural === lower || singular === lower),
    ...resources.filter(({ shortNames }) => shortNames.includes(lower)),
    ...resources.filter(({ kind }) => kind.toLowerCase() === lower),
  ];
  const group = rest.join('.');
  if (group === '') return named[0];
  return (
    named.find((one) => rest.length > 1 && one.version === rest[0] && one.group === rest.slice(1).join('.')) ??
    named.find((one) => one.group === group) ??
    named.find((one) => one.group.startsWith(group))
  );
}

function resourceOf(group: string, version: string, row: DiscoveredResource): ApiResource {
  return {
    group,
    version,
    kind: row.responseKind?.kind ?? '',
    plural: row.resource,
    singular: row.singularResource,
    namespaced: row.scope === 'Namespaced',
    shortNames: row.shortNames ?? [],
    categories: row.categories ?? [],
    verbs: row.verbs,
    subresources: (row.subresources ?? []).map(({ subresource }) => subresource),
  };
}
