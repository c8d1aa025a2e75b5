// The HTTPS servers of agnhost, which read their certificate from files.
import type { Task } from '../../../base/sim/sim.ts';
import { keyPairProblem } from '../../../base/x509/key-pair.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Process } from '../../program.ts';
import { readCertificate } from '../../sockets/certificate.ts';
import { type HttpProgram, runHttpServer } from '../http-program.ts';
import { fatal } from './subcommand.ts';

export const TLS_FLAGS = { 'tls-cert-file': '', 'tls-private-key-file': '' };

/** Without `tlsPorts`, all ports of the program expect TLS. */
export function* runHttpsServer(process: Process, flags: typeof TLS_FLAGS, program: HttpProgram): Task<number> {
  const paths = [flags['tls-cert-file'], flags['tls-private-key-file']];
  const secured = { tlsPorts: program.ports, ...program };
  // Simplified: the files of the image's own pair are placeholders, and clients see no certificate for it.
  const isOwn = (path: Bytes): boolean => {
    const content = process.files.readFile(path);
    return /^\/?localhost\.(?:crt|key)$/.test(path) && !(content.ok && content.value.includes('-----BEGIN'));
  };
  if (paths.every(isOwn)) return yield* runHttpServer(process, secured);
  const contents: Bytes[] = [];
  for (const path of paths) {
    const content = process.files.readFile(path);
    if (!content.ok) return yield* fatal(process, `open ${path}: ${errorText(content.error).toLowerCase()}`);
    contents.push(content.value);
  }
  const [chain = '', key = ''] = contents;
  const problem = keyPairProblem(chain, key);
  if (problem !== undefined) return yield* fatal(process, problem);
  const certificate = readCertificate(chain);
  return yield* runHttpServer(process, {
    ...secured,
    *certificateOf() {
      return certificate && { ...certificate, chain };
    },
  });
}
