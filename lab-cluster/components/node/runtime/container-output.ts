// The log lines of a container: what its processes have printed, and what its described program prints. The latter is
// computed from the start time, so that no log is stored.
// Simplified: only the last few thousand repetitions of a line are returned, similar to log rotation.
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { toText } from '../../../unix/bytes.ts';
import { lifetimeUs, type Print } from './program.ts';
import type { ContainerRecord, ContainerTable } from './container-table.ts';
import type { LogChunk } from './log-chunks.ts';

const MAX_REPEATS = 5_000;

/** The pod of a container, and the calendar from which its program prints dates. */
export interface PrintingPod {
  readonly name: string;
  readonly calendar: Calendar;
}

/** The lines logged after `fromUs`, until `toUs` inclusive, in order. */
export function loggedBetween(
  table: ContainerTable,
  container: ContainerRecord,
  pod: PrintingPod,
  fromUs: Micros,
  toUs: Micros,
): readonly LogChunk[] {
  const printed = table.logs.get(container.id)?.between(fromUs, toUs) ?? [];
  const lines = printed.map(({ atUs, text }) => ({ atUs, text: toText(text) }));
  if (container.isProcess) return lines;
  const computed = printedBetween(container, pod, fromUs, toUs);
  return lines.length === 0 ? computed : [...lines, ...computed].sort((a, b) => a.atUs - b.atUs);
}

/** What the described program prints after `fromUs`, until `toUs` inclusive, in order. */
export function printedBetween(
  container: ContainerRecord,
  pod: PrintingPod,
  fromUs: Micros,
  toUs: Micros,
): readonly LogChunk[] {
  if (container.startedAtUs === 0) return [];
  const endUs = container.state === 'exited' ? Math.min(toUs, container.finishedAtUs) : toUs;
  const lines: LogChunk[] = [];
  for (const print of printsOf(container)) {
    for (const atUs of timesOf(print, container.startedAtUs, fromUs, endUs))
      lines.push({ atUs, text: `${fillText(print.text, pod, atUs)}\n` });
  }
  return lines.sort((a, b) => a.atUs - b.atUs);
}

function printsOf(container: ContainerRecord): readonly Print[] {
  const { program, stopRequested, state, exitCode, startedAtUs, finishedAtUs } = container;
  const { prints = [], onTerm } = program;
  if (stopRequested === true && state === 'exited' && exitCode === onTerm?.exitCode) {
    const atMs = (finishedAtUs - startedAtUs) / 1000;
    return [...prints, ...(onTerm.prints ?? []).map((text) => ({ atMs, text }))];
  }
  const { exitMessage } = program;
  const endUs = lifetimeUs(program);
  if (exitMessage === undefined || endUs === undefined || stopRequested === true) return prints;
  return [...prints, ...exitMessage.split('\n').map((text) => ({ atMs: endUs / 1000, text }))];
}

function* timesOf({ atMs, everyMs }: Print, startUs: Micros, fromUs: Micros, endUs: Micros): Generator<Micros> {
  const firstUs = startUs + Math.round(atMs * 1000);
  if (everyMs === undefined) {
    if (firstUs > fromUs && firstUs <= endUs) yield firstUs;
    return;
  }
  const everyUs = Math.max(1_000, Math.round(everyMs * 1000));
  const last = Math.floor((endUs - firstUs) / everyUs);
  const first = Math.max(0, Math.floor((fromUs - firstUs) / everyUs) + 1, last - MAX_REPEATS + 1);
  for (let index = first; index <= last; index++) yield firstUs + index * everyUs;
}

/**
 * Replaces `{pod}`, and the time in the formats of different programs: `{iso}`, `{slashed}`, `{redis}`, `{date}`,
 * `{apache}`, `{postgres}`.
 */
export function fillText(text: string, { name, calendar }: PrintingPod, atUs: Micros): string {
  if (!text.includes('{')) return text;
  return text.replace(/\{(pod|iso|slashed|redis|date|apache|postgres)\}/g, (_, form: string) =>
    form === 'pod' ? name : formatInstant(form, calendar, atUs),
  );
}

function formatInstant(form: string, calendar: Calendar, atUs: Micros): string {
  const micros = calendar.microTimestamp(atUs);
  const [, weekday, date, month, year, time] =
    /^(\w+), (\d+) (\w+) (\d+) ([\d:]+)/.exec(new Date(calendar.timestamp(atUs)).toUTCString()) ?? [];
  switch (form) {
    case 'iso':
      return micros;
    case 'postgres':
      return `${micros.slice(0, 10)} ${time}.${micros.slice(20, 23)} UTC`;
    case 'slashed':
      return `${micros.slice(0, 10).replaceAll('-', '/')} ${time}`;
    case 'redis':
      return `${date} ${month} ${year} ${time}.${micros.slice(20, 23)}`;
    case 'apache':
      return `${weekday} ${month} ${date} ${time}.${micros.slice(20, 26)} ${year}`;
    default:
      return `${weekday} ${month} ${String(Number(date)).padStart(2)} ${time} UTC ${year}`;
  }
}
