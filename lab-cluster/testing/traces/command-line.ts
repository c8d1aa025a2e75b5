// Splits a typed kubectl command into its words and flags.
import { invariant } from '../../base/sim/invariant.ts';

export interface CommandLine {
  /** The words after `kubectl`, without flags. */
  readonly words: readonly string[];
  readonly flags: ReadonlyMap<string, readonly string[]>;
  /** The words after `--`. */
  readonly program: readonly string[];
  readonly stdin: string;
}

/** Flags whose value is the next word. */
const WITH_VALUE = new Set([
  ...[
    '-n',
    '-f',
    '-p',
    '-c',
    '-o',
    '-l',
    '--raw',
    '--subresource',
    '--type',
    '--patch',
    '--namespace',
    '--selector',
    '--labels',
  ],
  ...['--image', '--replicas', '--timeout', '--for', '--port', '--target-port', '--name', '--from', '--overrides'],
]);
const LONG: Readonly<Record<string, string>> = {
  '-n': 'namespace',
  '-f': 'filename',
  '-p': 'patch',
  '-c': 'containers',
  '-o': 'output',
  '-l': 'selector',
  '-A': 'all-namespaces',
};

export function readCommandLine(text: string, stdin = ''): CommandLine {
  const [program, ...rest] = shellWords(text);
  invariant(program === 'kubectl', () => `not a kubectl command: ${text}`);
  const end = rest.indexOf('--');
  const given = end < 0 ? rest : rest.slice(0, end);
  const words: string[] = [];
  const flags = new Map<string, string[]>();
  for (let at = 0; at < given.length; at++) {
    const word = given[at] ?? '';
    if (!word.startsWith('-') || word === '-') {
      words.push(word);
      continue;
    }
    const [, name = '', value] = /^([^=]+)(?:=([^]*))?$/.exec(word) ?? [];
    const taken = value ?? (WITH_VALUE.has(name) ? given[++at] : undefined) ?? 'true';
    const key = LONG[name] ?? name.replace(/^-+/, '');
    flags.set(key, [...(flags.get(key) ?? []), taken]);
  }
  return { words, flags, program: end < 0 ? [] : rest.slice(end + 1), stdin };
}

export function flagOf({ flags }: CommandLine, name: string): string | undefined {
  return flags.get(name)?.at(-1);
}

/** All values of a flag that can be repeated, or hold several values with commas. */
export function flagList({ flags }: CommandLine, name: string): readonly string[] {
  return (flags.get(name) ?? []).flatMap((value) => value.split(','));
}

/** `a=b` pairs as a map. */
export function pairs(list: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(list.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));
}

/** Splits like a shell, for words with simple quotes. */
function shellWords(text: string): readonly string[] {
  return [...text.matchAll(/(?:[^\s'"]|'[^']*'|"(?:[^"\\]|\\.)*")+/g)].map(([word]) =>
    word.replace(/'([^']*)'|"((?:[^"\\]|\\.)*)"/g, (_, single: string | undefined, double: string | undefined) =>
      single === undefined ? (double ?? '').replace(/\\(["\\$`])/g, '$1') : single,
    ),
  );
}
