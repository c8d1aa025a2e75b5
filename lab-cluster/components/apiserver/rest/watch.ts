// Handles watches: sends the present objects if requested, and then every change, until the client or the server closes
// the stream.
// Models apiserver/pkg/endpoints/handlers/watch.go.
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiResponse, WatchEvent } from '../../../api/shared/requests/request.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { inRequestVersion } from '../custom/watch.ts';
import { PROTOBUF } from '../encoding/negotiation.ts';
import { encodeFrame } from '../protobuf/encode-frame.ts';
import { bucketOf, createMatcher, exactValue, type Selection } from '../storage/matcher.ts';
import { parseListQuery } from './options.ts';
import type { ResourceCall } from '../call.ts';
import type { FrameSink } from '../storage/resource-cache.ts';
import { type Answer, caughtUp, refusal } from './read.ts';
import type { Server } from '../server-state.ts';
import { negotiate, type Representation, representBookmark, representObject, wantsProtobuf } from './tables.ts';
import { watchOpened, serveEnd } from '../decisions.ts';

export function* watch(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, namespace, name } = call.route;
  const form = negotiate(call.request, { kind, shape: 'stream' });
  if (!form.ok) return refusal(call, form.status);
  const query = parseListQuery(kind, call.request.query, true, call.release);
  if (!query.ok) return refusal(call, query.status);
  const { resourceVersion, sendInitialEvents, bookmarks, timeoutSeconds } = query.value;
  const initial = sendInitialEvents ?? (resourceVersion === undefined || resourceVersion === 0);
  if (initial && resourceVersion !== 0) {
    const late = yield* caughtUp(call, server, resourceVersion);
    if (late !== undefined) return failedWatch(call, late, server);
  }
  const { fields, labels } = query.value;
  // Only the deprecated paths below /watch/ name an object.
  if (name !== undefined && fields.length > 0 && exactValue(fields, 'metadata.name') !== name)
    return refusal(call, badRequest("fieldSelector metadata.name doesn't match requested name"));
  const named = name === undefined ? [] : [{ field: 'metadata.name', negated: false, value: name }];
  const selection: Selection = { namespace, labels, fields: [...fields, ...named] };
  // If the present objects are not requested, version 0 means the newest version.
  const after = initial ? undefined : resourceVersion || server.cache.revision;
  const matches = createMatcher(kind, selection);
  const options = {
    bucket: bucketOf(kind, selection),
    // Selectors see a custom object after its conversion.
    matches: kind.custom === undefined ? matches : createMatcher(kind, storedSelection(selection)),
    after,
    bookmarks,
    onlyResumes: call.request.onlyResumes === true,
    announceInitialEnd: initial && bookmarks,
  };
  const isProtobuf = wantsProtobuf(call.request);
  call.detail.noteRead('watch cache', after === undefined ? 'everything' : 'changes');
  const stream = (sink: FrameSink): (() => void) => {
    const encoded = isProtobuf ? inProtobuf(sink) : sink;
    const shaped =
      form.value.as === 'object' && kind.storedAs === undefined
        ? encoded
        : converted(kind, encoded, form.value, server);
    if (kind.custom === undefined) return openWatch(call.ctx, server, kind, options, shaped, timeoutSeconds);
    const custom = inRequestVersion(
      server,
      kind,
      labels.length + fields.length === 0 ? undefined : matches,
      shaped,
      () => close(),
    );
    const close = openWatch(call.ctx, server, kind, options, custom, timeoutSeconds);
    return close;
  };
  const end = serveEnd(call, watchOpened({}), 200, after ?? server.cache.revision);
  return { response: opened(isProtobuf), stream, end };
}

/** The part of a selection that no conversion changes. */
function storedSelection({ namespace, fields }: Selection): Selection {
  return { namespace, labels: [], fields: fields.filter(({ field }) => field === 'metadata.name') };
}

const PROTOBUF_STREAM = { 'content-type': `${PROTOBUF};stream=watch` };

function opened(isProtobuf: boolean): ApiResponse {
  return { code: 200, body: undefined, ...(isProtobuf ? { headers: PROTOBUF_STREAM } : {}) };
}

