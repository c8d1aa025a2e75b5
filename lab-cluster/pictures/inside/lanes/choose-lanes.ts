// Chooses the lanes that fit: passing probes fold into one lane, then the lanes that the card's sentence needs least
// go.
import type { Lane } from '../lane-types.ts';

export interface ShownLane extends Lane {
  /** The lanes that it stands for. */
  readonly folded?: readonly Lane[];
}

export function rowsOf(lanes: readonly Lane[]): number {
  return lanes.reduce(
    (sum, { curve, gauge, chart }) => sum + (chart?.limits.length ? 3 : (curve ?? gauge ?? chart) ? 2 : 1),
    0,
  );
}

/** Beyond `roomyRows`, passing probes fold. Beyond `maxRows`, lanes are left out. */
export function chooseLanes(
  lanes: readonly Lane[],
  maxRows: number,
  roomyRows = maxRows,
): { readonly shown: readonly ShownLane[]; readonly hidden: number } {
  const all = withFoldedProbes(lanes);
  if (rowsOf(lanes) <= (all.length < lanes.length ? Math.min(roomyRows, maxRows) : maxRows))
    return { shown: lanes, hidden: 0 };
  const rank = ({ need, passingProbeOf }: Lane): number =>
    need === 'needed' ? 0 : need === 'spare' ? 3 : passingProbeOf ? 2 : 1;
  const kept = new Set<Lane>();
  for (const lane of [...all].sort((a, b) => rank(a) - rank(b))) {
    // An indented lane would seem to belong to another one without its parent.
    const parent = all.slice(0, all.indexOf(lane) + 1).findLast(({ isIndented }) => !isIndented) ?? lane;
    if (rowsOf([...new Set([...kept, parent, lane])]) <= maxRows) kept.add(parent).add(lane);
  }
  return {
    shown: all.filter((lane) => kept.has(lane)),
    hidden: all.flatMap((lane) => (kept.has(lane) ? [] : (lane.folded ?? lane))).length,
  };
}

function withFoldedProbes(lanes: readonly Lane[]): readonly ShownLane[] {
  const foldable = lanes.filter(({ passingProbeOf, need }) => passingProbeOf !== undefined && need !== 'needed');
  return lanes.flatMap((lane): readonly ShownLane[] => {
    const folded = foldable.filter(({ passingProbeOf }) => passingProbeOf === lane.passingProbeOf);
    if (folded.length < 2 || !folded.includes(lane)) return [lane];
    if (lane !== folded[0]) return [];
    const marks = folded.flatMap((probe) => probe.marks ?? []).sort((a, b) => a.atUs - b.atUs);
    const words = marks.some(({ kind }) => kind === 'assumed') ? 'assumed' : 'pass now';
    return [{ ...lane, name: `${folded.length} probes`, summary: { words }, marks, notes: [], folded }];
  });
}
