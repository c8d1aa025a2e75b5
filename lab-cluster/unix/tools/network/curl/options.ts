// The options of curl that are simulated.
import type { Task } from '../../../../base/sim/sim.ts';
import { base64OfLatin } from '../../../../base/text/base64.ts';
import { headerOf, type Headers } from '../../../http/message.ts';
import { encodePath } from '../../../http/paths.ts';
import { hostWithPort, type Url } from '../../../http/url.ts';
import type { Bytes, Process } from '../../../program.ts';
import { readAll } from '../../../read-all.ts';
import { TLS_VERSIONS } from '../../../sockets/tls.ts';
import { multipart } from './multipart.ts';
import { type Options, parseOptions } from '../../../text/options.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';

export const CURL_VERSION = '8.14.1';

/** Long options without a letter get one that curl does not use. */
const LONG: Readonly<Record<string, string>> = {
  cacert: 'α',
  compressed: 'β',
  'connect-timeout': 'γ',
  cookie: 'b',
  'cookie-jar': 'c',
  data: 'd',
  'data-ascii': 'd',
  'data-binary': 'δ',
  'data-raw': 'ε',
  'data-urlencode': 'ζ',
  fail: 'f',
  'fail-with-body': 'η',
  cert: 'E',
  'create-dirs': 'ν',
  form: 'F',
  get: 'G',
  globoff: 'g',
  http2: '2',
  key: 'λ',
  'max-redirs': 'κ',
  'no-buffer': 'N',
  tlsv1: '1',
  'tlsv1.0': '1',
  'tlsv1.1': 'π',
  'tlsv1.2': 'ρ',
  'tlsv1.3': 'σ',
  'tls-max': 'τ',
  'upload-file': 'T',
  head: 'I',
  header: 'H',
  help: 'h',
  manual: 'h',
  'http1.1': '0',
  include: 'i',
  insecure: 'k',
  interface: 'ξ',
  ipv4: '0',
  json: 'θ',
  location: 'L',
  'max-time': 'm',
  'no-progress-meter': 'ι',
  output: 'o',
  'output-dir': 'υ',
  'dump-header': 'D',
  proto: 'φ',
  'progress-bar': '#',
  referer: 'e',
  'remote-name': 'O',
  'remote-name-all': 'O',
  request: 'X',
  resolve: '!',
  retry: '%',
  'retry-all-errors': '&',
  'retry-connrefused': '=',
  'retry-delay': '+',
  'retry-max-time': ',',
  'show-error': 'S',
  silent: 's',
  url: '~',
  user: 'u',
  'user-agent': 'A',
  verbose: 'v',
  version: 'V',
  'write-out': 'w',
};

const LETTERS = '01246α:βγ:δ:ε:ζ:ηθ:ικ:λ:μνξ:πρστ:υ:φ:D:b:c:d:E:fF:gGhIH:ijJkLm:no:#e:OqRT:X:!:%:&=+:,:Ssu:~:A:vVw:N';

const FROM_INPUT = new Set(['@-', '@/dev/stdin']);

const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** Those that take a number: times, --retry and --max-redirs. */
const NUMBERS = 'γm%+,κ';

/** The options for the oldest version, and the values of --tls-max, in the order of `TLS_VERSIONS`. */
const TLS_MINIMUMS = '1πρσ';
const TLS_MAXIMUMS = ['1.0', '1.1', '1.2', '1.3', 'default'];

/** Headers, credentials and settings of TLS, none of which reach a real server. */
const NOT_IN_DOWNLOADS = [
  'header',
  'user',
  'cookie',
  'user-agent',
  'referer',
  'cert',
  'cacert',
  'insecure',
  'tls-max',
  'tlsv1.3',
];

export function helpText(): string {
  const lines = Object.entries(LONG).map(
    ([name, letter]) =>
      `--${name}${/[a-z]/i.test(letter) ? `, -${letter}` : ''}${LETTERS.includes(`${letter}:`) ? ' VALUE' : ''}`,
  );
  return `Usage: curl [options...] <url>\nThese options are simulated:\n  ${lines.sort().join('\n  ')}\n`;
}

