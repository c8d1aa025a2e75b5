// Rules for Events of events.k8s.io. Models pkg/apis/core/validation/events.go.
import type { KubeEvent } from '../../core/event/types.ts';
import { isUnset } from '../../core/event/validate.ts';
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { validateObjectMeta } from '../../shared/object/validate-metadata.ts';
import { type Errors, immutable } from '../../shared/validation/common-rules.ts';

const UNSET = 'needs to be unset';

/**
 * The additional rules for events that are created through events.k8s.io. Models the strict half of
 * ValidateEventCreate.
 */
export function validateEventV1(event: KubeEvent): readonly FieldError[] {
  const errors: Errors = [...validateObjectMeta({ namespaced: true, plural: 'events' }, event.metadata)];
  validateSeries(errors, event);
  if (isUnset(event.eventTime)) errors.push(required('eventTime'));
  if (event.type !== 'Normal' && event.type !== 'Warning')
    errors.push(invalid('type', '', `has invalid value: ${event.type ?? ''}`));
  if (!isUnset(event.firstTimestamp)) errors.push(invalid('firstTimestamp', '', UNSET));
  if (!isUnset(event.lastTimestamp)) errors.push(invalid('lastTimestamp', '', UNSET));
  if ((event.count ?? 0) !== 0) errors.push(invalid('count', '', UNSET));
  if (event.source?.component || event.source?.host) errors.push(invalid('source', '', UNSET));
  return errors;
}

function validateSeries(errors: Errors, { series }: KubeEvent): void {
  if (series === undefined) return;
  if ((series.count ?? 0) < 2) errors.push(invalid('series.count', '', 'should be at least 2'));
  if (isUnset(series.lastObservedTime)) errors.push(required('series.lastObservedTime'));
}

/**
 * After creation through events.k8s.io, only the series of an event can change. Models the strict half of
 * ValidateEventUpdate.
 */
export function validateEventV1Update(next: KubeEvent, previous: KubeEvent): readonly FieldError[] {
  const errors: Errors = [];
  if (!deepEqual(next.series, previous.series)) validateSeries(errors, next);
  // Upstream checks `reason` twice.
  const fields = [
    'involvedObject',
    'reason',
    'message',
    'source',
    'firstTimestamp',
    'lastTimestamp',
    'count',
    'reason',
  ] as const;
  for (const field of fields) immutable(errors, field, next[field], previous[field]);
  for (const field of ['type', 'eventTime', 'action', 'related'] as const)
    immutable(errors, field, next[field], previous[field]);
  immutable(errors, 'reportingController', next.reportingComponent ?? '', previous.reportingComponent ?? '');
  immutable(errors, 'reportingInstance', next.reportingInstance ?? '', previous.reportingInstance ?? '');
  return errors;
}
