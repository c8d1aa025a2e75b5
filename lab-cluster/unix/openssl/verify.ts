// `openssl verify`: builds the chain of a certificate, and checks its signatures and dates.
// Simplified: the system trusts no authority, and purposes and path lengths are not checked.
import type { Task } from '../../base/sim/sim.ts';
import { type Certificate, extensionOf, isAuthority, isSameBytes } from '../../base/x509/certificate.ts';
import { elementsOf } from '../../base/x509/der.ts';
import { partsOf } from '../../base/x509/private-key.ts';
import { isSignedBy } from '../../base/x509/signature.ts';
import type { Bytes } from '../program.ts';
import { ToolFailure } from '../text/tool-failure.ts';
import { blocksOf, type Call, type Command, fail, notSimulated } from './command.ts';
import { isRsa } from './keys.ts';
import { printName } from './names.ts';
import { certificatesOf, loadCertificate } from './requests.ts';

interface Store {
  readonly trusted: readonly Certificate[];
  readonly others: readonly Certificate[];
  readonly dateMs: number;
}

export interface ChainProblem {
  readonly subject: Bytes;
  readonly depth: number;
  readonly code: number;
  readonly text: Bytes;
}

const MAX_DEPTH = 10;
const RSA_SIGNATURES = '1.2.840.113549.1.1.';

export const verify: Command = {
  options: 'CAfile= trusted= untrusted= attime= verbose',
  takesOperands: true,
  *run(call) {
    const trusted = yield* loadAll(call, [...call.values('CAfile'), ...call.values('trusted')]);
    const dateMs = (call.number(call.value('attime')) ?? call.dateMs / 1000) * 1000;
    const store = { trusted, others: yield* loadAll(call, call.values('untrusted')), dateMs };
    let exitCode = 0;
    for (const path of call.operands.length === 0 ? [undefined] : call.operands) {
      try {
        const problems = problemsOf(yield* loadCertificate(call, path, 'certificate file'), store);
        const lines = problems.map(
          ({ subject, depth, code, text }) => `${subject}\nerror ${code} at ${depth} depth lookup: ${text}\n`,
        );
        if (lines.length > 0) fail(`${lines.join('')}error ${path ?? 'stdin'}: verification failed`);
        yield* call.process.print(`${path ?? 'stdin'}: OK\n`);
      } catch (error) {
        if (!(error instanceof ToolFailure)) throw error;
        yield* call.process.complain(`${error.message}\n`);
        exitCode = 2;
      }
    }
    return exitCode;
  },
};

export function* loadAll(call: Call, paths: readonly Bytes[]): Task<readonly Certificate[]> {
  const all: (readonly Certificate[])[] = [];
  for (const path of paths) {
    const found = certificatesOf(blocksOf((yield* call.read(path)) ?? ''));
    all.push(found.length > 0 ? found : fail(`Error loading file ${path}`));
  }
  return all.flat();
}

export function problemsOf(leaf: Certificate, { trusted, others, dateMs }: Store): readonly ChainProblem[] {
  const problem = (certificate: Certificate, depth: number, code: number, text: Bytes): ChainProblem => ({
    subject: printName(certificate.subject),
    depth,
    code,
    text,
  });
  const chain = [leaf];
  let top = leaf;
  while (!mayHaveIssued(top, top)) {
    const below = top;
    const issuer = [...trusted, ...others].find((candidate) => mayHaveIssued(candidate, below));
    if (issuer === undefined || chain.length > MAX_DEPTH) {
      const isTrusted = trusted.includes(top);
      return [
        problem(
          top,
          chain.length - 1,
          isTrusted ? 2 : 20,
          `unable to get ${isTrusted ? '' : 'local '}issuer certificate`,
        ),
      ];
    }
    chain.push((top = issuer));
  }
  if (!trusted.some(({ der }) => isSameBytes(der, top.der)))
    return [
      top === leaf
        ? problem(top, 0, 18, 'self-signed certificate')
        : problem(top, chain.length - 1, 19, 'self-signed certificate in certificate chain'),
    ];
  const problems: ChainProblem[] = [];
  for (const [depth, certificate] of [...chain.entries()].toReversed()) {
    const issuer = chain[depth + 1];
    const add = (code: number, text: Bytes): number => problems.push(problem(certificate, depth, code, text));
    if (depth > 0 && !isAuthority(certificate) && (certificate.version === 3 || certificate !== top))
      add(79, 'invalid CA certificate');
    const isSigned =
      !issuer ||
      (isSignedBy(certificate, issuer.publicKey) ?? notSimulated('other signatures than RSA and ECDSA with SHA-256'));
    if (!isSigned) return [...problems, problem(certificate, depth, 7, 'certificate signature failure')];
    if (dateMs < certificate.notBeforeMs)
      return [...problems, problem(certificate, depth, 9, 'certificate is not yet valid')];
    if (dateMs >= certificate.notAfterMs) add(10, 'certificate has expired');
  }
  return problems;
}

/** By the names, the identifier and the kind of the key. */
function mayHaveIssued(issuer: Certificate, certificate: Certificate): boolean {
  const wanted = partsOf(extensionOf(certificate, 'authorityKeyId') ?? []).find(({ tag }) => tag === 0x80)?.content;
  const own = elementsOf(extensionOf(issuer, 'subjectKeyId') ?? [])?.[0]?.content;
  if (wanted !== undefined && own !== undefined && !isSameBytes(wanted, own)) return false;
  return (
    isSameBytes(issuer.subject, certificate.issuer) &&
    isRsa(issuer.publicKey) === certificate.algorithm.startsWith(RSA_SIGNATURES)
  );
}
