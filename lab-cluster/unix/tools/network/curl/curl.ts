// curl: sends HTTP requests, with its messages and exit codes.
import type { Task } from '../../../../base/sim/sim.ts';
import { errorText } from '../../../files/error-text.ts';
import { headerOf } from '../../../http/message.ts';
import { parseUrl, resolveLocation, type Url } from '../../../http/url.ts';
import type { Bytes, Process } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { defineTool } from '../../../tool.ts';
import { makeParents } from '../../shared/make-parents.ts';
import { noteIgnored, isLimitError } from '../../../unsimulated.ts';
import { CURL_VERSION, CurlOptions, helpText } from './options.ts';
import { Transfer, type Transferred } from './transfer.ts';
import { expandUrl } from './url-patterns.ts';
import { progressTable, type Summary, writeOut } from './write-out.ts';

const MAX_REDIRECTS = 50;
const URL_STEPS = 100;
const TRANSIENT = new Set([408, 429, 500, 502, 503, 504]);
const HELP = "curl: try 'curl --help' or 'curl --manual' for more information\n";

export const curl = defineTool({
  names: ['curl'],
  folder: '/usr/bin',
  *run(process) {
    let options: CurlOptions;
    try {
      options = new CurlOptions(process);
    } catch (error) {
      if (!(error instanceof ToolFailure) || isLimitError(error)) throw error;
      const name = /'-*([^']*)'/.exec(error.message)?.[1] ?? '';
      const misuse = `option ${name.length > 1 ? '--' : '-'}${name}: ${error.message.includes('requires') ? 'requires parameter' : 'is unknown'}`;
      yield* process.complain(`curl: ${error.exitCode === undefined ? misuse : error.message}\n${HELP}`);
      return 2;
    }
    if (options.has('h')) {
      yield* process.print(helpText());
      return 0;
    }
    if (options.has('V')) {
      yield* process.print(
        `curl ${CURL_VERSION} (x86_64-pc-linux-gnu) libcurl/${CURL_VERSION}\nProtocols: http https\n`,
      );
      return 0;
    }
    if (options.urls.length === 0) {
      yield* process.complain(`curl: (2) no URL specified\n${HELP}`);
      return 2;
    }
    yield* noteIgnored(process, options.ignored);
    yield* options.readInput();
    let exitCode = 0;
    for (const [index, pattern] of options.urls.entries()) {
      for (const url of options.has('g') ? [pattern] : expandUrl(pattern)) {
        yield* process.work(URL_STEPS);
        exitCode = yield* new Download(process, options, index).run(url);
      }
    }
    return exitCode;
  },
});

class Download {
  readonly #process: Process;
  readonly #options: CurlOptions;
  readonly #index: number;
  readonly #startUs: number;
  #last: Transferred | undefined;
  #redirects = 0;
  #url: Bytes = '';
  /** The last part of the first URL, under which -O saves. */
  #remoteName: Bytes = '';
  #method: Bytes;

  constructor(process: Process, options: CurlOptions, index: number) {
    this.#process = process;
    this.#options = options;
    this.#index = index;
    this.#startUs = process.system.clock.nowUs;
    this.#method = options.method;
  }

