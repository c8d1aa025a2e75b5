// Evaluates expressions that call nothing, such as `total + i * 2`. They cannot wait, so they need no task, which makes
// loops much faster.
import { getAttribute } from './attributes.ts';
import { raise } from './errors.ts';
import { callCarefully, type Frame, type Interpreter } from './interpreter.ts';
import { getItem } from './items.ts';
import { lookUp } from './names.ts';
import { binary, compare, truthOf, unary } from './operators.ts';
import type { Expression, Span } from './syntax.ts';
import { Tuple, type Value } from './values.ts';

export function isQuick(node: Expression): boolean {
  node.isQuick ??= hasOnlyQuickParts(node);
  return node.isQuick;
}

function hasOnlyQuickParts(node: Expression): boolean {
  switch (node.kind) {
    case 'constant':
    case 'name':
      return true;
    case 'binary':
    case 'and':
    case 'or':
      return isQuick(node.left) && isQuick(node.right);
    case 'unary':
      return isQuick(node.operand);
    case 'compare':
      return isQuick(node.first) && node.rest.every(({ right }) => isQuick(right));
    case 'attribute':
      return isQuick(node.object);
    case 'subscript':
      return isQuick(node.object) && isQuick(node.index);
    case 'conditional':
      return isQuick(node.test) && isQuick(node.yes) && isQuick(node.no);
    case 'tuple':
      return node.items.every(isQuick);
    default:
      return false;
  }
}

/** Notes where the program is, for a traceback. `mark`: the part that an error is about. */
export function at<T>(frame: Frame, place: Span, act: () => T, mark?: Span): T {
  frame.at = place;
  frame.mark = mark;
  return callCarefully(act);
}

/** The part of a call or index behind its object. */
export function after({ at: { endLine, endColumn } }: Expression, whole: Span): Span {
  return { ...whole, line: endLine, column: endColumn };
}

/** `node`: an expression for which `isQuick` is true. */
export function evaluateNow(run: Interpreter, node: Expression, frame: Frame): Value {
  const now = (part: Expression): Value => evaluateNow(run, part, frame);
  switch (node.kind) {
    case 'constant':
      return node.value;
    case 'name':
      return lookUp(run, frame, node.name, node.at);
    case 'binary': {
      const left = now(node.left);
      const right = now(node.right);
      frame.at = node.at;
      frame.mark = node.sign;
      return binary(run, node.operator, left, right);
    }
    case 'unary': {
      const operand = now(node.operand);
      return at(frame, node.at, () => unary(run, node.operator, operand));
    }
    case 'and':
    case 'or': {
      const left = now(node.left);
      return truthOf(run, left) === (node.kind === 'or') ? left : now(node.right);
    }
    case 'compare': {
      let left = now(node.first);
      for (const { operator, right: next } of node.rest) {
        const right = now(next);
        const before = left;
        if (!at(frame, node.at, () => compare(run, operator, before, right))) return false;
        left = right;
      }
      return true;
    }
    case 'conditional':
      return now(truthOf(run, now(node.test)) ? node.yes : node.no);
    case 'tuple':
      return new Tuple(node.items.map(now));
    case 'attribute': {
      const object = now(node.object);
      return at(frame, node.at, () => getAttribute(run, object, node.name));
    }
    case 'subscript': {
      const object = now(node.object);
      const index = now(node.index);
      return at(frame, node.at, () => getItem(run, object, index), after(node.object, node.at));
    }
    default:
      return raise('SystemError', `the expression ${node.kind} can wait`);
  }
}
