// Gives the requirements their marks when the application hasn't started as a whole.
import type { Stated } from '../stated.ts';
import type { MilestoneRun } from './milestone-run.ts';
import { playStep } from './steps.ts';
import { attempt, type Unmet } from './unmet.ts';

/** These steps show that something is absent, which proves nothing while objects are missing. */
const NEED_EVERYTHING = new Set(['internal', 'guarded', 'reserves']);

/**
 * The failure goes to one of this milestone's own requirements: the first that the applied part doesn't meet, or else
 * the very first. Other failures may only follow from it, so those requirements count as not tried, and so do those of
 * earlier milestones.
 */
export function marksAfterFailedStart(
  run: MilestoneRun,
  stated: readonly Stated[],
  failure: Unmet,
): Map<Stated | undefined, Unmet | undefined> {
  const own = stated.filter(({ goal }) => goal !== undefined);
  const marks = new Map<Stated | undefined, Unmet | undefined>();
  let blamed: Stated | undefined;
  for (const requirement of run.isPartial ? own : []) {
    if (requirement.steps.some(({ type }) => NEED_EVERYTHING.has(type))) continue;
    const unmet = attempt(() => requirement.steps.forEach((step) => playStep(run, step)));
    if (unmet === undefined) marks.set(requirement, undefined);
    else blamed ??= requirement;
  }
  return marks.set(blamed ?? own.find((requirement) => !marks.has(requirement)) ?? own[0], failure);
}
