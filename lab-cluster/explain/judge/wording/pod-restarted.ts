// The sentences and repairs for the causes that pod-restarted.ts finds.
import { counted } from '../../../base/text/phrases.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { ExplainedCause } from '../question.ts';

export const restartCauses = defineCauses({
  restarted: ({ isInLoop, restartCount, found }: { isInLoop: boolean; restartCount: number; found: ExplainedCause }) => ({
    state: stateOf(isInLoop, restartCount),
    ...wordsOf(found),
  }),
});

function stateOf(isInLoop: boolean, restartCount: number): string {
  if (!isInLoop) return `is running again after ${counted(restartCount, 'restart')}`;
  return restartCount > 1 ? 'keeps restarting' : 'has restarted after a short run';
}
