// Defines checkers: invariants of the whole cluster, checked after each write of a simulated run and again at its end.
import type { Cluster, KubeObject } from '../../index.ts';

/** One write to an object, with the versions before and after it. */
export interface Change {
  /** `plural/namespace/name` or `plural/name`. */
  readonly object: string;
  readonly plural: string;
  readonly revision: number;
  readonly next: KubeObject | undefined;
  readonly previous: KubeObject | undefined;
}

/** The stored objects: plural → `plural/namespace/name` (or `plural/name`) → object. The run keeps them up to date. */
export interface World {
  readonly cluster: Cluster;
  readonly objects: ReadonlyMap<string, ReadonlyMap<string, KubeObject>>;
}

/** A checker may keep state between calls, so each run creates new checkers. */
export interface Checker {
  readonly name: string;
  /** Called after each event of the simulation, so it must be fast. Returns the violations. */
  onStep?(world: World): readonly string[];
  /** Called after each write, in revision order. Returns the violations. */
  onChange?(change: Change, world: World): readonly string[];
  /** Called when the cluster is idle after all killed processes were restarted. Returns the violations. */
  onSettled?(world: World): readonly string[];
}

export type CheckerFactory = () => Checker;

/** All objects of one kind. */
export function objectsOf<T extends KubeObject>(world: World, plural: string): T[] {
  return [...(world.objects.get(plural)?.values() ?? [])] as T[];
}
