// Parses the statements of a JavaScript program.
import { ExpressionParser } from './parse-expression.ts';
import type { Declaration, Expression, Statement } from './syntax.ts';
import { SyntaxFailure, TokenReader } from './token-reader.ts';
import { limitError } from '../unsimulated.ts';

/** Throws SyntaxFailure. */
export function parseJavaScript(source: string): readonly Statement[] {
  const parser = new StatementParser(new TokenReader(source));
  const statements: Statement[] = [];
  while (!parser.reader.isAt('end')) statements.push(parser.statement());
  return statements;
}

class StatementParser {
  readonly reader: TokenReader;
  readonly #expressions: ExpressionParser;

  constructor(reader: TokenReader) {
    this.reader = reader;
    this.#expressions = new ExpressionParser(reader, (inner) => new StatementParser(inner).block());
  }

  block(): readonly Statement[] {
    const { reader } = this;
    reader.expect('{');
    const statements: Statement[] = [];
    while (!reader.takes('}')) statements.push(this.statement());
    return statements;
  }

  statement(): Statement {
    const { reader } = this;
    const { at, text, type } = reader.next;
    if (reader.sees('{')) return { kind: 'block', body: this.block(), at };
    if (reader.takes(';')) return { kind: 'empty', at };
    if (type === 'name') {
      const special = this.#special(text, at);
      if (special !== undefined) return special;
    }
    const value = this.#expressions.sequence();
    if (value.kind === 'name' && reader.takes(':'))
      return { kind: 'labelled', label: value.name, body: { ...this.statement(), label: value.name }, at };
    this.#end();
    return { kind: 'expression', value, at };
  }

