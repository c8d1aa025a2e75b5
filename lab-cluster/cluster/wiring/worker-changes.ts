// Adds a worker's machine to a running cluster, or removes one with its Node.
import { nodes } from '../../api/core/node/kind.ts';
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import { createClient } from '../../components/client/rest-client.ts';
import { knownOrders, ordersOf } from '../../components/cloud/fleet.ts';
import { ADMIN } from '../inputs/kubectl-process.ts';
import type { NetworkSources } from './cluster-network.ts';
import { type InstallerTools, removeMachine } from './installer.ts';
import { workerName } from './machines.ts';

/** `node` is the name of the new worker, or of the one to remove. */
export interface WorkerChange {
  readonly type: 'worker';
  readonly change: 'add' | 'remove';
  readonly node: string;
}

export interface WorkerOutcome {
  readonly node: string;
  /** The machine has only its packages, and the user joins it with kubeadm. */
  readonly isBare: boolean;
}

const MAX_WORKERS = 5000;
const RETRY_MS = 2_000;
const MAX_TRIES = 120;

/** Without `remove`, it adds a worker. Throws an error with the reason for a refusal. */
export function changeWorkers(
  sources: NetworkSources,
  remove: string | undefined,
  apply: (input: WorkerChange) => boolean,
): WorkerOutcome {
  const node = remove ?? nextName(sources);
  const input: WorkerChange = { type: 'worker', change: remove === undefined ? 'add' : 'remove', node };
  const refusal = refusalOf(sources, input);
  if (refusal !== undefined) throw new Error(refusal);
  apply(input);
  return { node, isBare: sources.machines.isBare };
}

/** Returns false if the change is refused. `admin`: a process of the user's computer. */
export function applyWorkerChange(tools: InstallerTools, admin: Sim, input: WorkerChange, ctx: Context): boolean {
  if (refusalOf(tools, input) !== undefined) return false;
  const { machines } = tools;
  // The provider's orders keep the names of removed machines out of use, and make a saved cluster list its workers.
  const orders = ordersOf(machines.cloud, machines.workers);
  const machine = machines.workers.find(({ name }) => name === input.node);
  if (machine === undefined) {
    orders.next++;
    tools.startNode(machines.addWorker(input.node), ctx);
  } else {
    removeMachine(tools, machine, ctx);
    admin.spawn(deleteNode(admin, machine, ctx));
  }
  return true;
}

function nextName({ machines }: NetworkSources): string {
  return workerName(machines.preset, knownOrders(machines.cloud)?.next ?? machines.workers.length + 1);
}

function refusalOf(sources: NetworkSources, { change, node }: WorkerChange): string | undefined {
  const { workers, controlPlanes } = sources.machines;
  if (change === 'add') {
    if (workers.length >= MAX_WORKERS) return `the cluster has ${workers.length} workers, and cannot get more`;
    return node === nextName(sources) ? undefined : `the next worker has the name ${nextName(sources)}`;
  }
  if (controlPlanes.some(({ name }) => name === node)) return `${node} is a part of the control plane`;
  const names = workers.map(({ name }) => name);
  if (names.includes(node))
    return names.length === 1 && sources.machines.local === undefined ? `${node} is the last worker` : undefined;
  const near = nearestName(node, names);
  return `no worker is named "${node}". ${near === undefined ? `The cluster has ${names.slice(0, 10).join(', ') || 'none'}` : `Did you mean ${near}?`}`;
}

function* deleteNode(sim: Sim, { name }: Machine, cause: Context): Task<void> {
  const client = createClient(sim, createNetTransport(sim), { name: 'kubectl', user: ADMIN });
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const deleted = yield* client.delete({ ...cause, background: tries > 0 }, nodes, undefined, name);
    if (deleted.ok || deleted.status.reason === 'NotFound') return;
    yield* sleep(sim, RETRY_MS, true);
  }
}
