// Saves the load balancers of the cloud provider, so that Services keep their external addresses.
import { type LoadBalancer, loadBalancersSlot } from '../../components/cloud/cloud-api.ts';
import type { Machines } from '../wiring/machines.ts';

/** The name among the saved files. */
export const BALANCERS = 'load balancers';

export function saveBalancers({ cloud }: Machines): Readonly<Record<string, string>> {
  const balancers = cloud.kernel.get(loadBalancersSlot) as ReadonlyMap<string, LoadBalancer> | undefined;
  return balancers === undefined || balancers.size === 0
    ? {}
    : { [BALANCERS]: JSON.stringify([...balancers.values()]) };
}

/** Call this before any process starts. */
export function loadBalancers({ cloud }: Machines, text: string | undefined): void {
  if (text === undefined) return;
  const saved = JSON.parse(text) as readonly LoadBalancer[];
  cloud.kernel.set(loadBalancersSlot, new Map(saved.map((balancer) => [balancer.name, balancer])));
}