/** Errors that occur after the options were read are sent in the stream. Models newErrWatcher of the watch cache. */
function failedWatch(call: ResourceCall, object: Status, server: Server): Answer {
  const isProtobuf = wantsProtobuf(call.request);
  const stream = (sink: FrameSink): (() => void) => {
    (isProtobuf ? inProtobuf(sink) : sink).send({ type: 'ERROR', object }, call.ctx);
    sink.end(call.ctx);
    return () => {};
  };
  const end = serveEnd(call, watchOpened({ error: object.message ?? '' }), 200, server.cache.revision);
  return { response: opened(isProtobuf), stream, end };
}

/** Events that protobuf cannot encode are not sent. All watched kinds can be encoded. */
function inProtobuf(sink: FrameSink): FrameSink {
  return {
    end: (ctx) => sink.end(ctx),
    send: (event, ctx) => {
      const bytes = 'type' in event ? encodeFrame(event) : undefined;
      if (bytes !== undefined) sink.send({ bytes }, ctx);
    },
  };
}

type CacheWatchOptions = Parameters<ReturnType<Server['cache']['of']>['watch']>[0];

/** Watches end after some time, so that clients spread over all servers again. Models minRequestTimeout. */
const MIN_WATCH_SECONDS = 1800;
/** A last bookmark comes this long before the client's timeout. Models cacheWatcher.nextBookmarkTime. */
const LAST_BOOKMARK_SECONDS = 2;

function openWatch(
  ctx: Context,
  server: Server,
  kind: Kind,
  options: CacheWatchOptions,
  sink: FrameSink,
  timeoutSeconds: number | undefined,
): () => void {
  const { cache, sim } = server;
  const resources = cache.of(kind);
  let closed = false;
  const close = (): void => {
    closed = true;
    timer.cancel();
    stop();
  };
  const ended: FrameSink = {
    send: (event, cause, previous) => sink.send(event, cause, previous),
    end: (cause) => {
      closed = true;
      timer.cancel();
      sink.end(cause);
    },
  };
  const seconds = timeoutSeconds ?? Math.round(MIN_WATCH_SECONDS * (1 + sim.rng.unit()));
  const background = { span: ctx.span, background: true };
  const expire = (): void => {
    if (closed) return;
    close();
    sink.end(background);
  };
  // A watch that began with the present objects knows their revision.
  const minRevision = options.after ?? cache.revision + 1;
  const sendLastBookmark = (): void => {
    if (closed) return;
    timer = sim.clock.after(LAST_BOOKMARK_SECONDS * 1_000_000, true, expire);
    if (cache.connected && cache.revision >= minRevision)
      sink.send({ type: 'BOOKMARK', object: resources.bookmarkAt(cache.revision) }, background);
  };
  let timer =
    options.bookmarks && timeoutSeconds !== undefined && seconds > LAST_BOOKMARK_SECONDS
      ? sim.clock.after((seconds - LAST_BOOKMARK_SECONDS) * 1_000_000, true, sendLastBookmark)
      : sim.clock.after(seconds * 1_000_000, true, expire);
  const stop = resources.watch(options, ended, cache.revision, ctx);
  return close;
}

function converted(kind: Kind, sink: FrameSink, form: Representation, server: Server): FrameSink {
  let first = true;
  const shapeOf = (event: Exclude<WatchEvent, { type: 'ERROR' }>): KubeObject => {
    const represent = event.type === 'BOOKMARK' ? representBookmark : representObject;
    const shown = represent(kind, event.object, form, server.sim.clock, server.release);
    // Only the first event of a table contains the column definitions.
    const omitsColumns = form.as === 'table' && !first;
    first = false;
    return omitsColumns ? ({ ...shown, columnDefinitions: null } as KubeObject) : shown;
  };
  return {
    end: (ctx) => sink.end(ctx),
    send: (event, ctx) =>
      sink.send(
        !('type' in event) || event.type === 'ERROR' ? event : { type: event.type, object: shapeOf(event) },
        ctx,
      ),
  };
}
