// Separates an edit from its rollout. A workload without a preStop hook loses requests whenever its pods are replaced,
// whatever the reason.
import { counted, listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import type { LaneSubject } from '../subject.ts';
import type { RunDifference } from './differences.ts';
import { measuresOf } from './measures.ts';
import type { ReadingPair } from './readings.ts';

/** Two rollouts of the same pods differ by chance, so an edit must lose clearly more. */
const MARGIN = 1.5;
const LOSSES = measuresOf('copy', '').filter(({ id }) => id === 'failed' || id === 'downtime');

/**
 * Undefined if no plain rollout was run for this measure. Otherwise `rollout` means that the edit is not to blame for
 * the loss.
 */
export function blameFor(
  { measure, after }: Pick<RunDifference, 'measure' | 'after'>,
  readings: readonly ReadingPair[],
): 'edit' | 'rollout' | undefined {
  const plain = readings.flatMap(([, { ofPlainRollout }]) => ofPlainRollout?.[measure.id] ?? []);
  if (plain.length === 0 || after.every((value) => value === 0)) return undefined;
  const worst = Math.max(...plain);
  return worst === 0 || Math.min(...after) > worst * MARGIN + (measure.least ?? 1) ? 'edit' : 'rollout';
}

/**
 * Whether the newest pair has a loss that a plain rollout may explain. Once the rollout is to blame for a measure, no
 * further seed can change that.
 */
export function needsPlainRollout(readings: readonly ReadingPair[]): boolean {
  const { figures = {} } = readings.at(-1)?.[1] ?? {};
  // If every request got an answer, a moment without a ready pod has cost nothing.
  if (figures.failed === 0) return false;
  return LOSSES.some((measure) => {
    const after = readings.flatMap(([, each]) => each.figures[measure.id] ?? []);
    return (figures[measure.id] ?? 0) > 0 && blameFor({ measure, after }, readings) !== 'rollout';
  });
}

/** Sentences about a loss for which only the rollout is to blame. */
export interface RolloutLoss {
  readonly fact: string;
  readonly advice?: string;
}

export function rolloutLossOf(
  differences: readonly RunDifference[],
  subject: LaneSubject | undefined,
): RolloutLoss | undefined {
  const lossIn = (id: string): number =>
    differences.find(({ measure, isOfRollout }) => isOfRollout && measure.id === id)?.after[0] ?? 0;
  const failed = lossIn('failed');
  const downtime = lossIn('downtime');
  if (subject === undefined || failed + downtime === 0) return undefined;
  const loss = failed > 0 ? `${counted(failed, 'request')} failed` : `No pod was ready for ${periodText(downtime)}`;
  const fact = `${loss} while pods were replaced, as in any rollout of ${titleOf(subject.object)}.`;
  const containers = workloadOf(subject.object)?.spec.containers ?? [];
  const lacking = [
    ...(containers.some(({ readinessProbe }) => readinessProbe) ? [] : ['a readiness probe']),
    ...(containers.some(({ lifecycle }) => lifecycle?.preStop) ? [] : ['a short preStop sleep']),
  ];
  if (downtime > 0 || lacking.length === 0) return { fact };
  const advice = safe(`To prevent that in later rollouts, add ${listed(lacking)}`);
  return { fact, advice: `${advice.text}.` };
}
