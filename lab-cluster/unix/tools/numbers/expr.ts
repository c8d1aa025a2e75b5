// expr: evaluates an expression given as arguments.
import type { Bytes } from '../../program.ts';
import { compileOrFail } from '../../text/line-pattern.ts';
import { helpHint } from '../../text/gnu-messages.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const ERROR = 2;
const MAX = 2n ** 63n;

export const expr = defineTool({
  names: ['expr'],
  *run(process) {
    const io = new ToolIo(process);
    try {
      const words = process.argv.slice(1);
      if (words.length === 0) throw new UsageFailure('too few arguments');
      const value = new Expression(words, io.isGnu).evaluate();
      yield* process.print(`${value}\n`);
      return isNull(value) ? 1 : 0;
    } catch (error) {
      if (!(error instanceof ToolFailure)) throw error;
      yield* io.complain(error.message);
      if (io.isGnu && error instanceof UsageFailure) yield* process.complain(helpHint('expr'));
      return ERROR;
    }
  },
});

/** The operators by precedence, the weakest first. */
const levels: readonly (readonly Bytes[])[] = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

class Expression {
  readonly #words: readonly Bytes[];
  readonly #isGnu: boolean;
  #at = 0;

  constructor(words: readonly Bytes[], isGnu: boolean) {
    this.#words = words;
    this.#isGnu = isGnu;
  }

  evaluate(): Bytes {
    const value = this.#level(0);
    if (this.#at < this.#words.length) throw new ToolFailure('syntax error');
    return value;
  }

  #level(depth: number): Bytes {
    const operators = levels[depth];
    if (operators === undefined) return this.#operand();
    let value = this.#level(depth + 1);
    for (;;) {
      const operator = this.#words[this.#at];
      if (operator === undefined || !operators.includes(operator)) return value;
      this.#at += 1;
      value = apply(operator, value, this.#level(depth + 1));
    }
  }

  #operand(): Bytes {
    const word = this.#next();
    switch (word) {
      case '(': {
        const value = this.#level(0);
        if (this.#next() !== ')') throw new ToolFailure('syntax error');
        return value;
      }
      case 'quote':
        return this.#next();
      case 'length':
        return `${this.#operand().length}`;
      case 'match':
        return match(this.#operand(), this.#operand());
      case 'index': {
        const [text, bytes] = [this.#operand(), this.#operand()];
        return `${text.split('').findIndex((byte) => bytes.includes(byte)) + 1}`;
      }
      case 'substr': {
        const [text, from, length] = [this.#operand(), this.#operand(), this.#operand()];
        if (!isInteger(from) || !isInteger(length) || Number(from) <= 0 || Number(length) <= 0) return '';
        return text.slice(Number(from) - 1, Number(from) - 1 + Number(length));
      }
      case ')':
        throw new ToolFailure('syntax error');
      default:
        return word;
    }
  }

  #next(): Bytes {
    const word = this.#words[this.#at];
    if (word === undefined)
      throw new ToolFailure(
        this.#isGnu ? `syntax error: missing argument after '${this.#words.at(-1)}'` : 'syntax error',
      );
    this.#at += 1;
    return word;
  }
}

function apply(operator: Bytes, left: Bytes, right: Bytes): Bytes {
  switch (operator) {
    case '|':
      return isNull(left) ? right : left;
    case '&':
      return isNull(left) || isNull(right) ? '0' : left;
    case ':':
      return match(left, right);
    case '+':
    case '-':
    case '*':
    case '/':
    case '%':
      return calculate(operator, left, right);
    default:
      return Number(holds(operator, left, right)).toString();
  }
}

function holds(operator: Bytes, left: Bytes, right: Bytes): boolean {
  const areNumbers = isInteger(left) && isInteger(right);
  const order = areNumbers ? compare(BigInt(left), BigInt(right)) : compare(left, right);
  switch (operator) {
    case '<':
      return order < 0;
    case '<=':
      return order <= 0;
    case '>':
      return order > 0;
    case '>=':
      return order >= 0;
    default:
      return (order === 0) === (operator !== '!=');
  }
}

function compare<T extends Bytes | bigint>(left: T, right: T): number {
  return left < right ? -1 : left > right ? 1 : 0;
}

function calculate(operator: '+' | '-' | '*' | '/' | '%', left: Bytes, right: Bytes): Bytes {
  if (!isInteger(left) || !isInteger(right)) throw new ToolFailure('non-numeric argument');
  const [a, b] = [BigInt(left), BigInt(right)];
  if ((operator === '/' || operator === '%') && b === 0n) throw new ToolFailure('division by zero');
  const results = { '+': () => a + b, '-': () => a - b, '*': () => a * b, '/': () => a / b, '%': () => a % b };
  const result = results[operator]();
  return `${result >= -MAX && result < MAX ? result : BigInt.asIntN(64, result)}`;
}

/** The group that matched, or else the length of the match. */
function match(text: Bytes, pattern: Bytes): Bytes {
  const regex = compileOrFail(pattern, false, false);
  const found = regex.find(text);
  const isAtStart = found?.start === 0;
  if (!isAtStart) return regex.groupCount > 0 ? '' : '0';
  return found.groups[1] ?? `${found.end}`;
}

function isInteger(text: Bytes): boolean {
  return /^\s*[-+]?\d+$/.test(text);
}

function isNull(value: Bytes): boolean {
  return value === '' || /^-?0+$/.test(value);
}
