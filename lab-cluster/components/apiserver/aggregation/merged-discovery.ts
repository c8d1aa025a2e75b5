// Discovery and OpenAPI of the whole cluster: this server's documents, with the versions that APIServices add or take
// over.
// Models apisHandler and the discovery manager of kube-aggregator/pkg/apiserver.
import { apiServices } from '../../../api/apiregistration/api-service/kind.ts';
import { podMetrics } from '../../../api/metrics/pod-metrics/kind.ts';
import { indentedText } from '../../../api/shared/go/json-text.ts';
import { byVersion } from '../../../api/shared/names/version-order.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { fingerprint } from '../discovery/aggregated.ts';
import { versionAnswer, discover } from '../discovery/discover.ts';
import { plainDocument } from '../discovery/plain.ts';
import { rootPaths } from '../discovery/root-paths.ts';
import { headerOf } from '../encoding/negotiation.ts';
import { openApiAnswer } from '../openapi/openapi.ts';
import type { Server } from '../server-state.ts';
import { isStartingMetricsServer } from './check.ts';
import { apiVersionOf, isAvailable, type Remote } from './remotes.ts';

interface Version {
  readonly version: string;
  readonly groupVersion?: string;
}

type Groups = readonly (readonly [name: string, versions: readonly Version[]])[];
type Asked = Pick<ApiRequest, 'headers' | 'query'>;

/** The aggregator lists its own group first. */
const OWN_PRIORITY = Number.MAX_SAFE_INTEGER;
/** For custom resources, which may not have their APIService yet. */
const CUSTOM_PRIORITIES = { groupPriorityMinimum: 1000, versionPriority: 100 };

/** Like `discover`. */
export function discoverAll(server: Server, path: string, request: Asked): ApiResponse | undefined {
  const { remotes, tokens, release, imageTag } = server;
  if (path === 'version') return versionAnswer(release, imageTag);
  const { catalog } = server.cache;
  const metrics = remotes.get(podMetrics.apiVersion);
  const hasMetrics = metrics !== undefined && isAnsweredHere(server, metrics);
  if (hasMetrics && remotes.all.length === 1) return discover(path, request, catalog, tokens);
  if (path === 'openapi/v3') return openApiAnswer(path, request, catalog, documentsOf(server));
  const [root, group, version, ...more] = path.split('/');
  if (path !== '' && (root !== 'apis' || more.length > 0)) return discover(path, request, catalog, tokens);
  if (version !== undefined)
    return group === podMetrics.group && !hasMetrics ? undefined : discover(path, request, catalog, tokens);
  if (path === '') return mergedPaths(server);
  const ofGroup = group === undefined ? undefined : discover(path, request, catalog);
  if (ofGroup?.code === 406) return ofGroup;
  const local = discover(
    'apis',
    { headers: { accept: group === undefined ? headerOf(request, 'accept') : '' } },
    catalog,
  );
  if (local?.code !== 200) return local;
  if (local.headers?.['etag'] !== undefined) return mergedAggregated(server, local, request);
  const groups = plainGroups(server).map(([name, versions]) => ({ name, versions, preferredVersion: versions[0] }));
  const named = groups.find(({ name }) => name === group);
  const body =
    group === undefined ? { ...local.body, groups } : named && { kind: 'APIGroup', apiVersion: 'v1', ...named };
  return body && { code: 200, body: body as unknown as ApiResponse['body'] };
}

function documentsOf({ remotes }: Server): Readonly<Record<string, string>> {
  return Object.fromEntries(
    remotes.all.flatMap(({ apiService, openApi }) => (openApi ? [[`apis/${apiVersionOf(apiService)}`, openApi]] : [])),
  );
}

function isAnsweredHere(server: Server, { apiService, isMetricsServer }: Remote): boolean {
  return (
    (isMetricsServer && apiService.spec.service !== undefined && isAvailable(apiService)) ||
    isStartingMetricsServer(server, apiService)
  );
}

