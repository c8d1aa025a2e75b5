// Parses the expressions of a JavaScript program.
import type { Expression, FunctionSyntax, Property, Statement } from './syntax.ts';
import { SyntaxFailure, TokenReader } from './token-reader.ts';
import { limitError } from '../unsimulated.ts';

/** Parses `{ … }` of a function. The parser of statements gives it, so that the two files do not import each other. */
export type ParseBody = (reader: TokenReader) => readonly Statement[];

const LEVELS: Readonly<Record<string, number>> = {
  '??': 1,
  '||': 2,
  '&&': 3,
  '|': 4,
  '^': 5,
  '&': 6,
  ...Object.fromEntries(['==', '!=', '===', '!=='].map((sign) => [sign, 7])),
  ...Object.fromEntries(['<', '>', '<=', '>=', 'in', 'instanceof'].map((sign) => [sign, 8])),
  ...Object.fromEntries(['<<', '>>', '>>>'].map((sign) => [sign, 9])),
  '+': 10,
  '-': 10,
  '*': 11,
  '/': 11,
  '%': 11,
  '**': 12,
};
const ASSIGNS = /^(?:\*\*|<<|>>>?|&&|\|\||\?\?|[-+*/%&|^])?=$/;
const UNARY = ['!', '-', '+', '~', 'typeof', 'void', 'delete'];
const CONSTANTS: Readonly<Record<string, undefined | null | boolean>> = { null: null, true: true, false: false };

export class ExpressionParser {
  readonly reader: TokenReader;
  readonly #parseBody: ParseBody;
  /** In the head of a `for`, `in` is no operator. */
  #hasNoIn = false;

  constructor(reader: TokenReader, parseBody: ParseBody) {
    this.reader = reader;
    this.#parseBody = parseBody;
  }

  /** One expression, or several with commas between them. */
  sequence(hasNoIn = false): Expression {
    const before = this.#hasNoIn;
    this.#hasNoIn = hasNoIn;
    const first = this.expression();
    const items = [first];
    while (this.reader.takes(',')) items.push(this.expression());
    this.#hasNoIn = before;
    return items.length === 1 ? first : { kind: 'sequence', items, at: first.at };
  }

  /** One expression of a declaration. `hasNoIn`: in the head of a `for`. */
  sequenceItem(hasNoIn: boolean): Expression {
    const before = this.#hasNoIn;
    this.#hasNoIn = hasNoIn;
    const value = this.expression();
    this.#hasNoIn = before;
    return value;
  }

  /** `[a, b]` or `{ a, b }` on the left of an assignment. */
  pattern(): Expression {
    return this.#atom();
  }

  expression(): Expression {
    const { reader } = this;
    const { at } = reader.next;
    const arrow = this.#arrow();
    if (arrow !== undefined) return arrow;
    const left = this.#conditional();
    const { text, type } = reader.next;
    if (type !== 'sign' || !ASSIGNS.test(text)) return left;
    if (!['name', 'member', 'array', 'object'].includes(left.kind))
      throw new SyntaxFailure('Invalid left-hand side in assignment', left.at);
    reader.take();
    return { kind: 'assign', operator: text.slice(0, -1), target: left, value: this.expression(), at };
  }

