// Reads the directives of a Redis server from its file and its options, and checks their values. The messages are those
// of Redis 7.4.
// Simplified: it accepts any value for a name that is not listed here.
import type { Bytes } from '../../program.ts';

export interface Directive {
  /** In lower case. */
  readonly name: Bytes;
  readonly values: readonly Bytes[];
  /** As the server quotes it in an error. */
  readonly text: Bytes;
  /** The options count as further lines of the file. */
  readonly line: number;
}

type Check = (values: readonly Bytes[]) => string | undefined;

export const BAD_DIRECTIVE = 'Bad directive or wrong number of arguments';
const WRONG_COUNT = 'wrong number of arguments';
const MAX_INT = 2 ** 31 - 1;

function single(check: (value: Bytes) => string | undefined = () => undefined): Check {
  return ([value, ...rest]) => (value === undefined || rest.length > 0 ? WRONG_COUNT : check(value));
}

function matching(pattern: RegExp, problem: string): Check {
  return single((value) => (pattern.test(value) ? undefined : problem));
}

function oneOf(...choices: readonly string[]): Check {
  const problem = `argument(s) must be one of the following: ${choices.join(', ')}`;
  return single((value) => (choices.includes(value.toLowerCase()) ? undefined : problem));
}

function integer(least: number, most: number): Check {
  return single((value) => {
    if (!/^-?\d+$/.test(value)) return "argument couldn't be parsed into an integer";
    return Number(value) < least || Number(value) > most
      ? `argument must be between ${least} and ${most} inclusive`
      : undefined;
  });
}

const yesOrNo = matching(/^(?:yes|no)$/i, "argument must be 'yes' or 'no'");

/** The host and the port may also come as one word. */
const leader: Check = (values) => {
  const text = values.join(' ');
  if (text.split(' ').length !== 2) return WRONG_COUNT;
  return /^\S+ \d+$|^no one$/i.test(text) ? undefined : 'Invalid master port';
};

const CHECKS: ReadonlyMap<Bytes, Check> = new Map(
  Object.entries({
    appendfsync: oneOf('everysec', 'always', 'no'),
    appendonly: yesOrNo,
    daemonize: yesOrNo,
    databases: integer(1, MAX_INT),
    dbfilename: matching(/^[^/\\]*$/, "dbfilename can't be a path, just a filename"),
    dir: single(),
    loglevel: oneOf('debug', 'verbose', 'notice', 'warning', 'nothing'),
    masterauth: single(),
    maxclients: integer(1, 2 ** 32 - 1),
    maxmemory: matching(/^\d+[kmg]?b?$/i, 'argument must be a memory value'),
    // Simplified: every release has the two policies `lrm` of Redis 8.
    'maxmemory-policy': oneOf(
      ...['volatile-lru', 'volatile-lfu', 'volatile-random', 'volatile-ttl', 'volatile-lrm'],
      ...['allkeys-lru', 'allkeys-lfu', 'allkeys-random', 'allkeys-lrm', 'noeviction'],
    ),
    port: integer(0, 65_535),
    primaryauth: single(),
    'protected-mode': yesOrNo,
    replicaof: leader,
    requirepass: single(),
    save: (values: readonly Bytes[]) =>
      /^(?:\d+ \d+ )*$|^ $/.test(`${values.join(' ')} `) ? undefined : 'Invalid save parameters',
    'tcp-backlog': integer(0, MAX_INT),
    'tcp-keepalive': integer(0, MAX_INT),
    timeout: integer(0, MAX_INT),
  }),
);

/** `options` are the words of the command line after the name of the file. */
export function directivesOf(file: Bytes, options: readonly Bytes[]): readonly Directive[] {
  const lines = [...file.split('\n'), ...optionLines(options)];
  return lines.flatMap((line, index) => {
    const text = line.trim();
    if (text === '' || text.startsWith('#')) return [];
    const [given = '', ...values] = wordsOf(text);
    const name = given.toLowerCase();
    return { name: name === 'slaveof' ? 'replicaof' : name, values, text, line: index + 1 };
  });
}

/** Why the server refuses a directive. */
export function problemOf({ name, values }: Pick<Directive, 'name' | 'values'>): string | undefined {
  return name.includes('=') ? BAD_DIRECTIVE : CHECKS.get(name)?.(values);
}

/** The server checks these, but what they do has no counterpart here. */
const NOT_FOLLOWED: ReadonlySet<Bytes> = new Set(['daemonize', 'maxclients']);

/** The names of the lines of a file that the real server may refuse, or that may change what it does. */
export function unreadDirectives(file: Bytes): readonly string[] {
  const unread = directivesOf(file, []).filter((directive) => !isFollowed(directive));
  return [...new Set(unread.flatMap(({ name }) => /[a-z][\w-]*/.exec(name)?.[0] ?? []))];
}

function isFollowed(directive: Directive): boolean {
  const { name, text } = directive;
  if (name === 'bind') return /^bind\s[^#,]+$/i.test(text);
  // Older releases lack these values.
  const isRecent = /^(?:maxmemory-policy\s.*-lrm|loglevel\s+nothing)/i.test(text);
  return CHECKS.has(name) && !NOT_FOLLOWED.has(name) && !isRecent && problemOf(directive) === undefined;
}

/** Each `--name` begins a line, and the words after it are quoted. So `--name value` in one word has a value too. */
function optionLines(words: readonly Bytes[]): readonly Bytes[] {
  const lines: Bytes[] = [];
  for (const word of words) {
    if (word.startsWith('--')) lines.push(word.slice(2));
    else if (lines.length > 0) lines.push(`${lines.pop()} "${word.replace(/["\\]/g, '\\$&')}"`);
  }
  return lines;
}

function wordsOf(line: Bytes): readonly Bytes[] {
  const words = line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|\S+/gs);
  return [...words].map(
    ([word, doubleQuoted, singleQuoted]) => doubleQuoted?.replace(/\\(["\\])/g, '$1') ?? singleQuoted ?? word,
  );
}
