// Sends the HTTP and TCP probes of a kubelet, and says what upstream's prober says.
// Models pkg/probe/http/http.go and pkg/probe/tcp/tcp.go.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import type { Attempt, Bytes } from '../open-file.ts';
import { startTls } from '../sockets/tls.ts';
import { exchange } from './client.ts';
import { type Headers, headerOf } from './message.ts';
import { parseUrl, resolveLocation, type Url } from './url.ts';

export interface ProbeResult {
  readonly success: boolean;
  readonly isWarning?: true;
  readonly output: string;
}

export interface HttpProbe {
  readonly scheme: 'http' | 'https';
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** Unless `headers` has one. */
  readonly userAgent: string;
  readonly headers: Headers;
}

/** Opens a connection from the node to a port of the pod. */
export type Connect = (port: number) => Task<Attempt<Connection>>;

const MAX_REDIRECTS = 10;
const MAX_BODY_BYTES = 10_240;

export function* probeTcp(connect: Connect, address: string, port: number): Task<ProbeResult> {
  const opened = yield* connect(port);
  if (!opened.ok) return { success: false, output: `dial tcp ${address}:${port}: connect: connection refused` };
  opened.value.close();
  return { success: true, output: '' };
}

export function* probeHttp(connect: Connect, probe: HttpProbe): Task<ProbeResult> {
  const { scheme, host, port, path } = probe;
  const first = `${scheme}://${host}:${port}${path.startsWith('/') ? '' : '/'}${path}`;
  let text = first;
  for (let redirects = 0; ; redirects++) {
    const url = parseUrl(text);
    if (url === undefined) return { success: false, output: `Get "${text}": invalid URL` };
    const asked = yield* ask(connect, url, probe, text);
    if ('output' in asked) return asked;
    const { status, location, body } = asked;
    if (location !== undefined && status >= 301 && status <= 308 && status !== 304) {
      const next = resolveLocation(url, location);
      // A redirect to another host is not followed, and counts as success with a warning.
      if (parseUrl(next)?.host !== host.toLowerCase())
        return {
          success: true,
          isWarning: true,
          output: `Probe terminated redirects, Response body: ${body.slice(0, MAX_BODY_BYTES)}`,
        };
      if (redirects >= MAX_REDIRECTS) return { success: false, output: `Get "${next}": stopped after 10 redirects` };
      text = next;
      continue;
    }
    return status >= 200 && status < 400
      ? { success: true, output: `HTTP ${status}` }
      : { success: false, output: `HTTP probe failed with statuscode: ${status}` };
  }
}

function* ask(
  connect: Connect,
  url: Url,
  { headers, userAgent }: HttpProbe,
  text: Bytes,
): Task<ProbeResult | { readonly status: number; readonly location: Bytes | undefined; readonly body: Bytes }> {
  const fail = (why: string): ProbeResult => ({ success: false, output: `Get "${text}": ${why}` });
  const opened = yield* connect(url.port);
  if (!opened.ok) return fail(`dial tcp ${url.host}:${url.port}: connect: connection refused`);
  const connection = opened.value;
  if (url.scheme === 'https' && !(yield* startTls(connection))) {
    connection.close();
    return fail('http: server gave HTTP response to HTTPS client');
  }
  const given = (name: string): boolean => headerOf(headers, name) !== undefined;
  const defaults = [
    ['Host', `${url.host}:${url.port}`],
    ['User-Agent', userAgent],
    ['Accept', '*/*'],
    ['Connection', 'close'],
  ] as const;
  const all = [
    ...defaults.filter(([name]) => !given(name.toLowerCase())),
    ...headers.filter(([, value]) => value !== ''),
  ];
  const reply = yield* exchange(connection, { method: 'GET', target: url.target, headers: all });
  connection.close();
  if (!reply.ok)
    return fail(
      reply.why === 'empty'
        ? 'EOF'
        : `net/http: HTTP/1.x transport connection broken: malformed HTTP response ${JSON.stringify(reply.received.slice(0, 40))}`,
    );
  return {
    status: reply.response.status,
    location: headerOf(reply.response.headers, 'location'),
    body: reply.response.body,
  };
}
