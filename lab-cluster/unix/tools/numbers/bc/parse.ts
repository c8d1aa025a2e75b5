// Reads a bc program.
import { ToolFailure } from '../../../text/tool-failure.ts';
import { one, whole } from './decimal.ts';
import type { Definition, Expression, Statement, Variable } from './syntax.ts';

/** The weakest first. */
const levels: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['<=', '>=', '==', '!=', '<', '>'],
  ['+', '-'],
  ['*', '/', '%'],
];
const tokens =
  /(?:#[^\n]*|\/\*[^]*?\*\/|\\\n|[ \t\r])*(\n|"[^"]*"|[\dA-F]*\.[\dA-F]+|[\dA-F]+\.?|[a-z][a-z0-9_]*|\+\+|--|&&|\|\||[-+*/%^=!<>]=|[^])/y;
const MAX_DEPTH = 300;

export class BcParser {
  readonly #source: string;
  #at = 0;
  #token = '';
  #depth = 0;

  constructor(source: string) {
    this.#source = source;
    this.#advance();
  }

  /** Undefined: the end. */
  next(): Statement | undefined {
    while (this.#take('\n') || this.#take(';'));
    if (this.#token === '') return undefined;
    const statement = this.#readStatement();
    if (statement.kind === 'expression' && !/^[\n;}]?$/.test(this.#token))
      throw new ToolFailure(`bad expression at '${this.#token}'`);
    return statement;
  }

  #readStatement(): Statement {
    this.#enter();
    const statement = this.#readOne();
    this.#depth -= 1;
    return statement;
  }

  #readOne(): Statement {
    if (this.#token.startsWith('"')) return { kind: 'text', text: this.#advance().slice(1, -1) };
    if (this.#take('{')) {
      const statements: Statement[] = [];
      for (this.#skipSeparators(); !this.#take('}'); this.#skipSeparators()) statements.push(this.#readStatement());
      return { kind: 'block', statements };
    }
    if (this.#take('if')) return this.#readIf();
    if (this.#take('while')) {
      const test = this.#readGroup();
      return { kind: 'loop', before: undefined, test, after: undefined, body: this.#readBody() };
    }
    if (this.#take('for')) return this.#readFor();
    if (this.#take('define')) return { kind: 'define', definition: this.#readDefinition() };
    if (this.#take('return'))
      return { kind: 'return', value: /^[\n;}]?$/.test(this.#token) ? undefined : this.#readExpression() };
    if (this.#take('print')) return this.#readPrint();
    for (const kind of ['break', 'continue'] as const) if (this.#take(kind)) return { kind };
    if (this.#take('quit') || this.#take('halt')) return { kind: 'quit' };
    return { kind: 'expression', value: this.#readExpression() };
  }

  #readIf(): Statement {
    const test = this.#readGroup();
    const yes = this.#readBody();
    const at = this.#at;
    const token = this.#token;
    this.#skipSeparators();
    if (this.#take('else')) return { kind: 'if', test, yes, no: this.#readBody() };
    this.#at = at;
    this.#token = token;
    return { kind: 'if', test, yes, no: undefined };
  }

  #readFor(): Statement {
    const parts: (Expression | undefined)[] = [];
    this.#expect('(');
    for (const end of [';', ';', ')']) {
      parts.push(this.#token === end ? undefined : this.#readExpression());
      this.#expect(end);
    }
    const [before, test, after] = parts;
    return { kind: 'loop', before, test, after, body: this.#readBody() };
  }

  #readDefinition(): Definition {
    const name = this.#advance();
    this.#expect('(');
    const parameters = this.#readNames(')');
    this.#expect(')');
    this.#skipNewlines();
    this.#expect('{');
    this.#skipSeparators();
    const locals = this.#take('auto') ? this.#readNames('\n') : [];
    const statements: Statement[] = [];
    for (this.#skipSeparators(); !this.#take('}'); this.#skipSeparators()) statements.push(this.#readStatement());
    return { name, parameters, locals, body: { kind: 'block', statements } };
  }

  #readNames(end: string): readonly string[] {
    const names: string[] = [];
    while (this.#token !== end && this.#token !== ';' && this.#token !== '') {
      names.push(this.#advance());
      if (this.#take('[')) this.#expect(']');
      if (!this.#take(',')) break;
    }
    return names;
  }

  #readPrint(): Statement {
    const items: (string | Expression)[] = [];
    do items.push(this.#token.startsWith('"') ? this.#advance().slice(1, -1) : this.#readExpression());
    while (this.#take(','));
    return { kind: 'print', items };
  }

  #readBody(): Statement {
    this.#skipNewlines();
    return this.#take(';') ? { kind: 'block', statements: [] } : this.#readStatement();
  }

  #readGroup(): Expression {
    this.#expect('(');
    const inner = this.#readExpression();
    this.#expect(')');
    return inner;
  }

  #readExpression(): Expression {
    this.#enter();
    const value = this.#readLevel(0);
    this.#depth -= 1;
    return value;
  }

  #readLevel(depth: number): Expression {
    const operators = levels[depth];
    if (operators === undefined) return this.#readPower();
    let left = this.#readLevel(depth + 1);
    while (operators.includes(this.#token)) {
      const operator = this.#advance();
      left = { kind: 'binary', operator, left, right: this.#readLevel(depth + 1) };
    }
    return left;
  }

  #readPower(): Expression {
    const base = this.#readUnary();
    return this.#take('^') ? { kind: 'binary', operator: '^', left: base, right: this.#readPower() } : base;
  }

  #readUnary(): Expression {
    for (const operator of ['-', '!'] as const) {
      if (!this.#take(operator)) continue;
      this.#enter();
      const operand = this.#readUnary();
      this.#depth -= 1;
      return { kind: 'unary', operator, operand };
    }
    return this.#readOperand();
  }

  #readOperand(): Expression {
    if (this.#token === '(') return { kind: 'group', inner: this.#readGroup() };
    for (const by of [one, whole(-1)]) {
      if (this.#take(by === one ? '++' : '--'))
        return { kind: 'increment', target: this.#readVariable(this.#advance()), by, isPrefix: true };
    }
    const word = this.#advance();
    if (/^[\dA-F]*\.?[\dA-F]*$/.test(word) && /[\dA-F]/.test(word)) return { kind: 'number', text: word };
    if (!/^[a-z.]/.test(word)) throw new ToolFailure(`bad expression at '${word === '\n' ? '' : word}'`);
    if (this.#take('(')) return this.#readCall(word);
    const target = this.#readVariable(word === '.' ? 'last' : word);
    if (this.#take('++')) return { kind: 'increment', target, by: one, isPrefix: false };
    if (this.#take('--')) return { kind: 'increment', target, by: whole(-1), isPrefix: false };
    if (!/^[-+*/%^]?=$/.test(this.#token)) return target;
    const operator = this.#advance().slice(0, -1);
    return { kind: 'assign', operator, target, value: this.#readExpression() };
  }

  #readCall(name: string): Expression {
    const values: Expression[] = [];
    while (!this.#take(')')) {
      values.push(this.#readExpression());
      if (!this.#take(',') && this.#token !== ')') throw new ToolFailure(`bad expression at '${this.#token}'`);
    }
    return { kind: 'call', name, values };
  }

  #readVariable(name: string): Variable {
    if (!this.#take('[')) return { kind: 'variable', name, index: undefined };
    const index = this.#readExpression();
    this.#expect(']');
    return { kind: 'variable', name, index };
  }

  #skipSeparators(): void {
    while (this.#take('\n') || this.#take(';'));
  }

  #skipNewlines(): void {
    while (this.#take('\n'));
  }

  #take(token: string): boolean {
    if (this.#token !== token) return false;
    this.#advance();
    return true;
  }

  #expect(token: string): void {
    if (!this.#take(token)) throw new ToolFailure(`bad token at '${this.#token.trim()}'`);
  }

  #enter(): void {
    this.#depth += 1;
    if (this.#depth > MAX_DEPTH) throw new ToolFailure('the program is nested too deeply');
  }

  /** Returns the current token, and reads the next one. `''`: the end. */
  #advance(): string {
    const current = this.#token;
    tokens.lastIndex = this.#at;
    const found = tokens.exec(this.#source);
    this.#at += found?.[0].length ?? 0;
    this.#token = found?.[1] ?? '';
    return current;
  }
}
