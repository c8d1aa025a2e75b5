// What curl says about a server's certificate: its contents with -v, and why it does not trust it.
import { type Certificate, isCertificateFor } from '../../../sockets/certificate.ts';
import { isIssuedByOneOf } from './authorities.ts';

export interface CertificateProblem {
  readonly text: string;
  /** What -v shows if -k makes curl go on. */
  readonly result: string;
}

/** `authorities`: those of --cacert, which replace the public ones. */
export function problemOf(
  certificate: Certificate | undefined,
  host: string,
  authorities: readonly Certificate[] | undefined,
): CertificateProblem | undefined {
  const isTrusted =
    authorities === undefined
      ? certificate?.isPublic === true
      : certificate === undefined || isIssuedByOneOf(authorities, certificate);
  if (isTrusted) {
    if (certificate === undefined || isCertificateFor(withCommonName(certificate), host.toLowerCase()))
      return undefined;
    const text = `SSL: no alternative certificate subject name matches target host name '${host}'`;
    return { text, result: 'SSL certificate verify ok.' };
  }
  const isOwn = certificate !== undefined && certificate.issuer === certificate.subject;
  const why = isOwn ? 'self-signed certificate' : 'unable to get local issuer certificate';
  const result = `SSL certificate verify result: ${why} (${isOwn ? 18 : 20}), continuing anyway.`;
  return { text: `SSL certificate problem: ${why}`, result };
}

/** Unlike Go, curl accepts the common name of a certificate that has no other names. */
function withCommonName(certificate: Certificate): Certificate {
  const name = /(?:^|; )CN=([^;]*)/.exec(certificate.subject)?.[1];
  return certificate.names.length > 0 || name === undefined ? certificate : { ...certificate, names: [name] };
}

export function describeCertificate(
  { subject, issuer, start, expire }: Certificate,
  problem: CertificateProblem | undefined,
): string {
  const facts = [`subject: ${subject}`, `start date: ${start}`, `expire date: ${expire}`, `issuer: ${issuer}`];
  const lines = [...facts, problem?.result ?? 'SSL certificate verify ok.'].map((line) => `*  ${line}\n`);
  return `* Server certificate:\n${lines.join('')}`;
}
