// A run in a copy of the user's cluster, which repeats the user's inputs if it has any. It stops at any time, and goes
// on from there.
import type { Micros } from '../../../base/sim/sim.ts';
import type { Cluster, LoggedInput } from '../../../cluster/cluster-types.ts';
import { runningTraffic, trafficAction } from '../../../cluster/traffic/traffic-action.ts';
import { runningLoads } from '../../../cluster/traffic/workload-load.ts';
import { slot } from '../../../base/sim/machine.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { Run } from '../../runner/run.ts';
import type { Wait } from '../../runner/waiting.ts';
import { Census } from './census.ts';
import { WorkloadLog } from './workload-log.ts';

/**
 * It yields after some events, so that the caller can do other work. If it yields a promise, the caller must wait for
 * that.
 */
export type Steps<Result = void> = Generator<Promise<unknown> | void, Result>;

const EVENTS_BETWEEN_PAUSES = 32;

export class CopyRun extends Run {
  readonly census: Census;
  inputs: readonly LoggedInput[];
  /** The requests that What if adds are sent while this holds. */
  addsTraffic = false;
  readonly #logs = new Map<string, WorkloadLog>();
  readonly #agenda: { readonly atUs: Micros; readonly act: () => void }[] = [];
  #next = 0;

  constructor(cluster: Cluster, inputs: readonly LoggedInput[] = []) {
    super(cluster);
    this.inputs = inputs;
    this.census = new Census(cluster.parts.store);
    cluster.computerCalls.isReplaying = true;
  }

  /**
   * While this holds, each input comes after the same event as in the user's cluster. Later it only comes at the same
   * time.
   */
  protected get isExact(): boolean {
    return false;
  }

  protected apply({ input }: LoggedInput): Steps | undefined {
    this.cluster.apply(input);
    return undefined;
  }

  get hasTraffic(): boolean {
    return this.addsTraffic || this.#senders().length > 0;
  }

  /** A load stays, because it costs little and an autoscaler depends on it. */
  stopTraffic(): void {
    this.addsTraffic = false;
    for (const target of this.#senders()) this.cluster.act(trafficAction({ action: 'stop', target }));
  }

  #senders(): readonly string[] {
    const { parts } = this.cluster;
    const loaded = runningLoads(parts.machines).map(({ target }) => target);
    return runningTraffic(parts).flatMap(({ target }) => (loaded.includes(target) ? [] : target));
  }

  logOf(workload: string): WorkloadLog {
    return slot(this.#logs, workload, () => new WorkloadLog(workload));
  }

  /** Acts before the events and inputs of that instant. */
  at(atUs: Micros, act: () => void): void {
    this.#agenda.push({ atUs, act });
    this.#agenda.sort((a, b) => a.atUs - b.atUs);
  }

  *runTo(untilUs: Micros): Steps {
    for (
      let logged = this.inputs[this.#next];
      logged !== undefined && logged.atUs <= untilUs;
      logged = this.inputs[++this.#next]
    ) {
      const { atUs, eventCount } = logged;
      yield* this.advance(
        atUs,
        () => this.isExact && this.cluster.eventCount >= eventCount && this.cluster.nowUs >= atUs,
      );
      yield* this.apply(logged) ?? [];
    }
    yield* this.advance(untilUs, () => false);
  }

  protected *advance(untilUs: Micros, isDone: () => boolean): Steps {
    const { cluster, census } = this;
    while (!isDone()) {
      const nextUs = cluster.nextUs() ?? Infinity;
      const dueUs = this.#agenda[0]?.atUs ?? Infinity;
      if (dueUs <= Math.min(nextUs, untilUs)) {
        if (cluster.nowUs < dueUs && dueUs < nextUs) cluster.runUntil(dueUs);
        this.#agenda.shift()?.act();
        continue;
      }
      if (nextUs > untilUs) return cluster.nowUs < untilUs ? cluster.runUntil(untilUs) : undefined;
      cluster.step();
      if (census.isBehind) this.catchUp();
      this.memory.look();
      if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
    }
  }

  /** Notes the writes since the last step. Call it after other code has run the cluster. */
  catchUp(): void {
    for (const change of this.census.catchUp()) {
      const { root, key, object } = change.member;
      if (workloadOf(object) !== undefined) this.logOf(root).note(change, this.cluster.nowUs);
      if (root !== key && object.kind !== 'Pod' && workloadOf(object) !== undefined)
        this.logOf(key).note(change, this.cluster.nowUs);
    }
  }
}

/** Runs all of them side by side, for as long as a wait of the runner asks. */
export function* passing(wait: Wait<unknown>, ...runs: readonly CopyRun[]): Steps {
  for (const seconds of wait) {
    const untilUs = Math.max(...runs.map(({ cluster }) => cluster.nowUs)) + seconds * 1e6;
    for (const run of runs) yield* run.runTo(untilUs);
  }
}

export function* awaited<Result>(promise: Promise<Result>): Steps<Result> {
  let result: Result | undefined;
  yield promise.then((value) => (result = value));
  return result as Result;
}
