// Decides where spare clusters wait: before the points to which a user is likely to go back.
import { undoableChange } from '../../cluster/time/undoable-change.ts';
import type { Cluster } from '../../index.ts';

/** A replay of this many events takes less than a tenth of a second. An idle cluster needs some minutes for them. */
const BEHIND_EVENTS = 4_000;
/** The following spare moves in steps of this many events, so that an idle cluster seldom wakes it. */
const STEP_EVENTS = 1_000;
/**
 * A history of more events also has spares after its first and second third. So no replay runs more than a third of it.
 */
const LONG_EVENTS = 12_000;
/** A spare needs as much memory as the running cluster. So a cluster beyond one of these limits has none. */
const LIMITS = { nodes: 20, pods: 200, inputs: 50_000, archiveBytes: 32 * 1024 * 1024 };

/**
 * Returns one count of events for each spare, the most urgent first. A spare waits one event before a change, because a
 * replay continues only from an earlier event. `firstEvent`: where the timeline begins. `lessonStart`: the first event
 * of the learner, if a lesson runs.
 */
export function spareGoals(cluster: Cluster, firstEvent: number, lessonStart: number | undefined): readonly number[] {
  const own = cluster.inputs.filter(({ eventCount }) => eventCount >= (lessonStart ?? 0));
  const changeBefore = (end: number): number | undefined =>
    undoableChange(
      cluster,
      own.filter(({ eventCount }) => eventCount < end),
    )?.eventCount;
  const last = changeBefore(Number.POSITIVE_INFINITY);
  const secondLast = last === undefined || lessonStart === undefined ? undefined : changeBefore(last);
  const following = followingGoal(cluster);
  const length = following - firstEvent;
  const thirds = length < LONG_EVENTS ? [] : [2, 1].map((count) => firstEvent + Math.floor((count * length) / 3));
  return [last && last - 1, following, secondLast && secondLast - 1, ...thirds].filter((goal) => goal !== undefined);
}

/** The goal of the spare that follows the running cluster. */
export function followingGoal({ eventCount }: Cluster): number {
  return eventCount - (eventCount % STEP_EVENTS) - BEHIND_EVENTS;
}

export function canHaveSpares({ inputs, inputsEndUs, parts: { store, machines } }: Cluster): boolean {
  return (
    inputsEndUs === undefined &&
    inputs.length <= LIMITS.inputs &&
    machines.nodes.length <= LIMITS.nodes &&
    (store.archive?.bytes ?? 0) <= LIMITS.archiveBytes &&
    store.listAt('pods').length <= LIMITS.pods
  );
}
