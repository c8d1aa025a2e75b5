// Decides how long a user waits for what a container does. The rest is background work, so that a cluster with endless
// loops becomes idle.
import type { Clock, Micros, Sim } from '../../../base/sim/sim.ts';

/** A longer wait is that of a server, not of a task that will end. */
const LONG_US = 600_000_000;
/** Containers that run to their end are awaited for this long, whatever they do. */
const TASK_US = 60_000_000;
/** After that, and in other containers, only the first waits count. A script with more of them probably loops. */
const MAX_WAITS = 5;

export interface PatienceOptions {
  /** Nothing waits for this container: it has restarted, or background work started it. */
  readonly background: boolean;
  readonly runsToEnd: boolean;
}

/** A part of the simulation for one container, whose timers run in the background as soon as no user waits for them. */
export function simOfContainer(sim: Sim, { background, runsToEnd }: PatienceOptions): Sim {
  const { clock } = sim;
  const startUs = clock.nowUs;
  let waits = 0;
  const isAwaited = (delayUs: Micros): boolean => {
    const untilUs = clock.nowUs + delayUs - startUs;
    return !background && untilUs < LONG_US && ((runsToEnd && untilUs < TASK_US) || waits++ < MAX_WAITS);
  };
  const patient: Clock = {
    get nowUs() {
      return clock.nowUs;
    },
    get timestamp() {
      return clock.timestamp;
    },
    get calendar() {
      return clock.calendar;
    },
    after: (delayUs, isBackground, act) => clock.after(delayUs, isBackground || !isAwaited(delayUs), act),
  };
  return { ...sim, clock: patient };
}
