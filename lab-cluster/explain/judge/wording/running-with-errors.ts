// The sentences and repairs for the causes that running-with-errors.ts finds.
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { Finding } from '../question.ts';

export const runningCauses = defineCauses({
  readyPodFails: ({ found, podName }: { found: Finding; podName: string }) => ({
    ...wordsOf(found),
    state: 'has a pod that fails',
    because: `pod ${podName} ${wordsOf(found).state}: ${wordsOf(found).because}`,
  }),
});
