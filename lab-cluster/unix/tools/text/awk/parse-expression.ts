// Reads awk's expressions. The methods stand in the order of precedence, the weakest operator first.
import type { Bytes } from '../../../program.ts';
import type { ToolFailure } from '../../../text/tool-failure.ts';
import { builtinNames, Lexer, type Token } from './lexer.ts';
import type { BinaryOperator, Expression, LValue } from './syntax.ts';

const assignments: Readonly<Record<string, BinaryOperator | undefined>> = {
  '=': undefined,
  '+=': '+',
  '-=': '-',
  '*=': '*',
  '/=': '/',
  '%=': '%',
  '^=': '^',
};
const comparisons = ['<', '<=', '==', '!=', '>', '>='] as const;
const MAX_DEPTH = 500;

export class ExpressionParser {
  protected readonly calledFunctions = new Set<Bytes>();
  readonly #lexer: Lexer;
  #token: Token;
  /** In `print`, a `>` outside parentheses begins the output. */
  #endsAtGreater = false;
  #depth = 0;

  constructor(source: Bytes) {
    this.#lexer = new Lexer(source);
    this.#token = this.#lexer.next();
  }

  protected readExpression(): Expression {
    this.#depth += 1;
    if (this.#depth > MAX_DEPTH) throw this.fail('Unexpected token');
    const test = this.#readOr();
    this.#depth -= 1;
    if (!this.take('?')) return test;
    this.skipNewlines();
    const yes = this.readExpression();
    this.skipNewlines();
    this.expect(':');
    this.skipNewlines();
    return { kind: 'conditional', test, yes, no: this.readExpression() };
  }

  /** The expressions after `print`. */
  protected readPrinted(): readonly Expression[] {
    this.#endsAtGreater = true;
    const values = this.#readList();
    this.#endsAtGreater = false;
    return values;
  }

  protected readOutputTarget(): Expression {
    return this.readExpression();
  }

  /** What stands in brackets, and the closing one. */
  protected readIndex(): readonly Expression[] {
    return this.#inside(']', () => this.#readList());
  }

  #readList(): readonly Expression[] {
    const items = [this.readExpression()];
    while (this.take(',')) {
      this.skipNewlines();
      items.push(this.readExpression());
    }
    return items;
  }

  #readOr(): Expression {
    let left = this.#readAnd();
    while (this.take('||')) {
      this.skipNewlines();
      left = { kind: 'logical', operator: '||', left, right: this.#readAnd() };
    }
    return left;
  }

  #readAnd(): Expression {
    let left = this.#readIn();
    while (this.take('&&')) {
      this.skipNewlines();
      left = { kind: 'logical', operator: '&&', left, right: this.#readIn() };
    }
    return left;
  }

