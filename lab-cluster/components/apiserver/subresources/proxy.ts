// pods/proxy, services/proxy and nodes/proxy: passes a request on to a server in a pod or to a kubelet, and its answer
// back.
// Models pkg/registry/core/{pod,service,node}/rest/proxy.go and apimachinery/pkg/util/proxy/upgradeaware.go.
import type { KubeletPage, KubeletPageRequest } from '../../../api/core/node/kubelet-page.ts';
import { KUBELET_PORT, kubeletAddress } from '../../../api/core/pod/kubelet-log.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse, Parameters, TextFrame } from '../../../api/shared/requests/request.ts';
import type { Bytes } from '../../../api/shared/requests/session.ts';
import { utf8ByteText, utf8Text } from '../../../base/text/utf8.ts';
import { Backend, type BackendSink } from '../../../base/sim/backend.ts';
import type { NetFault, Task } from '../../../base/sim/sim.ts';
import { admissionEnv, admissionOf, callPlugins } from '../admission/admit.ts';
import type { ResourceCall } from '../call.ts';
import { noteStep } from '../pipeline.ts';
import { proxiedPath, resourcePath } from '../request/proxied-path.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import { hasWebhooks, passConnection } from '../webhooks/other-requests.ts';
import type { Headers, OutboundAnswer, RestOfAnswer } from './outbound.ts';
import { proxiedLink, type ProxyPlace, withProxiedLinks } from './proxy-links.ts';
import { findProxyTarget, type ProxyTarget, unreachable } from './proxy-target.ts';
import { defineSubresource } from './subresource.ts';
import { requestProxied, requestRedirected, serveEnd } from '../decisions.ts';

export const proxy = defineSubresource({
  name: 'proxy',
  simplified: 'Pages in HTML are sent when they are complete.',
  bodyKind: ({ kind }) => ({ group: '', version: 'v1', kind: `${kind}ProxyOptions` }),
  connects: [{ name: 'path', type: 'string', description: 'The path of the request to the server behind the proxy.' }],
  get: passOn,
  create: passOn,
  update: passOn,
  patch: passOn,
  delete: passOn,
});

function* passOn(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, namespace = '', name = '' } = call.route;
  const { request } = call;
  let path = proxiedPath(request.path);
  const rejected = noteStep(call, 'validating admission', admit(call, server, path));
  if (rejected !== undefined) return refusal(call, rejected);
  if (hasWebhooks(call, server, 'CONNECT')) {
    const passed = yield* passConnection<{ path?: string }>(
      call,
      server,
      `${kind.kind}ProxyOptions`,
      path === '' ? {} : { path },
    );
    if (!passed.ok) return refusal(call, passed.status);
    path = passed.value.path ?? '';
  }
  const found = findProxyTarget(server, kind.plural, namespace, name);
  if (!found.ok) return refusal(call, found.status);
  const isRead = request.method === 'GET' || String(request.method) === 'HEAD';
  // Without the slash, a browser would resolve relative links of the page against the wrong path.
  if (path === '' && isRead) return redirect(call, `${request.path}/${queryOf(request.query)}`);

  const target = `${path === '' ? '/' : path}${queryOf(request.query)}`;
  const place = placeOf(found.value);
  const answer = yield* ask(call, server, found.value, target);
  if (!answer.ok) return refusal(call, unreachable(answer.problem));
  const { rest } = answer;
  if (rest !== undefined) return openAnswer(call, answer, rest, place);
  const response = responseOf(answer, { host: place, prefix: resourcePath(request.path) });
  const end = serveEnd(call, requestProxied({ place, bytes: answer.body.length }), answer.code);
  return { response, end };
}

/** Connects the client with the server for the rest of the answer. */
function openAnswer(call: ResourceCall, { code, headers }: Passed, rest: RestOfAnswer, place: string): Answer {
  const end = serveEnd(call, requestProxied({ place }), code);
  const passed = passedBack(headers);
  if (rest.type === 'stream') {
    const type = { 'content-type': passed['content-type'] ?? 'text/plain; charset=utf-8' };
    return { response: { code, body: undefined, headers: { ...passed, ...type } }, stream: rest.start, end };
  }
  const upgrade = {
    connection: 'Upgrade',
    upgrade: headers.find(([name]) => name.toLowerCase() === 'upgrade')?.[1] ?? '',
  };
  return { response: { code, body: undefined, headers: { ...passed, ...upgrade } }, session: rest.start, end };
}

function admit(call: ResourceCall, server: Server, path: string): ReturnType<typeof callPlugins> {
  const { kind, namespace, name = '' } = call.route;
  const metadata = { name, ...(namespace === undefined ? {} : { namespace }) };
  const object = { apiVersion: 'v1', kind: `${kind.kind}ProxyOptions`, metadata, path } as unknown as KubeObject;
  const subject = {
    operation: 'CONNECT',
    name,
    requestName: name,
    object,
    oldObject: undefined,
    dryRun: false,
  } as const;
  return callPlugins(
    admissionOf(call, subject, () => ({})),
    admissionEnv(server, call.ctx),
    'validate',
  );
}

