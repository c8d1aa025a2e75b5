// The flags and files with which the API server authenticates and authorises. Models pkg/kubeapiserver/options.
import { goList } from '../../../api/shared/errors/field-errors.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { certificatesIn, isSameBytes } from '../../../base/x509/certificate.ts';
import { pemBlocks } from '../../../base/x509/pem.ts';
import type { ServerSettings } from '../../apiserver/server-settings.ts';
import { missingFile } from '../../client/credentials/certificate-files.ts';
import { isInstalledAs, type OpenedFile } from '../running/program-files.ts';
import { authoritiesProblem, fail, fileOf, type Start } from '../start.ts';

type Access = Pick<
  ServerSettings,
  'authorizationModes' | 'allowsAnonymous' | 'acceptsCertificates' | 'acceptsBootstrapTokens' | 'staticTokens'
>;

const MODES = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];

export function accessProblems({ flags }: Start): readonly (string | false)[] {
  const has = (flag: string): boolean => (flags.text(flag) ?? '') !== '';
  const modes = flags.list('authorization-mode') ?? [];
  const [hasIssuer, hasSigner] = [
    has('service-account-issuer'),
    has('service-account-signing-key-file') || has('service-account-signing-endpoint'),
  ];
  const ofModes = [
    ...modes.map((mode) => !MODES.includes(mode) && `authorization-mode ${JSON.stringify(mode)} is not a valid mode`),
    modes.includes('ABAC') &&
      !has('authorization-policy-file') &&
      "authorization-mode ABAC's authorization policy file not passed",
    modes.includes('Webhook') &&
      !has('authorization-webhook-config-file') &&
      "authorization-mode Webhook's authorization config file not passed",
    has('authorization-policy-file') &&
      !modes.includes('ABAC') &&
      'cannot specify --authorization-policy-file without mode ABAC',
    has('authorization-webhook-config-file') &&
      !modes.includes('Webhook') &&
      'cannot specify --authorization-webhook-config-file without mode Webhook',
    new Set(modes).size < modes.length && `authorization-mode ${goList(modes)} has mode specified more than once`,
  ];
  return [
    has('oidc-issuer-url') !== has('oidc-client-id') &&
      'oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set',
    !hasIssuer && 'service-account-issuer is a required flag',
    !has('service-account-key-file') &&
      !has('service-account-signing-endpoint') &&
      'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
    ...(has('authorization-config')
      ? [
          modes.length > 0 &&
            '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined',
        ]
      : ofModes),
    !hasIssuer && !hasSigner && '--service-account-signing-key-file and --service-account-issuer are required flags',
    hasIssuer !== hasSigner &&
      '--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together',
  ];
}

/** Checks the files of --client-ca-file or --requestheader-client-ca-file. */
export function bundleOf(start: Start, flag: string, name: string): OpenedFile | undefined {
  const file = fileOf(start, flag);
  const problem = authoritiesProblem(file);
  return problem === undefined
    ? file
    : fail(`error loading CA bundle for "${name}::${start.flags.text(flag)}": ${problem}`);
}

export function readAccess(start: Start, clientAuthorities: OpenedFile | undefined): Access {
  const { flags, notes } = start;
  fileOf(
    start,
    'authentication-config',
    (problem, path) => `failed to load authentication configuration from file "${path}": ${problem}`,
  );
  for (const path of flags.list('service-account-key-file') ?? []) {
    const file = start.open(path) ?? fail(missingFile(path).problem);
    if (file.installedAt?.endsWith('.conf') ?? pemBlocks(file.text()).length === 0)
      fail(`error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`);
  }
  fileOf(start, 'oidc-ca-file');
  for (const flag of ['authorization-policy-file', 'authorization-webhook-config-file'])
    fileOf(start, flag, (problem) => `invalid authorization config: ${problem}`);
  const hasFile =
    fileOf(
      start,
      'authorization-config',
      (problem) => `failed to load AuthorizationConfiguration from file: ${problem}`,
    ) !== undefined;
  const given = flags.list('authorization-mode') ?? [];
  const modes = given.length > 0 ? given : hasFile ? ['Node', 'RBAC'] : ['AlwaysAllow'];
  for (const mode of modes) if (mode === 'ABAC' || mode === 'Webhook') notes.push(`the authorization mode ${mode}`);
  return {
    authorizationModes: modes,
    allowsAnonymous: flags.bool('anonymous-auth') !== false && !modes.includes('AlwaysAllow'),
    acceptsCertificates: trustsCluster(start, clientAuthorities),
    acceptsBootstrapTokens: flags.bool('enable-bootstrap-token-auth') === true,
    staticTokens: readTokens(start),
  };
}

/**
 * Simplified: clients that have no files, such as the tree, count as signed by the authority in the machine's ca.crt.
 */
function trustsCluster(start: Start, authorities: OpenedFile | undefined): boolean {
  if (isInstalledAs(authorities, 'pki/ca.crt')) return true;
  const [own] = certificatesIn(start.openOnHost('/etc/kubernetes/pki/ca.crt')?.text() ?? '');
  return certificatesIn(authorities?.text() ?? '').some(
    ({ publicKey }) => own === undefined || isSameBytes(publicKey, own.publicKey),
  );
}

/** Each line is `token,user,uid,"group,group"`. */
function readTokens(start: Start): ReadonlyMap<string, UserInfo> {
  const lines = (fileOf(start, 'token-auth-file')?.text() ?? '').split(/\r?\n/).filter((line) => line !== '');
  const users = lines.map((line) => {
    const columns = [...line.matchAll(/(?:^|,)(?:"([^"]*)"|([^,]*))/g)].map(
      ([, quoted, plain]) => quoted ?? plain ?? '',
    );
    const [token = '', name = '', uid, groups] = columns;
    if (uid === undefined)
      fail(
        `token file '${start.flags.text('token-auth-file')}' must have at least 3 columns (token, user name, user uid), found ${columns.length}`,
      );
    return [token, { name, uid, groups: groups?.split(',') ?? [] }] as const;
  });
  if (users.length > 0)
    start.container.print(
      'kubelab: the tokens of --token-auth-file also open the port of this cluster on your computer',
    );
  return new Map(users);
}
