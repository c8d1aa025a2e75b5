// Says why a controller could not create a pod or Job: the API server refused it, for example because of a quota.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { creationCause, reports } from './kubernetes-messages.ts';
import { newestEvent, eventDateMs } from './object-events.ts';
import type { ExplainedCause, WhySource } from './question.ts';
import { isRefusalOver } from './refusal-over.ts';
import { creationCauses } from './wording/creation-failure.ts';
import { ownedBy } from './owned-pods.ts';

/** `message` is the controller's own report, if the status of its object has one. */
export function creationFailure(owner: KubeObject, source: WhySource, message?: string): ExplainedCause | undefined {
  const reported = message === undefined ? lastRefusal(owner, source) : currentRefusal(message, owner, source);
  if (reported === undefined) return undefined;
  const refusal = reported
    .replace(/^\(combined from similar events\): /, '')
    .replace(/^Error creating(?: job)?: /, '')
    .replace(/^[\w.]+ "[^"]*" is forbidden: /, '');
  if (isRefusalOver(refusal, owner, source))
    return { ...creationCauses.retryPending({ refusal, owner }), cause: 'retry-pending', isTransient: true };
  return {
    ...creationCauses.refused({ kind: owner.kind, refusal, metadata: owner.metadata }),
    cause: creationCause(refusal),
    symptom: { kind: 'refused', lines: [refusal] },
    hasCause: true,
  };
}

/** A ReplicaSet keeps the first refusal in its condition. Only its events show that another one has followed. */
function currentRefusal(first: string, owner: KubeObject, source: WhySource): string {
  if (!isRefusalOver(first, owner, source)) return first;
  const creators = owner.kind === 'Deployment' ? ownedBy(source, 'replicasets', owner) : [owner];
  const failures = creators.flatMap((creator) => newestEvent(source, creator, ['FailedCreate']) ?? []);
  return failures.sort((one, other) => eventDateMs(other) - eventDateMs(one))[0]?.message ?? first;
}

/** Events stay for an hour, also after the controller has succeeded. */
function lastRefusal(owner: KubeObject, source: WhySource): string | undefined {
  const [failure, success] = ['FailedCreate', 'SuccessfulCreate'].map((reason) => newestEvent(source, owner, [reason]));
  const message = failure?.message;
  const isQuotaFull = reports(message, 'quota-exceeded') && !isRefusalOver(message ?? '', owner, source);
  return eventDateMs(success) > eventDateMs(failure) && !isQuotaFull ? undefined : message;
}
