// Finds the largest requests with which a rollout can finish on a set of nodes. A rolling update starts new pods while
// old ones still hold their room, so a request that fits in the end can leave it stuck halfway.
// Simplified: no other pod takes the room that the old pods free.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { type MilliResources, podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { milliValue, spellMilli } from '../../../api/shared/quantities/quantity.ts';

export interface NodeRoom {
  /** What the node offers, less the requests of other workloads. A pod counts as one of the resource `pods`. */
  readonly free: MilliResources;
  /** The requests of the pods on the node that the rollout replaces. */
  readonly oldPods: readonly MilliResources[];
}

export interface Rollout {
  readonly nodes: readonly NodeRoom[];
  readonly replicas: number;
  /** How many pods may be unavailable at a time. */
  readonly unavailable: number;
}

/** Requests are lowered to a multiple of 50m CPU and 16Mi of memory. */
const STEPS: Readonly<Record<string, number>> = { cpu: 50, memory: 16 * 1024 * 1024 * 1000 };

const ONE_POD = { pods: 1000 };

/** `pods` are those on the node, and `replaced` those of the rollout's workload. */
export function roomOn({ status }: KubeNode, pods: readonly Pod[], replaced: ReadonlySet<Pod>): NodeRoom {
  const free = Object.fromEntries(
    Object.entries(status.allocatable ?? {}).map(([resource, amount]) => [resource, milliValue(amount)]),
  );
  const oldPods: MilliResources[] = [];
  for (const pod of pods) {
    const requests = { ...podRequests(pod.spec), ...ONE_POD };
    if (replaced.has(pod)) oldPods.push(requests);
    else for (const [resource, amount] of Object.entries(requests)) free[resource] = (free[resource] ?? 0) - amount;
  }
  return { free, oldPods };
}

/** The requests of the whole pod if this container asks for these amounts. */
export function requestsAfterEdit(spec: PodSpec, container: Container, amounts: MilliResources): MilliResources {
  const spelled = Object.fromEntries(
    Object.entries(amounts).map(([resource, milli]) => [resource, spellMilli(resource, milli)]),
  );
  const edited = { ...container, resources: { requests: { ...container.resources?.requests, ...spelled } } };
  return {
    ...podRequests({ ...spec, containers: spec.containers.map((each) => (each === container ? edited : each)) }),
    ...ONE_POD,
  };
}

/**
 * Whether the next new pod always has room, whichever nodes the scheduler chooses and whichever old pods the controller
 * keeps.
 */
export function canFinish({ nodes, replicas, unavailable }: Rollout, requests: MilliResources): boolean {
  const places = fewestPlaces(nodes, requests);
  for (let started = 0; started < replicas; started++) {
    const kept = Math.min(Math.max(0, replicas - unavailable - started), places.length - 1);
    if ((places[kept] ?? 0) <= started) return false;
  }
  return true;
}

/**
 * The largest amounts up to `written` that let the rollout finish. Undefined if there are none, or if a resource is
 * neither CPU nor memory. `requestsWith` returns the requests of the whole pod if its container asks for these amounts.
 */
export function largestRequests(
  rollout: Rollout,
  written: MilliResources,
  requestsWith: (amounts: MilliResources) => MilliResources,
): MilliResources | undefined {
  const resources = Object.keys(written);
  if (resources.some((resource) => STEPS[resource] === undefined)) return undefined;
  const amounts = Object.fromEntries(resources.map((resource) => [resource, STEPS[resource] ?? 0]));
  if (!canFinish(rollout, requestsWith(amounts))) return undefined;
  for (const [resource, step] of Object.entries(amounts)) {
    const most = written[resource] ?? 0;
    let [fitting, tooLarge] = [1, Math.ceil(most / step) + 1];
    while (tooLarge - fitting > 1) {
      const middle = Math.floor((fitting + tooLarge) / 2);
      if (canFinish(rollout, requestsWith({ ...amounts, [resource]: middle * step }))) fitting = middle;
      else tooLarge = middle;
    }
    amounts[resource] = Math.min(most, fitting * step);
  }
  return amounts;
}

/** For each number of old pods that still run, how many new pods fit in the worst case. */
function fewestPlaces(nodes: readonly NodeRoom[], requests: MilliResources): readonly number[] {
  let places = [0];
  for (const node of nodes) {
    const combined: number[] = [];
    for (let keptHere = 0; keptHere <= node.oldPods.length; keptHere++) {
      const here = placesOn(node, keptHere, requests);
      for (const [keptElsewhere, elsewhere] of places.entries()) {
        const kept = keptHere + keptElsewhere;
        combined[kept] = Math.min(combined[kept] ?? Infinity, here + elsewhere);
      }
    }
    places = combined;
  }
  return places;
}

/** How many new pods fit on the node while its `kept` largest old pods still run. */
function placesOn({ free, oldPods }: NodeRoom, kept: number, requests: MilliResources): number {
  let places = Infinity;
  for (const [resource, requested] of Object.entries(requests)) {
    if (requested === 0) continue;
    const largestFirst = oldPods.map((old) => old[resource] ?? 0).sort((left, right) => right - left);
    const held = largestFirst.slice(0, kept).reduce((sum, each) => sum + each, 0);
    places = Math.min(places, Math.floor(((free[resource] ?? 0) - held) / requested));
  }
  return Math.max(0, places);
}
