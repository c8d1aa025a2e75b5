// Reduces a response to the facts that are compared, in the same way for the real Traefik and the simulated one.
import type { Situation } from './situation.ts';

export interface Response {
  readonly status: number;
  readonly body: string;
  readonly location: string | undefined;
  /** The common name of the certificate that the server showed. */
  readonly certificate: string | undefined;
}

export interface Answer {
  readonly status: number;
  readonly backend?: string;
  readonly path?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Only an answer that Traefik wrote itself has a body. */
  readonly body?: string;
  readonly location?: string;
  readonly certificate?: string;
}

export interface Outcome {
  readonly answers: Readonly<Record<string, Answer>>;
  /** It has `status.loadBalancer.ingress` for the name of each Ingress. */
  readonly addresses?: Readonly<Record<string, readonly unknown[]>>;
}

export interface Recording {
  readonly version: string;
  /** The errors in Traefik's log explain the answers to a reader. They are not compared. */
  readonly situations: Readonly<Record<string, Outcome & { readonly errors?: readonly string[] }>>;
}

export function answerOf({ status, body, location, certificate }: Response, { compares }: Situation): Answer {
  const [, backend, path = ''] = /^Name: (\w+)\n(?:.*\n)*?[A-Z]+ (\S+) HTTP\/1\.1\r?\n/.exec(body) ?? [];
  const headers = compares === 'headers' ? { headers: proxyHeadersIn(body) } : {};
  return {
    status,
    ...(backend === undefined ? { body } : { backend, path, ...headers }),
    ...(location === undefined ? {} : { location }),
    ...(certificate === undefined ? {} : { certificate }),
  };
}

/** The client's address and the name of Traefik's machine differ between runs, so they are replaced by placeholders. */
function proxyHeadersIn(body: string): Readonly<Record<string, string>> {
  const headers = [...body.matchAll(/^(Host|X-[\w-]+): (.*)/gm)].map(([, name = '', value = '']): [string, string] => [
    name,
    name === 'X-Forwarded-Server' ? 'HOSTNAME' : value.replaceAll(/\b(?:127|10)(?:\.\d+){3}/g, 'CLIENT'),
  ]);
  return Object.fromEntries(headers.sort(([one], [other]) => (one < other ? -1 : 1)));
}
