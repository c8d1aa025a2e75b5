// `printf`: formats its arguments. The format is used again until all of them are printed.
import type { Bytes } from '../../program.ts';
import { formatTime } from '../../tools/shared/time-text.ts';
import { checkLength } from '../errors.ts';
import { quote } from '../expand/edit.ts';
import { decodeUntilStop } from './echo.ts';
import { type Conversion, formatFloat, formatInteger, formatText, MAX_WIDTH } from './format.ts';

export interface Printed {
  readonly output: Bytes;
  readonly errors: readonly Bytes[];
  readonly status: number;
  /** What the format asks for beyond our limits. The output is then cut short. */
  readonly limit: string | undefined;
}

/** What bash needs for `%q` and `%(format)T`, which other shells do not have. */
export interface BashTimes {
  /** In seconds since 1970. */
  readonly now: number;
  readonly startedAt: number;
}

export function printf(format: Bytes, args: readonly Bytes[], bash?: BashTimes): Printed {
  return new Printer(args, bash).print(format);
}

const DATE = /%(-?)(\d*)\(([^)]*)\)T/y;
const CONVERSION = /%([-+ #0]*)(\*|\d*)(?:\.(\*|-?\d*))?[lhjztL]*([^]?)/y;

class Printer {
  readonly #args: readonly Bytes[];
  readonly #bash: BashTimes | undefined;
  readonly #errors: Bytes[] = [];
  #next = 0;
  #output = '';
  #isStopped = false;
  #limit: string | undefined;

  constructor(args: readonly Bytes[], bash: BashTimes | undefined) {
    this.#args = args;
    this.#bash = bash;
  }

  print(format: Bytes): Printed {
    let before: number;
    do {
      before = this.#next;
      if (!this.#printOnce(format)) break;
    } while (!this.#isStopped && this.#next > before && this.#next < this.#args.length);
    return { output: this.#output, errors: this.#errors, status: this.#errors.length > 0 ? 1 : 0, limit: this.#limit };
  }

  /** Returns false if the format is invalid. */
  #printOnce(format: Bytes): boolean {
    let at = 0;
    while (at < format.length && !this.#isStopped) {
      const next = format.indexOf('%', at);
      const end = next < 0 ? format.length : next;
      if (end > at) this.#printPlain(format.slice(at, end));
      if (next < 0 || this.#isStopped) return true;
      if (format[next + 1] === '%') {
        this.#output += '%';
        at = next + 2;
        continue;
      }
      DATE.lastIndex = next;
      const date = this.#bash === undefined ? null : DATE.exec(format);
      if (date !== null && this.#bash !== undefined) {
        this.#printDate(date, this.#bash);
        at = DATE.lastIndex;
        continue;
      }
      CONVERSION.lastIndex = next;
      const match = CONVERSION.exec(format);
      const conversion = match === null ? undefined : this.#readConversion(match);
      if (conversion === undefined || !this.#convert(conversion)) {
        // busybox removes the letters for the size first.
        const rest = format.slice(next).replace(/^(%[-+ #0]*[\d*]*(?:\.[\d*]*)?)[lhjztLq]+/, '$1');
        this.#errors.push(`${rest}: invalid format`);
        return false;
      }
      at = CONVERSION.lastIndex;
    }
    return true;
  }

  /** Without an argument and with -1 it prints the current time, with -2 that of the shell's start. */
  #printDate([, flags = '', width = '', format = '']: RegExpExecArray, { now, startedAt }: BashTimes): void {
    const given = this.#args[this.#next] === undefined ? -1n : this.#integer('d');
    const seconds = given === -1n ? now : given === -2n ? startedAt : Number(given);
    const text = formatTime(format === '' ? '%H:%M:%S' : format, seconds);
    this.#output += formatText({ flags, width: Number(width), precision: undefined, letter: 's' }, text);
  }

  #printPlain(text: Bytes): void {
    const decoded = text.includes('\\')
      ? decodeUntilStop(text.replaceAll('\\"', '"'), false)
      : { text, isStopped: false };
    this.#output += decoded.text;
    this.#isStopped ||= decoded.isStopped;
  }

  #readConversion([, flags = '', width = '', precision, letter = '']: RegExpExecArray): Conversion {
    const given = width === '*' ? Number(this.#take()) : Number(width);
    const digits = precision === '*' ? Number(this.#take()) : precision === undefined ? undefined : Number(precision);
    return {
      flags: given < 0 ? `${flags}-` : flags,
      width: Math.abs(given) || 0,
      precision: digits === undefined || digits < 0 ? undefined : digits || 0,
      letter,
    };
  }

  #take(): Bytes | undefined {
    return this.#args[this.#next] === undefined ? undefined : this.#args[this.#next++];
  }

  #convert(conversion: Conversion): boolean {
    checkLength(this.#output.length);
    const { letter, width, precision = 0 } = conversion;
    const padding = 'sqcb'.includes(letter) ? width : Math.max(width, precision);
    if (padding > MAX_WIDTH) this.#limit = `a field of more than ${MAX_WIDTH} characters`;
    if (letter === '' || (letter === 'q' && this.#bash === undefined)) return false;
    if ('diouxX'.includes(letter)) this.#output += formatInteger(conversion, this.#integer(letter));
    else if ('eEfFgG'.includes(letter)) this.#output += formatFloat(conversion, this.#float());
    else if (letter === 's') this.#output += formatText(conversion, this.#take() ?? '');
    else if (letter === 'q') this.#output += formatText(conversion, quoteIfNeeded(this.#take() ?? ''));
    else if (letter === 'c')
      this.#output += formatText({ ...conversion, precision: undefined }, (this.#take() ?? '').slice(0, 1));
    else if (letter === 'b') {
      const decoded = decodeUntilStop(this.#take() ?? '');
      this.#output += formatText(conversion, decoded.text);
      this.#isStopped ||= decoded.isStopped;
    } else return false;
    return true;
  }

  #integer(letter: string): bigint {
    const text = this.#take() ?? '';
    if (/^['"]/.test(text)) return BigInt(text.charCodeAt(1) || 0);
    const [, sign = '', digits = ''] = /^\s*([+-]?)(0[xX][0-9a-fA-F]+|\d+)$/.exec(text) ?? [];
    const isOctal = /^0\d/.test(digits);
    if (digits === '' || (isOctal && /[89]/.test(digits))) return this.#invalid(text);
    const value = BigInt(isOctal ? `0o${digits}` : digits) * (sign === '-' ? -1n : 1n);
    const isInRange = 'di'.includes(letter) ? BigInt.asIntN(64, value) === value : value < 1n << 64n;
    return isInRange ? value : this.#invalid(text);
  }

  #invalid(text: Bytes): bigint {
    this.#errors.push(`invalid number '${text}'`);
    return 0n;
  }

  #float(): number {
    const text = this.#take() ?? '';
    if (/^['"]/.test(text)) return text.charCodeAt(1) || 0;
    if (/^\s*[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/.test(text) || /^0[xX][0-9a-fA-F]+$/.test(text))
      return Number(text);
    if (/^[+-]?inf(?:inity)?$/i.test(text))
      return text.startsWith('-') ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
    if (/^[+-]?nan$/i.test(text)) return Number.NaN;
    return Number(this.#invalid(text));
  }
}

/** bash's `%q`: quotes only what needs it. */
function quoteIfNeeded(text: Bytes): Bytes {
  if (text === '') return "''";
  return /[\0-\x1f\x7f-\xff]/.test(text) ? quote(text, 'bash') : text.replace(/[^\w@%+=:,./-]/g, '\\$&');
}
