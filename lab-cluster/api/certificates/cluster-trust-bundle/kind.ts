// ClusterTrustBundle: certificates of authorities that all pods may read and mount.
// Models pkg/apis/certificates/validation ValidateClusterTrustBundle.
import { isAuthority, parseCertificate } from '../../../base/x509/certificate.ts';
import { type PemBlock, pemBlocks } from '../../../base/x509/pem.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { column, nameColumn, NONE } from '../../shared/columns.ts';
import { type FieldError, invalid, tooLong } from '../../shared/errors/field-errors.ts';
import { dns1123Subdomain } from '../../shared/names/names.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { follow, immutable } from '../../shared/validation/common-rules.ts';
import { addSignerErrors } from '../certificate-signing-request/validate.ts';

export interface ClusterTrustBundle extends KubeObject {
  readonly spec: { readonly signerName?: string; readonly trustBundle: string };
}

export const clusterTrustBundles: Kind<ClusterTrustBundle> = defineKind<ClusterTrustBundle>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'ClusterTrustBundle',
  plural: 'clustertrustbundles',
  singular: 'clustertrustbundle',
  shortNames: [],
  categories: [],
  namespaced: false,
  needs: 'ClusterTrustBundle',
  unconditionalUpdate: false,
  subresources: [],
  nameRule: 'path-segment',
  setDefaults: (bundle) => {
    bundle.spec ??= { trustBundle: '' };
  },
  validate: validateBundle,
  validateUpdate: (next, previous) => {
    const errors = validateBundle(next);
    immutable(errors, 'spec.signerName', next.spec.signerName ?? '', previous.spec.signerName ?? '');
    return errors;
  },
  selectableFields: ({ spec }) => ({ 'spec.signerName': spec.signerName ?? '' }),
  columns: [nameColumn, column('SignerName', 'The signer that it belongs to.', ({ spec }) => spec.signerName || NONE)],
});

/** The names of a signer's bundles begin with this. */
export function bundlePrefixOf(signerName: string): string {
  return `${signerName.replaceAll('/', ':')}:`;
}

const MAX_BYTES = 1024 * 1024;

function validateBundle({ metadata, spec: { signerName = '', trustBundle = '' } }: ClusterTrustBundle): FieldError[] {
  const errors: FieldError[] = [];
  if (metadata.name) follow(errors, 'metadata.name', metadata.name, (name) => nameProblems(name, signerName));
  if (signerName !== '') addSignerErrors(errors, 'spec.signerName', signerName);
  if (trustBundle.length > MAX_BYTES) errors.push(tooLong('spec.trustBundle', MAX_BYTES));
  else
    for (const problem of anchorProblems(pemBlocks(trustBundle)))
      errors.push(invalid('spec.trustBundle', '<value omitted>', problem));
  return errors;
}

function nameProblems(name: string, signerName: string): readonly string[] {
  if (signerName === '')
    return name.includes(':')
      ? ['ClusterTrustBundle without signer name must not have ":" in its name']
      : dns1123Subdomain(name);
  const prefix = bundlePrefixOf(signerName);
  if (name.startsWith(prefix)) return dns1123Subdomain(name.slice(prefix.length));
  return [`ClusterTrustBundle for signerName ${signerName} must be named with prefix ${prefix}`];
}

function anchorProblems(blocks: readonly PemBlock[]): readonly string[] {
  if (blocks.length === 0) return ['at least one trust anchor must be provided'];
  const problems = blocks
    .map(blockProblem)
    .flatMap((problem, index) => (problem === undefined ? [] : `entry ${index} ${problem}`));
  if (problems.length > 0) return problems;
  const places = new Map<string, readonly number[]>();
  for (const [index, text] of blocks.map(({ bytes }) => bytes.join()).entries())
    places.set(text, [...(places.get(text) ?? []), index]);
  return [...places.values()].flatMap((indices) =>
    indices.length > 1 ? `duplicate trust anchor (indices [${indices.join(' ')}])` : [],
  );
}

function blockProblem({ type, hasHeaders, bytes }: PemBlock): string | undefined {
  if (type !== 'CERTIFICATE') return `has bad block type: ${type}`;
  if (hasHeaders) return 'has PEM block headers';
  const certificate = parseCertificate(bytes);
  if (certificate === undefined) return 'does not parse as X.509';
  return isAuthority(certificate) ? undefined : 'does not have the CA bit set';
}
