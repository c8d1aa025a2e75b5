// Turns awk's expressions into functions.
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { AwkArray } from './awk-array.ts';
import { type Code, choose, lift, lift2, liftAll, runCode } from './code.ts';
import { compileBuiltin } from './functions.ts';
import { awkRegex } from './patterns.ts';
import { arrayOf, type Cell, type Runtime, valueOf } from './runtime.ts';
import { compileKey, compilePlace, compileRegexOperand, compileTest, findCell, type Scope } from './scope.ts';
import type { BinaryOperator, Expression } from './syntax.ts';
import { inputValue, isTrue, toNumber, unset, type Value } from './value.ts';

export function compileExpression(expression: Expression, scope: Scope): Code<Value> {
  const { runtime } = scope;
  const compile = (inner: Expression): Code<Value> => compileExpression(inner, scope);
  switch (expression.kind) {
    case 'number': {
      const { value } = expression;
      return { now: () => value };
    }
    case 'string': {
      const { text } = expression;
      return { now: () => text };
    }
    case 'regex': {
      const regex = awkRegex(expression.pattern);
      return { now: () => Number(regex.test(runtime.record.whole)) };
    }
    case 'variable': {
      const find = findCell(expression.name, scope);
      return { now: () => valueOf(find()) };
    }
    case 'element':
    case 'field':
      return lift(compilePlace(expression, scope), (place) => place.get());
    case 'group':
      return expression.items.length === 1 && expression.items[0] !== undefined
        ? compile(expression.items[0])
        : compileKey(expression.items, scope);
    case 'assign':
      return compileAssignment(expression, scope);
    case 'increment': {
      const { by, isPrefix } = expression;
      return lift(compilePlace(expression.target, scope), (place) => {
        const before = toNumber(place.get());
        place.set(before + by);
        return isPrefix ? before + by : before;
      });
    }
    case 'unary':
      return lift(compile(expression.operand), unaryOperation(expression.operator));
    case 'binary':
      return lift2(compile(expression.left), compile(expression.right), binaryOperation(expression.operator, runtime));
    case 'logical': {
      const right = lift(compileTest(expression.right, scope), Number);
      const known: Code<number> = { now: () => Number(expression.operator === '||') };
      const test = compileTest(expression.left, scope);
      return expression.operator === '&&' ? choose(test, right, known) : choose(test, known, right);
    }
    case 'conditional':
      return choose(compileTest(expression.test, scope), compile(expression.yes), compile(expression.no));
    case 'match':
      return lift2(compile(expression.text), compileRegexOperand(expression.pattern, scope), (text, regex) =>
        Number(regex.test(runtime.text(text)) !== expression.isNegated),
      );
    case 'in': {
      const find = findCell(expression.array, scope);
      return lift(compileKey(expression.index, scope), (key) => Number(arrayOf(find()).has(key)));
    }
    case 'call':
      return compileCall(expression, scope);
    case 'builtin':
      return compileBuiltin(expression, scope);
    case 'getline':
      return compileGetline(expression, scope);
  }
}

function compileAssignment(
  { operator, target, value }: Extract<Expression, { kind: 'assign' }>,
  scope: Scope,
): Code<Value> {
  const operation = operator === undefined ? undefined : binaryOperation(operator, scope.runtime);
  // The value comes first: `$2 = f()` may change the record.
  return lift2(compileExpression(value, scope), compilePlace(target, scope), (right, place) => {
    const result = operation === undefined ? right : operation(place.get(), right);
    place.set(result);
    return result;
  });
}

function unaryOperation(operator: '!' | '-' | '+'): (value: Value) => Value {
  if (operator === '!') return (value) => Number(!isTrue(value));
  return operator === '-' ? (value) => -toNumber(value) : toNumber;
}

function binaryOperation(operator: BinaryOperator, runtime: Runtime): (a: Value, b: Value) => Value {
  switch (operator) {
    case ' ':
      return (a, b) => runtime.text(a) + runtime.text(b);
    case '+':
      return (a, b) => toNumber(a) + toNumber(b);
    case '-':
      return (a, b) => toNumber(a) - toNumber(b);
    case '*':
      return (a, b) => toNumber(a) * toNumber(b);
    case '/':
      return (a, b) => toNumber(a) / divisor(b);
    case '%':
      return (a, b) => toNumber(a) % divisor(b);
    case '^':
      return (a, b) => toNumber(a) ** toNumber(b);
    case '==':
      return (a, b) => Number(runtime.compare(a, b) === 0);
    case '!=':
      return (a, b) => Number(runtime.compare(a, b) !== 0);
    case '<':
      return (a, b) => Number((runtime.compare(a, b) ?? 0) < 0);
    case '>':
      return (a, b) => Number((runtime.compare(a, b) ?? 0) > 0);
    case '<=':
      return (a, b) => Number((runtime.compare(a, b) ?? 1) <= 0);
    case '>=':
      return (a, b) => Number((runtime.compare(a, b) ?? -1) >= 0);
  }
}

function divisor(value: Value): number {
  const number = toNumber(value);
  if (number === 0) throw new ToolFailure('cmd. line:1: Division by zero');
  return number;
}

/** A variable is passed with its array, or so that the function can make it one. */
function compileCall({ name, values }: Extract<Expression, { kind: 'call' }>, scope: Scope): Code<Value> {
  const parameters = values.map((value): Code<Cell> => {
    if (value.kind !== 'variable') return lift(compileExpression(value, scope), (result): Cell => ({ value: result }));
    const find = findCell(value.name, scope);
    return {
      now() {
        const cell = find();
        return { value: cell.value, origin: cell.value === unset || cell.value instanceof AwkArray ? cell : undefined };
      },
    };
  });
  const all = liftAll(parameters, (cells) => [...cells]);
  return {
    *wait() {
      return yield* scope.call(name, yield* runCode(all));
    },
  };
}

function compileGetline({ target, from }: Extract<Expression, { kind: 'getline' }>, scope: Scope): Code<Value> {
  const { runtime } = scope;
  const place = target === undefined ? undefined : compilePlace(target, scope);
  const source = from === undefined ? undefined : compileExpression(from.source, scope);
  return {
    *wait() {
      let text: Bytes | undefined;
      if (from === undefined || source === undefined) text = yield* runtime.readInput();
      else {
        const name = runtime.text(yield* runCode(source));
        yield* runtime.streams.flush();
        const reader = runtime.streams.reader(from.kind, name);
        if (reader === undefined) return -1;
        text = yield* runtime.readFrom(reader);
      }
      if (text === undefined) return 0;
      if (place === undefined) runtime.record.whole = text;
      else (yield* runCode(place)).set(inputValue(text));
      return 1;
    },
  };
}
