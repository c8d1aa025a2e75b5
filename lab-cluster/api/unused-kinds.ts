// Tells processes when the cluster gets its first object of a kind that has `needs`. Most clusters never get one, and
// so save the requests about it.
// Simplified: real components list and watch such kinds from their start. Here the API server wakes them, without a
// message.
import { isServedBy } from './catalog.ts';
import type { Kind } from './kind.ts';
import { releaseOf } from './shared/releases/process-release.ts';
import { slot } from '../base/sim/machine.ts';
import type { Context, Sim } from '../base/sim/sim.ts';

interface Sleeper {
  readonly resource: string;
  readonly wake: (cause: Context) => void;
}

interface Usage {
  readonly used: Set<string>;
  /** By process, so that a restart releases those of the run before. `run` is its memory. */
  readonly waiting: Map<string, { readonly run: unknown; readonly sleepers: Sleeper[] }>;
}

const SLOT = 'used kinds';

export function isUnused(sim: Pick<Sim, 'surroundings'>, { needs, resource }: Kind): boolean {
  return needs !== undefined && !usageIn(sim).used.has(resource);
}

/**
 * Whether the API server probably lacks the kind. During an upgrade it can be newer than this process, and then an
 * object shows that.
 */
export function isUnknown(sim: Sim, kind: Kind): boolean {
  return isUnused(sim, kind) && !isServedBy(kind, releaseOf(sim));
}

/** `wake` runs in the API server's turn, even after its own process has ended. So it should only spawn a task. */
export function onFirstUse(sim: Sim, { resource }: Kind, wake: Sleeper['wake']): void {
  const { waiting } = usageIn(sim);
  const key = `${sim.machine.name} ${sim.name}`;
  const known = waiting.get(key);
  if (known?.run === sim.memory) known.sleepers.push({ resource, wake });
  else waiting.set(key, { run: sim.memory, sleepers: [{ resource, wake }] });
}

export function noteUse(sim: Sim, kind: Kind, cause: Context): void {
  if (!isUnused(sim, kind)) return;
  const { used, waiting } = usageIn(sim);
  used.add(kind.resource);
  for (const { sleepers } of waiting.values())
    for (const { resource, wake } of sleepers) if (resource === kind.resource) wake(cause);
}

function usageIn({ surroundings }: Pick<Sim, 'surroundings'>): Usage {
  return slot<Usage>(surroundings, SLOT, () => ({ used: new Set(), waiting: new Map() }));
}
