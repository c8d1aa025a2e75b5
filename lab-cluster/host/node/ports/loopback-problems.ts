// Says in Go's words why a connection to a server on this computer failed, or why its certificate is not accepted.
// Models Certificate.Verify of crypto/x509, and the errors of net/http and crypto/tls.
import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { TLSSocket } from 'node:tls';

/** Checks in Go's order: dates, name, authority. Undefined if the certificate is valid. */
export function certificateProblem(socket: TLSSocket, serverName: string, now: Date): string | undefined {
  const certificate = new X509Certificate(socket.getPeerCertificate().raw);
  const problem = dateProblem(certificate, now) ?? nameProblem(certificate, serverName);
  if (problem !== undefined || socket.authorized) return problem;
  const code = String(socket.authorizationError);
  if (code === 'INVALID_PURPOSE') return 'certificate specifies an incompatible key usage';
  return /EXPIRED|NOT_YET/.test(code)
    ? 'certificate has expired or is not yet valid: '
    : 'certificate signed by unknown authority';
}

function dateProblem({ validFrom, validTo }: X509Certificate, now: Date): string | undefined {
  const text = (date: Date): string => date.toISOString().replace(/\.\d+/, '');
  const [from, to] = [new Date(validFrom), new Date(validTo)];
  const outside = now < from ? `before ${text(from)}` : now > to ? `after ${text(to)}` : undefined;
  return outside && `certificate has expired or is not yet valid: current time ${text(now)} is ${outside}`;
}

function nameProblem(certificate: X509Certificate, name: string): string | undefined {
  const isAddress = isIP(name) !== 0;
  const host = name.replace(/\.$/, '');
  if (
    isAddress ? certificate.checkIP(name) : certificate.checkHost(host, { subject: 'never', partialWildcards: false })
  )
    return undefined;
  const { subjectAltName } = certificate;
  if (!isAddress && subjectAltName === undefined && certificate.checkHost(host) !== undefined)
    return 'certificate relies on legacy Common Name field, use SANs instead';
  const prefix = isAddress ? 'IP Address:' : 'DNS:';
  const names = (subjectAltName ?? '')
    .split(', ')
    .flatMap((each) => (each.startsWith(prefix) ? each.slice(prefix.length) : []));
  if (names.length > 0)
    return `certificate is valid for ${names.join(', ').replace('0:0:0:0:0:0:0:1', '::1')}, not ${name}`;
  if (isAddress) return `cannot validate certificate for ${name} because it doesn't contain any IP SANs`;
  return `certificate is not valid for any names, but wanted to match ${name}`;
}

/** `error` comes from Node's TLS or HTTP client. */
export function connectionProblem(error: unknown): string {
  const { code = '', message = '' } = error as { readonly code?: string; readonly message?: string };
  // Electron has BoringSSL, which writes OpenSSL's reasons as constants: WRONG_VERSION_NUMBER.
  const words = message.toLowerCase().replaceAll('_', ' ');
  if (/wrong version number|packet length too long/.test(words))
    return 'http: server gave HTTP response to HTTPS client';
  const alert = /alert ([a-z ]+)/.exec(words)?.[1];
  if (alert !== undefined) return `remote error: tls: ${alert}`;
  if (code === 'HPE_HEADER_OVERFLOW')
    return 'net/http: HTTP/1.x transport connection broken: net/http: server response headers exceeded the limit; aborted';
  if (code.startsWith('HPE_')) return 'net/http: HTTP/1.x transport connection broken: malformed HTTP response';
  return code === 'ECONNRESET' || code === 'EPIPE' ? 'EOF' : message;
}
