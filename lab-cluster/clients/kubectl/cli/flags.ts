// Defines and parses the flags of a command line.
// Models spf13/pflag.
import type { Feature, Release } from '../../../api/shared/releases/release.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { type FlagSyntax, pflagProblem, scanFlags } from '../../../base/text/flags.ts';
import { fail } from './errors.ts';

interface FlagTypes {
  readonly string: string;
  readonly boolean: boolean;
  readonly int: number;
  /** Written as in Go, `1m30s`. The value is in milliseconds. */
  readonly duration: number;
  /** May be repeated, and commas separate values. */
  readonly strings: readonly string[];
  /** May be repeated, and commas are part of a value. */
  readonly array: readonly string[];
}

export interface Flag {
  readonly type: keyof FlagTypes;
  readonly help: string;
  readonly short?: string;
  /** Without it: an empty text or list, false or 0. */
  readonly default?: FlagTypes[keyof FlagTypes];
  /** The value of the flag without `=`. Such a flag never takes the next word. */
  readonly bare?: string;
  /** The values that the terminal offers. */
  readonly values?: readonly string[];
  readonly isHidden?: boolean;
  /** A kubectl without this feature does not know the flag. */
  readonly needs?: Feature;
  /** What differs in a kubectl with a feature. */
  readonly since?: readonly [Feature, Partial<Flag>];
}

export type Flags = Readonly<Record<string, Flag>>;
export type FlagValues<F extends Flags> = { readonly [Name in keyof F]: FlagTypes[F[Name]['type']] };

export interface CommandLine<F extends Flags = Flags> {
  /** The words that are not flags, including those after `--`. */
  readonly args: readonly string[];
  /** The number of `args` before `--`, if the line has it. */
  readonly dashAt: number | undefined;
  readonly flags: FlagValues<F>;
  /** The long names of the flags that the user wrote. */
  readonly given: ReadonlySet<string>;
}

const EMPTY: FlagTypes = { string: '', boolean: false, int: 0, duration: 0, strings: [], array: [] };

/** The flags as a release of kubectl has them. */
export function flagsIn(release: Release, flags: Flags): Flags {
  return Object.fromEntries(
    Object.entries(flags)
      .filter(([, { needs }]) => needs === undefined || release.has(needs))
      .map(([name, flag]) => [name, flag.since !== undefined && release.has(flag.since[0]) ? { ...flag, ...flag.since[1] } : flag]),
  );
}

export function parseFlags<F extends Flags>(known: F, words: readonly string[]): CommandLine<F> {
  const values = new Map(Object.entries(known).map(([name, flag]) => [name, flag.default ?? EMPTY[flag.type]]));
  const given = new Set<string>();
  const args: string[] = [];
  let dashAt: number | undefined;
  const set = (name: string, flag: Flag, text: string): void => {
    const value = readValue(name, flag, text);
    const before = given.has(name) ? values.get(name) : [];
    values.set(name, typeof value === 'object' && typeof before === 'object' ? [...before, ...value] : value);
    given.add(name);
  };
  for (const token of scanFlags(words, syntaxOf(known))) {
    if (token.type === 'operand') args.push(token.word);
    else if (token.type === 'dashes') dashAt = args.length;
    else if (token.type === 'flag') set(...token.flag, token.value ?? bareValue(token.flag[1]) ?? '');
    else fail(pflagProblem(token));
  }
  return { args, dashAt, given, flags: Object.fromEntries(values) as FlagValues<F> };
}

function syntaxOf(known: Flags): FlagSyntax<readonly [string, Flag]> {
  return {
    style: 'pflag',
    find(written) {
      if (written.length === 2) return shortFlag(known, written.slice(1));
      const name = written.slice(2).replaceAll('_', '-');
      const flag = flagNamed(known, name);
      return flag === undefined ? undefined : [name, flag];
    },
    valueKind: ([, flag]) => (bareValue(flag) === undefined ? 'required' : 'none'),
  };
}

export function flagNamed(known: Flags, name: string): Flag | undefined {
  return Object.hasOwn(known, name) ? known[name] : undefined;
}

export function shortFlag(known: Flags, letter: string): readonly [string, Flag] | undefined {
  return Object.entries(known).findLast(([, flag]) => flag.short === letter);
}

export function bareValue(flag: Flag): string | undefined {
  return flag.bare ?? (flag.type === 'boolean' ? 'true' : undefined);
}

function readValue(name: string, flag: Flag, text: string): FlagTypes[keyof FlagTypes] {
  const names = flag.short === undefined ? `--${name}` : `-${flag.short}, --${name}`;
  const reject = (why: string): never => fail(`invalid argument ${goQuote(text)} for "${names}" flag: ${why}`);
  if (flag.type === 'string') return text;
  if (flag.type === 'array') return [text];
  if (flag.type === 'strings') return text === '' ? [] : splitAtCommas(text);
  if (flag.type === 'duration') {
    const ms = parseDurationMs(text);
    return typeof ms === 'string' ? reject(ms) : ms;
  }
  if (flag.type === 'int') {
    if (!/^[-+]?\d+$/.test(text)) return reject(`strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`);
    return Math.abs(Number(text)) > 2 ** 63 ? reject(`strconv.ParseInt: parsing ${goQuote(text)}: value out of range`) : Number(text);
  }
  if (/^(1|t|T|true|True|TRUE)$/.test(text)) return true;
  return /^(0|f|F|false|False|FALSE)$/.test(text) ? false : reject(`strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`);
}

/** Reads one line of CSV: a value in double quotes may contain commas. */
function splitAtCommas(text: string): readonly string[] {
  return [...`,${text}`.matchAll(/,(?:"((?:[^"]|"")*)"(?=,|$)|([^,]*))/g)].map(
    ([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? plain ?? '',
  );
}
