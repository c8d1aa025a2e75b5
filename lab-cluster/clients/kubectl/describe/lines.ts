// The lines that the descriptions of many kinds share: names, labels, times, conditions and events.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { printSelector } from '../../../api/shared/selectors/selector.ts';
import { humanDuration } from '../../../api/shared/time/age.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { goSorted } from '../print/go-sort.ts';
import type { Lines } from './describer.ts';
import type { Fields } from './fields.ts';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
const ANNOTATION_WIDTH = 140;

export function indented(lines: Lines, margin = '  '): Lines {
  return lines.map((line) => margin + line);
}

/** `TITLE:\tVALUE`, or nothing if the value is empty. */
export function optional(title: string, value: string): Lines {
  return value === '' ? [] : [`${title}:\t${value}`];
}

/** A title with lines below it, or nothing if there are none. */
export function section(title: string, lines: Lines): Lines {
  return lines.length === 0 ? [] : [`${title}:`, ...indented(lines)];
}

/** The first value stands beside the title, and the others below it. */
export function column(title: string, values: Lines): Lines {
  return values.length === 0
    ? [`${title}:\t<none>`]
    : values.map((value, at) => `${at === 0 ? `${title}:` : ''}\t${value}`);
}

/** A header, dashes below it, and rows. */
export function table(header: string, rows: Lines): Lines {
  return [header, header.replace(/[^\t]/g, '-'), ...rows];
}

export function names(object: Fields): Lines {
  return [`Name:\t${object.name}`, ...optional('Namespace', object.namespace)];
}

export function labelsAndAnnotations(object: Fields): Lines {
  return [...column('Labels', pairs(object, 'metadata.labels')), ...annotations(object)];
}

export function head(object: Fields): Lines {
  return [...names(object), ...labelsAndAnnotations(object)];
}

export function annotations(object: Fields): Lines {
  const values = object.entries('metadata.annotations').flatMap(([key, whole]) => {
    const value = whole.replace(/\n$/, '');
    if (key === LAST_APPLIED) return [];
    if (key.length + value.length + 2 <= ANNOTATION_WIDTH && !value.includes('\n')) return [`${key}: ${value}`];
    const width = ANNOTATION_WIDTH - 2;
    return [
      `${key}:`,
      ...value.split('\n').map((line) => `  ${line.length > width ? `${line.slice(0, width)}...` : line}`),
    ];
  });
  return column('Annotations', values);
}

/** `key=value` for each entry of a map. */
export function pairs(object: Fields, path: string): Lines {
  return object.entries(path).map(([key, value]) => `${key}=${value}`);
}

/** `key:\tvalue` for each entry of a map. */
export function entryLines(object: Fields, path: string): Lines {
  return object.entries(path).map(([key, value]) => `${key}:\t${value}`);
}

export function selectorOf(object: Fields, path: string): string {
  return printSelector(object.at(path).value as LabelSelector | undefined);
}

export function controller(object: Fields): Fields | undefined {
  return object.list('metadata.ownerReferences').find((owner) => owner.flag('controller'));
}

export function controlledBy(object: Fields): Lines {
  const owner = controller(object);
  return owner === undefined ? [] : [`Controlled By:\t${owner.text('kind')}/${owner.text('name')}`];
}

/** `Fri, 20 Nov 2026 12:17:23 +0000`. */
export function dateText(time: string): string {
  return time === ''
    ? 'Mon, 01 Jan 0001 00:00:00 +0000'
    : new Date(parseDateMs(time)).toUTCString().replace('GMT', '+0000');
}

export function created(object: Fields, title = 'CreationTimestamp'): string {
  return `${title}:\t${dateText(object.text('metadata.creationTimestamp'))}`;
}

export function ageText(time: string, nowMs: number): string {
  return time === '' ? '<unknown>' : humanDuration((nowMs - parseDateMs(time)) * 1000);
}

/** The phase, or for how long the object has been terminating. */
export function statusLine(object: Fields, nowMs: number): string {
  const deleted = object.text('metadata.deletionTimestamp');
  return `Status:\t${deleted === '' ? object.text('status.phase') : `Terminating (lasts ${ageText(deleted, nowMs)})`}`;
}

export function conditionReasons(object: Fields): Lines {
  const rows = object
    .list('status.conditions')
    .map((one) => `${one.text('type')} \t${one.text('status')}\t${one.text('reason')}`);
  return rows.length === 0 ? [] : section('Conditions', table('Type\tStatus\tReason', rows));
}

/** `first` is the kind's own time field, such as `lastHeartbeatTime`. */
export function timedConditions(object: Fields, first: string): Lines {
  const rows = object
    .list('status.conditions')
    .map(
      (one) =>
        `${one.text('type')} \t${one.text('status')} \t${dateText(one.text(first))} \t${dateText(one.text('lastTransitionTime'))} \t${one.text('reason')} \t${one.text('message')}`,
    );
  const header = `Type\tStatus\tL${first.slice(1)}\tLastTransitionTime\tReason\tMessage`;
  return rows.length === 0
    ? []
    : section('Conditions', [header, '----\t------\t-----------------\t------------------\t------\t-------', ...rows]);
}

export function eventLines(events: readonly Fields[], nowMs: number, release: Release): Lines {
  if (events.length === 0) return ['Events:\t<none>'];
  const rows = goSorted(events, (left, right) => left.text('lastTimestamp') < right.text('lastTimestamp')).map(
    (event) => {
      const source = event.text('source.component') || event.text('reportingComponent');
      const part = release.has('DescribeEventFieldPath') ? event.text('involvedObject.fieldPath') : '';
      return `${event.text('type')}\t${event.text('reason')}\t${eventAge(event, nowMs)}\t${source}\t${part && `${part}: `}${event.text('message').trim()}`;
    },
  );
  return section('Events', ['Type\tReason\tAge\tFrom\tMessage', '----\t------\t----\t----\t-------', ...rows]);
}

/** `5s`, or `5s (x3 over 2m)` for an event that repeated. */
export function eventAge(event: Fields, nowMs: number): string {
  const first = ageText(event.text('eventTime') || event.text('firstTimestamp'), nowMs);
  const [count, last] = event.has('series') ? ['series.count', 'series.lastObservedTime'] : ['count', 'lastTimestamp'];
  return event.has('series') || event.number(count) > 1
    ? `${ageText(event.text(last), nowMs)} (x${event.number(count)} over ${first})`
    : first;
}
