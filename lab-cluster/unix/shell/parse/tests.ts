// Reads `[[ … ]]`: a syntax of its own in bash, and in ash an ordinary command whose `&&` and `||` mean `-a` and `-o`.
import type { TestCommand, TestExpression } from 'unbash';
import type { Command, Redirect, Test, Word } from '../syntax.ts';
import type { Source } from './source.ts';
import { createWord, readWord } from './words.ts';

export function readTest(source: Source, node: TestExpression): Test {
  switch (node.type) {
    case 'TestUnary':
      return { kind: 'unary', operator: node.operator, operand: readWord(source, node.operand) };
    case 'TestBinary':
      return {
        kind: 'binary',
        operator: node.operator,
        left: readWord(source, node.left),
        right: readWord(source, node.right),
      };
    case 'TestLogical':
      return {
        kind: 'logical',
        operator: node.operator,
        operands: node.operands.map((operand) => readTest(source, operand)),
      };
    case 'TestNot': {
      const operand = readTest(source, node.operand);
      return node.negations.length % 2 === 0 ? operand : { kind: 'not', operand };
    }
    case 'TestGroup':
      return readTest(source, node.expression);
  }
}

export function readTestAsCommand(source: Source, node: TestCommand): Command {
  const redirects: Redirect[] = [];
  const words = [plain('[['), ...flatten(source, node.expression, redirects), plain(']]')];
  return { kind: 'simple', line: source.lineAt(node.pos), assignments: [], words, redirects, alias: undefined };
}

function flatten(source: Source, node: TestExpression, redirects: Redirect[]): readonly Word[] {
  switch (node.type) {
    case 'TestUnary': {
      const operand = readWord(source, node.operand);
      // The parser adds `-n` to a word that stands alone.
      return node.pos === node.operand.pos ? [operand] : [plain(node.operator), operand];
    }
    case 'TestBinary': {
      const [left, right] = [readWord(source, node.left), readWord(source, node.right)];
      if (node.operator !== '<' && node.operator !== '>') return [left, plain(node.operator), right];
      redirects.push({ kind: 'file', operator: node.operator, descriptor: undefined, target: right });
      return [left];
    }
    case 'TestLogical': {
      const operator = plain(node.operator === '&&' ? '-a' : '-o');
      return node.operands.flatMap((operand, index) => [
        ...(index > 0 ? [operator] : []),
        ...flatten(source, operand, redirects),
      ]);
    }
    case 'TestNot':
      return [...node.negations.map(() => plain('!')), ...flatten(source, node.operand, redirects)];
    case 'TestGroup':
      source.report('unexpected word (expecting ")")', node.pos);
      return [];
  }
}

function plain(text: string): Word {
  return createWord([{ kind: 'text', text, isQuoted: true }]);
}
