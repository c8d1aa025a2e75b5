// Passes an authorised request on to an aggregated server, and its answer back. Models proxyHandler of
// kube-aggregator/pkg/apiserver.
// Simplified: the API server does not pass on requests that change the protocol.
import type { Status } from '../../../api/shared/errors/status.ts';
import type {
  ApiRequest,
  ApiResponse,
  BytesFrame,
  Parameters,
  StreamFrame,
  TextFrame,
} from '../../../api/shared/requests/request.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { utf8ByteText, utf8Text } from '../../../base/text/utf8.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { givenAuditId } from '../audit/audit.ts';
import type { Call } from '../call.ts';
import { headerOf } from '../encoding/negotiation.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import type { FrameSink } from '../storage/resource-cache.ts';
import type { Headers } from '../subresources/outbound.ts';
import { bodyOf, passedBack } from '../subresources/proxy.ts';
import { type DialAnswer, hostWithPort, TIMED_OUT } from '../webhooks/dial.ts';
import { isStartingMetricsServer } from './check.ts';
import { jsonObjectOf } from './remote-discovery.ts';
import { apiVersionOf, isAvailable, notSimulatedText, type Remote } from './remotes.ts';
import { endpointOf, headerName, sendTo } from './send.ts';
import { timedOut } from '../request/request-timeout.ts';
import { requestAggregated, serveEnd } from '../decisions.ts';

type Reply = Extract<DialAnswer, { ok: true }>;

const REQUEST_TIMEOUT_MS = 60_000;
const REDIRECTED = 'the backend attempted to redirect this request, which is not permitted';
const PLAIN_TEXT = 'text/plain; charset=utf-8';
/** The credentials are meant for this server. A client must not choose the headers that name the user. */
const OWN_HEADERS =
  /^(?:authorization|impersonate-.*|x-remote-(?:user|uid|group|extra-.*)|x-forwarded-(?:for|host|proto|uri)|audit-id|upgrade)$/;

/** The response while a server is away. */
export const UNAVAILABLE: Status = plainFailure(503, 'service unavailable');

/** Undefined if this server makes the response itself. */
export function passOn(call: Call, server: Server, remote: Remote): Task<Answer> | undefined {
  const { apiService } = remote;
  call.detail.pass('route', `APIService ${apiService.metadata.name}`);
  if (call.route.type === 'nonResource' && isStartingMetricsServer(server, apiService)) return undefined;
  if (!isAvailable(apiService)) return finished(refusal(call, UNAVAILABLE));
  return remote.isMetricsServer ? undefined : proxy(call, server, remote);
}

/**
 * Clients cannot decode the pod's page. Discovery gets an empty list, and each other request an error that says why.
 */
function standInAnswer(call: Call, { apiService }: Remote): Answer {
  const groupVersion = apiVersionOf(apiService);
  if (call.request.path.replace(/\/$/, '') !== `/apis/${groupVersion}`)
    return refusal(call, plainFailure(501, notSimulatedText(apiService)));
  const body = {
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion,
    resources: [],
  } as unknown as ApiResponse['body'];
  return { response: { code: 200, body }, end: { code: 200, detail: call.detail } };
}

function* proxy(call: Call, server: Server, remote: Remote): Task<Answer> {
  const { apiService } = remote;
  const { request, user, ctx } = call;
  const { caBundle = '' } = apiService.spec;
  if (caBundle !== '' && !latinOfBase64(caBundle).includes('-----BEGIN CERTIFICATE-----'))
    return plainAnswer(call, 500, 'unable to load root certificates: unable to parse bytes as PEM block\n');
  const endpoint = endpointOf(server, apiService);
  if (typeof endpoint === 'string') return refusal(call, UNAVAILABLE);
  const place = hostWithPort(endpoint.host, endpoint.port);
  const auditId = call.audit?.id ?? givenAuditId(request) ?? server.sim.rng.uuid();
  const headers: Headers = [...passedHeaders(request), ['Audit-Id', auditId], ...forwardedHeaders(call, place)];
  const sent = {
    method: request.method,
    target: request.path + sortedQuery(request.query),
    headers,
    body: bodyOf(request),
    user,
  };
  const reply = yield* sendTo(
    server,
    apiService,
    endpoint,
    { ...sent, timeoutMs: REQUEST_TIMEOUT_MS, canStream: request.canStream === true },
    ctx,
  );
  if (!reply.ok) {
    remote.suspect();
    return refusal(
      call,
      reply.problem === TIMED_OUT
        ? timedOut({ verb: 'get' })
        : plainFailure(503, `error trying to reach service: ${reply.problem}`),
    );
  }
  if (remote.isNotSimulated === true && reply.code === 200 && jsonObjectOf(utf8Text(reply.body)) === undefined)
    return standInAnswer(call, remote);
  const passed = { ...passedBack(reply.headers), 'audit-id': auditId };
  if (reply.code >= 300 && reply.code < 400 && 'location' in passed) return plainAnswer(call, 502, REDIRECTED);
  const target = {
    place,
    pod: endpoint.type === 'pod' ? endpoint.pod : undefined,
    isOnComputer: endpoint.type === 'computer',
  };
  const end = serveEnd(call, requestAggregated({ apiService: apiService.metadata.name, ...target }), reply.code);
  const { rest } = reply;
  if (rest?.type !== 'stream') return { response: responseOf(reply, passed), end };
  const isWatch =
    call.route.verb === 'watch' && headerOf({ headers: passed }, 'content-type').startsWith('application/json');
  const stream = (client: FrameSink): (() => void) => rest.start(isWatch ? eventSink(client) : client);
  return { response: { code: reply.code, body: undefined, headers: passed }, stream, end };
}

