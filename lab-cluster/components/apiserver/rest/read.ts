// Handles get and list. They read the watch cache, after it contains everything that was written before the request.
import { badRequest, notFoundStatus, expired } from '../../../api/shared/errors/status-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import type { ClientMessage, ServerMessage } from '../../../api/shared/requests/session.ts';
import type { Context, SpanEnd, Task } from '../../../base/sim/sim.ts';
import { type PagePlace, readContinueToken, restartedToken, writeContinueToken } from './continue-token.ts';
import {
  bucketOf,
  createMatcher,
  everything,
  exactValue,
  indexedValue,
  indexValueOf,
  type Selection,
} from '../storage/matcher.ts';
import { isSet, type ListQuery, parseGetVersion, parseListQuery, queryText } from './options.ts';
import type { Call, ResourceCall } from '../call.ts';
import { registryKey, registryPrefix } from '../storage/registry-key.ts';
import type { FrameSink } from '../storage/resource-cache.ts';
import type { Server } from '../server-state.ts';
import { tooLargeVersion } from '../storage/storage.ts';
import { selectorMismatch } from './selector-mismatch.ts';
import { negotiate, type Representation, representList, representObject } from './tables.ts';
import { objectsListed, requestRefused, serveEnd } from '../decisions.ts';
import { withoutSecretValues } from '../../../api/shared/errors/secret-values.ts';

/** The result of a request: the response, for a watch also its stream, and what the trace records. */
export interface Answer {
  readonly response: ApiResponse;
  readonly stream?: (sink: FrameSink) => () => void;
  /** Set if the response has the code 101. Connects the client with the other end of the session. */
  readonly session?: (client: SessionPeer<ServerMessage>) => SessionPeer<ClientMessage>;
  readonly end: SpanEnd;
}

/** One end of a session, as the other end uses it. */
export interface SessionPeer<Message> {
  send(message: Message, ctx: Context): void;
  end(ctx: Context): void;
}

const PLAIN_TEXT = 'text/plain; charset=utf-8';
const NO_SNIFFING = { 'x-content-type-options': 'nosniff' };

export function refusal(call: Call, status: Status): Answer {
  // Upstream answers unknown paths and failed filters with a line of text instead of a Status.
  const isPlain =
    status.reason === undefined &&
    status.message?.startsWith('admission webhook ') !== true &&
    (status.code === 404 || status.code === 503 || status.message?.startsWith('Internal Server Error: ') === true);
  const raw = isPlain ? { contentType: PLAIN_TEXT, text: `${status.message}\n` } : undefined;
  return {
    response: { code: status.code, body: status, ...(raw === undefined ? {} : { raw, headers: NO_SNIFFING }) },
    end: serveEnd(
      call,
      requestRefused({
        status: withoutSecretValues(status, call.request.path),
        mismatch: selectorMismatch(call.request.body, status),
      }),
      status.code,
    ),
  };
}

/**
 * Waits until the cache is as new as the request needs. Without a resource version, it must contain all earlier writes.
 */
export function* caughtUp(call: ResourceCall, server: Server, version: number | undefined): Task<Status | undefined> {
  if (version === 0) return undefined;
  if (version === undefined)
    return server.cache.isFresh && !server.cache.mayBeStale ? undefined : yield* server.cache.catchUp(call.ctx);
  return (yield* server.cache.waitForRevision(version, call.ctx))
    ? undefined
    : tooLargeVersion(version, server.cache.revision);
}

/** Finds the object of a GET. */
export function find(call: ResourceCall, server: Server): Task<Result<KubeObject>> {
  return call.route.kind.custom === undefined ? findStored(call, server) : findCustom(call, server);
}

function* findCustom(call: ResourceCall, server: Server): Task<Result<KubeObject>> {
  const found = yield* findStored(call, server);
  if (!found.ok) return found;
  if (queryText(call.request.query, 'resourceVersion') === '') server.versions.forget(call.route.kind, found.value);
  return yield* server.versions.readOne(call.ctx, call.route.kind, found.value);
}

function* findStored(call: ResourceCall, server: Server): Task<Result<KubeObject>> {
  const { kind, namespace, name = '' } = call.route;
  const version = parseGetVersion(call.request.query);
  if (!version.ok) return version;
  if (version.value === undefined && server.cache.mayBeStale) return yield* findInEtcd(call, server);
  const late = yield* caughtUp(call, server, version.value);
  if (late !== undefined) return { ok: false, status: late };
  const object = server.cache.get(kind, registryKey(kind, namespace, name));
  call.detail.noteRead('watch cache', object === undefined ? 'absent' : 'found');
  return object === undefined
    ? { ok: false, status: notFoundStatus(storedKindOf(kind), name) }
    : { ok: true, value: object };
}

