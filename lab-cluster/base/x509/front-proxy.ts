// The certificate with which the API server identifies itself to aggregated servers, and its authority. They have
// kubeadm's names. Their keys follow from the cluster's secret. All clusters without a secret have the same two.
import { certify, readCertificate, subjectOf } from './issue.ts';
import { privateKeyFrom } from './p256.ts';
import { ellipticKey, ellipticKeyPem } from './private-key.ts';

/** Both are PEM. */
export interface ClientCertificate {
  readonly certificate: string;
  readonly key: string;
}

export const FRONT_PROXY_CLIENT = 'front-proxy-client';

/**
 * The result of `createFrontProxyAuthority` without a secret. A cluster needs it at its start, and computing it would
 * take 10 ms.
 */
export const GUESSABLE_AUTHORITY = `-----BEGIN CERTIFICATE-----
MIIBcjCCARigAwIBAgIQdNF4tTTkgXfxChbDXBGmlzAKBggqhkjOPQQDAjAZMRcw
FQYDVQQDEw5mcm9udC1wcm94eS1jYTAeFw0yMDAxMDEwMDAwMDBaFw00OTEyMzEw
MDAwMDBaMBkxFzAVBgNVBAMTDmZyb250LXByb3h5LWNhMFkwEwYHKoZIzj0CAQYI
KoZIzj0DAQcDQgAEYjmxnsLOuuNh0QBmF1FaRyPQlH/1SD7X0wsX+yqKoFrLCxf2
T2e/r+iTbuqdhmRICOwoPYtpJsCNZQO/aRRjYKNCMEAwDgYDVR0PAQH/BAQDAgKE
MA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFCsUjOL03tOv7gHRcNh8hQ0drWVQ
MAoGCCqGSM49BAMCA0gAMEUCIQCFjfZx3dXWwtZ51MAsYHik791aivdNOM+hohv+
w7wRUgIgODGN5e+VGVnTr86gb7y6U3KO/M8lqUonF9PapEEPn8s=
-----END CERTIFICATE-----
`;

const AUTHORITY = 'front-proxy-ca';
const VALIDITY = { notBeforeMs: Date.UTC(2020, 0, 1), notAfterMs: Date.UTC(2049, 11, 31) };

/** Every request to an aggregated server needs the client's certificate. */
let newest: { readonly secret: string | undefined; readonly authority: string; client?: ClientCertificate } | undefined;

export function frontProxyAuthority(secret: string | undefined): string {
  return frontProxyOf(secret).authority;
}

export function frontProxyClient(secret: string | undefined): ClientCertificate {
  const proxy = frontProxyOf(secret);
  return (proxy.client ??= {
    certificate: issue(secret, FRONT_PROXY_CLIENT, ['signing', 'client auth'], proxy.authority),
    key: frontProxyKey(secret, FRONT_PROXY_CLIENT),
  });
}

export function frontProxyKey(secret: string | undefined, name = AUTHORITY): string {
  return ellipticKeyPem(keyOf(secret, name));
}

export function createFrontProxyAuthority(secret?: string): string {
  return issue(secret, AUTHORITY, ['signing']);
}

function frontProxyOf(secret: string | undefined): NonNullable<typeof newest> {
  if (newest === undefined || newest.secret !== secret)
    newest = { secret, authority: secret === undefined ? GUESSABLE_AUTHORITY : createFrontProxyAuthority(secret) };
  return newest;
}

function keyOf(secret: string | undefined, name: string): bigint {
  return privateKeyFrom(`${secret ?? 'kubelab'}/${name}`);
}

function issue(secret: string | undefined, commonName: string, usages: readonly string[], authority = ''): string {
  const holder = {
    subject: subjectOf({ commonName, subject: {} }),
    publicKey: ellipticKey(keyOf(secret, commonName)).publicKeyInfo(),
  };
  return certify(holder, ellipticKey(keyOf(secret, AUTHORITY)), readCertificate(authority), {
    ...VALIDITY,
    usages,
    isCA: authority === '',
  });
}
