// CPU time that a container is assumed to use for a load. No process uses it, but the container's statistics count it.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Micros, Sim } from '../../../base/sim/sim.ts';
import { machineFactsOf } from '../node-size.ts';
import { UsageMeter } from '../../../unix/system/usage-meter.ts';
import { type ContainerRecord, containerTable } from './container-table.ts';
import { runOf } from './run-records.ts';

interface AssumedUse {
  readonly meter: UsageMeter;
  usedUs: number;
}

/** By the id of the container. */
export function assumedUses(machine: Machine): Map<string, AssumedUse> {
  return slot(machine.kernel, 'assumedCpu', () => new Map());
}

/** Counts so many CPUs for the next `forUs`, up to the container's limit. */
export function assumeCpu(sim: Sim, machine: Machine, container: ContainerRecord, cpus: number, forUs: Micros): void {
  const use = assumedUses(machine).get(container.id) ?? beginUse(sim, machine, container);
  const usedUs = Math.min(cpus, container.config.cpuLimit ?? machineFactsOf(machine).cpus) * forUs;
  use.usedUs += usedUs;
  use.meter.add(sim.clock.nowUs, sim.clock.nowUs + forUs, usedUs);
}

function beginUse(sim: Sim, machine: Machine, container: ContainerRecord): AssumedUse {
  const uses = assumedUses(machine);
  for (const id of uses.keys()) if (!containerTable(machine).containers.has(id)) uses.delete(id);
  const use = { meter: new UsageMeter(), usedUs: 0 };
  uses.set(container.id, use);
  const run = runOf(sim, container);
  if (run !== undefined) run.assumedCpu = use.meter;
  return use;
}
