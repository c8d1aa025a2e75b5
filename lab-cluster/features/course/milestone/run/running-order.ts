// Saves work in a check, which has the requirements of all milestones so far.
import type { RequirementStep } from '../requirement.ts';
import type { Stated } from '../stated.ts';

/**
 * A second copy of the application would slow down all that follows. An implied step needs the results of the others.
 */
export function inRunningOrder(stated: readonly Stated[]): readonly Stated[] {
  const rank = (requirement: Stated): number => {
    if (requirement.steps.some(({ namespace }) => namespace !== undefined)) return 2;
    return impliedSteps(requirement, stated).length > 0 ? 1 : 0;
  };
  return stated.toSorted((a, b) => rank(a) - rank(b));
}

/** The steps that need not run if the harder ones of later milestones have passed. */
export function impliedSteps({ steps, milestone }: Stated, stated: readonly Stated[]): readonly RequirementStep[] {
  const isAtHome = (some: readonly RequirementStep[]): boolean =>
    some.every(({ namespace }) => namespace === undefined);
  const later = stated
    .filter((each) => each.milestone > milestone && isAtHome(each.steps))
    .flatMap((each) => each.steps);
  return isAtHome(steps) ? steps.filter((step) => isImplied(step, later)) : [];
}

/** A rollout adds pods, and shows that a controller replaces them. */
function isImplied(step: RequirementStep, later: readonly RequirementStep[]): boolean {
  if (step.type !== 'grow' && step.type !== 'replace') return false;
  if (step.keeps !== undefined || (step.type === 'replace' && step.isLossless)) return false;
  const proven = later.flatMap((other) => {
    if (other.type === 'release' && other.isLossless && !other.isBroken) return other.tiers;
    return other.type === 'replace' && step.type === 'replace' && other.keeps !== undefined ? other.tiers : [];
  });
  return step.tiers.every(({ image }) => proven.some((tier) => tier.image === image));
}
