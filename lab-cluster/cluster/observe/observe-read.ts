// Answers a GET from the stored objects at once, without running the simulation. It uses the rules and messages of the
// API server. The explorer, the editor and clients of a paused cluster read this way. Requests of kubectl travel over
// the simulated network.
import { builtInCatalogOf, type Catalog } from '../../api/catalog.ts';
import { hasConversionWebhook, readAs } from '../../api/custom/versions.ts';
import { badRequest, expired, notFoundStatus } from '../../api/shared/errors/status-errors.ts';
import type { ApiRequest, ApiResponse, ObjectList } from '../../api/shared/requests/request.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import { isStartingMetricsServer } from '../../components/apiserver/aggregation/check.ts';
import { discoverAll } from '../../components/apiserver/aggregation/merged-discovery.ts';
import { UNAVAILABLE } from '../../components/apiserver/aggregation/proxy.ts';
import { isAvailable } from '../../components/apiserver/aggregation/remotes.ts';
import type { Server } from '../../components/apiserver/server-state.ts';
import { discover } from '../../components/apiserver/discovery/discover.ts';
import { readContinueToken, writeContinueToken } from '../../components/apiserver/rest/continue-token.ts';
import { createMatcher } from '../../components/apiserver/storage/matcher.ts';
import { parseListQuery } from '../../components/apiserver/rest/options.ts';
import { keyBelow, outdatedPage } from '../../components/apiserver/rest/read.ts';
import { type ResourceRequest, plainNotFound, route } from '../../components/apiserver/request/route.ts';
import { tooLargeVersion } from '../../components/apiserver/storage/storage.ts';
import { negotiate, representList, representObject } from '../../components/apiserver/rest/tables.ts';
import type { Now } from '../../base/sim/sim.ts';
import type { StoreObserver } from './observe-store.ts';

/** Whether `answerRead` can answer the request: the answer depends only on stored objects, or never changes. */
export function isReadOfTheStore(request: ApiRequest, catalog: Catalog): boolean {
  const target = route(request, catalog);
  if (target.type === 'refused') return request.method === 'GET';
  if (target.type === 'nonResource')
    return (
      target.verb === 'get' && (target.path.startsWith('apis/') || discover(target.path, {}, catalog) !== undefined)
    );
  const { verb, kind, subresource } = target;
  return (
    (verb === 'get' || verb === 'list') &&
    kind.computed !== true &&
    (subresource === undefined || subresource === 'status')
  );
}

/**
 * How a client of a paused cluster gets its answer. Undefined if an aggregated server or a conversion webhook is
 * needed.
 */
export function frozenRead(
  server: Server,
  request: ApiRequest,
  ofStore: () => ApiResponse,
): (() => ApiResponse) | undefined {
  const target = route(request, server.cache.catalog);
  if (target.type === 'resource' && hasConversionWebhook(target.kind)) {
    const { kind } = target;
    if (server.cache.of(kind).some(({ apiVersion }) => apiVersion !== kind.apiVersion)) return undefined;
  }
  const remote = server.remotes.serverOf(target);
  if (remote !== undefined && !(target.type === 'nonResource' && isStartingMetricsServer(server, remote.apiService))) {
    if (!isAvailable(remote.apiService)) return () => refused(UNAVAILABLE);
    if (!remote.isMetricsServer) return undefined;
  }
  return target.type === 'nonResource'
    ? () => discoverAll(server, target.path, request) ?? refused(plainNotFound())
    : ofStore;
}

export function answerRead(store: StoreObserver, request: ApiRequest, now: Now): ApiResponse {
  const catalog = catalogFor(store, request);
  const target = route(request, catalog);
  if (target.type === 'refused') return refused(target.status);
  if (target.type === 'nonResource') return discover(target.path, request, catalog) ?? refused(plainNotFound());
  const form = negotiate(request);
  if (!form.ok) return refused(form.status);
  if (target.name === undefined)
    return list(store, request, target, (items) => representList(target.kind, items, form.value, now, catalog.release));
  const object = store.objectAt(
    target.namespace === undefined
      ? `${target.kind.collection}/${target.name}`
      : `${target.kind.collection}/${target.namespace}/${target.name}`,
  );
  if (object === undefined) return refused(notFoundStatus(target.kind, target.name));
  return {
    code: 200,
    body: representObject(target.kind, readAs(target.kind, object), form.value, now, catalog.release),
  };
}

/** Most reads are of built-in kinds, and need not list the definitions. */
function catalogFor(store: StoreObserver, request: ApiRequest): Catalog {
  const builtIn = builtInCatalogOf(store.release);
  return route(request, builtIn).type === 'resource' ? builtIn : store.catalog;
}

function list(
  store: StoreObserver,
  request: ApiRequest,
  { kind, namespace }: ResourceRequest,
  represent: (list: Pick<ObjectList, 'metadata' | 'items'>) => ObjectList,
): ApiResponse {
  const query = parseListQuery(kind, request.query, false, store.release);
  if (!query.ok) return refused(query.status);
  const { match, resourceVersion, labels, fields, limit, continueToken } = query.value;
  const start = continueToken === '' ? undefined : readContinueToken(continueToken);
  if (start?.ok === false) return refused(badRequest(`invalid continue token: ${start.problem}`));
  // An exact list, or the next page of a list, reads an older revision.
  const asked = start === undefined ? (match === 'Exact' ? resourceVersion : undefined) : start.revision;
  const revision = asked === undefined || asked < 0 ? store.revision : asked;
  if (revision > store.revision) return refused(tooLargeVersion(revision, store.revision));
  const all =
    revision === store.revision ? store.listAt(kind.collection) : store.listAtRevision(kind.collection, revision);
  if (all === undefined)
    return refused(
      start === undefined ? expired('The resourceVersion for the provided list is too old.') : outdatedPage(start),
    );
  const matches = createMatcher(kind, { namespace, labels, fields });
  const from = start?.startKey ?? '';
  const found = all
    .map((object) => readAs(kind, object))
    .filter((object) => matches(object) && keyBelow(kind, namespace, object) >= from);
  const items = limit > 0 && resourceVersion !== 0 ? found.slice(0, limit) : found;
  const last = items.at(-1);
  const next =
    last === undefined || items.length === found.length
      ? {}
      : {
          continue: writeContinueToken(revision, keyBelow(kind, namespace, last)),
          ...(labels.length + fields.length > 0 ? {} : { remainingItemCount: found.length - items.length }),
        };
  return {
    code: 200,
    body: represent({
      metadata: { resourceVersion: String(revision), ...next },
      items,
    }),
  };
}

function refused(status: Status): ApiResponse {
  return { code: status.code, body: status };
}
