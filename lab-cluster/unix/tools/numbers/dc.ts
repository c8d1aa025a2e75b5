// dc: a calculator with a stack.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import {
  add,
  compare,
  type Decimal,
  divide,
  multiply,
  negate,
  parseDecimal,
  power,
  remainder,
  squareRoot,
  subtract,
  toInteger,
  whole,
} from './bc/decimal.ts';
import { checkModularPower, checkOperation, checkRoot, checkScale, printChecked } from './bc/size-checks.ts';

const run = textTool({
  options: { letters: 'e:f:x', long: { expression: 'e', file: 'f' } },
  usage: '[-x] [-eSCRIPT]... [-fFILE]... [FILE]...',
  *run(io, options) {
    const dc = new DcRun(io);
    const paths = [...options.operands];
    for (const { letter, value } of options.given) {
      if (letter === 'e') yield* dc.run(value, 0);
      if (letter === 'f') paths.push(value);
    }
    for (const path of paths.length > 0 || options.has('e') ? paths : ['-']) {
      const lines = io.lines(io.openOrFail(path, (name, error) => `can't open '${name}': ${error}`));
      let source = '';
      for (let line = yield* lines.next(); line !== undefined && !dc.hasEnded; line = yield* lines.next()) {
        source += `${line}\n`;
        if (source.split('[').length > source.split(']').length) continue;
        yield* dc.run(source, 0);
        source = '';
      }
    }
    return 0;
  },
});

export const dc = defineTool({ names: ['dc'], run });

const MAX_DEPTH = 1000;
const commands = /\s+|#[^\n]*|_?[\dA-F]*\.[\dA-F]+|_?[\dA-F]+\.?|![<>=][^]|[<>=sSlL:;][^]|[^]/y;

/** The operators on two numbers. Undefined: a division by zero. */
const operators: Readonly<Record<string, (a: Decimal, b: Decimal, scale: number) => Decimal | undefined>> = {
  '+': add,
  '-': subtract,
  '*': multiply,
  '/': divide,
  '%': remainder,
  '^': (a, b, scale) => power(a, toInteger(b), scale),
};

class DcRun {
  hasEnded = false;
  readonly #io: ToolIo;
  readonly #stack: (Decimal | Bytes)[] = [];
  readonly #registers = new Map<string, (Decimal | Bytes)[]>();
  #scale = 0;
  #inputBase = 10;
  #outputBase = 10;

  constructor(io: ToolIo) {
    this.#io = io;
  }

