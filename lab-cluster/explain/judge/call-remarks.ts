// Finds the failing calls that leave an object's verdict as it is: those that were recorded, and those that its
// settings name.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { servicesBehind } from '../../manifests/application/assumptions/assumed-backends.ts';
import { absentServicesOf, noServiceClause } from '../../manifests/application/links/address-link.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { isAboutRequest } from './call-cause.ts';
import { incomingFindings } from './facts/network/incoming-requests.ts';
import { outgoingFindings } from './facts/network/outgoing-calls.ts';
import { linkedObjects } from './mistakes.ts';
import { podsBehind } from './owned-pods.ts';
import type { Ask, Finding, Remark, WhySource } from './question.ts';
import { remarkedCauses } from './wording/remarks.ts';

const MAX_SERVICES = 5;

export function callRemarks(
  object: KubeObject,
  finding: Finding | undefined,
  source: WhySource,
  ask: Ask,
): readonly Remark[] {
  // A failing probe or a crash can have a failed call behind it.
  const lacksCause =
    finding === undefined ||
    (finding.symptom !== undefined &&
      finding.cause !== 'call-fails' &&
      finding.symptom.kind !== 'silent' &&
      !finding.mistake);
  const recorded = lacksCause ? recordedFailure(object, source, ask) : undefined;
  const failing = failingServices(object, source, ask);
  if (recorded === undefined) return [...(lacksCause ? absentServices(object, source) : []), ...failing];
  return [recorded, ...failing.filter(({ facts }) => facts?.behind !== recorded.facts?.behind)];
}

/** A program whose own call fails may not work, whereas a server may be right to answer with an error. */
function recordedFailure(object: KubeObject, source: WhySource, ask: Ask): Remark | undefined {
  const isWorkload = workloadOf(object) !== undefined;
  // The replicas of a workload make the same calls.
  const pod = isWorkload ? podsBehind(object, source).find((each) => source.failedRequests?.(each).length) : undefined;
  const [sent] = pod === undefined ? [] : outgoingFindings(pod, source, ask);
  const found = sent ?? incomingFindings(pod ?? object, source, ask)[0];
  if (found === undefined) return undefined;
  const { cause = 'call-fails', behind, cited, request } = found;
  const facts = { cause, subject: pod ?? object, behind, cited, request };
  return { ...remarkedCauses.failedRequest({ found }), outcome: sent === undefined ? 'note' : 'may-fail', facts };
}

function failingServices(object: KubeObject, source: WhySource, ask: Ask): readonly Remark[] {
  const application = source.application();
  const called = linkedObjects(application.around.topOwner(object), 'calls', application);
  const services = new Set(called.filter(({ kind }) => kind === 'Service'));
  return [...services].slice(0, MAX_SERVICES).flatMap((service) => {
    const found = ask(service);
    if (found === undefined || found.isAssumed === true || isAboutRequest(found)) return [];
    const words = remarkedCauses.calledServiceFails({ serviceName: service.metadata.name, found });
    return [{ ...words, outcome: 'note', facts: { cause: 'call-fails', behind: found } }];
  });
}

/** A Service or a route has those of the pods behind it. */
function absentServices(object: KubeObject, source: WhySource): readonly Remark[] {
  const { around } = source.application();
  const isOfBackend = workloadOf(object) === undefined;
  const callers = isOfBackend
    ? servicesBehind(object, around).flatMap((service) => podsBehind(service, source).slice(0, 1))
    : [object];
  const [absent] = callers
    .flatMap((caller) => workloadOf(caller) ?? [])
    .flatMap((workload) => absentServicesOf(workload, around));
  if (absent === undefined) return [];
  const words = remarkedCauses.absentService({
    clause: noServiceClause(absent.address, absent.wants.namespace),
    isOfBackend,
  });
  return [{ ...words, outcome: 'may-fail', facts: { cause: 'call-fails' } }];
}
