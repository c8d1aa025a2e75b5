// The active faults of a cluster as plain data, and how they begin again in a cluster that starts from a stored state.
import type { Micros } from '../../base/sim/sim.ts';
import type { Cluster } from '../cluster-types.ts';
import { createBootCheck } from '../observe/boot-check.ts';
import type { FaultRecord } from './board.ts';
import { API_PROGRAMS, stoppedProcesses } from './lasting-faults.ts';
import { type FaultOrder, orderOf, type Planned, planOrder } from './order.ts';
import { processNamed, programOf } from './targets.ts';

export interface SavedFault extends FaultOrder {
  /** Names the fault if it cannot begin again. */
  readonly title: string;
}

/**
 * For a cluster that never becomes idle or whole. By then containers have started, and kubelets have looked at their
 * disks.
 */
const SETTLE_US = 12_500_000;
const RETRY_US = 20_000;
const NODE_PROGRAMS = ['kubelet', 'containerd', 'crio', 'cri-dockerd'];

/** Those of an earlier instant lack the processes that systemctl has stopped. */
export function savedFaults(cluster: Cluster, timeUs?: Micros): readonly SavedFault[] {
  const active = cluster.faults.activeAt(timeUs);
  const isExplained = (name: string): boolean =>
    active.some(({ plan }) => (plan.ends ?? plan.processes)?.includes(name));
  const stopped = timeUs === undefined ? stoppedProcesses(cluster).filter((name) => !isExplained(name)) : [];
  return [
    ...active.map(savedFault),
    ...stopped.map((target) => ({ fault: 'kill', target, title: `${target} is stopped` })),
  ];
}

export function savedFault(planned: Planned): SavedFault {
  const { title, memory } = planned.plan;
  return { ...orderOf(planned), ...(memory && { memory }), title };
}

/**
 * A fault begins as soon as its target exists, so that no component repairs its consequences first. Faults that would
 * keep the whole cluster from starting begin at the end of the start. Simplified: a fault gets a new number and report,
 * and its whole duration again.
 */
export class ResumedFaults {
  readonly #cluster: Cluster;
  readonly #faults: readonly SavedFault[];
  readonly #records = new Map<SavedFault, FaultRecord | undefined>();
  readonly #isBooted: () => boolean;
  readonly #settledUs: Micros;
  #waiting: readonly SavedFault[];
  #retryUs = 0;
  #hasBooted = false;

  /** Call this before the cluster runs. The faults that are not in `early` always begin at the end. */
  constructor(cluster: Cluster, faults: readonly SavedFault[], early: readonly SavedFault[]) {
    this.#cluster = cluster;
    this.#faults = faults;
    this.#waiting = early;
    this.#isBooted = createBootCheck(cluster);
    this.#settledUs = cluster.nowUs + SETTLE_US;
    this.#beginEarly();
  }

  /** Call this between the events of the start. Returns true when it is time to `finish`. */
  advance(): boolean {
    const { nowUs, idle } = this.#cluster;
    if (nowUs >= this.#retryUs) this.#beginEarly();
    this.#hasBooted ||= this.#isBooted();
    return nowUs < this.#settledUs ? this.#hasBooted && idle : this.#hasBooted || this.#records.size > 0;
  }

  /** Begins all faults that are not active. Returns those that are impossible. */
  finish(): readonly SavedFault[] {
    const { faults } = this.#cluster;
    const impossible = this.#faults.filter((fault) => {
      if (faults.active.some((record) => record === this.#records.get(fault))) return false;
      if (this.#plan(fault) === undefined)
        return fault.fault !== 'kill' || processNamed(faults.world, fault.target ?? '')?.up !== false;
      this.#begin(fault);
      return false;
    });
    this.#cluster.forgetEpisodes();
    return impossible;
  }

  #beginEarly(): void {
    this.#retryUs = this.#cluster.nowUs + RETRY_US;
    this.#waiting = this.#waiting.filter((fault) => {
      const planned = this.#plan(fault);
      if (planned !== undefined && !this.#isLate(planned)) this.#begin(fault);
      return planned === undefined;
    });
  }

  #isLate({ kind, target, plan }: Planned): boolean {
    const { world } = this.#cluster.faults;
    const { controlPlanes, etcd, loadBalancer } = world.machines;
    const servesApi = (machine = ''): boolean =>
      [...controlPlanes, ...etcd, loadBalancer].some((each) => each?.name === machine);
    if (kind.target === 'machine') return servesApi(target);
    // These would be over before the start is.
    if (kind.name === 'restart' || plan.ends?.length === 0) return true;
    const isNeeded = (name: string): boolean =>
      API_PROGRAMS.includes(programOf(name)) ||
      (NODE_PROGRAMS.includes(programOf(name)) && servesApi(processNamed(world, name)?.machine.name));
    return kind.name === 'overload' || (kind.target !== 'backup' && plan.processes?.some(isNeeded) === true);
  }

  #plan(fault: SavedFault): Planned | undefined {
    const { world, active } = this.#cluster.faults;
    const planned = planOrder(world, fault, active);
    return typeof planned === 'string' ? undefined : planned;
  }

  #begin(fault: SavedFault): void {
    const { title: _, ...order } = fault;
    this.#cluster.apply({ type: 'fault', order });
    this.#records.set(fault, this.#cluster.faults.records.at(-1));
  }
}