  *run(source: Bytes, depth: number): Task<void> {
    if (depth > MAX_DEPTH) throw new ToolFailure('macros call each other too often');
    for (let at = 0; at < source.length && !this.hasEnded;) {
      if (source[at] === '[') {
        const end = endOfText(source, at);
        this.#stack.push(source.slice(at + 1, end));
        at = end + 1;
        continue;
      }
      commands.lastIndex = at;
      const word = commands.exec(source)?.[0] ?? source.charAt(at);
      at += word.length;
      const macro = this.#execute(word);
      if (macro !== undefined) yield* this.run(macro, depth + 1);
      yield* this.#io.process.work(0.1);
      if (this.#io.isFull) yield* this.#io.flush();
    }
  }

  /** Returns a macro that must run next. */
  #execute(word: string): Bytes | undefined {
    if (/^\s|^#/.test(word)) return undefined;
    if (/^_?[\dA-F.]/.test(word)) {
      const number = parseDecimal(word.replace('_', ''), this.#inputBase);
      this.#stack.push(word.startsWith('_') ? negate(number) : number);
      return undefined;
    }
    const operate = operators[word];
    if (operate !== undefined) {
      const [b, a] = [this.#popNumber(), this.#popNumber()];
      checkOperation(word, a, b);
      const result = operate(a, b, this.#scale);
      if (result === undefined) throw new ToolFailure('divide by zero');
      this.#stack.push(result);
      return undefined;
    }
    if (/^!?[<>=]/.test(word)) return this.#compareTop(word);
    if (/^[sSlL]/.test(word)) this.#useRegister(word.charAt(0), word.slice(1));
    else if (word === 'x') {
      const top = this.#pop();
      if (typeof top === 'string') return top;
      this.#stack.push(top);
    } else this.#executeSimple(word);
    return undefined;
  }

  #executeSimple(word: string): void {
    const stack = this.#stack;
    const io = this.#io;
    switch (word) {
      case 'p':
        io.print(`${this.#text(stack.at(-1) ?? this.#pop())}\n`);
        break;
      case 'n':
        io.print(`${this.#text(this.#pop())}\n`);
        break;
      case 'P':
        io.print(this.#text(this.#pop()));
        break;
      case 'f':
        for (const value of stack.toReversed()) io.print(`${this.#text(value)}\n`);
        break;
      case 'd':
        stack.push(stack.at(-1) ?? this.#pop());
        break;
      case 'r':
        stack.push(this.#pop(), this.#pop());
        break;
      case 'c':
        stack.length = 0;
        break;
      case 'z':
        stack.push(whole(stack.length));
        break;
      case 'k':
        this.#scale = toInteger(this.#popNumber());
        checkScale(this.#scale);
        break;
      case 'i':
        this.#inputBase = toInteger(this.#popNumber());
        break;
      case 'o':
        this.#outputBase = toInteger(this.#popNumber());
        break;
      case 'K':
        stack.push(whole(this.#scale));
        break;
      case 'q':
        this.hasEnded = true;
        break;
      default:
        this.#calculate(word);
    }
  }

  #calculate(word: string): void {
    if (word === 'v') {
      const value = this.#popNumber();
      checkRoot(value);
      const root = squareRoot(value, this.#scale);
      if (root === undefined) throw new ToolFailure('negative number');
      this.#stack.push(root);
    } else if (word === '~') {
      const [b, a] = [this.#popNumber(), this.#popNumber()];
      const [quotient, rest] = [divide(a, b, this.#scale), remainder(a, b, this.#scale)];
      if (quotient === undefined || rest === undefined) throw new ToolFailure('divide by zero');
      this.#stack.push(quotient, rest);
    } else if (word === '|') {
      const [modulus, exponent, base] = [this.#popNumber(), this.#popNumber(), this.#popNumber()];
      if (modulus.units === 0n) throw new ToolFailure('divide by zero');
      checkModularPower(exponent, modulus);
      this.#stack.push(whole(modularPower(base.units, exponent.units, modulus.units)));
    } else throw new ToolFailure(`bad token at '${word}'`);
  }

  /** `=a` runs the register a if the two numbers are equal. */
  #compareTop(word: string): Bytes | undefined {
    const order = compare(this.#popNumber(), this.#popNumber());
    const operator = word.replace('!', '').charAt(0);
    const holds = operator === '=' ? order === 0 : operator === '<' ? order < 0 : order > 0;
    if (holds === word.startsWith('!')) return undefined;
    const macro = this.#registers.get(word.slice(-1))?.at(-1);
    if (typeof macro !== 'string') throw new ToolFailure('variable is wrong type');
    return macro;
  }

  #useRegister(action: string, name: string): void {
    const values = this.#registers.get(name) ?? [];
    this.#registers.set(name, values);
    if (action === 's') values.pop();
    if (action === 's' || action === 'S') values.push(this.#pop());
    else this.#stack.push((action === 'L' ? values.pop() : values.at(-1)) ?? whole(0));
  }

  #pop(): Decimal | Bytes {
    const top = this.#stack.pop();
    if (top === undefined) throw new ToolFailure('stack has too few elements');
    return top;
  }

  #popNumber(): Decimal {
    const top = this.#pop();
    if (typeof top === 'string') throw new ToolFailure('variable is wrong type');
    return top;
  }

  #text(value: Decimal | Bytes): Bytes {
    return typeof value === 'string' ? value : printChecked(value, this.#outputBase);
  }
}

function endOfText(source: Bytes, start: number): number {
  let depth = 0;
  for (let at = start; at < source.length; at++) {
    if (source[at] === '[') depth += 1;
    if (source[at] === ']' && --depth === 0) return at;
  }
  return source.length;
}

function modularPower(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let [result, square, rest] = [1n, base % modulus, exponent];
  for (; rest > 0n; rest >>= 1n) {
    if (rest & 1n) result = (result * square) % modulus;
    square = (square * square) % modulus;
  }
  return result % modulus;
}
