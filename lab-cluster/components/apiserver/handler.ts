// The core of the API server: takes one request and returns one answer, without a network. No request can make it
// throw.
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { badRequest, methodNotAllowed, requestTooLarge } from '../../api/shared/errors/status-errors.ts';
import { goQuote } from '../../api/shared/errors/field-errors.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import { deprecationOf } from '../../api/object-warnings.ts';
import type { Context, Micros, Task } from '../../base/sim/sim.ts';
import { finished, Promised, sleep } from '../../base/sim/task.ts';
import { discoverAll } from './aggregation/merged-discovery.ts';
import { passOn } from './aggregation/proxy.ts';
import type { Arrival } from './audit/audit-record.ts';
import { givenAuditId } from './audit/audit.ts';
import { MASTERS } from './authz/authorize.ts';
import { computedOf } from './computed/registry.ts';
import { isRouted } from './discovery/discover.ts';
import { MAX_BYTES } from './encoding/body-text.ts';
import { encodeAnswer } from './encoding/encode-answer.ts';
import { etcdFailure } from './storage/etcd-client.ts';
import { RACED } from './storage/storage.ts';
import { answerHealth, type EtcdHealth, isHealthPath } from './monitoring/health.ts';
import { isHindered, passHindrances } from './hindrance.ts';
import { metricsAnswer } from './monitoring/metrics.ts';
import { statusPage } from './monitoring/status-pages.ts';
import type { Operation } from './operation.ts';
import type { Call, ResourceCall } from './call.ts';
import { createCall, passRequestStages, warn } from './pipeline.ts';
import type { FrameSink } from './storage/resource-cache.ts';
import { create } from './rest/create.ts';
import { remove, removeCollection } from './rest/delete.ts';
import { type Answer, get, list, refusal, type SessionPeer } from './rest/read.ts';
import { ignoresReadErrors } from './rest/unsafe-deletion.ts';
import { patch } from './rest/patch.ts';
import { update } from './rest/update.ts';
import { watch } from './rest/watch.ts';
import { plainNotFound, type ResourceRequest, route, type Route, type Verb } from './request/route.ts';
import { timedOut, timeoutUs } from './request/request-timeout.ts';
import type { Server } from './server-state.ts';
import { hasCalledWebhooks } from './webhooks/request-time.ts';
import { sentWarnings } from './encoding/sent-warnings.ts';
import { subresourceOf } from './subresources/registry.ts';
import { mediaTypeProblem } from './custom/media-types.ts';
import { healthReported, serveEnd } from './decisions.ts';

/** The address from which the server sends requests to itself. */
const LOOPBACK = '::1';

const OPERATIONS: Readonly<Record<string, Operation>> = {
  get,
  list,
  watch,
  create,
  update,
  patch,
  delete: remove,
  deletecollection: removeCollection,
};

/** Upstream waits as long for its watch cache. */
const ROLE_POLL_MS = 5;
const ROLE_POLLS = 600;
/** How often a write starts when other API servers allocate the same values. */
const RACE_ATTEMPTS = 8;

/** Handles a request whose `serve` span is `ctx`. Without `arrival`, the request comes from the server itself. */
export function* handle(
  server: Server,
  request: ApiRequest,
  ctx: Context,
  routed: Route = route(request, server.cache.catalog),
  arrival: Arrival = { timeUs: server.sim.clock.nowUs, address: LOOPBACK },
): Task<Answer> {
  const target = mayBeUnseen(server, routed) ? yield* routeAgain(server, request, ctx, routed) : routed;
  const record = server.auditor.begin(arrival, request);
  const call = createCall(request, ctx, target, server.release, record, arrival);
  const userAgent: unknown = request.headers?.['user-agent'];
  if (typeof userAgent === 'string') call.detail.userAgent = userAgent;
  const rejected =
    arrival.from !== undefined && isHindered(server.sim)
      ? yield* passHindrances(call, server, arrival.from)
      : undefined;
  const limitUs = timeoutUs(request, target);
  const answered =
    rejected ??
    (yield* limitUs === undefined ? answerTo(call, server) : withTimeout(call, server, arrival.timeUs + limitUs));
  const response = encodeAnswer(request, answered.response);
  const sent = call.warnings.length === 0 ? response : { ...response, warnings: sentWarnings(call.warnings) };
  const answer = sent === answered.response ? answered : { ...answered, response: sent };
  server.metrics.answered(target, request.method, answer.response.code, server.sim.clock.nowUs - arrival.timeUs);
  return observed(server, call, answer);
}

/** Whether the path may belong to a definition that the cache does not have yet. */
function mayBeUnseen({ hasPeers, cache }: Server, target: Route): boolean {
  return (
    target.type === 'refused' && (hasPeers || cache.revision === 0) && target.requested?.group.includes('.') === true
  );
}

