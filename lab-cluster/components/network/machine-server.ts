// Runs a server directly on a machine, for programs in pods that connect to it.
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { createBaseImage } from '../../unix/files/base-image.ts';
import { Volume } from '../../unix/files/volume.ts';
import type { Program } from '../../unix/program.ts';
import { ContainerSystem } from '../../unix/system/container-system.ts';
import { PodNetwork } from './pod-network.ts';

export interface MachineServer {
  readonly name: string;
  readonly address: string;
  readonly run: Program;
}

/** Returns when the server listens. It connects to no others. */
export function* launchServer(sim: Sim, { name, address, run }: MachineServer): Task<void> {
  const cluster = {
    machines: [],
    nowUs: 0,
    isUp: () => true,
    unchangedUs: () => Infinity,
    answers: () => ({ kind: 'noPod' }) as const,
  };
  const network = new PodNetwork({ sim, pod: name, address, cluster: () => cluster, cause: () => sim.startedBy });
  const system = new ContainerSystem(sim, {
    hostname: sim.machine.name,
    network,
    volume: new Volume({ base: createBaseImage([{ names: [name], run }]) }),
    programs: new Map([[name, run]]),
    background: true,
  });
  system.launch({ argv: [name] });
  yield* sleep(sim, 1, true);
}
