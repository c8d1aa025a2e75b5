// The recent passes of each autoscaler. The trace drops them soon, and the status lacks the single pods.
// Only observers read these records, so no decision may depend on them.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { Micros, Sim } from '../../../base/sim/sim.ts';
import type { AutoscalerFacts } from './autoscaler-decisions.ts';
import type { Usage } from './autoscaler-replicas.ts';

/** It also stands for the equal passes after it. */
export interface AutoscalerRecord extends AutoscalerFacts {
  readonly atUs: Micros;
  readonly usage: Usage | undefined;
}

/** An hour of passes that all differ. */
const MAX_RECORDS = 240;
const MAX_AUTOSCALERS = 200;

type Place = Pick<Sim, 'surroundings'>;

/** Oldest first. */
export function autoscalerRecords(place: Place, uid: string): readonly AutoscalerRecord[] {
  return bookOf(place).get(uid) ?? [];
}

export function recordPass(place: Place, uid: string, record: AutoscalerRecord): void {
  const book = bookOf(place);
  const records = book.get(uid) ?? [];
  if (!deepEqual({ ...records.at(-1), atUs: record.atUs }, record) && records.push(record) > MAX_RECORDS)
    records.shift();
  // The autoscaler whose last pass is the oldest goes first.
  book.delete(uid);
  book.set(uid, records);
  const [oldest = uid] = book.keys();
  if (book.size > MAX_AUTOSCALERS) book.delete(oldest);
}

function bookOf({ surroundings }: Place): Map<string, AutoscalerRecord[]> {
  return slot(surroundings, 'autoscaler records', () => new Map());
}
