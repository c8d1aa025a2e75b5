// The log of a machine's services, as journalctl shows it. It survives their processes and reboots. Simplified: it is
// not saved.
import { bootsOf, type Machine, slot } from '../../base/sim/machine.ts';
import type { Micros, Now, Sim } from '../../base/sim/sim.ts';

export interface JournalEntry {
  readonly atUs: Micros;
  /** The order of writing, among all units. */
  readonly number: number;
  readonly boot: number;
  readonly unit: string;
  /** Who wrote it: `kubelet[731]`, `systemd[1]`. */
  readonly source: string;
  /** As in syslog: 3 is an error, 4 a warning, 6 information. All output of a service has 6. */
  readonly priority: number;
  /** Made when something reads it, because most lines are never read. */
  readonly text: () => string;
}

interface Journal {
  count: number;
  readonly units: Map<string, JournalEntry[]>;
}

/** For each unit. */
const MAX_ENTRIES = 1000;
export const INFORMATION = 6;

export function addToJournal(
  machine: Machine,
  { atUs, unit, source, priority, text }: Omit<JournalEntry, 'number' | 'boot'>,
): void {
  const journal = journalOf(machine);
  const entries = slot(journal.units, unit, (): JournalEntry[] => []);
  entries.push({ atUs, unit, source, priority, text, number: ++journal.count, boot: bootsOf(machine) });
  if (entries.length > MAX_ENTRIES) entries.shift();
}

/** The entries of the units that `isWanted` accepts, the oldest first. */
export function journalEntries(machine: Machine, isWanted: (unit: string) => boolean): readonly JournalEntry[] {
  const entries = [...journalOf(machine).units].flatMap(([unit, ofUnit]) => (isWanted(unit) ? ofUnit : []));
  return entries.sort((a, b) => a.atUs - b.atUs || a.number - b.number);
}

/** The number of the process that each unit started last. */
export function mainPids({ kernel }: Machine): Map<string, number> {
  return slot(kernel, 'mainPids', () => new Map());
}

/** A line that the program of a unit prints. `unit` has no suffix: `kubelet`. */
export function printToJournal({ machine, clock }: Sim, unit: string, text: () => string, program = unit): void {
  const source = `${program}[${mainPids(machine).get(unit) ?? 0}]`;
  addToJournal(machine, { atUs: clock.nowUs, unit, source, priority: INFORMATION, text });
}

/** A line as klog writes it. `level`: I, W or E. `place`: the source file and line in Kubernetes 1.34. */
export function writeJournal(
  sim: Sim,
  unit: string,
  level: 'I' | 'W' | 'E',
  place: string,
  message: () => string,
): void {
  const atUs = sim.clock.nowUs;
  const pid = mainPids(sim.machine).get(unit) ?? 0;
  printToJournal(sim, unit, () => {
    const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:.]+)/.exec(sim.clock.calendar.microTimestamp(atUs)) ?? [];
    return `${level}${month}${day} ${time} ${String(pid).padStart(7)} ${place}] ${message()}`;
  });
}

/** `Dec 24 04:20:31 node-1 kubelet[731]: I1224 …` */
export function journalLine(
  { clock, machine }: { readonly clock: Now; readonly machine: Machine },
  { atUs, source, text, unit, priority }: JournalEntry,
  format = 'short',
): string {
  if (format === 'cat') return text();
  const dateUs = clock.calendar.dateUs(atUs);
  if (format === 'json') {
    const fields = {
      __REALTIME_TIMESTAMP: `${dateUs}`,
      _HOSTNAME: machine.name,
      _SYSTEMD_UNIT: `${unit}.service`,
      PRIORITY: `${priority}`,
    };
    return JSON.stringify({ ...fields, SYSLOG_IDENTIFIER: identifierOf(source), MESSAGE: text() });
  }
  const date = new Date(dateUs / 1000);
  const [, day, month, , time] = date.toUTCString().split(' ');
  const fraction = format === 'short-precise' ? `.${String(dateUs % 1e6).padStart(6, '0')}` : '';
  const stamp =
    format === 'short-iso' ? `${date.toISOString().slice(0, 19)}+0000` : `${month} ${day} ${time}${fraction}`;
  return `${stamp} ${machine.name} ${source}: ${text()}`;
}

export function identifierOf(source: string): string {
  return source.replace(/\[\d+\]$/, '');
}

function journalOf({ disk }: Machine): Journal {
  return slot(disk, 'systemJournal', () => ({ count: 0, units: new Map() }));
}
