// What a What if was computed from, and whether the cluster is still in that state.
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { SpanId } from '../../lab-cluster/index.ts';

export interface Basis {
  /** A rewind begins another timeline. */
  readonly timeline: number | undefined;
  /** The user's newest action. */
  readonly newest: SpanId;
}

export function basisOf(lab: LabState | null | undefined): Basis {
  return { timeline: lab?.past?.timeline, newest: lab?.newest ?? 0 };
}

export function isOutdated(basis: Basis, lab: LabState | null | undefined): boolean {
  const { timeline, newest } = basisOf(lab);
  return timeline !== basis.timeline || newest !== basis.newest;
}
