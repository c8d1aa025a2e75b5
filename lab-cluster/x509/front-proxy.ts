// The certificate with which the API server identifies itself to aggregated servers, and its authority. They have kubeadm's names.
// Simplified: all clusters have the same two, so the keys are no secret.
import { createRequest, issueCertificate, type IssueOptions } from './issue.ts';
import { createPrivateKey } from './private-key.ts';

/** Both are PEM. */
export interface ClientCertificate {
  readonly certificate: string;
  readonly key: string;
}

export const FRONT_PROXY_CLIENT = 'front-proxy-client';

/** The result of `createFrontProxyAuthority`. Every cluster needs it at its start, and computing it would take 10 ms. */
export const FRONT_PROXY_AUTHORITY = `-----BEGIN CERTIFICATE-----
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
const NO_NAMES = { subject: {}, dnsNames: [], ipAddresses: [], uris: [], emailAddresses: [] };

let client: ClientCertificate | undefined;

export function frontProxyClient(): ClientCertificate {
  return (client ??= issue(FRONT_PROXY_CLIENT, {
    issuerCertificate: FRONT_PROXY_AUTHORITY,
    isCA: false,
    usages: ['signing', 'client auth'],
  }));
}

export function createFrontProxyAuthority(): string {
  return issue(AUTHORITY, { issuerCertificate: '', isCA: true, usages: ['signing'] }).certificate;
}

function issue(commonName: string, profile: Pick<IssueOptions, 'issuerCertificate' | 'isCA' | 'usages'>): ClientCertificate {
  const key = keyOf(commonName);
  const request = createRequest(key, { ...NO_NAMES, commonName }).pem;
  return { certificate: issueCertificate({ ...profile, ...VALIDITY, request, issuerKey: keyOf(AUTHORITY) }).pem, key };
}

function keyOf(name: string): string {
  return createPrivateKey('ECDSA', `kubelab/${name}`);
}
