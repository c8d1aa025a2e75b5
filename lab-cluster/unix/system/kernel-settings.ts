// The files of /proc/sys that `sysctl` reads and writes. Simplified: only a machine's `net.ipv4.ip_forward` has an
// effect.
import { type ComputedFolder, type ComputedNode, computedFolder } from '../files/computed-volume.ts';
import type { Bytes } from '../program.ts';

/** The values that differ from those of a new machine, by name: `vm.swappiness`. */
export interface KernelSettings {
  /** Only privileged containers may change them. */
  readonly isWritable: boolean;
  valuesOf(name: Bytes): Map<Bytes, Bytes>;
  /** The settings that only a machine and its modules have, with their usual values. */
  more?(): Defaults;
}

type Defaults = Readonly<Record<string, Bytes>>;

const DEFAULTS: Defaults = {
  'fs.aio-max-nr': '65536',
  'fs.file-max': '9223372036854775807',
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '65536',
  'fs.nr_open': '1048576',
  'kernel.core_pattern': 'core',
  'kernel.msgmax': '8192',
  'kernel.panic': '10',
  'kernel.pid_max': '4194304',
  'kernel.shm_rmid_forced': '0',
  'net.core.somaxconn': '4096',
  'net.ipv4.ip_forward': '1',
  'net.ipv4.ip_local_port_range': '32768\t60999',
  'net.ipv4.ip_local_reserved_ports': '',
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.tcp_fin_timeout': '60',
  'net.ipv4.tcp_keepalive_intvl': '75',
  'net.ipv4.tcp_keepalive_probes': '9',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv4.tcp_max_syn_backlog': '512',
  'net.ipv4.tcp_syncookies': '1',
  'net.ipv4.tcp_tw_reuse': '2',
  'net.ipv6.conf.all.disable_ipv6': '0',
  'vm.max_map_count': '65530',
  'vm.overcommit_memory': '1',
  'vm.swappiness': '60',
};

/** Undefined for an unknown name. */
export function usualSetting(name: Bytes): Bytes | undefined {
  return Object.hasOwn(DEFAULTS, name) ? DEFAULTS[name] : undefined;
}

/** `fixed`: further files, by their names with dots. */
export function settingsFolder(settings: KernelSettings, fixed: Readonly<Record<string, ComputedNode>>): ComputedNode {
  const file = (name: Bytes, usual: Bytes): ComputedNode => ({
    type: 'file',
    read: () => `${settings.valuesOf(name).get(name) ?? usual}\n`,
    write: settings.isWritable
      ? (text) => {
          const value = text.trim().replaceAll(/\s+/g, '\t');
          if (/^\d/.test(usual) && !/^-?\d+(?:\t\d+)?$/.test(value)) return 'EINVAL';
          settings.valuesOf(name).set(name, value);
          return undefined;
        }
      : 'EROFS',
  });
  const build = (): ComputedFolder => {
    const files = Object.entries({ ...DEFAULTS, ...settings.more?.() }).map(
      ([name, usual]) => [name, file(name, usual)] as const,
    );
    return folderOf([...files, ...Object.entries(fixed)], 0);
  };
  if (settings.more === undefined) return build();
  return { type: 'folder', names: (user) => build().names(user), find: (name, user) => build().find(name, user) };
}

function folderOf(files: readonly (readonly [Bytes, ComputedNode])[], depth: number): ComputedFolder {
  const entries: Record<string, ComputedNode> = {};
  for (const [name, node] of files) {
    const parts = name.split('.');
    const part = parts[depth] ?? '';
    const inside = (): typeof files => files.filter(([other]) => other.split('.')[depth] === part);
    entries[part] ??= depth === parts.length - 1 ? node : folderOf(inside(), depth + 1);
  }
  return computedFolder(entries);
}
