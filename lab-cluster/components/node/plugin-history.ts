// Which network plugin each kubelet has found, and since when. Only observers read this.
import { slot } from '../../base/sim/machine.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';

interface FoundPlugin {
  readonly atUs: Micros;
  readonly type: string | undefined;
}

const MAX_CHANGES = 50;

export function recordPlugin(sim: Sim, type: string | undefined): void {
  const found = historyOf(sim, sim.machine.name);
  if (found.length > 0 && found.at(-1)?.type === type) return;
  if (found.push({ atUs: sim.clock.nowUs, type }) > MAX_CHANGES) found.shift();
}

/** Simplified: a change counts from the kubelet's next check, and the first one also for the time before it. */
export function pluginFoundAt(
  place: Pick<Sim, 'surroundings'>,
  machine: string,
  atUs: Micros,
): FoundPlugin | undefined {
  const found = historyOf(place, machine);
  return found.findLast((each) => each.atUs <= atUs) ?? found[0];
}

function historyOf({ surroundings }: Pick<Sim, 'surroundings'>, machine: string): FoundPlugin[] {
  return slot<FoundPlugin[]>(surroundings, `network plugins of ${machine}`, () => []);
}
