// Calculates arithmetic expressions with integers of 64 bits.
import type { Bytes } from '../../program.ts';
import { ShellError } from '../errors.ts';

/** The variables of an expression. `index` is the text between brackets, for arrays. */
export interface Variables {
  get(name: Bytes, index: Bytes | undefined): Bytes;
  set(name: Bytes, index: Bytes | undefined, value: Bytes): void;
}

const MAX_NESTING = 64;

export function calculate(text: Bytes, variables: Variables, nesting = 0): bigint {
  const short = /^\s*(\d{1,15})\s*$/.exec(text);
  if (short?.[1] !== undefined && (short[1][0] !== '0' || short[1] === '0')) return BigInt(short[1]);
  return new Calculation(text, variables, nesting).result();
}

const TOKEN =
  /\s*(?:(\d+#[\w@]+|0[xX][0-9a-fA-F]+|\d\w*)|([A-Za-z_]\w*)|(\*\*|\+\+|--|<<=|>>=|&&|\|\||[-+*/%&|^<>=!]=|<<|>>|[-+*/%&|^<>=!~?:,()[\]]))/y;

const PRECEDENCE: Readonly<Record<string, number>> = {
  '||': 1,
  '&&': 2,
  '|': 3,
  '^': 4,
  '&': 5,
  '==': 6,
  '!=': 6,
  '<': 7,
  '>': 7,
  '<=': 7,
  '>=': 7,
  '<<': 8,
  '>>': 8,
  '+': 9,
  '-': 9,
  '*': 10,
  '/': 10,
  '%': 10,
  '**': 11,
};

interface Operand {
  readonly value: bigint;
  /** Where an assignment goes. */
  readonly variable?: { readonly name: Bytes; readonly index: Bytes | undefined };
}

/** Reads and calculates in one pass. Parts that are not evaluated, as after `0 &&`, are read with `isActive` false. */
class Calculation {
  readonly #text: Bytes;
  readonly #variables: Variables;
  readonly #nesting: number;
  #at = 0;
  #token = '';
  #kind: 'number' | 'name' | 'operator' | 'end' = 'end';
  #isActive = true;

  constructor(text: Bytes, variables: Variables, nesting: number) {
    if (nesting > MAX_NESTING) throw new ShellError('expression recursion loop detected');
    this.#text = text;
    this.#variables = variables;
    this.#nesting = nesting;
    this.#next();
  }

  result(): bigint {
    if (this.#isAtEnd()) return 0n;
    const value = this.#sequence();
    if (!this.#isAtEnd()) throw syntaxError();
    return value;
  }

  #isAtEnd(): boolean {
    return this.#kind === 'end';
  }

  #next(): void {
    TOKEN.lastIndex = this.#at;
    const match = TOKEN.exec(this.#text);
    if (match === null) {
      if (/\S/.test(this.#text.slice(this.#at))) throw syntaxError();
      this.#kind = 'end';
      this.#token = '';
      return;
    }
    const [, number, name, operator = ''] = match;
    this.#at = TOKEN.lastIndex;
    this.#token = number ?? name ?? operator;
    this.#kind = number !== undefined ? 'number' : name !== undefined ? 'name' : 'operator';
  }

  #skip(operator: string): boolean {
    if (this.#kind !== 'operator' || this.#token !== operator) return false;
    this.#next();
    return true;
  }

  #expect(operator: string): void {
    if (!this.#skip(operator)) throw syntaxError();
  }

  #sequence(): bigint {
    let { value } = this.#assignment();
    while (this.#skip(',')) ({ value } = this.#assignment());
    return value;
  }

  #assignment(): Operand {
    const left = this.#condition();
    const operator = this.#token;
    if (this.#kind !== 'operator' || !/^(?:[-+*/%&|^]|<<|>>)?=$/.test(operator)) return left;
    if (left.variable === undefined) throw syntaxError();
    this.#next();
    const right = this.#assignment().value;
    const value = operator === '=' ? right : this.#apply(operator.slice(0, -1), left.value, right);
    this.#set(left, value);
    return { value };
  }

  #condition(): Operand {
    const test = this.#binary(0);
    if (!this.#skip('?')) return test;
    const isActive = this.#isActive;
    this.#isActive = isActive && test.value !== 0n;
    const { value: then } = this.#assignment();
    this.#expect(':');
    this.#isActive = isActive && test.value === 0n;
    const { value: otherwise } = this.#assignment();
    this.#isActive = isActive;
    return { value: test.value !== 0n ? then : otherwise };
  }

  #binary(least: number): Operand {
    let left = this.#unary();
    for (;;) {
      // `5--3` is `5 - -3`, because a number cannot be changed.
      if (this.#kind === 'operator' && (this.#token === '++' || this.#token === '--')) {
        this.#token = this.#token.slice(1);
        this.#at--;
      }
      const operator = this.#token;
      const precedence = this.#kind === 'operator' ? PRECEDENCE[operator] : undefined;
      if (precedence === undefined || precedence <= least) return left;
      this.#next();
      const isActive = this.#isActive;
      if (operator === '&&') this.#isActive = isActive && left.value !== 0n;
      if (operator === '||') this.#isActive = isActive && left.value === 0n;
      // `**` groups from the right.
      const right = this.#binary(operator === '**' ? precedence - 1 : precedence);
      this.#isActive = isActive;
      left = { value: this.#apply(operator, left.value, right.value) };
    }
  }

  #unary(): Operand {
    const operator = this.#token;
    if (this.#kind !== 'operator') return this.#postfix();
    if (operator === '++' || operator === '--') {
      this.#next();
      const operand = this.#unary();
      const sign = operator === '++' ? 1n : -1n;
      // `--5` is `-(-5)`.
      if (operand.variable === undefined) return { value: operand.value };
      const value = wrap(operand.value + sign);
      this.#set(operand, value);
      return { value };
    }
    if (!'-+!~'.includes(operator)) return this.#postfix();
    this.#next();
    const { value } = this.#unary();
    if (operator === '-') return { value: wrap(-value) };
    if (operator === '!') return { value: value === 0n ? 1n : 0n };
    return { value: operator === '~' ? ~value : value };
  }

  #postfix(): Operand {
    const operand = this.#primary();
    if (this.#kind !== 'operator' || (this.#token !== '++' && this.#token !== '--') || operand.variable === undefined)
      return operand;
    this.#set(operand, wrap(operand.value + (this.#token === '++' ? 1n : -1n)));
    this.#next();
    return { value: operand.value };
  }

  #primary(): Operand {
    const token = this.#token;
    const kind = this.#kind;
    if (kind === 'end') throw syntaxError();
    this.#next();
    if (kind === 'number') return { value: parseNumber(token) };
    if (kind === 'operator') {
      if (token !== '(') throw syntaxError();
      const value = this.#sequence();
      this.#expect(')');
      return { value };
    }
    const variable = { name: token, index: this.#index() };
    // `i = 0` does not read `i`, which may be unset under `set -u`.
    const isRead = this.#isActive && !(this.#kind === 'operator' && this.#token === '=');
    const text = isRead ? this.#variables.get(variable.name, variable.index) : '';
    return { value: text === '' ? 0n : calculate(text, this.#variables, this.#nesting + 1), variable };
  }

  /** The text between brackets after a name. The current token is the opening bracket. */
  #index(): Bytes | undefined {
    if (this.#kind !== 'operator' || this.#token !== '[') return undefined;
    const start = this.#at;
    let depth = 1;
    while (depth > 0) {
      const character = this.#text[this.#at++];
      if (character === undefined) throw syntaxError();
      if (character === '[') depth++;
      if (character === ']') depth--;
    }
    const index = this.#text.slice(start, this.#at - 1);
    this.#next();
    return index;
  }

  #set({ variable }: Operand, value: bigint): void {
    if (variable !== undefined && this.#isActive) this.#variables.set(variable.name, variable.index, value.toString());
  }

  #apply(operator: string, left: bigint, right: bigint): bigint {
    if (right === 0n && (operator === '/' || operator === '%')) {
      if (this.#isActive) throw new ShellError('divide by zero');
      return 0n;
    }
    return wrap(apply(operator, left, right));
  }
}

function apply(operator: string, left: bigint, right: bigint): bigint {
  const truth = (value: boolean): bigint => (value ? 1n : 0n);
  switch (operator) {
    case '||':
      return truth(left !== 0n || right !== 0n);
    case '&&':
      return truth(left !== 0n && right !== 0n);
    case '|':
      return left | right;
    case '^':
      return left ^ right;
    case '&':
      return left & right;
    case '==':
      return truth(left === right);
    case '!=':
      return truth(left !== right);
    case '<':
      return truth(left < right);
    case '>':
      return truth(left > right);
    case '<=':
      return truth(left <= right);
    case '>=':
      return truth(left >= right);
    case '<<':
      return left << (right & 63n);
    case '>>':
      return left >> (right & 63n);
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return left / right;
    case '%':
      return left % right;
    default:
      return power(left, right);
  }
}

/** Wraps at each step, so that the numbers stay small. */
function power(base: bigint, exponent: bigint): bigint {
  if (exponent < 0n) throw new ShellError('exponent less than 0');
  let result = 1n;
  let square = base;
  for (let rest = exponent; rest > 0n; rest >>= 1n) {
    if ((rest & 1n) === 1n) result = wrap(result * square);
    square = wrap(square * square);
  }
  return result;
}

function wrap(value: bigint): bigint {
  return BigInt.asIntN(64, value);
}

/** Decimal, `0x…`, octal after `0`, or `base#digits`. */
function parseNumber(text: string): bigint {
  const [, base, digits] = /^(\d+)#(.+)$/.exec(text) ?? [];
  if (base !== undefined && digits !== undefined) return parseDigits(digits, Number(base));
  if (/^0[xX]/.test(text)) return wrap(BigInt(text));
  if (/^0\d/.test(text)) return parseDigits(text.slice(1), 8);
  if (!/^\d+$/.test(text)) throw syntaxError();
  return wrap(BigInt(text));
}

const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';

function parseDigits(digits: string, base: number): bigint {
  if (base < 2 || base > 64) throw syntaxError();
  let value = 0n;
  for (const digit of base <= 36 ? digits.toLowerCase() : digits) {
    const number = DIGITS.indexOf(digit);
    if (number < 0 || number >= base) throw syntaxError();
    value = value * BigInt(base) + BigInt(number);
  }
  return wrap(value);
}

function syntaxError(): ShellError {
  return new ShellError('arithmetic syntax error');
}
