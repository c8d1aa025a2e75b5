// Reads the options of a tool as getopt_long does: `-ab`, `-n5`, `-n 5`, `--name=value`, `--`, and options after
// operands.
import { type FlagProblem, type FlagSyntax, scanFlags, type ValueKind } from '../../base/text/flags.ts';
import type { Bytes } from '../program.ts';
import { limitError, optionLimit } from '../unsimulated.ts';
import { isRealOption } from './real-options.ts';
import { ToolFailure, UsageFailure } from './tool-failure.ts';

export interface OptionSpec {
  /** The letters, each with `:` if it takes a value and `::` if a value may follow directly. */
  readonly letters: string;
  /** More letters that only the GNU tool has. */
  readonly gnuLetters?: string;
  /** Simplified: these letters change what the real tool does, and nothing here. The user gets a note. */
  readonly ignored?: string;
  /** Long names, with the letter that each stands for: those of the GNU tools, which most images have. */
  readonly long?: Readonly<Record<string, string>>;
  /** Rewrites the arguments first, for old forms such as `head -5`. */
  readonly prepare?: (words: readonly Bytes[]) => readonly Bytes[];
  /** The first operand ends the options. */
  readonly stopsAtOperand?: boolean;
}

interface GivenOption {
  readonly letter: string;
  readonly value: Bytes;
}

export class Options {
  /** In the order of the command line. */
  readonly given: readonly GivenOption[];
  readonly operands: readonly Bytes[];
  /** The given options that need a note, as the user wrote them. */
  readonly ignored: readonly Bytes[];

  constructor(given: readonly GivenOption[], operands: readonly Bytes[], ignored: readonly Bytes[] = []) {
    this.ignored = ignored;
    this.given = given;
    this.operands = operands;
  }

  has(letter: string): boolean {
    return this.given.some((option) => option.letter === letter);
  }

  /** The value that was given last. */
  value(letter: string): Bytes | undefined {
    return this.given.findLast((option) => option.letter === letter)?.value;
  }

  values(letter: string): readonly Bytes[] {
    return this.given.filter((option) => option.letter === letter).map(({ value }) => value);
  }
}

/** Reads the arguments after the name of the tool. */
export function parseOptions(argv: readonly Bytes[], given: OptionSpec, isGnu = false): Options {
  const spec =
    isGnu && given.gnuLetters !== undefined ? { ...given, letters: given.letters + given.gnuLetters } : given;
  return readArguments(
    argv,
    spec,
    (written) => isRealOption(argv[0] ?? '', written, isGnu ? 'gnu' : 'busybox') === true,
  );
}

/** For an option that only the real tool has. */
export function unsimulatedOption(written: Bytes): ToolFailure {
  return limitError(optionLimit(written), (message) => new ToolFailure(message, 2));
}

function readArguments(argv: readonly Bytes[], spec: OptionSpec, isReal: (written: Bytes) => boolean): Options {
  const words = spec.prepare?.(argv.slice(1)) ?? argv.slice(1);
  const given: GivenOption[] = [];
  const operands: Bytes[] = [];
  const ignored: Bytes[] = [];
  const syntax: FlagSyntax<string> = {
    style: 'getopt',
    find(written) {
      const letter = letterOf(written, spec, isReal);
      if (letter !== undefined && spec.ignored?.includes(letter) === true) ignored.push(written);
      return letter;
    },
    valueKind: (letter) => valueKind(spec.letters, letter),
    stopsAtOperand: spec.stopsAtOperand === true,
  };
  for (const token of scanFlags(words, syntax)) {
    if (token.type === 'operand') operands.push(token.word);
    else if (token.type === 'flag') given.push({ letter: token.flag, value: token.value ?? '' });
    else if (token.type === 'unknown' && isReal(token.written)) throw unsimulatedOption(token.written);
    else if (token.type !== 'dashes') throw new UsageFailure(problemText(token));
  }
  return new Options(given, operands, ignored);
}

/** A long name may be shortened, but not to the name of another real option. */
function letterOf(
  written: Bytes,
  { letters, long = {} }: OptionSpec,
  isReal: (written: Bytes) => boolean,
): string | undefined {
  if (written.length === 2)
    return written !== '-:' && letters.includes(written.charAt(1)) ? written.charAt(1) : undefined;
  const name = written.slice(2);
  if (Object.hasOwn(long, name)) return long[name];
  return isReal(written) ? undefined : Object.entries(long).find(([candidate]) => candidate.startsWith(name))?.[1];
}

function problemText({ type, written }: FlagProblem): Bytes {
  if (written.length > 2)
    return type === 'unknown' ? `unrecognized option '${written}'` : `option '${written}' requires an argument`;
  return `${type === 'unknown' ? 'invalid option' : 'option requires an argument'} -- '${written.charAt(1)}'`;
}

function valueKind(letters: string, letter: string): ValueKind {
  const after = letters.slice(letters.indexOf(letter) + 1);
  return after.startsWith('::') ? 'optional' : after.startsWith(':') ? 'required' : 'none';
}
