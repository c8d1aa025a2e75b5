// Turns the changes of stored custom objects into the events of one watch: converts them to its version, and then
// applies its selectors. Events that wait for a conversion webhook hold back all later ones.
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { StreamFrame } from '../../../api/shared/requests/request.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import type { Matches } from '../storage/matcher.ts';
import type { FrameSink } from '../storage/resource-cache.ts';

/** An event of the cache. Without a frame, it is the end of the watch. */
interface Pending {
  readonly frame: StreamFrame | undefined;
  readonly ctx: Context;
  /** The stored objects that the event needs: the new one unless it was deleted, and the previous one if it matters. */
  readonly stored: readonly KubeObject[];
}

/** `matches` is undefined for a watch without selectors. `stop` closes the watch in the cache. */
export function inRequestVersion(
  server: Server,
  kind: Kind,
  matches: Matches | undefined,
  sink: FrameSink,
  stop: () => void,
): FrameSink {
  const { versions } = server;
  const queue: Pending[] = [];
  const emit = ({ frame, ctx }: Pending, objects: readonly KubeObject[]): void => {
    if (frame === undefined) return sink.end(ctx);
    const event = eventOf(kind, frame, objects, matches);
    if (event !== undefined) sink.send(event, ctx);
  };
  function* drain(): Task<void> {
    while (queue.length > 0) {
      const batch = [...queue];
      const { ctx } = batch[0] as Pending;
      const read = yield* versions.read(
        ctx,
        kind,
        batch.flatMap(({ stored }) => stored),
      );
      if (!read.ok) {
        stop();
        sink.send({ type: 'ERROR', object: read.status }, ctx);
        return sink.end(ctx);
      }
      let at = 0;
      for (const pending of batch) emit(pending, read.value.slice(at, (at += pending.stored.length)));
      queue.splice(0, batch.length);
    }
  }
  const take = (pending: Pending): void => {
    const objects = pending.stored.map((object) => versions.atOnce(kind, object));
    if (queue.length === 0 && objects.every((object) => object !== undefined)) return emit(pending, objects);
    // The timer lets all present objects of a new watch share one call.
    if (queue.push(pending) === 1) server.sim.clock.after(0, pending.ctx.background, () => server.sim.spawn(drain()));
  };
  return {
    send: (frame, ctx, previous) => take({ frame, ctx, stored: storedOf(frame, previous, matches) }),
    end: (ctx) => take({ frame: undefined, ctx, stored: [] }),
  };
}

function storedOf(
  frame: StreamFrame,
  previous: KubeObject | undefined,
  matches: Matches | undefined,
): readonly KubeObject[] {
  if (!('type' in frame) || frame.type === 'ERROR' || frame.type === 'BOOKMARK') return [];
  if (frame.type === 'DELETED') return [previous ?? frame.object];
  return matches === undefined || previous === undefined ? [frame.object] : [frame.object, previous];
}

function eventOf(
  kind: Kind,
  frame: StreamFrame,
  [object, previous]: readonly KubeObject[],
  matches: Matches | undefined,
): StreamFrame | undefined {
  if (!('type' in frame) || frame.type === 'ERROR') return frame;
  const { type, object: stored } = frame;
  if (object === undefined)
    return { type, object: { apiVersion: kind.apiVersion, kind: kind.kind, metadata: stored.metadata } };
  const deleted = (last: KubeObject): StreamFrame => ({
    type: 'DELETED',
    object: { ...last, metadata: { ...last.metadata, resourceVersion: stored.metadata.resourceVersion } },
  });
  const isSelected = matches?.(object) ?? true;
  if (type === 'DELETED') return isSelected ? deleted(object) : undefined;
  const wasSelected = previous === undefined ? type === 'MODIFIED' : matches?.(previous) === true;
  if (!isSelected) return wasSelected && previous !== undefined ? deleted(previous) : undefined;
  const seenAs = wasSelected ? 'MODIFIED' : 'ADDED';
  // Watchers that get the same frame also share its bytes.
  return object === stored && seenAs === type ? frame : { type: seenAs, object };
}
