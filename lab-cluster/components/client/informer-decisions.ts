// How the list request of an informer ended.
import { defineDecision } from '../../base/sim/decision.ts';

export const listRead = defineDecision<{ readonly count: number; readonly plural: string; readonly revision: number }>({
  name: 'informer.list',
  outcome: () => 'unchanged',
  words: ({ count, plural, revision }) => ({ saw: `${count} ${plural} at revision ${revision}` }),
});

export const listFailed = defineDecision<{ readonly message: string | undefined }>({
  name: 'informer.list-failed',
  outcome: () => 'failed',
  words: ({ message = 'no reason given' }) => ({ saw: `the list failed: ${message}` }),
});
