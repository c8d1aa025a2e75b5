// Event: a message about something that happened to an object. The server deletes it after an hour.
import { defineKind, type Kind } from '../../kind.ts';
import { column, nameColumn, wideColumn } from '../../shared/columns.ts';
import type { ObjectReference } from '../../shared/object/object-reference.ts';
import { ageOf } from '../../shared/time/age.ts';
import type { KubeEvent } from './types.ts';
import { validateEvent } from './validate.ts';

export const events: Kind<KubeEvent> = defineKind<KubeEvent>({
  group: '',
  version: 'v1',
  kind: 'Event',
  plural: 'events',
  singular: 'event',
  shortNames: ['ev'],
  categories: [],
  namespaced: true,
  ttlSeconds: 3600,
  createOnUpdate: true,
  defaultPropagation: 'Unsupported',
  nameRule: 'path-segment',
  checksMetadata: false,
  subresources: [],
  setDefaults: (event) => {
    event.involvedObject ??= {};
    event.source ??= {};
    event.firstTimestamp ??= null;
    event.lastTimestamp ??= null;
    event.eventTime ??= null;
    event.reportingComponent ??= '';
    event.reportingInstance ??= '';
  },
  validate: validateEvent,
  columns: [
    column('Last Seen', 'When the event last happened.', (event, dateUs) => ageOf(lastSeen(event), dateUs)),
    column('Type', 'Normal, or Warning.', (event) => event.type ?? ''),
    column('Reason', 'The reason, in one word.', (event) => event.reason ?? ''),
    column('Object', 'The object of the event.', (event) => objectName(event.involvedObject)),
    wideColumn(
      'Subobject',
      'The part of the object, like a container.',
      (event) => event.involvedObject.fieldPath ?? '',
    ),
    wideColumn('Source', 'The component that reported the event.', printedSource),
    column('Message', 'A description of what happened.', (event) => (event.message ?? '').trim()),
    wideColumn('First Seen', 'When the event first happened.', (event, dateUs) =>
      ageOf(event.firstTimestamp ?? event.eventTime ?? undefined, dateUs),
    ),
    wideColumn('Count', 'How often the event happened.', (event) =>
      event.series === undefined ? event.count || 1 : (event.series.count ?? 0),
    ),
    { ...nameColumn, priority: 1 },
  ],
  selectableFields: (event) => ({
    'involvedObject.kind': event.involvedObject.kind ?? '',
    'involvedObject.namespace': event.involvedObject.namespace ?? '',
    'involvedObject.name': event.involvedObject.name ?? '',
    'involvedObject.uid': event.involvedObject.uid ?? '',
    'involvedObject.apiVersion': event.involvedObject.apiVersion ?? '',
    'involvedObject.resourceVersion': event.involvedObject.resourceVersion ?? '',
    'involvedObject.fieldPath': event.involvedObject.fieldPath ?? '',
    reason: event.reason ?? '',
    reportingComponent: event.reportingComponent ?? '',
    source: event.source?.component || event.reportingComponent || '',
    type: event.type ?? '',
  }),
});

function lastSeen(event: KubeEvent): string | undefined {
  if (event.series !== undefined) return event.series.lastObservedTime;
  return event.lastTimestamp ?? event.firstTimestamp ?? event.eventTime ?? undefined;
}

function objectName({ kind, name }: ObjectReference): string {
  const word = (kind ?? '').toLowerCase();
  return name === undefined || name === '' ? word : `${word}/${name}`;
}

/** Models printers/internalversion formatEventSource. */
function printedSource(event: KubeEvent): string {
  const component = event.source?.component || event.reportingComponent || '';
  const host = event.source?.host || event.reportingInstance || '';
  return host === '' ? component : `${component}, ${host}`;
}
