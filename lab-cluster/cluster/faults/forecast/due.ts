// What is due in the live cluster: the deadlines of components that will pass unless something changes, and repairs
// with a set time.
// Simplified: a picture of the past has no countdowns.
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { type Deadline, type NotedDeadline, openDeadlines } from '../../../base/sim/deadlines.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { troubleOf } from '../../../components/node/kubelet/trouble.ts';
import type { DueRow } from '../../../explain/view-model/picture-types.ts';
import type { FaultRecord } from '../board.ts';
import type { World } from '../fault.ts';
import { millisOf } from '../parameters.ts';
import { programOf } from '../targets.ts';
import { leaderOf } from './consequences.ts';
import { isOutage, podsOn, readyNodes, REPLACING, toleratedS } from './nodes.ts';
import { Reach } from './reach.ts';

const SECOND_US = 1_000_000;
/** Kubelets renew their Lease every 10 s. */
const OVERDUE_US = 15 * SECOND_US;
const MAX_ROWS = 200;
const MANAGER = 'kube-controller-manager';

/** Whether a program on a machine can read and write objects. */
type Works = (program: string, machine: Machine['name']) => boolean;

/** The earliest first. */
export function dueRows(world: World, faults: readonly FaultRecord[]): readonly DueRow[] {
  const { kernel } = world;
  const reach = new Reach(world);
  const processes = new Map(
    kernel.processes().flatMap((each) => (each.up ? [[`${programOf(each.name)} ${each.machine.name}`, each]] : [])),
  );
  const works: Works = (program, machine) => {
    const process = processes.get(`${program} ${machine}`);
    return process !== undefined && reach.hasApi(process);
  };
  const notes = openDeadlines(kernel, kernel.nowUs).filter(({ deadline, owner }) =>
    works(programFor(deadline), owner.machine.name),
  );
  const rows = [
    ...silentNodeRows(world, notes, works),
    ...notes.flatMap((note) => rowOf(world, note, works) ?? []),
    ...faults.flatMap(repairRows),
  ];
  return merged(rows.sort((a, b) => a.atUs - b.atUs)).slice(0, MAX_ROWS);
}

function programFor({ kind, object }: Deadline): string {
  return kind === 'retry' ? 'kubelet' : kind === 'election' ? nameIn(object) : MANAGER;
}

function nameIn(object: string): string {
  return object.slice(object.lastIndexOf('/') + 1);
}

function silentNodeRows(world: World, notes: readonly NotedDeadline[], works: Works): readonly DueRow[] {
  // A late heartbeat alone proves nothing: the controller's watch may be behind, as after an election in etcd.
  const troubled = new Set(
    world.machines.nodes.flatMap((machine) => (troubleOf(machine) === undefined ? [] : [machine.name])),
  );
  const isSilent = ({ object, sinceUs }: Deadline): boolean =>
    !works('kubelet', nameIn(object)) || (troubled.has(nameIn(object)) && world.kernel.nowUs - sinceUs > OVERDUE_US);
  const silent = notes
    .map(({ deadline }) => deadline)
    .filter((deadline) => deadline.kind === 'not-ready' && isSilent(deadline));
  const ready = new Set(silent.length === 0 ? [] : readyNodes(world));
  return silent.flatMap(({ object, sinceUs, atUs }): readonly DueRow[] => {
    const node = nameIn(object);
    if (!ready.has(node)) return [];
    // Nodes of a zone get their taints in turns, so the evictions of several nodes are known only once they have them.
    const pods = silent.length > 1 || isOutage(world, [node]) ? [] : podsOn(world, [node]);
    const evictions = pods.map((pod) =>
      evictionRow(pod, sinceUs, atUs + toleratedS(pod, 'node.kubernetes.io/unreachable') * SECOND_US),
    );
    return [
      {
        kind: 'not-ready',
        title: 'NotReady',
        effect: 'Services drop its pods',
        sinceUs,
        atUs,
        node,
        objects: [object],
      },
      ...evictions.filter((row) => Number.isFinite(row.atUs)),
    ];
  });
}

function rowOf(world: World, { deadline, owner }: NotedDeadline, works: Works): DueRow | undefined {
  const { kind, object, sinceUs, atUs } = deadline;
  const found = kind === 'not-ready' ? undefined : world.store.objectAt(object);
  if (found === undefined || found.metadata.deletionTimestamp !== undefined) return undefined;
  const row = { kind, sinceUs, atUs, objects: [object] };
  if (kind === 'eviction')
    return isNodeBack(world, found as Pod) ? undefined : evictionRow(found as Pod, sinceUs, atUs);
  if (kind === 'schedule')
    return (found as CronJob).spec.suspend ? undefined : { ...row, title: 'Next run', effect: 'A new Job is due' };
  if (kind === 'retry')
    return isBackingOff(found as Pod)
      ? { ...row, title: 'Back-off ends', effect: 'The kubelet may try again', node: owner.machine.name }
      : undefined;
  const leader = leaderOf(world, nameIn(object));
  if (leader !== undefined && works(nameIn(object), leader.machine.name)) return undefined;
  return { ...row, title: 'Lease expires', effect: 'A standby takes over', process: leader?.name ?? nameIn(object) };
}

/** A node that is Ready again keeps its taint until the controller's next check. */
function isNodeBack({ store }: World, pod: Pod): boolean {
  const node = store.objectAt(`nodes/${pod.spec.nodeName}`) as KubeNode | undefined;
  const isReady = node?.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
  return (
    isReady &&
    (node.spec.taints ?? []).every(
      ({ key, effect }) => effect !== 'NoExecute' || /\/(unreachable|not-ready)$/.test(key),
    )
  );
}

function isBackingOff({ status: { containerStatuses = [], initContainerStatuses = [] } }: Pod): boolean {
  const all = [...containerStatuses, ...initContainerStatuses];
  return all.some(({ state }) => /BackOff$|^ErrImagePull$/.test(state?.waiting?.reason ?? ''));
}

function evictionRow(pod: Pod, sinceUs: number, atUs: number): DueRow {
  const effect = REPLACING.includes(controllerOf(pod)?.kind ?? '') ? 'Its pods are replaced' : 'Its pods are deleted';
  return {
    kind: 'eviction',
    title: 'Eviction',
    effect,
    sinceUs,
    atUs,
    node: pod.spec.nodeName ?? '',
    objects: [`pods/${keyOf(pod)}`],
  };
}

function repairRows({ values, beganUs, plan }: FaultRecord): readonly DueRow[] {
  const forUs = millisOf(values['for']) * 1000;
  return forUs > 0
    ? [{ kind: 'repair', title: 'Repair', effect: plan.repair, sinceUs: beganUs, atUs: beganUs + forUs, objects: [] }]
    : [];
}

/**
 * The evictions of a node within a second are one row. Of the instances that wait for a Lease, the first one counts.
 */
function merged(rows: readonly DueRow[]): readonly DueRow[] {
  const all: DueRow[] = [];
  const newest = new Map<string, { effect: string; readonly atUs: number; readonly objects: string[] }>();
  for (const row of rows) {
    const key = `${row.kind} ${row.node ?? row.process}`;
    const known = newest.get(key);
    if (row.kind === 'election' && known !== undefined) continue;
    if (row.kind === 'eviction' && known !== undefined && row.atUs - known.atUs < SECOND_US) {
      known.objects.push(...row.objects);
      if (known.effect !== row.effect) known.effect = 'Some pods are replaced';
      continue;
    }
    const own = { ...row, objects: [...row.objects] };
    newest.set(key, own);
    all.push(own);
  }
  return all;
}
