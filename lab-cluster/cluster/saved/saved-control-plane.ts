// Saves which control-plane nodes a highly available cluster has, and the change that is under way, and creates them again.
import type { ControlPlaneChange } from '../wiring/control-plane-changes.ts';
import { JOINS_ETCD } from '../wiring/control-plane-programs.ts';
import type { Machines } from '../wiring/machines.ts';

/** The name among the saved files. */
export const CONTROL_PLANE_NODES = 'control-plane-nodes';
/** On the disk of the user's computer, where the installer runs. */
const PENDING = 'kubeadm/pending';

interface SavedControlPlane {
  readonly nodes: readonly string[];
  readonly pending?: ControlPlaneChange | undefined;
}

export function pendingChange({ laptop }: Machines): ControlPlaneChange | undefined {
  return laptop.disk.get(PENDING) as ControlPlaneChange | undefined;
}

export function setPendingChange({ laptop }: Machines, change: ControlPlaneChange | undefined): void {
  laptop.disk.set(PENDING, change);
}

export function saveControlPlane(machines: Machines): Readonly<Record<string, string>> {
  if (machines.loadBalancer === undefined) return {};
  const saved: SavedControlPlane = { nodes: machines.controlPlanes.map(({ name }) => name), pending: pendingChange(machines) };
  return { [CONTROL_PLANE_NODES]: JSON.stringify(saved) };
}

/** Call this before any process starts, and before anything is written to the disks. */
export function loadControlPlane(machines: Machines, text: string | undefined): void {
  if (text === undefined || machines.loadBalancer === undefined) return;
  const { nodes, pending } = JSON.parse(text) as SavedControlPlane;
  for (const machine of [...machines.controlPlanes]) machines.remove(machine);
  for (const name of nodes) {
    const { disk } = machines.addControlPlane(name);
    if (pending?.change === 'add' && pending.node === name) disk.set(JOINS_ETCD, true);
  }
  setPendingChange(machines, pending);
}
