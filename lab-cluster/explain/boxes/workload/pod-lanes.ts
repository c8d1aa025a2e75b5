// The lanes that several kinds of workloads have: the chart of all pods, the requests, and the pods of one place.
import type { Lane, LaneBar, LaneMark } from '../../../pictures/inside/lane-types.ts';
import { isOfRevision } from '../../judge/revisions/pod-revision.ts';
import { podChart } from './pod-chart.ts';
import { type PodLife, type PodPhase, readyRestarts, revisionsAt } from './pod-lives.ts';
import type { Situation } from './situation.ts';
import { requestsLane } from './workload-requests.ts';
import type { TimeWindow } from './workload-source.ts';

/** More places than this become one chart. */
export const MAX_PLACE_LANES = 6;

export function chartLane({ source, lives, requests }: Situation, window: TimeWindow): Lane {
  return { id: 'pods', name: 'Pods', chart: podChart(source, lives, requests, window), need: 'needed' };
}

/** A workload that nothing calls has none. */
export function trafficLanes({ source, service, requests }: Situation, window: TimeWindow): readonly Lane[] {
  return service === undefined && requests.length === 0 ? [] : [requestsLane(source, requests, window)];
}

/** `lives` are the pods that had this ordinal or node, one after the other. */
export function placeLane(
  { source, isAssumed }: Situation,
  name: string,
  lives: readonly PodLife[],
  window: TimeWindow,
): Lane {
  const [newest] = revisionsAt(source, window.toUs);
  const shown = lives.filter(({ createdUs, goneUs }) => createdUs <= window.toUs && goneUs >= window.fromUs);
  const bars = shown.flatMap((life, index) => {
    const isOld = newest !== undefined && !isOfRevision(life.last, newest);
    const ready = {
      tone: isAssumed ? 'assumed' : 'good',
      words: index > 0 ? ['new pod, ready', 'new pod', 'new'] : 'ready',
    } as const;
    return phaseBars(life, {
      ready: isOld ? { tone: 'human', words: ['old, ready', 'old'] } : ready,
      starting: { tone: 'starting', words: 'starting' },
      waiting: { tone: 'warn', words: 'waiting' },
      warming: { tone: 'starting', words: 'not yet available' },
      failing: { tone: 'bad', words: 'failing' },
      stopping: { tone: 'idle', words: life.goneUs === Infinity ? 'stopping' : 'stopped' },
    });
  });
  const marks = shown.flatMap(readyRestarts).map((atUs): LaneMark => ({ atUs, kind: 'kill', label: 'restarted' }));
  const isEventful = shown.length > 1 || marks.length > 0 || bars.some(({ tone }) => tone === 'bad');
  return { id: name, name, bars, ...(marks.length > 0 && { marks }), need: isEventful ? 'needed' : undefined };
}

/** A restart ends a bar, also if the pod stays ready. */
export function phaseBars(
  life: PodLife,
  looks: Partial<Record<PodPhase, Pick<LaneBar, 'tone' | 'words'>>>,
): readonly LaneBar[] {
  const restarts = readyRestarts(life).map((atUs) => ({ atUs, phase: 'ready' as const }));
  const phases = [...life.phases, ...restarts].sort((a, b) => a.atUs - b.atUs);
  return phases.flatMap(({ atUs, phase }, index) => {
    const look = looks[phase];
    return look === undefined ? [] : [{ ...look, fromUs: atUs, toUs: phases[index + 1]?.atUs }];
  });
}
