// Builds the cluster of a link: by an exact replay, or else by running its commands again. It ends at the limits of links.
import { asRecorded } from '../../api/shared/releases/generations.ts';
import { RELEASE } from '../../base/release.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { bootLimitUs, createBootCheck } from '../../cluster/observe/boot-check.ts';
import type { Cluster, ClusterOptions, LoggedInput } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { withOwnVersions } from '../../cluster/time/own-versions.ts';
import { replaySteps } from '../../cluster/time/replay.ts';
import { inputIn, stateIn } from '../../cluster/time/session-format.ts';
import { withSharedKeys } from '../../cluster/wiring/cluster-keys.ts';
import { ScriptRunner } from '../computer/script-runner.ts';
import { type Link, LINK_LIMITS } from './link-format.ts';

const SCRIPT_LIMIT_MS = 600_000;
/** In another release, an input waits this long for the answer to the one before. */
const ANSWER_US = 1_000_000;
const MAX_OUTPUT = 20_000;
const EVENTS_BETWEEN_PAUSES = 16;

export type LinkOutcome =
  /** The history ran again to its recorded hash. */
  | { readonly type: 'exact' }
  /** Another release or build wrote the history, and its hash differs here. `rejected` counts the writes that were refused. */
  | { readonly type: 'repeated'; readonly release: string; readonly rejected: number }
  | { readonly type: 'stored' }
  | { readonly type: 'script'; readonly exitCode: number; readonly output: string };

interface LinkCluster {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  readonly outcome: LinkOutcome;
}

/** `checked`: the link's options. It yields after some events, so that the caller can do other work. */
export function* runLink(link: Link, checked: ClusterOptions): Generator<void, LinkCluster> {
  const { history, instantUs = 0, release = 'unknown' } = link;
  const options: ClusterOptions = {
    ...asRecorded(checked),
    podLimit: Math.min(checked.podLimit ?? LINK_LIMITS.pods, LINK_LIMITS.pods),
    hasSharedKeys: true,
    ...(history?.start && { resume: withSharedKeys(stateIn(history.start, 'history.start')) }),
  };
  const inputs = history?.inputs.map(inputIn) ?? [];
  const wrong = inputs.findIndex(({ atUs }, index) => atUs > (inputs[index + 1]?.atUs ?? instantUs));
  if (wrong >= 0) throw new Error(`its history.inputs[${wrong}] must come before the next input and before its instant`);
  if (history?.end !== undefined) {
    const cluster = createCluster(options);
    try {
      yield* limited(cluster, replaySteps(cluster, inputs, { eventCount: history.end.eventCount, atUs: instantUs }));
      if (cluster.traceHash === history.end.hash) return { cluster, options, outcome: { type: 'exact' } };
    } catch (error) {
      // The inputs of another release may fail at their recorded events, and still run at their times.
      if (release === RELEASE) throw error;
    }
  }
  const cluster = createCluster(options);
  yield* limited(cluster, runTo(cluster, cluster.nowUs + bootLimitUs(cluster), createBootCheck(cluster)));
  if (history === undefined) return { cluster, options, outcome: yield* limited(cluster, runScript(cluster, link)) };
  if (history.end === undefined) return { cluster, options, outcome: { type: 'stored' } };
  return {
    cluster,
    options,
    outcome: { type: 'repeated', release, rejected: yield* limited(cluster, repeat(cluster, inputs, instantUs)) },
  };
}

/** The result continues a sentence that begins with "it". */
export function exceededSize(cluster: Cluster): string | undefined {
  if (cluster.parts.store.listAt('pods').length > LINK_LIMITS.pods) return `has more than ${LINK_LIMITS.pods} pods`;
  return exceededWork(cluster, cluster.eventCount);
}

function exceededWork({ eventCount, parts }: Cluster, firstEvent: number): string | undefined {
  if (eventCount - firstEvent > LINK_LIMITS.events) return `needs more than ${LINK_LIMITS.events} events of the simulation`;
  return parts.machines.workers.length > LINK_LIMITS.workers ? `has more than ${LINK_LIMITS.workers} worker nodes` : undefined;
}

function* limited<Result>(cluster: Cluster, steps: Generator<void, Result>): Generator<void, Result> {
  const firstEvent = cluster.eventCount;
  for (;;) {
    const step = steps.next();
    const problem = exceededWork(cluster, firstEvent) ?? (step.done === true ? exceededSize(cluster) : undefined);
    if (problem !== undefined) throw new Error(`it ${problem}`);
    if (step.done === true) return step.value;
    yield;
  }
}

function* runTo(cluster: Cluster, untilUs: Micros, isDone = (): boolean => false): Generator<void, void> {
  while (!isDone()) {
    if ((cluster.nextUs() ?? Number.POSITIVE_INFINITY) > untilUs) return cluster.runUntil(Math.max(untilUs, cluster.nowUs));
    cluster.step();
    if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
  }
}

function* runScript(cluster: Cluster, { files, commands, instantUs = 0 }: Link): Generator<void, LinkOutcome> {
  const firstEvent = cluster.eventCount;
  const runner = new ScriptRunner(cluster, { files, hasStartTime: true, reasonToStop: () => exceededWork(cluster, firstEvent) });
  const { exitCode, output } = runner.run(commands.join('\n'), SCRIPT_LIMIT_MS);
  yield* runTo(cluster, instantUs);
  return { type: 'script', exitCode, output: output.slice(-MAX_OUTPUT) };
}

/** Applies each input at its time, because another release counts other events. Returns the number of rejected writes. */
function* repeat(cluster: Cluster, inputs: readonly LoggedInput[], instantUs: Micros): Generator<void, number> {
  // This release may need longer to start.
  const delayUs = Math.max(0, cluster.nowUs - (inputs[0]?.atUs ?? instantUs));
  const endedSessions = new Set<number>();
  let rejected = 0;
  for (const { atUs, input } of inputs) {
    yield* runTo(cluster, atUs + delayUs);
    // It answers a call that only the author's computer has got.
    if (input.type === 'reply') continue;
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
