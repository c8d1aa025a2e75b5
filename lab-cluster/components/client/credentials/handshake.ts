// What happens when a client connects to an API server with its credentials: the address, the server's certificate, and
// the client's.
// Simplified: no TLS travels over the simulated network. This check stands for it, and the requests then name their
// user.
import type { ApiRequest, UserInfo } from '../../../api/shared/requests/request.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { utf8Text } from '../../../base/text/utf8.ts';
import { attributesOf, certificatesIn } from '../../../base/x509/certificate.ts';
import { certificateProblem } from '../../../base/x509/verify.ts';
import type { Checked } from './certificate-files.ts';
import type { Credentials } from './kubeconfig.ts';

/** What an API server read when it started. The functions return PEM, and are called only when a client needs them. */
export interface Serving {
  readonly port: number;
  certificate(): string;
  clientAuthorities(): string;
}

/** Finds the API server at a host and a port. Otherwise the problem is that of Go's dialer. */
export type FindServer = (from: Machine, host: string, port: number) => Checked<FoundServer>;

export interface FoundServer extends Serving {
  /** The server has the certificates that the installer made. */
  readonly isAsInstalled: boolean;
  /** The texts that stand for the cluster's authority, and that authority. */
  readonly standIns: readonly string[];
  authority(): string;
}

export interface Connected {
  /** The parts of each request that say who sends it. */
  readonly identity: Pick<ApiRequest, 'user' | 'headers' | 'hasUnknownCertificate'>;
  /** Why the server does not accept the client's certificate. It answers 401 then, unless there is a token. */
  readonly rejection?: string;
}

/** The name under which the user's computer knows the API server. Simplified: it counts as the name `kubernetes`. */
export const API_HOST = 'kube-apiserver';
/** Simplified: in the kubeconfig of the user's computer, this text stands for the authority of any cluster. */
export const STAND_IN_AUTHORITY = 'The authority of the cluster.\n';

export const PLAIN_HTTP = 'Client sent an HTTP request to an HTTPS server.';

const FINDER = 'findApiServer';
const SERVING = 'apiServing';

/** Tells the clients on a machine how to find API servers. */
export function setServerFinder({ disk }: Machine, find: FindServer): void {
  disk.set(FINDER, find);
}

export function shareServerFinder(from: Machine, to: Machine): void {
  to.disk.set(FINDER, from.disk.get(FINDER));
}

/** An API server calls this when it starts. What it leaves out is as the installer made it. */
export function announceServing({ kernel }: Machine, serving: Partial<Serving>): void {
  kernel.set(SERVING, serving);
}

export function announcedServing({ kernel }: Machine): Partial<Serving> | undefined {
  return kernel.get(SERVING) as Partial<Serving> | undefined;
}

export function findServer(machine: Machine, host: string, port: number): Checked<FoundServer> {
  const find = machine.disk.get(FINDER) as FindServer | undefined;
  return (
    find?.(machine, host, port) ?? { ok: false, problem: `dial tcp ${host}:${port}: connect: network is unreachable` }
  );
}

/** The API server of the machine itself. */
export function ownServer(machine: Machine): FoundServer | undefined {
  const found = findServer(machine, 'localhost', announcedServing(machine)?.port ?? 6443);
  return found.ok ? found.value : undefined;
}

/**
 * The problem is what Go prints after `Get "URL": `. A server that is down is no problem here: the requests will fail.
 */
export function handshake(machine: Machine, credentials: Credentials, dateMs: number): Checked<Connected> {
  const { server, certificate, token } = credentials;
  const address = parseServer(server);
  if (address === undefined) return { ok: false, problem: `host must be a URL or a host:port pair: "${server}"` };
  const { scheme, host, port } = address;
  const found = findServer(machine, host, port);
  if (!found.ok) return found;
  if (scheme === 'http') return { ok: false, problem: PLAIN_HTTP };
  const problem = serverProblem(found.value, credentials, host, dateMs);
  if (problem !== undefined) return { ok: false, problem: `tls: failed to verify certificate: ${problem}` };
  const headers = { authorization: token === '' ? '' : `Bearer ${token}` };
  if (certificate === '') return { ok: true, value: { identity: { headers } } };
  const user = verifiedUser(certificate, found.value.clientAuthorities(), dateMs);
  if (user.ok) return { ok: true, value: { identity: { user: user.value } } };
  return { ok: true, value: { identity: { headers, hasUnknownCertificate: true }, rejection: user.problem } };
}

export function parseServer(
  server: string,
): { readonly scheme: string; readonly host: string; readonly port: number } | undefined {
  const [, scheme = 'https', name, port] =
    /^(?:(https?):\/\/)?([\w.-]+|\[[\da-f:]+\])(?::(\d{1,5}))?(?:\/.*)?$/i.exec(server) ?? [];
  return name === undefined
    ? undefined
    : { scheme, host: name.replace(/^\[|\]$/g, ''), port: Number(port ?? (scheme === 'http' ? 80 : 443)) };
}

function serverProblem(
  server: FoundServer,
  { authority, isInsecure, serverName }: Credentials,
  host: string,
  dateMs: number,
): string | undefined {
  const isUsual = host === API_HOST && serverName === '';
  if (isInsecure || (isUsual && authority === STAND_IN_AUTHORITY && server.isAsInstalled)) return undefined;
  const authorities = server.standIns.some((text) => authority.includes(text)) ? server.authority() : authority;
  const name = isUsual ? 'kubernetes' : serverName || host;
  return certificateProblem(server.certificate(), { authorities, dateMs, use: 'server', host: name });
}

/** Models apiserver/pkg/authentication/request/x509. */
export function verifiedUser(certificate: string, authorities: string, dateMs: number): Checked<UserInfo> {
  const problem = certificateProblem(certificate, { authorities, dateMs, use: 'client' });
  if (problem !== undefined) return { ok: false, problem };
  const user = subjectOf(certificate);
  return user.name === '' ? { ok: false, problem: 'the certificate has no common name' } : { ok: true, value: user };
}

/** The user that a certificate names. It verifies nothing. */
function subjectOf(certificate: string): UserInfo {
  const attributes = attributesOf(certificatesIn(certificate)[0]?.subject ?? []);
  const values = (wanted: string): string[] =>
    attributes.filter(({ id }) => id === wanted).map(({ value }) => utf8Text(value));
  return { name: values('2.5.4.3').at(-1) ?? '', groups: values('2.5.4.10') };
}
