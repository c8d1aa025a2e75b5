// Builtins that read input and options: `read`, `getopts`, and bash's `mapfile`.
import type { Task } from '../../../base/sim/sim.ts';
import { type FlagSyntax, scanFlags } from '../../../base/text/flags.ts';
import type { Bytes } from '../../program.ts';
import { ShellError } from '../errors.ts';
import { type LineOptions, readLine, readLineInTime } from '../run/read-line.ts';
import type { Builtin, Shell } from '../shell.ts';
import { splitLine } from './split-line.ts';
import { noteIgnored, recordLimit } from '../../unsimulated.ts';
import { MAX_LINES } from '../../size-limits.ts';

export const readBuiltins: Readonly<Record<string, Builtin>> = {
  read: { run: runRead },
  mapfile: { run: runMapfile, isBash: true },
  readarray: { run: runMapfile, isBash: true },
  getopts: { run: runGetopts },
};

interface GivenOptions {
  readonly flags: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, Bytes>;
  readonly operands: readonly Bytes[];
}

/** `withValue`: the letters of options that have a value. */
function parseOptions(words: readonly Bytes[], letters: string, withValue: string): GivenOptions {
  const flags = new Set<string>();
  const values = new Map<string, Bytes>();
  const operands: Bytes[] = [];
  const syntax: FlagSyntax<string> = {
    style: 'letters',
    find: (written) => ((letters + withValue).includes(written.charAt(1)) ? written.charAt(1) : undefined),
    valueKind: (letter) => (withValue.includes(letter) ? 'required' : 'none'),
    stopsAtOperand: true,
  };
  for (const token of scanFlags(words, syntax)) {
    if (token.type === 'unknown') throw new ShellError(`illegal option ${token.written}`);
    if (token.type === 'missing-value') throw new ShellError(`no arg for ${token.written} option`);
    if (token.type === 'operand') operands.push(token.word);
    if (token.type !== 'flag') continue;
    if (token.value === undefined) flags.add(token.flag);
    else values.set(token.flag, token.value);
  }
  return { flags, values, operands };
}

function* runRead(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  const isBash = shell.dialect === 'bash';
  const { flags, values, operands: names } = parseOptions(words, isBash ? 'rse' : 'rs', isBash ? 'pntduaNi' : 'pntdu');
  const wrong = names.find((name) => !/^[A-Za-z_]\w*(\[.*\])?$/.test(name));
  if (wrong !== undefined) {
    yield* shell.process.complain(
      isBash
        ? shell.describe(`\`${wrong}': not a valid identifier`)
        : `${shell.name}: read: '${wrong}': bad variable name\n`,
    );
    return 1;
  }
  const input = shell.process.descriptors.get(Number(values.get('u') ?? 0));
  if (input === undefined) return 1;
  if (input.isTerminal)
    yield* noteIgnored(shell.process, [...(flags.has('s') ? ['-s'] : []), ...(values.has('i') ? ['-i'] : [])], 'read');
  const prompt = values.get('p');
  if (prompt !== undefined && input.isTerminal) yield* shell.process.complain(prompt);
  const isRaw = flags.has('r');
  const count = values.get('n') ?? values.get('N');
  const delimiter = values.get('d');
  const options: LineOptions = {
    joinsLines: !isRaw,
    ...(delimiter !== undefined && { delimiter: delimiter === '' ? '\0' : delimiter.slice(0, 1) }),
    ...(count !== undefined && { maxLength: Number(count) }),
  };
  const seconds = values.get('t');
  if (seconds !== undefined && Number(seconds) === 0) return 0;
  const timeoutMs = seconds === undefined ? undefined : Number(seconds) * 1000;
  const canBeLeft = timeoutMs !== undefined || (shell.isInteractive && input.isTerminal);
  const line = canBeLeft ? yield* readLineInTime(shell, input, options, timeoutMs) : yield* readLine(input, options);
  yield* store(shell, names, line.text, isRaw, values.get('a'));
  return line.isEnded ? 1 : 0;
}

