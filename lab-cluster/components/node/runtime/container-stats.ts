// What the running containers of a machine use. A server that no client needs has no processes, and so uses no CPU
// time.
// Models containerd's internal/cri/server/container_stats_list.go.
import type { Machine } from '../../../base/sim/machine.ts';
import { systemsOf } from './container-systems.ts';
import { containerTable } from './container-table.ts';
import type { CriContainerStats } from './cri.ts';
import { serverMemoryBytes } from './server-memory.ts';
import { assumedUses } from './assumed-cpu.ts';

/** A caller that reads no CPU use needs no `nowUs`. */
export function containerStats(machine: Machine, nowUs = 0): readonly CriContainerStats[] {
  const systems = systemsOf(machine);
  return [...containerTable(machine).containers.values()]
    .filter(({ state }) => state === 'running')
    .map((container) => {
      const { id, podUid, name, startedAtUs } = container;
      const { cpu, memory } = systems.get(id) ?? {};
      const assumed = assumedUses(machine).get(id);
      return {
        containerId: id,
        podUid,
        name,
        startedAtUs,
        cpuUs: (cpu?.usedUs ?? 0) + (assumed?.usedUs ?? 0),
        lastWindowUs: (cpu?.lastWindowUs ?? 0) + (assumed?.meter.lastWindowUs(nowUs) ?? 0),
        memoryBytes: memory?.usedBytes ?? serverMemoryBytes(container),
      };
    });
}

/** The sums for all running containers. A server that no client needs has one process, which is not simulated. */
export function totalUse(machine: Machine): { readonly memoryBytes: number; readonly pids: number } {
  const systems = systemsOf(machine);
  let memoryBytes = 0;
  let pids = 0;
  for (const container of containerTable(machine).containers.values()) {
    if (container.state !== 'running') continue;
    const system = systems.size === 0 ? undefined : systems.get(container.id);
    memoryBytes += system?.memory?.usedBytes ?? serverMemoryBytes(container);
    pids += system?.pids.all.length ?? 1;
  }
  return { memoryBytes, pids };
}
