// Says which part of a cluster's past can be reached, and how exactly.
import type { Micros } from '../../base/sim/sim.ts';
import type { Cluster } from '../cluster-types.ts';
import type { KeptRevision } from './archive-segment.ts';

export interface Reach {
  /** The oldest revision that can be looked at or restored. */
  readonly oldest: KeptRevision;
  /** From this revision on, every one can. Before it, only the keyframes can. */
  readonly complete: KeptRevision;
  readonly keyframes: number;
  /** A rewind reaches every instant from here on … */
  readonly rewindFromUs: Micros;
  /** … and before this one. Absent: up to the present. */
  readonly rewindBeforeUs?: Micros;
  /** Estimated memory of the old versions. */
  readonly archiveBytes: number;
}

/** `startUs`: the instant at which the cluster was created. */
export function reachOf(cluster: Cluster, startUs: Micros): Reach {
  const { archive } = cluster.parts.store;
  const segments = archive?.segments ?? [];
  const present = { revision: cluster.revision, timeUs: cluster.nowUs };
  // A cluster that continues with etcd's history has older revisions, but the picture lacks the processes and the trace
  // of that time.
  const sinceStart = (kept: KeptRevision): KeptRevision =>
    kept.timeUs >= startUs ? kept : { revision: cluster.parts.store.revisionAt(startUs), timeUs: startUs };
  const oldest = sinceStart(segments[0]?.first ?? present);
  return {
    oldest,
    complete: sinceStart(segments.findLast(({ keyframes }) => keyframes > 0)?.firstComplete ?? oldest),
    keyframes: segments.reduce((sum, { keyframes }) => sum + keyframes, 0),
    rewindFromUs: startUs,
    ...(cluster.inputsEndUs !== undefined && { rewindBeforeUs: cluster.inputsEndUs }),
    archiveBytes: archive?.bytes ?? 0,
  };
}

/** `00:04:26` */
export function clockOf(timeUs: Micros): string {
  const seconds = Math.floor(timeUs / 1_000_000);
  return [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
}

/** Two sentences for users. Each is the placeholder of a picker, which cuts off what doesn't fit on one line. */
export function reachText({ complete, keyframes, rewindFromUs, rewindBeforeUs }: Reach): readonly [string, string] {
  const since = `${complete.revision} (${clockOf(complete.timeUs)})`;
  return [
    keyframes === 0
      ? `You can view or restore any revision since revision ${since}.`
      : `You can view or restore any revision since ${since}, and some earlier ones.`,
    rewindBeforeUs === undefined
      ? `You can rewind to any moment from ${clockOf(rewindFromUs)} to now.`
      : `You can rewind from ${clockOf(rewindFromUs)} to ${clockOf(rewindBeforeUs)}, when the log of inputs became full.`,
  ];
}
