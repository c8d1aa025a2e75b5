// Sends a request to a path that the user wrote, and prints the response unchanged, for `--raw`.
import { objectText } from '../../../api/shared/go/json-text.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { accepted, type Context } from './context.ts';

export function* printRaw(
  ctx: Context,
  target: string,
  request: Omit<ApiRequest, 'path' | 'query'> = { method: 'GET' },
): Task<void> {
  const [, path = '', search = ''] = /^(?:https?:\/\/[^/]*)?([^?]*)\??(.*)$/s.exec(target) ?? [];
  const query = new Map<string, string[]>();
  for (const pair of search.split('&').filter((part) => part !== '')) {
    const [name = '', ...value] = pair.split('=').map(decoded);
    query.set(name, [...(query.get(name) ?? []), value.join('=')]);
  }
  const whole = {
    ...request,
    path,
    query: Object.fromEntries([...query].map(([name, values]) => [name, values.length > 1 ? values : values.join('')])),
  };
  const stream = query.has('watch') || query.has('follow') ? yield* ctx.stream(whole) : undefined;
  const { raw, body } = stream?.response ?? accepted(yield* ctx.send(whole));
  if (raw?.bytes !== undefined) yield* ctx.process.print(fromByteArray(raw.bytes));
  else yield* ctx.print(raw?.text ?? (body === undefined ? '' : `${objectText(body)}\n`));
  if (stream === undefined) return;
  for (let frame = yield* stream.next(); frame !== undefined; frame = yield* stream.next()) {
    if ('bytes' in frame) yield* ctx.process.print(fromByteArray(frame.bytes));
    else
      yield* ctx.print(
        'text' in frame ? frame.text : `{"type":"${frame.type}","object":${objectText(frame.object)}}\n`,
      );
  }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
