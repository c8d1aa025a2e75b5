// Decides from kube-proxy's command line and files whether it starts, and with what. Pure: the program logs the result.
// Models cmd/kube-proxy/app/options.go and pkg/proxy/apis/config/validation.
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import type { GateSwitches, Release } from '../../../api/shared/releases/release.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { parseCidr, parseIp } from '../../../base/text/ip.ts';
import type { ReadFile } from '../../client/credentials/certificate-files.ts';
import { readKubeconfig } from '../../client/credentials/kubeconfig.ts';
import { featureGatesProblem, gateNotes } from '../../client/settings/feature-gates.ts';
import { isTrue } from '../../client/settings/flag-values.ts';
import { type Exit, type Flags, readFlags } from '../../client/settings/read-flags.ts';
import { settingsIn } from '../../client/settings/table.ts';
import { decodeConfiguration, type Decoded, fieldAt, type Fields } from '../component-configuration.ts';
import type { ProxyMode, ProxySettings } from './proxy-mode.ts';
import { kubeProxyFlags, kubeProxyFormat } from './tables.ts';

export interface ProxyPlan {
  readonly type: 'start';
  readonly release: Release;
  readonly settings: ProxySettings;
  readonly namesMode: boolean;
  /** Empty texts are not set. */
  readonly hostname: string;
  readonly clusterCidr: string;
  readonly server: string;
  readonly notSimulated: readonly string[];
  /** Flags that the configuration file overrides. */
  readonly ignored: readonly string[];
  readonly warning?: string | undefined;
}

const DEFAULT_SYNC_MS = 30_000;
const MAX_PORT = 65_535;
const SCHEDULERS = ['rr', 'wrr', 'lc', 'wlc', 'lblc', 'lblcr', 'sh', 'dh', 'sed', 'nq', 'mh'];

/** Returns the error if kube-proxy ends. */
export function planProxy(argv: readonly string[], readFile: ReadFile, ofImage: Release): ProxyPlan | Exit | string {
  const flags = readFlags(settingsIn(kubeProxyFlags, ofImage), argv, ofImage);
  if (flags.type === 'exit') return flags;
  if (flags.operands.length > 0) {
    const words = flags.operands.map((word) => JSON.stringify(word)).join(' ');
    return { type: 'exit', lines: [`Error: "kube-proxy" does not take any arguments, got [${words}]`], exitCode: 1 };
  }
  const path = flags.text('config') ?? '';
  const read = path === '' ? fieldsOfFlags(flags) : readConfiguration(readFile, path, ofImage);
  if (typeof read === 'string') return `failed complete: ${read}`;
  const { fields, warning } = read;
  const switches = (fields['featureGates'] ?? {}) as GateSwitches;
  const gates = featureGatesProblem(switches, ofImage);
  if (gates !== undefined) return `failed complete: ${gates}`;
  const release = ofImage.withGates(switches);
  const problems = [...problemsOf(fields, release)];
  if (problems.length > 0) return `failed validate: ${aggregate(problems)}`;
  const kubeconfig = textAt(fields, 'clientConnection.kubeconfig');
  const credentials = kubeconfig === '' ? undefined : readKubeconfig(readFile, kubeconfig);
  if (credentials?.ok === false) return credentials.problem;
  const [mode, scheduler] = [(textAt(fields, 'mode') || 'iptables') as ProxyMode, textAt(fields, 'ipvs.scheduler')];
  const overridden = ['cluster-cidr', 'feature-gates', 'ipvs-scheduler', 'kubeconfig', 'proxy-mode'].filter(
    (name) => flags.text(name) !== undefined,
  );
  return {
    type: 'start',
    release,
    namesMode: textAt(fields, 'mode') !== '',
    settings: mode === 'ipvs' && scheduler !== '' ? { mode, scheduler } : { mode },
    hostname: (flags.text('hostname-override') || textAt(fields, 'hostnameOverride')).trim().toLowerCase(),
    clusterCidr: textAt(fields, 'clusterCIDR').replace(/,.*/, ''),
    server: credentials?.value.server ?? '',
    notSimulated: [...flags.notSimulated, ...read.notSimulated, ...gateNotes(release)],
    ignored: path === '' ? [] : overridden.map((name) => `--${name}`),
    warning,
  };
}

function readConfiguration(readFile: ReadFile, path: string, release: Release): Decoded | string {
  const text = readFile(path);
  return text === undefined
    ? `open ${path}: no such file or directory`
    : decodeConfiguration(kubeProxyFormat, text, release);
}

