// Implements the typed client on a Transport: it builds paths, limits the request rate, and records a `request` span
// for each call.
// Models staging/src/k8s.io/client-go/rest and kubernetes/typed.
import { pathOf, type Kind } from '../../api/kind.ts';
import type { Result, Status } from '../../api/shared/errors/status.ts';
import type { Draft, KubeObject } from '../../api/shared/object/object.ts';
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import { userAgentOf } from '../../api/shared/requests/release.ts';
import type { ApiRequest, ApiResponse, ObjectList, UserInfo } from '../../api/shared/requests/request.ts';
import { MAX_RETRIES, throttledMs } from '../../api/shared/requests/throttling.ts';
import { sleep } from '../../base/sim/task.ts';
import type { CallResult, Context, NetFault, Sim, SpanEnd, SpanStart, Task } from '../../base/sim/sim.ts';
import type { Client, DeleteOptions, ListOptions, PatchType, Transport } from './client.ts';
import { createRateLimiter, type RateLimiter } from './rate-limiter.ts';
import { requestFailed } from './request-decisions.ts';

export interface ClientOptions {
  /** Name in the trace, for example `replicaset-controller`. Without `userAgent`, it is also part of the user agent. */
  readonly name: string;
  /** The user that the API server sees. */
  readonly user: UserInfo;
  /**
   * The user agent, from which the API server derives the field manager. Set it if the process has another name than
   * the client: `kube-controller-manager`.
   */
  readonly userAgent?: string;
  /** Limit for requests per second. Absent: no limit. */
  readonly qps?: number;
  readonly burst?: number;
}

const patchHeaders: Readonly<Record<PatchType, NonNullable<ApiRequest['headers']>>> = {
  json: { 'content-type': 'application/json-patch+json' },
  merge: { 'content-type': 'application/merge-patch+json' },
  strategic: { 'content-type': 'application/strategic-merge-patch+json' },
};

