// hey, a load generator that counts the status codes of the answers.
import { parseDurationMs } from '../../../../base/text/duration.ts';
import { errorText } from '../../../files/error-text.ts';
import { parseUrl } from '../../../http/url.ts';
import type { Bytes } from '../../../program.ts';
import { resolveHost } from '../../../sockets/resolver.ts';
import { parseCount, parseDecimal } from '../../../text/numbers.ts';
import { ToolFailure, UsageFailure } from '../../../text/tool-failure.ts';
import { textTool } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { type LoadResult, sendLoad } from './send-load.ts';

export const hey = defineTool({
  names: ['hey'],
  folder: '/usr/bin',
  run: textTool({
    options: {
      letters: 'n:c:q:z:m:H:t:d:T:O:k',
      long: { host: 'O', 'disable-keepalive': 'k' },
      // Go's options have one dash, also the long ones.
      prepare: (words) =>
        words.map((word) => (/^-(?:host|disable-keepalive)\b/.test(word) ? `-${word}` : word.replace(/^(-\w)=/, '$1'))),
    },
    usage:
      '[-n REQUESTS] [-c WORKERS] [-q PER_SECOND] [-z DURATION] [-m METHOD] [-H HEADER] [-d BODY] [-t TIMEOUT] URL',
    *run(io, options) {
      const [text = ''] = options.operands;
      const url = parseUrl(text);
      if (url === undefined) throw new UsageFailure('');
      const duration = options.value('z');
      const requests = duration === undefined ? parseCount(options.value('n') ?? '200', 1) : Number.POSITIVE_INFINITY;
      const threads = parseCount(options.value('c') ?? '50', 1);
      if (threads > requests) throw new ToolFailure('-n cannot be less than -c.');
      // Simplified: the name is resolved once, and a failure ends the program.
      const found = yield* resolveHost(io.process, url.host);
      if (!found.ok) throw new ToolFailure(`dial tcp: lookup ${url.host}: no such host`);
      const perSecond = parseDecimal(options.value('q') ?? '0');
      const named = [
        ...options.values('O').map((host) => `Host: ${host}`),
        ...options.values('T').map((type) => `Content-Type: ${type}`),
      ];
      const result = yield* sendLoad(io.process, {
        url,
        address: found.address,
        method: options.value('m') ?? 'GET',
        headers: [...options.values('H'), ...named],
        agent: 'hey/0.0.1',
        body: options.value('d') ?? '',
        requests,
        threads,
        durationMs: duration === undefined ? Number.POSITIVE_INFINITY : durationMsOf(duration),
        timeoutMs: parseCount(options.value('t') ?? '20', 1) * 1000,
        intervalMs: perSecond > 0 ? 1000 / perSecond : 0,
        endsAtError: false,
      });
      io.print(report(result, `Get "${text}": dial tcp ${found.address}:${url.port}`));
      return 0;
    },
  }),
});

function durationMsOf(text: Bytes): number {
  const ms = parseDurationMs(text);
  if (typeof ms === 'string') throw new ToolFailure(`invalid value "${text}" for flag -z: parse error`, 2);
  return ms;
}

/** Simplified: without the histogram and the tables of times. */
function report(
  { seconds, answers, sumMs, fastestMs, slowestMs, statuses, errors }: LoadResult,
  attempt: Bytes,
): Bytes {
  const time = (name: string, ms: number): Bytes => `  ${name}:\t${(ms / 1000).toFixed(4)} secs\n`;
  const sent = [...errors.values()].reduce((sum, count) => sum + count, answers);
  return [
    '\nSummary:\n',
    time('Total', seconds * 1000),
    time('Slowest', slowestMs),
    time('Fastest', fastestMs),
    time('Average', sumMs / answers),
    `  Requests/sec:\t${(sent / seconds).toFixed(4)}\n\nStatus code distribution:\n`,
    ...[...statuses].sort(([a], [b]) => a - b).map(([status, count]) => `  [${status}]\t${count} responses\n`),
    errors.size === 0 ? '' : '\nError distribution:\n',
    ...[...errors].map(([error, count]) => `  [${count}]\t${attempt}: connect: ${errorText(error).toLowerCase()}\n`),
  ].join('');
}
