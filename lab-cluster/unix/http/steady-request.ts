// One request of steady traffic, on a connection of its own. The sender in a pod and the client outside the cluster
// share it.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import { askForCertificate } from '../sockets/tls.ts';
import { exchange } from './client.ts';

/** For connecting, and again for the answer. */
export const STEADY_TIMEOUT_MS = 2000;

export interface SteadyUrl {
  /** `tcp`: the client only opens a connection, because the server does not speak HTTP. */
  readonly scheme: 'http' | 'https' | 'tcp';
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

const USUAL_PORTS = { http: 80, https: 443, tcp: 0 } as const;

export function steadyUrlText({ scheme, host, port, path }: SteadyUrl): string {
  return `${scheme}://${host}${port === USUAL_PORTS[scheme] ? '' : `:${port}`}${scheme === 'tcp' ? '' : path}`;
}

export function parseSteadyUrl(text: string): SteadyUrl | undefined {
  const [, written, host, given, path = '/'] =
    /^(https?|tcp):\/\/([\w.-]+)(?::(\d{1,5}))?(\/[!-~]*)?$/.exec(text) ?? [];
  if (host === undefined) return undefined;
  const scheme = written as SteadyUrl['scheme'];
  const port = Number(given ?? USUAL_PORTS[scheme]);
  return port > 0 && port < 65_536 ? { scheme, host, port, path } : undefined;
}

/** Returns what went wrong, or an empty text. It accepts every certificate, and follows no redirect. */
export function* askOnce(connection: Connection, { scheme, host, path }: SteadyUrl): Task<string> {
  if (scheme === 'tcp') return '';
  if (scheme === 'https' && (yield* askForCertificate(connection, host)) === undefined) return 'TLS failed';
  const headers = [
    ['Host', host],
    ['User-Agent', 'kubelab-traffic'],
    ['Connection', 'close'],
  ] as const;
  const reply = yield* exchange(connection, { method: 'GET', target: path, headers });
  if (!reply.ok) return 'no answer';
  return reply.response.status >= 400 ? `status ${reply.response.status}` : '';
}
