// Reads an awk program: rules, functions and statements.
import type { Bytes } from '../../../program.ts';
import { ExpressionParser } from './parse-expression.ts';
import type { AwkProgram, Expression, FunctionDefinition, Output, Rule, Statement } from './syntax.ts';

export function parseAwk(source: Bytes): AwkProgram {
  const parser = new AwkParser(source);
  return parser.readProgram();
}

class AwkParser extends ExpressionParser {
  #loops = 0;

  readProgram(): AwkProgram {
    const rules: Rule[] = [];
    const functions = new Map<Bytes, FunctionDefinition>();
    for (this.#skipSeparators(); !this.is('end'); this.#skipSeparators()) {
      if (this.takeWord('function') || this.takeWord('func')) {
        const definition = this.#readFunction();
        functions.set(definition.name, definition);
      } else rules.push(this.#readRule());
    }
    for (const name of this.calledFunctions) if (!functions.has(name)) throw this.fail('Call to undefined function');
    return { rules, functions };
  }

  #readFunction(): FunctionDefinition {
    const name = this.expectName();
    const parameters: Bytes[] = [];
    this.expect('(');
    while (!this.take(')')) {
      parameters.push(this.expectName());
      this.take(',');
      this.skipNewlines();
    }
    this.skipNewlines();
    return { name, parameters, body: this.#readBlock() };
  }

  #readRule(): Rule {
    const pattern = this.#readPattern();
    const action = this.is('{') ? this.#readBlock() : undefined;
    if (action === undefined && (pattern.kind === 'begin' || pattern.kind === 'end'))
      throw this.fail('Unexpected token');
    return { pattern, action };
  }

  #readPattern(): Rule['pattern'] {
    if (this.takeWord('BEGIN')) return { kind: 'begin' };
    if (this.takeWord('END')) return { kind: 'end' };
    if (this.is('{')) return { kind: 'always' };
    const test = this.readExpression();
    if (!this.take(',')) return { kind: 'test', test };
    this.skipNewlines();
    return { kind: 'range', from: test, to: this.readExpression() };
  }

  #readBlock(): Statement {
    this.expect('{');
    const statements: Statement[] = [];
    for (this.#skipSeparators(); !this.take('}'); this.#skipSeparators()) statements.push(this.#readStatement());
    return { kind: 'block', statements };
  }

  /** A statement with what ends it: a newline or a semicolon. A closing brace also ends it, and stays. */
  #readStatement(): Statement {
    if (this.is('{')) return this.#readBlock();
    if (this.take(';')) return { kind: 'block', statements: [] };
    const statement = this.#readCompound() ?? this.#readSimple();
    if (['if', 'loop', 'forIn'].includes(statement.kind)) return statement;
    this.#endStatement();
    return statement;
  }

  #endStatement(): void {
    if (!this.take(';') && !this.take('newline') && !this.is('}') && !this.is('end'))
      throw this.fail('Unexpected token');
  }

  #readBody(): Statement {
    this.skipNewlines();
    return this.#readStatement();
  }

  #readLoopBody(): Statement {
    this.#loops += 1;
    const body = this.#readBody();
    this.#loops -= 1;
    return body;
  }

  #readCompound(): Statement | undefined {
    if (this.takeWord('if')) {
      const test = this.#readTest();
      const yes = this.#readBody();
      this.#skipSeparatorsBefore('else');
      return { kind: 'if', test, yes, no: this.takeWord('else') ? this.#readBody() : undefined };
    }
    if (this.takeWord('while')) {
      const test = this.#readTest();
      return { kind: 'loop', before: undefined, test, after: undefined, body: this.#readLoopBody(), testsFirst: true };
    }
    if (this.takeWord('do')) {
      const body = this.#readLoopBody();
      this.#skipSeparatorsBefore('while');
      if (!this.takeWord('while')) throw this.fail('Unexpected token');
      const test = this.#readTest();
      return { kind: 'loop', before: undefined, test, after: undefined, body, testsFirst: false };
    }
    return this.takeWord('for') ? this.#readFor() : undefined;
  }

  #readTest(): Expression {
    this.expect('(');
    const test = this.readExpression();
    this.expect(')');
    return test;
  }

  #readFor(): Statement {
    const isForIn = this.is('(') && this.isFollowedBy(/\s*[A-Za-z_]\w*\s+in\s+[A-Za-z_]\w*\s*\)/y);
    this.expect('(');
    if (isForIn) {
      const variable = this.expectName();
      this.takeWord('in');
      const array = this.expectName();
      this.expect(')');
      return { kind: 'forIn', variable, array, body: this.#readLoopBody() };
    }
    const before = this.is(';') ? undefined : this.#readSimple();
    this.expect(';');
    this.skipNewlines();
    const test = this.is(';') ? undefined : this.readExpression();
    this.expect(';');
    this.skipNewlines();
    const after = this.is(')') ? undefined : this.#readSimple();
    this.expect(')');
    return { kind: 'loop', before, test, after, body: this.#readLoopBody(), testsFirst: true };
  }

  #readSimple(): Statement {
    if (this.takeWord('print')) return this.#readPrint(false);
    if (this.takeWord('printf')) return this.#readPrint(true);
    for (const kind of ['next', 'nextfile', 'break', 'continue'] as const) {
      if (!this.takeWord(kind)) continue;
      if (this.#loops === 0 && (kind === 'break' || kind === 'continue')) throw this.fail(`'${kind}' not in a loop`);
      return { kind };
    }
    for (const kind of ['return', 'exit'] as const) {
      if (this.takeWord(kind)) return { kind, value: this.#isAtEnd() ? undefined : this.readExpression() };
    }
    if (!this.takeWord('delete')) return { kind: 'expression', value: this.readExpression() };
    const array = this.expectName();
    return { kind: 'delete', array, index: this.take('[') ? this.readIndex() : undefined };
  }

  #readPrint(isFormatted: boolean): Statement {
    const listed = this.#isAtEnd() || this.#isOutput() ? [] : this.readPrinted();
    // `print (a, b)` has one expression in parentheses, which stands for the list in it.
    const values = listed.length === 1 && listed[0]?.kind === 'group' ? listed[0].items : listed;
    let output: Output | undefined;
    for (const mode of ['>', '>>', '|'] as const)
      if (this.take(mode)) output = { mode, target: this.readOutputTarget() };
    return { kind: 'print', isFormatted, values, output };
  }

  #isAtEnd(): boolean {
    return this.is(';') || this.is('newline') || this.is('}') || this.is('end');
  }

  #isOutput(): boolean {
    return this.is('>') || this.is('>>') || this.is('|');
  }

  #skipSeparators(): void {
    while (this.take(';') || this.take('newline'));
  }

  /** Skips newlines and a semicolon if this word comes after them. */
  #skipSeparatorsBefore(word: 'else' | 'while'): void {
    const follows = word === 'else' ? /[\s;]*else\b/y : /[\s;]*while\b/y;
    if ((this.is(';') || this.is('newline')) && this.isFollowedBy(follows)) this.#skipSeparators();
  }
}
