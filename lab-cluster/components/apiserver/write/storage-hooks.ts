// What the storage of a kind does besides writing the object: it allocates values before validation, and cleans up
// after a write.
// Models the BeginCreate, BeginUpdate and AfterDelete of apiserver/pkg/registry/generic/registry.
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import type { Guard } from '../storage/storage.ts';

/** Everything that one write has allocated. */
export interface Claim {
  readonly isEmpty: boolean;
  /** Present if other API servers allocate at the same time. */
  readonly guard?: Guard | undefined;
  /** Records the allocations of an object before it is stored. */
  record(ctx: Context, object: KubeObject): Task<Result<undefined>>;
  /** Deletes these records, because the object was not stored. */
  withdraw(ctx: Context): Task<void>;
  /** Ends the write. The stored object now holds the allocations, or they are free again. */
  settle(): void;
}

export const NOTHING_TAKEN: Claim = {
  isEmpty: true,
  *record() {
    return { ok: true, value: undefined };
  },
  *withdraw() {},
  settle() {},
};

export interface StorageHooks {
  /**
   * Allocates what the object needs and writes it into `next`, which is private. If it returns an error, nothing is
   * allocated.
   */
  begin(server: Server, next: KubeObject, previous: KubeObject | undefined, dryRun: boolean): Result<Claim>;
  /** Called after a change was stored. */
  afterUpdate(server: Server, ctx: Context, before: KubeObject, now: KubeObject): Task<void>;
  /** Called after the object was deleted. */
  afterDelete(server: Server, ctx: Context, last: KubeObject): Task<void>;
}