  *run(text: Bytes): Task<number> {
    const failure = yield* this.#tryAll(text);
    if (failure !== undefined && (!this.#options.has('s') || this.#options.has('S'))) {
      yield* this.#process.complain(`curl: (${failure.exitCode ?? 1}) ${failure.message}\n`);
    }
    const exitCode = failure?.exitCode ?? 0;
    const format = this.#options.value('w');
    if (format !== undefined) {
      const { text: shown, unknown } = writeOut(
        this.#formatText(format),
        this.#summary(exitCode, failure?.message ?? ''),
      );
      yield* this.#process.print(shown);
      for (const name of unknown) yield* this.#process.complain(`curl: unknown --write-out variable: '${name}'\n`);
    }
    return exitCode;
  }

  /** Repeats the request as --retry says. */
  *#tryAll(text: Bytes): Task<ToolFailure | undefined> {
    const { has } = { has: (letter: string) => this.#options.has(letter) };
    let left = Number(this.#options.value('%') ?? 0);
    for (
      let delayMs = this.#options.milliseconds('+') ?? 1000;
      ;
      delayMs = Math.min(600_000, delayMs * (has('+') ? 1 : 2))
    ) {
      const failure = yield* this.#once(text);
      const status = this.#last?.response.status ?? 0;
      const canRetry =
        failure?.exitCode === 28 ||
        TRANSIENT.has(status) ||
        (failure?.exitCode === 7 && has('=')) ||
        (failure !== undefined && has('&'));
      if (left <= 0 || !canRetry) return failure;
      const problem =
        failure?.exitCode === 7
          ? 'connection refused'
          : failure?.exitCode === 28
            ? 'timeout'
            : failure !== undefined && status === 0
              ? '(retrying all errors)'
              : 'HTTP error';
      const seconds = Math.round(delayMs / 1000);
      const message = `Warning: Problem: ${problem}. Will retry in ${seconds} second${seconds === 1 ? '' : 's'}. ${left} ${left === 1 ? 'retry' : 'retries'} left.\n`;
      if (!has('s')) yield* this.#process.complain(message);
      yield* this.#process.sleep(delayMs);
      left--;
    }
  }

  *#once(text: Bytes): Task<ToolFailure | undefined> {
    this.#last = undefined;
    try {
      yield* this.#follow(text);
      return undefined;
    } catch (error) {
      if (error instanceof ToolFailure) return error;
      throw error;
    }
  }

  *#follow(text: Bytes): Task<void> {
    let url = this.#parse(text);
    this.#remoteName = url.target.replace(/\?.*/s, '').replace(/^.*\//s, '');
    const file = this.#options.value('T');
    // An address that ends with a slash gets the name of the file.
    if (file !== undefined && url.target.endsWith('/'))
      url = { ...url, target: url.target + file.replace(/^.*\//s, '') };
    let data = this.#options.data;
    if (this.#options.has('G') && data !== undefined) {
      url = { ...url, target: url.target + (url.target.includes('?') ? '&' : '?') + data };
      data = undefined;
    }
    const most = Number(this.#options.value('κ') ?? MAX_REDIRECTS);
    const transfer = new Transfer(this.#process, this.#options);
    if (url.scheme === 'telnet') return yield* transfer.talk(url);
    let heads = '';
    for (;;) {
      this.#last = yield* transfer.run(url, this.#method, data);
      const { status, headers, head, redirectedTo } = this.#last.response;
      if (redirectedTo !== undefined) [this.#url, this.#redirects] = [redirectedTo, this.#redirects + 1];
      heads += head;
      const location = headerOf(headers, 'location');
      if (!this.#options.has('L') || location === undefined || status < 300 || status > 399) break;
      if (this.#options.has('i') || this.#options.has('I')) yield* this.#write(head);
      if (++this.#redirects > most) throw new ToolFailure(`Maximum (${most}) redirects followed`, 47);
      url = this.#parse(resolveLocation(url, location));
      if (this.#options.has('v'))
        yield* this.#process.complain(`* Issue another request to this URL: '${this.#url}'\n`);
      if (status < 304 && this.#method === 'POST' && !this.#options.has('X')) {
        this.#method = 'GET';
        data = undefined;
      }
    }
    transfer.end();
    if (this.#options.has('D')) yield* this.#save(this.#options.value('D'), heads);
    yield* this.#finish(this.#last);
  }

  #parse(text: Bytes): Url {
    this.#url = text;
    const url = parseUrl(text);
    if (url === undefined) throw new ToolFailure('URL rejected: No host part in the URL', 3);
    if (!['http', 'https', 'telnet'].includes(url.scheme))
      throw new ToolFailure(`Protocol "${url.scheme}" not supported`, 1);
    if (!this.#options.allowsProtocol(url.scheme)) throw new ToolFailure(`Protocol "${url.scheme}" is disabled`, 1);
    this.#url = `${url.scheme}://${text.replace(/^\w+:\/\//, '').replace(/^([^/?#]+)$/, '$1/')}`;
    return url;
  }

  *#finish({ response }: Transferred): Task<void> {
    const { status, head, body, isComplete } = response;
    const isError = status >= 400 && (this.#options.has('f') || this.#options.has('η'));
    if (isError && !this.#options.has('η')) throw new ToolFailure(`The requested URL returned error: ${status}`, 22);
    const showsHead = this.#options.has('i') || this.#options.has('I');
    yield* this.#write((showsHead ? head : '') + body);
    if (isError) throw new ToolFailure(`The requested URL returned error: ${status}`, 22);
    if (!isComplete) throw new ToolFailure(`transfer closed with outstanding read data remaining`, 18);
  }

  *#write(bytes: Bytes): Task<void> {
    const isTerminal = this.#process.descriptors.get(1)?.isTerminal === true;
    const path = this.#options.has('O') ? this.#remoteName : this.#options.values('o')[this.#index];
    const isQuiet = ['s', 'ι', '#'].some((letter) => this.#options.has(letter)) || this.#options.has('v');
    if (!isQuiet && (path !== undefined || !isTerminal)) {
      yield* this.#process.complain(progressTable(bytes.length, this.#seconds));
    }
    if (path === '') throw new ToolFailure('Remote file name has no length', 23);
    if (path === undefined && isTerminal && bytes.slice(0, 2000).includes('\0'))
      throw new ToolFailure(
        'Binary output can mess up your terminal. Save it with "--output FILE", or print it with "--output -".',
        23,
      );
    const folder = path === undefined || path === '-' ? undefined : this.#options.value('υ');
    yield* this.#save(folder === undefined ? path : `${folder}/${path}`, bytes);
  }

  *#save(path: Bytes | undefined, bytes: Bytes): Task<void> {
    const { files } = this.#process;
    if (path === undefined || path === '-') {
      yield* this.#process.print(bytes);
      return;
    }
    if (this.#options.has('ν')) makeParents(files, path);
    const written = files.writeFile(path, bytes);
    if (!written.ok) {
      yield* this.#process.complain(`Warning: Failed to open the file ${path}: ${errorText(written.error)}\n`);
      throw new ToolFailure('client returned ERROR on write, 0 bytes written', 23);
    }
  }

  get #seconds(): number {
    return (this.#process.system.clock.nowUs - this.#startUs) / 1_000_000;
  }

  /** `-w @FILE` reads the format from a file. */
  #formatText(format: Bytes): Bytes {
    const file = format.startsWith('@') ? this.#process.files.readFile(format.slice(1)) : undefined;
    return file?.ok === true ? file.value : format;
  }

  #summary(exitCode: number, error: Bytes): Summary {
    return {
      url: this.#url,
      method: this.#method,
      redirects: this.#redirects,
      seconds: this.#seconds,
      last: this.#last,
      exitCode,
      error,
    };
  }
}
