// Says where a recorded request died, and why.
import { hasFailed } from '../../../components/network/current-failures.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { Station } from '../../../pictures/request/request-types.ts';
import { say } from '../../request-flow/wording.ts';
import type { RequestDiagnosis, WhySource } from '../question.ts';
import type { Why } from '../why-types.ts';
import { badAnswer } from './bad-answer.ts';
import { callOf } from './failed-call.ts';
import { lostConnection } from './lost-connection.ts';
import { type Reason, requestCauseOf } from './reason.ts';
import { closingCall, proxyLoop } from './redirects.ts';

export interface RequestFailure extends RequestDiagnosis {
  readonly station: Station;
}

/** `source` has the objects at the time of the request. Undefined if the client got a good answer, or still waits. */
export function judgeRequest(request: LoggedRequest, source: WhySource): RequestFailure | undefined {
  if (!hasFailed(request)) return undefined;
  let call = callOf(request, source);
  const chain = [call];
  for (let next = fatalCall(request); next !== undefined; next = fatalCall(next)) {
    call = callOf(next, source, call);
    chain.push(call);
  }
  const closing = closingCall(chain);
  if (closing !== undefined) return failureAt(closing.request, proxyLoop(closing));
  const { loss } = call.request;
  return failureAt(call.request, loss === undefined ? badAnswer(call) : lostConnection(call, loss));
}

export function failureAt(call: LoggedRequest, reason: Reason): RequestFailure {
  return { call, station: reason.station, cause: requestCauseOf(reason), because: reason.summary ?? reason.because };
}

/** Adds what `why` knows about the object at fault: the edit that broke it, and how to undo that. */
export function withBreakingEdit(
  failure: RequestFailure,
  { since, repair, remedy }: Pick<Why, 'since' | 'repair' | 'remedy'>,
): RequestFailure {
  if (since === undefined) return failure;
  const { cause } = failure;
  const place = { object: since.object, path: since.place.path };
  const isOtherSide = since.isOtherSide || (cause.fix !== undefined && cause.fix.place.object !== place.object);
  const advice = isOtherSide ? repair : cause.advice;
  const fix = isOtherSide ? { label: 'Edit the changed field', place } : cause.fix;
  const words = {
    sentence: say`${cause.sentence} ${since.sentence}`,
    apart: { own: cause.sentence, since: since.sentence },
  };
  return {
    ...failure,
    cause: { ...cause, ...words, fix, advice: advice && { ...advice, remedy: advice.remedy ?? remedy } },
  };
}

/** The call that made the server's own answer fail. A server that has got a good answer since has overcome it. */
function fatalCall({ calls = [], result }: LoggedRequest): LoggedRequest | undefined {
  const made = calls.filter(({ isReplaced, origin }) => !isReplaced && origin !== 'assumed');
  const isInTime = (call: LoggedRequest): boolean =>
    call.result !== undefined && call.result.endUs <= (result ?? call.result).endUs;
  const failed = made.slice(made.findLastIndex((call) => !hasFailed(call) && isInTime(call)) + 1);
  // A program may try several names, of which only one is meant to exist.
  return failed.findLast(({ address }) => address !== '') ?? failed[0];
}
