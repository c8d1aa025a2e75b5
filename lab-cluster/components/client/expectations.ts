// Remembers which changes a controller has requested but not yet seen in its informer. Until it sees them, it would
// miscount.
// Models pkg/controller/controller_utils.go (ControllerExpectations, UIDTrackingControllerExpectations).
import type { Micros, Sim } from '../../base/sim/sim.ts';

export interface Expectations {
  /** Expects `count` creations for `key`. */
  expectCreations(key: string, count: number): void;
  /** Expects the deletion of these objects of `key`. Each object counts once. */
  expectDeletions(key: string, objects: readonly string[]): void;
  /** Expects both at once. */
  expectChanges(key: string, creations: number, deletions: readonly string[]): void;
  creationObserved(key: string): void;
  deletionObserved(key: string, object: string): void;
  /** True when all expected changes were observed, or when they are overdue and waiting longer makes no sense. */
  satisfied(key: string): boolean;
  forget(key: string): void;
}

interface Outstanding {
  creations: number;
  readonly deletions: Set<string>;
  readonly sinceUs: Micros;
}

/** Limit for waiting. Without it, a lost watch event would block a controller for ever. */
const expireUs = 5 * 60 * 1_000_000;

export function createExpectations(sim: Sim): Expectations {
  const outstanding = new Map<string, Outstanding>();
  function expectChanges(key: string, creations: number, deletions: readonly string[]): void {
    outstanding.set(key, { creations, deletions: new Set(deletions), sinceUs: sim.clock.nowUs });
  }
  return {
    expectChanges,
    expectCreations: (key, count) => expectChanges(key, count, []),
    expectDeletions: (key, objects) => expectChanges(key, 0, objects),
    creationObserved(key) {
      const entry = outstanding.get(key);
      if (entry !== undefined && entry.creations > 0) entry.creations -= 1;
    },
    deletionObserved(key, object) {
      outstanding.get(key)?.deletions.delete(object);
    },
    satisfied(key) {
      const entry = outstanding.get(key);
      if (entry === undefined) return true;
      return (entry.creations === 0 && entry.deletions.size === 0) || sim.clock.nowUs - entry.sinceUs > expireUs;
    },
    forget(key) {
      outstanding.delete(key);
    },
  };
}
