// Parses the statements of a Python program.
import {
  parseArguments,
  parseExpression,
  parseExpressions,
  parseFunctionBody,
  parseParameters,
  parseTarget,
  parseTargets,
} from './parse-expression.ts';
import type { Expression, Handler, Import, Span, Statement } from './syntax.ts';
import { TokenReader } from './token-reader.ts';
import { SyntaxFailure, tokenize } from './tokens.ts';

const CHANGE = /^(?:\*\*|\/\/|>>|<<|[-+*/%@&|^])=$/;

/** Throws SyntaxFailure. */
export function parsePython(source: string): readonly Statement[] {
  const reader = new TokenReader(tokenize(source));
  const statements: Statement[] = [];
  while (reader.next.type !== 'end') statements.push(...parseLine(reader));
  return statements;
}

/** A compound statement, or all simple statements of a line. */
function parseLine(reader: TokenReader): readonly Statement[] {
  if (reader.next.type === 'indent') reader.fail('unexpected indent', 'IndentationError');
  const compound = parseCompound(reader);
  if (compound !== undefined) return [compound];
  const statements = [parseSimple(reader)];
  while (reader.takes(';')) if (reader.next.type !== 'newline') statements.push(parseSimple(reader));
  if (reader.next.type !== 'newline') reader.fail(oldPrint(statements.at(-1)));
  reader.take();
  return statements;
}

function oldPrint(last: Statement | undefined): string {
  const isPrint = last?.kind === 'expression' && last.value.kind === 'name' && last.value.name === 'print';
  return isPrint ? "Missing parentheses in call to 'print'. Did you mean print(...)?" : 'invalid syntax';
}

/** `of`: the statement that needs the block, for the message if it is missing. */
function parseBlock(reader: TokenReader, of: string, at: Span): readonly Statement[] {
  reader.expect(':');
  if (!reader.isAt('newline')) return parseLine(reader);
  reader.take();
  if (!reader.isAt('indent'))
    reader.fail(`expected an indented block after ${of} on line ${at.line}`, 'IndentationError');
  reader.take();
  const statements: Statement[] = [];
  while (!reader.isAt('dedent') && !reader.isAt('end')) statements.push(...parseLine(reader));
  if (reader.isAt('dedent')) reader.take();
  return statements;
}

function parseCompound(reader: TokenReader): Statement | undefined {
  const { at, text, type } = reader.next;
  const end = (): Span => reader.from(at);
  if (type === 'operator' && text === '@') return parseDecorated(reader);
  if (type !== 'name') return undefined;
  switch (text) {
    case 'if':
      return parseIf(reader);
    case 'while': {
      reader.take();
      const test = parseExpression(reader);
      const body = parseBlock(reader, "'while' statement", at);
      return { kind: 'while', test, body, otherwise: parseElse(reader), at: end() };
    }
    case 'for': {
      reader.take();
      const target = parseTargets(reader);
      assignTo(reader, target);
      reader.expect('in');
      const items = parseExpressions(reader);
      const body = parseBlock(reader, "'for' statement", at);
      return { kind: 'for', target, items, body, otherwise: parseElse(reader), at: end() };
    }
    case 'def':
    case 'class':
      return parseDefinition(reader, []);
    case 'try':
      return parseTry(reader);
    case 'with':
      return parseWith(reader);
    case 'async':
      return reader.notSimulated('async');
    default:
      return undefined;
  }
}

function parseElse(reader: TokenReader): readonly Statement[] {
  const { at } = reader.next;
  return reader.takes('else') ? parseBlock(reader, "'else' statement", at) : [];
}

function parseIf(reader: TokenReader): Statement {
  const { at, text } = reader.take();
  const test = parseExpression(reader);
  if (reader.sees('=')) reader.fail("invalid syntax. Maybe you meant '==' or ':=' instead of '='?");
  const yes = parseBlock(reader, `'${text}' statement`, at);
  const no = reader.sees('elif') ? [parseIf(reader)] : parseElse(reader);
  return { kind: 'if', test, yes, no, at: reader.from(at) };
}

function parseDecorated(reader: TokenReader): Statement {
  const decorators: Expression[] = [];
  while (reader.takes('@')) {
    decorators.push(parseExpression(reader));
    reader.take();
  }
  return parseDefinition(reader, decorators);
}

function parseDefinition(reader: TokenReader, decorators: readonly Expression[]): Statement {
  const { at, text } = reader.take();
  const name = reader.name();
  reader.assign(name);
  if (text === 'class') {
    const bases = reader.takes('(') ? parseArguments(reader) : [];
    reader.functions.push({ assigned: new Set(), outer: new Set(), isGenerator: false });
    const body = parseBlock(reader, 'class definition', at);
    reader.functions.pop();
    return { kind: 'class', name, bases, body, decorators, at: reader.from(at) };
  }
  if (text !== 'def') reader.fail();
  reader.expect('(');
  const parameters = parseParameters(reader, ')');
  reader.expect(')');
  if (reader.takes('->')) parseExpression(reader);
  const syntax = parseFunctionBody(reader, name, parameters, () => parseBlock(reader, 'function definition', at));
  return { kind: 'function', function: syntax, decorators, at: reader.from(at) };
}

