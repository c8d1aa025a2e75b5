// The controllers inside the API server that take a CustomResourceDefinition from its creation to its deletion. They
// follow the watch cache, so they cost nothing in a cluster without definitions. Models
// apiextensions-apiserver/pkg/controller.
import { customResourceDefinitions } from '../../../api/apiextensions/custom-resource-definition/kind.ts';
import type { CustomResourceDefinition } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import { apiServices } from '../../../api/apiregistration/api-service/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { everything } from '../storage/matcher.ts';
import type { Change } from '../storage/watch-window.ts';
import { cleanUp, needsCleanup } from './finalizer.ts';
import { nextChange, waitsForNames } from './names.ts';
import { isRegistration, register } from './registration.ts';
import { writeStatus } from './write-status.ts';

/** Upstream gives requests this time before it replaces the storage of a changed definition. */
const DRAIN_US = 1_000_000;
const FIRST_RETRY_US = 10_000;
const LAST_RETRY_US = 60_000_000;
const FOREGROUND_RETRIES = 10;

export function keepDefinitions(server: Server, ctx: Context): void {
  new Lifecycle(server).start(ctx);
}

/** Simplified: one worker does what upstream's controllers do side by side. */
class Lifecycle {
  readonly #server: Server;
  /** Names can conflict only inside a group. Each group has its definitions by name. */
  readonly #groups = new Map<string, Map<string, CustomResourceDefinition>>();
  /**
   * The cause of the work for each definition, by name. A name that begins with a dot stands for the APIServices of a
   * group.
   */
  readonly #queue = new Map<string, Context>();
  readonly #failures = new Map<string, number>();
  readonly #inCleanup = new Set<string>();
  #isWorking = false;

  constructor(server: Server) {
    this.#server = server;
  }

  start(ctx: Context): void {
    const { cache } = this.#server;
    const definitions = cache.of(customResourceDefinitions);
    for (const object of definitions.list(undefined, everything)) this.#see({ object, previous: undefined, ctx });
    definitions.observe((change) => this.#see(change));
    cache.of(apiServices).observe(({ object, previous, ctx: cause }) => {
      if (object === undefined && previous !== undefined && this.#groups.has(previous.spec.group ?? ''))
        this.#add(`.${previous.spec.group}`, cause);
    });
    for (const { spec } of cache.of(apiServices).list(undefined, isRegistration)) this.#add(`.${spec.group}`, ctx);
  }

  #see({ object, previous, ctx }: Pick<Change<CustomResourceDefinition>, 'object' | 'previous' | 'ctx'>): void {
    const { metadata, spec } = (object ?? previous) as CustomResourceDefinition;
    const group = this.#groups.get(spec.group) ?? new Map<string, CustomResourceDefinition>();
    if (object === undefined) group.delete(metadata.name);
    else group.set(metadata.name, object);
    if (group.size === 0) this.#groups.delete(spec.group);
    else this.#groups.set(spec.group, group);
    this.#add(metadata.name, ctx);
    const hasOtherSpec = !deepEqual(object?.spec, previous?.spec);
    if (hasOtherSpec) this.#add(`.${spec.group}`, ctx);
    if (
      previous === undefined ||
      (!hasOtherSpec && deepEqual(object?.status.acceptedNames, previous.status.acceptedNames))
    )
      return;
    this.#endWatches(metadata.name, ctx);
    // Names may have become free.
    if (previous.status.acceptedNames.plural !== '')
      for (const [name, other] of group) if (waitsForNames(other)) this.#add(name, ctx);
  }

  /** Clients then watch again, and get objects by the new schema. */
  #endWatches(resource: string, ctx: Context): void {
    const end = this.#server.cache.ofCustom(resource)?.retireWatchers();
    if (end !== undefined) this.#server.sim.clock.after(DRAIN_US, ctx.background, () => end(ctx));
  }

  #add(key: string, ctx: Context): void {
    if (!this.#queue.has(key)) this.#queue.set(key, ctx);
    if (this.#isWorking) return;
    this.#isWorking = true;
    const { sim } = this.#server;
    sim.clock.after(0, ctx.background, () => sim.spawn(this.#work()));
  }

  *#work(): Task<void> {
    for (const [key, ctx] of this.#queue) {
      this.#queue.delete(key);
      const isDone = yield* this.#reconcile(key, ctx);
      const failures = this.#failures.get(key) ?? 0;
      if (isDone) this.#failures.delete(key);
      else {
        this.#failures.set(key, failures + 1);
        const cause = { span: ctx.span, background: ctx.background || failures >= FOREGROUND_RETRIES };
        this.#server.sim.clock.after(Math.min(FIRST_RETRY_US * 2 ** failures, LAST_RETRY_US), cause.background, () =>
          this.#add(key, cause),
        );
      }
    }
    this.#isWorking = false;
  }

  /** Returns false if it must be tried again. A write brings the definition back into the queue. */
  *#reconcile(key: string, ctx: Context): Task<boolean> {
    const server = this.#server;
    const groupName = key.slice(key.indexOf('.') + 1);
    const members = (): readonly CustomResourceDefinition[] => [...(this.#groups.get(groupName)?.values() ?? [])];
    if (key.startsWith('.')) return yield* register(server, ctx, groupName, members());
    const definition = this.#groups.get(groupName)?.get(key);
    if (definition === undefined) return true;
    if (needsCleanup(definition)) {
      if (!this.#inCleanup.has(key)) server.sim.spawn(this.#cleanUp(key, ctx));
      return true;
    }
    const change = nextChange(definition, members);
    return change === undefined || [200, 404, 409].includes(yield* writeStatus(server, ctx, definition, change));
  }

  *#cleanUp(name: string, ctx: Context): Task<void> {
    this.#inCleanup.add(name);
    yield* cleanUp(this.#server, ctx, name);
    this.#inCleanup.delete(name);
  }
}
