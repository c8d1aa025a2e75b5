// Decides whether a control-plane node can be added or removed now, and explains why not. installer.ts makes the
// change.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { NetworkSources } from './cluster-network.ts';
import { API_SERVER, INSTALLER } from './control-plane-programs.ts';
import { controlPlaneName, instanceName, memberName } from './machines.ts';

/** `node` is the name of the new node, or of the one to remove. */
export interface ControlPlaneChange {
  readonly type: 'controlPlane';
  readonly change: 'add' | 'remove';
  readonly node: string;
}

/** etcd's documentation advises against more members. */
const MAX_NODES = 7;
const NODE_NAMES = Array.from({ length: MAX_NODES }, (_, index) => controlPlaneName(index + 1));

/**
 * Begins the change and returns the name of the node. Without `remove`, it adds one. Throws an error with the reason
 * for a refusal.
 */
export function changeControlPlane(
  sources: NetworkSources,
  remove: string | undefined,
  apply: (input: ControlPlaneChange) => boolean,
): { readonly node: string } {
  const node = remove ?? freeNames(sources).find((name) => name !== NODE_NAMES[0]) ?? freeNames(sources)[0] ?? '';
  const input: ControlPlaneChange = { type: 'controlPlane', change: remove === undefined ? 'add' : 'remove', node };
  const refusal = refusalOf(sources, input);
  if (refusal !== undefined) throw new Error(refusal);
  apply(input);
  return { node };
}

export function refusalOf(sources: NetworkSources, { change, node }: ControlPlaneChange): string | undefined {
  if (sources.machines.local !== undefined)
    return `a cluster of ${sources.machines.local.tool} keeps the control-plane nodes that it was created with`;
  if (sources.machines.loadBalancer === undefined)
    return 'this cluster has no load balancer in front of its API server. Start one with the preset stacked or external';
  if (sources.kernel.isRunning(INSTALLER))
    return 'another control-plane node is being added or removed. Try again in a few seconds';
  return change === 'add' ? refusalToAdd(sources, node) : refusalToRemove(sources, node);
}

function refusalToAdd(sources: NetworkSources, node: string): string | undefined {
  const { etcd, controlPlane } = sources.machines;
  const free = freeNames(sources);
  if (free.length === 0) return `the cluster has ${MAX_NODES} control-plane nodes, which is the limit`;
  if (!free.includes(node)) return `a new control-plane node takes one of the names ${free.join(', ')}`;
  const [absent] = etcd.filter((machine) => !hasMember(sources, machine));
  const lost = quorumProblem(sources, etcd);
  if (lost !== undefined) return `etcd has no quorum: ${lost}`;
  if (absent === undefined || !etcd.includes(controlPlane)) return undefined;
  return `etcd accepts a new member only while all others answer, and ${memberName(absent)} does not. Repair or remove ${absent.name} first`;
}

function refusalToRemove(sources: NetworkSources, node: string): string | undefined {
  const { kernel, machines } = sources;
  const names = machines.controlPlanes.map(({ name }) => name);
  const machine = machines.controlPlanes.find(({ name }) => name === node);
  if (machine === undefined) {
    const near = nearestName(node, names);
    return `no control-plane node is named "${node}". ${near === undefined ? `The cluster has ${names.join(', ')}` : `Did you mean ${near}?`}`;
  }
  if (names.length === 1) return `${node} is the last control-plane node`;
  const lost = quorumProblem(sources, machines.etcd);
  if (lost !== undefined) return `etcd has no quorum: ${lost}`;
  const remaining = machines.etcd.filter((each) => each !== machine);
  const wouldLose = quorumProblem(sources, remaining);
  if (wouldLose !== undefined) return `without ${node}, etcd would lose its quorum: ${wouldLose}`;
  const serves = (other: Machine): boolean =>
    kernel.isRunning(instanceName(machines, API_SERVER, other)) && kernel.isPlugged(other);
  return machines.controlPlanes.some((other) => other !== machine && serves(other))
    ? undefined
    : `${node} has the last API server that answers`;
}

function quorumProblem(sources: NetworkSources, members: readonly Machine[]): string | undefined {
  const answering = members.filter((machine) => hasMember(sources, machine)).length;
  const needed = Math.floor(members.length / 2) + 1;
  return answering >= needed ? undefined : `it needs ${needed} of ${members.length} members, and has ${answering}`;
}

function hasMember({ kernel }: NetworkSources, machine: Machine): boolean {
  return kernel.isRunning(memberName(machine)) && kernel.isPlugged(machine);
}

function freeNames({ machines }: NetworkSources): readonly string[] {
  return NODE_NAMES.filter((name) => !machines.nodes.some((machine) => machine.name === name));
}
