// Assigns values to variables, elements and arrays.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { arithmeticVariables, expandArithmetic, expandFields, expandText } from '../expand/expand.ts';
import { calculate } from '../expand/arithmetic.ts';
import type { Shell } from '../shell.ts';
import type { ArrayAssignment, Assignment, Word } from '../syntax.ts';

const COUNTED_BYTES = 1 << 20;

export function* assign(shell: Shell, assignment: Assignment | ArrayAssignment): Task<void> {
  const { variables } = shell;
  const { name, isAppending } = assignment;
  if (assignment.kind === 'array-assignment') {
    yield* assignArray(shell, assignment);
    return;
  }
  const value = yield* expandText(shell, assignment.value);
  // Simplified: only the longest values count as memory of the shell.
  if (value.length >= COUNTED_BYTES) yield* shell.process.useMemory(value.length);
  if (assignment.index === undefined) {
    assignValue(shell, name, value, isAppending);
    return;
  }
  const index = yield* expandIndex(shell, name, assignment.index);
  const before = isAppending ? (variables.getElement(name, index) ?? '') : '';
  variables.setElement(name, index, integerOf(shell, name, before, value));
}

/** Assigns a text. Variables with the attribute `-i` calculate it. */
export function assignValue(shell: Shell, name: Bytes, value: Bytes, isAppending = false): void {
  const before = isAppending ? (shell.variables.get(name) ?? '') : '';
  shell.variables.set(name, integerOf(shell, name, before, value));
  if (shell.has('allexport')) shell.variables.change(name, { isExported: true });
  if (name === 'OPTIND') shell.optionLetter = 0;
}

function integerOf(shell: Shell, name: Bytes, before: Bytes, value: Bytes): Bytes {
  if (shell.variables.find(name)?.isInteger !== true) return before + value;
  return calculate(before === '' ? value : `(${before})+(${value})`, arithmeticVariables(shell)).toString();
}

export function* assignArray(shell: Shell, { name, elements, isAppending }: ArrayAssignment): Task<void> {
  const { variables } = shell;
  const before = variables.find(name)?.value;
  const isAssociative = typeof before === 'object' && before.isAssociative;
  const values = new Map<Bytes, Bytes>(isAppending ? variables.entries(name) : []);
  let next = isAssociative ? 0 : Math.max(-1, ...[...values.keys()].map(Number)) + 1;
  for (const { index, value } of elements) {
    if (index !== undefined) {
      const key = yield* expandIndex(shell, name, index);
      values.set(key, yield* expandText(shell, value));
      next = Number(key) + 1;
    } else for (const text of yield* expandFields(shell, [value])) values.set(String(next++), text);
  }
  variables.setArray(name, { isAssociative, elements: values });
}

function* expandIndex(shell: Shell, name: Bytes, index: Word): Task<Bytes> {
  const value = shell.variables.find(name)?.value;
  if (typeof value === 'object' && value.isAssociative) return yield* expandText(shell, index);
  const number = yield* expandArithmetic(shell, index);
  if (number >= 0n) return number.toString();
  const last = Number(shell.variables.entries(name).at(-1)?.[0] ?? -1);
  return String(last + 1 + Number(number));
}
