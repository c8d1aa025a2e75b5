// Lists what the user has stopped or broken in a cluster, and does the same to a restored one.
import type { FaultInput } from '../faults/board.ts';
import { planOrder } from '../faults/order.ts';
import type { Cluster } from './cluster-types.ts';

export type LastingFault = FaultInput;

/** Simplified: a fault with a duration gets all of it again. */
export function lastingFaults({ parts: { kernel }, faults }: Cluster): readonly LastingFault[] {
  const ordered = faults.active.flatMap(({ kind, target, values, plan }): readonly LastingFault[] => {
    // The saved state has the restored content already.
    if (kind.target === 'backup') return [];
    // A fault of the whole etcd would choose other members now.
    if (kind.target === 'etcd')
      return (plan.processes ?? []).map((member) => ({ type: 'fault', order: { fault: 'stop-member', target: member } }));
    const given = Object.entries(values).filter(([, value]) => value !== '');
    return [{ type: 'fault', order: { fault: kind.name, target, parameters: Object.fromEntries(given) } }];
  });
  // `systemctl stop` ends a process without a fault.
  const down = kernel.processes().filter(({ machine, up, isSupervised }) => !up && !isSupervised && kernel.isOn(machine));
  return [...ordered, ...down.map(({ name }) => ({ type: 'kill', process: name }) as const)];
}

/** Returns the faults that are impossible now, for example because their process runs in a container that has not started. */
export function applyLasting(cluster: Cluster, faults: readonly LastingFault[]): readonly LastingFault[] {
  const left: LastingFault[] = [];
  for (const fault of faults) {
    if (fault.type === 'fault' && typeof planOrder(cluster.faults.world, fault.order, cluster.faults.active) === 'string') left.push(fault);
    else cluster.apply(fault);
  }
  if (left.length < faults.length) cluster.forgetEpisodes();
  return left;
}
