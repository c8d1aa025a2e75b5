// Why does a running pod not work? A call of its program has failed, and no later one to the same target has succeeded.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { keyOf } from '../../../../api/shared/object/object.ts';
import { ANSWER_CAUSES } from '../../../../base/causes/catalogue.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { senderOf } from '../../../../components/network/current-failures.ts';
import type { LoggedRequest } from '../../../../components/network/request-log.ts';
import { type JudgedRequest, judgedRequests, suspectField } from '../../call-cause.ts';
import { type Ask, defineQuestion, type Facts, type Finding, type WhySource } from '../../question.ts';
import { kindAndName, shownAddress } from '../../request/citations.ts';
import { callOf, type FailedCall, isLaterCall } from '../../request/failed-call.ts';
import { callCauses } from '../../wording/failed-calls.ts';
import { HIDDEN } from '../../hidden-secrets.ts';

/** A ready program that has not repeated a call for so long can do without it. */
const GIVEN_UP_MS = 300_000;

export const outgoingCallFails = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'call-fails',
  answer: (pod, source, ask) => outgoingFindings(pod, source, ask).find(({ type }) => type !== 'harmless'),
});

/** A failure that does not change the pod's verdict is `harmless`, and becomes a remark. */
export function outgoingFindings(pod: Pod, source: WhySource, ask: Ask): readonly Finding[] {
  return failedCallsOf(pod, source, ask).flatMap(
    (call) => (ranAt(pod, call.dateMs) && findingOf(call, pod, source, ask)) || [],
  );
}

/** The calls of the pod's own programs, also in their earlier runs. A user's test says nothing about the pod. */
export function failedCallsOf(pod: Pod, source: WhySource, ask: Ask): readonly JudgedRequest[] {
  return judgedRequests(
    pod,
    source,
    ask,
    ({ request }) => request.origin === 'program' && senderOf(request) === keyOf(pod),
  );
}

/**
 * The packet or its DNS query was lost on the way. After a refusal or an unknown name, the sender has a clear error.
 */
export function isSilentLoss({ address, outcome, loss }: LoggedRequest): boolean {
  if (loss === undefined) return false;
  return address === '' ? loss.query !== undefined || loss.type === 'noNameServer' : outcome !== 'refused';
}

function findingOf(call: JudgedRequest, pod: Pod, source: WhySource, ask: Ask): Finding | undefined {
  const { request, fatal, cause, explanation } = call;
  const hasSenderMovedOn = call.hasSenderMovedOn || (isPodReady(pod) && source.dateMs - call.dateMs > GIVEN_UP_MS);
  if (cause.blames === 'request' || ANSWER_CAUSES.some((name) => name === cause.type)) return undefined;
  const target = targetOf(callOf(request, source));
  if (request.loss === undefined) {
    const isError = cause.blames !== 'unknown' || isServerError(request);
    const found = isLaterCall(fatal, request) && fatal.sender ? ask(fatal.sender) : undefined;
    const facts = {
      cause: 'call-fails',
      type: 'harmless',
      behind: found?.cause === 'call-fails' ? found : undefined,
    } as const;
    return isError ? { ...callCauses.gotError({ target, request, explanation }), ...facts } : undefined;
  }
  const unreached = {
    ...explanation,
    ...callCauses.cannotReach({ target, explanation }),
    cause: 'call-fails',
  } as const;
  // With a symptom, the pod's workload has the problem too.
  const problem = {
    ...unreached,
    ...suspectField(cause, pod, source),
    symptom: { kind: 'silent' },
  } as const;
  if (cause.blames === 'policy') return { ...problem, ...droppedByPolicy(call, ask) };
  if (!hasSenderMovedOn && cause.blames === 'application' && explanation.isAssumed !== true) return problem;
  if (!hasSenderMovedOn && isSilentLoss(request))
    return { ...callCauses.gotNoAnswer({ explanation }), cause: 'request-lost' };
  return cause.type === 'outside-host' ? undefined : { ...unreached, type: 'harmless' };
}

/** If the host comes from a Secret, the Service behind it still tells the reader where to look. */
function targetOf(call: FailedCall): string {
  const shown = shownAddress(call, call.request.asked || call.request.address);
  return shown === HIDDEN && call.service !== undefined ? kindAndName(call.service) : shown;
}

/** A policy that protects the called pods is a problem of their Service, which the sender only repeats. */
function droppedByPolicy({ request, fatal: { service } }: JudgedRequest, ask: Ask): Facts {
  const found = service && isDroppedAt('ingress', request) ? ask(service) : undefined;
  return { cause: 'policy-drops-request', behind: found?.cause === 'policy-drops-request' ? found : undefined };
}

export function isDroppedAt(side: 'ingress' | 'egress', { loss }: LoggedRequest): boolean {
  return loss?.type === 'policy' && loss.side === side;
}

/** A status from 400 to 499 is often the right answer, and a program may close a connection that it no longer needs. */
export function isServerError({ result }: LoggedRequest): boolean {
  return result?.status.startsWith('5') === true;
}

/** Whether one of the pod's present containers was already running. */
export function ranAt({ metadata, status }: Pod, dateMs: number): boolean {
  const starts = (status.containerStatuses ?? []).flatMap(({ state }) => state?.running?.startedAt ?? []);
  return metadata.deletionTimestamp === undefined && starts.some((start) => parseDateMs(start) <= dateMs);
}
