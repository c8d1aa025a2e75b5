// The flags and operands of one command of etcdctl or etcdutl, and how such a command fails.
import { CommandError } from '../../../base/text/commands/command-error.ts';
import { type Flag, type Flags, type FlagValues, parseFlags } from '../../../base/text/commands/typed-flags.ts';
import type { Bytes } from '../messages.ts';

/** Models pkg/cobrautl. */
export const EXIT = {
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArguments: 128,
} as const;

/** Ends the program. Without a message, it prints nothing. */
export class Failure extends CommandError {}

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
    const { args, dashAt = args.length, given, flags: values } = parseFlags(typedFlags(flags), words);
    const shadowed = [...given].find((name) => defaults.has(name));
    if (shadowed !== undefined)
      throw new Failure(
        `conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag): ${variableOf(shadowed)}`,
      );
    this.operands = args.slice(0, dashAt);
    this.rest = args.slice(dashAt);
    this.#values = new Map([...defaults, ...[...given].map((name) => [name, String(values[name])] as const)]);
  }

  /** The operands before and after `--`. */
  get all(): readonly Bytes[] {
    return [...this.operands, ...this.rest];
  }

  text(name: string): Bytes | undefined {
    return this.#values.get(name);
  }

  has(name: string): boolean {
    return this.#valueAs(name, 'boolean') === true;
  }

  number(name: string, absent = 0): number {
    return Number(this.#valueAs(name, 'int') ?? absent);
  }

  durationMs(name: string, absentMs: number): number {
    return Math.max(0, Number(this.#valueAs(name, 'duration') ?? absentMs));
  }

  /** A value gets its type only here, because it may also come from the environment. */
  #valueAs(name: string, type: Flag['type']): FlagValues<Flags>[string] | undefined {
    const text = this.text(name);
    return text === undefined
      ? undefined
      : parseFlags<Flags>({ [name]: { type, help: '' } }, [`--${name}=${text}`]).flags[name];
  }
}

/** Reads the short form of `CommandSyntax.flags`. */
export function typedFlags(flags: readonly string[] = []): Flags {
  return Object.fromEntries(
    flags.map((flag): [string, Flag] => {
      const [name = '', short] = flag.replace('=', '').split(',');
      const type = name === 'endpoints' ? 'array' : flag.endsWith('=') ? 'string' : 'boolean';
      return [name, { type, help: '', ...(short && { short }) }];
    }),
  );
}

/** The environment variable that stands for a flag of etcdctl. */
export function variableOf(flag: string): string {
  return `ETCDCTL_${flag.toUpperCase().replaceAll('-', '_')}`;
}
