// Sends one request to the server behind an APIService, in the name of a user. Models client-go's
// authProxyRoundTripper.
import type { APIService } from '../../../api/apiregistration/api-service/kind.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { utf8ByteText } from '../../../base/text/utf8.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { frontProxyClient } from '../../../base/x509/front-proxy.ts';
import type { Server } from '../server-state.ts';
import type { Headers } from '../subresources/outbound.ts';
import { type OutPlace, placeOfService } from '../webhooks/call-out.ts';
import { type DialAnswer, type DialRequest, hostWithPort } from '../webhooks/dial.ts';

export type Endpoint = Exclude<OutPlace, { type: 'service' }>;

export interface RemoteRequest
  extends Pick<DialRequest, 'method' | 'target' | 'headers' | 'body' | 'timeoutMs' | 'canStream'> {
  readonly user: UserInfo;
}

const AGGREGATOR: UserInfo = { name: 'system:kube-aggregator', groups: ['system:masters'] };
const CHECK_TIMEOUT_MS = 5000;

/** One of the ready endpoints, or the reason why there is none. */
export function endpointOf(server: Server, { spec }: APIService): Endpoint | string {
  const { namespace = '', name = '', port = 0 } = spec.service ?? {};
  return placeOfService(server, { namespace, name, port });
}

export function sendTo(
  server: Server,
  { spec }: APIService,
  { type, host, port }: Endpoint,
  request: RemoteRequest,
  ctx: Context,
): Task<DialAnswer> {
  const { user, ...sent } = request;
  const serverName = `${spec.service?.name}.${spec.service?.namespace}.svc`;
  const caBundle = spec.insecureSkipTLSVerify === true ? undefined : (spec.caBundle ?? '');
  const headers = [['Host', hostWithPort(host, port)] as const, ...request.headers, ...userHeaders(user)];
  // Simplified: TLS in the simulation has no client certificates.
  const identity = type === 'computer' && { clientCertificate: frontProxyClient(server.keySecret) };
  return server.dial({ ...sent, ...identity, headers, host, port, serverName, caBundle }, ctx);
}

/** A request of the aggregator itself. */
export function ownRequest(target: string, headers: Headers = []): RemoteRequest {
  const all = [['User-Agent', 'Go-http-client/1.1'] as const, ...headers];
  return {
    method: 'GET',
    target,
    headers: all,
    body: '',
    timeoutMs: CHECK_TIMEOUT_MS,
    canStream: false,
    user: AGGREGATOR,
  };
}

function userHeaders({ name, uid = '', groups, extra = {} }: UserInfo): Headers {
  const all: Headers = [
    ['X-Remote-User', name],
    ...(uid === '' ? [] : [['X-Remote-Uid', uid] as const]),
    ...groups.map((group) => ['X-Remote-Group', group] as const),
    ...Object.entries(extra).flatMap(([key, values]) =>
      values.map((value) => [`X-Remote-Extra-${headerName(key)}`, value] as const),
    ),
  ];
  return all.map(([key, value]) => [key, utf8ByteText(value)]);
}

/** Escapes what a header's name cannot hold, and capitalises it as Go does. */
export function headerName(text: string): string {
  const escaped = utf8ByteText(text).replace(
    /[^\w!#$&'*+.^`|~-]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return escaped.toLowerCase().replace(/(?<=^|-)[a-z]/g, (letter) => letter.toUpperCase());
}
