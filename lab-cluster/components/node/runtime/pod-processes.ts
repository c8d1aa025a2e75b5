// The processes of pods whose containers share them. As in every pod, the first one is that of the sandbox.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { Volume } from '../../../unix/files/volume.ts';
import type { Program } from '../../../unix/program.ts';
import { ContainerSystem, createSharedMemory } from '../../../unix/system/container-system.ts';
import type { PidNamespace } from '../../../unix/system/pid-namespace.ts';
import type { CriSandbox } from './cri.ts';
import { putProgram } from './image-files.ts';
import { isolatedNetwork } from './isolated-network.ts';
import { forgetKernelSettings } from './isolation/kernel-settings.ts';

const PAUSE = '/pause';
/** The user of the image registry.k8s.io/pause. */
const PAUSE_USER = 65_535;

const pause: Program = function* (process) {
  for (;;) yield* process.pause();
};

/** By the id of the sandbox. */
function sharedProcesses(machine: Machine): Map<string, PidNamespace> {
  return slot(machine.kernel, 'sharedProcesses', () => new Map());
}

/** Undefined if each container has its own processes. */
export function podProcesses(sim: Sim, { id, ip, config }: CriSandbox): PidNamespace | undefined {
  if (config.sharesProcesses !== true) return undefined;
  const all = sharedProcesses(sim.machine);
  let processes = all.get(id);
  if (processes === undefined) {
    const volume = new Volume();
    putProgram(volume, PAUSE, PAUSE);
    const system = new ContainerSystem(sim, {
      hostname: toBytes(config.hostname),
      network: isolatedNetwork(ip),
      volume,
      programs: new Map([[PAUSE, pause]]),
      background: true,
    });
    const started = system.launch({ argv: [PAUSE], uid: PAUSE_USER, gid: PAUSE_USER });
    if (started.ok) started.value.reapsOrphans = true;
    processes = system.pids;
    all.set(id, processes);
  }
  return processes;
}

/** The files of /dev/shm by the id of the sandbox, whose containers share them. */
function sharedMemories(machine: Machine): Map<string, Volume> {
  return slot(machine.kernel, 'sharedMemories', () => new Map());
}

export function podSharedMemory(machine: Machine, { id }: CriSandbox): Volume {
  const all = sharedMemories(machine);
  const volume = all.get(id) ?? createSharedMemory();
  all.set(id, volume);
  return volume;
}

/** Forgets what the containers of an ended pod have shared. */
export function forgetPodProcesses(machine: Machine, sandboxId: string): void {
  sharedProcesses(machine).delete(sandboxId);
  sharedMemories(machine).delete(sandboxId);
  forgetKernelSettings(machine, sandboxId);
}
