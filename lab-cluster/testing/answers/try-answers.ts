// Tries the kept answers and the mutants of one exercise.
import type { Attempt, Exercise } from './exercises.ts';
import { mutantsOf } from './mutants.ts';

export interface Finding {
  readonly kind: 'solution' | 'right' | 'wrong' | 'mutant' | 'harmless';
  readonly name: string;
  readonly problem: string | undefined;
  readonly attempt?: Attempt;
}

export interface Choice {
  readonly triesAnswers: boolean;
  readonly triesMutant: (name: string) => boolean;
}

const attemptOf = (exercise: Exercise, script: string, like?: Attempt): Attempt =>
  exercise.attempt(`set -e\n${script}`, like);
const refusal = (exercise: Exercise, attempt: Attempt): string | undefined =>
  attempt.failure ?? (attempt.hasFullMarks ? undefined : `is refused: ${missesOf(exercise, attempt).join(' ')}`);

export function* tryKeptAnswers(exercise: Exercise): Generator<Finding> {
  for (const [index, script] of exercise.right.entries()) {
    const attempt = attemptOf(exercise, script);
    yield { kind: 'right', name: `right[${index}]`, problem: refusal(exercise, attempt), attempt };
  }
  for (const [index, script] of exercise.wrong.entries()) {
    const attempt = attemptOf(exercise, script);
    // A script with a typing mistake would lose points, too, and test nothing.
    yield {
      kind: 'wrong',
      name: `wrong[${index}]`,
      problem: attempt.hasFullMarks ? 'gets full marks' : attempt.failure,
      attempt,
    };
  }
}

export function* tryAnswers(exercise: Exercise, { triesAnswers, triesMutant }: Choice): Generator<Finding> {
  const solved = attemptOf(exercise, exercise.solution);
  const problem = refusal(exercise, solved);
  yield { kind: 'solution', name: 'solution', problem, attempt: solved };
  if (triesAnswers) yield* tryKeptAnswers(exercise);
  if (problem !== undefined) return;
  const mutants = mutantsOf(exercise.solution, exercise.text);
  for (const name of Object.keys(exercise.harmless).filter(triesMutant))
    yield {
      kind: 'harmless',
      name,
      problem: mutants.some((each) => each.name === name) ? undefined : 'is not the name of a mutant',
    };
  for (const { name, script } of mutants) {
    if (!triesMutant(name) || Object.hasOwn(exercise.harmless, name)) continue;
    const attempt = attemptOf(exercise, script, solved);
    const lines = exercise.solution.split('\n');
    const changed = script.split('\n').find((line, index) => line !== lines[index]);
    yield {
      kind: 'mutant',
      name,
      problem: attempt.hasFullMarks ? `keeps full marks: ${changed?.trim()}` : undefined,
      attempt,
    };
  }
}

/** What the review says about each missed goal. */
export function missesOf({ goals }: Exercise, { results }: Attempt): readonly string[] {
  return results.flatMap(({ isMet, found, miss }, index) =>
    isMet
      ? []
      : [
          `"${goals[index]?.title}": ${found}${miss === undefined ? '' : ` [Wanted: ${miss.wanted}] [Yours: ${miss.actual}]`}`,
        ],
  );
}
