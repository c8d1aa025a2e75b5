// Reads the flags and files of kube-apiserver, in the order in which it finds their mistakes. Models
// cmd/kube-apiserver/app.
import { specialIp } from '../../../api/shared/addresses/ip.ts';
import { parseCidr, printCidr } from '../../../base/text/ip.ts';
import { type PortRange, USUAL_SETTINGS } from '../../apiserver/server-settings.ts';
import type { ApiServerStart, StartPlace } from '../running/start-types.ts';
import { checkCommonFlags, listen, portProblem } from '../serving.ts';
import {
  attempt,
  begin,
  commandFailed,
  fail,
  failWithAll,
  fatal,
  fileOf,
  halfPair,
  keyPairOf,
  notSimulatedOf,
  privateKeyProblem,
  type Start,
  usageError,
} from '../start.ts';
import { admissionProblems, readAdmission } from './admission.ts';
import { auditProblems, readAudit } from './audit-log.ts';
import { accessProblems, bundleOf, readAccess } from './authentication.ts';
import { readEncryption } from './encryption-file.ts';
import { apiServerFlags } from './flags.ts';

export function readApiServer(place: StartPlace): ApiServerStart {
  const start = begin(apiServerFlags, place);
  const { flags, container } = start;
  const nodePorts = nodePortsOf(start);
  checkCommonFlags(start);
  const serviceRange = serviceRangeOf(start);
  validate(start, nodePorts);
  const socket = listen(start, 6443);
  if (!flags.text('tls-cert-file') !== !flags.text('tls-private-key-file')) fail('missing filename for serving cert');
  const certificate = keyPairOf(start, 'tls-cert-file', 'tls-private-key-file');
  const encryption = readEncryption(start);
  const clientAuthorities = bundleOf(start, 'client-ca-file', 'client-ca-bundle');
  bundleOf(start, 'requestheader-client-ca-file', 'request-header');
  const access = readAccess(start, clientAuthorities);
  const settings = {
    ...USUAL_SETTINGS,
    ...access,
    audit: readAudit(start),
    ...readAdmission(start),
    encryption,
    serviceRange,
    nodePorts,
  };
  const [forEtcd, ofLeases] = [
    'Error creating leases: error creating storage factory: ',
    fatal(start, 'instance.go:232'),
  ];
  if (!flags.text('etcd-certfile') !== !flags.text('etcd-keyfile'))
    fail(forEtcd + halfPair(flags.text('etcd-certfile'), flags.text('etcd-keyfile')), ofLeases);
  const etcdKeys = {
    certificate: keyPairOf(start, 'etcd-certfile', 'etcd-keyfile', forEtcd, ofLeases),
    authorities: fileOf(start, 'etcd-cafile', (problem) => forEtcd + problem, ofLeases),
  };
  keyPairOf(start, 'kubelet-client-certificate', 'kubelet-client-key', 'problem initializing API group "": ');
  fileOf(start, 'kubelet-certificate-authority', (problem) => `problem initializing API group "": ${problem}`);
  keyPairOf(start, 'proxy-client-cert-file', 'proxy-client-key-file');
  if (flags.bool('allow-privileged') === undefined) start.notes.push('the absence of --allow-privileged');
  if (encryption.length > 0)
    container.print('kubelab: encrypted values have the real prefix, but the bytes after it are not the real cipher');
  const mayProbe = access.authorizationModes.includes('RBAC') ? {} : { paths: [] };
  const reloadEncryption = (): ReturnType<typeof readEncryption> | undefined => {
    const read = attempt(() => readEncryption(start), commandFailed(start));
    return 'exitCode' in read ? undefined : read;
  };
  return {
    settings: { ...settings, argv: container.argv },
    certificate,
    clientAuthorities,
    etcdServers: flags.list('etcd-servers') ?? [],
    etcdKeys,
    reloadEncryption: flags.bool('encryption-provider-config-automatic-reload') === true ? reloadEncryption : undefined,
    // The kubelet's probes are anonymous.
    sockets: [{ ...socket, ...(access.allowsAnonymous ? mayProbe : { paths: [], otherStatus: 401 }) }],
    notSimulated: notSimulatedOf(start),
  };
}

