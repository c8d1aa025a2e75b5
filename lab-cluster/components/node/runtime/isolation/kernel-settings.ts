// Says which settings of the kernel a container shares with its pod, and which with the whole node.
import { type Machine, slot } from '../../../../base/sim/machine.ts';
import { createRng } from '../../../../base/sim/rng.ts';
import type { Now } from '../../../../base/sim/sim.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { computedFolder, ComputedVolume } from '../../../../unix/files/computed-volume.ts';
import { DEFAULT_MACHINE } from '../../../../unix/system/machine.ts';
import type { MountRequest } from '../../../../unix/system/mount-table.ts';
import type { Bytes } from '../../../../unix/program.ts';
import type { KernelSettings } from '../../../../unix/system/kernel-settings.ts';
import { sysFolder } from '../../../../unix/system/proc.ts';
import type { ContainerConfig, CriSandbox } from '../cri.ts';
import { linuxOf, machineSettings } from '../../kernel/linux.ts';

/** By the id of the sandbox. */
function changedSettings(machine: Machine): Map<string, Map<Bytes, Bytes>> {
  return slot(machine.kernel, 'kernelSettings', () => new Map());
}

export function kernelSettingsOf(
  machine: Machine,
  { id, config }: CriSandbox,
  { security }: ContainerConfig,
): KernelSettings {
  const all = changedSettings(machine);
  const belongsToPod = (name: Bytes): boolean =>
    name.startsWith('net.') ? !config.hostNetwork : /^kernel\.(?:msg|shm)/.test(name) && config.hostIpc !== true;
  return {
    isWritable: security?.isPrivileged === true,
    valuesOf(name) {
      if (!belongsToPod(name)) return linuxOf(machine).settings;
      const values = all.get(id) ?? new Map(Object.entries(config.sysctls ?? {}));
      all.set(id, values);
      return values;
    },
  };
}

/**
 * /proc/sys below a mount of the node's root. As in Linux, it shows the network and the hostname of the process that
 * reads it.
 */
export function nodeSettingsMount(
  sim: { readonly machine: Machine; readonly clock: Now },
  sandbox: CriSandbox,
  config: ContainerConfig,
  root: Bytes,
): MountRequest {
  const volume = new ComputedVolume({ nowS: sim.clock.calendar.dateUs(sim.clock.nowUs) / 1e6 }, () => {
    const kernelSettings = { ...machineSettings(sim.machine), ...kernelSettingsOf(sim.machine, sandbox, config) };
    const hostname = toBytes(sandbox.config.hostname);
    const rng = createRng(sim.clock.nowUs % 2 ** 31, sandbox.id);
    return computedFolder({ sys: sysFolder({ machine: DEFAULT_MACHINE, hostname, rng, kernelSettings }) });
  });
  return { path: `${root}/proc/sys`, volume, subPath: 'sys', source: 'proc', type: 'proc' };
}

export function forgetKernelSettings(machine: Machine, sandboxId: string): void {
  changedSettings(machine).delete(sandboxId);
}
