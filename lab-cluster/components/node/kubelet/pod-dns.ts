// Computes a pod's /etc/resolv.conf from its dnsPolicy and dnsConfig.
// Models GetPodDNS of pkg/kubelet/network/dns/dns.go, and parseDNSOptions of containerd for the text.
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { KubeletConfiguration } from './settings.ts';

/** The resolver of the machines, which knows nothing of the cluster. */
export const MACHINE_DNS = '192.0.2.53';

interface Settings {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  /** Values by name: `ndots` is 5. */
  readonly options: ReadonlyMap<string, string | undefined>;
}

/** The last text of each kubelet for a pod with the usual settings. */
const usualTexts = new WeakMap<KubeletConfiguration, { readonly namespace: string; readonly text: string }>();

export function resolvConf(spec: PodSpec, namespace: string, kubelet: KubeletConfiguration): string {
  if (spec.dnsPolicy !== 'ClusterFirst' || spec.hostNetwork === true || spec.dnsConfig !== undefined)
    return textOf(spec, namespace, kubelet);
  let usual = usualTexts.get(kubelet);
  if (usual?.namespace !== namespace) usualTexts.set(kubelet, (usual = { namespace, text: textOf(spec, namespace, kubelet) }));
  return usual.text;
}

function textOf(spec: PodSpec, namespace: string, kubelet: KubeletConfiguration): string {
  const { servers, searches, options } = withConfig(policySettings(spec, namespace, kubelet), spec.dnsConfig);
  const lines = [
    ...(searches.length === 0 ? [] : [`search ${searches.join(' ')}`]),
    ...servers.map((server) => `nameserver ${server}`),
    ...(options.size === 0
      ? []
      : [`options ${[...options].map(([name, value]) => (value === undefined ? name : `${name}:${value}`)).join(' ')}`]),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

function policySettings(
  { dnsPolicy = 'ClusterFirst', hostNetwork }: PodSpec,
  namespace: string,
  { clusterDNS, clusterDomain }: KubeletConfiguration,
): Settings {
  if (dnsPolicy === 'None') return { servers: [], searches: [], options: new Map() };
  if (dnsPolicy === 'Default' || clusterDNS.length === 0 || (dnsPolicy === 'ClusterFirst' && hostNetwork === true))
    return { servers: [MACHINE_DNS], searches: [], options: new Map() };
  const searches = clusterDomain === '' ? [] : [`${namespace}.svc.${clusterDomain}`, `svc.${clusterDomain}`, clusterDomain];
  return { servers: clusterDNS, searches, options: new Map([['ndots', '5']]) };
}

function withConfig({ servers, searches, options }: Settings, config: PodSpec['dnsConfig']): Settings {
  if (config === undefined) return { servers, searches, options };
  return {
    servers: [...new Set([...servers, ...(config.nameservers ?? [])])],
    searches: [...new Set([...searches, ...(config.searches ?? [])])],
    options: new Map([...options, ...(config.options ?? []).map(({ name, value }) => [name ?? '', value] as const)]),
  };
}
