// What a member was at an earlier instant, read from its journal.
import type { Machine } from '../../base/sim/machine.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { journalOf, type MemberRole, type Period } from './server-log.ts';

export interface PastMember {
  /** Its last role, also if it did not run. */
  readonly role: MemberRole;
  readonly term: number;
  readonly isRunning: boolean;
  /** It lacked the writes that were committed from this instant on. Undefined if it had all that it has now. */
  readonly lacksFromUs: Micros | undefined;
}

/** Undefined before the member's first start. */
export function memberAt(machine: Machine, timeUs: Micros): PastMember | undefined {
  const journal = journalOf(machine);
  const then = journal?.roles.findLast(({ atUs }) => atUs <= timeUs);
  if (journal === undefined || then === undefined) return undefined;
  const contains = ({ fromUs, untilUs }: Period): boolean => fromUs <= timeUs && timeUs < untilUs;
  const isRunning = timeUs < (journal.endedUs() ?? Number.POSITIVE_INFINITY) && !journal.outages.some(contains);
  return { role: then.role, term: then.term, isRunning, lacksFromUs: journal.lags.find(contains)?.fromUs };
}
