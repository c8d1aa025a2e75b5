// The instants that components wait for, so that the picture counts down by their own clock. No component reads them.
import { slot } from './machine.ts';
import type { Micros, Sim } from './sim.ts';

export interface Deadline {
  readonly kind: 'not-ready' | 'eviction' | 'election' | 'retry' | 'schedule';
  /** `plural/namespace/name` or `plural/name` */
  readonly object: string;
  readonly sinceUs: Micros;
  readonly atUs: Micros;
}

export interface NotedDeadline {
  readonly deadline: Deadline;
  readonly owner: Pick<Sim, 'machine' | 'isAlive'>;
}

interface Book {
  readonly notes: Map<string, NotedDeadline>;
  tidyAt: number;
  begun: number;
}

type Place = Pick<Sim, 'surroundings'>;

const FEW = 256;

/** It replaces the machine's earlier deadline of the same kind for the same object. */
export function noteDeadline(sim: Sim, deadline: Deadline): void {
  const book = bookOf(sim);
  const key = noteKey(sim, deadline);
  const earlier = book.notes.get(key);
  if (earlier === undefined || !isOpen(earlier, sim.clock.nowUs)) book.begun++;
  book.notes.set(key, { deadline, owner: sim });
  if (book.notes.size < book.tidyAt) return;
  for (const [each, note] of book.notes) if (!isOpen(note, sim.clock.nowUs)) book.notes.delete(each);
  book.tidyAt = Math.max(FEW, 2 * book.notes.size);
}

export function dropDeadline(sim: Sim, deadline: Pick<Deadline, 'kind' | 'object'>): void {
  bookOf(sim).notes.delete(noteKey(sim, deadline));
}

/** Those that lie ahead, and whose process still runs. */
export function openDeadlines(place: Place, nowUs: Micros): readonly NotedDeadline[] {
  return [...bookOf(place).notes.values()].filter((note) => isOpen(note, nowUs));
}

/** How many deadlines have been set so far. One that is only postponed, as by a heartbeat, doesn't count again. */
export function countDeadlines(place: Place): number {
  return bookOf(place).begun;
}

function isOpen({ deadline, owner }: NotedDeadline, nowUs: Micros): boolean {
  return deadline.atUs > nowUs && owner.isAlive();
}

function noteKey({ machine }: Sim, { kind, object }: Pick<Deadline, 'kind' | 'object'>): string {
  return `${machine.name} ${kind} ${object}`;
}

function bookOf({ surroundings }: Place): Book {
  return slot(surroundings, 'deadlines', () => ({ notes: new Map(), tidyAt: FEW, begun: 0 }));
}