function plainGroups(server: Server): Groups {
  const { groups } = plainDocument('apis', server.cache.catalog) as { groups: { name: string; versions: Version[] }[] };
  const local = groups.map(({ name, versions }) => [name, versions] as const);
  return merged(server, local, ({ apiService }) => ({
    groupVersion: apiVersionOf(apiService),
    version: apiService.spec.version ?? '',
  }));
}

function mergedPaths(server: Server): ApiResponse {
  const paths = rootPaths(server.cache.catalog);
  const ofGroups = plainGroups(server).flatMap(([name, versions]) => [
    `/apis/${name}`,
    ...versions.map((each) => `/apis/${each.groupVersion}`),
  ]);
  const body = { paths: [...paths.filter((path) => !/^\/apis\/./.test(path)), ...ofGroups].sort() };
  return {
    code: 200,
    body: body as unknown as ApiResponse['body'],
    raw: { contentType: 'application/json', text: indentedText(body) },
  };
}

function mergedAggregated(server: Server, local: ApiResponse, request: Asked): ApiResponse {
  const { items } = local.body as unknown as {
    items: readonly { metadata: { name: string }; versions: readonly Version[] }[];
  };
  const entryOf = ({ apiService, resources }: Remote): Version | undefined => {
    const { version = '', service } = apiService.spec;
    const isCurrent = isAvailable(apiService) && resources !== undefined;
    const listed = isCurrent && resources.length > 0 ? { resources } : {};
    const entry = { version, ...listed, freshness: isCurrent ? 'Current' : 'Stale' };
    return service === undefined ? undefined : entry;
  };
  const groups = merged(
    server,
    items.map(({ metadata, versions }) => [metadata.name, versions] as const),
    entryOf,
  );
  const added = server.remotes.all.map((remote) => [
    remote.apiService.spec,
    isAnsweredHere(server, remote) || entryOf(remote),
  ]);
  const etag = `"${fingerprint(`${local.headers?.['etag']}${JSON.stringify(added)}`)}"`;
  const { 'content-type': _type, ...cached } = { ...local.headers, etag } as Record<string, string>;
  if (headerOf(request, 'if-none-match') === etag) return { code: 304, body: undefined, headers: cached };
  const body = { ...local.body, items: groups.map(([name, versions]) => ({ metadata: { name }, versions })) };
  return { code: 200, body: body as unknown as ApiResponse['body'], headers: { ...local.headers, etag } };
}

/**
 * Groups and versions by falling priority. A remote version replaces the local one, unless `entryOf` has none for it.
 */
function merged(server: Server, local: Groups, entryOf: (remote: Remote) => Version | undefined): Groups {
  const { remotes, cache } = server;
  const metrics = remotes.get(podMetrics.apiVersion);
  const own = local.filter(
    ([name]) => name !== podMetrics.group || (metrics !== undefined && isAnsweredHere(server, metrics)),
  );
  const groups = new Map(own);
  for (const remote of remotes.all) {
    const { group = '' } = remote.apiService.spec;
    const entry = isAnsweredHere(server, remote) ? undefined : entryOf(remote);
    if (entry !== undefined)
      groups.set(group, [...(groups.get(group) ?? []).filter(({ version }) => version !== entry.version), entry]);
  }
  const specs = new Map(
    cache
      .of(apiServices)
      .list(undefined, () => true)
      .map(({ metadata, spec }) => [metadata.name, spec]),
  );
  const ranked = [...groups].map(([name, versions]) => {
    const of = ({ version }: Version): typeof CUSTOM_PRIORITIES => specs.get(`${version}.${name}`) ?? CUSTOM_PRIORITIES;
    const priority =
      name === apiServices.group ? OWN_PRIORITY : Math.max(...versions.map((each) => of(each).groupPriorityMinimum));
    const sorted = versions.toSorted(
      (one, other) => of(other).versionPriority - of(one).versionPriority || byVersion(one.version, other.version),
    );
    return { name, priority, sorted };
  });
  ranked.sort((one, other) => other.priority - one.priority || (one.name < other.name ? -1 : 1));
  return ranked.map(({ name, sorted }) => [name, sorted]);
}
