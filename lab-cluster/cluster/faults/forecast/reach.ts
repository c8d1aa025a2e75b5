// Computes which parts of the control plane can work, now or after a loss: the quorum of etcd, the API servers, and
// their clients.
import { viewEtcd } from '../../observe/observe-etcd.ts';
import type { ProcessState } from '../../../base/sim/kernel.ts';
import { type Machine, slot } from '../../../base/sim/machine.ts';
import { API_SERVER } from '../../wiring/control-plane-programs.ts';
import type { World } from '../fault.ts';
import { instancesOf, programOf } from '../targets.ts';

const LOCKED_OUT = 'locked out';
const NONE: ReadonlySet<string> = new Set();

/** What a fault takes away. */
export interface Loss {
  /** Processes that end, or are paused. */
  readonly stops?: readonly string[];
  /** Processes that run, but that the API server rejects. */
  readonly locksOut?: readonly string[];
  readonly separates?: (a: Machine, b: Machine) => boolean;
  /** Their clients get no refusal, and notice the loss only after a timeout. */
  readonly isSilent?: boolean;
  /** The processes are back within seconds. */
  readonly isBrief?: boolean;
}

/** The processes that an active fault keeps from the API server. */
function lockedOut({ kernel }: World): ReadonlySet<string> {
  return (kernel.surroundings.get(LOCKED_OUT) as ReadonlySet<string> | undefined) ?? NONE;
}

/** Tells later forecasts that the API server rejects the process. Returns the reverse. */
export function lockOut({ kernel }: World, process: string): () => void {
  const processes = slot(kernel.surroundings, LOCKED_OUT, () => new Set<string>());
  processes.add(process);
  return () => void processes.delete(process);
}

export class Reach {
  /** The members that can commit writes. Empty without a quorum. */
  readonly quorum: readonly string[];
  /** The API servers that can commit writes. */
  readonly apiServers: readonly ProcessState[];
  readonly #world: World;
  readonly #loss: Loss;
  readonly #balancers: readonly ProcessState[];

  constructor(world: World, loss: Loss = {}) {
    this.#world = world;
    this.#loss = loss;
    const { members, quorum } = viewEtcd(world);
    const votes = ({ name }: ProcessState): boolean => members.some((member) => member.name === name && member.isVoter);
    const working = instancesOf(world, 'etcd').filter((member) => votes(member) && this.works(member));
    const groups = working.map(({ machine }) => working.filter((other) => this.connects(machine, other.machine)));
    const group = groups.sort((a, b) => b.length - a.length).find(({ length }) => length >= quorum) ?? [];
    this.quorum = group.map(({ name }) => name);
    // An API server with a member on its own machine uses no other one.
    const serves = (member: Machine, server: Machine): boolean =>
      world.machines.etcd.includes(server) ? member === server : this.connects(server, member);
    this.apiServers = instancesOf(world, 'kube-apiserver').filter(
      (server) => this.works(server) && group.some(({ machine }) => serves(machine, server.machine)),
    );
    this.#balancers = instancesOf(world, 'api-load-balancer');
  }

  works({ name, up, isPaused }: ProcessState): boolean {
    return up && !isPaused && this.#loss.stops?.includes(name) !== true;
  }

  connects(a: Machine, b: Machine): boolean {
    return a === b || (this.#world.kernel.connects(a, b) && this.#loss.separates?.(a, b) !== true);
  }

  /** Whether the process can read and write objects. */
  hasApi(process: ProcessState): boolean {
    if (!this.works(process) || this.#loss.locksOut?.includes(process.name) === true) return false;
    if (lockedOut(this.#world).has(process.name)) return false;
    const reachesServer = (from: Machine): boolean =>
      this.apiServers.some(({ machine }) => this.connects(from, machine));
    const isReplicated = this.#balancers.length > 0 || instancesOf(this.#world, 'kube-apiserver').length > 1;
    if (!isReplicated) return reachesServer(process.machine);
    // These use the API server of their own machine.
    if (['kube-scheduler', 'kube-controller-manager'].includes(programOf(process.name)))
      return this.apiServers.some(({ machine }) => machine === process.machine);
    // Without a load balancer, the others know only the address of the first machine.
    if (this.#balancers.length === 0)
      return this.apiServers.some(
        ({ name, machine }) => name === API_SERVER && this.connects(process.machine, machine),
      );
    return this.#balancers.some(
      (each) => this.works(each) && this.connects(process.machine, each.machine) && reachesServer(each.machine),
    );
  }
}
