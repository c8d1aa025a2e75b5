// The machines that the simulated provider rents out to the cluster. Their number can change: a new machine takes a
// while to start.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { CloudAnswer, FleetRequest } from './cloud-api.ts';
import { machineStarted } from './decisions.ts';

/** What the provider can do with machines. */
export interface Fleet {
  readonly machines: readonly Machine[];
  /** Starts a new machine with everything that a node runs. */
  readonly add: (name: string, ctx: Context) => void;
  /** Switches a machine off for ever. */
  readonly remove: (name: string) => void;
  /** Fills a new disk with the files of another one. Only machines know how files are stored. */
  readonly copyFiles: (from: ReadonlyMap<string, unknown>, to: Map<string, unknown>, sizeBytes: number) => void;
}

/** The name of the only group of machines. */
export const GROUP = 'workers';
/** The slot on the provider's disk. */
const ORDERS = 'machine-orders';
/** From the order of a machine until its kubelet starts. */
const START_MS = 40_000;
const REMOVE_MS = 2_000;
const ANSWER_MS = 300;

/** Survives the end of the provider's process, and is saved with the cluster. */
export interface Orders {
  /** The number of the next machine. Names are never used again. */
  next: number;
  /** The ordered machines that have not started yet. */
  readonly starting: string[];
}

export function ordersOf(cloud: Machine, machines: readonly Machine[]): Orders {
  return slot(cloud.disk, ORDERS, () => ({ next: machines.length + 1, starting: [] }));
}

/** Undefined if no machine was ever ordered. */
export function knownOrders(cloud: Machine): Orders | undefined {
  return cloud.disk.get(ORDERS) as Orders | undefined;
}

export function loadOrders(cloud: Machine, orders: Orders): void {
  cloud.disk.set(ORDERS, orders);
}

/** Starts the machines that were ordered before the provider's process ended. */
export function resumeOrders(sim: Sim, fleet: Fleet): void {
  for (const name of knownOrders(sim.machine)?.starting ?? []) sim.spawn(startMachine(sim, fleet, name, sim.startedBy));
}

export function* changeFleet(sim: Sim, fleet: Fleet, request: FleetRequest, ctx: Context): Task<CloudAnswer> {
  const { machines } = fleet;
  if (request.do === 'find-machine') {
    return {
      ok: true,
      exists: machines.some(({ name }) => name === request.name) || !wasRemoved(sim.machine, request.name),
    };
  }
  const orders = ordersOf(sim.machine, machines);
  if (request.do !== 'get-group') yield* sleep(sim, ANSWER_MS);
  if (request.do === 'grow-group') {
    for (let count = 0; count < request.by; count++) {
      const name = `node-${orders.next++}`;
      orders.starting.push(name);
      sim.spawn(startMachine(sim, fleet, name, ctx));
    }
  }
  if (request.do === 'remove-machine') {
    yield* sleep(sim, REMOVE_MS);
    fleet.remove(request.machine);
  }
  return { ok: true, group: { machines: machines.map(({ name }) => name), starting: [...orders.starting] } };
}

/** Simplified: real providers also do not know Nodes that a user created without a machine, and delete them. */
function wasRemoved(cloud: Machine, name: string): boolean {
  const number = /^node-(\d+)$/.exec(name)?.[1];
  return number !== undefined && Number(number) < (knownOrders(cloud)?.next ?? 0);
}

function* startMachine(sim: Sim, fleet: Fleet, name: string, ctx: Context): Task<void> {
  const span = sim.trace.start('life', ctx, { verb: 'start', object: `machines/${name}` });
  yield* sleep(sim, START_MS);
  const { starting } = ordersOf(sim.machine, fleet.machines);
  const place = starting.indexOf(name);
  if (place < 0) return;
  starting.splice(place, 1);
  sim.trace.end(span, machineStarted(name));
  // An event of its own, because a task must not start processes.
  sim.clock.after(0, false, () => fleet.add(name, span));
}
