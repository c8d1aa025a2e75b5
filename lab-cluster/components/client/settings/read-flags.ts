// Reads a command line against a program's table, as spf13/pflag or Go's package flag does.
import { parseDurationMs } from '../../../base/text/duration.ts';
import { type FlagProblem, pflagProblem, scanFlags } from '../../../base/text/flags.ts';
import { isTrue, valueProblem, wholeNumber } from './flag-values.ts';
import { helpLines } from './help.ts';
import type { Setting, SettingsTable } from './table.ts';

/** The getters take a name without dashes, and return undefined for a flag that is not given. */
export interface Flags {
  readonly type: 'flags';
  readonly operands: readonly string[];
  /** The given flags that have no effect here, with their dashes. */
  readonly notSimulated: readonly string[];
  /** The last value. */
  text(name: string): string | undefined;
  bool(name: string): boolean | undefined;
  number(name: string): number | undefined;
  durationMs(name: string): number | undefined;
  /** The values of all occurrences. Commas separate them, unless the type is `stringArray`. */
  list(name: string): readonly string[] | undefined;
}

/** The program prints `lines` and ends. */
export interface Exit {
  readonly type: 'exit';
  readonly lines: readonly string[];
  readonly exitCode: number;
}

const HELP: Setting = { name: 'help', type: 'bool', takesEffect: true, usual: undefined };
const VERSION: Setting = { ...HELP, name: 'version' };

/** `argv` begins with the program's name. Every table has `--help` and `--version`. */
export function readFlags(table: SettingsTable, argv: readonly string[], { version = '' } = {}): Flags | Exit {
  const isGo = table.syntax === 'go';
  const given = new Map<string, string[]>();
  const operands: string[] = [];
  const tokens = scanFlags(isGo ? argv.slice(1).map((word) => word.replace(/^-(?=[a-z])/i, '--')) : argv.slice(1), {
    style: 'pflag',
    find: (written) => find(table, written),
    valueKind: ({ type }) => (type === 'bool' ? 'optional' : 'required'),
    stopsAtOperand: isGo,
  });
  for (const token of tokens) {
    if (token.type === 'operand') operands.push(token.word);
    else if (token.type === 'flag') {
      const { flag, value = 'true' } = token;
      const problem = flag === VERSION && value === 'raw' ? undefined : valueProblem(flag.type, value);
      if (problem !== undefined) return refusal(table, invalidValue(table, flag, value, problem));
      const values = given.get(flag.name) ?? [];
      values.push(value);
      given.set(flag.name, values);
    } else if (token.type !== 'dashes') return refusal(table, isGo ? goProblem(token) : pflagProblem(token));
  }
  const flags = flagsOf(table, given, operands);
  if (flags.bool('help') === true) return { type: 'exit', lines: helpLines(table), exitCode: 0 };
  if (flags.bool('version') !== true && flags.text('version') !== 'raw') return flags;
  return {
    type: 'exit',
    lines: [isGo ? `${table.program} Version: ${version}` : `Kubernetes ${version}`],
    exitCode: 0,
  };
}

function find(table: SettingsTable, written: string): Setting | undefined {
  const long = table.syntax === 'go' ? written.slice(2) : written.slice(2).replaceAll('_', '-');
  const name = written.length > 2 ? long : table.shorthands?.[written.slice(1)];
  if (name === 'help' || written === '-h' || (name === 'h' && table.syntax === 'go')) return HELP;
  return name === 'version' ? VERSION : table.settings().get(name ?? '');
}

function refusal({ syntax }: SettingsTable, problem: string): Exit {
  return syntax === 'go'
    ? { type: 'exit', lines: [problem], exitCode: 2 }
    : { type: 'exit', lines: [`Error: ${problem}`], exitCode: 1 };
}

function goProblem({ type, written, word }: FlagProblem): string {
  if (/^--[-=]/.test(word)) return `bad flag syntax: ${word}`;
  return `${type === 'unknown' ? 'flag provided but not defined' : 'flag needs an argument'}: ${written.replace(/^--/, '-')}`;
}

function invalidValue(
  { syntax, shorthands = {} }: SettingsTable,
  { name, type }: Setting,
  value: string,
  problem: string,
): string {
  const quoted = JSON.stringify(value);
  if (syntax === 'go') {
    const reason = problem.endsWith('out of range') ? 'value out of range' : 'parse error';
    return type === 'bool'
      ? `invalid boolean value ${quoted} for -${name}: ${reason}`
      : `invalid value ${quoted} for flag -${name}: ${reason}`;
  }
  const letter = Object.keys(shorthands).find((each) => shorthands[each] === name);
  return `invalid argument ${quoted} for "${letter === undefined ? '' : `-${letter}, `}--${name}" flag: ${problem}`;
}

function flagsOf(
  table: SettingsTable,
  given: ReadonlyMap<string, readonly string[]>,
  operands: readonly string[],
): Flags {
  const last = <T>(name: string, convert: (text: string) => T): T | undefined => {
    const text = given.get(name)?.at(-1);
    return text === undefined ? undefined : convert(text);
  };
  const isIgnored = ([name, values]: readonly [string, readonly string[]]): boolean => {
    const setting = table.settings().get(name);
    return setting?.takesEffect === false && values.some((value) => value !== setting.usual);
  };
  return {
    type: 'flags',
    operands,
    notSimulated: [...given].filter(isIgnored).map(([name]) => `--${name}`),
    text: (name) => last(name, String),
    bool: (name) => last(name, isTrue),
    number: (name) => last(name, (text) => Number(wholeNumber(text) ?? text)),
    durationMs: (name) => last(name, (text) => Number(parseDurationMs(text))),
    list: (name) =>
      table.settings().get(name)?.type === 'stringArray'
        ? given.get(name)
        : given.get(name)?.flatMap((text) => (text === '' ? [] : text.split(','))),
  };
}
