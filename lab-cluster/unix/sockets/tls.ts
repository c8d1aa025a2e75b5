// Simplified: TLS is only its beginning, the first bytes of both sides. After that, the data travels unencrypted.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import { toBytes, toText } from '../bytes.ts';
import type { Bytes } from '../open-file.ts';
import type { Certificate } from './certificate.ts';

/** The first bytes of the records with which a client and a server begin TLS. */
export const TLS_HELLO = {
  client: '\x16\x03\x01\x00\x04\x01\x00\x00\x00',
  server: '\x16\x03\x03\x00\x04\x02\x00\x00\x00',
} as const;

/**
 * Simplified: a client shows its certificate and its key in this header, as base64 of their PEM, if the server asks for
 * them.
 */
export const CLIENT_PAIR_HEADER = 'kubelab-client-pair';

/** Whether a port requires TLS, has none, or accepts clients with and without it. */
export type TlsUse = 'required' | 'none' | 'optional';

export interface Accepted {
  /** What the client has sent already. */
  readonly received: Bytes;
  /** The port expects TLS, and the client did not begin it. */
  readonly isRefused: boolean;
  /** Set if the client has begun TLS. Empty if it named no server. */
  readonly serverName?: string;
}

/**
 * Finds the certificate for the server name that a client asks for. The name is empty if the client has only an
 * address.
 */
export type CertificateOf = (serverName: string, connection: Connection) => Task<Certificate | undefined>;

export interface TlsServer {
  /** Without it, clients see no certificate. */
  readonly certificateOf?: CertificateOf;
  /** The versions that the server accepts. Without it, or without a result, 1.2 and 1.3. */
  readonly tlsVersionsOf?: (serverName: string, connection: Connection) => readonly string[] | undefined;
}

export const TLS_VERSIONS: readonly string[] = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'];

/** As OpenSSL words them. */
export const HANDSHAKE_ERRORS = {
  'not-tls': 'error:0A00010B:SSL routines::wrong version number',
  version: 'error:0A00042E:SSL routines::tlsv1 alert protocol version',
} as const;

type Handshake =
  | { readonly ok: true; readonly certificate: Certificate | undefined; readonly version: string }
  | { readonly ok: false; readonly why: keyof typeof HANDSHAKE_ERRORS };

const RECORD = { client: '\x16\x03\x01', server: '\x16\x03\x03' } as const;
/** The type and length of a record. */
const HEAD_BYTES = 5;
/**
 * Begins each field. The client's are the server's name and its own versions, the server's its certificate and the
 * chosen version.
 */
const MARK = '\0';
/** The fatal alert `protocol_version`. */
const VERSION_ALERT = '\x15\x03\x03\x00\x02\x02\x46';
const NEWEST = 'TLSv1.3';
/** Simplified: older versions always fail, as at the default security level of OpenSSL 3. */
const USABLE = [NEWEST, 'TLSv1.2'];

export function* acceptTls(
  connection: Connection,
  use: TlsUse,
  { certificateOf, tlsVersionsOf }: TlsServer = {},
): Task<Accepted> {
  const received = yield* connection.read();
  if (use === 'none' || !received.startsWith(RECORD.client))
    return { received, isRefused: use === 'required' && received !== '' };
  const end = lengthOf(received);
  const [, name, offered] = received.slice(TLS_HELLO.client.length, end).split(MARK);
  const certificate =
    name === undefined || certificateOf === undefined ? undefined : yield* certificateOf(name, connection);
  const allowed = tlsVersionsOf?.(name ?? '', connection) ?? USABLE;
  const version = USABLE.find((each) => allowed.includes(each) && (offered?.split(' ').includes(each) ?? true));
  if (version === undefined) {
    yield* connection.write(VERSION_ALERT);
    connection.close();
    return { received: '', isRefused: false };
  }
  // Most clients name no versions, and need no PEM.
  const shown = certificate && offered === undefined ? { ...certificate, pem: undefined } : certificate;
  const more = `${MARK}${toBytes(JSON.stringify(shown ?? null))}${version === NEWEST ? '' : MARK + version}`;
  yield* connection.write(name === undefined ? TLS_HELLO.server : recordOf(TLS_HELLO.server, more));
  return { received: received.slice(end), isRefused: false, serverName: name ?? '' };
}

/** False: the server does not speak TLS. */
export function* startTls(connection: Connection): Task<boolean> {
  yield* connection.write(TLS_HELLO.client);
  const reply = yield* connection.read(TLS_HELLO.server.length);
  return reply === TLS_HELLO.server;
}

/** Begins TLS like `startTls`, and asks for the certificate. Servers that have none of their own show nothing. */
export function* askForCertificate(
  connection: Connection,
  serverName: string,
): Task<{ readonly certificate: Certificate | undefined } | undefined> {
  const begun = yield* shakeHands(connection, serverName);
  return begun.ok ? { certificate: begun.certificate } : undefined;
}

/** Simplified: each version has one cipher, whatever the key and the settings of the server. */
export function cipherOf(version: string): string {
  return version === NEWEST ? 'TLS_AES_256_GCM_SHA384' : 'ECDHE-RSA-AES256-GCM-SHA384';
}

/** Like `askForCertificate`, for a client that chooses or shows the version. */
export function* shakeHands(connection: Connection, serverName: string, versions?: readonly string[]): Task<Handshake> {
  yield* connection.write(
    recordOf(TLS_HELLO.client, `${MARK}${serverName}${versions === undefined ? '' : MARK + versions.join(' ')}`),
  );
  let reply = '';
  while (reply.length < lengthOf(reply)) {
    const more = yield* connection.read(lengthOf(reply) - reply.length);
    reply += more;
    if (more === '' || !reply.startsWith(RECORD.server.slice(0, reply.length)))
      return { ok: false, why: reply !== '' && VERSION_ALERT.startsWith(reply) ? 'version' : 'not-tls' };
  }
  const [, text = 'null', version = NEWEST] = toText(reply.slice(TLS_HELLO.server.length)).split(MARK);
  return { ok: true, version, certificate: (JSON.parse(text) as Certificate | null) ?? undefined };
}

/** The first record with more at its end. */
function recordOf(hello: Bytes, more: Bytes): Bytes {
  const length = hello.length - HEAD_BYTES + more.length;
  return `${hello.slice(0, 3)}${String.fromCharCode(length >> 8, length & 255)}${hello.slice(HEAD_BYTES)}${more}`;
}

/** The length of the record that begins the bytes, or of its head if that is not complete. */
function lengthOf(bytes: Bytes): number {
  return bytes.length < HEAD_BYTES ? HEAD_BYTES : HEAD_BYTES + bytes.charCodeAt(3) * 256 + bytes.charCodeAt(4);
}
