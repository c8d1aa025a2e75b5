// Explains a recorded request for "why?". `judgeRequest` finds the cause, as it does for the picture of that request.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isBelow } from '../../api/shared/schema/field-path.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import type { ManifestPlace } from '../../pictures/inside/box-types.ts';
import type { RequestCause } from '../../pictures/request/cause-types.ts';
import { containerOf, nearbyMistakes, ownMistakes } from './mistakes.ts';
import { podsBehind } from './owned-pods.ts';
import type { Ask, Facts, FailedRequest, ExplainedCause, WhySource } from './question.ts';
import { callOf, type FailedCall } from './request/failed-call.ts';
import { addressOf } from './request/reason.ts';
import { callCauses } from './wording/failed-calls.ts';

export interface JudgedRequest extends FailedRequest {
  readonly cause: RequestCause;
  /** The call at which the request died: the request itself, or one that a server sent in order to answer it. */
  readonly fatal: FailedCall;
  readonly explanation: ExplainedCause;
}

/** These causes are states of the called Service. */
const OF_SERVICE: ReadonlySet<string> = new Set([
  'no-selector',
  'selector-mismatch',
  'no-pods',
  'not-ready',
  'missing-port-name',
]);

/** A Service can have many clients, which mostly fail alike. */
const MAX_JUDGED = 5;

/** The current failures of requests to and from an object, newest first. */
export function judgedRequests(
  object: KubeObject,
  source: WhySource,
  ask: Ask,
  isWanted: (failed: FailedRequest) => boolean,
): readonly JudgedRequest[] {
  return (source.failedRequests?.(object) ?? [])
    .filter(isWanted)
    .slice(0, MAX_JUDGED)
    .flatMap((failed) => {
      const failure = source.judgeRequest?.(failed.request);
      if (failure === undefined) return [];
      const { cause, because = [] } = failure;
      const isForwarded = failed.request.choice !== undefined && failed.request.calls?.includes(failure.call) === true;
      const fatal = callOf(failure.call, source, isForwarded ? callOf(failed.request, source) : undefined);
      const mistake = citedMistake(cause, fatal);
      const explanation = stateOfService(cause, fatal, ask) ?? {
        ...callCauses.judged({ because, cause, mistake }),
        mistake,
      };
      return {
        ...failed,
        cause,
        fatal,
        explanation: { ...explanation, cited: citedPlaces(cause), request: failed.request },
      };
    });
}

/** Whether the Service, and not its client, has chosen a port that the pod does not open. */
export function isClosedTargetPort({ type }: RequestCause, { service }: FailedCall): boolean {
  return (
    (type === 'port-closed' || type === 'loopback-only') && service !== undefined && service.spec.clusterIP !== 'None'
  );
}

/** The answer about the Service goes on to its pods, and knows their mistakes. */
function stateOfService(cause: RequestCause, call: FailedCall, ask: Ask): ExplainedCause | undefined {
  const { service, sender, source } = call;
  if (service === undefined || !(OF_SERVICE.has(cause.type) || isClosedTargetPort(cause, call))) return undefined;
  const found = podsBehind(service, source).some((pod) => pod === sender) ? undefined : ask(service);
  if (found === undefined || isAboutRequest(found)) return undefined;
  return {
    ...callCauses.serviceFails({ name: service.metadata.name, found }),
    behind: found,
    ...(found.isAssumed && { isAssumed: true }),
  };
}

/** Such a finding of a Service concerns one of its clients, and the others may get an answer. */
export function isAboutRequest({ cause }: Facts): boolean {
  return cause === 'policy-drops-request' || cause === 'request-lost' || cause === 'request-refused';
}

function citedPlaces({ fields }: RequestCause): readonly ManifestPlace[] {
  return fields?.flatMap(({ place }) => place ?? []) ?? [];
}

/** The mistake of the model in one of the two fields that the cause cites. */
function citedMistake(cause: RequestCause, call: FailedCall): Mistake | undefined {
  const { sender, service, source } = call;
  const places = citedPlaces(cause);
  const known = [
    ...(sender ? ownMistakes(sender, source) : []),
    ...[sender, service].flatMap((each) => (each ? nearbyMistakes(each, source) : [])),
  ];
  return known
    .filter(({ name }) => (name === 'egress-blocks-dns') === (cause.type === 'dns-blocked'))
    .find(({ object, path }) =>
      places.some((place) => place.object === addressOf(object) && isBelow(path, place.path)),
    );
}

/** The field of the pod that the cause suspects, and all fields that it cites. */
export function suspectField(
  cause: RequestCause,
  pod: Pod,
  source: WhySource,
): Pick<Facts, 'container' | 'field' | 'cited'> {
  const object = source.application().around.topOwner(pod);
  const spec = [...(workloadOf(object)?.path ?? []), 'spec'];
  const [place, cited] = [cause.fields?.[0].place, citedPlaces(cause)];
  if (place?.object !== addressOf(object) || !isBelow(place.path, spec)) return { cited };
  const container = containerOf({ object, path: place.path });
  return container === undefined
    ? { cited, field: place.path.slice(spec.length) }
    : { cited, container, field: place.path.slice(spec.length + 2) };
}
