// Step 2 of a question: finds the cause of what was observed, and decides the verdict.
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { assumptionsOfAnswer, restartAssumptions } from '../assumptions.ts';
import type { Assumed } from '../records/containers.ts';
import { located } from '../cause-of-finding.ts';
import { type Cause, chainOf } from '../cause.ts';
import type { GatheredFacts } from '../facts/gather-facts.ts';
import { summaryOf } from '../healthy/summary-of.ts';
import type { Summary } from '../healthy/summary.ts';
import type { Inquiry } from '../inquiry.ts';
import { ownMistakes } from '../mistakes.ts';
import { type ActiveFault, type Finding, hasRecovered, isHarmless, type Remark, type WhySource } from '../question.ts';
import { remarksOf } from '../remarks.ts';
import { isWaiting, standingOf } from '../standing.ts';
import { isUncertain, isUnserved } from '../uncertainty.ts';
import type { Standing, Why, WhyAssumption } from '../why-types.ts';
import { faultsOf } from './active-faults.ts';

export type Conclusion = Clear | Excused | Problem;

interface Common extends Pick<GatheredFacts, 'stored' | 'object'>, Pick<Why, 'verdict' | 'cause' | 'place'> {
  readonly remarks: readonly Remark[];
  /** The injected faults that concern the object, oldest first. */
  readonly faults: readonly ActiveFault[];
  readonly assumptions: readonly WhyAssumption[];
}

/** No rule has found anything. The first remark leads the answer, or else the first assumption, or else the summary. */
export interface Clear extends Common {
  readonly type: 'clear';
  readonly summary: Summary;
  readonly firstAssumption: Assumed | undefined;
}

/** The state needs an explanation, but it is harmless, or comes from a gap of the simulation. */
export interface Excused extends Common {
  readonly type: 'excused';
  readonly finding: Finding;
  readonly cause: Cause;
  readonly standing: Standing;
}

export interface Problem extends Omit<Excused, 'type'> {
  readonly type: 'problem';
  /** The mistake that breaks the object, although what was observed would pass. */
  readonly foreseen: Mistake | undefined;
  readonly doubts: Pick<Why, 'isUncertain' | 'isUnserved'>;
}

export function findCause(facts: GatheredFacts, source: WhySource, inquiry: Inquiry): Conclusion {
  const { stored, object } = facts;
  const finding = inquiry.explain(object, facts.observation);
  const faults = faultsOf(source, object, inquiry.failingObjects());
  const remarks = remarksOf(stored, finding, source, inquiry.ask);
  const runsNow = finding === undefined || hasRecovered(finding);
  const assumed = [...facts.assumptions, ...(runsNow ? restartAssumptions(stored, source) : [])];
  const assumptions = assumptionsOfAnswer(assumed, finding, remarks);
  const common: Common = {
    stored,
    object,
    remarks,
    faults,
    assumptions,
    verdict: assumptions.length > 0 ? 'assumed' : 'works',
  };
  if (finding === undefined) return clearOf(common, assumed[0], source);

  const standing = standingOf(finding, stored, source, faults.length > 0);
  const excused: Excused = { ...common, type: 'excused', finding, standing, ...located(finding, stored, source) };
  return finding.isAssumed === true || isHarmless(finding) ? excused : problemOf(excused, facts.assumptions, source);
}

function clearOf(common: Common, firstAssumption: Assumed | undefined, source: WhySource): Clear {
  const [risk] = common.remarks;
  const summary = summaryOf(common.object, source);
  const isUnderWay = summary.isWaiting === true && risk === undefined && firstAssumption === undefined;
  const verdict = isUnderWay ? 'waiting' : common.verdict;
  return {
    ...common,
    type: 'clear',
    verdict,
    summary,
    firstAssumption,
    ...(risk && located(risk.facts ?? {}, common.stored, source)),
  };
}

function problemOf(found: Excused, assumptions: readonly Assumed[], source: WhySource): Problem {
  const { stored, finding, cause, standing } = found;
  const foreseen =
    standing === 'lasting' ? undefined : ownMistakes(stored, source).find(({ outcome }) => outcome === 'fails');
  const unbroken = isWaiting(standing, stored, finding) ? 'waiting' : found.verdict;
  const hasGap = assumptions.some(({ name }) => name !== 'stand-in' && name !== 'substitute' && name !== 'not-run');
  const doubts: Problem['doubts'] = {
    ...(isUncertain(stored, cause, hasGap, source.application()) && { isUncertain: true }),
    ...(chainOf(cause).some(isUnserved) && { isUnserved: true }),
  };
  return {
    ...found,
    type: 'problem',
    verdict: standing === 'lasting' || foreseen !== undefined ? 'broken' : unbroken,
    foreseen,
    doubts,
  };
}
