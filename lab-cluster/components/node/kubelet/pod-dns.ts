// Computes a pod's /etc/resolv.conf from its dnsPolicy, its dnsConfig and the resolv.conf of its node.
// Models GetPodDNS of pkg/kubelet/network/dns/dns.go, and parseDNSOptions of containerd for the text.
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { hasHostFiles, hostFiles } from '../pod-volumes.ts';
import type { KubeletConfiguration } from './settings.ts';

/** The resolver of the machines, which knows nothing of the cluster. */
export const MACHINE_DNS = '192.0.2.53';

/** Simplified: the kubelet drops a node's further servers without the event DNSConfigForming. */
const MAX_SERVERS = 3;
const INSTALLED = `nameserver ${MACHINE_DNS}\n`;
/**
 * Simplified: if a node lacks one of these files, the kubelet uses the installed content. The second one is that of
 * systemd-resolved.
 */
const USUAL_FILES = ['/etc/resolv.conf', '/run/systemd/resolve/resolv.conf'];

/** The text of the file that the setting resolvConf names. Undefined if that file does not exist. */
export function nodeResolvConf(sim: Sim, { resolvConf: path }: KubeletConfiguration): string | undefined {
  // Simplified: the search list `.` of upstream is left out.
  if (path === '') return 'nameserver 127.0.0.1\n';
  const found = hasHostFiles(sim.machine)
    ? filesOf(hostFiles(sim.machine), { nowS: 0 }).readFile(toBytes(path))
    : undefined;
  if (found?.ok === true) return toText(found.value);
  return USUAL_FILES.includes(path) ? INSTALLED : undefined;
}

interface Settings {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  /** Values by name: `ndots` is 5. */
  readonly options: ReadonlyMap<string, string | undefined>;
}

/** The last text of each kubelet for a pod with the usual settings. */
const usualTexts = new WeakMap<KubeletConfiguration, { readonly namespace: string; readonly text: string }>();

/** `ofNode` is the text of the node's file. */
export function resolvConf(
  spec: PodSpec,
  namespace: string,
  kubelet: KubeletConfiguration,
  ofNode = INSTALLED,
): string {
  if (
    spec.dnsPolicy !== 'ClusterFirst' ||
    spec.hostNetwork === true ||
    spec.dnsConfig !== undefined ||
    ofNode !== INSTALLED
  )
    return textOf(spec, namespace, kubelet, ofNode);
  let usual = usualTexts.get(kubelet);
  if (usual?.namespace !== namespace)
    usualTexts.set(kubelet, (usual = { namespace, text: textOf(spec, namespace, kubelet, ofNode) }));
  return usual.text;
}

/** Models parseResolvConf. Only the last search line counts. */
function parse(text: string): Settings {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/));
  const valuesOf = (keyword: string): string[][] =>
    lines.filter(([first]) => first === keyword).map((words) => words.slice(1));
  const options = valuesOf('options').flatMap((values) => values.map((option) => option.split(':')));
  return {
    servers: valuesOf('nameserver')
      .flatMap((values) => values.slice(0, 1))
      .slice(0, MAX_SERVERS),
    searches: (valuesOf('search').at(-1) ?? []).filter((domain) => domain !== '.'),
    options: new Map(options.map(([name = '', value]) => [name, value])),
  };
}

function textOf(spec: PodSpec, namespace: string, kubelet: KubeletConfiguration, ofNode: string): string {
  const { servers, searches, options } = withConfig(
    policySettings(spec, namespace, kubelet, parse(ofNode)),
    spec.dnsConfig,
  );
  const lines = [
    ...(searches.length === 0 ? [] : [`search ${searches.join(' ')}`]),
    ...servers.map((server) => `nameserver ${server}`),
    ...(options.size === 0
      ? []
      : [
          `options ${[...options].map(([name, value]) => (value === undefined ? name : `${name}:${value}`)).join(' ')}`,
        ]),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

function policySettings(
  { dnsPolicy = 'ClusterFirst', hostNetwork }: PodSpec,
  namespace: string,
  { clusterDNS, clusterDomain }: KubeletConfiguration,
  node: Settings,
): Settings {
  if (dnsPolicy === 'None') return { servers: [], searches: [], options: new Map() };
  if (dnsPolicy === 'Default' || clusterDNS.length === 0 || (dnsPolicy === 'ClusterFirst' && hostNetwork === true))
    return node;
  const searches =
    clusterDomain === '' ? [] : [`${namespace}.svc.${clusterDomain}`, `svc.${clusterDomain}`, clusterDomain];
  return {
    servers: clusterDNS,
    searches: [...new Set([...searches, ...node.searches])],
    options: new Map([['ndots', '5']]),
  };
}

function withConfig({ servers, searches, options }: Settings, config: PodSpec['dnsConfig']): Settings {
  if (config === undefined) return { servers, searches, options };
  return {
    servers: [...new Set([...servers, ...(config.nameservers ?? [])])],
    searches: [...new Set([...searches, ...(config.searches ?? [])])],
    options: new Map([...options, ...(config.options ?? []).map(({ name, value }) => [name ?? '', value] as const)]),
  };
}
