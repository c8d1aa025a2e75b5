// GNU Wget: downloads a page, tries again after timeouts, and has an exit code for each kind of failure.
import type { Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import { errorText } from '../../files/error-text.ts';
import { type ClientResponse, exchange } from '../../http/client.ts';
import { headerOf } from '../../http/message.ts';
import { hostWithPort, parseUrl, resolveLocation, type Url } from '../../http/url.ts';
import type { Bytes, Process } from '../../program.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { startTls } from '../../sockets/tls.ts';
import { parseCount, parseDecimal } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { makeParents } from '../shared/make-parents.ts';
import { explainOnNode, realDownload } from './real-download.ts';
import { fileNameOf, WGET_OPTIONS, wgetRequest } from './wget-request.ts';

const EXIT_CODES = { general: 1, file: 3, network: 4, server: 8 } as const;
const MAX_REDIRECTS = 20;
const NEGATIONS = new Map(
  Object.entries({
    '-nc': '--no-clobber',
    '-nd': '--no-directories',
    '-nH': '--no-host-directories',
    '-np': '--no-parent',
    '-nv': '--no-verbose',
  }),
);
const MAX_PAUSE_S = 10;
const NOT_IN_DOWNLOADS = ['header', 'user-agent', 'no-check-certificate'] as const;

export const runGnuWget = textTool({
  options: {
    letters: 'cqSO:o:P:T:t:U:Y:H:kd:sNvbR46αβγ:δ',
    ignored: '6o',
    long: {
      ...WGET_OPTIONS,
      'connect-timeout': 'T',
      'read-timeout': 'T',
      'no-verbose': 'b',
      'retry-connrefused': 'R',
      verbose: 'v',
      timestamping: 'N',
      'no-clobber': 'α',
      'show-progress': 'β',
      progress: 'γ',
      'https-only': 'δ',
    },
    prepare: (words) => words.map((word) => NEGATIONS.get(word) ?? word),
  },
  usage: '[OPTION]... [URL]...',
  errorCode: 2,
  *run({ process }, options) {
    if (options.operands.length === 0) throw new UsageFailure('missing URL', EXIT_CODES.general);
    let exitCode = 0;
    for (const text of options.operands) exitCode = (yield* new Download(process, options).run(text)) || exitCode;
    return exitCode;
  },
});

/** Simplified: without the progress line, recursion and the check of certificates. */
class Download {
  readonly #process: Process;
  readonly #options: Options;

  constructor(process: Process, options: Options) {
    this.#process = process;
    this.#options = options;
  }

  *run(text: Bytes): Task<number> {
    if (this.#options.has('s')) yield* this.#note('Spider mode enabled. Check if remote file exists.\n');
    const first = parseUrl(text);
    const path = this.#options.value('O') ?? (first === undefined ? '' : this.#freePath(first));
    if (this.#options.has('α') && this.#process.files.facts(path).ok)
      return yield* this.#report(`File '${path}' already there; not retrieving.\n`, Number(this.#options.has('O')));
    for (let redirects = 0, next = text; redirects <= MAX_REDIRECTS; redirects++) {
      const url = parseUrl(next);
      if (url === undefined) return yield* this.#report(`${next}: Invalid host name.\n`, EXIT_CODES.general);
      if (!/^https?$/.test(url.scheme))
        return yield* this.#report(`${next}: Unsupported scheme '${url.scheme}'.\n`, EXIT_CODES.general);
      const response = yield* this.#tryAll(url);
      if (response === undefined) return EXIT_CODES.network;
      const location = headerOf(response.headers, 'location');
      if (response.status < 300 || response.status > 399 || location === undefined)
        return yield* this.#finish(url, path, response);
      yield* this.#note(`Location: ${location} [following]\n`);
      next = resolveLocation(url, location);
    }
    return yield* this.#report(`${MAX_REDIRECTS} redirections exceeded.\n`, EXIT_CODES.server);
  }

  *#tryAll(url: Url): Task<ClientResponse | undefined> {
    const given = this.#options.value('t') ?? '20';
    const tries = given === 'inf' ? Number.POSITIVE_INFINITY : parseCount(given) || Number.POSITIVE_INFINITY;
    yield* this.#note(`--${this.#now}--  ${textOf(url)}\n`);
    const real = yield* this.#download(url);
    if (real !== undefined) return real === 'failed' ? undefined : real;
    const address = yield* this.#resolve(url);
    if (address === undefined) return undefined;
    for (let count = 1; ; count++) {
      const outcome = yield* this.#get(url, address);
      if (outcome !== 'retry') return outcome;
      yield* this.#note(count < tries ? 'Retrying.\n\n' : 'Giving up.\n\n');
      if (count >= tries) return undefined;
      yield* this.#process.sleep(Math.min(count, MAX_PAUSE_S) * 1000);
      yield* this.#note(`--${this.#now}--  (try:${String(count + 1).padStart(2)})  ${textOf(url)}\n`);
    }
  }

  *#download(url: Url): Task<ClientResponse | 'failed' | undefined> {
    const { method, body } = wgetRequest(url, this.#options, '');
    const ignored = NOT_IN_DOWNLOADS.filter((name) => this.#options.has(WGET_OPTIONS[name])).map((name) => `--${name}`);
    const response = yield* realDownload(this.#process, {
      url,
      method,
      hasBody: body !== undefined,
      followsRedirects: true,
      ignored,
    });
    if (typeof response !== 'object') return response;
    yield* this.#note('HTTP request sent, awaiting response... ');
    yield* this.#showStatus(response);
    return response;
  }

  *#resolve(url: Url): Task<Bytes | undefined> {
    const { host } = url;
    if (isIpv4(host)) return host;
    yield* this.#note(`Resolving ${host} (${host})... `);
    const found = yield* resolveHost(this.#process, host);
    if (found.ok) {
      yield* this.#note(`${found.address}\n`);
      return found.address;
    }
    yield* this.#note(
      `failed: ${found.why === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution'}.\n`,
    );
    yield* this.#report(`wget: unable to resolve host address '${host}'\n`, EXIT_CODES.network);
    yield* explainOnNode(this.#process, url);
    return undefined;
  }

  *#get(url: Url, address: Bytes): Task<ClientResponse | 'retry' | undefined> {
    const process = this.#process;
    const timeoutMs = parseDecimal(this.#options.value('T') ?? '900') * 1000 || undefined;
    yield* this.#note(
      `Connecting to ${url.host === address ? address : `${url.host} (${url.host})|${address}|`}:${url.port}... `,
    );
    const opened = yield* withDeadline(process.system, timeoutMs, openConnection(process, address, url.port));
    if (opened?.ok !== true) {
      const error = opened?.error ?? 'ETIMEDOUT';
      yield* this.#note(`failed: ${errorText(error)}.\n`);
      return error === 'ETIMEDOUT' || (error === 'ECONNREFUSED' && this.#options.has('R')) ? 'retry' : undefined;
    }
    const { connection, close } = opened.value;
    yield* this.#note('connected.\n');
    if (url.scheme === 'https' && !(yield* startTls(connection))) {
      close();
      yield* this.#report('Unable to establish SSL connection.\n', EXIT_CODES.network);
      return undefined;
    }
    yield* this.#note('HTTP request sent, awaiting response... ');
    const reply = yield* withDeadline(
      process.system,
      timeoutMs,
      exchange(connection, wgetRequest(url, this.#options, 'Wget/1.21.3')),
    );
    close();
    if (reply?.ok !== true) {
      yield* this.#note(
        reply === undefined ? 'Read error (Connection timed out) in headers.\n' : 'No data received.\n',
      );
      return 'retry';
    }
    yield* this.#showStatus(reply.response);
    yield* explainOnNode(process, url, reply.response);
    return reply.response;
  }

  *#showStatus({ head, status, reason }: ClientResponse): Task<void> {
    yield* this.#note(this.#options.has('S') ? '\n' : `${status} ${reason}\n`);
    if (this.#options.has('S'))
      yield* this.#process.complain(`${head.trimEnd().replaceAll('\r', '').replace(/^/gm, '  ')}\n`);
  }

  *#finish(url: Url, path: Bytes, { status, reason, headers, body, isComplete }: ClientResponse): Task<number> {
    const isSpider = this.#options.has('s');
    if (status >= 300) {
      const why = isSpider
        ? 'Remote file does not exist -- broken link!!!'
        : `${this.#now} ERROR ${status}: ${reason}.`;
      return yield* this.#report(`${why}\n\n`, EXIT_CODES.server);
    }
    const length = headerOf(headers, 'content-length');
    const type = headerOf(headers, 'content-type')?.replace(/;.*/s, '');
    yield* this.#note(`Length: ${length ?? 'unspecified'}${type === undefined ? '' : ` [${type}]`}\n`);
    if (isSpider) {
      const links =
        type === 'text/html' ? ' and could contain further links,\nbut recursion is disabled -- not retrieving' : '';
      yield* this.#note(`Remote file exists${links}.\n\n`);
      return 0;
    }
    yield* this.#note(`Saving to: '${path === '-' ? 'STDOUT' : path}'\n\n`);
    if (path === '-') yield* this.#process.print(body);
    else {
      if (!this.#options.has('O')) makeParents(this.#process.files, path);
      const written = this.#process.files.writeFile(path, body);
      if (!written.ok) return yield* this.#report(`${path}: ${errorText(written.error)}\n`, EXIT_CODES.file);
    }
    if (!isComplete)
      return yield* this.#report(`${this.#now} Connection closed at byte ${body.length}.\n`, EXIT_CODES.network);
    const sizes = `[${body.length}${length === undefined ? '' : `/${length}`}]`;
    yield* this.#note(
      `${this.#now} (--.-KB/s) - ${path === '-' ? 'written to stdout' : `'${path}' saved`} ${sizes}\n\n`,
    );
    if (this.#options.has('b')) yield* this.#report(`${this.#now} URL:${textOf(url)} ${sizes} -> "${path}" [1]\n`, 0);
    return 0;
  }

  /** A name that is taken gets a number. */
  #freePath(url: Url): Bytes {
    const folder = this.#options.value('P');
    const first = folder === undefined ? fileNameOf(url) : `${folder}/${fileNameOf(url)}`;
    let path = first;
    const keepsName = ['N', 'c', 'α'].some((letter) => this.#options.has(letter));
    for (let number = 1; !keepsName && this.#process.files.facts(path).ok; number++) path = `${first}.${number}`;
    return path;
  }

  *#note(text: Bytes): Task<void> {
    if (!this.#options.has('q') && !this.#options.has('b')) yield* this.#process.complain(text);
  }

  /** Unlike notes, these messages also appear with `--no-verbose`. */
  *#report(text: Bytes, exitCode: number): Task<number> {
    if (!this.#options.has('q')) yield* this.#process.complain(text);
    return exitCode;
  }

  get #now(): Bytes {
    const { clock } = this.#process.system;
    return new Date(clock.calendar.dateUs(clock.nowUs) / 1000).toISOString().slice(0, 19).replace('T', ' ');
  }
}

function textOf(url: Url): Bytes {
  return `${url.scheme}://${hostWithPort(url)}${url.target}`;
}