function* findInEtcd(call: ResourceCall, server: Server): Task<Result<KubeObject>> {
  const { kind, namespace, name = '' } = call.route;
  const read = yield* server.storage.read(call.ctx, kind, registryKey(kind, namespace, name));
  if (!read.ok) return read;
  call.detail.noteRead('storage', read.value === undefined ? 'absent' : 'found');
  return read.value === undefined
    ? { ok: false, status: notFoundStatus(storedKindOf(kind), name) }
    : { ok: true, value: read.value };
}

export function* get(call: ResourceCall, server: Server): Task<Answer> {
  const form = negotiate(call.request, { kind: call.route.kind, shape: 'object' });
  if (!form.ok) return refusal(call, form.status);
  if (isSet(call.request.query, 'export'))
    return refusal(call, badRequest('the export parameter, deprecated since v1.14, is no longer supported'));
  const found = yield* find(call, server);
  if (!found.ok) return refusal(call, found.status);
  const body = representObject(call.route.kind, found.value, form.value, server.sim.clock, server.release);
  return { response: { code: 200, body }, end: { code: 200, detail: call.detail } };
}

export function* list(call: ResourceCall, server: Server): Task<Answer> {
  const selected = yield* select(call, server);
  return selected.ok ? listAnswer(call, server, selected.value) : refusal(call, selected.status);
}

/** Finds the objects of a list, or of the deletion of a collection. */
export function* select(call: ResourceCall, server: Server): Task<Result<PageOfObjects>> {
  const { kind } = call.route;
  const form = negotiate(call.request, { kind, shape: 'list' });
  if (!form.ok) return form;
  const query = parseListQuery(kind, call.request.query, false, call.release);
  if (!query.ok) return query;
  const { labels, fields, match, resourceVersion } = query.value;
  // The field selector may restrict the list to one namespace.
  const namespace = call.route.namespace ?? (kind.namespaced ? exactValue(fields, 'metadata.namespace') : undefined);
  const selection: Selection = { namespace, labels, fields };
  // A list of a single name is not split into pages, whatever the limit is.
  const isSingle = exactValue(fields, 'metadata.name') !== undefined && (namespace !== undefined || !kind.namespaced);
  const { limit, continueToken } = isSingle ? WHOLE : query.value;
  // Version 0 returns everything in the cache, because upstream's cache has no pages there.
  const paged = limit > 0 && resourceVersion !== 0;
  if (paged || continueToken !== '' || match === 'Exact') {
    return yield* page(call, server, { query: { ...query.value, limit, continueToken }, selection, form: form.value });
  }
  const late = yield* caughtUp(call, server, resourceVersion);
  if (late !== undefined) return { ok: false, status: late };
  const cache = server.cache.of(kind);
  const matches = createMatcher(kind, selection);
  const bucket = bucketOf(kind, selection);
  const { revision } = server.cache;
  // Selectors see a custom object in the version of the request.
  const early = kind.custom === undefined ? matches : everything;
  let items: readonly KubeObject[] =
    bucket.by === 'name' ? cache.named(bucket.value, early) : cache.list(namespace, early);
  if (kind.custom !== undefined) {
    const read = yield* server.versions.read(call.ctx, kind, items);
    if (!read.ok) return read;
    items = read.value.filter(matches);
  }
  call.detail.noteRead('watch cache', 'collection');
  return { ok: true, value: { form: form.value, items, revision, next: undefined } };
}

const WHOLE = { limit: 0, continueToken: '' } as const;
const FIRST_PAGE = { ok: true, revision: 0, startKey: '' } as const;

interface PageOfObjects {
  readonly form: Representation;
  readonly items: readonly KubeObject[];
  readonly revision: number;
  readonly next: { readonly token: string; readonly remaining: number } | undefined;
}

interface PageRequest {
  readonly query: ListQuery;
  readonly selection: Selection;
  readonly form: Representation;
}