export class CurlOptions {
  readonly urls: readonly Bytes[];
  readonly #given: Options;
  readonly #process: Process;
  /** Between the parts of a form. */
  readonly #boundary: Bytes;
  #input: Bytes = '';

  constructor(process: Process) {
    this.#process = process;
    this.#boundary = `${'-'.repeat(24)}${Array.from({ length: 22 }, () => ALPHABET.charAt(process.system.rng.below(ALPHABET.length))).join('')}`;
    this.#given = parseOptions(process.argv, { letters: LETTERS, ignored: '26cnR', long: LONG });
    if (this.#numberError !== undefined) throw new ToolFailure(this.#numberError, 2);
    if (!TLS_MAXIMUMS.includes(this.value('τ') ?? 'default'))
      throw new ToolFailure('option --tls-max: is badly used here', 2);
    this.urls = [...this.#given.values('~'), ...this.#given.operands];
  }

  get ignored(): readonly Bytes[] {
    return this.#given.ignored;
  }

  /** For `-d @-`. */
  *readInput(): Task<void> {
    const input = this.#process.descriptors.get(0);
    if (input !== undefined && this.#dataOptions.some(({ value }) => FROM_INPUT.has(value)))
      this.#input = yield* readAll(this.#process, input);
  }

  has(letter: string): boolean {
    return this.#given.has(letter);
  }

  value(letter: string): Bytes | undefined {
    return this.#given.value(letter);
  }

  values(letter: string): readonly Bytes[] {
    return this.#given.values(letter);
  }

  /** Undefined without the option. */
  milliseconds(letter: string): number | undefined {
    const value = this.value(letter);
    return value === undefined ? undefined : Number(value) * 1000;
  }

  /** Says which option needs a number, as the user typed it. */
  get #numberError(): string | undefined {
    const wrong = this.#given.given.find(({ letter, value }) => NUMBERS.includes(letter) && !/^\d*\.?\d+$/.test(value));
    if (wrong === undefined) return undefined;
    const names = Object.keys(LONG).filter((name) => LONG[name] === wrong.letter);
    const typed = this.#process.argv.find((word) => names.some((name) => word === `--${name}`)) ?? `-${wrong.letter}`;
    return `option ${typed}: expected a proper numerical parameter`;
  }

  /** Undefined if no option limits them. `--tlsv1.2` means 1.2 or newer. */
  get tlsVersions(): readonly string[] | undefined {
    const oldest = this.#given.given.findLast(({ letter }) => TLS_MINIMUMS.includes(letter))?.letter;
    if (oldest === undefined && !this.has('τ')) return undefined;
    return TLS_VERSIONS.slice(
      TLS_MINIMUMS.indexOf(oldest ?? '1'),
      TLS_MAXIMUMS.indexOf(this.value('τ') ?? 'default') + 1,
    );
  }

  get ignoredInDownloads(): readonly string[] {
    return [
      ...NOT_IN_DOWNLOADS.filter((name) => this.has(LONG[name] ?? '')).map((name) => `--${name}`),
      ...(this.has('J') ? ['-J'] : []),
    ];
  }

  /** By `--proto`, whose entries add (`+`), remove (`-`) or replace (`=`) protocols. */
  allowsProtocol(scheme: Bytes): boolean {
    const isNamed = (entry: Bytes): boolean => ['all', scheme].includes(entry.replace(/^[-+=]/, '').toLowerCase());
    const last = this.value('φ')
      ?.split(',')
      .findLast((entry) => entry.startsWith('=') || isNamed(entry));
    return last === undefined || (isNamed(last) && !last.startsWith('-'));
  }

  get method(): Bytes {
    const usual = this.has('T') ? 'PUT' : this.has('I') ? 'HEAD' : this.#hasBody || this.has('F') ? 'POST' : 'GET';
    return this.value('X') ?? usual;
  }

  get #hasBody(): boolean {
    return !this.has('G') && this.#dataOptions.length > 0;
  }

  get #dataOptions(): Options['given'] {
    return this.#given.given.filter(({ letter }) => 'dδεζθ'.includes(letter));
  }

