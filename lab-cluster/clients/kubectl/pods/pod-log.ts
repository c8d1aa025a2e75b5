// Prints the log of one container.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Parameters, ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { accepted, type Context } from '../cli/context.ts';
import { podPath } from './find-pods.ts';

export interface LogSource {
  readonly pod: Pod;
  readonly container: string;
}

/**
 * With `format`, it prints whole lines only, so that the lines of several logs do not mix. `format` gets a line with
 * its line break.
 */
export function* printLog(
  ctx: Context,
  source: LogSource,
  query: Parameters,
  format?: (line: string) => string,
): Task<void> {
  let unfinished = '';
  function* print(text: string): Task<void> {
    if (format === undefined) return yield* ctx.print(text);
    const lines = (unfinished + text).split('\n');
    unfinished = lines.pop() ?? '';
    yield* ctx.print(lines.map((line) => format(`${line}\n`)).join(''));
  }
  if (query['follow'] === undefined) yield* print(yield* readLog(ctx, source, query));
  else {
    const stream = yield* ctx.stream(logRequest(source, query));
    yield* print(stream.response.raw?.text ?? '');
    for (let frame = yield* stream.next(); frame !== undefined; frame = yield* stream.next())
      if ('text' in frame) yield* print(frame.text);
    stream.close();
  }
  if (format !== undefined && unfinished !== '') yield* ctx.print(format(unfinished));
}

export function* readLog(ctx: Context, source: LogSource, query: Parameters = {}): Task<string> {
  return accepted(yield* ctx.send(logRequest(source, query))).raw?.text ?? '';
}

function logRequest({ pod, container }: LogSource, query: Parameters): ApiRequest {
  return {
    method: 'GET',
    path: podPath(pod.metadata.namespace, pod.metadata.name, 'log'),
    query: { container, ...query },
  };
}
