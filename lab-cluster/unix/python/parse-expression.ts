// Parses the expressions of a Python program.
import type { Argument, Clause, Comparison, Expression, FunctionSyntax, Parameter, Span, TextPart } from './syntax.ts';
import { TokenReader } from './token-reader.ts';
import { type RawPart, SyntaxFailure, tokenize } from './tokens.ts';

/** From the operators that bind least to those that bind most. */
const LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['^'],
  ['&'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '//', '%', '@'],
];
const COMPARISONS: readonly string[] = ['==', '!=', '<', '<=', '>', '>=', 'in', 'is'];
const CONSTANTS: ReadonlyMap<string, null | boolean> = new Map([
  ['None', null],
  ['True', true],
  ['False', false],
]);

/** One expression, or several with commas between them, which are a tuple. */
export function parseExpressions(reader: TokenReader): Expression {
  const first = parseItem(reader);
  if (!reader.sees(',')) return first;
  const items = [first];
  while (reader.takes(',')) {
    if (reader.next.type === 'newline' || reader.next.type === 'end' || reader.sees(')', ']', '}', '=', ':', 'in', ';'))
      break;
    items.push(parseItem(reader));
  }
  return { kind: 'tuple', items, at: reader.from(first.at) };
}

function parseItem(reader: TokenReader): Expression {
  const { at } = reader.next;
  if (!reader.takes('*')) return parseExpression(reader);
  return { kind: 'starred', value: parseBinary(reader, 0), at: reader.from(at) };
}

export function parseExpression(reader: TokenReader): Expression {
  const { at } = reader.next;
  if (reader.sees('lambda')) return parseLambda(reader);
  if (reader.sees('yield')) return parseYield(reader);
  if (reader.seesName && reader.seesLater(':=')) {
    const name = reader.name();
    reader.take();
    reader.assign(name);
    return { kind: 'walrus', name, value: parseExpression(reader), at: reader.from(at) };
  }
  const value = parseLogic(reader, 'or');
  if (!reader.takes('if')) return value;
  const test = parseLogic(reader, 'or');
  reader.expect('else', "expected 'else' after 'if' expression");
  return { kind: 'conditional', test, yes: value, no: parseExpression(reader), at: reader.from(at) };
}

function parseYield(reader: TokenReader): Expression {
  const { at } = reader.take();
  const facts = reader.functions.at(-1);
  if (facts === undefined || reader.functions.length === 1) throw new SyntaxFailure("'yield' outside function", at);
  facts.isGenerator = true;
  const isFrom = reader.takes('from');
  const isEmpty = reader.next.type === 'newline' || reader.sees(')', ']', '}', '=');
  return { kind: 'yield', value: isEmpty ? undefined : parseExpressions(reader), isFrom, at: reader.from(at) };
}

function parseLambda(reader: TokenReader): Expression {
  const { at } = reader.take();
  const parameters = parseParameters(reader, ':');
  reader.expect(':');
  const syntax = parseFunctionBody(reader, 'lambda', parameters, () => {
    const value = parseExpression(reader);
    return [{ kind: 'return', value, at: value.at }];
  });
  return { kind: 'lambda', function: syntax, at: reader.from(at) };
}

export function parseFunctionBody(
  reader: TokenReader,
  name: string,
  parameters: readonly Parameter[],
  parseBody: () => FunctionSyntax['body'],
): FunctionSyntax {
  const facts = {
    assigned: new Set(parameters.map((parameter) => parameter.name)),
    outer: new Set<string>(),
    isGenerator: false,
  };
  reader.functions.push(facts);
  const body = parseBody();
  reader.functions.pop();
  for (const outer of facts.outer) facts.assigned.delete(outer);
  return { name, parameters, body, locals: facts.assigned, isGenerator: facts.isGenerator };
}

/** The parameters of a function, up to `end`. Types are skipped. */
export function parseParameters(reader: TokenReader, end: ')' | ':'): readonly Parameter[] {
  const parameters: Parameter[] = [];
  let isNamedOnly = false;
  while (!reader.sees(end)) {
    if (reader.takes('/')) {
      if (!reader.takes(',')) break;
      continue;
    }
    const stars = reader.takes('**') ? 2 : reader.takes('*') ? 1 : 0;
    if (stars === 1 && reader.takes(',')) {
      isNamedOnly = true;
      continue;
    }
    const name = reader.name();
    if (end === ')' && reader.takes(':')) parseExpression(reader);
    const standard = reader.takes('=') ? { standard: parseExpression(reader) } : {};
    parameters.push({ name, stars, isNamedOnly, ...standard });
    if (stars === 1) isNamedOnly = true;
    if (!reader.takes(',')) break;
  }
  return parameters;
}

function parseLogic(reader: TokenReader, kind: 'or' | 'and'): Expression {
  const operand = (): Expression => (kind === 'or' ? parseLogic(reader, 'and') : parseNot(reader));
  let left = operand();
  while (reader.takes(kind)) left = { kind, left, right: operand(), at: reader.from(left.at) };
  return left;
}

