// Event in events.k8s.io, which has `regarding` and `note` for `involvedObject` and `message`. The server stores the
// core group's form.
import { events } from '../../core/event/kind.ts';
import type { KubeEvent } from '../../core/event/types.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { eventFromV1, eventToV1 } from './convert.ts';
import type { EventV1 } from './types.ts';
import { validateEventV1, validateEventV1Update } from './validate.ts';

export const eventsV1: Kind<EventV1> = defineKind<EventV1>({
  group: 'events.k8s.io',
  version: 'v1',
  kind: 'Event',
  plural: 'events',
  singular: 'event',
  shortNames: ['ev'],
  categories: [],
  namespaced: true,
  unconditionalUpdate: true,
  createOnUpdate: true,
  subresources: [],
  storedAs: {
    kind: events,
    toStored: eventFromV1,
    fromStored: eventToV1,
  },
  validate: (event) => validateEventV1(event as unknown as KubeEvent),
  validateUpdate: (next, previous) =>
    validateEventV1Update(next as unknown as KubeEvent, previous as unknown as KubeEvent),
  columns: events.columns as unknown as Kind<EventV1>['columns'],
  selectableFields: (event) => {
    const stored = events.selectableFields?.(event as unknown as KubeEvent) ?? {};
    const entries = Object.entries(stored).flatMap(([field, value]) => {
      if (field.startsWith('involvedObject.')) return [[field.replace('involvedObject.', 'regarding.'), value]];
      if (field === 'reportingComponent') return [['reportingController', value]];
      return field === 'source' ? [] : [[field, value]];
    });
    return Object.fromEntries(entries) as Record<string, string>;
  },
});
