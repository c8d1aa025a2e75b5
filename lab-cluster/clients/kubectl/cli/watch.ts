// Watches the object or collection of a query.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { asSent, pathOf, type Query } from './builder.ts';
import type { Context } from './context.ts';
import { statusError } from './errors.ts';

export interface Change {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly object: KubeObject;
}

export interface Watch {
  /** Returns undefined at the end. Fails if the server reports an error. */
  next(): Task<Change | undefined>;
  close(): void;
}

/** Without a `resourceVersion` in `more.query`, the existing objects come first, as ADDED. */
export function* watchQuery(
  ctx: Context,
  query: Pick<Query, 'resource' | 'namespace' | 'name'>,
  more: Pick<ApiRequest, 'query' | 'headers'> = {},
): Task<Watch> {
  const named = query.name === undefined ? {} : { fieldSelector: `metadata.name=${query.name}` };
  const path = pathOf({ ...query, name: undefined });
  const stream = yield* ctx.stream({ ...more, method: 'GET', path, query: { ...more.query, ...named, watch: 'true' } });
  return {
    close: () => stream.close(),
    *next() {
      for (let frame = yield* stream.next(); frame !== undefined; frame = yield* stream.next()) {
        if (!('type' in frame) || frame.type === 'BOOKMARK') continue;
        if (frame.type === 'ERROR') throw statusError(frame.object satisfies Status);
        return { type: frame.type, object: asSent(frame.object) };
      }
      return undefined;
    },
  };
}
