// Rebuilds an earlier state of a cluster by running its logged inputs again. Equal options and inputs give an equal
// history.
import type { Cluster, ClusterOptions, LoggedInput } from '../cluster-types.ts';
import type { Micros } from '../../base/sim/sim.ts';

/** Where a replay stops. */
export type ReplayEnd =
  /** After all events and inputs of the instant. */
  | { readonly timeUs: Micros }
  /** After that many events, before the inputs that came there. */
  | { readonly eventCount: number }
  /**
   * After the event that commits the revision. The instants tell it from an equal revision before a restored backup.
   */
  | { readonly revision: number; readonly fromUs: Micros; readonly toUs: Micros }
  /** Exactly where the log was taken: after all of its inputs. */
  | Place;

/** A point in the history of a cluster. */
export interface Place {
  readonly eventCount: number;
  readonly atUs: Micros;
}

const EVENTS_BETWEEN_PAUSES = 16;

/** Creates a cluster and runs it with the inputs of `log` up to `end`. Later inputs are left out. */
export function replay(
  create: (options: ClusterOptions) => Cluster,
  options: ClusterOptions,
  log: readonly LoggedInput[],
  end: ReplayEnd,
): Cluster {
  const cluster = create(options);
  for (const steps = replaySteps(cluster, log, end); steps.next().done !== true;);
  return cluster;
}

/** Whether a replay of `log` to `end` passes through the present state of `cluster`, which has run only as a replay. */
export function canContinue(
  { inputs, eventCount, nowUs }: Cluster,
  log: readonly LoggedInput[],
  end: ReplayEnd,
): boolean {
  if ('eventCount' in end && eventCount >= end.eventCount) return false;
  if (
    'revision' in end ? nowUs >= end.fromUs : nowUs > ('timeUs' in end ? end.timeUs : 'atUs' in end ? end.atUs : nowUs)
  )
    return false;
  const next = log[inputs.length];
  if (next !== undefined && (next.eventCount < eventCount || next.atUs < nowUs)) return false;
  return inputs.every(
    (own, at) => own.input === log[at]?.input && own.eventCount === log[at].eventCount && own.atUs === log[at].atUs,
  );
}

/**
 * Like `replay`, for a new cluster or one that `canContinue`. It yields after some events, so that the caller can do
 * other work.
 */
export function* replaySteps(cluster: Cluster, log: readonly LoggedInput[], end: ReplayEnd): Generator<void, void> {
  cluster.computerCalls.isReplaying = true;
  yield* runLog(cluster, log, end);
  cluster.computerCalls.isReplaying = false;
}

function* runLog(cluster: Cluster, log: readonly LoggedInput[], end: ReplayEnd): Generator<void, void> {
  const isAtEnd = (): boolean => 'revision' in end && cluster.nowUs >= end.fromUs && cluster.revision >= end.revision;
  /** The log of another program may name events that never come. So both limits count. */
  function* runTo(eventCount: number, atUs: Micros): Generator<void, void> {
    while (
      cluster.eventCount < eventCount &&
      (cluster.nextUs() ?? Number.POSITIVE_INFINITY) <= atUs &&
      !isAtEnd() &&
      cluster.step()
    ) {
      if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
    }
  }
  for (let index = cluster.inputs.length; index < log.length; index++) {
    const { eventCount, atUs, input } = log[index] as LoggedInput;
    if ('timeUs' in end ? atUs > end.timeUs : 'eventCount' in end && !('atUs' in end) && eventCount >= end.eventCount)
      break;
    yield* runTo(eventCount, atUs);
    if (isAtEnd()) return;
    advance(cluster, atUs);
    cluster.apply(input);
    if (index % EVENTS_BETWEEN_PAUSES === 0) yield;
  }
  const endUs = 'timeUs' in end ? end.timeUs : 'atUs' in end ? end.atUs : undefined;
  const limitUs = 'revision' in end ? end.toUs : (endUs ?? Number.POSITIVE_INFINITY);
  yield* runTo('eventCount' in end ? end.eventCount : Number.POSITIVE_INFINITY, limitUs);
  if (endUs !== undefined) advance(cluster, endUs);
}

/** Other events of this instant may come later. So the clock moves only if no event is in the way. */
function advance(cluster: Cluster, toUs: Micros): void {
  if (cluster.nowUs < toUs && (cluster.nextUs() ?? Number.POSITIVE_INFINITY) > toUs) cluster.runUntil(toUs);
}
