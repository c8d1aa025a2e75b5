// curl's own certificate, and the verification of a server that shows its whole certificate.
import { base64OfLatin } from '../../../../base/text/base64.ts';
import { certificatesIn } from '../../../../base/x509/certificate.ts';
import { keyPairProblem } from '../../../../base/x509/key-pair.ts';
import { certificateProblem } from '../../../../base/x509/verify.ts';
import type { Bytes, Process } from '../../../program.ts';
import type { Certificate } from '../../../sockets/certificate.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { placeholderNote } from '../../shared/placeholder-note.ts';
import type { CertificateProblem } from './certificate-lines.ts';

const BAD_CERTIFICATE = 58;

/** Reads the files of --cert and --key. Without --key, the certificate's file also has the key. */
export function readClientPair(process: Process, path: Bytes | undefined, keyPath = path): Bytes | undefined {
  if (path === undefined || keyPath === undefined) return undefined;
  const [certificate, key] = [contentOf(process, path), contentOf(process, keyPath)];
  if (certificatesIn(certificate).length === 0) {
    const text = `could not load PEM client certificate from ${path}, (no key found, wrong passphrase, or wrong file format?)`;
    throw new ToolFailure(`${text}${placeholderNote(certificate)}`, BAD_CERTIFICATE);
  }
  if (keyPairProblem(certificate, key) !== undefined)
    throw new ToolFailure(`unable to set private key file: '${keyPath}' type PEM`, BAD_CERTIFICATE);
  return base64OfLatin(`${certificate}\n${key}`);
}

/** `path`: the file of --cacert. */
export function verifiedProblem(
  process: Process,
  { pem, authority, standIns }: NonNullable<Certificate['mutual']>,
  path: Bytes,
  host: Bytes,
): CertificateProblem | undefined {
  const trusted = contentOf(process, path);
  const { calendar, nowUs } = process.system.clock;
  const authorities = standIns.some((text) => trusted.includes(text)) ? authority : trusted;
  const options = { authorities, dateMs: calendar.dateUs(nowUs) / 1000, use: 'server' } as const;
  const problem = certificateProblem(pem, options);
  if (problem !== undefined) {
    const dated = problem.includes(' is before ') ? 'certificate is not yet valid' : 'certificate has expired';
    const why = problem.includes('has expired') ? dated : 'unable to get local issuer certificate';
    return { text: `SSL certificate problem: ${why}`, result: `SSL certificate verify result: ${why}` };
  }
  if (certificateProblem(pem, { ...options, host: host.replace(/\.$/, '') }) === undefined) return undefined;
  return {
    text: `SSL: no alternative certificate subject name matches target host name '${host}'`,
    result: 'SSL certificate verify ok.',
  };
}

function contentOf({ files }: Process, path: Bytes): Bytes {
  const read = files.readFile(path);
  return read.ok ? read.value : '';
}
