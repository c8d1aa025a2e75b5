// The sentences and repairs for the causes that start-condition.ts finds.
import type { ContainerStatus } from '../../../api/core/pod/types.ts';
import { harmful } from '../../../base/text/repair-harm.ts';
import type { StartProblem } from '../../../components/node/images/conditions/condition-types.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { Finding } from '../question.ts';

const STATES: Readonly<Record<StartProblem['effect'], string>> = {
  exit: 'cannot start',
  ignored: 'ignores a setting',
  loopback: 'serves no other pod',
  refuse: 'serves no other pod',
};

export const imageCauses = defineCauses({
  rejectsClients: ({ finding }: { finding: Finding }) => ({
    ...wordsOf(finding),
    state: 'leads to a server that rejects its clients',
  }),
  conditionHolds: ({
    problem,
    status,
    lines,
  }: {
    problem: StartProblem;
    status: ContainerStatus;
    lines: string[];
  }) => ({
    state: problem.effect === 'exit' && status.restartCount > 0 ? 'keeps restarting' : STATES[problem.effect],
    because: `in container ${status.name}, ${problem.cause}`,
    steps: lines.length === 0 ? [] : [`Its last output was “${lines.join(' ')}”`],
    next: harmful(problem.harm ?? 'none', problem.repair),
  }),
});
