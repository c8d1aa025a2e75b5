// Asks the API server which resources it has, and finds the one that a user or a manifest names.
// Models client-go/restmapper.
import type { Task } from '../../sim/sim.ts';
import type { ClusterLink } from '../cluster-link.ts';
import { apiVersionOf, type Resource } from '../resources.ts';
import type { Context } from './context.ts';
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
  readonly responseKind: { readonly kind: string };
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
    readonly versions: readonly { readonly version: string; readonly resources?: readonly DiscoveredResource[] }[];
  }[];
}

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** Like kubectl's cache on disk, this saves two requests for each command. */
const cache = new WeakMap<ClusterLink, readonly ApiResource[]>();

/** All versions of all resources, in the server's order of preference. */
export function* discover(ctx: Context): Task<readonly ApiResource[]> {
  return cache.get(ctx.link) ?? (yield* discoverAgain(ctx));
}

export function* discoverAgain(ctx: Context): Task<readonly ApiResource[]> {
  const resources: ApiResource[] = [];
  for (const path of ['/api', '/apis']) {
    const { items } = yield* ctx.request<DiscoveredGroups>({ method: 'GET', path, headers: { accept: AGGREGATED } });
    for (const { metadata, versions } of items)
      for (const { version, resources: rows = [] } of versions)
        resources.push(...rows.map((row) => resourceOf(metadata.name ?? '', version, row)));
  }
  cache.set(ctx.link, resources);
  return resources;
}

/** Finds `deploy`, `Deployment`, `deployments.apps` or `deployments.v1.apps`. */
export function* findResource(ctx: Context, typed: string): Task<ApiResource | undefined> {
  return matchResource(yield* discover(ctx), typed) ?? matchResource(yield* discoverAgain(ctx), typed);
}

/** Like `findResource`, but fails if the server has no such resource. */
export function* resolveResource(ctx: Context, typed: string): Task<ApiResource> {
  return (yield* findResource(ctx, typed)) ?? fail(`the server doesn't have a resource type "${typed.split('.')[0]}"`);
}

export function* resourceOfKind(ctx: Context, apiVersion: string, kind: string): Task<ApiResource | undefined> {
  const matches = (resource: ApiResource): boolean => resource.kind === kind && apiVersionOf(resource) === apiVersion;
  return (yield* discover(ctx)).find(matches) ?? (yield* discoverAgain(ctx)).find(matches);
}

/** Only the preferred version of each resource. */
export function preferredResources(resources: readonly ApiResource[]): readonly ApiResource[] {
  return resources.filter((one, at) => resources.findIndex((other) => other.group === one.group && other.plural === one.plural) === at);
}

function matchResource(resources: readonly ApiResource[], typed: string): ApiResource | undefined {
  const [name = '', ...rest] = typed.split('.');
  const lower = name.toLowerCase();
  const named = resources.filter(({ plural, singular, kind, shortNames }) =>
    [plural, singular, kind.toLowerCase(), ...shortNames].includes(lower),
  );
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
    kind: row.responseKind.kind,
    plural: row.resource,
    singular: row.singularResource,
    namespaced: row.scope === 'Namespaced',
    shortNames: row.shortNames ?? [],
    categories: row.categories ?? [],
    verbs: row.verbs,
    subresources: (row.subresources ?? []).map(({ subresource }) => subresource),
  };
}