function* ask({ request, ctx }: ResourceCall, server: Server, to: ProxyTarget, target: string): Task<OutboundAnswer> {
  if (to.type === 'server') {
    const headers: Headers = [...passedHeaders(request), ['X-Forwarded-Uri', request.path]];
    const canStream = request.canStream === true;
    return yield* server.outbound(
      { ...to, method: request.method, target, headers, body: bodyOf(request), canStream },
      ctx,
    );
  }
  const question: KubeletPageRequest = { path: 'page', method: request.method, target };
  const kubelet = new Backend<KubeletPage, TextFrame>();
  const page = yield* kubelet.open(server.sim.net, kubeletAddress(to.nodeName), question, ctx);
  if (typeof page === 'string') return { ok: false, problem: `dial tcp ${placeOf(to)}: ${FAULTS[page]}` };
  const { code, contentType, text, follows } = page;
  const answer = { ok: true, code, headers: [['Content-Type', contentType]] } as const;
  if (follows !== true || code !== 200 || request.canStream !== true) {
    kubelet.cancel();
    return { ...answer, body: utf8ByteText(text) };
  }
  const start = (client: BackendSink<TextFrame>): (() => void) => {
    if (text !== '') client.send({ text }, ctx);
    kubelet.pass(client);
    return () => kubelet.cancel();
  };
  return { ...answer, body: '', rest: { type: 'stream', start } };
}

const FAULTS: Readonly<Record<NetFault, string>> = {
  refused: 'connect: connection refused',
  reset: 'EOF',
  timeout: 'i/o timeout',
};

function placeOf(target: ProxyTarget): string {
  return target.type === 'kubelet' ? `${target.nodeName}:${KUBELET_PORT}` : `${target.address}:${target.port}`;
}

function redirect(call: ResourceCall, location: string): Answer {
  const response: ApiResponse = {
    code: 301,
    body: undefined,
    raw: { contentType: 'text/plain', text: '' },
    headers: { location },
  };
  return { response, end: serveEnd(call, requestRedirected({ location }), 301) };
}

/** Simplified: the query is written again from its values, so its encoding may differ. */
function queryOf(query: Parameters = {}): string {
  const all = Object.entries(query).flatMap(([name, value]) =>
    [value].flat().map((each) => [name, each].map(encodeURIComponent).join('=')),
  );
  return all.length === 0 ? '' : `?${all.join('&')}`;
}

/** The API server removes the credentials, which are meant for itself. */
const OWN_HEADERS = /^(?:authorization|impersonate-.*|x-remote-.*|accept-encoding|content-length|host)$/;

function passedHeaders({ headers = {}, canUpgrade }: ApiRequest): Headers {
  return Object.entries(headers).flatMap(([name, value]) =>
    OWN_HEADERS.test(name) || (name === 'upgrade' && canUpgrade !== true)
      ? []
      : [value].flat().map((each): readonly [string, string] => [name, each]),
  );
}

export function bodyOf({ body }: Pick<ApiRequest, 'body'>): Bytes {
  if (body === undefined) return '';
  if (body instanceof Uint8Array) return Array.from(body, (code) => String.fromCharCode(code)).join('');
  return utf8ByteText(typeof body === 'string' ? body : JSON.stringify(body));
}

/** Headers of the connection between proxy and server, and those that would let other web sites read the answer. */
const DROPPED =
  /^(?:connection|keep-alive|proxy-.*|te|trailer|transfer-encoding|upgrade|content-length|access-control-allow-.*)$/;

export function passedBack(headers: Headers): Record<string, string> {
  const passed: Record<string, string> = {};
  for (const [name, value] of headers) {
    const key = name.toLowerCase();
    if (DROPPED.test(key)) continue;
    // Simplified: a header that occurs several times becomes one line.
    passed[key] = passed[key] === undefined ? value : `${passed[key]}, ${value}`;
  }
  return passed;
}

type Passed = Extract<OutboundAnswer, { ok: true }>;

function responseOf({ code, headers, body }: Passed, place: ProxyPlace): ApiResponse {
  const passed = passedBack(headers);
  const { location, 'content-type': contentType = 'text/plain; charset=utf-8' } = passed;
  if (location !== undefined) passed['location'] = proxiedLink(location, place);
  const isPage = location === undefined && /^text\/html\s*(?:;|$)/i.test(contentType);
  const content = isPage ? withProxiedLinks(body, place) : body;
  const bytes = /^[\0-\x7f]*$/.test(content)
    ? {}
    : { bytes: Uint8Array.from(content, (character) => character.charCodeAt(0)) };
  return { code, body: undefined, raw: { contentType, text: utf8Text(content), ...bytes }, headers: passed };
}
