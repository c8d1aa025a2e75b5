// The interface of an informer: a local copy of one resource, which is slightly behind the API server, and handlers for
// changes.
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Context } from '../../base/sim/sim.ts';

/** Handlers are called in watch order. `ctx` is the span of the watch event that brought the change. */
export interface InformerHandlers<T extends KubeObject> {
  add?(object: T, ctx: Context): void;
  update?(object: T, previous: T, ctx: Context): void;
  delete?(last: T, ctx: Context): void;
}

/**
 * Lists the objects, then watches them, and lists again when the watch is lost or too old. Objects are shared and
 * immutable. Reads use only the local copy.
 */
export interface Informer<T extends KubeObject = KubeObject> {
  readonly kind: Kind<T>;
  /** True once the first list has been delivered to every handler. */
  readonly synced: boolean;
  /**
   * The step that ended the watched API server, until the next list succeeds. It is the reason why no changes arrive.
   */
  readonly lostBy: Context | undefined;
  /** Returns an object by its key, `namespace/name` or `name`. */
  get(key: string): T | undefined;
  /** All objects, in the order in which their keys were added. */
  list(): Iterable<T>;
  readonly size: number;
  /** Objects that have this value in an index; see addIndex. */
  byIndex(index: string, value: string): readonly T[];
  /** Adds an index; must be called before start. */
  addIndex(name: string, values: (object: T) => readonly string[]): void;
  handle(handlers: InformerHandlers<T>): void;
}