export function createClient(sim: Sim, transport: Transport, options: ClientOptions): Client {
  const { user, userAgent = userAgentOf(releaseOf(sim), options.name) } = options;
  const stamp = createStamp(user, userAgent);
  const limiter =
    options.qps === undefined
      ? undefined
      : createRateLimiter(sim, { qps: options.qps, burst: options.burst ?? options.qps });

  const caller: Caller = { sim, transport, limiter };
  const call = <T>(ctx: Context, verb: string, object: string, request: ApiRequest): Task<Result<T>> =>
    send(caller, ctx, { object, verb }, stamp(request));

  return {
    name: options.name,
    transport: withIdentity(transport, user, userAgent),
    create(ctx, kind, object) {
      const { namespace, name, generateName } = object.metadata;
      const target = nameOf(kind, namespace, name ?? `${generateName ?? ''}*`);
      return call(ctx, 'create', target, { method: 'POST', path: pathOf(kind, namespace), body: typed(kind, object) });
    },
    get: (ctx, kind, namespace, name) =>
      call(ctx, 'get', nameOf(kind, namespace, name), { method: 'GET', path: pathOf(kind, namespace, name) }),
    list: <T extends KubeObject>(ctx: Context, kind: Kind<T>, list: ListOptions = {}) =>
      call<ObjectList<T>>(ctx, 'list', kind.collection, {
        method: 'GET',
        path: pathOf(kind, list.namespace),
        query: listQuery(list),
      }),
    update: (ctx, kind, object) => call(ctx, 'update', nameOfObject(kind, object), put(kind, object)),
    updateStatus: (ctx, kind, object) =>
      call(ctx, 'update', `${nameOfObject(kind, object)}/status`, put(kind, object, 'status')),
    updateSubresource: (ctx, kind, object, subresource) =>
      call(ctx, 'update', `${nameOfObject(kind, object)}/${subresource}`, put(kind, object, subresource)),
    getScale: (ctx, kind, namespace, name) =>
      call(ctx, 'get', `${nameOf(kind, namespace, name)}/scale`, {
        method: 'GET',
        path: pathOf(kind, namespace, name, 'scale'),
      }),
    updateScale(ctx, kind, scale) {
      const { namespace, name } = scale.metadata;
      const path = pathOf(kind, namespace, name, 'scale');
      return call(ctx, 'update', `${nameOfObject(kind, scale)}/scale`, { method: 'PUT', path, body: scale });
    },
    patch(ctx, kind, namespace, name, body, type, subresource) {
      const target =
        subresource === undefined ? nameOf(kind, namespace, name) : `${nameOf(kind, namespace, name)}/${subresource}`;
      const path = pathOf(kind, namespace, name, subresource);
      return call(ctx, 'patch', target, { method: 'PATCH', path, headers: patchHeaders[type], body });
    },
    apply(ctx, kind, object, { fieldManager, subresource }) {
      const { namespace, name } = object.metadata;
      const target =
        subresource === undefined ? nameOf(kind, namespace, name) : `${nameOf(kind, namespace, name)}/${subresource}`;
      const headers = { 'content-type': 'application/apply-patch+yaml' };
      const path = pathOf(kind, namespace, name, subresource);
      return call(ctx, 'apply', target, {
        method: 'PATCH',
        path,
        query: { fieldManager, force: 'true' },
        headers,
        body: object,
      });
    },
    delete: (ctx, kind, namespace, name, how) =>
      call(ctx, 'delete', nameOf(kind, namespace, name), {
        method: 'DELETE',
        path: pathOf(kind, namespace, name),
        ...deleteBody(how),
      }),
    post(ctx, kind, namespace, name, subresource, body) {
      const path = pathOf(kind, namespace, name, subresource);
      return call(ctx, 'create', `${nameOf(kind, namespace, name)}/${subresource}`, { method: 'POST', path, body });
    },
    deleteCollection: (ctx, kind, namespace, how) =>
      call(ctx, 'deletecollection', nameOf(kind, namespace, '*'), {
        method: 'DELETE',
        path: pathOf(kind, namespace),
        ...deleteBody(how),
      }),
  };
}

interface Caller {
  readonly sim: Sim;
  readonly transport: Transport;
  readonly limiter: RateLimiter | undefined;
}

function* send<T>(
  { sim, transport, limiter }: Caller,
  ctx: Context,
  fields: SpanStart,
  request: ApiRequest,
): Task<Result<T>> {
  for (let retries = 0; ; retries++) {
    if (limiter !== undefined && !limiter.tryTake()) yield* limiter.take();
    const span = sim.trace.start('request', ctx, fields);
    const sent = yield* transport.send(request, span);
    const result = resultOf<T>(sent);
    sim.trace.end(span, spanEndOf(request, sent, result));
    const waitMs = sent.ok && retries < MAX_RETRIES ? throttledMs(sent.value) : undefined;
    if (waitMs === undefined) return result;
    yield* sleep(sim, waitMs, ctx.background);
  }
}

/** Query parameters of a list or watch. */
export function listQuery(options: ListOptions): Record<string, string> {
  const query: Record<string, string> = {};
  if (options.labelSelector !== undefined && options.labelSelector !== '')
    query['labelSelector'] = options.labelSelector;
  if (options.fieldSelector !== undefined && options.fieldSelector !== '')
    query['fieldSelector'] = options.fieldSelector;
  if (options.resourceVersion !== undefined) query['resourceVersion'] = options.resourceVersion;
  return query;
}

/** `plural/namespace/name` or `plural/name`, the form in which spans name objects. */
export function nameOf(kind: Kind, namespace: string | undefined, name: string): string {
  return namespace === undefined || !kind.namespaced
    ? `${kind.collection}/${name}`
    : `${kind.collection}/${namespace}/${name}`;
}

