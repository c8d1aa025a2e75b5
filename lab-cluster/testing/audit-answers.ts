// Filters an audit log for the events that contain a response.
import type { AuditEvent, AuditListener } from '../components/apiserver/audit/audit-record.ts';

export type AnsweredEvent = AuditEvent & { readonly responseStatus: NonNullable<AuditEvent['responseStatus']> };

export function answersTo(collect: (event: AnsweredEvent) => void): AuditListener {
  return (event) => {
    if (event.responseStatus !== undefined) collect(event as AnsweredEvent);
  };
}