function fieldsOfFlags(flags: Flags): Decoded {
  const gates = (flags.list('feature-gates') ?? []).map((pair) => pair.split('='));
  const fields = {
    featureGates: Object.fromEntries(gates.map(([name = '', value = '']) => [name, isTrue(value)])),
    clientConnection: { kubeconfig: flags.text('kubeconfig') },
    clusterCIDR: flags.text('cluster-cidr'),
    ipvs: { scheduler: flags.text('ipvs-scheduler') },
    mode: flags.text('proxy-mode'),
  };
  return { fields, notSimulated: [], warning: undefined };
}

function textAt(fields: Fields, path: string): string {
  return (fieldAt(fields, path) as string | undefined) ?? '';
}

function* problemsOf(fields: Fields, release: Release): Iterable<string> {
  const invalid = (field: string, value: unknown, rule: string): string =>
    `KubeProxyConfiguration.${field}: Invalid value: ${JSON.stringify(value)}: ${rule}`;
  const [mode = '', scheduler = '', address = ''] = ['mode', 'ipvs.scheduler', 'bindAddress'].map((path) =>
    textAt(fields, path),
  );
  const bit = Number(fieldAt(fields, 'iptables.masqueradeBit') ?? 0);
  if (bit < 0 || bit > 31)
    yield invalid('KubeProxyIPTablesConfiguration.MasqueradeBit', bit, 'must be within the range [0, 31]');
  const minimum = Number(fieldAt(fields, 'conntrack.min') ?? 0);
  if (minimum < 0)
    yield invalid(
      'KubeProxyLinuxConfiguration.KubeProxyConntrackConfiguration.Min',
      minimum,
      'must be greater than or equal to 0',
    );
  const [period, pause] = ['syncPeriod', 'minSyncPeriod'].map((name) =>
    textAt(fields, `${mode || 'iptables'}.${name}`),
  ) as [string, string];
  if (Number(parseDurationMs(pause)) > (Number(parseDurationMs(period)) || DEFAULT_SYNC_MS))
    yield invalid('SyncPeriod', pause, 'must be greater than or equal to KubeProxyConfiguration.MinSyncPeriod');
  const local = textAt(fields, 'detectLocalMode');
  const modes = '"ClusterCIDR", "NodeCIDR", "BridgeInterface", "InterfaceNamePrefix", ""';
  if (!modes.includes(`"${local}"`))
    yield `KubeProxyConfiguration.DetectLocalMode: Unsupported value: "${local}": supported values: ${modes}`;
  const hasIpvs = !release.has('IpvsRemovalPlanned') || release.has('KubeProxyIPVS');
  const proxiers = ['iptables', ...(hasIpvs ? ['ipvs'] : []), 'nftables'];
  if (mode !== '' && !proxiers.includes(mode))
    yield invalid(
      'Mode.ProxyMode',
      mode,
      `must be ${proxiers.join(', ')} or blank (blank means the best-available proxy [currently iptables])`,
    );
  // Simplified: a real kube-proxy starts with an unknown scheduler, and the kernel then rejects each rule.
  if (mode === 'ipvs' && scheduler !== '' && !SCHEDULERS.includes(scheduler))
    yield invalid('IPVS.Scheduler', scheduler, `must be ${SCHEDULERS.join(', ')} or blank`);
  if (address !== '' && parseIp(address) === undefined)
    yield invalid('BindAddress', address, 'not a valid textual representation of an IP address');
  for (const name of ['HealthzBindAddress', 'MetricsBindAddress']) {
    const text = textAt(
      fields,
      name.replace(/^./, (letter) => letter.toLowerCase()),
    );
    if (text !== '' && parseIp(text) === undefined && !/:\d+$/.test(text)) yield invalid(name, text, 'must be IP:port');
    const port = /(?<=[.\]]\d*:)\d+$/.exec(text)?.[0];
    if (Number(port) > MAX_PORT) yield invalid(name, port, 'must be a valid port');
  }
  for (const [index, range] of ((fieldAt(fields, 'nodePortAddresses') ?? []) as readonly string[]).entries())
    if (range !== 'primary' && parseCidr(range) === undefined)
      yield invalid(`NodePortAddresses[${index}]`, range, 'must be a valid CIDR');
  const rule = 'must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)';
  for (const [index, range] of (textAt(fields, 'clusterCIDR').match(/[^,]+/g) ?? []).entries())
    if (parseCidr(range) === undefined) yield invalid(`DetectLocalConfiguration.ClusterCIDRs[${index}]`, range, rule);
}
