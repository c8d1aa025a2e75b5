// Makes the lanes that show what a probe or a memory limit does to one pod, from the parts of the open boxes.
import type { Pod } from '../../../api/core/pod/types.ts';
import { counted } from '../../../base/text/phrases.ts';
import { placeLane } from '../../../explain/boxes/workload/pod-lanes.ts';
import { type PodLife, restartTimes } from '../../../explain/boxes/workload/pod-lives.ts';
import type { Situation } from '../../../explain/boxes/workload/situation.ts';
import type { TimeWindow } from '../../../explain/boxes/workload/workload-source.ts';
import { amountText } from '../../../pictures/inside/amounts.ts';
import type { Lane, LaneMark } from '../../../pictures/inside/lane-types.ts';
import type { PodBox } from '../../../pictures/inside/pod-types.ts';
import { podLanes } from '../../../pictures/inside/pod/pod-lanes.ts';
import type { MemoryCurve } from '../../runner/watch/memory-watch.ts';

/** What the lanes are about. `pods` is the usual chart of the workload. */
export type LaneFocus = 'memory' | 'probes' | 'pods';

/** The pod that has restarted most often in the window, among those that are left at its end. */
export function worstPod({ lives }: Situation, window: TimeWindow): PodLife | undefined {
  const left = lives.filter(
    ({ createdUs, last }) => createdUs <= window.toUs && last.metadata.deletionTimestamp === undefined,
  );
  return left.toSorted(
    (a, b) => restartsIn(b, window).length - restartsIn(a, window).length || b.createdUs - a.createdUs,
  )[0];
}

function restartsIn(life: PodLife, { fromUs, toUs }: TimeWindow): readonly number[] {
  return restartTimes(life).filter((atUs) => atUs >= fromUs && atUs <= toUs);
}

/** When the kernel killed a container for its memory. */
export function killsIn(curves: readonly MemoryCurve[], { fromUs, toUs }: TimeWindow): readonly number[] {
  const kills = curves.flatMap(({ state, samples }) => (state === 'killed' ? (samples.at(-1)?.atUs ?? []) : []));
  return kills.filter((atUs) => atUs >= fromUs && atUs <= toUs);
}

/** When it was ready, with a mark for each time that a container ended. */
export function podLane(situation: Situation, life: PodLife, curves: readonly MemoryCurve[], window: TimeWindow): Lane {
  const shownKills = killsIn(curves, window);
  const { length } = situation.pods.filter(({ phase }) => phase !== 'stopping');
  const [ends, noun] = shownKills.length > 0 ? [shownKills, 'kill'] : [restartsIn(life, window), 'restart'];
  const { bars } = placeLane(situation, 'Pod', [life], window);
  return {
    id: 'pod',
    name: length > 1 ? [`1 of ${length} pods`, 'One pod'] : 'Pod',
    need: 'needed',
    bars,
    marks: ends.map((atUs): LaneMark => ({ atUs, kind: 'kill', label: noun })),
    summary: { words: counted(ends.length, noun), tone: ends.length > 0 ? 'bad' : undefined },
  };
}

export function probeLanes(box: PodBox): readonly Lane[] {
  return podLanes(box)
    .lanes.filter(({ id }) => /\/(?:startup|liveness|readiness|back-off)$/.test(id))
    .map(({ passingProbeOf: _folds, ...lane }) => ({
      ...lane,
      need: lane.id.endsWith('/back-off') ? 'spare' : undefined,
    }));
}

/** Shows the container that comes nearest to its limit. */
export function memoryLane(pod: Pod, curves: readonly MemoryCurve[]): Lane {
  const fullness = ({ samples, limitBytes = 2 ** 40 }: MemoryCurve): number => peakOf([{ samples }]) / limitBytes;
  const fullest = curves.toSorted((a, b) => fullness(b) - fullness(a))[0];
  const lane = { id: 'memory', name: 'Memory', need: 'needed' } as const;
  if (fullest === undefined) {
    const hasStarted = pod.status.containerStatuses?.some(({ containerID }) => containerID !== undefined) === true;
    return { ...lane, summary: { words: hasStarted ? 'unknown' : 'not started' } };
  }
  const own = curves.filter(({ container }) => container === fullest.container);
  const value = own.at(-1)?.limitBytes;
  const limit = value === undefined ? undefined : { value, text: amountText('memory', value) };
  return { ...lane, summary: { words: 'no limit' }, curve: { runs: own.map(({ samples }) => samples), limit } };
}

export function peakOf(curves: readonly Pick<MemoryCurve, 'samples'>[]): number {
  return curves.flatMap(({ samples }) => samples).reduce((peak, { value }) => Math.max(peak, value), 0);
}
