// Creates unique names for events: the object's name and the time in nanoseconds.
import type { Sim } from '../../base/sim/sim.ts';
import { flattened } from './shared-text.ts';

export function eventNames(sim: Sim): (object: string) => string {
  const calendarStartNanos = BigInt(sim.clock.calendar.dateUs(0)) * 1000n;
  let lastNanos = 0n;
  return (object) => {
    const nanos = calendarStartNanos + BigInt(sim.clock.nowUs) * 1000n + BigInt(sim.rng.below(1000));
    lastNanos = nanos > lastNanos ? nanos : lastNanos + 1n;
    return flattened(`${object}.${lastNanos.toString(16)}`);
  };
}
