// The folders and files that every machine has from its operating system.
import type { Machine } from '../../base/sim/machine.ts';
import type { Bytes } from '../../unix/open-file.ts';
import type { InstalledFiles } from './installed-types.ts';
import { machineIdentity } from './kubelet/machine-identity.ts';

/**
 * What a Linux machine with a kubelet has, and node agents mount. Each folder stands after its parent. Simplified: most
 * are empty.
 */
const SYSTEM_FOLDERS: readonly string[] = [
  ...['/boot', '/dev/net', '/dev/shm', '/etc/cni', '/etc/cni/net.d', '/etc/ssl', '/etc/ssl/certs', '/etc/systemd'],
  ...[
    '/opt/cni',
    '/opt/cni/bin',
    '/proc/sys',
    '/proc/sys/kernel',
    '/proc/sys/net',
    '/run/lock',
    '/run/systemd',
    '/run/udev',
  ],
  ...['/sys/class', '/sys/devices', '/sys/fs', '/sys/fs/bpf', '/sys/fs/cgroup', '/sys/module'],
  ...['/sys/kernel', '/sys/kernel/debug', '/sys/kernel/security', '/sys/kernel/tracing'],
  ...['/usr/lib', '/usr/local', '/usr/local/bin', '/usr/share', '/usr/src', '/var/tmp'],
  ...['/var/lib/kubelet/device-plugins', '/var/lib/kubelet/pod-resources'],
];

const FOLDERS: InstalledFiles = Object.fromEntries(
  [
    ...['/home', '/lib/modules', '/mnt', '/srv', '/var/run', '/var/log/containers', '/var/log/pods'],
    ...[
      '/etc/apparmor.d',
      '/etc/default',
      '/etc/kubernetes/manifests',
      '/etc/modules-load.d',
      '/etc/sysctl.d',
      '/etc/systemd/system',
    ],
    ...['/var/lib/kubelet/plugins', '/var/lib/kubelet/plugins_registry', '/var/lib/kubelet/pods'],
    ...SYSTEM_FOLDERS,
  ].map((path) => [path, { isFolder: true }]),
);

/** As the node's status names it. */
const RELEASE =
  'PRETTY_NAME="Learning Lab Linux"\nNAME="Learning Lab Linux"\nVERSION_ID="12"\nVERSION="12 (bookworm)"\nVERSION_CODENAME=bookworm\nID=debian\n';

export function systemFiles(machine: Machine): readonly InstalledFiles[] {
  const own: InstalledFiles = {
    '/etc/hosts': { content: () => hostsOfMachine(machine) },
    '/etc/hostname': { content: `${machine.name}\n` },
    '/etc/machine-id': { content: () => `${machineIdentity(machine).machineId}\n` },
  };
  return [FOLDERS, SPECIAL_FOLDERS, own, COMMON_FILES];
}

const SPECIAL_FOLDERS: InstalledFiles = {
  '/tmp': { isFolder: true, mode: 0o1777 },
  '/lib/systemd': { link: '/usr/lib/systemd' },
};

const COMMON_FILES: InstalledFiles = {
  '/etc/localtime': { content: 'TZif2\nUTC0\n' },
  '/etc/os-release': { content: RELEASE },
  '/etc/fstab': {
    content: '# <file system> <mount point> <type> <options> <dump> <pass>\n/dev/vda1 / ext4 defaults 0 1\n',
  },
  '/etc/sysctl.conf': { content: '# Settings of the kernel. See also /etc/sysctl.d/.\n#net.ipv4.ip_forward=1\n' },
  '/var/log/syslog': { content: '' },
  // kube-proxy and iptables lock it.
  '/run/xtables.lock': { content: '' },
};

export function hostsOfMachine({ name, address }: Machine): Bytes {
  return `127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n${address}\t${name}\n`;
}
