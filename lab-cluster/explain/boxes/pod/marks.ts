// The named moments in the life of a pod.
import type { Period, PodHistory, PodMark } from '../../../pictures/inside/pod-history-types.ts';
import type { PodContainer } from '../../../pictures/inside/pod-types.ts';
import { earliest, lastEnd } from './periods.ts';
import type { PodFacts } from './pod-facts.ts';
import type { Life } from './runs.ts';

const FAULT_WORDS = { hang: 'hangs', fail: 'fails', leak: 'leaks', kill: 'killed' };

export function marksOf(
  facts: PodFacts,
  lives: readonly Life[],
  { ready, deletion, edit }: Pick<PodHistory, 'ready' | 'deletion' | 'edit'>,
): readonly PodMark[] {
  const endUs = deletion?.atUs ?? Infinity;
  const runs = lives.flatMap((life) => life.runs);
  const inits = lives
    .filter(({ role }) => role === 'init')
    .map((life) => life.runs.find(({ exit }) => exit?.code === 0));
  const isByExit = ({ untilUs = 0 }: Period): boolean =>
    runs.some((run) => Math.abs((run.untilUs ?? Infinity) - untilUs) < 1_500_000);
  const alive = [
    ...mark(facts.createdUs, 'created', 'action'),
    ...mark(inits.includes(undefined) ? undefined : inits.at(-1)?.untilUs, 'initialized', 'neutral'),
    ...mark(ready[0]?.fromUs, 'ready', lives.some(({ isAssumed }) => isAssumed) ? 'neutral' : 'good'),
    ...ready.filter((period) => !isByExit(period)).flatMap(({ untilUs }) => mark(untilUs, 'not ready', 'warning')),
    ...facts.faults.flatMap(({ fromUs, container, fault }) =>
      mark(fromUs, `${container} ${FAULT_WORDS[fault]}`, 'action'),
    ),
    ...facts.powerCutsUs.flatMap((atUs) => mark(atUs, 'node off', 'action')),
    ...mark(edit?.atUs, 'edited', 'action'),
    ...mark(
      edit?.isSubPath ? undefined : edit?.file.find(({ fromUs, isStale }) => fromUs > edit.atUs && !isStale)?.fromUs,
      'kubelet syncs',
      'neutral',
    ),
    ...lives.flatMap(({ role, runs: own }) =>
      own.flatMap(({ exit, untilUs }) => {
        if (exit === undefined || exit.by === 'fault' || (role === 'init' && exit.code === 0)) return [];
        if (exit.by === 'liveness' || exit.by === 'startup') return mark(untilUs, `${exit.by} kill`, 'bad');
        if (exit.by === 'stop' || exit.by === 'grace') return mark(untilUs, 'stopped', 'neutral');
        return mark(
          untilUs,
          exit.by === 'memory' ? 'OOM kill' : `exit ${exit.code}`,
          exit.code === 0 ? 'neutral' : 'bad',
        );
      }),
    ),
  ];
  const stopped = runs.filter(({ untilUs = Infinity }) => untilUs >= endUs && deletion !== undefined);
  const wasKilled = stopped.some(({ exit }) => exit?.by === 'grace');
  const delayed = stopped.flatMap(({ phases }) => (phases.some(({ phase }) => phase === 'preStop') ? phases : []));
  const signals = delayed.filter(({ phase }) => phase === 'SIGTERM' || phase === 'SIGTERM ignored');
  return [
    ...alive.filter(({ atUs }) => atUs < endUs),
    ...mark(deletion?.atUs, 'delete', 'action'),
    ...mark(earliest(...signals.map(({ fromUs }) => fromUs)), 'SIGTERM', 'warning'),
    ...mark(lastEnd(stopped), wasKilled ? 'SIGKILL' : 'exit', wasKilled ? 'bad' : 'neutral'),
  ].sort((a, b) => a.atUs - b.atUs);
}

/** What will happen to a container, unless something changes. */
export function dueMarks({ backOff, stopping, probes, role }: PodContainer): readonly PodMark[] {
  return [
    // The next try comes with the kubelet's next pass, up to 15 s later.
    ...mark(backOff?.dueUs, 'back-off ends', 'warning'),
    ...mark(stopping?.step === 'preStop' && role !== 'sidecar' ? stopping.dueUs : undefined, 'SIGTERM', 'warning'),
    ...mark(stopping?.step === 'SIGTERM ignored' ? stopping.dueUs : undefined, 'SIGKILL', 'bad'),
    ...mark(probes.find(({ probe }) => probe === 'liveness')?.decidesUs, 'liveness kill', 'bad'),
  ];
}

function mark(atUs: number | undefined, label: string, tone: PodMark['tone']): readonly PodMark[] {
  return atUs === undefined ? [] : [{ atUs, label, tone }];
}
