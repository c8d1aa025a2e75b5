// The state of a running awk program: variables, the current record, and its input.
import type { Task } from '../../../../base/sim/sim.ts';
import { errorText } from '../../../files/error-text.ts';
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { ToolIo } from '../../../text/tool-io.ts';
import { AwkArray } from './awk-array.ts';
import { unescapeString } from './lexer.ts';
import { AwkRandom } from './random.ts';
import { AwkRecord } from './record.ts';
import { RecordReader } from './record-reader.ts';
import { AwkStreams } from './streams.ts';
import { compareValues, inputValue, toNumber, toText, unset, type Value } from './value.ts';

/** A variable. */
export interface Cell {
  value: Value | AwkArray;
  /**
   * For a parameter that was given a variable without a value: the variable, which becomes an array together with the
   * parameter.
   */
  readonly origin?: Cell | undefined;
}

export class Runtime {
  readonly io: ToolIo;
  readonly streams: AwkStreams;
  readonly record: AwkRecord;
  readonly random = new AwkRandom();
  /** The parameters of the function that runs. */
  frame: readonly Cell[] = [];
  depth = 0;
  returned: Value = unset;
  exitCode = 0;
  readonly #globals = new Map<Bytes, Cell>();
  readonly #recordNumber = this.global('NR', 0);
  readonly #fileRecordNumber = this.global('FNR', 0);
  readonly #recordSeparator = this.global('RS', '\n');
  readonly #numberFormat = this.global('CONVFMT', '%.6g');
  #input: RecordReader | undefined;
  #argument = 0;
  #hasOpened = false;

  constructor(io: ToolIo, operands: readonly Bytes[]) {
    this.io = io;
    this.streams = new AwkStreams(io);
    const [fieldSeparator, outputSeparator] = [this.global('FS', ' '), this.global('OFS', ' ')];
    this.record = new AwkRecord(() => ({
      field: this.#separatorOf(fieldSeparator),
      outputField: this.text(valueOf(outputSeparator)),
      toText: (value) => this.text(value),
    }));
    const { record } = this;
    this.#globals.set('NF', {
      get value(): number {
        return record.count;
      },
      set value(count: Value | AwkArray) {
        record.count = count instanceof AwkArray ? 0 : Math.trunc(toNumber(count));
      },
    });
    for (const [name, value] of Object.entries({
      ORS: '\n',
      OFMT: '%.6g',
      SUBSEP: '\x1c',
      RSTART: 0,
      RLENGTH: -1,
      FILENAME: '',
    })) {
      this.global(name, value);
    }
    const words = [io.name, ...operands];
    this.global('ARGC', words.length);
    this.global('ARGV', new AwkArray(words.map((word, index) => [`${index}`, inputValue(word)])));
    this.global('ENVIRON', new AwkArray([...io.process.environment].map(([name, value]) => [name, inputValue(value)])));
  }

  /** The variable of this name. `value` is for the first use. */
  global(name: Bytes, value: Value | AwkArray = unset): Cell {
    let cell = this.#globals.get(name);
    if (cell === undefined) this.#globals.set(name, (cell = { value }));
    return cell;
  }

  text(value: Value): Bytes {
    return typeof value === 'string' ? value : toText(value, toText(valueOf(this.#numberFormat), '%.6g'));
  }

  /** Numbers are printed in the format of OFMT. */
  printed(value: Value, format: Cell): Bytes {
    return typeof value === 'string' ? value : toText(value, toText(valueOf(format), '%.6g'));
  }

  compare(a: Value, b: Value): number | undefined {
    return compareValues(a, b, '%.6g');
  }

  /** Sets a variable from `-v` or an operand like `name=value`. */
  assign(assignment: Bytes): boolean {
    const [, name, text = ''] = /^([A-Za-z_]\w*)=([^]*)$/.exec(assignment) ?? [];
    if (name === undefined) return false;
    this.global(name).value = inputValue(unescapeString(text));
    return true;
  }

  /** Reads the next record of the input into `$0`. False: the end. */
  *nextRecord(): Task<boolean> {
    const text = yield* this.readInput();
    if (text !== undefined) this.record.whole = text;
    return text !== undefined;
  }

  /** The next record of the input. Counts it. */
  *readInput(): Task<Bytes | undefined> {
    for (;;) {
      if (this.#input === undefined && !(yield* this.#openNext())) return undefined;
      const text = yield* this.readFrom(this.#input);
      if (text !== undefined) {
        for (const number of [this.#recordNumber, this.#fileRecordNumber]) number.value = toNumber(valueOf(number)) + 1;
        return text;
      }
      this.#input = undefined;
    }
  }

  *readFrom(reader: RecordReader | undefined): Task<Bytes | undefined> {
    return reader === undefined ? undefined : yield* reader.next(this.text(valueOf(this.#recordSeparator)));
  }

  skipFile(): void {
    this.#input = undefined;
  }

  /** Opens the next file among the operands, and makes the assignments before it. Without files, standard input. */
  *#openNext(): Task<boolean> {
    const words = arrayOf(this.global('ARGV'));
    while (this.#argument + 1 < toNumber(valueOf(this.global('ARGC')))) {
      this.#argument += 1;
      const word = this.text(words.get(`${this.#argument}`) ?? '');
      if (word === '' || this.assign(word)) continue;
      this.#open(word);
      return true;
    }
    if (this.#hasOpened) return false;
    this.#open('-');
    return true;
  }

  #open(path: Bytes): void {
    const file = this.io.open(path);
    if (!file.ok) throw new ToolFailure(`${path}: ${errorText(file.error)}`);
    this.#hasOpened = true;
    this.#input = new RecordReader(this.io, file.value);
    this.#fileRecordNumber.value = 0;
    this.global('FILENAME').value = path === '-' ? '' : path;
  }

  /** `-Ft` means a tab. For paragraphs, a newline separates fields, too. */
  #separatorOf(cell: Cell): Bytes {
    const separator = this.text(valueOf(cell));
    if (valueOf(this.#recordSeparator) !== '' || separator === ' ') return separator;
    return separator.length === 1
      ? `[${separator === '^' || separator === '\\' ? '\\' : ''}${separator}\n]`
      : `${separator}|\n`;
  }
}

/** An array counts as an unset value. */
export function valueOf(cell: Cell): Value {
  return cell.value instanceof AwkArray ? unset : cell.value;
}

/** The array in a variable, which becomes one if it has no value yet. */
export function arrayOf(cell: Cell): AwkArray {
  if (cell.value instanceof AwkArray) return cell.value;
  cell.value = cell.origin === undefined ? new AwkArray() : arrayOf(cell.origin);
  return cell.value;
}