function passedHeaders({ headers = {} }: ApiRequest): Headers {
  return Object.entries(headers).flatMap(([name, value]) =>
    OWN_HEADERS.test(name) ? [] : [value].flat().map((each) => [headerName(name), each] as const),
  );
}

function forwardedHeaders({ request, arrival }: Call, place: string): Headers {
  // Programs on the user's computer reach the API server through the simulated kubectl process.
  const clientAddress = arrival === undefined || arrival.from === 'kubectl' ? '127.0.0.1' : arrival.address;
  const earlier = headerOf(request, 'x-forwarded-for');
  return [
    ['X-Forwarded-For', earlier === '' ? clientAddress : `${earlier}, ${clientAddress}`],
    ['X-Forwarded-Host', place],
    ['X-Forwarded-Proto', 'https'],
    ['X-Forwarded-Uri', request.path],
  ];
}

/** Models Go's url.Values.Encode. */
function sortedQuery(query: Parameters = {}): string {
  const escape = (text: string): string =>
    utf8ByteText(text).replace(/[^\w.~-]/g, (byte) =>
      byte === ' ' ? '+' : `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
    );
  const names = Object.keys(query).sort();
  const pairs = names.flatMap((name) => [query[name] ?? []].flat().map((value) => `${escape(name)}=${escape(value)}`));
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/** Clients over HTTPS get the bytes as they came. Clients in the simulation read `body`. */
function responseOf({ code, body: content }: Reply, headers: Readonly<Record<string, string>>): ApiResponse {
  const { 'content-type': contentType = PLAIN_TEXT } = headers;
  const text = utf8Text(content);
  const bytes = /^[\0-\x7f]*$/.test(content)
    ? {}
    : { bytes: Uint8Array.from(content, (character) => character.charCodeAt(0)) };
  const parsed = /^application\/json/i.test(contentType) ? jsonObjectOf(text) : undefined;
  const body =
    code >= 400 && parsed?.['kind'] !== 'Status' ? plainFailure(code, text.trim()) : (parsed as ApiResponse['body']);
  return { code, body, raw: { contentType, text, ...bytes }, headers };
}

/**
 * Splits a watch into its lines. A line that is an event becomes one for clients in the simulation, and keeps its text
 * for the others.
 */
function eventSink(client: FrameSink): {
  send(frame: BytesFrame | TextFrame, ctx: Context): void;
  end(ctx: Context): void;
} {
  let pending = '';
  const send = (line: string, ctx: Context): void => {
    const text = utf8Text(line);
    const { type, object } = jsonObjectOf(text) ?? {};
    const frame: StreamFrame =
      typeof type === 'string' && isPlainObject(object) ? Object.assign({ type, object }, { text }) : { text };
    client.send(frame, ctx);
  };
  return {
    send(frame, ctx) {
      const part = 'text' in frame ? utf8ByteText(frame.text) : bodyOf({ body: frame.bytes });
      const lines = (pending + part).split('\n');
      pending = lines.pop() ?? '';
      for (const line of lines) send(`${line}\n`, ctx);
    },
    end(ctx) {
      if (pending !== '') send(pending, ctx);
      client.end(ctx);
    },
  };
}

function plainFailure(code: number, message: string): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code };
}

function plainAnswer(call: Call, code: number, text: string): Answer {
  const { response, end } = refusal(call, plainFailure(code, text.trimEnd()));
  const headers = code === 500 ? { 'x-content-type-options': 'nosniff' } : {};
  return { response: { ...response, raw: { contentType: PLAIN_TEXT, text }, headers }, end };
}
