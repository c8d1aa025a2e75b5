// Saves which machines a cluster has, if their number has changed since it was created, and creates them again.
import { knownOrders, loadOrders, type Orders } from '../../components/cloud/fleet.ts';
import type { Machines } from '../wiring/machines.ts';

/** The name among the saved files. */
export const MACHINES = 'machines';

interface SavedMachines {
  readonly workers: readonly string[];
  readonly orders: Orders;
}

export function saveMachines({ cloud, workers }: Machines): Readonly<Record<string, string>> {
  const orders = knownOrders(cloud);
  if (orders === undefined) return {};
  return { [MACHINES]: JSON.stringify({ workers: workers.map(({ name }) => name), orders } satisfies SavedMachines) };
}

/** Call this before any process starts. */
export function loadMachines(machines: Machines, text: string | undefined): void {
  if (text === undefined) return;
  const { workers, orders } = JSON.parse(text) as SavedMachines;
  for (const machine of [...machines.workers]) if (!workers.includes(machine.name)) machines.remove(machine);
  for (const name of workers) if (!machines.workers.some((machine) => machine.name === name)) machines.addWorker(name);
  loadOrders(machines.cloud, orders);
}
