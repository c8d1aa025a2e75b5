// Builds the cluster of a link: by an exact replay, by a repetition, from its stored result, or by running its
// commands, within the limits.
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { reopen } from '../../cluster/time/reopen/reopen.ts';
import { outcomeOf, type ReopenOutcome } from '../../cluster/time/reopen/reopened-text.ts';
import { repeatHistory } from '../../cluster/time/reopen/repeat-history.ts';
import { runTo, runToBoot } from '../../cluster/time/run-to.ts';
import type { Snapshot } from '../../cluster/time/snapshots/snapshot.ts';
import { inputIn, snapshotIn, stateIn } from '../../cluster/time/session-format.ts';
import { withSharedKeys } from '../../cluster/wiring/cluster-keys.ts';
import { ScriptRunner } from '../computer/script-runner.ts';
import { type Link, LINK_LIMITS } from './link-format.ts';
import { withAllUids } from './packing/unused-uids.ts';

const SCRIPT_LIMIT_MS = 600_000;
const MAX_OUTPUT = 20_000;

export type LinkOutcome =
  /**
   * The hash differs here, and the link has no result with which to check the repetition. `rejected` counts the writes
   * that were refused.
   */
  | { readonly type: 'unchecked'; readonly release: string; readonly rejected: number }
  /**
   * `release` wrote a history that does not replay exactly. It is absent after an exact replay, and if the link has no
   * history.
   */
  | (ReopenOutcome & { readonly release?: string })
  | { readonly type: 'script'; readonly exitCode: number; readonly output: string };

interface LinkCluster {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  readonly outcome: LinkOutcome;
  /** If it has started from the link's result: that snapshot, and the repetition of its history. */
  readonly snapshot?: Snapshot;
  readonly past?: Pick<LinkCluster, 'cluster' | 'options'>;
}

/** `checked`: the link's options. It yields after some events, so that the caller can do other work. */
export function* runLink(link: Link, checked: ClusterOptions): Generator<void, LinkCluster> {
  const { history, instantUs = 0, release = 'unknown' } = link;
  const options: ClusterOptions = {
    ...checked,
    podLimit: Math.min(checked.podLimit ?? LINK_LIMITS.pods, LINK_LIMITS.pods),
    hasSharedKeys: true,
    ...(history?.start && { resume: withSharedKeys(stateIn(history.start, 'history.start')) }),
  };
  const result = link.result && snapshotIn(link.result, 'result.');
  const inputs = history?.inputs.map(inputIn) ?? [];
  const wrong = inputs.findIndex(({ atUs }, index) => atUs > (inputs[index + 1]?.atUs ?? instantUs));
  if (wrong >= 0)
    throw new Error(`its history.inputs[${wrong}] must come before the next input and before its instant`);
  const saved = history && {
    release,
    options,
    inputs,
    end: { eventCount: history.end.eventCount, atUs: instantUs },
    hash: history.end.hash,
  };
  if (result !== undefined) {
    const { eventsBefore: _, ...settings } = options;
    const snapshot = { ...result, state: withSharedKeys(withAllUids(result.state)) };
    const opened = yield* reopen(saved, { snapshot, settings, written: result }, limited);
    return { ...opened, outcome: { ...outcomeOf(opened), ...(history && opened.way !== 'replayed' && { release }) } };
  }
  if (saved !== undefined) {
    const repetition = yield* repeatHistory(saved, limited);
    return {
      ...repetition,
      outcome: repetition.hasSameHash
        ? { type: 'replayed' }
        : { type: 'unchecked', release, rejected: repetition.rejected },
    };
  }
  const cluster = createCluster(options);
  yield* limited(cluster, runToBoot(cluster));
  return { cluster, options, outcome: yield* limited(cluster, runScript(cluster, link)) };
}

/** The result continues a sentence that begins with "it". */
export function exceededSize(cluster: Cluster): string | undefined {
  if (cluster.parts.store.listAt('pods').length > LINK_LIMITS.pods) return `has more than ${LINK_LIMITS.pods} pods`;
  return exceededWork(cluster, cluster.eventCount);
}

function exceededWork({ eventCount, parts }: Cluster, firstEvent: number): string | undefined {
  if (eventCount - firstEvent > LINK_LIMITS.events)
    return `needs more than ${LINK_LIMITS.events} events of the simulation`;
  return parts.machines.workers.length > LINK_LIMITS.workers
    ? `has more than ${LINK_LIMITS.workers} worker nodes`
    : undefined;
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
  const runner = new ScriptRunner(cluster, {
    files,
    hasStartTime: true,
    reasonToStop: () => exceededWork(cluster, firstEvent),
  });
  const { exitCode, output } = runner.run(commands.join('\n'), SCRIPT_LIMIT_MS);
  yield* runTo(cluster, instantUs);
  return { type: 'script', exitCode, output: output.slice(-MAX_OUTPUT) };
}
