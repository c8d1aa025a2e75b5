// Installs CoreDNS and kube-proxy with the addresses and the version of a cluster. Models
// cmd/kubeadm/app/phases/addons.
import type { Release } from '../../../api/shared/releases/release.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { masked, parseCidr, printIp } from '../../../base/text/ip.ts';
import { coredns } from '../../addons/coredns.ts';
import { kubeProxy } from '../../addons/kube-proxy.ts';
import { type Fields, overlaid } from '../configuration/documents.ts';
import type { ClusterConfiguration } from '../installed/cluster-configuration.ts';
import type { Objects } from '../installed/cluster-objects.ts';
import { imageOf } from '../installed/control-plane-pods.ts';
import type { Call } from '../subcommand.ts';

/** The tenth address of the range for Services. */
export function dnsAddress({ networking }: ClusterConfiguration): string {
  const range = parseCidr(networking.serviceSubnet);
  const first = range && masked(range);
  return first === undefined ? '' : printIp({ ...first, bytes: first.bytes.with(-1, (first.bytes.at(-1) ?? 0) + 10) });
}

export function dnsObjects(cluster: ClusterConfiguration, kubeadm: Release): Objects {
  return withTexts(coredns(kubeadm).objects, (text) =>
    text.replaceAll('10.96.0.10', dnsAddress(cluster)).replaceAll('cluster.local', () => cluster.networking.dnsDomain),
  );
}

/** `server`: its URL. `settings`: the user's KubeProxyConfiguration. */
export function proxyObjects(
  cluster: ClusterConfiguration,
  kubeadm: Release,
  server: string,
  settings: Fields | undefined,
): Objects {
  return withTexts(kubeProxy(kubeadm, 'SERVER').objects, (text) => {
    if (text.startsWith('registry.k8s.io/kube-proxy:')) return imageOf('kube-proxy', cluster, kubeadm);
    const read = text.includes('kind: KubeProxyConfiguration') ? readYaml(text) : undefined;
    if (read?.ok !== true) return text.replace('https://SERVER:6443', () => server);
    return yamlText(overlaid({ ...(read.value as Fields), clusterCIDR: cluster.networking.podSubnet ?? '' }, settings));
  });
}

export function* warnAboutMode(call: Call, settings: Fields | undefined): Task<void> {
  if (settings?.['mode'] !== 'ipvs' || !call.release.has('IpvsRemovalPlanned')) return;
  yield* call.logWarning(
    'kubeproxy.go:140',
    'The "KubeProxyConfiguration" field "mode" is set to "ipvs" which has been deprecated since version v1.35. For newer Linux kernel versions, we recommend using the "nftables" mode, which has been GA since v1.33. For older Linux kernel versions, you can use the "iptables" mode which is still the default one.',
  );
}

function withTexts(objects: Objects, change: (text: string) => string): Objects {
  return JSON.parse(JSON.stringify(objects), (_, value: unknown) =>
    typeof value === 'string' ? change(value) : value,
  ) as Objects;
}
