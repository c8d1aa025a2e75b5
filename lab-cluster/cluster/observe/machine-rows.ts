// The machines of a cluster, which exist before they are Nodes, and the heartbeats of their kubelets.
import type { Machine } from '../../base/sim/machine.ts';
import type { MachineRow } from '../../explain/view-model/picture-types.ts';
import type { Machines } from '../wiring/machines.ts';
import type { StoreObserver } from './observe-store.ts';

/** Simplified: a picture of the past has the present machines. */
export function machineRows({
  controlPlanes,
  etcd,
  loadBalancer,
  workers,
  router,
  cloud,
}: Machines): readonly MachineRow[] {
  const rows = (role: MachineRow['role'], machines: readonly Machine[]) => machines.map(({ name }) => ({ name, role }));
  const others = (machines: readonly Machine[]) => machines.filter((machine) => !controlPlanes.includes(machine));
  return [
    ...rows('control-plane', controlPlanes),
    ...rows('etcd', others(etcd)),
    ...rows('api-balancer', loadBalancer === undefined ? [] : [loadBalancer]),
    ...rows('worker', others(workers)),
    ...(router === undefined ? rows('cloud', [cloud]) : rows('router', [router])),
  ];
}

export function heartbeatsOf(observer: StoreObserver): Readonly<Record<string, string>> {
  const leases = observer.listAt('leases').filter(({ metadata }) => metadata.namespace === 'kube-node-lease');
  return Object.fromEntries(leases.map(({ metadata }) => [metadata.name, metadata.resourceVersion]));
}
