// The sentences for failed requests. Each says which end has noticed the failure, and takes the cause and the repair
// from request/.
import { type Advice, inCluster, NO_ADVICE } from '../../../base/text/repair-harm.ts';
import { senderOf } from '../../../components/network/current-failures.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { Phrase } from '../../../pictures/flow-terms.ts';
import type { RequestCause } from '../../../pictures/request/cause-types.ts';
import { sentenceText } from '../../../pictures/sequence/texts.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { ExplainedCause, Finding } from '../question.ts';
import { type FailedCall, isLaterCall } from '../request/failed-call.ts';
import type { Reason } from '../request/reason.ts';

interface Explained {
  readonly explanation: ExplainedCause;
}

interface OfRequest extends Explained {
  readonly request: LoggedRequest;
}

export const callCauses = defineCauses({
  judged({ because, cause, mistake }: { because: Phrase; cause: RequestCause; mistake: Mistake | undefined }) {
    // The mistake in a policy says why its rule misses the connection. Any other mistake would repeat the cause.
    const ofPolicy = cause.type === 'policy-drop' ? mistake : undefined;
    const next =
      mistake !== undefined && (cause.blames === 'policy' || mistake.repair.edits) ? mistake.repair : adviceOn(cause);
    return {
      because: sentenceText(because),
      steps: ofPolicy ? [`The rule has a mistake: ${ofPolicy.because}`] : [],
      next,
    };
  },
  serviceFails({ name, found }: { name: string; found: Finding }) {
    const { state, because, next } = wordsOf(found);
    return { because: `Service ${name} ${state}: ${because}`, ...(next && { next }) };
  },
  cannotReach: ({ target, explanation }: Explained & { target: string }) => ({
    ...wordsOf(explanation),
    state: `cannot reach ${target}`,
  }),
  gotNoAnswer: ({ explanation }: Explained) => ({
    ...wordsOf(explanation),
    state: 'got no answer to its last request',
  }),
  gotError: ({ target, request: { result }, explanation }: OfRequest & { target: string }) => ({
    ...wordsOf(explanation),
    state: `got ${result?.status || 'no answer'} from ${target}`,
  }),
  closedTo: ({ request, explanation }: OfRequest) => ({
    ...wordsOf(explanation),
    state: `is closed to ${clientName(request)}`,
  }),
  requestFailed({ kind, request, fatal, explanation }: OfRequest & { kind: string; fatal: FailedCall }) {
    const words = wordsOf(explanation);
    const place = isLaterCall(fatal, request) ? `, and failed at a call of ${clientName(fatal.request)}` : '';
    return {
      ...words,
      state: stateAfter(request, kind),
      steps: [`The request came from ${clientName(request)}${place}`, ...(words.steps ?? [])],
    };
  },
});

function adviceOn({ advice, type }: RequestCause): Advice {
  return (
    advice ?? (type === 'outside-host' ? NO_ADVICE : inCluster('Trace the request hop by hop with "kubelab packet"'))
  );
}

function stateAfter(request: LoggedRequest, kind: string): string {
  if (request.result?.status) return `answered a request with ${request.result.status}`;
  if (kind === 'Pod') return 'did not receive the last request';
  // Other clients may have got an answer since.
  const isOneOfMany = request.origin === 'program' && request.loss?.type === 'policy';
  return `did not answer the last request${isOneOfMany ? ` from ${clientName(request)}` : ''}`;
}

function clientName(request: LoggedRequest): string {
  const { from } = request;
  if (from.kind === 'internet') return 'a client outside the cluster';
  return from.kind === 'node' && from.pod === undefined ? from.node : `pod ${senderOf(request)}`;
}

export const answerCauses = defineCauses({
  badAnswer: ({ reason: { type, because, advice = NO_ADVICE } }: { readonly reason: Reason }) => ({
    state: type === 'login-refused' || type === 'unknown-database' ? 'cannot use its database' : 'served no start page',
    because: sentenceText(because),
    next: advice,
  }),
});
