// Writes the events of a namespace as a table. It has only three columns, so that the message shows beside the cluster view. Pure.
import { humanDuration } from '../../lab-cluster/index.ts';
import { printable } from '../../lab-cluster/base/text/printable.ts';
import { tableText } from '../../lab-cluster/clients/kubectl/print/tab-writer.ts';
import type { KubeEvent } from '../kube/shapes.ts';
import { countOf } from '../kube/summary.ts';

const MAX_ROWS = 300;

export function eventsCommand(namespace: string): string {
  return `kubectl events -n ${namespace}`;
}

export function eventTable(namespace: string, events: readonly KubeEvent[], nowMs: number): string {
  const heading = `# Live, with the newest first. In a terminal:\n# ${eventsCommand(namespace)}\n\n`;
  if (events.length === 0) return `${heading}No events found in ${namespace} namespace.\n`;
  // Most events count in whole seconds, so the order of the writes decides within a second.
  const newest = events
    .map((event) => ({ event, atMs: Math.floor(lastSeenMs(event) / 1000) * 1000, revision: Number(event.metadata.resourceVersion) }))
    .sort((a, b) => b.atMs - a.atMs || b.revision - a.revision)
    .slice(0, MAX_ROWS);
  const rows = newest.map(({ event, atMs }) => [humanDuration(Math.max(0, nowMs - atMs) * 1000), ...eventCells(event)]);
  const more = events.length > MAX_ROWS ? `… and ${countOf(events.length - MAX_ROWS, 'older event')}\n` : '';
  return heading + tableText([['AGE', 'OBJECT', 'MESSAGE'], ...rows]) + more;
}

function lastSeenMs({ series, lastTimestamp, eventTime, metadata }: KubeEvent): number {
  return Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp ?? '');
}

function eventCells({
  involvedObject: { kind = '', name = '' } = {},
  type,
  reason,
  message = '',
  series,
  count,
}: KubeEvent): readonly string[] {
  const times = series?.count ?? count ?? 1;
  const notes = [reason, times > 1 && `${times} times`].filter(Boolean).join(', ');
  const text = `${type === 'Warning' ? 'Warning: ' : ''}${message}${notes && ` (${notes})`}`;
  return [`${kind}/${name}`, text].map((cell) => printable(cell.replace(/\s+/g, ' ').trim()));
}
