// What /proc and the cgroup files show of a container to processes outside it. The pause container is one, too.
import type { Machine } from '../../../../base/sim/machine.ts';
import { capabilityBits } from '../../../../unix/system/capabilities.ts';
import type { ProcessContainer } from '../../../../unix/system/isolation.ts';
import type { ContainerConfig, CriSandbox } from '../cri.ts';
import { runtimeOf } from '../products/registry.ts';
import { containerIsolation, type IsolatedContainer } from './container-isolation.ts';

type Settings = IsolatedContainer & Pick<ContainerConfig, 'hasNoNewPrivileges' | 'cpuLimit' | 'memoryLimitBytes'>;

/** Models sandboxContainerSpec of containerd, and generatePodSandboxLinuxConfig of the kubelet. */
export const PAUSE_SETTINGS: Settings = {
  cpuShares: 2,
  oomScoreAdjust: -998,
  hasNoNewPrivileges: true,
  security: { seccomp: { type: 'RuntimeDefault' }, appArmor: { type: 'Unconfined' } },
};
export const PAUSE_BYTES = 512 * 1024;

export function seenFromOutside(
  machine: Machine,
  sandbox: CriSandbox,
  id: string,
  settings: Settings,
  usedBytes: number,
): ProcessContainer {
  const isolation = containerIsolation(runtimeOf(machine), sandbox, settings, id);
  return {
    isolation: { ...isolation, visibleCgroup: isolation.cgroup },
    capabilities: capabilityBits(isolation.capabilities),
    hasNoNewPrivileges: settings.hasNoNewPrivileges === true,
    cpuLimit: settings.cpuLimit,
    memoryLimitBytes: settings.memoryLimitBytes,
    usedBytes,
  };
}
