// Splits the arguments of a `kubelab` command into words and flags. Every flag has a value, except switches.
import { type FlagSyntax, scanFlags } from '../../base/text/flags.ts';

export type Values = ReadonlyMap<string, string>;

export interface CommandLine {
  readonly words: readonly string[];
  readonly values: Values;
  /** Every flag with its value, in order. `values` has only the last value of each. */
  readonly given: readonly (readonly [flag: string, value: string])[];
}

/** Returns a sentence if a flag is unknown or has no value. A switch that is given has an empty value. */
export function readCommandLine(
  args: readonly string[],
  flags: ReadonlySet<string>,
  switches: readonly string[] = [],
): CommandLine | string {
  const words: string[] = [];
  const given: [string, string][] = [];
  const syntax: FlagSyntax<string> = {
    style: 'words',
    find: (written) => (flags.has(written) || switches.includes(written) ? written : undefined),
    valueKind: (flag) => (switches.includes(flag) ? 'none' : 'required'),
  };
  for (const token of scanFlags(args, syntax)) {
    if (token.type === 'unknown') return `unknown flag: ${token.written}`;
    if (token.type === 'missing-value') return `flag needs an argument: ${token.written}`;
    if (token.type === 'operand') words.push(token.word);
    if (token.type !== 'flag') continue;
    const { flag, value } = token;
    if (value !== undefined && switches.includes(flag)) return `${flag} takes no value`;
    if (value === '') return `flag needs an argument: ${flag}`;
    given.push([flag, value ?? '']);
  }
  return { words, values: new Map(given), given };
}

export function wholeNumber(text: string): number | undefined {
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}
