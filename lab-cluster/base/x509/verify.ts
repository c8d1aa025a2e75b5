// Decides whether authorities vouch for a certificate, with Go's error messages. Models crypto/x509 Certificate.Verify.
// Simplified: name constraints and the length of a chain are not checked.
import { fromByteArray } from '../text/byte-text.ts';
import { parseIp, printIp } from '../text/ip.ts';
import {
  attributesOf,
  type Certificate,
  certificatesIn,
  extensionOf,
  isAuthority,
  isSameBytes,
  NAME_TAG,
  secondText,
} from './certificate.ts';
import { type Bytes, oidText } from './der.ts';
import { partsOf } from './private-key.ts';
import { failureOf, isSignedBy } from './signature.ts';

export interface VerifyOptions {
  /** PEM. */
  readonly authorities: string;
  readonly dateMs: number;
  readonly use: keyof typeof PURPOSES;
  /** The name or address that a server's certificate must have. */
  readonly host?: string;
}

export const PURPOSES = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;
const ANY_PURPOSE = '2.5.29.37.0';
const UNKNOWN_AUTHORITY = 'x509: certificate signed by unknown authority';
const MAX_CHAIN = 4;

/** `chain`: PEM of the certificate, and of intermediate authorities. Undefined if it is valid. */
export function certificateProblem(
  chain: string,
  { authorities, dateMs, use, host }: VerifyOptions,
): string | undefined {
  const [leaf, ...intermediates] = certificatesIn(chain);
  if (leaf === undefined) return 'x509: malformed certificate';
  const purposes = partsOf(extensionOf(leaf, 'extendedKeyUsage') ?? []).map(({ content }) => oidText(content));
  const isUsable = purposes.length === 0 || purposes.includes(PURPOSES[use]) || purposes.includes(ANY_PURPOSE);
  return (
    dateProblem(leaf, dateMs) ??
    (host === undefined ? undefined : hostProblem(leaf, host)) ??
    chainProblem(leaf, intermediates.slice(0, MAX_CHAIN), certificatesIn(authorities), dateMs) ??
    (isUsable ? undefined : 'x509: certificate specifies an incompatible key usage')
  );
}

/** Checks only whether the certificate is for this name or address. */
export function certificateHostProblem(chain: string, host: string): string | undefined {
  const [leaf] = certificatesIn(chain);
  return leaf && hostProblem(leaf, host);
}

function dateProblem({ notBeforeMs, notAfterMs }: Certificate, dateMs: number): string | undefined {
  if (dateMs >= notBeforeMs && dateMs <= notAfterMs) return undefined;
  const limit = dateMs < notBeforeMs ? `before ${secondText(notBeforeMs)}` : `after ${secondText(notAfterMs)}`;
  return `x509: certificate has expired or is not yet valid: current time ${secondText(dateMs)} is ${limit}`;
}

export function commonNameOf(name: Bytes): string {
  return attributesOf(name).findLast(({ id }) => id === '2.5.4.3')?.value ?? '';
}

/** The DNS names or the addresses among the alternative names. */
function serverNamesOf(certificate: Certificate, type: 'dns' | 'ip'): readonly string[] {
  return partsOf(extensionOf(certificate, 'alternativeNames') ?? [])
    .filter(({ tag }) => tag === NAME_TAG[type])
    .map(({ content: bytes }) =>
      type === 'dns' ? fromByteArray(bytes) : printIp({ family: bytes.length === 4 ? 4 : 6, bytes }),
    );
}

const MAX_CACHED = 200;
const verdicts = new Map<string, boolean>();

/** Cached, because each run of kubectl asks about the same certificates, and an answer takes 10 ms. */
export function isIssuedBy(certificate: Certificate, issuer: Pick<Certificate, 'publicKey'>): boolean {
  const key = fromByteArray([...certificate.der, ...issuer.publicKey]);
  if (verdicts.size >= MAX_CACHED) verdicts.clear();
  if (!verdicts.has(key)) verdicts.set(key, isSignedBy(certificate, issuer.publicKey) === true);
  return verdicts.get(key) === true;
}

function chainProblem(
  leaf: Certificate,
  sent: readonly Certificate[],
  roots: readonly Certificate[],
  dateMs: number,
): string | undefined {
  if (roots.some(({ der }) => isSameBytes(der, leaf.der))) return undefined;
  let problem = UNKNOWN_AUTHORITY;
  for (const issuer of [...roots, ...sent].filter(({ subject }) => isSameBytes(subject, leaf.issuer))) {
    const maySign = issuer.version < 3 || isAuthority(issuer);
    if (!maySign || !isIssuedBy(leaf, issuer)) {
      const cause = maySign
        ? failureOf(leaf.algorithm)
        : 'x509: invalid signature: parent certificate cannot sign this kind of certificate';
      const name = commonNameOf(issuer.subject);
      problem = `${UNKNOWN_AUTHORITY} (possibly because of "${cause}" while trying to verify candidate authority certificate "${name}")`;
      continue;
    }
    const others = sent.filter((other) => other !== issuer);
    const above = dateProblem(issuer, dateMs) ?? chainProblem(issuer, others, roots, dateMs);
    if (above === undefined) return undefined;
    problem = above;
  }
  return problem;
}

function hostProblem(certificate: Certificate, host: string): string | undefined {
  const address = parseIp(host);
  const names = serverNamesOf(certificate, address === undefined ? 'dns' : 'ip');
  const wanted =
    address === undefined ? [host.toLowerCase(), host.toLowerCase().replace(/^[^.]+/, '*')] : [printIp(address)];
  if (names.some((name) => wanted.includes(name.toLowerCase()))) return undefined;
  if (names.length > 0) return `x509: certificate is valid for ${names.join(', ')}, not ${host}`;
  if (address !== undefined)
    return `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`;
  const isLegacy =
    extensionOf(certificate, 'alternativeNames') === undefined && wanted.includes(commonNameOf(certificate.subject));
  if (isLegacy) return 'x509: certificate relies on legacy Common Name field, use SANs instead';
  return `x509: certificate is not valid for any names, but wanted to match ${host}`;
}
