// Records for each pod when the rules of the nodes began and ceased to send a Service's requests to it.
import type { Sim } from '../../../base/sim/sim.ts';
import { findInPod, recordInPod } from '../pod-records.ts';
import type { ServiceBlock } from './service-block.ts';

interface Difference {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

const NO_BLOCK = {};
/** By the old and the new block. Most nodes make the same change. */
const differences = new WeakMap<object, WeakMap<object, Difference>>();

export function recordRoutes(
  sim: Sim,
  name: string,
  old: ServiceBlock | undefined,
  next: ServiceBlock | undefined,
): void {
  const { added, removed } = differenceOf(old, next);
  const atUs = sim.clock.nowUs;
  const newest = (uid: string) => findInPod(sim, uid, 'route', (route) => route.name === name);
  for (const uid of added) {
    const route = newest(uid);
    if (route === undefined || route.untilUs !== undefined)
      recordInPod(sim, uid, { kind: 'route', name, atUs, untilUs: undefined });
  }
  for (const uid of removed) {
    const route = newest(uid);
    if (route !== undefined) route.untilUs = atUs;
  }
}

/** The UIDs of the pods that get requests: the ready ones, or else those that serve while they terminate. */
export function routedPods(block: ServiceBlock | undefined): ReadonlySet<string> {
  const all = block?.slices.flatMap(({ endpoints, ports }) => (ports?.length ? (endpoints ?? []) : [])) ?? [];
  const ready = all.filter(({ conditions }) => conditions?.ready ?? true);
  const used = ready.length > 0 ? ready : all.filter(({ conditions }) => conditions?.serving && conditions.terminating);
  return new Set(used.map(({ targetRef }) => targetRef?.uid).filter((uid) => uid !== undefined));
}

function differenceOf(old: ServiceBlock | undefined, next: ServiceBlock | undefined): Difference {
  const byNext = differences.get(old ?? NO_BLOCK) ?? new WeakMap<object, Difference>();
  const known = byNext.get(next ?? NO_BLOCK);
  if (known !== undefined) return known;
  const [before, after] = [routedPods(old), routedPods(next)];
  const difference = {
    added: [...after].filter((uid) => !before.has(uid)),
    removed: [...before].filter((uid) => !after.has(uid)),
  };
  differences.set(old ?? NO_BLOCK, byNext.set(next ?? NO_BLOCK, difference));
  return difference;
}
