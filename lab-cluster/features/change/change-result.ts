// Gives a change one of the results of `kubelab try`. Only what the change brings counts as a failure or as a question.
import { type Evidence, resultOf, type RunResult } from '../runner/result/result.ts';
import type { ChangeEffect, ChangeReport, EnvironmentReport } from './change-types.ts';

type Entry = Evidence['ledger'][number];

export function resultOfChange({
  environments,
  notJudged,
}: Pick<ChangeReport, 'environments' | 'notJudged'>): RunResult {
  return resultOf({
    failures: environments.flatMap(({ effects }) => effects.filter(({ fails }) => fails)),
    ledger: [...environments.flatMap(ledgerOf), ...entriesFor(notJudged, 'pending')],
  });
}

/** For sorting: a failure comes before a question, and a question before the rest. */
export function urgencyOf({ fails, isQuestion }: Pick<ChangeEffect, 'fails' | 'isQuestion'>): number {
  return fails ? 2 : Number(isQuestion);
}

function ledgerOf(environment: EnvironmentReport): readonly Entry[] {
  const { effects, notJudged, codeNotRun, notRun, assumptions, untriedRoutes, shared, sharedQuestions } = environment;
  const questions = effects.filter(({ isQuestion }) => isQuestion);
  // What both versions have stops nothing, but the application doesn't simply run either.
  const oldTroubles = Array.from({ length: shared.length + sharedQuestions });
  return [
    ...entriesFor(questions, 'predicted-failure'),
    ...entriesFor(notJudged, 'pending'),
    ...[...codeNotRun, ...notRun].map((object): Entry => ({ type: 'code-not-run', objects: [object] })),
    ...entriesFor([...assumptions, ...untriedRoutes, ...oldTroubles], 'not-simulated'),
  ];
}

function entriesFor(items: readonly unknown[], type: Entry['type']): readonly Entry[] {
  return items.map(() => ({ type, objects: [] }));
}
