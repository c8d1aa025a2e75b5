// Says why a controller could not create a pod or Job: the API server refused it, for example because of a quota.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { milliValue } from '../../../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import { creationCause, mistakesReportedIn, nameIn, reports } from '../../kubernetes-messages.ts';
import { eventDateMs, newestEvent } from '../../object-events.ts';
import { ownedBy } from '../../owned-pods.ts';
import type { ExplainedCause, WhySource } from '../../question.ts';
import { creationCauses } from '../../wording/workload-incomplete.ts';

/** `message` is the controller's own report, if the status of its object has one. */
export function creationFailure(owner: KubeObject, source: WhySource, message?: string): ExplainedCause | undefined {
  const reported = message === undefined ? lastRefusal(owner, source) : currentRefusal(message, owner, source);
  if (reported === undefined) return undefined;
  const refusal = reported
    .replace(/^\(combined from similar events\): /, '')
    .replace(/^Error creating(?: job)?: /, '')
    .replace(/^[\w.]+ "[^"]*" is forbidden: /, '');
  if (isRefusalOver(refusal, owner, source))
    return { ...creationCauses.retryPending({ refusal, owner }), cause: 'retry-pending', type: 'transient' };
  return {
    ...creationCauses.refused({ kind: owner.kind, refusal, metadata: owner.metadata }),
    cause: creationCause(refusal),
    symptom: { kind: 'refused', lines: [refusal] },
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

/**
 * Checks whether the reason for which the API server refused a pod still holds. A controller keeps its report until it
 * tries again.
 */
function isRefusalOver(refusal: string, owner: KubeObject, source: WhySource): boolean {
  const { namespace } = owner.metadata;
  const find = (plural: string, name: string | undefined, scope?: string): KubeObject | undefined =>
    source.list(plural, scope).find(({ metadata }) => metadata.name === name);
  const { serviceAccountName = 'default', priorityClassName } = workloadOf(owner)?.spec ?? {};
  const quotaName = nameIn(refusal, 'refusing-quota');
  if (quotaName !== undefined) {
    const quota = find('resourcequotas', quotaName, namespace);
    return quota === undefined || hasRoom(quota, refusal);
  }
  const level = nameIn(refusal, 'pod-security-level');
  const space = level === undefined ? undefined : find('namespaces', namespace);
  if (space !== undefined) {
    const enforced = space.metadata.labels?.['pod-security.kubernetes.io/enforce'];
    const isRelaxed = enforced !== level && enforced !== 'restricted';
    const mistakes = source.application().mistakesOf(owner);
    return isRelaxed && !mistakes.some(({ name, outcome }) => name === 'pod-security-violated' && outcome === 'fails');
  }
  if (reports(refusal, 'account-not-found'))
    return find('serviceaccounts', serviceAccountName, namespace) !== undefined;
  if (reports(refusal, 'priority-class-missing')) return find('priorityclasses', priorityClassName) !== undefined;
  return (
    mistakesReportedIn(refusal).includes('limit-range-violated') && source.list('limitranges', namespace).length === 0
  );
}

function hasRoom(quota: KubeObject, refusal: string): boolean {
  const fits = (pair: string): boolean => {
    const [resource = '', amount] = pair.split('=');
    const hard = valueAt(quota, ['spec', 'hard', resource]) as string | undefined;
    const used = valueAt(quota, ['status', 'used', resource]) as string | undefined;
    return hard === undefined || (used !== undefined && milliValue(used) + milliValue(amount) <= milliValue(hard));
  };
  return nameIn(refusal, 'quota-request')?.split(',').every(fits) === true;
}
