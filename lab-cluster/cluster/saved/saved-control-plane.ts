// Saves which control-plane nodes a highly available cluster has, and the change that is under way, and creates them
// again.
import type { ControlPlaneChange } from '../wiring/control-plane-changes.ts';
import { JOINS_ETCD, type Machines } from '../wiring/machines.ts';

/** The name among the saved files. */
export const CONTROL_PLANE_NODES = 'control-plane-nodes';
/** The same for the nodes that run the control plane, if kubeadm has changed which they are. */
export const ROLES = 'control-plane-roles';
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
  const saved: SavedControlPlane = {
    nodes: ownMachines(machines).map(({ name }) => name),
    pending: pendingChange(machines),
  };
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

interface SavedRole {
  readonly name: string;
  readonly hasJoined: boolean;
}

export function saveRoles(machines: Machines): Readonly<Record<string, string>> {
  const { controlPlanes, nodes, isBare } = machines;
  const own = ownMachines(machines);
  const isAsInstalled =
    controlPlanes.length === own.length && controlPlanes.every((machine, index) => machine === own[index]);
  if (!nodes.includes(machines.controlPlane) || (isAsInstalled && !isBare)) return {};
  return {
    [ROLES]: JSON.stringify(
      controlPlanes.map(({ name, disk }): SavedRole => ({ name, hasJoined: disk.has(JOINS_ETCD) })),
    ),
  };
}

/** Call this once all machines exist. */
export function loadRoles(machines: Machines, text: string | undefined): void {
  const roles = text === undefined ? [] : (JSON.parse(text) as readonly SavedRole[]);
  const chosen = roles.flatMap(({ name, hasJoined }) => {
    const machine = machines.nodes.find((node) => node.name === name);
    if (hasJoined) machine?.disk.set(JOINS_ETCD, true);
    return machine ?? [];
  });
  if (chosen.length > 0) machines.setControlPlanes(chosen);
}

/** The nodes that were made for the control plane, whatever they run now. */
function ownMachines({ nodes, workers }: Machines): Machines['nodes'] {
  const others = new Set(workers);
  return nodes.filter((machine) => !others.has(machine));
}
