// Adds and removes a control-plane node, as a process on the user's computer. Each step can be repeated, so a saved
// cluster continues it.
// Models `kubeadm join --control-plane`, and `kubeadm reset` with `kubectl delete node`. Simplified: the node is not
// drained first.
import type { Decision } from '../../base/sim/decision.ts';
import { installerActed, installerGaveUp } from './installer-decisions.ts';
import { nodes } from '../../api/core/node/kind.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import { createClient } from '../../components/client/rest-client.ts';
import { changeMember, type MemberChange } from '../../components/kubeadm/installed/etcd-members.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { NetworkSources } from './cluster-network.ts';
import { type ControlPlaneChange, refusalOf } from './control-plane-changes.ts';
import { API_SERVER, INSTALLER, memberAddress } from './control-plane-programs.ts';
import { closeConnections } from '../faults/switches.ts';
import { ADMIN } from '../inputs/kubectl-process.ts';
import { instanceName, JOINS_ETCD, memberName } from './machines.ts';
import { shareFiles } from '../presets/shared-files.ts';
import { pendingChange, setPendingChange } from '../saved/saved-control-plane.ts';

export interface InstallerTools extends NetworkSources {
  /** Starts the kubelet and the other agents of a new machine. */
  readonly startNode: (machine: Machine, cause: Context) => void;
}

const RETRY_MS = 500;
/** ControlPlaneComponentHealthCheck of kubeadm's timeouts. */
const GIVE_UP_US = 240_000_000;
/** The time in which an API server leaves the endpoints, and a scheduler gives its Lease back. */
const SHUTDOWN_MS = 500;

/** Returns false if the change is refused. */
export function beginChange(tools: InstallerTools, change: ControlPlaneChange, cause: Context): boolean {
  if (refusalOf(tools, change) !== undefined) return false;
  setPendingChange(tools.machines, change);
  continueChange(tools, cause);
  return true;
}

/** Starts the installer if a change is not finished. */
export function continueChange(tools: InstallerTools, cause?: Context): void {
  const { kernel, machines } = tools;
  const change = pendingChange(machines);
  if (change === undefined) return;
  const run = (sim: Sim): void => sim.spawn(new Installer(sim, tools, change.node).run(change.change));
  const onEnd = (): void => {
    setPendingChange(machines, undefined);
    kernel.forget(INSTALLER);
  };
  kernel.start(machines.laptop, { name: INSTALLER, run, onEnd }, cause);
}

export function removeMachine({ kernel, machines }: NetworkSources, machine: Machine, cause: Context): void {
  // Unlike a loss of power, the end of a process closes its connections.
  for (const process of kernel.processes()) if (process.machine === machine) kernel.kill(process.name, cause);
  closeConnections(machine);
  machines.remove(machine);
}

class Installer {
  readonly #sim: Sim;
  readonly #tools: InstallerTools;
  readonly #node: string;
  readonly #isStacked: boolean;
  readonly #endUs: number;
  /** The last step, which is the cause of the next one. */
  #ctx: Context;
  #problem = '';

  constructor(sim: Sim, tools: InstallerTools, node: string) {
    this.#sim = sim;
    this.#tools = tools;
    this.#node = node;
    this.#isStacked = tools.machines.etcd.includes(tools.machines.controlPlane);
    this.#endUs = sim.clock.nowUs + GIVE_UP_US;
    this.#ctx = sim.startedBy;
  }

  *run(change: ControlPlaneChange['change']): Task<void> {
    const isDone = yield* change === 'add' ? this.#add() : this.#remove();
    if (!isDone) this.#note(change, installerGaveUp(this.#problem));
    this.#sim.exit(this.#ctx, 'end');
  }

  get #machine(): Machine | undefined {
    return this.#tools.machines.controlPlanes.find(({ name }) => name === this.#node);
  }

  *#add(): Task<boolean> {
    const { machines, startNode } = this.#tools;
    if (!(yield* this.#changeMember('memberAdd'))) return false;
    if (this.#machine === undefined) {
      const machine = machines.addControlPlane(this.#node);
      machine.disk.set(JOINS_ETCD, true);
      shareFiles(machines);
      this.#note('add', installerActed({ stage: 'start', node: this.#node }));
      startNode(machine, this.#ctx);
    }
    return yield* this.#changeMember('memberPromote');
  }

  *#remove(): Task<boolean> {
    const { kernel, machines } = this.#tools;
    const kubelet = `kubelet/${this.#node}`;
    const machine = this.#machine;
    if (machine !== undefined) {
      this.#note('remove', installerActed({ stage: 'stop', node: this.#node }));
      kernel.kill(kubelet, this.#ctx);
      for (const component of ['kube-scheduler', API_SERVER]) {
        kernel.terminate(instanceName(machines, component, machine), this.#ctx);
        yield* sleep(this.#sim, SHUTDOWN_MS);
      }
    }
    if (!(yield* this.#changeMember('memberRemove'))) {
      kernel.restart(kubelet, this.#ctx);
      return false;
    }
    if (machine !== undefined) this.#removeMachine(machine);
    const client = createClient(this.#sim, createNetTransport(this.#sim), { name: INSTALLER, user: ADMIN });
    do {
      const deleted = yield* client.delete(this.#ctx, nodes, undefined, this.#node);
      if (deleted.ok || deleted.status.reason === 'NotFound') return true;
      this.#problem = deleted.status.message ?? '';
    } while (yield* this.#mayRetry());
    return false;
  }

  #removeMachine(machine: Machine): void {
    const { machines } = this.#tools;
    this.#note('remove', installerActed({ stage: 'remove', node: this.#node }));
    shareFiles(machines);
    removeMachine(this.#tools, machine, this.#ctx);
  }

  *#changeMember(change: MemberChange): Task<boolean> {
    if (!this.#isStacked) return true;
    const others = (): readonly string[] =>
      this.#tools.machines.etcd.filter(({ name }) => name !== this.#node).map(memberAddress);
    const outcome = yield* changeMember(this.#sim, this.#ctx, change, {
      member: memberName({ name: this.#node }),
      others,
      endUs: this.#endUs,
    });
    if (!outcome.ok) this.#problem = outcome.problem;
    else if (outcome.isSent) this.#note(change, installerActed({ stage: change, node: this.#node }));
    return outcome.ok;
  }

  *#mayRetry(): Task<boolean> {
    yield* sleep(this.#sim, RETRY_MS);
    return this.#sim.clock.nowUs < this.#endUs;
  }

  #note(verb: string, decision: Decision): void {
    const { trace } = this.#sim;
    this.#ctx = trace.start('sync', this.#ctx, { verb, object: `nodes/${this.#node}` });
    trace.end(this.#ctx, decision);
  }
}
