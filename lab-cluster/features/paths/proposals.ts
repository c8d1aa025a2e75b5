// Chooses what a learner should practise today, and says why. A reason never names a goal or a lesson, which could give
// the answer away.
import type { ExamName } from '../exam/curricula.ts';
import { findStep } from './course-index.ts';
import type { CourseIndex, Learner, Step, Today } from './course-types.ts';
import { chosenPath } from './path-state.ts';
import { type DatedResult, daysSince, dayText, isSolved, latestResults, resultsOf } from './results.ts';
import { shortDomain, strengthOf } from './strength.ts';

/** A solved step comes back after each of these pauses, and then no more. */
const REPEAT_DAYS = [2, 7, 21] as const;

export interface Proposal {
  readonly kind: 'miss' | 'weakest' | 'repeat';
  readonly step: Step;
  readonly reason: string;
  /** For a miss: the result to review. */
  readonly missed?: DatedResult;
}

interface Facts {
  readonly index: CourseIndex;
  readonly learner: Learner;
  readonly today: Today;
  readonly exam: ExamName | undefined;
  readonly latest: ReadonlyMap<string, DatedResult>;
}

/** At most one of each kind, however long the learner was away. */
export function proposalsOf(index: CourseIndex, learner: Learner, today: Today): readonly Proposal[] {
  const facts: Facts = {
    index,
    learner,
    today,
    exam: chosenPath(index, learner)?.exam,
    latest: latestResults(learner),
  };
  const isKnown = ({ id, lesson }: Step): boolean => {
    const teaching = findStep(index, lesson);
    // Many candidates begin with the tasks, and skip the lessons.
    return facts.latest.has(id) || (teaching !== undefined && learner.records[teaching.recordId]?.isFinished === true);
  };
  let steps = index.steps.filter(
    (step) => step.kind !== 'lesson' && step.id !== learner.stopped?.step && isKnown(step),
  );
  return [latestMiss, weakestDomain, repeat].flatMap((propose) => {
    const proposal = propose(steps, facts);
    steps = steps.filter((step) => step !== proposal?.step);
    return proposal ?? [];
  });
}

/** Of the misses in one exam, the one that came closest to passing. */
function latestMiss(steps: readonly Step[], { latest, today }: Facts): Proposal | undefined {
  const misses = steps.flatMap((step) => {
    const missed = latest.get(step.id);
    return missed === undefined || isSolved(missed)
      ? []
      : [{ step, missed, share: missed.points / Math.max(1, missed.maxPoints) }];
  });
  const [found] = misses.sort((a, b) => b.missed.attempt.atMs - a.missed.attempt.atMs || b.share - a.share);
  if (found === undefined) return undefined;
  const { step, missed } = found;
  const count = missed.goals.filter(({ isMet }) => !isMet).length;
  const what = missed.points === 0 ? 'did not solve it' : `missed ${count === 1 ? 'one' : count} of its goals`;
  const { atMs, exam } = missed.attempt;
  const day = dayText(atMs, today);
  const when = exam === undefined ? day : daysSince(atMs, today) < 2 ? `in ${day}’s exam` : `in the exam ${day}`;
  return { kind: 'miss', step, reason: `You ${what} ${when}.`, missed };
}

/** A step that the learner has never tried, else the one that they tried longest ago. */
function weakestDomain(steps: readonly Step[], { index, learner, today, exam, latest }: Facts): Proposal | undefined {
  const weakest = exam && strengthOf(index, learner, exam).find(({ isWeakest }) => isWeakest);
  if (exam === undefined || weakest === undefined) return undefined;
  const triedMs = ({ id }: Step): number => latest.get(id)?.attempt.atMs ?? 0;
  const [step] = steps
    .filter((each) => each.domains[exam] === weakest.domain && daysSince(triedMs(each), today) > 0)
    .sort((a, b) => triedMs(a) - triedMs(b));
  return step && { kind: 'weakest', step, reason: `${shortDomain(weakest.domain)} is your weakest domain.` };
}

function repeat(steps: readonly Step[], facts: Facts): Proposal | undefined {
  const { learner, today } = facts;
  const results = resultsOf(learner);
  const due = steps.flatMap((step) => {
    const own = results.filter((result) => result.step === step.id);
    const [last, pause] = [own.at(-1), pauseAfter(own, today)];
    return last !== undefined && isSolved(last) && daysSince(last.attempt.atMs, today) >= pause ? [{ step, last }] : [];
  });
  const [found] = due.sort(
    (a, b) => Number(b.last.usedSolution) - Number(a.last.usedSolution) || a.last.attempt.atMs - b.last.attempt.atMs,
  );
  if (found === undefined) return repeatOfLesson(steps, facts);
  const day = dayText(found.last.attempt.atMs, today);
  const reason = found.last.usedSolution
    ? `You needed the solution ${day}. Try it without.`
    : `You solved it ${day}. See if you still can.`;
  return { kind: 'repeat', step: found.step, reason };
}

/**
 * The pause grows with each day on which the learner solved the step alone. A miss, or a look at the solution, starts
 * over.
 */
function pauseAfter(results: readonly DatedResult[], today: Today): number {
  const alone = results.slice(results.findLastIndex((result) => result.usedSolution || !isSolved(result)) + 1);
  const days = new Set(alone.map(({ attempt }) => daysSince(attempt.atMs, today))).size;
  return REPEAT_DAYS[Math.max(0, days - 1)] ?? Number.POSITIVE_INFINITY;
}

/** A lesson is repeated with a new drill, or on an exam path also with a new exam task. */
function repeatOfLesson(steps: readonly Step[], { learner, today, exam, latest }: Facts): Proposal | undefined {
  const taughtMs = ({ lesson = '' }: Step): number => latest.get(lesson)?.attempt.atMs ?? 0;
  const [step] = steps
    .filter(({ kind, domains }) => (exam === undefined ? kind === 'drill' : domains[exam] !== undefined))
    .filter(({ id, recordId }) => !latest.has(id) && learner.records[recordId]?.isFinished !== true)
    .filter((each) => daysSince(taughtMs(each), today) >= REPEAT_DAYS[0])
    .sort((a, b) => taughtMs(b) - taughtMs(a));
  if (step === undefined) return undefined;
  const day = taughtMs(step) === 0 ? 'earlier' : dayText(taughtMs(step), today);
  return { kind: 'repeat', step, reason: `It uses a lesson that you finished ${day}.` };
}