function parseTry(reader: TokenReader): Statement {
  const { at } = reader.take();
  const body = parseBlock(reader, "'try' statement", at);
  const handlers: Handler[] = [];
  while (reader.sees('except')) {
    const { at: start } = reader.take();
    const type = reader.sees(':') ? undefined : parseExpressions(reader);
    const name = reader.takes('as') ? reader.name() : undefined;
    if (name !== undefined) reader.assign(name);
    handlers.push({ type, name, body: parseBlock(reader, "'except' statement", start) });
  }
  const otherwise = parseElse(reader);
  const { at: start } = reader.next;
  const final = reader.takes('finally') ? parseBlock(reader, "'finally' statement", start) : [];
  if (handlers.length === 0 && final.length === 0) reader.fail("expected 'except' or 'finally' block");
  return { kind: 'try', body, handlers, otherwise, final, at: reader.from(at) };
}

function parseWith(reader: TokenReader): Statement {
  const { at } = reader.take();
  const items: { value: Expression; target: Expression | undefined }[] = [];
  do {
    const value = parseExpression(reader);
    const target = reader.takes('as') ? parseTarget(reader) : undefined;
    if (target !== undefined) assignTo(reader, target);
    items.push({ value, target });
  } while (reader.takes(','));
  return { kind: 'with', items, body: parseBlock(reader, "'with' statement", at), at: reader.from(at) };
}

function parseSimple(reader: TokenReader): Statement {
  const { at, text, type } = reader.next;
  const end = (): Span => reader.from(at);
  const isEnd = (): boolean => reader.next.type === 'newline' || reader.sees(';');
  const rest = (): Expression | undefined => (isEnd() ? undefined : parseExpressions(reader));
  switch (type === 'name' ? text : '') {
    case 'pass':
    case 'break':
    case 'continue':
      reader.take();
      return { kind: text as 'pass', at };
    case 'return': {
      reader.take();
      if (reader.functions.length === 1) throw new SyntaxFailure("'return' outside function", at);
      return { kind: 'return', value: rest(), at: end() };
    }
    case 'import':
    case 'from':
      return parseImport(reader);
    case 'raise': {
      reader.take();
      const value = rest();
      return { kind: 'raise', value, cause: reader.takes('from') ? parseExpression(reader) : undefined, at: end() };
    }
    case 'assert': {
      reader.take();
      const test = parseExpression(reader);
      return { kind: 'assert', test, message: reader.takes(',') ? parseExpression(reader) : undefined, at: end() };
    }
    case 'del': {
      reader.take();
      const value = parseExpressions(reader);
      return { kind: 'delete', targets: value.kind === 'tuple' ? value.items : [value], at: end() };
    }
    case 'global':
    case 'nonlocal': {
      reader.take();
      const names = [reader.name()];
      while (reader.takes(',')) names.push(reader.name());
      for (const name of names) reader.functions.at(-1)?.outer.add(name);
      return { kind: text as 'global', names, at: end() };
    }
    default:
      return parseAssignment(reader);
  }
}

function parseAssignment(reader: TokenReader): Statement {
  const { at } = reader.next;
  const isMatch = reader.sees('match');
  const first = parseExpressions(reader);
  if (isMatch && first.kind === 'name' && !reader.isAt('newline') && !reader.isAt('operator'))
    reader.notSimulated('match');
  const { type, text: operator } = reader.next;
  if (type === 'operator' && CHANGE.test(operator)) {
    reader.take();
    assignTo(reader, first);
    return {
      kind: 'change',
      target: first,
      operator: operator.slice(0, -1),
      value: parseExpressions(reader),
      at: reader.from(at),
    };
  }
  if (reader.takes(':')) {
    parseExpression(reader);
    assignTo(reader, first);
    const value = reader.takes('=') ? parseExpressions(reader) : undefined;
    return { kind: 'annotate', target: first, value, at: reader.from(at) };
  }
  if (!reader.sees('=')) return { kind: 'expression', value: first, at: reader.from(at) };
  const targets: Expression[] = [];
  let value = first;
  while (reader.takes('=')) {
    assignTo(reader, value);
    targets.push(value);
    value = parseExpressions(reader);
  }
  return { kind: 'assign', targets, value, at: reader.from(at) };
}

function parseImport(reader: TokenReader): Statement {
  const { at, text } = reader.take();
  const dotted = (): string => {
    let name = reader.name();
    while (reader.takes('.')) name += `.${reader.name()}`;
    return name;
  };
  const alias = (name: string): Import => {
    const as = reader.takes('as') ? reader.name() : undefined;
    reader.assign(as ?? name.replace(/\..*/, ''));
    return { name, as };
  };
  if (text === 'import') {
    const names = [alias(dotted())];
    while (reader.takes(',')) names.push(alias(dotted()));
    return { kind: 'import', names, at: reader.from(at) };
  }
  const module = dotted();
  reader.expect('import');
  if (reader.takes('*')) return { kind: 'from', module, names: [{ name: '*', as: undefined }], at: reader.from(at) };
  const hasBrackets = reader.takes('(');
  const names = [alias(reader.name())];
  while (reader.takes(',')) if (!reader.sees(')')) names.push(alias(reader.name()));
  if (hasBrackets) reader.expect(')');
  return { kind: 'from', module, names, at: reader.from(at) };
}

const TARGETS = ['name', 'attribute', 'subscript', 'tuple', 'list', 'starred'];

function assignTo(reader: TokenReader, target: Expression): void {
  if (!TARGETS.includes(target.kind)) {
    const what = target.kind === 'call' ? 'function call' : target.kind === 'constant' ? 'literal' : 'expression';
    throw new SyntaxFailure(`cannot assign to ${what} here. Maybe you meant '==' instead of '='?`, target.at);
  }
  if (target.kind === 'name') reader.assign(target.name);
  if (target.kind === 'tuple' || target.kind === 'list') for (const item of target.items) assignTo(reader, item);
  if (target.kind === 'starred') assignTo(reader, target.value);
}