function validate(start: Start, { first, last }: PortRange): void {
  const { flags } = start;
  const forTokens = 'failed to parse service-account-issuer-key-file: ';
  const signer = fileOf(start, 'service-account-signing-key-file', (problem) => forTokens + problem);
  const keyProblem = privateKeyProblem(signer, flags.text('service-account-signing-key-file') ?? '');
  if (keyProblem !== undefined) fail(forTokens + keyProblem);
  const ownPort = flags.number('kubernetes-service-node-port') ?? 0;
  failWithAll([
    (flags.list('etcd-servers') ?? []).length === 0 && '--etcd-servers must be specified',
    flags.bool('encryption-provider-config-automatic-reload') === true &&
      !flags.text('encryption-provider-config') &&
      '--encryption-provider-config-automatic-reload must be set with --encryption-provider-config',
    !['', 'etcd3'].includes(flags.text('storage-backend') ?? '') &&
      "--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'",
    ...['max-requests-inflight', 'max-mutating-requests-inflight', 'min-request-timeout'].map(
      (flag) => (flags.number(flag) ?? 0) < 0 && `--${flag} can not be negative value`,
    ),
    portProblem(start),
    ...(flags.list('runtime-config') ?? []).map(
      (entry) => !/^(?:v1|[^=]*\/[^=]*)(?:=|$)/.test(entry) && `runtime-config invalid key ${entry.replace(/=.*/, '')}`,
    ),
    ...addressProblems(start),
    ...accessProblems(start),
    ...auditProblems(start),
    ...admissionProblems(start),
    ownPort > 0 &&
      (ownPort < first || ownPort > last) &&
      `kubernetes service node port range ${first}-${last} doesn't contain ${ownPort}`,
  ]);
}

/**
 * The address must fit into the Endpoints of the Service `kubernetes`. Simplified: the changelog does not give the
 * message.
 */
function addressProblems({ flags, release }: Start): readonly string[] {
  const address = flags.text('advertise-address') ?? '';
  // The server replaces an unspecified address with that of its machine.
  const isStored = !['', '0.0.0.0', '::'].includes(address) && flags.text('endpoint-reconciler-type') !== 'none';
  return isStored && release.has('AdvertiseAddressValidated')
    ? specialIp(address).map((rule) => `--advertise-address ${rule}`)
    : [];
}

function serviceRangeOf({ flags, notes }: Start): string {
  const texts = (flags.text('service-cluster-ip-range') || '10.0.0.0/24').split(',');
  const ranges = texts.map(
    (text, index) => parseCidr(text) ?? fail(`service-cluster-ip-range[${index}] is not a valid cidr`),
  );
  if (ranges.some(({ ip }) => ip.family !== 4)) notes.push('IPv6 in --service-cluster-ip-range');
  const range = ranges.find(({ ip }) => ip.family === 4);
  if (range !== undefined && range.bits > 29)
    fail(
      'error determining service IP ranges for primary service cidr: the service cluster IP range must be at least 8 IP addresses',
    );
  return range === undefined ? USUAL_SETTINGS.serviceRange : printCidr(range);
}

/** Models apimachinery's PortRange: `N`, `FIRST-LAST` or `FIRST+COUNT`. */
function nodePortsOf({ flags }: Start): PortRange {
  const text = flags.text('service-node-port-range')?.trim() ?? '';
  if (text === '') return USUAL_SETTINGS.nodePorts;
  const refuse = (why: string): never =>
    fail(`invalid argument ${JSON.stringify(text)} for "--service-node-port-range" flag: ${why}`, usageError);
  const number = (part: string): number =>
    /^\d+$/.test(part) ? Number(part) : refuse(`strconv.Atoi: parsing ${JSON.stringify(part)}: invalid syntax`);
  const [, low = '', sign, high = low] = /^([^+-]*)(?:([+-])(.*))?$/s.exec(text) ?? [];
  const first = number(low);
  const last = number(high) + (sign === '+' ? first : 0);
  if (last > 65_535) refuse(`the port range cannot be greater than 65535: ${text}`);
  return last < first ? refuse(`end port cannot be less than start port: ${text}`) : { first, last };
}