function parseNot(reader: TokenReader): Expression {
  const { at } = reader.next;
  if (reader.takes('not')) return { kind: 'unary', operator: 'not', operand: parseNot(reader), at: reader.from(at) };
  const first = parseBinary(reader, 0);
  const rest: { operator: Comparison; right: Expression }[] = [];
  while (reader.sees(...COMPARISONS) || (reader.sees('not') && reader.seesLater('in'))) {
    let operator = reader.take().text;
    if (operator === 'not') operator = `not ${reader.take().text}`;
    else if (operator === 'is' && reader.takes('not')) operator = 'is not';
    rest.push({ operator: operator as Comparison, right: parseBinary(reader, 0) });
  }
  return rest.length === 0 ? first : { kind: 'compare', first, rest, at: reader.from(first.at) };
}

function parseBinary(reader: TokenReader, level: number): Expression {
  const operators = LEVELS[level];
  if (operators === undefined) return parseUnary(reader);
  let left = parseBinary(reader, level + 1);
  while (reader.sees(...operators)) {
    const { text: operator, at: sign } = reader.take();
    left = { kind: 'binary', operator, left, right: parseBinary(reader, level + 1), sign, at: reader.from(left.at) };
  }
  return left;
}

function parseUnary(reader: TokenReader): Expression {
  const { at } = reader.next;
  for (const operator of ['-', '+', '~'] as const) {
    if (reader.takes(operator)) return { kind: 'unary', operator, operand: parseUnary(reader), at: reader.from(at) };
  }
  if (reader.sees('await')) reader.notSimulated('await');
  const left = parseCalls(reader);
  if (!reader.sees('**')) return left;
  const { at: sign } = reader.take();
  return { kind: 'binary', operator: '**', left, right: parseUnary(reader), sign, at: reader.from(at) };
}

/** An atom with calls, attributes and indexes behind it. */
function parseCalls(reader: TokenReader): Expression {
  let value = parseAtom(reader);
  for (;;) {
    if (reader.takes('.')) {
      const name = reader.next.type === 'name' ? reader.take().text : reader.name();
      value = { kind: 'attribute', object: value, name, at: reader.from(value.at) };
    } else if (reader.takes('(')) {
      const given = parseArguments(reader);
      value = { kind: 'call', callee: value, given, at: reader.from(value.at) };
    } else if (reader.takes('[')) {
      const index = parseIndex(reader);
      reader.expect(']');
      value = { kind: 'subscript', object: value, index, at: reader.from(value.at) };
    } else return value;
  }
}

/** The arguments of a call, with the bracket at their end. */
export function parseArguments(reader: TokenReader): readonly Argument[] {
  const given: Argument[] = [];
  while (!reader.takes(')')) {
    const stars = reader.takes('**') ? 2 : reader.takes('*') ? 1 : 0;
    const name = stars === 0 && reader.seesName && reader.seesLater('=') ? reader.name() : undefined;
    if (name !== undefined) reader.take();
    const value = parseExpression(reader);
    const isGenerator = reader.sees('for');
    const argument = isGenerator ? parseComprehension(reader, 'generator', value) : value;
    given.push({ value: argument, stars, ...(name === undefined ? {} : { name }) });
    if (reader.takes(',')) continue;
    reader.expect(')', 'invalid syntax. Perhaps you forgot a comma?');
    break;
  }
  return given;
}

function parseIndex(reader: TokenReader): Expression {
  const { at } = reader.next;
  const part = (): Expression | undefined => (reader.sees(':', ']', ',') ? undefined : parseExpression(reader));
  const first = part();
  if (!reader.sees(':')) {
    if (first === undefined) reader.fail();
    if (!reader.sees(',')) return first;
    const items = [first];
    while (reader.takes(',')) if (!reader.sees(']')) items.push(parseExpression(reader));
    return { kind: 'tuple', items, at: reader.from(at) };
  }
  const parts = [first];
  while (reader.takes(':')) parts.push(part());
  return { kind: 'slice', parts, at: reader.from(at) };
}

function parseAtom(reader: TokenReader): Expression {
  const token = reader.next;
  const { at } = token;
  if (token.type === 'number') {
    reader.take();
    return { kind: 'constant', value: token.value, at };
  }
  if (token.type === 'string' || token.type === 'format') return parseText(reader);
  if (token.type === 'name') {
    const constant = CONSTANTS.get(token.text);
    if (constant !== undefined) {
      reader.take();
      return { kind: 'constant', value: constant, at };
    }
    return { kind: 'name', name: reader.name(), at };
  }
  if (reader.takes('...')) return { kind: 'ellipsis', at };
  if (reader.takes('(')) return parseGroup(reader, at);
  if (reader.takes('[')) return parseList(reader, at);
  if (reader.takes('{')) return parseBraces(reader, at);
  return reader.fail(
    token.type === 'indent' ? 'unexpected indent' : 'invalid syntax',
    token.type === 'indent' ? 'IndentationError' : undefined,
  );
}

