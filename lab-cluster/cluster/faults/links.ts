// What the faults of links share: the other end, the words for the link, and who uses it.
import { isBetween, type LinkDefect } from '../../base/sim/links.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Parameter, Plan, Values, World } from './fault.ts';
import { podsOn } from './forecast/nodes.ts';
import { instancesOf, machineNames, namesOf } from './targets.ts';

export const PEER: Parameter = {
  name: 'to',
  summary: 'the machine at the other end',
  default: 'all',
  choices: (world, target) => ['all', ...machineNames(world).filter((name) => name !== target)],
};

export interface Link extends Pick<LinkDefect, 'machine' | 'peer'> {
  /** `the link between node-1 and node-2`, or `every link of node-1`. */
  readonly words: string;
  readonly joins: (a: Machine, b: Machine) => boolean;
}

export function linkOf(machine: string, { to }: Values): Link {
  const peer = to === 'all' ? undefined : to;
  const words = peer === undefined ? `every link of ${machine}` : `the link between ${machine} and ${peer}`;
  return { machine, peer, words, joins: (a, b) => isBetween({ machine, peer }, a.name, b.name) };
}

export function linkPlan(
  world: World,
  link: Link,
  verb: string,
  defect: Omit<LinkDefect, 'machine' | 'peer'>,
): Omit<Plan, 'title' | 'badge' | 'forecast'> {
  const { machine, peer, words } = link;
  return {
    repair: `Restore ${words}`,
    action: [verb, words],
    reverse: ['restore', words],
    machines: peer === undefined ? [machine] : [machine, peer],
    variant: `${peer} ${defect.cuts}`,
    begin: () => world.kernel.damageLinks({ machine, peer, ...defect }),
  };
}

/** The kubelets whose requests to the API server pass the link. */
export function kubeletsUsing(world: World, { joins }: Link): readonly string[] {
  const balancers = instancesOf(world, 'api-load-balancer');
  const servers = balancers.length > 0 ? balancers : instancesOf(world, 'kube-apiserver');
  return namesOf(
    instancesOf(world, 'kubelet').filter(
      ({ up, machine }) => up && servers.some((server) => joins(machine, server.machine)),
    ),
  );
}

/** Whether members of etcd use the link. */
export function joinsMembers(world: World, { joins }: Link): boolean {
  const members = instancesOf(world, 'etcd');
  return members.some((one) => members.some((other) => joins(one.machine, other.machine)));
}

/** `the 3 pods on node-1 and the 2 on node-2`. Undefined if no pods can use the link. */
export function podEnds(world: World, { machine, peer }: Link): string | undefined {
  const others = peer === undefined ? machineNames(world).filter((name) => name !== machine) : [peer];
  const [here, there] = [podsOn(world, [machine]).length, podsOn(world, others).length];
  if (here === 0 || there === 0) return undefined;
  return `the pods on ${machine} (${here}) and those on ${peer ?? 'other nodes'} (${there})`;
}
