// How the API server sends one HTTPS request to a webhook or to an aggregated server. The composition root provides the
// function, because the API server knows nothing of the network.
import type { Bytes } from '../../../api/shared/requests/session.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { ClientCertificate } from '../../../base/x509/front-proxy.ts';
import type { Headers, RestOfAnswer } from '../subresources/outbound.ts';

/** Simplified: upstream reads answers of any size. The largest object has 3 MiB, and its patch 4 MiB in base64. */
export const MAX_ANSWER_BYTES = 8 * 1024 * 1024;

/** Go's error at the end of a request's time. */
export const TIMED_OUT = 'context deadline exceeded';
export const TOO_LARGE = `the response is larger than ${MAX_ANSWER_BYTES} bytes`;

export interface DialRequest {
  /** A name or an IP address, without brackets. */
  readonly host: string;
  readonly port: number;
  /** The name for which the server's certificate must be valid. */
  readonly serverName: string;
  /** The authorities in PEM, as base64. Empty: those of the system. Undefined: the certificate is not verified. */
  readonly caBundle: string | undefined;
  /** For a server on the user's computer that asks for one. */
  readonly clientCertificate?: ClientCertificate;
  readonly method: string;
  /** Path and query. */
  readonly target: string;
  /** With `Host`, without `Content-Length`. */
  readonly headers: Headers;
  readonly body: Bytes;
  readonly timeoutMs: number;
  /** The caller reads an answer of unknown length while it arrives. */
  readonly canStream: boolean;
}

/** `tookMs` is real time for a server on the user's computer, otherwise virtual time. */
export type DialAnswer = { readonly tookMs: number } & (
  | {
      readonly ok: true;
      readonly code: number;
      readonly headers: Headers;
      readonly body: Bytes;
      readonly rest?: RestOfAnswer;
    }
  /** `problem` has the words of Go's HTTP client: `dial tcp 10.244.1.2:443: connect: connection refused`. */
  | { readonly ok: false; readonly problem: string }
);

export type Dial = (request: DialRequest, ctx: Context) => Task<DialAnswer>;

/** The only hosts that mean the user's computer. All others are in the simulation. */
export function isComputer(host: string): boolean {
  return /^(?:localhost\.?|127\.0\.0\.1|::1)$/i.test(host);
}

/** As in a URL: `[::1]:8443`. */
export function hostWithPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** For an API server without a network. */
export const noDial: Dial = function* refuse({ host, port }) {
  return { ok: false, problem: `dial tcp ${hostWithPort(host, port)}: connect: network is unreachable`, tookMs: 0 };
};
