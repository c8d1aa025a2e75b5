// What containerd and the kubelet still know about pods after their machine was switched off: their records and files
// on its disk.
// Models loadContainer and loadSandbox of containerd's internal/cri/server/restart.go.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { loseVolumesInMemory } from '../pod-volumes.ts';
import { type ContainerTable, containerTable } from './container-table.ts';

const RECORDS = '/var/lib/containerd';
/** Of a container whose end containerd has not seen. */
const UNKNOWN_END = { state: 'exited', exitCode: 255, reason: 'Unknown', message: '' } as const;

/** Call this just before the machine loses its power. */
export function keepThroughReboot(machine: Machine): void {
  loseVolumesInMemory(machine);
  // If containerd has not started since the last time, the older records are still valid.
  if (!machine.disk.has(RECORDS)) machine.disk.set(RECORDS, containerTable(machine));
}

/** For the start of containerd. After a reboot, no container runs and no pod has a network. */
export function recoverContainers(machine: Machine, nowUs: Micros): void {
  const known = machine.disk.get(RECORDS) as ContainerTable | undefined;
  if (known === undefined) return;
  machine.disk.delete(RECORDS);
  const table = containerTable(machine);
  for (const [id, sandbox] of known.sandboxes) table.sandboxes.set(id, { ...sandbox, state: 'notready' });
  for (const [id, container] of known.containers)
    table.containers.set(
      id,
      container.state === 'exited' ? container : { ...container, ...UNKNOWN_END, finishedAtUs: nowUs },
    );
  for (const [id, containers] of known.bySandbox) table.bySandbox.set(id, containers);
  for (const [id, log] of known.logs) table.logs.set(id, log);
}