  /** What -T, -F, or -d and its relatives send. The parts of -d are joined with `&`. */
  get data(): Bytes | undefined {
    const file = this.value('T');
    if (file !== undefined) return this.#upload(file);
    if (this.has('F')) return multipart(this.values('F'), this.#boundary, (path) => this.#upload(path));
    const parts = this.#dataOptions.map(({ letter, value }) => this.#dataOf(letter, value));
    return parts.length === 0 ? undefined : parts.join(this.has('θ') ? '' : '&');
  }

  #upload(path: Bytes): Bytes {
    const content = this.#process.files.readFile(path);
    if (!content.ok) throw new ToolFailure('Failed to open/read local data from file/application', 26);
    return content.value;
  }

  #dataOf(letter: string, value: Bytes): Bytes {
    if (letter === 'ζ') {
      const [, name = '', text = ''] = /^([^=]*=)?(.*)$/s.exec(value) ?? [];
      return (
        name.replace(/^=$/, '') +
        encodePath(text).replace(/[!$&'()*+,;=:@/]/g, (each) => `%${each.charCodeAt(0).toString(16).toUpperCase()}`)
      );
    }
    if (letter === 'ε' || !value.startsWith('@')) return value;
    const content = FROM_INPUT.has(value)
      ? ({ ok: true, value: this.#input } as const)
      : this.#process.files.readFile(value.slice(1));
    if (!content.ok) throw new ToolFailure(`option -d: error encountered when reading a file`, 26);
    return letter === 'd' ? content.value.replace(/[\r\n\0]/g, '') : content.value;
  }

  headers(url: Url, body: Bytes | undefined): Headers {
    const given = this.values('H').flatMap((line): readonly (readonly [Bytes, Bytes])[] => {
      const colon = line.indexOf(':');
      return colon < 0 ? [] : [[line.slice(0, colon), line.slice(colon + 1).trim()]];
    });
    const defaults: (readonly [Bytes, Bytes | undefined])[] = [
      ['Host', hostWithPort(url)],
      [
        'Authorization',
        this.has('u') || url.user !== '' ? `Basic ${base64OfLatin(this.value('u') ?? url.user)}` : undefined,
      ],
      ['User-Agent', this.value('A') ?? `curl/${CURL_VERSION}`],
      ['Accept', this.has('θ') ? 'application/json' : '*/*'],
      ['Accept-Encoding', this.has('β') ? 'deflate, gzip, br, zstd' : undefined],
      ['Referer', this.value('e')],
      ['Cookie', this.value('b')],
      ['Content-Length', body === undefined ? undefined : String(body.length)],
      ['Content-Type', body === undefined || this.has('T') ? undefined : this.#contentType],
    ];
    // `-H 'Accept:'` removes a header.
    const own = defaults.filter(
      ([name, value]) => value !== undefined && headerOf(given, name.toLowerCase()) === undefined,
    );
    return [...own.map(([name, value = '']) => [name, value] as const), ...given.filter(([, value]) => value !== '')];
  }

  get #contentType(): Bytes {
    if (this.has('F')) return `multipart/form-data; boundary=${this.#boundary}`;
    return this.has('θ') ? 'application/json' : 'application/x-www-form-urlencoded';
  }

  /** The address that `--resolve` gives for a host. */
  addressOf({ host, port }: Url): Bytes | undefined {
    const entries = this.values('!').map((entry) => entry.replace(/^\+/, '').split(':'));
    return entries
      .find(([name, number]) => (name === host || name === '*') && Number(number) === port)?.[2]
      ?.split(',')[0];
  }
}