/** Texts that follow each other are one. */
function parseText(reader: TokenReader): Expression {
  const { at } = reader.next;
  const parts: TextPart[] = [];
  let isBytes = false;
  while (reader.next.type === 'string' || reader.next.type === 'format') {
    const token = reader.take();
    if (token.type === 'string') {
      parts.push(token.value);
      isBytes ||= token.isBytes;
    } else if (token.type === 'format') parts.push(...token.parts.map((part) => parsePart(reader, part)));
  }
  const texts = parts.filter((part) => typeof part === 'string');
  if (texts.length < parts.length) return { kind: 'text', parts, at: reader.from(at) };
  const value = texts.join('');
  return isBytes ? { kind: 'bytes', value, at: reader.from(at) } : { kind: 'constant', value, at: reader.from(at) };
}

function parsePart(reader: TokenReader, part: RawPart): TextPart {
  if (typeof part === 'string') return part;
  const inner = new TokenReader(tokenize(part.source, part.line, part.column));
  inner.functions.splice(0, 1, ...reader.functions);
  const value = parseExpressions(inner);
  if (inner.next.type !== 'end') inner.fail('f-string: invalid syntax');
  const format = part.format.map((each) => parsePart(reader, each));
  return { value, conversion: part.conversion, format, label: part.label };
}

function parseGroup(reader: TokenReader, at: Span): Expression {
  if (reader.takes(')')) return { kind: 'tuple', items: [], at: reader.from(at) };
  const value = parseExpressions(reader);
  if (reader.sees('for')) {
    const made = parseComprehension(reader, 'generator', value);
    reader.expect(')');
    return made;
  }
  reader.expect(')', 'invalid syntax. Perhaps you forgot a comma?');
  return { ...value, at: value.kind === 'tuple' ? reader.from(at) : value.at };
}

function parseList(reader: TokenReader, at: Span): Expression {
  if (reader.takes(']')) return { kind: 'list', items: [], at: reader.from(at) };
  const first = parseItem(reader);
  if (reader.sees('for')) {
    const made = parseComprehension(reader, 'list', first);
    reader.expect(']');
    return { ...made, at: reader.from(at) };
  }
  const items = [first];
  while (reader.takes(',')) if (!reader.sees(']')) items.push(parseItem(reader));
  reader.expect(']', 'invalid syntax. Perhaps you forgot a comma?');
  return { kind: 'list', items, at: reader.from(at) };
}

/** A set or a dict. */
function parseBraces(reader: TokenReader, at: Span): Expression {
  const entries: { key?: Expression; value: Expression }[] = [];
  const items: Expression[] = [];
  while (!reader.sees('}')) {
    if (reader.takes('**')) entries.push({ value: parseBinary(reader, 0) });
    else {
      const first = parseItem(reader);
      const value = reader.takes(':') ? parseExpression(reader) : undefined;
      if (reader.sees('for')) {
        const made =
          value === undefined
            ? parseComprehension(reader, 'set', first)
            : parseComprehension(reader, 'dict', value, first);
        reader.expect('}');
        return { ...made, at: reader.from(at) };
      }
      if (value === undefined) items.push(first);
      else entries.push({ key: first, value });
    }
    if (!reader.takes(',')) break;
  }
  reader.expect('}', 'invalid syntax. Perhaps you forgot a comma?');
  return items.length > 0
    ? { kind: 'set', items, at: reader.from(at) }
    : { kind: 'dict', entries, at: reader.from(at) };
}

function parseComprehension(
  reader: TokenReader,
  makes: 'list' | 'set' | 'dict' | 'generator',
  value: Expression,
  key?: Expression,
): Expression {
  const clauses: Clause[] = [];
  while (reader.takes('for')) {
    const target = parseTargets(reader);
    reader.expect('in');
    const items = parseLogic(reader, 'or');
    const tests: Expression[] = [];
    while (reader.takes('if')) tests.push(parseLogic(reader, 'or'));
    clauses.push({ target, items, tests });
  }
  return {
    kind: 'comprehension',
    makes,
    value,
    clauses,
    ...(key === undefined ? {} : { key }),
    at: reader.from(value.at),
  };
}

/** What `for` assigns: names with commas between them. `in` ends them. */
export function parseTargets(reader: TokenReader): Expression {
  const first = parseTarget(reader);
  if (!reader.sees(',')) return first;
  const items = [first];
  while (reader.takes(',')) if (!reader.sees('in')) items.push(parseTarget(reader));
  return { kind: 'tuple', items, at: reader.from(first.at) };
}

/** One target. After the `as` of `with`, a comma begins the next item. */
export function parseTarget(reader: TokenReader): Expression {
  const { at } = reader.next;
  return reader.takes('*') ? { kind: 'starred', value: parseCalls(reader), at: reader.from(at) } : parseCalls(reader);
}
