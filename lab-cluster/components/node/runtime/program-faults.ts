// What faults do to the program in a container. They act in the machine's kernel, so they need no container runtime.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Micros, Sim } from '../../../base/sim/sim.ts';
import { machineFactsOf } from '../node-size.ts';
import { systemsOf } from './container-systems.ts';
import { type ContainerRecord, containerTable } from './container-table.ts';
import { recordMemory, runOf } from './run-records.ts';
import { serverMemoryBytes } from './server-memory.ts';

export interface FaultSite extends Pick<Sim, 'surroundings'> {
  readonly machine: Machine;
  readonly nowUs: Micros;
}

/** Simplified: a computed program that hangs still prints its regular lines. */
export function setProgramFault(machine: Machine, id: string, fault: ContainerRecord['fault']): void {
  const { containers } = containerTable(machine);
  const container = containers.get(id);
  if (container?.state !== 'running') return;
  containers.set(id, { ...container, fault });
  const system = systemsOf(machine).get(id);
  if (system === undefined || !container.isProcess || (fault ?? container.fault) !== 'hang') return;
  for (const process of system.program) process.signal(fault === 'hang' ? 'STOP' : 'CONT', true);
}

export function killProgram(
  { machine, nowUs }: FaultSite,
  container: ContainerRecord,
  reason: 'Error' | 'OOMKilled',
): void {
  const { containers, exits } = containerTable(machine);
  systemsOf(machine).get(container.id)?.signalEntry('KILL');
  containers.set(container.id, { ...container, endsAtUs: nowUs, endsWith: { exitCode: 137, reason, message: '' } });
  exits.announce?.(container.id);
}

/** Without a limit of its own, a container can use all memory of its machine. */
export function memoryRoom(
  machine: Machine,
  container: ContainerRecord,
): { readonly usedBytes: number; readonly limitBytes: number } {
  return (
    systemsOf(machine).get(container.id)?.memory ?? {
      usedBytes: serverMemoryBytes(container),
      limitBytes: container.config.memoryLimitBytes ?? machineFactsOf(machine).memoryBytes,
    }
  );
}

/** A negative number frees memory. At the limit, the kernel kills the container. */
export function leak(site: FaultSite, container: ContainerRecord, bytes: number): void {
  const { machine, nowUs } = site;
  const { usedBytes, limitBytes } = memoryRoom(machine, container);
  recordMemory(runOf(site, container), nowUs, Math.min(limitBytes, usedBytes + bytes));
  if (usedBytes + bytes >= limitBytes) return killProgram(site, container, 'OOMKilled');
  containerTable(machine).containers.set(container.id, {
    ...container,
    leakedBytes: (container.leakedBytes ?? 0) + bytes,
  });
  const system = systemsOf(machine).get(container.id);
  if (system !== undefined) system.serverMemoryBytes += bytes;
}
