// The newest values of something that changes, with their times.
import type { Micros } from '../../base/sim/sim.ts';

/** It holds until the next one. */
export interface Sample<Value> {
  readonly atUs: Micros;
  readonly value: Value;
}

export function addSample<Value>(samples: Sample<Value>[], atUs: Micros, value: Value, most: number): void {
  const last = samples.at(-1);
  if (last?.value === value) return;
  if (last?.atUs === atUs) samples.pop();
  if (samples.push({ atUs, value }) > most) samples.shift();
}