/** Reads a page at one revision from etcd. So all pages are consistent, even if objects change in the meantime. */
function* page(
  call: ResourceCall,
  server: Server,
  { query, selection, form }: PageRequest,
): Task<Result<PageOfObjects>> {
  const fail = (status: Status): Result<never> => ({ ok: false, status });
  const { kind } = call.route;
  const { namespace } = selection;
  const isFirst = query.continueToken === '';
  const start = isFirst ? FIRST_PAGE : readContinueToken(query.continueToken);
  if (!start.ok) return fail(badRequest(`invalid continue token: ${start.problem}`));
  if (!isFirst && query.resourceVersion !== undefined && query.resourceVersion !== 0) {
    return fail(badRequest('specifying resource version is not allowed when using continue'));
  }
  const late = yield* caughtUp(call, server, query.resourceVersion);
  if (late !== undefined) return fail(late);
  // On the first page, a version means exactly that version, unless newer ones are allowed.
  const exact = query.match === 'NotOlderThan' ? 0 : (query.resourceVersion ?? 0);
  const revision = isFirst ? exact : Math.max(0, start.revision);
  const filtered = selection.labels.length > 0 || selection.fields.length > 0;
  // With a selector, the number of keys for a page is unknown. So all keys are read, and the page is cut here.
  const limit = filtered ? 0 : query.limit;
  const read = yield* server.storage.page(call.ctx, kind, { namespace, startKey: start.startKey, limit, revision });
  if (!read.ok) return fail(read.status.code === 410 && !isFirst ? outdatedPage(start) : read.status);
  const { items: stored, remaining } = read.value;
  const items =
    kind.custom === undefined
      ? ({ ok: true, value: stored } as const)
      : yield* server.versions.read(call.ctx, kind, stored);
  if (!items.ok) return items;
  const cut = filtered
    ? cutPage(kind, indexed(kind, selection, items.value, isFirst && revision === 0), selection, query.limit)
    : { items: items.value, remaining };
  const last = cut.items.at(-1);
  call.detail.noteRead('storage', 'page');
  const next =
    cut.remaining === 0 || last === undefined
      ? undefined
      : {
          token: writeContinueToken(read.value.revision, keyBelow(kind, namespace, last)),
          remaining: filtered ? 0 : cut.remaining,
        };
  return { ok: true, value: { form, items: cut.items, revision: read.value.revision, next } };
}

/**
 * If a selector uses the kind's indexed field, the first page of the newest state comes from the index. Models
 * MatcherIndex.
 */
function indexed(
  kind: Kind,
  { fields }: Selection,
  items: readonly KubeObject[],
  isNewest: boolean,
): readonly KubeObject[] {
  const value = isNewest ? indexedValue(kind, fields) : undefined;
  return value === undefined ? items : items.filter((object) => indexValueOf(kind, object) === value);
}

/**
 * Cuts the list after `limit` matches. If any object follows the last match, there is another page, even if nothing
 * there matches.
 */
function cutPage(
  kind: Kind,
  read: readonly KubeObject[],
  selection: Selection,
  limit: number,
): { readonly items: readonly KubeObject[]; readonly remaining: number } {
  const matches = createMatcher(kind, selection);
  const items: KubeObject[] = [];
  for (const [index, object] of read.entries()) {
    if (!matches(object)) continue;
    items.push(object);
    if (items.length === limit) return { items, remaining: read.length - 1 - index };
  }
  return { items, remaining: 0 };
}

/** The error for a page whose revision was compacted. Its token continues the list in the newest state. */
export function outdatedPage(place: PagePlace): Status {
  const status = expired(
    'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.',
  );
  return { ...status, metadata: { continue: restartedToken(place) } as never };
}

export function listAnswer(call: ResourceCall, server: Server, page: PageOfObjects): Answer {
  const { form, items, revision, next } = page;
  const { kind } = call.route;
  const metadata = {
    resourceVersion: String(revision),
    ...(next === undefined ? {} : { continue: next.token }),
    ...(next === undefined || next.remaining === 0 ? {} : { remainingItemCount: next.remaining }),
  };
  const body = representList(kind, { metadata, items }, form, server.sim.clock, server.release);
  const decision = objectsListed({
    count: items.length,
    plural: kind.plural,
    areDeleted: call.route.verb === 'deletecollection',
    selector: call.request.query?.['labelSelector']?.toString(),
  });
  return { response: { code: 200, body }, end: serveEnd(call, decision, 200, revision) };
}

/** The key of an object, without the prefix of its collection. */
export function keyBelow(kind: Kind, namespace: string | undefined, object: KubeObject): string {
  return registryKey(kind, object.metadata.namespace, object.metadata.name).slice(
    registryPrefix(kind, namespace).length,
  );
}
