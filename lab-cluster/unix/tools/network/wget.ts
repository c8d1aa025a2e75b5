// wget of busybox: downloads a page, and prints its messages.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import { type ClientResponse, exchange } from '../../http/client.ts';
import { headerOf } from '../../http/message.ts';
import { parseUrl, resolveLocation, type Url } from '../../http/url.ts';
import type { Bytes, Process } from '../../program.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { startTls } from '../../sockets/tls.ts';
import { type Options, parseOptions } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { hasFullVersion } from './full-version.ts';
import { runGnuWget } from './gnu-wget.ts';
import { needsDownload } from './real-download.ts';
import { fileNameOf, WGET_OPTIONS, wgetRequest } from './wget-request.ts';

const MAX_REDIRECTS = 5;
const DEFAULT_TIMEOUT_S = 900;
const HTTPS_PORT = 443;
const OPTIONS = { letters: 'cqSO:o:P:T:t:U:Y:H:kd:s', ignored: 'o', long: WGET_OPTIONS };

const run = textTool({
  options: OPTIONS,
  usage: '[-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR] [--post-data STR] [-T SEC] URL...',
  *run(io, options) {
    if (options.operands.length === 0) throw new UsageFailure('');
    for (const text of options.operands) yield* new Download(io, options).run(text);
    return 0;
  },
});

export const wget = defineTool({
  names: ['wget'],
  folder: '/usr/bin',
  *run(process) {
    return yield* hasFullVersion(process, 'wget') || (yield* expectsGnu(process)) ? runGnuWget(process) : run(process);
  },
});

/**
 * Simplified: the user's computer has both versions. Lessons rely on busybox's, which gives up after one timeout.
 * Tutorials assume GNU's for downloads, and use its options.
 */
function* expectsGnu(process: Process): Task<boolean> {
  if (process.system.network.download === undefined) return false;
  try {
    for (const url of parseOptions(process.argv, OPTIONS).operands.map(parseUrl))
      if (url !== undefined && (yield* needsDownload(process, { ...url, port: HTTPS_PORT }))) return true;
    return false;
  } catch (error) {
    if (error instanceof ToolFailure) return true;
    throw error;
  }
}

class Download {
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #isQuiet: boolean;

  constructor(io: ToolIo, options: Options) {
    this.#io = io;
    this.#options = options;
    this.#isQuiet = options.has('q');
  }

  *run(text: Bytes): Task<void> {
    let url = this.#parse(text);
    for (let redirects = 0; ; redirects++) {
      const response = yield* this.#get(url);
      const location = headerOf(response.headers, 'location');
      if (response.status >= 300 && response.status < 400 && location !== undefined) {
        if (redirects >= MAX_REDIRECTS) throw new ToolFailure('too many redirections');
        url = this.#parse(resolveLocation(url, location));
        continue;
      }
      if (response.status < 200 || response.status >= 300) {
        throw new ToolFailure(`server returned error: HTTP/${response.version} ${response.status} ${response.reason}`);
      }
      return yield* this.#save(url, response);
    }
  }

  #parse(text: Bytes): Url {
    const url = parseUrl(text);
    if (url === undefined) throw new ToolFailure(`bad address '${text}'`);
    if (url.scheme !== 'http' && url.scheme !== 'https') throw new ToolFailure(`not an http or ftp url: ${text}`);
    return url;
  }

  *#get(url: Url): Task<ClientResponse> {
    const { process } = this.#io;
    const found = yield* resolveHost(process, url.host);
    if (!found.ok) throw new ToolFailure(`bad address '${url.authority}'`);
    const { address } = found;
    yield* this.#note(`Connecting to ${url.authority} (${address}:${url.port})\n`);
    const timeoutMs = Number(this.#options.value('T') ?? DEFAULT_TIMEOUT_S) * 1000;
    const opened = yield* withDeadline(process.system, timeoutMs, openConnection(process, address, url.port));
    if (opened === undefined) throw new ToolFailure('download timed out');
    if (!opened.ok) throw new ToolFailure(`can't connect to remote host (${address}): ${errorText(opened.error)}`);
    const { connection, close } = opened.value;
    if (url.scheme === 'https' && !(yield* startTls(connection)))
      throw new ToolFailure('error getting response: Connection reset by peer');
    const request = wgetRequest(url, this.#options, 'Wget');
    const reply = yield* withDeadline(process.system, timeoutMs, exchange(connection, request));
    close();
    if (reply === undefined) throw new ToolFailure('download timed out');
    if (!reply.ok)
      throw new ToolFailure(
        reply.why === 'empty' ? 'error getting response' : 'error getting response: Invalid argument',
      );
    const lines = reply.response.head.trimEnd().split(/\r?\n/);
    if (this.#options.has('S')) yield* process.complain(lines.map((line) => `  ${line}\n`).join(''));
    return reply.response;
  }

  *#save(url: Url, { body, isComplete }: ClientResponse): Task<void> {
    const { files } = this.#io.process;
    if (this.#options.has('s')) return yield* this.#note('remote file exists\n');
    const named = fileNameOf(url);
    const folder = this.#options.value('P');
    const path = this.#options.value('O') ?? (folder === undefined ? named : `${folder}/${named}`);
    const shown = path === '-' ? 'writing to stdout' : `saving to '${path}'`;
    yield* this.#note(`${shown}\n`);
    if (path === '-') this.#io.print(body);
    else {
      if (this.#options.value('O') === undefined && files.facts(path).ok)
        throw new ToolFailure(`can't open '${path}': File exists`);
      const written = files.writeFile(path, body);
      if (!written.ok) throw new ToolFailure(`can't open '${path}': ${errorText(written.error)}`);
    }
    yield* this.#io.flush();
    if (!isComplete) throw new ToolFailure('connection closed prematurely');
    const name = path === '-' ? '-' : named;
    yield* this.#note(progress(name, body.length));
    yield* this.#note(path === '-' ? 'written to stdout\n' : `'${path}' saved\n`);
  }

  *#note(text: Bytes): Task<void> {
    if (!this.#isQuiet) yield* this.#io.process.complain(text);
  }
}

/** The bar of a finished download. */
function progress(name: Bytes, size: number): Bytes {
  const shown = size >= 100_000 ? `${Math.floor(size / 1024)}k` : String(size);
  return `${name.slice(0, 20).padEnd(20)} 100% |${'*'.repeat(32)}| ${shown.padStart(5)}  0:00:00 ETA\n`;
}
