// The certificates that the user tells curl to trust, with --cacert.
import { type Certificate, readCertificate } from '../../../sockets/certificate.ts';
import type { Bytes, Process } from '../../../program.ts';
import { placeholderNote } from '../../shared/placeholder-note.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';

/** Fails if the file is missing or has no certificate. */
export function readAuthorities({ files }: Process, path: Bytes): readonly Certificate[] {
  const content = files.readFile(path);
  const blocks = content.ok ? content.value.split(/(?=-----BEGIN CERTIFICATE-----)/) : [];
  const authorities = blocks.flatMap((block) => readCertificate(block) ?? []);
  if (authorities.length === 0)
    throw new ToolFailure(
      `error setting certificate file: ${path}${placeholderNote(content.ok ? content.value : '')}`,
      77,
    );
  return authorities;
}

/**
 * Simplified: it compares the names of issuers, and no signatures. A self-signed certificate must also have the same
 * dates.
 */
export function isIssuedByOneOf(authorities: readonly Certificate[], certificate: Certificate): boolean {
  const { subject, issuer, start, expire, chainIssuers = [] } = certificate;
  return authorities.some((authority) => {
    if (authority.subject === subject && authority.start === start && authority.expire === expire) return true;
    return issuer !== subject && [issuer, ...chainIssuers].includes(authority.subject);
  });
}
