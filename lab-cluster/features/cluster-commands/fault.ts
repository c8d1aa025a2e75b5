// `kubelab fault`: lists, forecasts, applies and repairs faults, and reports what followed.
import type { FaultKindRow, FaultRequest, FaultRow } from '../../cluster/faults/requests.ts';
import type { FaultArguments } from './arguments.ts';
import { type Asking, call, type Printed } from './questions.ts';

const MAX_TARGETS = 30;

export function* fault({ request }: FaultArguments): Asking<Printed> {
  const { kinds, faults, backup, note, staying } = yield* call('setFault', request);
  if (backup !== undefined) {
    const { name, keys, revision } = backup;
    return {
      lines: [
        `The backup ${name} has ${keys} keys, at revision ${revision}.`,
        `Restore it with: kubelab fault apply restore-backup ${name}`,
      ],
      exitCode: 0,
    };
  }
  const lines =
    request.action === 'list'
      ? listLines(request, kinds, faults, note)
      : faults.flatMap((row) => faultLines(request, row));
  const none =
    request.action === 'repair'
      ? `No ${request.fault === 'all' ? '' : 'such '}fault is active.`
      : 'The cluster has had no fault.';
  if (staying !== undefined) return { lines: [...lines, staying], exitCode: 0 };
  return { lines: lines.length === 0 ? [note ?? none] : lines, exitCode: 0 };
}

/** What a short form prints after its own line: the forecast of the fault that it began. */
export function shortFormLines(row: FaultRow | undefined): readonly string[] {
  return row === undefined ? [] : faultLines({ action: 'apply' }, row);
}

function faultLines(
  { action }: FaultRequest,
  { id, title, repair, state, seconds, forecast, report }: FaultRow,
): readonly string[] {
  const head = `Fault ${id}: ${title}`;
  const coming = forecast.map((text) => `  - ${text}`);
  if (action === 'forecast') return [`If ${title}:`, ...coming, `To repair: ${repair}.`];
  if (action === 'apply') {
    const next = `See what happens with: kubelab fault report ${id}`;
    return [
      `${head}. What will happen:`,
      ...coming,
      next,
      ...(state === 'active' ? [`Repair it with: kubelab fault repair ${id}`] : []),
    ];
  }
  const past = report.map((line) => `  ${line}`);
  if (action === 'repair') return [`Fault ${id} was repaired after ${seconds} s (${title}). What happened:`, ...past];
  return [`${head} (${state === 'active' ? 'active for' : 'over after'} ${seconds} s). What happened:`, ...past];
}

function listLines(
  { fault: name }: FaultRequest,
  kinds: readonly FaultKindRow[],
  faults: readonly FaultRow[],
  note?: string,
): readonly string[] {
  if (name !== undefined) return kinds.flatMap(kindLines);
  const active = faults.filter(({ state }) => state === 'active');
  const width = Math.max(...kinds.map((kind) => kind.name.length));
  return [
    'Faults ("kubelab fault list NAME" has their targets and flags):',
    ...kinds.map((kind) => `  ${kind.name.padEnd(width)}  ${kind.summary}`),
    '',
    active.length === 0 ? (note ?? 'No fault is active.') : 'Active:',
    ...active.map(({ id, title, seconds }) => `  ${id}  ${title}, for ${seconds} s`),
  ];
}

function kindLines({ name, summary, targets, parameters }: FaultKindRow): readonly string[] {
  const some = (names: readonly string[]): string =>
    `${names.slice(0, MAX_TARGETS).join(', ')}${names.length > MAX_TARGETS ? ' and more' : ''}`;
  return [
    `${name}: ${summary}`,
    `  Targets: ${some(targets) || 'none'}`,
    ...parameters.map(
      (each) =>
        `  --${each.name}: ${each.summary}. Takes ${each.rule || some(each.choices)} (default: ${each.default})`,
    ),
    '  --for: repairs the fault after this time, such as 30s',
  ];
}
