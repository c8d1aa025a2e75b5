// What root changes in the running kernel of a machine: its settings, modules and swap. A boot sets them from files.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { type KernelSettings, usualSetting } from '../../../unix/system/kernel-settings.ts';
import { type HostReader, hostReader, installedReader } from '../host-reader.ts';
import type { InstalledFiles } from '../installed-files.ts';
import { hasHostFiles } from '../pod-volumes.ts';
import { readConfigurationFolders, type UnitSource } from '../systemd/unit-file.ts';
import { loadModule, MODULE_SETTINGS } from './modules.ts';
import { swapAreaOf, swapsOfFstab } from './swap.ts';

export interface Linux {
  /** Those that differ from the usual values, by name: `vm.swappiness`. */
  readonly settings: Map<Bytes, Bytes>;
  /** In the order of their loading. */
  readonly modules: Set<string>;
  /** The size in bytes of each swap file in use, by its path. */
  readonly swaps: Map<Bytes, number>;
}

export const IP_FORWARD = 'net.ipv4.ip_forward';

/** What an administrator writes before kubeadm runs. */
export const kernelPreparation: InstalledFiles = {
  '/etc/modules-load.d/k8s.conf': { content: 'overlay\nbr_netfilter\n' },
  '/etc/sysctl.d/k8s.conf': {
    content: `net.bridge.bridge-nf-call-iptables = 1\nnet.bridge.bridge-nf-call-ip6tables = 1\n${IP_FORWARD} = 1\n`,
  },
};

const SLOT = 'linux';

/** Settings that guides for nodes name, besides those that containers see. */
const OF_MACHINE: Readonly<Record<string, Bytes>> = {
  'kernel.dmesg_restrict': '1',
  'kernel.keys.root_maxbytes': '25000000',
  'kernel.keys.root_maxkeys': '1000000',
  'kernel.panic_on_oops': '1',
  'net.core.netdev_max_backlog': '1000',
  'net.core.rmem_max': '212992',
  'net.core.wmem_max': '212992',
  'net.ipv4.conf.all.accept_redirects': '0',
  'net.ipv4.conf.all.rp_filter': '0',
  'net.ipv4.conf.default.rp_filter': '0',
  'net.ipv4.ip_nonlocal_bind': '0',
  'net.ipv6.conf.all.forwarding': '0',
  'net.ipv6.conf.default.disable_ipv6': '0',
  'net.ipv6.conf.default.forwarding': '0',
  'vm.panic_on_oom': '0',
};

export function linuxOf(machine: Machine): Linux {
  return slot(machine.kernel, SLOT, () => bootedFrom(installedReader(machine)));
}

/** A machine whose files are as installed needs no work yet. */
export function bootLinux(machine: Machine): void {
  if (hasHostFiles(machine)) machine.kernel.set(SLOT, bootedFrom(hostReader(machine)));
}

/** The value of a setting, as `sysctl -n` prints it. Undefined if the kernel lacks it. */
export function readSetting(machine: Machine, name: Bytes): Bytes | undefined {
  const linux = linuxOf(machine);
  return linux.settings.get(name) ?? moreSettings(linux)[name] ?? usualSetting(name);
}

export function forwardsPackets(machine: Machine): boolean {
  return readSetting(machine, IP_FORWARD) !== '0';
}

/** /proc/sys of the machine itself. */
export function machineSettings(machine: Machine): KernelSettings {
  return { isWritable: true, valuesOf: () => linuxOf(machine).settings, more: () => moreSettings(linuxOf(machine)) };
}

/** The files that `sysctl --system` and a boot apply, in their order. */
function settingFiles(files: HostReader): readonly UnitSource[] {
  const last = files.read('/etc/sysctl.conf');
  const folders = ['/etc/sysctl.d', '/run/sysctl.d', '/usr/local/lib/sysctl.d', '/usr/lib/sysctl.d'];
  return [
    ...readConfigurationFolders(files, folders),
    ...(last.ok ? [{ path: '/etc/sysctl.conf', text: toText(last.value) }] : []),
  ];
}

/** As systemd-sysctl does. It skips unknown names. */
export function applySettingFiles(linux: Linux, files: HostReader): void {
  for (const { text } of settingFiles(files))
    for (const [, written = '', value = ''] of toBytes(text).matchAll(/^[ \t]*-?([\w./-]+)[ \t]*=(.*)$/gm)) {
      const name = written.replaceAll('/', '.');
      const usual = moreSettings(linux)[name] ?? usualSetting(name);
      if (usual !== undefined && (!/^\d/.test(usual) || /^\s*-?\d+(?:\s+\d+)?\s*$/.test(value)))
        linux.settings.set(name, value.trim().replaceAll(/\s+/g, '\t'));
    }
}

/** As systemd-modules-load does. Returns the names that are no modules. */
export function applyModuleFiles(linux: Linux, files: HostReader): readonly string[] {
  const old = files.read('/etc/modules');
  const texts = readConfigurationFolders(files, ['/etc/modules-load.d', '/usr/lib/modules-load.d']).map(
    ({ text }) => text,
  );
  const names = [...texts, old.ok ? old.value : ''].flatMap((text) => text.match(/(?<=^[ \t]*)[\w-]+/gm) ?? []);
  return names.filter((name) => !loadModule(linux.modules, name));
}

function moreSettings({ modules }: Linux): Readonly<Record<string, Bytes>> {
  return Object.assign(Object.create(null), OF_MACHINE, ...[...modules].map((name) => MODULE_SETTINGS.get(name)));
}

function bootedFrom(files: HostReader): Linux {
  const linux: Linux = { settings: new Map([[IP_FORWARD, '0']]), modules: new Set(), swaps: new Map() };
  for (const name of ['ext4', 'virtio_net', 'nf_tables', 'nf_nat', 'overlay']) loadModule(linux.modules, name);
  applyModuleFiles(linux, files);
  applySettingFiles(linux, files);
  for (const path of swapsOfFstab(files)) {
    const content = files.read(path);
    const bytes = content.ok ? swapAreaOf(content.value) : undefined;
    if (bytes !== undefined) linux.swaps.set(path, bytes);
  }
  return linux;
}