function* store(
  shell: Shell,
  names: readonly Bytes[],
  text: Bytes,
  isRaw: boolean,
  array: Bytes | undefined,
): Task<void> {
  yield* shell.process.work(1);
  const separators = shell.variables.get('IFS') ?? ' \t\n';
  if (array !== undefined) {
    const fields = splitLine(text, { separators, isRaw, maxFields: Number.POSITIVE_INFINITY });
    shell.variables.setArray(array, {
      isAssociative: false,
      elements: new Map(fields.map((field, index) => [String(index), field])),
    });
  } else if (names.length === 0) {
    const [whole = ''] = splitLine(text, { separators: '', isRaw, maxFields: 1 });
    shell.variables.set('REPLY', whole);
  } else {
    const fields = splitLine(text, { separators, isRaw, maxFields: names.length });
    for (const [index, name] of names.entries()) shell.variables.set(name, fields[index] ?? '');
  }
}

function* runMapfile(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  const { flags, values, operands } = parseOptions(words, 't', 'dnOsuCc');
  if (values.has('C')) yield* noteIgnored(shell.process, ['-C'], 'mapfile');
  const input = shell.process.descriptors.get(Number(values.get('u') ?? 0));
  if (input === undefined) return 1;
  const delimiter = values.has('d') ? (values.get('d') ?? '').slice(0, 1) || '\0' : '\n';
  let content = '';
  for (let bytes = yield* input.read(); bytes !== ''; bytes = yield* input.read()) content += bytes;
  const lines = content.split(delimiter, MAX_LINES + 1);
  if (lines.length > MAX_LINES)
    throw new ShellError(recordLimit(shell.process, 'more than 2 million lines at once'), 1);
  if (lines.at(-1) === '') lines.pop();
  const first = Number(values.get('s') ?? 0);
  const wanted = lines.slice(first, Number(values.get('n') ?? 0) > 0 ? first + Number(values.get('n')) : undefined);
  const start = Number(values.get('O') ?? 0);
  const elements = new Map(
    wanted.map((line, index) => [String(start + index), flags.has('t') ? line : line + delimiter]),
  );
  shell.variables.setArray(operands[0] ?? 'MAPFILE', { isAssociative: false, elements });
  return 0;
}

/** Reads one option. OPTIND and the position in the current argument say where it goes on. */
function* runGetopts(shell: Shell, [, letters, name, ...given]: readonly Bytes[]): Task<number> {
  if (letters === undefined || name === undefined) throw new ShellError('usage: getopts optstring var [arg]');
  const { variables } = shell;
  const words = given.length > 0 ? given : shell.arguments;
  let at = shell.optionLetter;
  // ash already counts the argument whose letters it reads.
  const isAhead = shell.dialect === 'sh';
  let index = Math.max(1, Number(variables.get('OPTIND') ?? 1)) - (isAhead && at > 0 ? 1 : 0);
  const finish = (option: Bytes, argument: Bytes | undefined): void => {
    variables.set('OPTIND', String(isAhead && at > 0 ? index + 1 : index));
    shell.optionLetter = at;
    variables.set(name, option);
    if (argument !== undefined) variables.set('OPTARG', argument);
    else if (variables.find('OPTARG') !== undefined) variables.unset('OPTARG');
  };
  const word = words[index - 1] ?? '';
  if (at === 0) {
    if (!word.startsWith('-') || word === '-' || word === '--') {
      if (word === '--') index++;
      finish('?', undefined);
      return 1;
    }
    at = 1;
  }
  const letter = word.charAt(at++);
  const isLast = at >= word.length;
  const isSilent = letters.startsWith(':');
  const place = letter === ':' ? -1 : letters.indexOf(letter);
  const takesValue = place >= 0 && letters[place + 1] === ':';
  const rest = word.slice(at);
  if (isLast || takesValue) {
    index++;
    at = 0;
  }
  if (place < 0) {
    finish('?', isSilent ? letter : undefined);
    if (!isSilent)
      yield* complain(shell, shell.dialect === 'bash' ? `illegal option -- ${letter}` : `Illegal option -${letter}`);
  } else if (!takesValue) finish(letter, undefined);
  else if (!isLast) finish(letter, rest);
  else if (index <= words.length) finish(letter, words[index++ - 1] ?? '');
  else {
    finish(isSilent ? ':' : '?', isSilent ? letter : undefined);
    if (!isSilent) {
      yield* complain(
        shell,
        shell.dialect === 'bash' ? `option requires an argument -- ${letter}` : `No arg for -${letter} option`,
      );
    }
  }
  return 0;
}

function* complain(shell: Shell, text: Bytes): Task<void> {
  yield* shell.process.complain(shell.dialect === 'bash' ? `${shell.name}: ${text}\n` : `${text}\n`);
}
