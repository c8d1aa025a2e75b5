// Defines and parses the flags of a command line.
// Models spf13/pflag.
import { parseDurationMs } from '../duration.ts';
import { type FlagSyntax, pflagProblem, scanFlags } from '../flags.ts';
import { goQuote } from '../go-quote.ts';
import { CommandError } from './command-error.ts';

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
  /** Why the flag is refused, and what to do instead. It follows `is not simulated: `. */
  readonly notSimulated?: string;
  /** Returns why a value is rejected. */
  readonly problem?: (value: string) => string | undefined;
  /** What the program advises instead of the flag, which still works. */
  readonly deprecated?: string;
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

export interface FlagSpelling {
  /** `--dry_run` means `--dry-run`, as in the programs of Kubernetes. */
  readonly acceptsUnderscores?: boolean;
}

export function parseFlags<F extends Flags>(
  known: F,
  words: readonly string[],
  spelling: FlagSpelling = {},
): CommandLine<F> {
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
  for (const token of scanFlags(words, syntaxOf(known, spelling))) {
    if (token.type === 'operand') args.push(token.word);
    else if (token.type === 'dashes') dashAt = args.length;
    else if (token.type === 'flag') set(...token.flag, token.value ?? bareValue(token.flag[1]) ?? '');
    else throw new CommandError(pflagProblem(token));
  }
  return { args, dashAt, given, flags: Object.fromEntries(values) as FlagValues<F> };
}

/**
 * Fails for a value that the program rejects, and for a flag that is not simulated. Returns the notes about deprecated
 * flags.
 */
export function checkFlags(known: Flags, { flags, given }: CommandLine): string {
  let notes = '';
  for (const name of given) {
    const { short, notSimulated, problem, deprecated } = known[name] ?? {};
    const value = flags[name];
    for (const text of typeof value === 'object' ? value : [String(value)]) {
      const why = problem?.(text);
      if (why !== undefined) rejectValue(name, short, text, why);
    }
    if (notSimulated !== undefined && value !== false)
      throw new CommandError(`--${name} is not simulated: ${notSimulated}`);
    if (deprecated !== undefined) notes += `Flag --${name} has been deprecated, ${deprecated}\n`;
  }
  return notes;
}

export function syntaxOf(known: Flags, { acceptsUnderscores }: FlagSpelling): FlagSyntax<readonly [string, Flag]> {
  return {
    style: 'pflag',
    find(written) {
      if (written.length === 2) return shortFlag(known, written.slice(1));
      const name = acceptsUnderscores ? written.slice(2).replaceAll('_', '-') : written.slice(2);
      const flag = flagNamed(known, name);
      return flag === undefined ? undefined : [name, flag];
    },
    valueKind: ([, flag]) => (bareValue(flag) === undefined ? 'required' : 'none'),
  };
}

export function flagNamed(known: Flags, name: string): Flag | undefined {
  return Object.hasOwn(known, name) ? known[name] : undefined;
}

function shortFlag(known: Flags, letter: string): readonly [string, Flag] | undefined {
  return Object.entries(known).findLast(([, flag]) => flag.short === letter);
}

function bareValue(flag: Flag): string | undefined {
  return flag.bare ?? (flag.type === 'boolean' ? 'true' : undefined);
}

function readValue(name: string, flag: Flag, text: string): FlagTypes[keyof FlagTypes] {
  const reject = (why: string): never => rejectValue(name, flag.short, text, why);
  if (flag.type === 'string') return text;
  if (flag.type === 'array') return [text];
  if (flag.type === 'strings') return text === '' ? [] : splitAtCommas(text);
  if (flag.type === 'duration') {
    const ms = parseDurationMs(text);
    return typeof ms === 'string' ? reject(ms) : ms;
  }
  if (flag.type === 'int') {
    if (!/^[-+]?\d+$/.test(text)) return reject(`strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`);
    return Math.abs(Number(text)) > 2 ** 63
      ? reject(`strconv.ParseInt: parsing ${goQuote(text)}: value out of range`)
      : Number(text);
  }
  if (/^(1|t|T|true|True|TRUE)$/.test(text)) return true;
  return /^(0|f|F|false|False|FALSE)$/.test(text)
    ? false
    : reject(`strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`);
}

function rejectValue(name: string, short: string | undefined, text: string, why: string): never {
  throw new CommandError(
    `invalid argument ${goQuote(text)} for "${short === undefined ? '' : `-${short}, `}--${name}" flag: ${why}`,
  );
}

/** Reads one line of CSV: a value in double quotes may contain commas. */
function splitAtCommas(text: string): readonly string[] {
  return [...`,${text}`.matchAll(/,(?:"((?:[^"]|"")*)"(?=,|$)|([^,]*))/g)].map(
    ([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? plain ?? '',
  );
}
