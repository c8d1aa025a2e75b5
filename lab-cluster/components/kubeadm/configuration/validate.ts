// Checks kubeadm's configuration. Models cmd/kubeadm/app/apis/kubeadm/validation.
import { TOKEN, TOKEN_GROUP } from '../../../api/core/secret/bootstrap-token.ts';
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import { dns1123Subdomain } from '../../../api/shared/names/names.ts';
import { type Release, releaseNamed, releaseOfVersion } from '../../../api/shared/releases/release.ts';
import { parseCidr, parseIp } from '../../../base/text/ip.ts';
import { SIMULATED_MINORS } from '../../node/packages/catalogue.ts';
import type { ClusterConfiguration } from '../installed/cluster-configuration.ts';
import { fail } from '../subcommand.ts';
import type {
  InitConfiguration,
  JoinConfiguration,
  LocalEndpoint,
  Registration,
  TokenOrder,
} from './node-configuration.ts';

export const TOKEN_FORM = '"\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"';

function wrong(field: string, value: unknown, detail: string): string {
  return `${field}: Invalid value: ${JSON.stringify(value)}: ${detail}`;
}

function reject(problems: readonly string[]): void {
  if (problems.length > 0) fail(aggregate(problems));
}

/** `v1.34.9` for a version or a label such as `stable-1`. A label never leads beyond the minor of kubeadm itself. */
export function versionOf(written: string, kubeadm: Release): string {
  const label = /^(?:stable|latest)(?:-1(?:\.(\d+))?)?$/.exec(written);
  if (label !== null) {
    const minor = `1.${Math.min(Number(label[1] ?? Infinity), minorOf(kubeadm.version))}`;
    return `v${minor}.${releaseNamed(minor)?.table.newestPatch ?? 0}`;
  }
  if (/^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/.test(written)) return written.replace(/^v?/, 'v');
  return fail(
    `version "${written}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
  );
}

export function minorOf(release: string): number {
  return Number(release.split('.')[1]);
}

export function checkSimulated(version: string): void {
  if (releaseOfVersion(version) === undefined)
    fail(`kubelab does not simulate Kubernetes ${version}, only ${SIMULATED_MINORS}`);
}

/** This is what stops an upgrade that skips a minor release. `failure` begins the error. */
export function checkSupported(version: string, kubeadm: Release, failure = ''): void {
  const oldest = minorOf(kubeadm.version) - 1;
  if (minorOf(version) < oldest)
    fail(
      `${failure}this version of kubeadm only supports deploying clusters with the control plane version >= 1.${oldest}.0. Current version: ${version}`,
    );
}

export function checkInit(init: InitConfiguration, cluster: ClusterConfiguration, kubeadm: Release): void {
  const { kubernetesVersion, controlPlaneEndpoint, networking } = cluster;
  checkSupported(kubernetesVersion, kubeadm);
  checkEndpoint(init.localAPIEndpoint);
  if (controlPlaneEndpoint !== undefined) checkHostPort(controlPlaneEndpoint);
  reject([
    ...registrationProblems(init.nodeRegistration),
    ...subnetProblems(networking),
    ...init.bootstrapTokens.flatMap(tokenProblems),
    ...keyProblems('certificateKey', init.certificateKey),
  ]);
}

export function checkJoin({
  nodeRegistration,
  controlPlane,
  discovery: { bootstrapToken, file, tlsBootstrapToken = '' },
}: JoinConfiguration): void {
  if (controlPlane !== undefined) checkEndpoint(controlPlane.localAPIEndpoint);
  const problems = [
    ...registrationProblems(nodeRegistration),
    ...keyProblems('controlPlane.certificateKey', controlPlane?.certificateKey),
  ];
  const add = (field: string, value: string, detail: string): number =>
    problems.push(wrong(`discovery${field}`, value, detail));
  if (bootstrapToken === undefined && file === undefined) add('', '', 'bootstrapToken or file must be set');
  if (bootstrapToken !== undefined) {
    const { apiServerEndpoint: server = '', token = '', caCertHashes = [], unsafeSkipCAVerification } = bootstrapToken;
    if (file !== undefined) add('', '', 'bootstrapToken and file cannot both be set');
    if (caCertHashes.length === 0 && unsafeSkipCAVerification !== true)
      add(
        '.bootstrapToken.caCertHashes',
        '',
        'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
      );
    if (!TOKEN.test(token)) add('.bootstrapToken.token', token, 'the bootstrap token is invalid');
    if (!/:\d+$/.test(server))
      add('.bootstrapToken.apiServerEndpoint', server, `address ${server}: missing port in address`);
    if (!TOKEN.test(tlsBootstrapToken)) add('.tlsBootstrapToken', tlsBootstrapToken, 'the bootstrap token is invalid');
  }
  reject(problems);
}

export function checkToken(order: TokenOrder): void {
  reject(tokenProblems(order, 0));
}

function tokenProblems({ token, usages, groups }: TokenOrder, index: number): readonly string[] {
  if (token !== '' && !TOKEN.test(token)) fail(`the bootstrap token "${token}" was not of the form ${TOKEN_FORM}`);
  const field = `bootstrapTokens.${index}`;
  const unknown = usages.filter((usage) => usage !== 'signing' && usage !== 'authentication');
  const isForNothing = groups.length > 0 && !usages.includes('authentication');
  return [
    ...(unknown.length === 0
      ? []
      : [
          wrong(
            `${field}.usages`,
            usages,
            `invalid bootstrap token usage string: ${unknown.join(',')}, valid usage options: signing,authentication`,
          ),
        ]),
    ...(isForNothing
      ? [wrong(`${field}.groups`, groups, 'token groups cannot be specified unless --usages includes "authentication"')]
      : []),
    ...groups
      .filter((group) => !TOKEN_GROUP.test(group))
      .map((group) =>
        wrong(
          `${field}.groups`,
          groups,
          `bootstrap group "${group}" is invalid (must match \\A${TOKEN_GROUP.source.slice(1, -1)}\\z)`,
        ),
      ),
  ];
}

function checkEndpoint({ advertiseAddress, bindPort }: LocalEndpoint): void {
  if (parseIp(advertiseAddress) === undefined)
    fail(`couldn't use "${advertiseAddress}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`);
  if (bindPort < 1 || bindPort > 65_535)
    reject([wrong('localAPIEndpoint.bindPort', bindPort, 'port number is not valid')]);
}

function checkHostPort(text: string): void {
  const [, host = '', port] = /^(.*?)(?::([^:]*))?$/s.exec(text) ?? [];
  if (port !== undefined && !(Number(port) >= 1 && Number(port) <= 65_535))
    fail(`hostport ${text}: port ${port} must be a valid number between 1 and 65535, inclusive`);
  if (dns1123Subdomain(host).length > 0)
    fail(`hostport ${text}: host '${host}' must be a valid IP address or a valid RFC-1123 DNS subdomain`);
}

function registrationProblems({ name }: Registration): readonly string[] {
  return dns1123Subdomain(name).map((detail) => wrong('nodeRegistration.name', name, detail));
}

function keyProblem(key: string): string | undefined {
  const invalid = /[^\da-f]/i.exec(key)?.[0];
  const code = invalid?.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  if (invalid !== undefined)
    return `certificate key decoding error: encoding/hex: invalid byte: U+${code} '${invalid}'`;
  if (key.length % 2 === 1) return 'certificate key decoding error: encoding/hex: odd length hex string';
  return key.length === 64
    ? undefined
    : `invalid certificate key size ${key.length / 2}, the key must be an AES key of size 32`;
}

function keyProblems(field: string, key: string | undefined): readonly string[] {
  const problem = key === undefined ? undefined : keyProblem(key);
  return problem === undefined ? [] : [wrong(field, key, problem)];
}

function subnetProblems({ podSubnet, serviceSubnet }: ClusterConfiguration['networking']): readonly string[] {
  return Object.entries({ serviceSubnet, podSubnet }).flatMap(([field, text]) => {
    if (text === undefined) return [];
    if (text.includes(':')) fail(`kubelab does not simulate IPv6, as in networking.${field}: ${text}`);
    const bits = parseCidr(text)?.bits;
    const problem = (detail: string): readonly string[] => [wrong(`networking.${field}`, text, detail)];
    if (bits === undefined) return problem("couldn't parse subnet");
    if (bits > 28)
      return problem(
        `subnet with ${2 ** (32 - bits)} address(es) is too small, the minimum is ${field === 'podSubnet' ? 14 : 10}`,
      );
    if (field === 'serviceSubnet')
      return bits < 12
        ? problem('specified service subnet is too large; for 32-bit addresses, the mask must be >= 12')
        : [];
    return bits > 24
      ? problem(`the size of pod subnet with mask ${bits} is smaller than the size of node subnet with mask 24`)
      : [];
  });
}