/** A client takes 404 to mean that all objects are gone. So a server that cannot know answers with an error. */
function* routeAgain(server: Server, request: ApiRequest, ctx: Context, first: Route): Task<Route> {
  const late = yield* server.cache.catchUp(ctx);
  return late !== undefined && first.type === 'refused' && server.cache.revision === 0
    ? { ...first, status: late }
    : route(request, server.cache.catalog);
}

/** Logs the answer for the audit, and for a stream or session also its end. Counts open streams. */
function observed(server: Server, call: Call, answer: Answer): Answer {
  const { audit: record } = call;
  const { response, stream, session, end } = answer;
  if (record !== undefined)
    server.auditor.logAnswer(record, call, response, stream !== undefined || session !== undefined);
  const id = record?.id ?? givenAuditId(call.request);
  if (id === undefined && stream === undefined) return answer;
  const named = id === undefined ? response : { ...response, headers: { ...response.headers, 'audit-id': id } };
  const logEnd = (): void => {
    if (record !== undefined) server.auditor.logStage(record, call, 'ResponseComplete', response);
  };
  if (session !== undefined) return { response: named, session: observedSession(session, logEnd), end };
  if (stream === undefined) return { response: named, end };
  const observedStream = (sink: FrameSink): (() => void) => {
    server.metrics.watchOpened();
    const close = once(() => {
      server.metrics.watchClosed();
      logEnd();
    });
    const stop = stream({
      send: (event, ctx) => sink.send(event, ctx),
      end: (ctx) => {
        close();
        sink.end(ctx);
      },
    });
    return () => {
      close();
      stop();
    };
  };
  return { response: named, stream: observedStream, end };
}

/** Calls `ended` when the first end of the session closes it. */
function observedSession(session: NonNullable<Answer['session']>, ended: () => void): NonNullable<Answer['session']> {
  const close = once(ended);
  const observe = <Message>(peer: SessionPeer<Message>): SessionPeer<Message> => ({
    send: (message, ctx) => peer.send(message, ctx),
    end: (ctx) => {
      close();
      peer.end(ctx);
    },
  });
  return (client) => observe(session(observe(client)));
}

function once(act: () => void): () => void {
  let isDone = false;
  return () => {
    if (isDone) return;
    isDone = true;
    act();
  };
}

function* settleAnswer(first: Promised<Answer>, call: Call, server: Server): Task<void> {
  first.settle(yield* answerTo(call, server));
}

/**
 * Returns the answer, or a timeout error at `endUs`. After a timeout the operation goes on, and its result is
 * discarded.
 */
function* withTimeout(call: Call, server: Server, endUs: Micros): Task<Answer> {
  const { sim } = server;
  const first = new Promised<Answer>();
  sim.spawn(settleAnswer(first, call, server));
  if (first.settled) return yield* first.wait();
  const expire = (): void => {
    // Webhooks end the request in time themselves, and those on the user's computer count real seconds.
    if (hasCalledWebhooks(call)) return;
    first.settle(refusal(call, timedOut(call.route)));
  };
  const timer = sim.clock.after(Math.max(0, endUs - sim.clock.nowUs), call.ctx.background, expire);
  const answer = yield* first.wait();
  timer.cancel();
  return answer;
}

function answerTo(call: Call, server: Server): Task<Answer> {
  return server.rolesReady || call.route.type === 'nonResource'
    ? answerNow(call, server)
    : whenRolesExist(call, server);
}

/**
 * Simplified: just after a start, upstream answers 403 because the roles are missing. Here requests wait for the roles.
 */
function* whenRolesExist(call: Call, server: Server): Task<Answer> {
  for (let poll = 0; poll < ROLE_POLLS && !server.rolesReady && !isMaster(call.request.user); poll++) {
    yield* sleep(server.sim, ROLE_POLL_MS, call.ctx.background);
  }
  if (!server.rolesReady && !isMaster(call.request.user))
    return refusal(call, etcdFailure('etcdserver: request timed out'));
  return yield* answerNow(call, server);
}

function isMaster(user: unknown): boolean {
  const groups: unknown = (user as { readonly groups?: unknown } | undefined)?.groups;
  return Array.isArray(groups) && groups.includes(MASTERS);
}