  #conditional(): Expression {
    const test = this.#binary(0);
    if (!this.reader.takes('?')) return test;
    const before = this.#hasNoIn;
    this.#hasNoIn = false;
    const yes = this.expression();
    this.#hasNoIn = before;
    this.reader.expect(':');
    return { kind: 'conditional', test, yes, no: this.expression(), at: test.at };
  }

  #binary(least: number): Expression {
    let left = this.#unary();
    for (;;) {
      const { text: operator, type } = this.reader.next;
      const level =
        type === 'sign' || type === 'name' ? (Object.hasOwn(LEVELS, operator) ? (LEVELS[operator] ?? 0) : 0) : 0;
      if (level <= least || (operator === 'in' && this.#hasNoIn)) return left;
      this.reader.take();
      const right = this.#binary(operator === '**' ? level - 1 : level);
      left = { kind: level <= 3 ? 'logical' : 'binary', operator, left, right, at: left.at };
    }
  }

  #unary(): Expression {
    const { reader } = this;
    const { at, text } = reader.next;
    if (reader.sees(...UNARY)) {
      reader.take();
      return { kind: 'unary', operator: text, operand: this.#unary(), at };
    }
    if (reader.sees('await')) {
      reader.take();
      return { kind: 'await', value: this.#unary(), at };
    }
    if (reader.sees('++', '--')) {
      reader.take();
      return { kind: 'update', operator: text as '++', isPrefix: true, target: this.#unary(), at };
    }
    const value = this.#calls(this.#atom());
    if (!reader.sees('++', '--') || reader.next.hasLineBefore) return value;
    return { kind: 'update', operator: reader.take().text as '++', isPrefix: false, target: value, at };
  }

  #calls(start: Expression, isNew = false): Expression {
    const { reader } = this;
    let value = start;
    let hasOptional = false;
    for (;;) {
      const { at } = reader.next;
      const isOptional = !isNew && reader.takes('?.');
      hasOptional ||= isOptional;
      if (isOptional ? reader.isAt('name') : reader.takes('.')) {
        value = { kind: 'member', object: value, key: { kind: 'literal', value: reader.name(), at }, isOptional, at };
      } else if (reader.takes('[')) {
        value = { kind: 'member', object: value, key: this.sequence(), isOptional, at };
        reader.expect(']');
      } else if (!isNew && reader.takes('('))
        value = { kind: 'call', callee: value, given: this.#list(')'), isOptional, at };
      else if (isOptional) return reader.fail();
      else return hasOptional ? { kind: 'chain', value, at: start.at } : value;
    }
  }

  /** Items up to a closing bracket, which is taken. */
  #list(end: ')' | ']'): readonly Expression[] {
    const { reader } = this;
    const before = this.#hasNoIn;
    this.#hasNoIn = false;
    const items: Expression[] = [];
    while (!reader.takes(end)) {
      const { at } = reader.next;
      if (end === ']' && reader.sees(',')) items.push({ kind: 'hole', at });
      else items.push(this.#item());
      if (end === ')' && !reader.sees(',', ')'))
        throw new SyntaxFailure('missing ) after argument list', reader.next.at);
      if (!reader.sees(end)) reader.expect(',');
    }
    this.#hasNoIn = before;
    return items;
  }

  #item(): Expression {
    const { at } = this.reader.next;
    return this.reader.takes('...') ? { kind: 'spread', value: this.expression(), at } : this.expression();
  }

  #atom(): Expression {
    const { reader } = this;
    const token = reader.next;
    const { at } = token;
    if (token.type === 'sign') {
      if (reader.takes('(')) {
        const value = this.sequence();
        reader.expect(')');
        return value;
      }
      if (reader.takes('[')) return { kind: 'array', items: this.#list(']'), at };
      if (reader.takes('{')) return { kind: 'object', properties: this.#members(false), at };
      return reader.fail();
    }
    if (token.type === 'end') return reader.fail();
    reader.take();
    if (token.type === 'number' || token.type === 'string') return { kind: 'literal', value: token.value, at };
    if (token.type === 'pattern') return { kind: 'pattern', source: token.source, flags: token.flags, at };
    if (token.type === 'template') {
      const values = token.codes.map((code) =>
        new ExpressionParser(new TokenReader(code.source, code.at), this.#parseBody).sequence(),
      );
      return { kind: 'template', texts: token.texts, values, at };
    }
    return this.#word(token.text, at);
  }

  #word(text: string, at: number): Expression {
    const { reader } = this;
    if (Object.hasOwn(CONSTANTS, text)) return { kind: 'literal', value: CONSTANTS[text], at };
    if (text === 'this' || text === 'super') return { kind: text, at };
    if (text === 'new') {
      const callee = this.#calls(this.#atom(), true);
      return { kind: 'new', callee, given: reader.takes('(') ? this.#list(')') : [], isOptional: false, at };
    }
    if (text === 'function') return { kind: 'function', function: this.function('function', false), at };
    if (text === 'async' && reader.takes('function'))
      return { kind: 'function', function: this.function('function', true), at };
    if (text === 'class') return this.class(at);
    return { kind: 'name', name: text, at };
  }

  /** The name, parameters and body of a function. */
  function(kind: FunctionSyntax['kind'], isAsync: boolean, given = ''): FunctionSyntax {
    const { reader } = this;
    if (reader.sees('*'))
      throw limitError('generators in JavaScript', (message) => new SyntaxFailure(message, reader.next.at));
    const name = given === '' && reader.isAt('name') ? reader.name() : given;
    reader.expect('(');
    const parameters = this.#list(')');
    return { name, parameters, body: this.#parseBody(reader), kind, isAsync };
  }

  class(at: number): Expression {
    const { reader } = this;
    const name = reader.isAt('name') && !reader.sees('extends') ? reader.name() : '';
    const base = reader.takes('extends') ? this.#calls(this.#atom()) : undefined;
    reader.expect('{');
    return { kind: 'class', name, base, members: this.#members(true), at };
  }

  /** The members of an object or class, up to the closing brace. */
  #members(isClass: boolean): readonly Property[] {
    const { reader } = this;
    const members: Property[] = [];
    while (!reader.takes('}')) {
      if (isClass && reader.takes(';')) continue;
      members.push(this.#member(isClass));
      if (!isClass && !reader.sees('}')) reader.expect(',');
    }
    return members;
  }

  #member(isClass: boolean): Property {
    const { reader } = this;
    const { at } = reader.next;
    if (reader.takes('...')) return { kind: 'spread', key: { kind: 'hole', at }, value: this.expression() };
    const word = (text: string): boolean => {
      if (!reader.sees(text)) return false;
      const back = reader.mark();
      reader.take();
      if (!reader.sees('(', ',', '}', ':', '=', ';')) return true;
      back();
      return false;
    };
    const isStatic = isClass && word('static');
    const isAsync = word('async');
    const kind = word('get') ? 'getter' : word('set') ? 'setter' : 'value';
    const isName = reader.isAt('name');
    const key = this.#key();
    const name = key.kind === 'literal' ? String(key.value) : '';
    const common = { key, isStatic };
    if (reader.sees('(')) {
      const syntax = this.function(kind === 'value' ? 'method' : kind, isAsync, name);
      return { ...common, kind, value: { kind: 'function', function: syntax, at } };
    }
    if (isClass) {
      const value = reader.takes('=') ? this.expression() : undefined;
      reader.takes(';');
      return { ...common, kind: 'field', value };
    }
    if (reader.takes(':')) return { ...common, kind, value: this.expression() };
    if (!isName) reader.fail();
    const own: Expression = { kind: 'name', name, at };
    const value: Expression = reader.takes('=')
      ? { kind: 'assign', operator: '', target: own, value: this.expression(), at }
      : own;
    return { ...common, kind, value };
  }

  #key(): Expression {
    const { reader } = this;
    const token = reader.next;
    if (reader.takes('[')) {
      const key = this.expression();
      reader.expect(']');
      return key;
    }
    if (token.type !== 'name' && token.type !== 'string' && token.type !== 'number') return reader.fail();
    reader.take();
    return { kind: 'literal', value: 'value' in token ? String(token.value) : token.text, at: token.at };
  }

  /** `x => …`, `(a, b) => …`. Undefined: it is something else. */
  #arrow(): Expression | undefined {
    const { reader } = this;
    const { at } = reader.next;
    if (!this.#seesArrow()) return undefined;
    const first = reader.isAt('name') ? reader.name() : undefined;
    const isAsync = first === 'async' && !reader.sees('=>');
    const name = isAsync && reader.isAt('name') ? reader.name() : first;
    const parameters =
      name !== undefined && !reader.sees('(')
        ? [{ kind: 'name', name, at } as const]
        : (reader.take(), this.#list(')'));
    reader.expect('=>');
    const start = reader.next.at;
    const body = reader.sees('{')
      ? this.#parseBody(reader)
      : [{ kind: 'return', value: this.expression(), at: start } as const];
    return { kind: 'function', function: { name: '', parameters, body, kind: 'arrow', isAsync }, at };
  }

  #seesArrow(): boolean {
    const { reader } = this;
    if (!reader.isAt('name') && !reader.sees('(')) return false;
    const back = reader.mark();
    if (reader.takes('async') && !reader.isAt('name') && !reader.sees('(', '=>')) {
      back();
      return false;
    }
    if (reader.isAt('name')) reader.take();
    else if (reader.sees('(')) {
      let depth = 0;
      do {
        if (reader.sees('(', '[', '{')) depth++;
        if (reader.sees(')', ']', '}')) depth--;
        reader.take();
      } while (depth > 0 && !reader.isAt('end'));
    }
    const isArrow = reader.sees('=>');
    back();
    return isArrow;
  }
}