  /** A semicolon, or a place where JavaScript adds one. */
  #end(): void {
    const { reader } = this;
    if (!reader.takes(';') && !reader.sees('}') && !reader.isAt('end') && !reader.next.hasLineBefore) reader.fail();
  }

  #group(): Expression {
    this.reader.expect('(');
    const value = this.#expressions.sequence();
    this.reader.expect(')');
    return value;
  }

  #special(text: string, at: number): Statement | undefined {
    const { reader } = this;
    switch (text) {
      case 'var':
      case 'let':
      case 'const': {
        const statement = this.#declaration(text);
        this.#end();
        return statement;
      }
      case 'function':
        reader.take();
        return { kind: 'function', function: this.#expressions.function('function', false), at };
      case 'async': {
        const back = reader.mark();
        reader.take();
        if (reader.takes('function'))
          return { kind: 'function', function: this.#expressions.function('function', true), at };
        back();
        return undefined;
      }
      case 'class': {
        reader.take();
        const value = this.#expressions.class(at);
        return { kind: 'class', value, name: value.kind === 'class' ? value.name : '', at };
      }
      case 'if': {
        reader.take();
        const test = this.#group();
        const yes = this.statement();
        return { kind: 'if', test, yes, no: reader.takes('else') ? this.statement() : undefined, at };
      }
      case 'for':
        return this.#for(at);
      case 'while':
        reader.take();
        return { kind: 'while', test: this.#group(), body: this.statement(), at };
      case 'do': {
        reader.take();
        const body = this.statement();
        reader.expect('while');
        const test = this.#group();
        reader.takes(';');
        return { kind: 'do', test, body, at };
      }
      default:
        return this.#jump(text, at);
    }
  }

  #jump(text: string, at: number): Statement | undefined {
    const { reader } = this;
    const isOver = (): boolean => reader.sees(';', '}') || reader.isAt('end') || reader.next.hasLineBefore;
    switch (text) {
      case 'return':
      case 'throw': {
        reader.take();
        const value = isOver() ? undefined : this.#expressions.sequence();
        this.#end();
        return { kind: text, value, at };
      }
      case 'break':
      case 'continue': {
        reader.take();
        const label = isOver() ? undefined : reader.name();
        this.#end();
        return { kind: text, target: label, at };
      }
      case 'try':
        return this.#try(at);
      case 'switch':
        return this.#switch(at);
      case 'import':
        return this.#import(at);
      case 'export':
        reader.take();
        if (reader.takes('default')) reader.takes(';');
        return this.statement();
      default:
        return undefined;
    }
  }

  #declaration(how: 'var' | 'let' | 'const', isHead = false): Extract<Statement, { readonly kind: 'declare' }> {
    const { reader } = this;
    const { at } = reader.take();
    const declarations: Declaration[] = [];
    do {
      const target = this.#target();
      declarations.push({ target, value: reader.takes('=') ? this.#expressions.sequenceItem(isHead) : undefined });
    } while (reader.takes(','));
    return { kind: 'declare', how, declarations, at };
  }

  /** A name, or a pattern in brackets or braces. */
  #target(): Expression {
    const { at } = this.reader.next;
    return this.reader.isAt('name') ? { kind: 'name', name: this.reader.name(), at } : this.#expressions.pattern();
  }

  #for(at: number): Statement {
    const { reader } = this;
    reader.take();
    if (reader.takes('await'))
      throw limitError('`for await` in JavaScript', (message) => new SyntaxFailure(message, at));
    reader.expect('(');
    const how = (['var', 'let', 'const'] as const).find((word) => reader.sees(word));
    let start: Statement | undefined;
    if (how !== undefined) start = this.#declaration(how, true);
    else if (!reader.sees(';')) start = { kind: 'expression', value: this.#expressions.sequence(true), at };
    if (reader.sees('of', 'in')) {
      const over = reader.take().text === 'of' ? 'of' : 'in';
      const target =
        start?.kind === 'declare'
          ? start.declarations[0]?.target
          : start?.kind === 'expression'
            ? start.value
            : undefined;
      if (target === undefined) return reader.fail();
      const items = this.#expressions.sequence();
      reader.expect(')');
      return { kind: 'each', how, target, over, items, body: this.statement(), at };
    }
    reader.expect(';');
    const test = reader.sees(';') ? undefined : this.#expressions.sequence();
    reader.expect(';');
    const next = reader.sees(')') ? undefined : this.#expressions.sequence();
    reader.expect(')');
    return { kind: 'for', start, test, next, body: this.statement(), at };
  }

  #try(at: number): Statement {
    const { reader } = this;
    reader.take();
    const body = this.block();
    let parameter: Expression | undefined;
    let handler: readonly Statement[] | undefined;
    if (reader.takes('catch')) {
      if (reader.takes('(')) {
        parameter = this.#target();
        reader.expect(')');
      }
      handler = this.block();
    }
    const final = reader.takes('finally') ? this.block() : [];
    return { kind: 'try', body, parameter, handler, final, at };
  }

  #switch(at: number): Statement {
    const { reader } = this;
    reader.take();
    const value = this.#group();
    reader.expect('{');
    const cases: { test: Expression | undefined; body: Statement[] }[] = [];
    while (!reader.takes('}')) {
      const isDefault = reader.takes('default');
      if (!isDefault) reader.expect('case');
      const test = isDefault ? undefined : this.#expressions.sequence();
      reader.expect(':');
      const body: Statement[] = [];
      while (!reader.sees('case', 'default', '}')) body.push(this.statement());
      cases.push({ test, body });
    }
    return { kind: 'switch', value, cases, at };
  }

  #import(at: number): Statement {
    const { reader } = this;
    reader.take();
    const names: { name: string; as: string }[] = [];
    if (reader.isAt('name')) names.push({ name: 'default', as: reader.name() });
    reader.takes(',');
    if (reader.takes('*')) {
      reader.expect('as');
      names.push({ name: '*', as: reader.name() });
    } else if (reader.takes('{')) {
      while (!reader.takes('}')) {
        const name = reader.name();
        names.push({ name, as: reader.takes('as') ? reader.name() : name });
        reader.takes(',');
      }
    }
    if (names.length > 0) reader.expect('from');
    const module = reader.next;
    if (module.type !== 'string') return reader.fail();
    reader.take();
    this.#end();
    return { kind: 'import', module: module.value, names, at };
  }
}
