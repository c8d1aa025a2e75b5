// Runs a bc program.
import type { Task } from '../../../../base/sim/sim.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { ToolIo } from '../../../text/tool-io.ts';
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
  zero,
} from './decimal.ts';
import { mathFunctions } from './math-library.ts';
import type { Definition, Expression, Statement, Variable } from './syntax.ts';
import { checkOperation, checkRoot, checkSeries, printChecked } from './size-checks.ts';

type Jump = 'break' | 'continue' | 'return' | 'quit' | undefined;
const LINE_LENGTH = 68;
const MAX_CALLS = 500;
const MAX_SCALE = 10_000;
const MAX_EXPONENT = 100_000;
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  q: '"',
  '\\': '\\',
};

export class BcRun {
  readonly #io: ToolIo;
  readonly #hasLibrary: boolean;
  readonly #variables: Map<string, Decimal>;
  readonly #functions = new Map<string, Definition>();
  #returned: Decimal = zero;
  #calls = 0;

  constructor(io: ToolIo, hasLibrary: boolean) {
    this.#io = io;
    this.#hasLibrary = hasLibrary;
    this.#variables = new Map([
      ['scale', whole(hasLibrary ? 20 : 0)],
      ['ibase', whole(10)],
      ['obase', whole(10)],
      ['last', zero],
    ]);
  }

  *run(statement: Statement): Task<Jump> {
    switch (statement.kind) {
      case 'expression': {
        const value = yield* this.#evaluate(statement.value);
        if (statement.value.kind !== 'assign') this.#show(value);
        return undefined;
      }
      case 'text':
        this.#io.print(statement.text);
        return undefined;
      case 'print':
        for (const item of statement.items) {
          this.#io.print(
            typeof item === 'string'
              ? item.replace(/\\(.)/g, (whole, letter: string) => escapes[letter] ?? whole)
              : this.#text(yield* this.#evaluate(item)),
          );
        }
        return undefined;
      case 'block':
        for (const inner of statement.statements) {
          const jump = yield* this.run(inner);
          if (jump !== undefined) return jump;
        }
        return undefined;
      case 'if': {
        const isTrue = (yield* this.#evaluate(statement.test)).units !== 0n;
        const chosen = isTrue ? statement.yes : statement.no;
        return chosen === undefined ? undefined : yield* this.run(chosen);
      }
      case 'loop':
        return yield* this.#loop(statement);
      case 'return':
        this.#returned = statement.value === undefined ? zero : yield* this.#evaluate(statement.value);
        return 'return';
      case 'define':
        this.#functions.set(statement.definition.name, statement.definition);
        return undefined;
      default:
        return statement.kind;
    }
  }

  *#loop({ before, test, after, body }: Extract<Statement, { kind: 'loop' }>): Task<Jump> {
    if (before !== undefined) yield* this.#evaluate(before);
    while (test === undefined || (yield* this.#evaluate(test)).units !== 0n) {
      const jump = yield* this.run(body);
      if (jump === 'break') break;
      if (jump !== undefined && jump !== 'continue') return jump;
      if (after !== undefined) yield* this.#evaluate(after);
      yield* this.#io.process.work(1);
      if (this.#io.isFull) yield* this.#io.flush();
    }
    return undefined;
  }

  *#evaluate(expression: Expression): Task<Decimal> {
    switch (expression.kind) {
      case 'number':
        return parseDecimal(expression.text, toInteger(this.#get('ibase')));
      case 'group':
        return yield* this.#evaluate(expression.inner);
      case 'variable':
        return this.#get(yield* this.#keyOf(expression));
      case 'assign': {
        const key = yield* this.#keyOf(expression.target);
        const value = yield* this.#evaluate(expression.value);
        return this.#set(
          key,
          expression.operator === '' ? value : this.#calculate(expression.operator, this.#get(key), value),
        );
      }
      case 'increment': {
        const key = yield* this.#keyOf(expression.target);
        const before = this.#get(key);
        const after = this.#set(key, add(before, expression.by));
        return expression.isPrefix ? after : before;
      }
      case 'unary': {
        const value = yield* this.#evaluate(expression.operand);
        return expression.operator === '-' ? negate(value) : whole(Number(value.units === 0n));
      }
      case 'binary':
        return this.#calculate(
          expression.operator,
          yield* this.#evaluate(expression.left),
          yield* this.#evaluate(expression.right),
        );
      case 'call':
        return yield* this.#call(expression);
    }
  }

  *#keyOf({ name, index }: Variable): Task<string> {
    return index === undefined ? name : `${name}[${toInteger(yield* this.#evaluate(index))}]`;
  }

  #get(key: string): Decimal {
    return this.#variables.get(key) ?? zero;
  }

  #set(key: string, value: Decimal): Decimal {
    const limits: Readonly<Record<string, readonly [number, number]>> = {
      scale: [0, MAX_SCALE],
      ibase: [2, 16],
      obase: [2, 999],
    };
    const [least, most] = limits[key] ?? [-Infinity, Infinity];
    if (limits[key] !== undefined && (toInteger(value) < least || toInteger(value) > most)) {
      throw new ToolFailure(`bad ${key}; must be [${least}, ${most}]`);
    }
    this.#variables.set(key, value);
    return value;
  }

  #calculate(operator: string, a: Decimal, b: Decimal): Decimal {
    const scale = toInteger(this.#get('scale'));
    const exact = (value: Decimal | undefined): Decimal => {
      if (value === undefined) throw new ToolFailure('divide by zero');
      return value;
    };
    switch (operator) {
      case '+':
        return add(a, b);
      case '-':
        return subtract(a, b);
      case '*':
        checkOperation(operator, a, b);
        return multiply(a, b, scale);
      case '/':
        return exact(divide(a, b, scale));
      case '%':
        return exact(remainder(a, b, scale));
      case '^':
        if (Math.abs(toInteger(b)) > MAX_EXPONENT) throw new ToolFailure('exponent too large');
        checkOperation(operator, a, b);
        return exact(power(a, toInteger(b), scale));
      case '&&':
        return whole(Number(a.units !== 0n && b.units !== 0n));
      case '||':
        return whole(Number(a.units !== 0n || b.units !== 0n));
      default:
        return whole(Number(holds(operator, compare(a, b))));
    }
  }

  *#call({ name, values }: Extract<Expression, { kind: 'call' }>): Task<Decimal> {
    const given: Decimal[] = [];
    for (const value of values) given.push(yield* this.#evaluate(value));
    const [first = zero] = given;
    const scale = toInteger(this.#get('scale'));
    const defined = this.#functions.get(name);
    if (defined !== undefined) return yield* this.#callDefined(defined, given);
    if (name === 'sqrt') {
      checkRoot(first);
      const root = squareRoot(first, scale);
      if (root === undefined) throw new ToolFailure('negative number');
      return root;
    }
    if (name === 'length') return whole(Math.max(`${first.units}`.replace('-', '').length, first.scale));
    if (name === 'scale') return whole(first.scale);
    const library = this.#hasLibrary ? mathFunctions[name] : undefined;
    if (library === undefined) throw new ToolFailure('undefined function');
    checkSeries(name, first, scale);
    yield* this.#io.process.work(scale);
    return library(first, scale);
  }

  *#callDefined({ parameters, locals, body }: Definition, given: readonly Decimal[]): Task<Decimal> {
    if (parameters.length !== given.length) throw new ToolFailure('mismatched parameters');
    this.#calls += 1;
    if (this.#calls > MAX_CALLS) throw new ToolFailure('functions call each other too often');
    const names = [...parameters, ...locals];
    const before = names.map((name) => [name, this.#variables.get(name)] as const);
    for (const [index, name] of names.entries()) this.#variables.set(name, given[index] ?? zero);
    this.#returned = zero;
    yield* this.run(body);
    for (const [name, value] of before) this.#variables.set(name, value ?? zero);
    this.#calls -= 1;
    const returned = this.#returned;
    this.#returned = zero;
    return returned;
  }

  #show(value: Decimal): void {
    this.#variables.set('last', value);
    const lines = this.#text(value).match(new RegExp(`.{1,${LINE_LENGTH}}`, 'g')) ?? [];
    this.#io.print(`${lines.join('\\\n')}\n`);
  }

  #text(value: Decimal): string {
    return printChecked(value, toInteger(this.#get('obase')));
  }
}

function holds(operator: string, order: number): boolean {
  if (operator === '==') return order === 0;
  if (operator === '!=') return order !== 0;
  if (operator.endsWith('=') && order === 0) return true;
  return operator.startsWith('<') ? order < 0 : order > 0;
}
