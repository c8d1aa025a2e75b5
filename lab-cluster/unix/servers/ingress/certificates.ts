// Chooses the certificate that the controller shows for a server name, as ingress-nginx configures its nginx.
import type { Now } from '../../../base/sim/sim.ts';
import { type Certificate, certificateDate, isCertificateFor } from '../../sockets/certificate.ts';
import type { IngressState } from './objects.ts';

const YEAR_S = 365 * 24 * 3600;

/** The certificate that a controller makes for itself when it starts. */
export function selfSignedCertificate(subject: string, host: string, clock: Now): Certificate {
  const startS = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
  return {
    subject,
    issuer: subject,
    start: certificateDate(startS),
    expire: certificateDate(startS + YEAR_S),
    names: [host],
  };
}

/** The one of the Ingress whose `tls` has the host. Undefined if it is missing, or if it is for other hosts. */
export function certificateFor({ ingresses, certificates }: IngressState, host: string): Certificate | undefined {
  const wildcard = host.replace(/^[^.]+/, '*');
  for (const { metadata, spec } of ingresses) {
    const names = new Set((spec.rules ?? []).map((rule) => rule.host ?? ''));
    const server = names.has(host) ? host : names.has(wildcard) ? wildcard : undefined;
    if (server === undefined) continue;
    for (const { hosts = [], secretName = '' } of spec.tls ?? []) {
      const certificate = certificates.get(`${metadata.namespace}/${secretName}`);
      const isMeant = hosts.length === 0 || hosts.includes(server);
      if (isMeant && certificate !== undefined && isCertificateFor(certificate, server)) return certificate;
    }
  }
  return undefined;
}
