// Builds the cluster of a link: by an exact replay, from its stored result, or by running its commands again, within the limits.
import { asRecorded } from '../../api/shared/releases/generations.ts';
import { RELEASE } from '../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { repeatInputs, runTo, runToBoot } from '../../cluster/time/repeat-inputs.ts';
import type { Missing } from '../../cluster/time/snapshots/missing.ts';
import { startSnapshot } from '../../cluster/time/snapshots/start-snapshot.ts';
import { replaySteps } from '../../cluster/time/replay.ts';
import { inputIn, snapshotIn, stateIn } from '../../cluster/time/session-format.ts';
import { withSharedKeys } from '../../cluster/wiring/cluster-keys.ts';
import { ScriptRunner } from '../computer/script-runner.ts';
import { type Link, LINK_LIMITS } from './link-format.ts';
import { withAllUids } from './packing/unused-uids.ts';

const SCRIPT_LIMIT_MS = 600_000;
const MAX_OUTPUT = 20_000;

export type LinkOutcome =
  /** The history ran again to its recorded hash. */
  | { readonly type: 'exact' }
  /** The hash differs here, and the link has no result. `rejected` counts the writes that were refused. */
  | { readonly type: 'repeated'; readonly release: string; readonly rejected: number }
  /** `release` wrote a history whose hash differs here. It is absent if the link has no history. */
  | { readonly type: 'stored'; readonly release?: string; readonly missing: readonly Missing[] }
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
    // Only a link that pauses at an instant promises one exact state.
    ...(link.instantUs === undefined ? checked : asRecorded(checked)),
    podLimit: Math.min(checked.podLimit ?? LINK_LIMITS.pods, LINK_LIMITS.pods),
    hasSharedKeys: true,
    ...(history?.start && { resume: withSharedKeys(stateIn(history.start, 'history.start')) }),
  };
  const result = link.result && snapshotIn(link.result, 'result.');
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
      if (release === RELEASE && result === undefined) throw error;
    }
  }
  if (result !== undefined) {
    const { eventsBefore: _, ...settings } = options;
    const { missing, ...started } = yield* startSnapshot(
      settings,
      { ...result, state: withSharedKeys(withAllUids(result.state)) },
      limited,
    );
    return { ...started, outcome: { type: 'stored', ...(history && { release }), missing } };
  }
  const cluster = createCluster(options);
  yield* limited(cluster, runToBoot(cluster));
  if (history === undefined) return { cluster, options, outcome: yield* limited(cluster, runScript(cluster, link)) };
  if (history.end === undefined)
    return { cluster, options, outcome: { type: 'stored', missing: [{ type: 'unknownFaults' }, { type: 'unknownFiles' }] } };
  return {
    cluster,
    options,
    outcome: { type: 'repeated', release, rejected: yield* limited(cluster, repeatInputs(cluster, inputs, instantUs)) },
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

function* runScript(cluster: Cluster, { files, commands, instantUs = 0 }: Link): Generator<void, LinkOutcome> {
  const firstEvent = cluster.eventCount;
  const runner = new ScriptRunner(cluster, { files, hasStartTime: true, reasonToStop: () => exceededWork(cluster, firstEvent) });
  const { exitCode, output } = runner.run(commands.join('\n'), SCRIPT_LIMIT_MS);
  yield* runTo(cluster, instantUs);
  return { type: 'script', exitCode, output: output.slice(-MAX_OUTPUT) };
}
