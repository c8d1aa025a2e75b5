// When processes started, paused and ended, and when machines were switched. Only observers read this.
import { slot } from './machine.ts';
import type { Micros, Sim } from './sim.ts';

export type RunState = 'running' | 'paused' | 'stopped';

export interface RunChange {
  readonly of: 'process' | 'machine';
  readonly name: string;
  readonly atUs: Micros;
  readonly from: RunState;
  readonly to: RunState;
}

type Place = Pick<Sim, 'surroundings'>;

const MAX_CHANGES = 2000;

export function recordRunChange(place: Place, change: RunChange): void {
  const changes = changesIn(place);
  if (changes.push(change) > MAX_CHANGES) changes.shift();
}

/** Oldest first. */
export function runChanges(place: Place, of: RunChange['of'], name: string): readonly RunChange[] {
  return changesIn(place).filter((change) => change.of === of && change.name === name);
}

function changesIn({ surroundings }: Place): RunChange[] {
  return slot<RunChange[]>(surroundings, 'run changes', () => []);
}
