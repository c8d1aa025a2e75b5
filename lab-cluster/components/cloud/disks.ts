// The disks of the simulated cloud provider. They outlive the machines that use them, and hold whatever these write.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { CloudAnswer, DiskFacts, DiskRequest } from './cloud-api.ts';
import type { Fleet } from './fleet.ts';

/** The slot on the provider's disk that holds the disks, and the slot of a machine that has those attached to it. */
const DISKS = 'disks';
const ATTACHED = 'attached-disks';

/** How long the provider takes, in ms. */
const DURATION: Readonly<Record<DiskRequest['do'], number>> = {
  'create-disk': 1500,
  'delete-disk': 500,
  'resize-disk': 1000,
  'attach-disk': 1000,
  'detach-disk': 700,
};

export interface CloudDisk {
  readonly name: string;
  /** Where it is: a zone, or a region if each zone has a copy. */
  readonly zone: string;
  sizeBytes: number;
  /** What machines have written, like `Machine.disk`. */
  readonly contents: Map<string, unknown>;
}

export function disksOf(cloud: Machine): Map<string, CloudDisk> {
  return slot(cloud.disk, DISKS, () => new Map());
}

/** The disks that the provider has attached to a machine, by name. They are still there after a reboot. */
export function attachedDisks(machine: Machine): Map<string, CloudDisk> {
  return slot(machine.disk, ATTACHED, () => new Map());
}

/** Every change can be repeated, because its client may not get the answer. */
export function* changeDisk(sim: Sim, { machines, copyFiles }: Fleet, request: DiskRequest): Task<CloudAnswer> {
  const disks = disksOf(sim.machine);
  const { name } = request;
  if (request.do === 'create-disk' && disks.has(name)) return { ok: true, disk: factsOf(disks.get(name), machines) };
  yield* sleep(sim, DURATION[request.do]);
  const disk = disks.get(name);
  const users = machines.filter((machine) => attachedDisks(machine).has(name));
  switch (request.do) {
    case 'create-disk': {
      const made = disk ?? { name, zone: request.zone, sizeBytes: request.sizeBytes, contents: new Map() };
      if (disk === undefined && request.source !== undefined) {
        const source = disks.get(request.source);
        if (source === undefined) return { ok: false, message: `there is no disk ${request.source}` };
        copyFiles(source.contents, made.contents, made.sizeBytes);
      }
      disks.set(name, made);
      return { ok: true, disk: factsOf(made, machines) };
    }
    case 'delete-disk':
      if (users.length > 0)
        return { ok: false, message: `disk ${name} is attached to ${users.map((machine) => machine.name).join(', ')}` };
      disks.delete(name);
      return { ok: true };
    case 'detach-disk':
      for (const machine of users) if (machine.name === request.machine) attachedDisks(machine).delete(name);
      return { ok: true };
    case 'attach-disk':
    case 'resize-disk':
  }
  if (disk === undefined) return { ok: false, message: `there is no disk ${name}` };
  if (request.do === 'resize-disk') disk.sizeBytes = Math.max(disk.sizeBytes, request.sizeBytes);
  else {
    const machine = machines.find((one) => one.name === request.machine);
    if (machine === undefined) return { ok: false, message: `there is no machine ${request.machine}` };
    const other = users.find((one) => one !== machine);
    if (other !== undefined) return { ok: false, message: `disk ${name} is already attached to ${other.name}` };
    attachedDisks(machine).set(name, disk);
  }
  return { ok: true, disk: factsOf(disk, machines) };
}

function factsOf(disk: CloudDisk | undefined, machines: readonly Machine[]): DiskFacts {
  const { name = '', zone = '', sizeBytes = 0 } = disk ?? {};
  const attachedTo = machines.filter((machine) => attachedDisks(machine).has(name)).map((machine) => machine.name);
  return { name, zone, sizeBytes, attachedTo };
}
