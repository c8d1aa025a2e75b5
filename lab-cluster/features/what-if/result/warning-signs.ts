// Finds the signs that a container has failed or will fail, although its workload may look well. A wrong repair often
// only postpones the failure.
import { lastingStatuses } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { ProbeKind } from '../../../components/node/pod-records.ts';
import type { Run } from '../../runner/run.ts';
import { storeKeyOf } from '../../runner/waiting.ts';
import type { Growth } from '../../runner/watch/memory-watch.ts';
import {
  exitsOf,
  lateExitOf,
  mustKeepRunning,
  probeResults,
  type WatchedContainer,
  watchedContainers,
} from '../../runner/watch/watched-containers.ts';

export type WarningSign = Sign & {
  /** The key of the workload. */
  readonly workload: string;
  readonly pod: Pod;
  readonly container: string;
};

type Sign =
  /** `probe` is the one for which the kubelet has stopped it. */
  | { readonly type: 'ended'; readonly isOutOfMemory: boolean; readonly probe: ProbeKind | undefined }
  | { readonly type: 'back-off' }
  | { readonly type: 'probe-fails'; readonly probe: ProbeKind }
  | ({ readonly type: 'memory-grows' } & Growth);

/** Exits before `sinceUs` don't count. The gravest sign of each container comes first. */
export function warningSigns(
  { cluster, memory }: Run,
  keys: readonly string[],
  sinceUs: Micros,
): readonly WarningSign[] {
  const lasting = watchedContainers(cluster, keys).filter(({ placed }) => placed.role !== 'init');
  return lasting.flatMap((watched) => {
    const { pod } = watched;
    const container = watched.placed.container.name;
    const growth = memory.growthOf(pod.metadata.uid, container);
    const signs: readonly Sign[] = [
      ...endSigns(watched, sinceUs),
      ...probeSigns(watched, sinceUs),
      ...(growth === undefined ? [] : [{ type: 'memory-grows', ...growth } as const]),
    ];
    return signs.map((sign) => ({ ...sign, workload: storeKeyOf(cluster, watched.workload), pod, container }));
  });
}

function endSigns(watched: WatchedContainer, sinceUs: Micros): readonly Sign[] {
  const { records, pod, placed } = watched;
  const probes = records.filter((record) => record.kind === 'probe');
  const fatal = probes.findLast(
    ({ probe, result, decidedUs = 0 }) => probe !== 'readiness' && result === 'failed' && decidedUs > sinceUs,
  );
  const exit = exitsOf(watched).findLast(({ atUs }) => atUs > sinceUs);
  if (exit === undefined) {
    const status = lastingStatuses(pod).find(({ name }) => name === placed.container.name);
    return status?.state?.waiting?.reason === 'CrashLoopBackOff' ? [{ type: 'back-off' }] : [];
  }
  // A container of a Job is meant to end, and the kubelet then stops its sidecars.
  const isPlanned = !mustKeepRunning(watched) && (exit.exitCode === 0 || exit.wasStopped) && fatal === undefined;
  if (isPlanned || exit === lateExitOf(watched)) return [];
  return [{ type: 'ended', probe: fatal?.probe, isOutOfMemory: exit.reason === 'OOMKilled' }];
}

function probeSigns(watched: WatchedContainer, sinceUs: Micros): readonly Sign[] {
  const fails = (probe: ProbeKind): boolean => {
    const results = probeResults(watched, probe);
    const newest = results.at(-1);
    // The first tries of a healthy program may fail, and an unready pod is no secret.
    const counted = results.filter((each, index) => index > 0 || (probe === 'liveness' && each === newest));
    // The kubelet discards a probe that it cannot send, and the warning about that is a question.
    return counted.some((each) => each.result === 'failed' && (each.lastUs > sinceUs || each === newest));
  };
  return (['liveness', 'readiness'] as const).filter(fails).map((probe) => ({ type: 'probe-fails', probe }));
}