function nameOfObject(kind: Kind, object: KubeObject): string {
  return nameOf(kind, object.metadata.namespace, object.metadata.name);
}

/** A transport that adds the user and the user agent to every request and watch. */
function withIdentity(transport: Transport, user: ClientOptions['user'], userAgent: string): Transport {
  // With a spread at the start, V8 would give each request a layout of its own.
  const stamp = (request: ApiRequest): ApiRequest =>
    Object.assign({}, request, { headers: Object.assign({}, request.headers, { 'user-agent': userAgent }), user });
  return {
    send: (request, ctx) => transport.send(stamp(request), ctx),
    watch: (request, ctx, handlers) => transport.watch(stamp(request), ctx, handlers),
  };
}

/** The same for typed calls, whose results have no warnings. */
function createStamp(user: ClientOptions['user'], userAgent: string): (request: ApiRequest) => ApiRequest {
  const plain = { 'user-agent': userAgent };
  const stamped = new Map<ApiRequest['headers'], ApiRequest['headers']>(
    Object.values(patchHeaders).map((known) => [known, Object.assign({}, known, plain)]),
  );
  const headersOf = (headers: ApiRequest['headers']): NonNullable<ApiRequest['headers']> =>
    headers === undefined ? plain : (stamped.get(headers) ?? Object.assign({}, headers, plain));
  // All requests pass through here. Object literals are faster than spreads, because all requests then have the same
  // layout.
  return ({ method, path, query, headers, body }) =>
    query === undefined
      ? { method, path, headers: headersOf(headers), body, user, ignoresWarnings: true }
      : { method, path, query, headers: headersOf(headers), body, user, ignoresWarnings: true };
}

/** Adds apiVersion and kind. Objects that come from a list lack them. */
function typed<T extends KubeObject>(kind: Kind<T>, object: Draft<T>): Draft<T> {
  return object.kind === kind.kind && object.apiVersion === kind.apiVersion
    ? object
    : { ...object, apiVersion: kind.apiVersion, kind: kind.kind };
}

function put<T extends KubeObject>(kind: Kind<T>, object: T, subresource?: string): ApiRequest {
  const { namespace, name } = object.metadata;
  return { method: 'PUT', path: pathOf(kind, namespace, name, subresource), body: typed(kind, object) };
}

function deleteBody(options: DeleteOptions | undefined): { readonly body?: unknown } {
  return options === undefined ? {} : { body: { apiVersion: 'v1', kind: 'DeleteOptions', ...options } };
}

export function resultOf<T>(sent: CallResult<ApiResponse>): Result<T> {
  if (!sent.ok) return { ok: false, status: unreachableStatus(sent.fault) };
  if (sent.value.code >= 400) return { ok: false, status: sent.value.body as Status };
  return { ok: true, value: sent.value.body as T };
}

const faultTexts: Readonly<Record<NetFault, string>> = {
  refused: 'connection refused',
  reset: 'connection reset by peer',
  timeout: 'i/o timeout',
};

function unreachableStatus(fault: NetFault): Status {
  const message = `the API server did not answer: ${faultTexts[fault]}`;
  return {
    apiVersion: 'v1',
    kind: 'Status',
    metadata: {},
    status: 'Failure',
    reason: 'ServiceUnavailable',
    message,
    code: 0,
  };
}

function spanEndOf({ body }: ApiRequest, sent: CallResult<ApiResponse>, result: Result<unknown>): SpanEnd {
  const code = sent.ok ? sent.value.code : 0;
  if (!result.ok) {
    const basedOn = code === 409 ? Number((body as Partial<KubeObject> | undefined)?.metadata?.resourceVersion) : 0;
    return { ...requestFailed({ message: result.status.message ?? '', ...(basedOn > 0 && { basedOn }) }), code };
  }
  const revision = Number((result.value as KubeObject | undefined)?.metadata?.resourceVersion);
  return revision > 0 ? { code, revision } : { code };
}