export function answerNow(call: Call, server: Server): Task<Answer> {
  const refused = passRequestStages(call, server);
  if (refused !== undefined) return finished(stageRefusal(call, refused));
  const { route: target } = call;
  const remote = server.remotes.serverOf(target);
  const passed = remote && passOn(call, server, remote);
  if (passed !== undefined) return passed;
  if (target.type === 'nonResource') {
    if (server.etcd.isReplicated && isHealthPath(target.path)) return afterHealthCheck(call, server, target.path);
    return finished(answerNonResource(call, server, target.path, server.cache.connected ? 'healthy' : 'unhealthy'));
  }
  if (target.type === 'refused') return finished(notServed(call, target.status));
  const operation = operationOf(target);
  if (operation === undefined) return finished(refusal(call, methodNotAllowed(undefined)));
  const misnamed = target.name === undefined ? undefined : segmentProblem(target.name);
  if (misnamed !== undefined)
    return finished(refusal(call, badRequest(`Name parameter invalid: ${goQuote(target.name ?? '')}: ${misnamed}`)));
  if (target.kind.deprecated !== undefined) for (const text of deprecationOf(target.kind)) warn(call, text);
  const unsupported = target.kind.custom === undefined ? undefined : mediaTypeProblem(call as ResourceCall);
  if (unsupported !== undefined) return finished(refusal(call, unsupported));
  if (call.request.isTooLarge === true && readsBody(target)) return finished(refusal(call, requestTooLarge(MAX_BYTES)));
  // Simplified: the controllers wait for all informers together, so one unreadable value would stop them all.
  const unreadable =
    call.user.name === 'system:kube-controller-manager'
      ? undefined
      : server.encryption.readProblem(server.cache, target);
  if (unreadable !== undefined && !ignoresReadErrors(call as ResourceCall)) return finished(refusal(call, unreadable));
  // A write must see all earlier writes, and it first reads the object from the cache. So it waits until the cache is
  // up to date.
  // Simplified: upstream's write does not wait for those of other servers, so its admission plugins may see older
  // objects.
  return readsBody(target) && (server.hasPeers || !server.cache.isFresh)
    ? whenCacheIsFresh(call as ResourceCall, server, operation)
    : operation(call as ResourceCall, server);
}

function readsBody({ verb }: ResourceRequest): boolean {
  return verb !== 'get' && verb !== 'list' && verb !== 'watch';
}

/**
 * Returns why a name cannot be part of a path. Models path.IsValidPathSegmentName; a decoded name contains no slash.
 */
function segmentProblem(name: string): string | undefined {
  if (name === '.' || name === '..') return `may not be '${name}'`;
  return name.includes('%') ? "may not contain '%'" : undefined;
}

function notServed(call: Call, status: Status): Answer {
  call.detail.refusal = { step: 'route', status };
  return refusal(call, status);
}

/**
 * Authorisation failures (403) also send `nosniff`, because upstream writes them with other code than all other errors.
 */
function stageRefusal(call: Call, status: Status): Answer {
  const { response, ...rest } = refusal(call, status);
  if (status.code !== 403) return { response, ...rest };
  return { response: { ...response, headers: { 'x-content-type-options': 'nosniff' } }, ...rest };
}

/** Returns the operation for this verb on this resource. Undefined if the resource does not support the verb. */
function operationOf({ kind, verb, subresource }: ResourceRequest): Operation | undefined {
  if (subresource !== undefined)
    return (subresourceOf(subresource) as Partial<Record<Verb, Operation>> | undefined)?.[verb];
  if (kind.verbs !== undefined && !kind.verbs.includes(verb)) return undefined;
  return kind.computed === true ? computedOf(kind)?.operations[verb] : OPERATIONS[verb];
}

function* whenCacheIsFresh(call: ResourceCall, server: Server, operation: Operation): Task<Answer> {
  for (let attempt = 1; ; attempt++) {
    const late = yield* server.cache.catchUp(call.ctx);
    if (late !== undefined) return refusal(call, late);
    const answer = yield* operation(call, server);
    if (answer.response.body !== RACED || attempt === RACE_ATTEMPTS) return answer;
  }
}

/** An open watch does not show that the member has a quorum. */
function* afterHealthCheck(call: Call, server: Server, path: string): Task<Answer> {
  return answerNonResource(call, server, path, (yield* server.etcd.isHealthy(call.ctx)) ? 'healthy' : 'unhealthy');
}

/** Answers health checks, metrics, version and discovery. */
function answerNonResource(call: Call, server: Server, path: string, etcd: EtcdHealth): Answer {
  // Health checks accept every HTTP method.
  const health = answerHealth(server, path, call.request.query, etcd);
  if (health !== undefined)
    return { response: health, end: serveEnd(call, healthReported({ body: health.raw?.text ?? '' }), health.code) };
  if (path === 'metrics')
    return {
      response: metricsAnswer(server.metrics, server.cache.catalog, (kind) => server.cache.of(kind).size),
      end: { code: 200, detail: call.detail },
    };
  const response = statusPage(server, path, call.request) ?? discoverAll(server, path, call.request);
  if (response === undefined) return refusal(call, plainNotFound());
  if (call.request.method !== 'GET' && isRouted(path, call.release)) return refusal(call, methodNotAllowed(undefined));
  return { response, end: { code: response.code, detail: call.detail } };
}
