// The files in /etc that Kubernetes writes for every container: hosts, hostname and resolv.conf.
// Models managedHostsFileContent and hostsEntriesFromHostAliases of pkg/kubelet/kubelet_pods.go.
import type { CriSandbox } from './cri.ts';

const LOCAL_NAMES = [
  '127.0.0.1\tlocalhost',
  '::1\tlocalhost ip6-localhost ip6-loopback',
  'fe00::0\tip6-localnet',
  'fe00::0\tip6-mcastprefix',
  'fe00::1\tip6-allnodes',
  'fe00::2\tip6-allrouters',
];

/** By path. Simplified: upstream mounts them, so that all containers of a pod see a change. */
export function etcFiles(sandbox: CriSandbox): ReadonlyMap<string, string> {
  const { hostname, resolvConf } = sandbox.config;
  return new Map([
    ['/etc/hosts', hostsFile(sandbox)],
    ['/etc/hostname', `${hostname}\n`],
    ['/etc/resolv.conf', resolvConf],
  ]);
}

function hostsFile({ ip, config }: CriSandbox): string {
  const { hostname, domain, hostNetwork, hostAliases = [] } = config;
  const names = domain === undefined ? hostname : `${hostname}.${domain}\t${hostname}`;
  const lines = [
    `# Kubernetes-managed hosts file${hostNetwork ? ' (host network)' : ''}.`,
    ...LOCAL_NAMES,
    `${ip}\t${names}`,
  ];
  if (hostAliases.length > 0) lines.push('', '# Entries added by HostAliases.');
  for (const alias of hostAliases) lines.push([alias.ip, ...(alias.hostnames ?? [])].join('\t'));
  return `${lines.join('\n')}\n`;
}
