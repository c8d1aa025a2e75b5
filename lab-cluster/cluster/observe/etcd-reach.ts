// Whether a client on the user's computer can connect to a member of etcd.
import { dataOf, runningNode } from '../../components/etcd/data.ts';
import type { NetworkSources } from '../wiring/cluster-network.ts';

export function acceptsClients(
  { kernel, machines }: Pick<NetworkSources, 'kernel' | 'machines'>,
  member: string,
): boolean {
  const process = kernel.processes().find(({ name }) => name === member);
  if (process === undefined || process.isPaused) return false;
  const data = dataOf(process.machine);
  return data !== undefined && runningNode(data) !== undefined && kernel.connects(machines.laptop, process.machine);
}
