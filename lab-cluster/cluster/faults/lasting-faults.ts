// Lists what the user has stopped or broken in a cluster, and does the same to a reloaded one. Hand-ins replay these
// steps, so they must stay as they are. `saved-faults.ts` serves links, session files and bookmarks.
import { journalOf } from '../../components/etcd/server-log.ts';
import type { FaultInput } from './board.ts';
import { orderOf, planOrder } from './order.ts';
import { programOf } from './targets.ts';
import { LOAD_BALANCER } from '../../components/network/api-load-balancer.ts';
import type { Cluster } from '../cluster-types.ts';
import { viewEtcd } from '../observe/observe-etcd.ts';

/**
 * `isLate`: the fault is a part of an outage of the API. Kubelets need the API to start their containers, so it begins
 * after that.
 */
export type LastingFault = FaultInput & { readonly isLate?: true };

export const API_PROGRAMS = ['etcd', 'kube-apiserver', LOAD_BALANCER];

/** Simplified: a fault with a duration gets all of it again. */
export function lastingFaults(cluster: Cluster): readonly LastingFault[] {
  const { parts, faults } = cluster;
  const { kernel } = parts;
  const isOutage = cluster.apiServer !== 'up' || !viewEtcd(parts).hasQuorum;
  const needed = isOutage ? kernel.processes().filter(({ name }) => API_PROGRAMS.includes(programOf(name))) : [];
  const timing = (processes: readonly string[] = [], machines: readonly string[] = []): Pick<LastingFault, 'isLate'> =>
    needed.some(({ name, machine }) => processes.includes(name) || machines.includes(machine.name))
      ? { isLate: true }
      : {};
  const ordered = faults.active.flatMap((fault): readonly LastingFault[] => {
    const { kind, plan } = fault;
    // The saved state has the restored content already.
    if (kind.target === 'backup') return [];
    // A fault of the whole etcd would choose other members now.
    if (kind.target === 'etcd')
      return (plan.processes ?? []).map((member) => ({
        type: 'fault',
        order: { fault: 'stop-member', target: member },
        ...timing([member]),
      }));
    return [{ type: 'fault', order: orderOf(fault), ...timing(plan.processes, plan.machines) }];
  });
  return [
    ...ordered,
    ...stoppedProcesses(cluster).map((name) => ({ type: 'kill', process: name, ...timing([name]) }) as const),
  ];
}

/** `systemctl stop` ends a process without a fault. A member of etcd that has failed only waits for its next start. */
export function stoppedProcesses({ parts: { kernel } }: Cluster): readonly string[] {
  return kernel
    .processes()
    .filter(({ machine, up, isSupervised }) => !up && !isSupervised && kernel.isOn(machine))
    .filter(({ name, machine }) => programOf(name) !== 'etcd' || journalOf(machine)?.failure === undefined)
    .map(({ name }) => name);
}

/** Call this before a reloaded cluster runs. Returns the faults that must wait for the end of its start. */
export function applyEarly(cluster: Cluster, faults: readonly LastingFault[]): readonly LastingFault[] {
  const early = faults.filter(({ isLate }) => isLate !== true);
  const impossible = applyLasting(cluster, early);
  return faults.filter((fault) => fault.isLate === true || impossible.includes(fault));
}

/**
 * Returns the faults that are impossible now, for example because their process runs in a container that has not
 * started.
 */
export function applyLasting(cluster: Cluster, faults: readonly LastingFault[]): readonly LastingFault[] {
  const left: LastingFault[] = [];
  for (const fault of faults) {
    if (
      fault.type === 'fault' &&
      typeof planOrder(cluster.faults.world, fault.order, cluster.faults.active) === 'string'
    )
      left.push(fault);
    else cluster.apply(fault);
  }
  if (left.length < faults.length) cluster.forgetEpisodes();
  return left;
}

/**
 * A continued cluster runs only when its containers do, so that the user does not see them start again. That time would
 * use up a fault with a duration. But the containers must run first if one of the `waiting` faults begins an outage of
 * the API.
 */
export function delaysResume(cluster: Cluster, waiting: readonly LastingFault[]): boolean {
  if (cluster.idle) return false;
  return (
    waiting.some(({ isLate }) => isLate === true) || !cluster.faults.active.some(({ values }) => Boolean(values['for']))
  );
}
