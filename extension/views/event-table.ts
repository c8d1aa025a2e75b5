// Writes the events of a namespace as a table. In a narrow editor, each message stands below its object. Pure.
import { humanDuration } from '../../lab-cluster/index.ts';
import { printable } from '../../lab-cluster/base/text/printable.ts';
import { wrappedRows } from '../../lab-cluster/base/text/wrapped-rows.ts';
import { tableText } from '../../lab-cluster/clients/kubectl/print/tab-writer.ts';
import type { KubeEvent } from '../kube/shapes.ts';
import { countOf } from '../kube/summary.ts';

const MAX_ROWS = 300;
/** What fits beside the age, between the side bar and the cluster view on a screen of 1366 px. */
const NARROW_MESSAGE_COLUMNS = 37;

export function eventsCommand(namespace: string): string {
  return `kubectl events -n ${namespace}`;
}

export function eventTable(namespace: string, events: readonly KubeEvent[], nowMs: number, isNarrow: boolean): string {
  const heading = `# Live, with the newest first. In a terminal:\n# ${eventsCommand(namespace)}\n\n`;
  if (events.length === 0) return `${heading}No events found in ${namespace} namespace.\n`;
  // Most events count in whole seconds, so the order of the writes decides within a second.
  const newest = events
    .map((event) => ({ event, atMs: Math.floor(lastSeenMs(event) / 1000) * 1000, revision: Number(event.metadata.resourceVersion) }))
    .sort((a, b) => b.atMs - a.atMs || b.revision - a.revision)
    .slice(0, MAX_ROWS);
  const rows = newest.map(({ event, atMs }) => [humanDuration(Math.max(0, nowMs - atMs) * 1000), ...eventCells(event)]);
  const more = events.length > MAX_ROWS ? `… and ${countOf(events.length - MAX_ROWS, 'older event')}\n` : '';
  return (
    heading +
    tableText(isNarrow ? [['AGE', 'OBJECT AND MESSAGE'], ...rows.flatMap(stacked)] : [['AGE', 'OBJECT', 'MESSAGE'], ...rows]) +
    more
  );
}

function stacked([age = '', object = '', text = '']: readonly string[]): readonly string[][] {
  return [
    [age, object],
    ...wrappedRows([{ text }], NARROW_MESSAGE_COLUMNS)
      .flat()
      .map((line) => ['', `  ${line.text}`]),
  ];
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
