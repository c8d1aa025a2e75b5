// The modules that the kernel of a machine can load. Simplified: a module only adds its settings to /proc/sys.
import type { Bytes } from '../../../unix/open-file.ts';

interface KernelModule {
  readonly sizeBytes: number;
  readonly needs: readonly string[];
}

const module = (pages: number, ...needs: string[]): KernelModule => ({ sizeBytes: pages * 4096, needs });

export const MODULES: ReadonlyMap<string, KernelModule> = new Map(
  Object.entries({
    br_netfilter: module(8, 'bridge'),
    bridge: module(76, 'stp'),
    dccp: module(28),
    dm_crypt: module(15),
    dummy: module(4),
    ext4: module(240),
    ip_set: module(14),
    ip_tables: module(9, 'x_tables'),
    ip_vs: module(47, 'nf_conntrack'),
    ip_vs_rr: module(4, 'ip_vs'),
    ip_vs_sh: module(4, 'ip_vs'),
    ip_vs_wrr: module(4, 'ip_vs'),
    ipip: module(5),
    iptable_filter: module(4, 'ip_tables'),
    iptable_nat: module(4, 'ip_tables', 'nf_nat'),
    iscsi_tcp: module(6),
    nf_conntrack: module(46),
    nf_nat: module(14, 'nf_conntrack'),
    nf_tables: module(74),
    nfs: module(126),
    overlay: module(40),
    rbd: module(31),
    sctp: module(107),
    stp: module(4),
    tun: module(15),
    veth: module(9),
    virtio_net: module(18),
    vxlan: module(26),
    wireguard: module(23),
    x_tables: module(15),
    xt_conntrack: module(4, 'nf_conntrack', 'x_tables'),
  }),
);

/** The settings that exist while a module is loaded, with their first values. */
export const MODULE_SETTINGS: ReadonlyMap<string, Readonly<Record<string, Bytes>>> = new Map([
  [
    'br_netfilter',
    Object.fromEntries(
      ['arptables', 'ip6tables', 'iptables'].map((name) => [`net.bridge.bridge-nf-call-${name}`, '1']),
    ),
  ],
  ['nf_conntrack', { 'net.netfilter.nf_conntrack_max': '131072' }],
]);

/** Loads a module after those that it needs. Returns false if there is no such module. */
export function loadModule(loaded: Set<string>, written: string): boolean {
  const name = written.replaceAll('-', '_');
  const found = MODULES.get(name);
  if (found === undefined) return false;
  for (const needed of found.needs) loadModule(loaded, needed);
  loaded.add(name);
  return true;
}

/** /proc/modules */
export function moduleTable(loaded: ReadonlySet<string>): Bytes {
  return [...loaded]
    .reverse()
    .map((name) => `${name} ${MODULES.get(name)?.sizeBytes} 0 - Live 0x0000000000000000\n`)
    .join('');
}
