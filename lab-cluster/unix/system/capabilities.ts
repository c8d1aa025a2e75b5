// The capabilities of Linux that the processes of a container have, as /proc/PID/status shows them.
// Simplified: only those for files limit what root may do.

import type { RootPowers } from '../files/rights.ts';

/** In the order of their numbers in linux/capability.h. */
const NAMES = `
CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST NET_ADMIN
NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME
SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON
BPF CHECKPOINT_RESTORE`
  .trim()
  .split(/\s+/);
/** Those that containerd and Docker give every container. */
export const USUAL_CAPABILITIES: readonly string[] = [
  ...[
    'CHOWN',
    'DAC_OVERRIDE',
    'FSETID',
    'FOWNER',
    'MKNOD',
    'NET_RAW',
    'SETGID',
    'SETUID',
    'SETFCAP',
    'SETPCAP',
    'NET_BIND_SERVICE',
  ],
  ...['SYS_CHROOT', 'KILL', 'AUDIT_WRITE'],
];

export interface CapabilityChanges {
  /** Names as in a pod's manifest, or `ALL`. */
  readonly add?: readonly string[];
  readonly drop?: readonly string[];
}

export function rootPowers(changes?: CapabilityChanges): RootPowers {
  const set = capabilitySet(changes);
  const has = (name: string): boolean => hasCapability(set, name);
  return { givesFilesAway: has('CHOWN'), ignoresModes: has('DAC_OVERRIDE'), actsAsOwner: has('FOWNER') };
}

/** `set`: in hexadecimal digits. */
export function hasCapability(set: string, name: string): boolean {
  return ((BigInt(`0x${set}`) >> BigInt(NAMES.indexOf(name))) & 1n) === 1n;
}

/**
 * The capabilities after the changes, without `CAP_`, in the order of their numbers. `ALL` counts first, then the
 * single names.
 */
export function capabilityNames(
  { add = [], drop = [] }: CapabilityChanges = {},
  usual = USUAL_CAPABILITIES,
): readonly string[] {
  const first = drop.includes('ALL') ? [] : add.includes('ALL') ? NAMES : usual;
  const plain = (names: readonly string[]): readonly string[] => names.map((name) => name.replace(/^CAP_/, ''));
  const added = new Set([...first, ...plain(add)]);
  const dropped = new Set(plain(drop));
  return NAMES.filter((name) => added.has(name) && !dropped.has(name));
}

/** Sixteen hexadecimal digits, with a bit for each capability. */
export function capabilitySet(changes?: CapabilityChanges): string {
  return capabilityBits(capabilityNames(changes));
}

export function capabilityBits(names: readonly string[]): string {
  const bits = names.reduce((sum, name) => sum | (1n << BigInt(NAMES.indexOf(name))), 0n);
  return bits.toString(16).padStart(16, '0');
}
