// Step 3 of a question: chooses what the user should do. Each cause brings advice, but an injected fault or a recent
// edit can overrule it.
import type { Remedy } from '../../../base/text/remedy.ts';
import { inCluster, NO_ADVICE } from '../../../base/text/repair-harm.ts';
import type { Repair } from '../../../manifests/application/model-types.ts';
import type { Clear, Conclusion, Problem } from '../causes/find-cause.ts';
import { wordsOf } from '../diagnosis.ts';
import type { ActiveFault, WhySource } from '../question.ts';
import { mistakeRemedy } from '../remedies.ts';
import { breakingEdit, type Judge } from '../revisions/breaking-edit.ts';
import { rollbackOfEdit, rollbackRemedy } from '../revisions/rollback.ts';
import type { Why } from '../why-types.ts';
import { blamedEdit, undoAdvice, undoRemedy } from '../wording/breaking-edit.ts';
import { sentence } from '../words.ts';

export type ChosenAdvice = Pick<Why, 'next' | 'repair' | 'remedy' | 'reminder' | 'since'>;

export function chooseAdvice(conclusion: Conclusion, source: WhySource, judge: Judge): ChosenAdvice {
  if (conclusion.type === 'clear')
    return { ...undoRiskyEdit(conclusion, source, judge), ...adviceWithoutProblem(conclusion) };
  const own = adviceFrom(wordsOf(conclusion.finding).next);
  if (conclusion.type === 'excused') return own;
  const fault = conclusion.faults.at(-1);
  if (fault !== undefined) return endFault(fault, conclusion, own);
  if (conclusion.verdict !== 'broken') return own;
  const { stored, finding, cause } = conclusion;
  const remedy =
    (finding.mistake && mistakeRemedy(finding.mistake, source)) ?? rollbackRemedy(stored, finding, cause, source);
  const advice = { ...own, ...withRemedy(remedy) };
  return undoEdit(conclusion, advice, source, judge) ?? advice;
}

function adviceWithoutProblem({ remarks, firstAssumption, summary }: Clear): ChosenAdvice {
  const risks = remarks.map((remark) => wordsOf(remark));
  if (risks[0] === undefined)
    return firstAssumption === undefined ? adviceFrom(summary.next) : { next: firstAssumption.next };
  const advice = adviceFrom(risks[0].next);
  const curable = risks.find(({ next }) => next.remedy !== undefined);
  if (curable === undefined) return advice;
  const { state, because, next } = curable;
  return { ...advice, ...withRemedy(next.remedy), reminder: { state, because, repair: sentence(next.text) } };
}

function endFault(
  { id, repair, concerns }: ActiveFault,
  { finding: { lostNode } }: Problem,
  own: ChosenAdvice,
): ChosenAdvice {
  // The advice for a lost node undoes its fault too, and says what happens otherwise.
  const isUndone = lostNode !== undefined && concerns.includes(`node/${lostNode}`);
  return {
    ...(isUndone ? own : adviceFrom(inCluster(repair))),
    remedy: { label: repair, steps: [{ do: 'end-fault', id }] },
  };
}

/**
 * Names the edit that has broken the object. If the cause lies in a field that the user has left alone, the advice is
 * to undo that edit.
 */
function undoEdit(problem: Problem, advice: ChosenAdvice, source: WhySource, judge: Judge): ChosenAdvice | undefined {
  const { stored, finding, standing } = problem;
  const edit =
    standing === 'lasting' && finding.type !== 'superseded' ? breakingEdit(stored, finding, source, judge) : undefined;
  if (edit === undefined) return undefined;
  const since = blamedEdit(edit, source);
  const undo = rollbackOfEdit(edit.before, edit.present, finding, source) ?? undoRemedy(edit, source);
  if (!edit.isOtherSide) return { ...advice, since, ...withRemedy(advice.remedy ?? undo) };
  return {
    ...advice,
    since,
    ...adviceFrom(undoAdvice(edit, source, advice.repair)),
    ...withRemedy(undo ?? advice.remedy),
  };
}

/**
 * Names the edit since which a call may fail. The real program may not need that call, so the advice to undo it has a
 * condition.
 */
function undoRiskyEdit({ stored, remarks }: Clear, source: WhySource, judge: Judge): Pick<Why, 'since' | 'remedy'> {
  const facts = remarks[0]?.outcome === 'may-fail' ? remarks[0].facts : undefined;
  const edit = facts && breakingEdit(stored, facts, source, judge, true);
  if (facts === undefined || edit === undefined) return {};
  const undo = rollbackOfEdit(edit.before, edit.present, facts, source) ?? undoRemedy(edit, source);
  return {
    since: blamedEdit(edit, source),
    ...withRemedy(undo && { ...undo, label: 'Undo the change if it was a mistake' }),
  };
}

/**
 * Leaves out the edits of a repair, because an answer leaves the cluster, and an edit can have the value of a Secret.
 */
function adviceFrom({ edits: _edits, remedy, ...repair }: Repair = NO_ADVICE): ChosenAdvice {
  return { next: repair.text, ...(repair.text !== '' && { repair }), ...withRemedy(remedy) };
}

function withRemedy(remedy: Remedy | undefined): Pick<Why, 'remedy'> {
  return remedy === undefined ? {} : { remedy };
}
