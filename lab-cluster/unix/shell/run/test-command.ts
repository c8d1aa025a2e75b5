// Evaluates bash's `[[ … ]]`: words are not split, and `==` and `=~` match patterns.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { calculate } from '../expand/arithmetic.ts';
import { arithmeticVariables, expandPattern, expandText } from '../expand/expand.ts';
import { compilePattern, matches } from '../expand/pattern.ts';
import type { Shell } from '../shell.ts';
import type { Test } from '../syntax.ts';
import { compareFiles, compareNumbers, isFileTest, testUnary } from './operators.ts';
import { searchExpression } from './regular-expression.ts';

export function* evaluateTest(shell: Shell, test: Test): Task<boolean> {
  switch (test.kind) {
    case 'not':
      return !(yield* evaluateTest(shell, test.operand));
    case 'logical': {
      const isAnd = test.operator === '&&';
      for (const operand of test.operands) if ((yield* evaluateTest(shell, operand)) !== isAnd) return !isAnd;
      return isAnd;
    }
    case 'unary': {
      const operand = yield* expandText(shell, test.operand);
      if (test.operator === '-v') return isSet(shell, operand);
      const isTrue = testUnary(shell.process, test.operator, operand) ?? false;
      if (!isTrue && isFileTest(test.operator)) yield* shell.process.noteIfUnknown(operand);
      return isTrue;
    }
    case 'binary':
      return yield* compare(shell, test);
  }
}

function* compare(shell: Shell, { operator, left, right }: Extract<Test, { kind: 'binary' }>): Task<boolean> {
  const text = yield* expandText(shell, left);
  if (operator === '=~')
    return yield* matchExpression(shell, text, yield* expandPattern(shell, right, quoteExpression));
  if (operator === '=' || operator === '==' || operator === '!=') {
    const pattern = compilePattern(yield* expandPattern(shell, right), true);
    return matches(pattern, text) === (operator !== '!=');
  }
  const other = yield* expandText(shell, right);
  if (operator === '<') return text < other;
  if (operator === '>') return text > other;
  const files = compareFiles(shell.process, operator, text, other);
  if (files !== undefined) return files;
  const variables = arithmeticVariables(shell);
  return compareNumbers(operator, calculate(text, variables), calculate(other, variables)) ?? false;
}

/** `name` or `name[index]`. */
function isSet({ variables }: Shell, text: Bytes): boolean {
  const [, name = text, index] = /^(\w+)\[(.*)\]$/.exec(text) ?? [];
  return index === undefined ? variables.get(name) !== undefined : variables.getElement(name, index) !== undefined;
}

function quoteExpression(text: Bytes): Bytes {
  return text.replace(/[.[\]*^$+?(){}|\\]/g, '\\$&');
}

/** Sets BASH_REMATCH to the match and its groups. */
function* matchExpression(shell: Shell, text: Bytes, expression: Bytes): Task<boolean> {
  const groups = searchExpression(text, expression);
  const elements = new Map((groups ?? []).map((group, index) => [String(index), group]));
  shell.variables.setArray('BASH_REMATCH', { isAssociative: false, elements });
  yield* shell.process.work(1);
  return groups !== undefined;
}
