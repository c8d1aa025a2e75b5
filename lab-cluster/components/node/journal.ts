// The log of a machine's services, as journalctl shows it, and how systemctl ends and starts them.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Context, Micros, Sim } from '../../base/sim/sim.ts';

export interface JournalEntry {
  readonly atUs: Micros;
  /** Made when something reads it, because most lines are never read. */
  readonly text: () => string;
}

export interface Service {
  readonly sim: Sim;
  readonly startedAtUs: Micros;
  readonly entries: JournalEntry[];
}

const MAX_ENTRIES = 1000;

/** The services by name. Their logs survive their processes. */
export function servicesOf({ kernel }: Machine): Map<string, Service> {
  return slot(kernel, 'services', () => new Map());
}

export function registerService(name: string, sim: Sim): void {
  const services = servicesOf(sim.machine);
  services.set(name, { sim, startedAtUs: sim.clock.nowUs, entries: services.get(name)?.entries ?? [] });
}

/** A line as klog writes it. `level`: I, W or E. `place`: the source file and line in Kubernetes 1.34. */
export function writeJournal(sim: Sim, name: string, level: 'I' | 'W' | 'E', place: string, message: () => string): void {
  const entries = servicesOf(sim.machine).get(name)?.entries;
  if (entries === undefined) return;
  const atUs = sim.clock.nowUs;
  const text = (): string => {
    const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:.]+)/.exec(sim.clock.calendar.microTimestamp(atUs)) ?? [];
    return `${level}${month}${day} ${time}     ${KUBELET_PID} ${place}] ${message()}`;
  };
  entries.push({ atUs, text });
  if (entries.length > MAX_ENTRIES) entries.splice(0, entries.length - MAX_ENTRIES);
}

/** Simplified: processes of the machine itself have no real numbers. */
export const KUBELET_PID = 731;

export function isActive({ sim }: Service): boolean {
  return sim.trace.endOf(sim.name) === undefined;
}

export function controlService({ sim }: Service, action: 'start' | 'stop' | 'restart', ctx: Context): void {
  sim.exit(ctx, action === 'stop' ? 'end' : 'restart');
}
