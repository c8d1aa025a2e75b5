// Reads the command line of etcdctl and etcdutl as cobra does, and prints their help.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { type FlagSyntax, pflagProblem, scanFlags } from '../../../base/text/flags.ts';
import type { Bytes } from '../messages.ts';

/** Models pkg/cobrautl. */
export const EXIT = { error: 1, badConnection: 2, invalidInput: 3, badFeature: 4, interrupted: 5, badArguments: 128 } as const;

/** Ends the program. Without a message, it prints nothing. */
export class Failure extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode: number = EXIT.error) {
    super(message);
    this.exitCode = exitCode;
  }
}

export function badArguments(message: string): Failure {
  return new Failure(message, EXIT.badArguments);
}

export interface CommandSyntax {
  /** One or two words: `get`, `lease grant`. */
  readonly name: string;
  readonly operands?: string;
  readonly summary: string;
  /** A flag that takes a value ends with `=`. Its letter follows a comma: `write-out,w=`. */
  readonly flags?: readonly string[];
}

export class CommandLine {
  readonly operands: readonly Bytes[];
  /** The words after `--`. */
  readonly rest: readonly Bytes[];
  readonly #values: ReadonlyMap<string, Bytes>;

  constructor(words: readonly Bytes[], flags: readonly string[], defaults: ReadonlyMap<string, Bytes> = new Map()) {
    const operands: Bytes[] = [];
    const values = new Map<string, Bytes>();
    const set = (name: string, value: Bytes): void => {
      if (defaults.has(name))
        throw new Failure(
          `conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag): ${variableOf(name)}`,
        );
      values.set(name, name === 'endpoints' && values.has(name) ? `${values.get(name)},${value}` : value);
    };
    const rest: Bytes[] = [];
    let hasDashes = false;
    for (const token of scanFlags(words, syntaxOf(flags))) {
      if (token.type === 'dashes') hasDashes = true;
      else if (token.type === 'operand') (hasDashes ? rest : operands).push(token.word);
      else if (token.type === 'flag') set(token.flag.split(/[,=]/)[0] ?? '', token.value ?? 'true');
      else throw new Failure(pflagProblem(token));
    }
    this.operands = operands;
    this.rest = rest;
    this.#values = new Map([...defaults, ...values]);
  }

  /** The operands before and after `--`. */
  get all(): readonly Bytes[] {
    return [...this.operands, ...this.rest];
  }

  text(name: string): Bytes | undefined {
    return this.#values.get(name);
  }

  has(name: string): boolean {
    const text = this.text(name) ?? 'false';
    if (!/^(true|false|[tf01])$/i.test(text)) throw this.#invalid(name, `strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`);
    return /^[t1]/i.test(text);
  }

  number(name: string, absent = 0): number {
    const text = this.text(name) ?? String(absent);
    if (!/^[-+]?\d{1,18}$/.test(text)) throw this.#invalid(name, `strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`);
    return Number(text);
  }

  durationMs(name: string, absentMs: number): number {
    const text = this.text(name);
    if (text === undefined) return absentMs;
    const ms = parseDurationMs(text);
    if (typeof ms === 'string') throw this.#invalid(name, ms);
    return Math.max(0, ms);
  }

  #invalid(name: string, problem: string): Failure {
    return new Failure(`invalid argument ${goQuote(this.text(name) ?? '')} for "--${name}" flag: ${problem}`);
  }
}

function syntaxOf(flags: readonly string[]): FlagSyntax<string> {
  const namesOf = (flag: string): readonly string[] =>
    flag
      .replace('=', '')
      .split(',')
      .map((name, at) => (at === 0 ? `--${name}` : `-${name}`));
  return {
    style: 'pflag',
    find: (written) => flags.find((flag) => namesOf(flag).includes(written)),
    valueKind: (flag) => (flag.endsWith('=') ? 'required' : 'none'),
  };
}

/** The environment variable that stands for a flag of etcdctl. */
export function variableOf(flag: string): string {
  return `ETCDCTL_${flag.toUpperCase().replaceAll('-', '_')}`;
}

/** The command with its other words, or a help text. A command may be shortened, such as `compact` for `compaction`. */
export function findCommand<Command extends CommandSyntax>(
  program: { readonly name: string; readonly flags: readonly string[]; readonly commands: readonly Command[] },
  words: readonly Bytes[],
): { readonly command: Command; readonly words: readonly Bytes[] } | { readonly help: string } {
  const rest = words.filter((word, at) => word !== 'help' || at > 0);
  const wantsHelp = rest.length < words.length || rest.some((word, at) => /^(-h|--help)$/.test(word) && !rest.slice(0, at).includes('--'));
  const valueFlags = [program, ...program.commands].flatMap(({ flags = [] }) => flags).filter((flag) => flag.endsWith('='));
  const takesValue = (word = ''): boolean =>
    word.startsWith('-') && valueFlags.some((flag) => flag.slice(0, -1).split(',').includes(word.replace(/^--?/, '')));
  let commands = program.commands;
  const path = [program.name];
  while (commands.length > 1 || commands[0]?.name !== path.slice(1).join(' ')) {
    const at = rest.findIndex((word, index) => !word.startsWith('-') && !takesValue(rest[index - 1]));
    if (at < 0) return { help: helpOf(path.join(' '), commands, program.flags) };
    const [word = ''] = rest.splice(at, 1);
    const wordOf = ({ name }: Command): string => name.split(' ')[path.length - 1] ?? '';
    const [name, other] = new Set(commands.map(wordOf).filter((each) => each.startsWith(word)));
    if (name === undefined || other !== undefined)
      throw new Failure(
        `unknown command ${goQuote(word)} for "${path.join(' ')}"\nRun '${path.join(' ')} --help' for the commands that kubelab simulates.`,
      );
    commands = commands.filter((command) => wordOf(command) === name);
    path.push(name);
  }
  const [command] = commands;
  if (!wantsHelp) return { command, words: rest };
  const usage = `NAME:\n\t${command.name} - ${command.summary}\n\nUSAGE:\n\t${[...path, command.operands ?? '[flags]'].join(' ')}\n`;
  return { help: usage + flagLines('OPTIONS', command.flags) + flagLines('GLOBAL OPTIONS', program.flags) };
}

function helpOf(path: string, commands: readonly CommandSyntax[], flags: readonly string[]): string {
  const lines = commands.map(({ name, summary }) => `\t${name.padEnd(20)}${summary}\n`).sort();
  return `USAGE:\n\t${path} <command> [flags]\n\nCOMMANDS:\n${lines.join('')}${flagLines('OPTIONS', flags)}`;
}

function flagLines(title: string, flags: readonly string[] = []): string {
  const lines = flags.map(
    (flag) =>
      `\t${flag.replace(/^([^,=]+)(?:,(.))?/, (_, name: string, letter?: string) => `${letter === undefined ? '   ' : `-${letter},`} --${name}`)}\n`,
  );
  return lines.length === 0 ? '' : `\n${title}:\n${lines.join('')}`;
}
