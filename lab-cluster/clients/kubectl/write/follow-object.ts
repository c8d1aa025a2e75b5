// Follows one object with a watch until it is in a wanted state.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Context } from '../cli/context.ts';
import { apiVersionOf, collectionPath } from '../resources.ts';
import type { Place } from './writer.ts';

const RETRY_MS = 1000;

/**
 * Calls `isDone` with the present state and with each later one: undefined if the object does not exist. Returns false
 * if `timeoutMs` passes first. 0 means no limit.
 */
export function* followObject<T extends KubeObject = KubeObject>(
  ctx: Context,
  place: Place,
  timeoutMs: number,
  isDone: (object: T | undefined) => Task<boolean>,
): Task<boolean> {
  const path = collectionPath(place.resource, place.namespace);
  const fieldSelector = `metadata.name=${place.name}`;
  const type = { apiVersion: apiVersionOf(place.resource), kind: place.resource.kind };
  const state = { isLate: false, close: (): void => undefined };
  const giveUp = (): void => {
    state.isLate = true;
    state.close();
  };
  const timer = timeoutMs > 0 ? ctx.process.system.after(timeoutMs, giveUp) : undefined;
  try {
    for (;;) {
      const { items, metadata } = yield* ctx.request<ObjectList<T>>({ method: 'GET', path, query: { fieldSelector } });
      if (yield* isDone(items[0] && { ...items[0], ...type })) return true;
      const query = { fieldSelector, resourceVersion: metadata.resourceVersion, watch: 'true' };
      const stream = yield* ctx.stream({ method: 'GET', path, query });
      state.close = () => stream.close();
      while (!state.isLate) {
        const frame = yield* stream.next();
        if (frame === undefined || !('type' in frame) || frame.type === 'ERROR') break;
        if (frame.type !== 'BOOKMARK' && (yield* isDone(frame.type === 'DELETED' ? undefined : (frame.object as T))))
          return true;
      }
      if (state.isLate) return false;
      stream.close();
      yield* ctx.process.sleep(RETRY_MS);
    }
  } finally {
    timer?.cancel();
    state.close();
  }
}