  #readIn(): Expression {
    let left = this.#readMatch();
    while (this.takeWord('in'))
      left = { kind: 'in', index: left.kind === 'group' ? left.items : [left], array: this.expectName() };
    return left;
  }

  #readMatch(): Expression {
    let left = this.#readComparison();
    while (this.is('~') || this.is('!~')) {
      const isNegated = this.take('!~');
      if (!isNegated) this.expect('~');
      left = { kind: 'match', isNegated, text: left, pattern: this.#readComparison() };
    }
    return left;
  }

  #readComparison(): Expression {
    const left = this.#readConcatenation();
    for (const operator of comparisons) {
      if (operator === '>' && this.#endsAtGreater) continue;
      if (this.take(operator)) return { kind: 'binary', operator, left, right: this.#readConcatenation() };
    }
    return left;
  }

  /** Also reads `COMMAND | getline`, which takes the whole concatenation as its command. */
  #readConcatenation(): Expression {
    let left = this.#readSum();
    while (this.#beginsOperand()) left = { kind: 'binary', operator: ' ', left, right: this.#readSum() };
    while (this.is('|') && this.#lexer.isFollowedBy(/\s*getline\b/y)) {
      this.expect('|');
      this.takeWord('getline');
      left = { kind: 'getline', target: this.#readTarget(), from: { kind: 'command', source: left } };
    }
    return left;
  }

  #beginsOperand(): boolean {
    const token = this.#token;
    if (token.kind === 'word') return builtinNames.has(token.text);
    return token.kind !== 'symbol' || ['$', '!', '(', '-', '+', '++', '--'].includes(token.text);
  }

  #readSum(): Expression {
    let left = this.#readProduct();
    while (this.is('+') || this.is('-')) {
      const operator = this.take('+') ? '+' : '-';
      if (operator === '-') this.expect('-');
      left = { kind: 'binary', operator, left, right: this.#readProduct() };
    }
    return left;
  }

  #readProduct(): Expression {
    let left = this.#readUnary();
    for (;;) {
      const operator = (['*', '/', '%'] as const).find((candidate) => this.take(candidate));
      if (operator === undefined) return left;
      left = { kind: 'binary', operator, left, right: this.#readUnary() };
    }
  }

  #readUnary(): Expression {
    for (const operator of ['!', '-', '+'] as const) {
      if (!this.take(operator)) continue;
      this.#depth += 1;
      if (this.#depth > MAX_DEPTH) throw this.fail('Unexpected token');
      const operand = this.#readUnary();
      this.#depth -= 1;
      return { kind: 'unary', operator, operand };
    }
    return this.#readPower();
  }

  #readPower(): Expression {
    const base = this.#readPostfix();
    return this.take('^') ? { kind: 'binary', operator: '^', left: base, right: this.#readUnary() } : base;
  }

  #readPostfix(): Expression {
    for (const by of [1, -1] as const) {
      if (this.take(by === 1 ? '++' : '--'))
        return { kind: 'increment', target: this.#expectTarget(), by, isPrefix: true };
    }
    const operand = this.#readOperand();
    if (!isTarget(operand)) return operand;
    if (this.take('++')) return { kind: 'increment', target: operand, by: 1, isPrefix: false };
    if (this.take('--')) return { kind: 'increment', target: operand, by: -1, isPrefix: false };
    const token = this.#token;
    if (token.kind !== 'symbol' || !Object.hasOwn(assignments, token.text)) return operand;
    this.#advance();
    this.skipNewlines();
    return { kind: 'assign', operator: assignments[token.text], target: operand, value: this.readExpression() };
  }

  #readOperand(): Expression {
    const token = this.#token;
    if (token.kind === 'number' || token.kind === 'string') {
      this.#advance();
      return token;
    }
    if (this.is('/') || this.is('/=')) {
      const pattern = this.#lexer.readRegex();
      this.#advance();
      return { kind: 'regex', pattern };
    }
    if (this.take('$')) return { kind: 'field', index: this.#readFieldIndex() };
    if (this.take('(')) return this.#readGroup();
    if (this.takeWord('getline')) return this.#readGetline();
    if (token.kind === 'name') return this.#readNamed(token.text, token.isCall);
    if (token.kind !== 'word' || !builtinNames.has(token.text)) throw this.fail('Unexpected token');
    this.#advance();
    return {
      kind: 'builtin',
      name: token.text,
      values: this.take('(') ? this.#readArguments() : this.#withoutArguments(token.text),
    };
  }

  #readFieldIndex(): Expression {
    for (const by of [1, -1] as const) {
      if (this.take(by === 1 ? '++' : '--'))
        return { kind: 'increment', target: this.#expectTarget(), by, isPrefix: true };
    }
    return this.take('-') ? { kind: 'unary', operator: '-', operand: this.#readOperand() } : this.#readOperand();
  }

  #readGroup(): Expression {
    const items = this.#inside(')', () => this.#readList());
    return { kind: 'group', items };
  }

  #readGetline(): Expression {
    const target = this.#readTarget();
    if (!this.take('<')) return { kind: 'getline', target, from: undefined };
    return { kind: 'getline', target, from: { kind: 'file', source: this.#readOperand() } };
  }

  #readNamed(name: Bytes, isCall: boolean): Expression {
    this.#advance();
    if (isCall) {
      this.expect('(');
      this.calledFunctions.add(name);
      return { kind: 'call', name, values: this.#readArguments() };
    }
    return this.take('[') ? { kind: 'element', array: name, index: this.readIndex() } : { kind: 'variable', name };
  }

  #readArguments(): readonly Expression[] {
    this.skipNewlines();
    return this.take(')') ? [] : this.#inside(')', () => this.#readList());
  }

  #withoutArguments(name: Bytes): readonly Expression[] {
    if (name !== 'length') throw this.fail('Unexpected token');
    return [];
  }

  /** The variable that may follow `getline`. */
  #readTarget(): LValue | undefined {
    if (!this.is('$') && !(this.#token.kind === 'name' && !this.#token.isCall)) return undefined;
    return this.#expectTarget();
  }

  #expectTarget(): LValue {
    const operand = this.#readOperand();
    if (!isTarget(operand)) throw this.fail('Unexpected token');
    return operand;
  }

  #inside<T>(closing: ')' | ']', read: () => T): T {
    const endsAtGreater = this.#endsAtGreater;
    this.#endsAtGreater = false;
    this.skipNewlines();
    const result = read();
    this.skipNewlines();
    this.#endsAtGreater = endsAtGreater;
    this.expect(closing);
    return result;
  }

  protected is(symbol: string): boolean {
    return this.#token.kind === 'symbol' && this.#token.text === symbol;
  }

  protected take(symbol: string): boolean {
    if (!this.is(symbol)) return false;
    this.#advance();
    return true;
  }

  protected takeWord(word: string): boolean {
    if (this.#token.kind !== 'word' || this.#token.text !== word) return false;
    this.#advance();
    return true;
  }

  protected expect(symbol: string): void {
    if (!this.take(symbol)) throw this.fail('Unexpected token');
  }

  protected expectName(): Bytes {
    const token = this.#token;
    if (token.kind !== 'name') throw this.fail('Unexpected token');
    this.#advance();
    return token.text;
  }

  protected skipNewlines(): void {
    while (this.take('newline'));
  }

  protected isFollowedBy(expression: RegExp): boolean {
    return this.#lexer.isFollowedBy(expression);
  }

  protected fail(message: string): ToolFailure {
    return this.#lexer.error(message);
  }

  #advance(): void {
    if (!this.is('end')) this.#token = this.#lexer.next();
  }
}

function isTarget(expression: Expression): expression is LValue {
  return expression.kind === 'variable' || expression.kind === 'element' || expression.kind === 'field';
}
