// The sentences and repairs for the causes that pod-restarted.ts finds.
import { counted } from '../../../../base/text/phrases.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { Ground } from '../question.ts';

export const restartCauses = defineCauses({
  restarted: ({ isInLoop, restartCount, found }: { isInLoop: boolean; restartCount: number; found: Ground }) => ({
    state: isInLoop ? 'keeps restarting' : `is running again after ${counted(restartCount, 'restart')}`,
    ...wordsOf(found),
  }),
});
