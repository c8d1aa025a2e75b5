// Splits a command line into flags, their values and operands. Each program defines its flags and words its own errors.

/** A flag with an `optional` value takes it only from its own word. After `=`, every long flag has a value. */
export type ValueKind = 'none' | 'optional' | 'required';

export interface FlagSyntax<Flag> {
  /**
   * - `getopt`: `-ab`, `-n5`, `-n 5`, `--name=value` and `--name value`.
   * - `pflag`: also `-n=5`, as in Go programs that use spf13/pflag.
   * - `letters`: no long flags, as in the builtins of a shell.
   * - `words`: a word with one dash is one flag, and `--` has no special meaning.
   * - `go`: also `-name=value`, as in Go's package flag, and `--` ends the flags.
   */
  readonly style: 'getopt' | 'pflag' | 'letters' | 'words' | 'go';
  /** `written` has its dashes: `-n`, `--name`. */
  readonly find: (written: string) => Flag | undefined;
  readonly valueKind: (flag: Flag) => ValueKind;
  /** The first operand ends the flags. */
  readonly stopsAtOperand?: boolean;
}

export interface FlagProblem {
  readonly type: 'unknown' | 'missing-value';
  readonly written: string;
  /** The word from this flag on: `-bc` for the flag `b` in `-abc`. */
  readonly word: string;
}

export type FlagToken<Flag> =
  | { readonly type: 'flag'; readonly flag: Flag; readonly value: string | undefined }
  | { readonly type: 'operand'; readonly word: string }
  /** `--`. Only operands follow. */
  | { readonly type: 'dashes' }
  | FlagProblem;

/** Yields the parts in their order, so that a caller reports the first error of the line. */
export function* scanFlags<Flag>(words: readonly string[], syntax: FlagSyntax<Flag>): Iterable<FlagToken<Flag>> {
  const { style, stopsAtOperand = false } = syntax;
  const rest = words.toReversed();
  for (let word = rest.pop(); word !== undefined; word = rest.pop()) {
    if (word === '--' && style !== 'words') {
      yield { type: 'dashes' };
      break;
    }
    if (word.length < 2 || !word.startsWith('-')) {
      yield { type: 'operand', word };
      if (stopsAtOperand) break;
    } else if (style === 'words' || style === 'go' || (word.startsWith('--') && style !== 'letters'))
      yield longFlag(word, rest, syntax);
    else yield* shortFlags(word, rest, syntax);
  }
  for (const word of rest.reverse()) yield { type: 'operand', word };
}

/** The error text of spf13/pflag. */
export function pflagProblem({ type, written, word }: FlagProblem): string {
  if (!word.startsWith('--')) {
    return `${type === 'unknown' ? 'unknown shorthand flag' : 'flag needs an argument'}: '${written.slice(1)}' in ${word}`;
  }
  if (type === 'missing-value') return `flag needs an argument: ${word}`;
  return /^--[-=]/.test(word) ? `bad flag syntax: ${word}` : `unknown flag: ${written}`;
}

/** `rest` has the next word at its end. */
function longFlag<Flag>(word: string, rest: string[], { style, find, valueKind }: FlagSyntax<Flag>): FlagToken<Flag> {
  const equals = word.startsWith('--') || style === 'go' ? word.indexOf('=') : -1;
  const written = equals < 0 ? word : word.slice(0, equals);
  const flag = find(written);
  if (flag === undefined) return { type: 'unknown', written, word };
  if (equals >= 0) return { type: 'flag', flag, value: word.slice(equals + 1) };
  return valueKind(flag) === 'required' ? withNextWord(flag, rest, written) : { type: 'flag', flag, value: undefined };
}

function* shortFlags<Flag>(
  word: string,
  rest: string[],
  { style, find, valueKind }: FlagSyntax<Flag>,
): Iterable<FlagToken<Flag>> {
  for (let at = 1; at < word.length; at++) {
    const written = `-${word.charAt(at)}`;
    const attached = word.slice(at + 1);
    const flag = find(written);
    if (flag === undefined) return yield { type: 'unknown', written, word: written + attached };
    if (style === 'pflag' && /^=./s.test(attached)) return yield { type: 'flag', flag, value: attached.slice(1) };
    const kind = valueKind(flag);
    if (kind !== 'none' && attached !== '') return yield { type: 'flag', flag, value: attached };
    yield kind === 'required' ? withNextWord(flag, rest, written) : { type: 'flag', flag, value: undefined };
  }
}

function withNextWord<Flag>(flag: Flag, rest: string[], written: string): FlagToken<Flag> {
  const value = rest.pop();
  return value === undefined ? { type: 'missing-value', written, word: written } : { type: 'flag', flag, value };
}
