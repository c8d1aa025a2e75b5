// Applies the inputs of a history at their times, for a simulator in which they do not replay exactly because it counts other events.
import type { Micros } from '../../base/sim/sim.ts';
import type { Cluster, Input, LoggedInput } from '../cluster-types.ts';
import { bootLimitUs, createBootCheck } from '../observe/boot-check.ts';
import { withOwnVersions } from './own-versions.ts';

/** An input waits this long for the answer to the one before. */
const ANSWER_US = 1_000_000;
const EVENTS_BETWEEN_PAUSES = 16;

/** Returns the number of rejected writes. `translate` can change an input, or leave it out. */
export function* repeatInputs(
  cluster: Cluster,
  inputs: readonly LoggedInput[],
  instantUs: Micros,
  translate = ({ input }: LoggedInput): Input | undefined => input,
): Generator<void, number> {
  // This release may need longer to start.
  const delayUs = Math.max(0, cluster.nowUs - (inputs[0]?.atUs ?? instantUs));
  const endedSessions = new Set<number>();
  let rejected = 0;
  for (const logged of inputs) {
    const { atUs } = logged;
    yield* runTo(cluster, atUs + delayUs);
    const input = translate(logged);
    // A reply answers a call that only the author's computer has got.
    if (input === undefined || input.type === 'reply') continue;
    if (input.type === 'disconnect') yield* runTo(cluster, atUs + delayUs + ANSWER_US, () => endedSessions.has(input.session));
    let isAnswered = !['api', 'connect', 'login', 'visit'].includes(input.type);
    cluster.apply(withOwnVersions(cluster, input), (output) => {
      isAnswered = true;
      if (output.type === 'end' && 'session' in input) endedSessions.add(input.session);
      if (output.type === 'api' && output.response.code >= 400 && 'request' in input && input.request.method !== 'GET') rejected++;
    });
    yield* runTo(cluster, cluster.nowUs + ANSWER_US, () => isAnswered);
  }
  yield* runTo(cluster, instantUs + delayUs);
  return rejected;
}

export function runToBoot(cluster: Cluster): Generator<void, void> {
  return runTo(cluster, cluster.nowUs + bootLimitUs(cluster), createBootCheck(cluster));
}

/** It yields after some events, so that the caller can do other work. */
export function* runTo(cluster: Cluster, untilUs: Micros, isDone = (): boolean => false): Generator<void, void> {
  while (!isDone()) {
    if ((cluster.nextUs() ?? Number.POSITIVE_INFINITY) > untilUs) return cluster.runUntil(Math.max(untilUs, cluster.nowUs));
    cluster.step();
    if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
  }
}
