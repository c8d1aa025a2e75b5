// Converts events between the core group and events.k8s.io, which has other names for some fields. Models
// pkg/apis/events/v1/conversion.go.
import type { KubeEvent } from '../../core/event/types.ts';
import type { EventV1 } from './types.ts';

/** The name of a field in the result, and in the event that is converted. */
interface Rename {
  readonly to: string;
  readonly from: string;
}

/** In the order in which Go prints the fields of events.k8s.io. */
const TO_V1: readonly Rename[] = [
  { to: 'eventTime', from: 'eventTime' },
  { to: 'series', from: 'series' },
  { to: 'reportingController', from: 'reportingComponent' },
  { to: 'reportingInstance', from: 'reportingInstance' },
  { to: 'action', from: 'action' },
  { to: 'reason', from: 'reason' },
  { to: 'regarding', from: 'involvedObject' },
  { to: 'related', from: 'related' },
  { to: 'note', from: 'message' },
  { to: 'type', from: 'type' },
  { to: 'deprecatedSource', from: 'source' },
  { to: 'deprecatedFirstTimestamp', from: 'firstTimestamp' },
  { to: 'deprecatedLastTimestamp', from: 'lastTimestamp' },
  { to: 'deprecatedCount', from: 'count' },
];

/** In the order in which Go prints the fields of the core group. */
const TO_CORE: readonly Rename[] = [
  { to: 'involvedObject', from: 'regarding' },
  { to: 'reason', from: 'reason' },
  { to: 'message', from: 'note' },
  { to: 'source', from: 'deprecatedSource' },
  { to: 'firstTimestamp', from: 'deprecatedFirstTimestamp' },
  { to: 'lastTimestamp', from: 'deprecatedLastTimestamp' },
  { to: 'count', from: 'deprecatedCount' },
  { to: 'type', from: 'type' },
  { to: 'eventTime', from: 'eventTime' },
  { to: 'series', from: 'series' },
  { to: 'action', from: 'action' },
  { to: 'related', from: 'related' },
  { to: 'reportingComponent', from: 'reportingController' },
  { to: 'reportingInstance', from: 'reportingInstance' },
];

/** The server omits these fields in events.k8s.io if they are empty. In the core group it prints them. */
const OMITTED_WHEN_EMPTY = ['reportingController', 'reportingInstance'];

export function eventToV1(event: KubeEvent): EventV1 {
  return convert(event, 'events.k8s.io/v1', TO_V1, OMITTED_WHEN_EMPTY) as EventV1;
}

export function eventFromV1(event: EventV1): KubeEvent {
  return convert(event, 'v1', TO_CORE, []) as KubeEvent;
}

function convert(
  event: KubeEvent | EventV1,
  apiVersion: string,
  renames: readonly Rename[],
  omitted: readonly string[],
): unknown {
  const fields = event as unknown as Readonly<Record<string, unknown>>;
  const result: Record<string, unknown> = { apiVersion, kind: 'Event', metadata: event.metadata };
  for (const { to, from } of renames) {
    const value = fields[from];
    if (value !== undefined && !(value === '' && omitted.includes(to))) result[to] = value;
  }
  return result;
}
