// Runs a cluster in steps, between which the caller can do other work.
import type { Micros } from '../../base/sim/sim.ts';
import type { Cluster } from '../cluster-types.ts';
import { bootLimitUs, createBootCheck } from '../observe/boot-check.ts';

const EVENTS_BETWEEN_PAUSES = 16;

/** Wraps the steps of a cluster, and can end them with an error. */
export type Guard = (cluster: Cluster, steps: Generator<void, void>) => Generator<void, void>;

export const unguarded: Guard = (_cluster, steps) => steps;

export function runToBoot(cluster: Cluster): Generator<void, void> {
  return runTo(cluster, cluster.nowUs + bootLimitUs(cluster), createBootCheck(cluster));
}

export function* runTo(cluster: Cluster, untilUs: Micros, isDone = (): boolean => false): Generator<void, void> {
  while (!isDone()) {
    if ((cluster.nextUs() ?? Number.POSITIVE_INFINITY) > untilUs)
      return cluster.runUntil(Math.max(untilUs, cluster.nowUs));
    cluster.step();
    if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
  }
}
