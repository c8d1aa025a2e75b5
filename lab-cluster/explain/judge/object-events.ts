// Finds the newest event about an object. Events say what a component tried, which the object's status often leaves
// out.
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { reports } from './kubernetes-messages.ts';
import { createListIndex } from './list-index.ts';
import type { WhySource } from './question.ts';

const eventsAbout = createListIndex<KubeEvent>(({ involvedObject }) => involvedObject.uid);

/** The newest event about the object with one of these reasons, and if `matches` accepts it. */
export function newestEvent(
  source: WhySource,
  object: KubeObject,
  reasons: readonly string[],
  matches: (event: KubeEvent) => boolean = () => true,
): KubeEvent | undefined {
  return newestOf(source, object, (event) => reasons.includes(event.reason ?? '') && matches(event));
}

export function newestWarning(source: WhySource, object: KubeObject): KubeEvent | undefined {
  return newestOf(
    source,
    object,
    ({ type, message = '' }) => type === 'Warning' && !reports(message, 'write-conflict'),
  );
}

/** -Infinity without an event. */
export function eventDateMs(event: KubeEvent | undefined): number {
  return event === undefined ? -Infinity : parseDateMs(timeOf(event));
}

/** When a client or a controller last wrote the object. */
export function changeDateMs({ metadata: { creationTimestamp, managedFields = [] } }: KubeObject): number {
  return Math.max(
    parseDateMs(creationTimestamp),
    ...managedFields.flatMap(({ time }) => (time ? [parseDateMs(time)] : [])),
  );
}

function newestOf(
  source: WhySource,
  { metadata }: KubeObject,
  matches: (event: KubeEvent) => boolean,
): KubeEvent | undefined {
  let newest: KubeEvent | undefined;
  // Events about cluster-wide objects are in the namespace default.
  for (const event of eventsAbout(source.list('events', metadata.namespace ?? 'default'), metadata.uid)) {
    if (!matches(event)) continue;
    if (newest === undefined || timeOf(event) >= timeOf(newest)) newest = event;
  }
  return newest;
}

function timeOf({ series, lastTimestamp, eventTime, metadata }: KubeEvent): string {
  return series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp;
}

/** Whether the event is about this container. */
export function isAboutContainer(name: string): (event: KubeEvent) => boolean {
  return ({ involvedObject }) => involvedObject.fieldPath?.endsWith(`{${name}}`) === true;
}
