// Finds the controller that an address means, the process that ran it at the moment, and whether it was working.
import type { Micros } from '../../../base/sim/sim.ts';
import type { BoxAddress } from '../../../pictures/inside/box-types.ts';
import type { LoopStanding } from '../../../pictures/inside/loop/loop-types.ts';
import type { QueueRecords, Turn } from '../../../components/client/queue-records.ts';
import { endOfRun } from '../machine-source.ts';
import type { LoopSource } from './loop-source.ts';
import { beginOf, isFailure, mostRelevant, waitAt } from './turns.ts';

export interface LoopRun {
  readonly component: string;
  readonly process: string;
  readonly machine: string;
  readonly standing: LoopStanding;
  /** The machine of another instance that is working. */
  readonly leader: string | undefined;
  /** Oldest first, each with its object if any pass has named it. A process that has ended has none. */
  readonly turns: readonly Turn[];
  readonly endUs: Micros;
}

export const SCHEDULER = 'kube-scheduler';
const MANAGER = 'kube-controller-manager';
const WORKLOAD_CONTROLLERS = ['deployment', 'replicaset', 'statefulset', 'daemon-set', 'job'].map(
  (name) => `${name}-controller`,
);

export function programOf(process: string): string {
  return process.split('/', 1)[0] ?? '';
}

export function chooseRun(source: LoopSource, { kind, name, follows }: BoxAddress): LoopRun | undefined {
  const { atUs } = source;
  const all = source.queues.filter(({ process }) => (programOf(process) === SCHEDULER) === (kind === 'scheduler'));
  const isComponent = kind === 'controller' && all.some(({ component }) => component === name);
  const program = programOf(name) || (kind === 'scheduler' ? SCHEDULER : MANAGER);
  const named = all.filter(({ component, process }) =>
    isComponent ? component === name : programOf(process) === program,
  );
  const component = kind === 'scheduler' ? SCHEDULER : isComponent ? name : busiest(named, follows, atUs);
  const queues = named.filter((queue) => kind === 'scheduler' || queue.component === component);
  const instance = !isComponent && name.includes('/') ? name : undefined;
  const alive = queues.filter(
    ({ process, createdUs }) => createdUs <= atUs && endOfRun(source, process, createdUs) > atUs,
  );
  const worked = queues
    .filter(({ workingUs = Infinity }) => workingUs <= atUs)
    .sort((one, other) => (one.workingUs ?? 0) - (other.workingUs ?? 0));
  const leader = worked.findLast((queue) => alive.includes(queue));
  const process = instance ?? (leader ?? worked.at(-1) ?? queues[0])?.process ?? '';
  const machine = source.machineOf(process) ?? queues.find((queue) => queue.process === process)?.machine;
  if (component === undefined || machine === undefined) return undefined;
  const own = alive.filter((queue) => queue.process === process);
  const standingOf = (): LoopStanding => {
    if (source.stateOf('machine', machine) === 'stopped') return 'off';
    const state = source.stateOf('process', process);
    if (state !== 'running') return state;
    if (own.some(({ keptFromUs }) => keptFromUs > atUs)) return 'unrecorded';
    if (own.some((queue) => worked.includes(queue))) return 'working';
    if (leader !== undefined) return 'standby';
    return queues.every(({ run, createdUs }) => run > 0 && createdUs > atUs) ? 'unrecorded' : 'starting';
  };
  const standing = standingOf();
  return {
    component,
    process,
    machine,
    standing,
    leader: leader?.process === process ? undefined : leader?.machine,
    turns: standing === 'unrecorded' ? [] : own.flatMap(namedTurns).sort((one, other) => beginOf(one) - beginOf(other)),
    endUs: endOfRun(source, process, atUs),
  };
}

function namedTurns(queue: QueueRecords): readonly Turn[] {
  const turns = queue.turns();
  const objects = new Map(turns.flatMap(({ key, object }) => (object === undefined ? [] : [[key, object] as const])));
  return turns.map((turn) => (turn.object === undefined ? { ...turn, object: objects.get(turn.key) } : turn));
}

/** The controller of the followed object, one that keeps failing, or that of the workload that changed last. */
function busiest(queues: readonly QueueRecords[], follows: string | undefined, atUs: Micros): string | undefined {
  const workloads = queues.filter(({ component }) => WORKLOAD_CONTROLLERS.includes(component));
  const usual = workloads.length > 0 ? workloads : queues;
  const newest = mostRelevant(
    usual.flatMap((queue) => queue.turns()),
    atUs,
  );
  const having = (test: (turn: Turn) => boolean): QueueRecords | undefined =>
    queues.find((queue) => queue.turns().some(test));
  const followed = follows === undefined ? undefined : having(({ object }) => object === follows);
  return (followed ?? having((turn) => isFailure(waitAt(turn, atUs))) ?? having((turn) => turn === newest) ?? usual[0])
    ?.component;
}
