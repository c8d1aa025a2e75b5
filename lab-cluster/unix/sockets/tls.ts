// Simplified: TLS is only its beginning, the first bytes of both sides. After that, the data travels unencrypted.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import { toBytes, toText } from '../bytes.ts';
import type { Bytes } from '../open-file.ts';
import type { Certificate } from './certificate.ts';

/** The first bytes of the records with which a client and a server begin TLS. */
export const TLS_HELLO = { client: '\x16\x03\x01\x00\x04\x01\x00\x00\x00', server: '\x16\x03\x03\x00\x04\x02\x00\x00\x00' } as const;

/** Simplified: a client shows its certificate and its key in this header, as base64 of their PEM, if the server asks for them. */
export const CLIENT_PAIR_HEADER = 'kubelab-client-pair';

/** Whether a port requires TLS, has none, or accepts clients with and without it. */
export type TlsUse = 'required' | 'none' | 'optional';

export interface Accepted {
  /** What the client has sent already. */
  readonly received: Bytes;
  /** The port expects TLS, and the client did not begin it. */
  readonly isRefused: boolean;
}

/** Finds the certificate for the server name that a client asks for. The name is empty if the client has only an address. */
export type CertificateOf = (serverName: string, connection: Connection) => Task<Certificate | undefined>;

const RECORD = { client: '\x16\x03\x01', server: '\x16\x03\x03' } as const;
/** The type and length of a record. */
const HEAD_BYTES = 5;
/** After this mark, the client's record has the name of the server, and the server's record has what its certificate says. */
const MARK = '\0';

export function* acceptTls(connection: Connection, use: TlsUse, certificateOf?: CertificateOf): Task<Accepted> {
  const received = yield* connection.read();
  if (use === 'none' || !received.startsWith(RECORD.client)) return { received, isRefused: use === 'required' && received !== '' };
  const end = lengthOf(received);
  const name = received.slice(TLS_HELLO.client.length, end);
  if (name === '') yield* connection.write(TLS_HELLO.server);
  else {
    const certificate = yield* certificateOf?.(name.slice(MARK.length), connection) ?? none();
    yield* connection.write(recordOf(TLS_HELLO.server, `${MARK}${toBytes(JSON.stringify(certificate ?? null))}`));
  }
  return { received: received.slice(end), isRefused: false };
}

function* none(): Task<undefined> {}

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
  yield* connection.write(recordOf(TLS_HELLO.client, `${MARK}${serverName}`));
  let reply = '';
  while (reply.length < lengthOf(reply)) {
    const more = yield* connection.read(lengthOf(reply) - reply.length);
    reply += more;
    if (more === '' || !reply.startsWith(RECORD.server.slice(0, reply.length))) return undefined;
  }
  const text = toText(reply.slice(TLS_HELLO.server.length + MARK.length));
  return { certificate: (JSON.parse(text) as Certificate | null) ?? undefined };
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
