// Decides which differences between two runs are effects of the field, and which may be chance.
import type { Figures, RunMeasure } from './measures.ts';

/** With and without the change, for one seed. */
export type FigurePair = readonly [before: Figures, after: Figures];

export interface RunDifference {
  readonly measure: RunMeasure;
  /** For each seed. The first is that of the user's cluster. */
  readonly before: readonly number[];
  readonly after: readonly number[];
  readonly finding: 'gain' | 'loss' | 'chance' | 'same';
  /** The changed run has lost more, but a rollout without the edit would too. The finding is then `same`. */
  readonly isOfRollout?: true;
}

/** It leaves out the measures that the first pair has not tested. */
export function differencesOf(measures: readonly RunMeasure[], pairs: readonly FigurePair[]): readonly RunDifference[] {
  return measures.flatMap((measure) => {
    const tested = pairs.filter((pair) => pair.every((figures) => figures[measure.id] !== undefined));
    if (tested[0] !== pairs[0]) return [];
    const before = tested.map(([figures]) => figures[measure.id] ?? 0);
    const after = tested.map(([, figures]) => figures[measure.id] ?? 0);
    const finding = findingOf(measure, before, after);
    return [
      { measure, before, after, finding: finding !== 'same' && tested.length < pairs.length ? 'chance' : finding },
    ];
  });
}

/** An effect shows with every seed, and each changed run lies beyond all unchanged ones. */
function findingOf(
  { least = 1, isMoreBetter }: RunMeasure,
  before: readonly number[],
  after: readonly number[],
): RunDifference['finding'] {
  const differing = before.filter((value, seed) => Math.abs(value - (after[seed] ?? value)) >= least).length;
  if (differing === 0) return 'same';
  if (differing < before.length) return 'chance';
  if (Math.max(...after) < Math.min(...before)) return isMoreBetter ? 'loss' : 'gain';
  if (Math.min(...after) > Math.max(...before)) return isMoreBetter ? 'gain' : 'loss';
  return 'chance';
}
