// Why did a request to a route, Service or pod fail? It died on its way there, or at a call that the server made in
// order to answer.
import type { NetworkPolicy } from '../../../../api/networking/network-policy/kind.ts';
import { keyOf, type KubeObject } from '../../../../api/shared/object/object.ts';
import { ANSWER_CAUSES } from '../../../../base/causes/catalogue.ts';
import { senderOf } from '../../../../components/network/current-failures.ts';
import { allowsPort, rulesOf } from '../../../../manifests/application/hazards/network/policy-reach.ts';
import { isClosedTargetPort, type JudgedRequest, judgedRequests } from '../../call-cause.ts';
import {
  type Ask,
  defineQuestion,
  type FailedRequest,
  type Finding,
  hasRecovered,
  isHarmless,
  type WhySource,
} from '../../question.ts';
import { type FailedCall, isLaterCall, lacksKubeProxy, objectNamed } from '../../request/failed-call.ts';
import { droppedPort } from '../../request/policy-mismatch.ts';
import { callCauses } from '../../wording/failed-calls.ts';
import { isDroppedAt, isServerError, isSilentLoss } from './outgoing-calls.ts';

/** What a failure means for the object that the request was for. A `note` leaves its verdict as it is. */
type Effect = Omit<Finding, 'diagnosis'> | 'note' | undefined;

/** Every request of a rule fails with these, whatever its client asks for. */
const BREAKS_ROUTE: ReadonlySet<string> = new Set([
  'port-closed',
  'loopback-only',
  'wrong-protocol',
  'server-setting',
  'proxy-loop',
]);

export const incomingRequestFails = defineQuestion({
  kinds: ['Ingress', 'HTTPRoute', 'Service', 'Pod'],
  cause: 'request-lost',
  answer: (object, source, ask) => incomingFindings(object, source, ask).find(({ type }) => type !== 'harmless'),
});

/** A failure that does not change the object's verdict is `harmless`, and becomes a remark. */
export function incomingFindings(object: KubeObject, source: WhySource, ask: Ask): readonly Finding[] {
  const isIncoming = ({ request, hasTargetAnswered }: FailedRequest): boolean => {
    if (
      request.address === '' ||
      request.protocol === 'icmp' ||
      (object.kind === 'Pod' && request.pod !== keyOf(object))
    )
      return false;
    // A policy treats each client differently.
    return !hasTargetAnswered || (request.origin === 'program' && request.loss?.type === 'policy');
  };
  return judgedRequests(object, source, ask, isIncoming).flatMap((judged): Finding | readonly [] => {
    const { request, explanation } = judged;
    const effect = effectOn(object, judged, ask);
    if (effect === undefined) return [];
    const { cited } = explanation;
    const words = {
      ...callCauses.requestFailed({ kind: object.kind, request, fatal: judged.fatal, explanation }),
      cited,
      request,
    };
    if (effect !== 'note') return { ...words, ...effect };
    if (request.loss?.type !== 'policy') return { ...words, cause: 'call-fails', type: 'harmless' };
    // The sender's own egress policy does not close the object to it.
    const dropped = isDroppedAt('ingress', request) ? callCauses.closedTo({ request, explanation }) : words;
    return { ...dropped, cited, request, cause: 'policy-drops-request', type: 'harmless' };
  });
}

function effectOn({ kind }: KubeObject, judged: JudgedRequest, ask: Ask): Effect {
  const { request, fatal, cause, explanation } = judged;
  const isRoute = kind !== 'Service' && kind !== 'Pod';
  // These are problems of a pod, and answers-badly.ts passes them to the Service in front of it.
  const isOfPod = ANSWER_CAUSES.some((name) => name === cause.type);
  if (isLaterCall(fatal, request) && cause.type !== 'proxy-loop')
    return kind === 'Pod' ? undefined : effectOfLaterCall(judged, isOfPod, ask);
  if (isOfPod) return undefined;
  // A policy that protects a pod is no problem of that pod.
  if (cause.blames === 'policy') return kind === 'Pod' ? undefined : effectOfPolicy(judged, ask);
  const isProven =
    cause.blames === 'application' && (isRoute ? BREAKS_ROUTE.has(cause.type) : cause.type === 'proxy-loop');
  if (isProven) return { cause: 'call-fails', behind: explanation.behind };
  if (fatal.request.loss === undefined) return isRoute || isServerError(request) ? 'note' : undefined;
  if (kind === 'Pod') return isSilentLoss(request) ? { cause: 'request-lost' } : undefined;
  return effectOfLoss(judged);
}

/** The object is broken only if the pod at which the request died is broken too. */
function effectOfLaterCall({ fatal, cause }: JudgedRequest, isStated: boolean, ask: Ask): Effect {
  const pod =
    fatal.request.loss === undefined && cause.type !== 'login-refused' && cause.type !== 'unknown-database'
      ? fatal.receiver
      : fatal.sender;
  const behind = cause.blames === 'application' || cause.blames === 'policy' ? pod && ask(pod) : undefined;
  const isBroken = behind !== undefined && !behind.isAssumed && !isHarmless(behind) && !hasRecovered(behind);
  if (isBroken) return { cause: 'call-fails', behind };
  return isStated ? undefined : 'note';
}

/** A policy that keeps out a user's test does its job, unless it has a mistake or admits no client at that port. */
function effectOfPolicy({ fatal, explanation: { mistake } }: JudgedRequest, ask: Ask): Effect {
  const { request, sender } = fatal;
  const isTest = request.origin === 'user' && senderOf(request) !== undefined;
  if (isDroppedAt('ingress', request))
    return isTest && mistake === undefined && !admitsNoClient(fatal)
      ? 'note'
      : { cause: 'policy-drops-request', mistake };
  const behind = isTest ? undefined : sender && ask(sender);
  return isTest
    ? 'note'
    : { cause: 'policy-drops-request', mistake, behind: behind?.cause === 'policy-drops-request' ? behind : undefined };
}

function admitsNoClient({ request: { loss }, receiver, around }: FailedCall): boolean {
  if (loss?.type !== 'policy') return false;
  const policies = loss.policies.flatMap((key) => objectNamed<NetworkPolicy>('NetworkPolicy', key, around) ?? []);
  const rules = policies.flatMap((policy) => rulesOf(policy, 'Ingress'));
  return rules.length > 0 && !rules.some((rule) => allowsPort(rule, droppedPort(loss, receiver)));
}

function effectOfLoss({ cause, fatal }: JudgedRequest): Effect {
  const { loss, outcome } = fatal.request;
  if (cause.type === 'stale-rules' && loss !== undefined && 'node' in loss && lacksKubeProxy(loss.node, fatal.source))
    return { cause: 'component-down' };
  // A client that calls the wrong port or address does not break the Service.
  if (cause.blames !== 'unknown' && !isClosedTargetPort(cause, fatal)) return 'note';
  return { cause: outcome === 'refused' ? 'request-refused' : 'request-lost' };
}
