// Remembers which span last changed something that has no revision. The work that reads it names that span as a further
// cause. No decision may depend on these records, because a real component does not have them.
import { alongWith } from './further-causes.ts';
import { slot } from './machine.ts';
import type { Context, Sim, SpanId } from './sim.ts';

/** Each comment names the key. */
type Changed =
  /** A machine's name, followed by the path of a file that a login wrote. */
  | 'changed file'
  /** A machine. */
  | 'changed disk'
  /** A process. */
  | 'expired certificate'
  /** A machine or a process. */
  | 'repaired fault'
  /** The full DNS name of a Service. */
  | 'changed name'
  /** The UID of a pod whose programs have read a changed file, or got an answer that they lacked before. */
  | 'new input'
  /**
   * The UID of a pod whose programs have read a refreshed file. Instead of a span, it has the revision of the file's
   * source.
   */
  | 'read revision'
  /** The UID of a pod whose latest write to a file came from a user's command. */
  | 'written file'
  /** A container in which a user's command sent a signal. */
  | 'sent signal'
  /** The address of a pod that gets many connections, or in which a user's command is busy. */
  | 'begun load'
  /** The span that started a container, or a user's command. */
  | 'stopped program';

type Key = string | SpanId;
type World = Pick<Sim, 'surroundings'>;

const MAX_KEYS = 2000;

/** Without a span, it forgets the change. */
export function recordChange({ surroundings }: World, what: Changed, key: Key, span: SpanId | undefined): void {
  const spans = slot(surroundings, what, () => new Map<Key, SpanId>());
  if (span === undefined) spans.delete(key);
  else if (spans.set(key, span).size > MAX_KEYS) spans.delete(spans.keys().next().value as Key);
}

export function lastChange({ surroundings }: World, what: Changed, key: Key): SpanId | undefined {
  return (surroundings.get(what) as Map<Key, SpanId> | undefined)?.get(key);
}

/** For work whose cause is older than the repair of its process or machine, so that it had to wait for the repair. */
export function afterRepair(sim: Sim, ctx: Context): Context {
  const repair = Math.max(
    lastChange(sim, 'repaired fault', sim.machine.name) ?? 0,
    lastChange(sim, 'repaired fault', sim.name) ?? 0,
  );
  // Background spans have odd numbers, and count separately.
  return repair > ctx.span && ctx.span % 2 === 0 ? alongWith(ctx, repair) : ctx;
}
