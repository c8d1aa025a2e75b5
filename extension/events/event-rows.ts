// Turns Event objects into the rows of their table. Pure.
import { printable } from '../../lab-cluster/base/text/printable.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { EventRow } from '../../webview/events/protocol.ts';
import { refOfManifest } from '../kube/resources.ts';
import type { KubeEvent } from '../kube/shapes.ts';

/** Newest first. Most events count in whole seconds, so the order of the writes decides within a second. */
export function eventRows(events: readonly KubeEvent[], exists: (ref: ObjectRef) => boolean): readonly EventRow[] {
  return events
    .toSorted((a, b) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion))
    .map((event) => eventRow(event, exists))
    .sort((a, b) => b.atMs - a.atMs);
}

function eventRow(event: KubeEvent, exists: (ref: ObjectRef) => boolean): EventRow {
  const { metadata, series, reason = '', message = '' } = event;
  const { apiVersion = 'v1', kind = '', namespace = '', name = '' } = event.involvedObject ?? {};
  const ref = refOfManifest({ apiVersion, kind, namespace, name }, 'default');
  const lastSeen =
    series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? metadata.creationTimestamp ?? '';
  return {
    id: metadata.uid,
    atMs: Math.floor(Date.parse(lastSeen) / 1000) * 1000,
    isWarning: event.type === 'Warning',
    times: series?.count ?? event.count ?? 1,
    reason,
    kind,
    name,
    message: printable(message.replace(/\s+/g, ' ').trim()),
    ...(ref !== undefined && exists(ref) && { object: refText(ref) }),
  };
}
