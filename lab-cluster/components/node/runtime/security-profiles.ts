// Looks for the profiles of seccomp and AppArmor that a container names, as they must be on the node.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Confinement } from '../../../unix/files/confinement.ts';
import type { ContainerRecord } from './container-table.ts';
import type { ContainerConfig } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { appArmorConfinement, loadedProfiles } from './isolation/app-armor.ts';
import { callThatPreventsStart, seccompConfinement, seccompProfileOf } from './isolation/seccomp.ts';
import type { StartFailure } from './products/product.ts';

/** Why the container cannot be created. */
export function profileProblem(daemon: Daemon, { name, security = {} }: ContainerConfig): string | undefined {
  const { product, sim } = daemon;
  const path = security.seccomp?.type === 'Localhost' ? security.seccomp.profile : '';
  const seccomp = seccompProfileOf(sim.machine, security);
  if (seccomp === 'missing') return product.seccompError(name, path);
  // Simplified: real runtimes print the error of Go's decoder.
  if (seccomp === 'invalid')
    return `decoding seccomp profile failed "${path}": it must be JSON with defaultAction, and with names and action in each item of syscalls`;
  const profile = missingAppArmorProfile(daemon, security);
  return profile === undefined ? undefined : product.appArmorError?.(profile);
}

/** Why it cannot start. Some runtimes notice an unknown profile of AppArmor only then. */
export function lateProfileProblem(daemon: Daemon, { id, config }: ContainerRecord): StartFailure | undefined {
  const { product, sim } = daemon;
  const seccomp = seccompProfileOf(sim.machine, config.security);
  const call = typeof seccomp === 'object' ? callThatPreventsStart(seccomp) : undefined;
  // Simplified: real runtimes do not name the call.
  if (call !== undefined)
    return product.startFailure(id, `the seccomp profile rejects ${call}: operation not permitted`);
  if (missingAppArmorProfile(daemon, config.security ?? {}) === undefined) return undefined;
  const why = 'apparmor failed to apply profile: write /proc/thread-self/attr/apparmor/exec: no such file or directory';
  return product.startFailure(id, `unable to apply apparmor profile: ${why}`);
}

function missingAppArmorProfile(
  { product, sim }: Daemon,
  { appArmor }: NonNullable<ContainerConfig['security']>,
): string | undefined {
  if (appArmor?.type !== 'Localhost') return undefined;
  return appArmor.profile === product.appArmorProfile || loadedProfiles(sim.machine).has(appArmor.profile)
    ? undefined
    : appArmor.profile;
}

/** What the profiles forbid. Undefined for a container without profiles of the node. */
export function confinementOf(machine: Machine, { security }: ContainerConfig): Confinement | undefined {
  const profile = seccompProfileOf(machine, security);
  const seccomp = typeof profile === 'object' ? seccompConfinement(profile) : undefined;
  if (security?.appArmor?.type !== 'Localhost') return seccomp;
  const appArmor = appArmorConfinement(machine, security.appArmor.profile);
  return (operation, path) => seccomp?.(operation, path) ?? appArmor(operation, path);
}
