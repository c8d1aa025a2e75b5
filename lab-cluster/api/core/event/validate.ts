// Rules for Events of the core group. Models pkg/apis/core/validation/events.go.
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { dns1123Subdomain, qualifiedName } from '../../shared/names/names.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';
import type { KubeEvent } from './types.ts';

const REASON_MAX = 128;
const NOTE_MAX = 1024;
const MISPLACED = 'does not match event.namespace';

/** The rules for events of both API groups. Models legacyValidateEvent. */
export function validateEvent(event: KubeEvent): readonly FieldError[] {
  const errors: Errors = [];
  const namespace = event.metadata.namespace ?? '';
  const about = event.involvedObject.namespace ?? '';
  const isOld = isUnset(event.eventTime);
  // Events about cluster-wide objects belong in `default`. Those with the newer fields can also be in `kube-system`.
  const allowedNamespaces = isOld ? ['', 'default'] : ['default', 'kube-system'];
  const misplaced = about === '' ? !allowedNamespaces.includes(namespace) : isOld && namespace !== about;
  if (misplaced) errors.push(invalid('involvedObject.namespace', about, MISPLACED));
  if (!isOld) validateNewFields(errors, event);
  follow(errors, 'namespace', namespace, dns1123Subdomain);
  return errors;
}

export function isUnset(time: string | null | undefined): boolean {
  return time === null || time === undefined || time === '';
}

function validateNewFields(errors: Errors, event: KubeEvent): void {
  const { reportingComponent: controller = '', reportingInstance = '', action = '', reason = '', message = '' } = event;
  if (controller === '') errors.push(required('reportingController'));
  follow(errors, 'reportingController', controller, qualifiedName);
  for (const [field, value] of Object.entries({ reportingInstance, action, reason })) {
    if (value === '') errors.push(required(field));
    atMost(errors, field, value, REASON_MAX);
  }
  atMost(errors, 'message', message, NOTE_MAX);
}

function atMost(errors: Errors, field: string, value: string, limit: number): void {
  if (utf8Length(value) > limit) errors.push(invalid(field, '', `can have at most ${limit} characters`));
}
