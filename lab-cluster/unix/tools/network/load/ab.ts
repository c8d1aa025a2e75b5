// ab, the load generator of Apache's httpd.
import { headerOf } from '../../../http/message.ts';
import { parseUrl, type Url } from '../../../http/url.ts';
import type { Bytes } from '../../../program.ts';
import { resolveHost } from '../../../sockets/resolver.ts';
import { parseCount } from '../../../text/numbers.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { textTool } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { type LoadResult, sendLoad } from './send-load.ts';

const INVALID_ARGUMENT = 22;
const FAILURES: Readonly<Record<string, readonly [message: Bytes, exitCode: number]>> = {
  ECONNREFUSED: ['apr_socket_recv: Connection refused (111)', 111],
  EHOSTUNREACH: ['apr_socket_recv: No route to host (113)', 113],
  ETIMEDOUT: ['apr_pollset_poll: The timeout specified has expired (70007)', 119],
};

export const ab = defineTool({
  names: ['ab'],
  folder: '/usr/bin',
  run: textTool({
    options: { letters: 'n:c:t:s:H:m:kqrlidS', ignored: 'k' },
    usage:
      '[-n REQUESTS] [-c CONCURRENCY] [-t SECONDS] [-s TIMEOUT] [-H HEADER] [-m METHOD] http[s]://HOST[:PORT]/PATH',
    errorCode: INVALID_ARGUMENT,
    *run(io, options) {
      const [text = ''] = options.operands;
      const url = parseUrl(text);
      if (url === undefined || !text.replace('://', '').includes('/')) throw new ToolFailure('invalid URL');
      const requests = parseCount(options.value('n') ?? (options.has('t') ? '50000' : '1'), 1);
      const threads = parseCount(options.value('c') ?? '1', 1);
      if (threads > requests)
        throw new ToolFailure('Cannot use concurrency level greater than total number of requests');
      yield* io.process.print(`This is ApacheBench, Version 2.3\n\nBenchmarking ${url.host} (be patient)...`);
      const found = yield* resolveHost(io.process, url.host);
      if (!found.ok) {
        yield* io.process.complain(`apr_sockaddr_info_get() for ${url.host}: Name or service not known (670002)\n`);
        return 50;
      }
      const result = yield* sendLoad(io.process, {
        url,
        address: found.address,
        method: options.value('m') ?? (options.has('i') ? 'HEAD' : 'GET'),
        headers: options.values('H'),
        agent: 'ApacheBench/2.3',
        body: '',
        requests,
        threads,
        durationMs: parseCount(options.value('t') ?? '0') * 1000 || Number.POSITIVE_INFINITY,
        timeoutMs: parseCount(options.value('s') ?? '30') * 1000,
        intervalMs: 0,
        endsAtError: !options.has('r'),
      });
      const [error] = result.errors.keys();
      if (error !== undefined && !options.has('r')) {
        const [message, exitCode] = FAILURES[error] ?? ['apr_socket_recv: Connection reset by peer (104)', 104];
        yield* io.process.complain(`${message}\n`);
        return exitCode;
      }
      io.print(`..done\n\n\n${report(url, threads, result)}`);
      return 0;
    },
  }),
});

/** Simplified: without the tables of times, and pages of another length are no failures. */
function report(
  url: Url,
  threads: number,
  { first, seconds, answers, bodyBytes, statuses, errors }: LoadResult,
): Bytes {
  const failed = [...errors.values()].reduce((sum, count) => sum + count, 0);
  const complete = answers + failed;
  const unsuccessful = [...statuses].reduce((sum, [status, count]) => (status >= 300 ? sum + count : sum), 0);
  const row = (name: string, value: Bytes | number): Bytes => `${`${name}:`.padEnd(24)}${value}\n`;
  return [
    row('Server Software', headerOf(first?.headers ?? [], 'server') ?? ''),
    row('Server Hostname', url.host),
    row('Server Port', `${url.port}\n`),
    row('Document Path', url.target),
    row('Document Length', `${first?.body.length ?? 0} bytes\n`),
    row('Concurrency Level', threads),
    row('Time taken for tests', `${seconds.toFixed(3)} seconds`),
    row('Complete requests', complete),
    row('Failed requests', failed),
    unsuccessful === 0 ? '' : row('Non-2xx responses', unsuccessful),
    row('HTML transferred', `${bodyBytes} bytes`),
    row('Requests per second', `${(complete / seconds).toFixed(2)} [#/sec] (mean)`),
    row('Time per request', `${((threads * seconds * 1000) / complete).toFixed(3)} [ms] (mean)`),
  ].join('');
}
