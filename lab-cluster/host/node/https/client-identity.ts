// Determines the user of a connection from its client certificate. The server's authority or the cluster's own signer
// must have signed it.
import { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import type { Gateway } from '../../gateway.ts';
import type { UserInfo } from '../../../index.ts';

export type Identity =
  | { readonly type: 'anonymous' }
  | { readonly type: 'user'; readonly user: UserInfo }
  /** The client sent a certificate that no known authority signed, or that is not valid at this time. */
  | { readonly type: 'unknown' };

/** What is known about a connection's certificate. It is read once. */
interface ClientCertificate {
  readonly identity: Identity;
  /**
   * Set if the server's authority did not sign the certificate. Then the cluster's signer must have signed it, and it
   * must be valid now.
   */
  readonly certificate?: X509Certificate;
  /** The signer that was checked last, and whether it signed the certificate. */
  signer?: string | undefined;
  isSigned?: boolean;
}

const ANONYMOUS: Identity = { type: 'anonymous' };
const UNKNOWN: Identity = { type: 'unknown' };
const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';
const ANY_USE = '2.5.29.37.0';
const known = new WeakMap<TLSSocket, ClientCertificate>();

/** Models apiserver/pkg/authentication/request/x509: the common name is the user, organisations are groups. */
export function identityOf(socket: TLSSocket, lab: Pick<Gateway, 'signerCertificate' | 'dateMs'>): Identity {
  let found = known.get(socket);
  if (found === undefined) {
    found = readCertificate(socket);
    known.set(socket, found);
  }
  const { certificate } = found;
  if (certificate === undefined) return found.identity;
  return isSignedBy(found, certificate, lab.signerCertificate) && isGoodAt(certificate, lab.dateMs)
    ? found.identity
    : UNKNOWN;
}

function readCertificate(socket: TLSSocket): ClientCertificate {
  const { subject, fingerprint256 } = socket.getPeerCertificate();
  // Without a certificate, Node returns an empty object.
  if (subject === undefined) return { identity: ANONYMOUS };
  const identity = identityIn(subject as unknown as Subject, fingerprint256);
  if (socket.authorized) return { identity };
  const certificate = socket.getPeerX509Certificate();
  return certificate === undefined ? { identity: UNKNOWN } : { identity, certificate };
}

interface Subject {
  readonly CN?: string | string[];
  readonly O?: string | string[];
}

function identityIn({ CN, O }: Subject, fingerprint256: string): Identity {
  const name = Array.isArray(CN) ? CN.at(-1) : CN;
  // A valid certificate without a name identifies no user.
  if (name === undefined || name === '') return ANONYMOUS;
  const groups = O === undefined ? [] : Array.isArray(O) ? O : [O];
  const credential = `X509SHA256=${fingerprint256.replaceAll(':', '').toLowerCase()}`;
  return {
    type: 'user',
    user: { name, groups, extra: { 'authentication.kubernetes.io/credential-id': [credential] } },
  };
}

/** Checks the signature once for each signer. The signer changes when another cluster is started. */
function isSignedBy(found: ClientCertificate, certificate: X509Certificate, signer: string | undefined): boolean {
  if (found.isSigned === undefined || found.signer !== signer) {
    found.signer = signer;
    found.isSigned = signer !== undefined && isSignedForClients(certificate, new X509Certificate(signer));
  }
  return found.isSigned;
}

/** Node could let OpenSSL check the validity, but OpenSSL uses the computer's time instead of the cluster's. */
function isSignedForClients(certificate: X509Certificate, signer: X509Certificate): boolean {
  // Undefined if the certificate is valid for every use.
  const uses = certificate.keyUsage as readonly string[] | undefined;
  if (uses?.includes(CLIENT_AUTH) === false && !uses.includes(ANY_USE)) return false;
  return certificate.checkIssued(signer) && certificate.verify(signer.publicKey);
}

function isGoodAt({ validFrom, validTo }: X509Certificate, dateMs: number): boolean {
  return Date.parse(validFrom) <= dateMs && dateMs <= Date.parse(validTo);
}
