// Reads profiles of seccomp from the files of a node, and says which system calls they reject.
// Simplified: a profile has an effect on the start of a container and on calls that change files. Nothing is written to
// the audit log.
import type { Machine } from '../../../../base/sim/machine.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import type { Confinement } from '../../../../unix/files/confinement.ts';
import { filesOf } from '../../../../unix/files/volume-files.ts';
import { hasHostFiles, hostFiles } from '../../pod-volumes.ts';
import type { ContainerSecurity } from '../cri.ts';

export interface SeccompProfile {
  readonly defaultAction: string;
  readonly syscalls: readonly { readonly names: readonly string[]; readonly action: string }[];
}

/** No program starts without them. */
const NEEDED_CALLS = ['execve', 'mmap', 'write'];

/** Undefined if the container needs no file. */
export function seccompProfileOf(
  machine: Machine,
  security: ContainerSecurity = {},
): SeccompProfile | 'missing' | 'invalid' | undefined {
  const { seccomp, isPrivileged = false } = security;
  if (seccomp?.type !== 'Localhost' || isPrivileged) return undefined;
  const file = hasHostFiles(machine)
    ? filesOf(hostFiles(machine), { nowS: 0 }).readFile(toBytes(seccomp.profile))
    : undefined;
  return file?.ok === true ? (parseProfile(toText(file.value)) ?? 'invalid') : 'missing';
}

function parseProfile(text: string): SeccompProfile | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  const { defaultAction, syscalls = [] } = (value ?? {}) as {
    readonly defaultAction?: unknown;
    readonly syscalls?: unknown;
  };
  const isRule = (rule: { readonly names?: unknown; readonly action?: unknown } | null): boolean =>
    Array.isArray(rule?.names) && typeof rule.action === 'string';
  return typeof defaultAction === 'string' && Array.isArray(syscalls) && syscalls.every(isRule)
    ? { defaultAction, syscalls }
    : undefined;
}

function rejects({ defaultAction, syscalls }: SeccompProfile, call: string): boolean {
  const action = syscalls.find(({ names }) => names.includes(call))?.action ?? defaultAction;
  return action !== 'SCMP_ACT_ALLOW' && action !== 'SCMP_ACT_LOG';
}

/** The first system call that keeps every program from starting. */
export function callThatPreventsStart(profile: SeccompProfile): string | undefined {
  return NEEDED_CALLS.find((call) => rejects(profile, call));
}

/** Programs use `chmod` or `fchmodat`, for example. A profile must reject both, or name one of them. */
export function seccompConfinement(profile: SeccompProfile): Confinement {
  return (operation) => {
    if (operation === 'read' || operation === 'write') return undefined;
    const calls = [operation, `${operation.startsWith('ch') ? 'f' : ''}${operation}at`];
    const isNamed = (call: string): boolean => profile.syscalls.some(({ names }) => names.includes(call));
    return calls.every((call) => rejects(profile, call)) ||
      calls.some((call) => isNamed(call) && rejects(profile, call))
      ? 'EPERM'
      : undefined;
  };
}
