// What the commands of openssl share: their options, their files, and how they fail.
import type { Task } from '../../base/sim/sim.ts';
import { fromByteArray } from '../../base/text/byte-text.ts';
import { type Bytes as Der, latin } from '../../base/x509/der.ts';
import { pemBlocks, pemOf } from '../../base/x509/pem.ts';
import { errorText } from '../files/error-text.ts';
import type { Bytes, Process } from '../program.ts';
import { readAll } from '../read-all.ts';
import { ToolFailure } from '../text/tool-failure.ts';
import { placeholderNote } from '../tools/shared/placeholder-note.ts';
import { limitError } from '../unsimulated.ts';

export interface Command {
  /** Separated by spaces. `in=` takes a value. */
  readonly options: string;
  readonly takesOperands?: true;
  /** Returns the exit code, or nothing for 0. */
  run(call: Call): Task<number | undefined | void>;
}

/** Larger files are no certificates or keys, and reading them byte by byte would take long. */
const MAX_OBJECT_BYTES = 1 << 20;

/** Simplified: the lines of OpenSSL's error stack, which follow many messages, are left out. */
export function fail(message: Bytes, exitCode = 1): never {
  throw new ToolFailure(message, exitCode);
}

export function notSimulated(what: Bytes): never {
  throw limitError(what, (message) => new ToolFailure(`openssl: ${message}`, 1));
}

export class Call {
  readonly process: Process;
  readonly name: string;
  /** In the order of the command line. */
  readonly given: { readonly name: string; readonly value: Bytes }[] = [];
  readonly operands: Bytes[] = [];

  constructor(process: Process, name: string, command: Command) {
    this.process = process;
    this.name = name;
    const known = command.options.split(' ');
    const words = process.argv.slice(2);
    while (words[0]?.startsWith('-') === true && words[0] !== '-') {
      const [, option = '', attached] = /^--?([^=]*)(?:=([^]*))?$/.exec(words.shift() ?? '') ?? [];
      if (option === '') break;
      const takesValue = known.includes(`${option}=`);
      if (!takesValue && !known.includes(option))
        notSimulated(`the option -${option} of ${name}. It knows: ${optionList(command)}`);
      this.given.push({
        name: option,
        value: takesValue ? (attached ?? words.shift() ?? this.misuse(`Option -${option} needs a value`)) : '',
      });
    }
    if (words.length > 0 && command.takesOperands !== true) this.misuse();
    this.operands.push(...words);
  }

  get dateMs(): number {
    const { calendar, nowUs } = this.process.system.clock;
    return Math.floor(calendar.dateUs(nowUs) / 1_000_000) * 1000;
  }

  misuse(message?: Bytes): never {
    return fail(`${message === undefined ? '' : `${this.name}: ${message}\n`}${this.name}: Use -help for summary.`);
  }

  has(...options: readonly string[]): boolean {
    return this.given.some(({ name }) => options.includes(name));
  }

  value(option: string): Bytes | undefined {
    return this.values(option).at(-1);
  }

  values(option: string): readonly Bytes[] {
    return this.given.filter(({ name }) => name === option).map(({ value }) => value);
  }

  number(text: Bytes | undefined): number | undefined {
    if (text === undefined || /^-?\d{1,15}$/.test(text)) return text === undefined ? undefined : Number(text);
    return this.misuse(`Can't parse "${text}" as a number`);
  }

  random(length: number): Der {
    return Array.from({ length }, () => this.process.system.rng.below(256));
  }

  /** Without a path, standard input. Undefined if the file cannot be read. */
  *read(path: Bytes | undefined): Task<Bytes | undefined> {
    if (path === undefined || path === '-') {
      const input = this.process.descriptors.get(0);
      return input === undefined ? '' : yield* readAll(this.process, input);
    }
    const file = this.process.files.open(path, { read: true });
    return file.ok ? yield* readAll(this.process, file.value) : undefined;
  }

  /**
   * Reads a file with PEM or DER, and lets `parse` find the object in it. `what` and `after` are for the error
   * messages.
   */
  *load<T>(
    path: Bytes | undefined,
    what: string,
    parse: (blocks: readonly Block[]) => T | undefined,
    after = '',
  ): Task<T> {
    const text =
      (yield* this.read(path)) ?? fail(`Could not open file or uri for loading ${what} from ${path}${after}`);
    const blocks = path === this.value('in') ? this.inputBlocks(text) : blocksOf(text);
    return parse(blocks) ?? fail(`Could not read ${what} from ${path ?? '<stdin>'}${after}${placeholderNote(text)}`);
  }

  /**
   * The blocks of the input that have the format of `-inform`. Without `usual` and that option, both formats are read.
   */
  inputBlocks(text: Bytes, usual?: 'PEM'): readonly Block[] {
    const format = this.#format('inform') ?? usual;
    return blocksOf(text).filter(({ type }) => format === undefined || (type === '') === (format === 'DER'));
  }

  /** To the file of `-out`, or to standard output. */
  *write(content: Bytes, { path = this.value('out'), mode = 0o666 } = {}): Task<void> {
    if (path === undefined || path === '-') return void (yield* this.process.print(content));
    const file = this.process.files.open(path, { write: true, create: true, truncate: true, mode });
    const written = file.ok ? yield* file.value.write(content) : file;
    if (!written.ok) fail(`Can't open "${path}" for writing, ${errorText(written.error)}`);
  }

  /** In the format of `-outform`. */
  encode(type: string, der: Der): Bytes {
    return this.#format('outform') === 'DER' ? fromByteArray(der) : pemOf(type, der);
  }

  #format(option: string): 'PEM' | 'DER' | undefined {
    const given = this.value(option);
    const format = given?.toUpperCase();
    if (format === undefined || format === 'PEM' || format === 'DER') return format;
    return this.misuse(`Bad format "${given}"\n${this.name}: Invalid format "${given}" for option -${option}`);
  }
}

/** A file with DER has one block, whose type is empty. */
export interface Block {
  readonly type: string;
  readonly bytes: Der;
  readonly hasHeaders?: boolean;
}

export function blocksOf(text: Bytes): readonly Block[] {
  if (text.length > MAX_OBJECT_BYTES) return [];
  return text.startsWith('\x30') && !text.includes('-----BEGIN') ? [{ type: '', bytes: latin(text) }] : pemBlocks(text);
}

export function optionList({ options }: Command): string {
  return options.replace(/(\S+?)=?(?= |$)/g, '-$1');
}
