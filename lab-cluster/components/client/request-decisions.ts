// How a request ended, as its client sees it.
import { defineDecision } from '../../base/sim/decision.ts';

/**
 * A component's request. `message` is that of the Status. A conflict has the revision that the request was `basedOn`.
 */
export const requestFailed = defineDecision<{ readonly message: string; readonly basedOn?: number | undefined }>({
  name: 'client.failed',
  outcome: () => 'failed',
  words: ({ message }) => ({ saw: message }),
});

/** A request from the user's computer. */
export const answerReceived = defineDecision<{ readonly code: number; readonly message: string | undefined }>({
  name: 'client.answer',
  outcome: ({ code }) => (code >= 400 ? 'failed' : 'acted'),
  words: ({ code, message }) => ({
    saw: message === undefined ? `the server answered ${code}` : `the server refused (${code}): ${message}`,
  }),
});
