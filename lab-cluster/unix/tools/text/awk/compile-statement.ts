// Turns awk's statements into functions, and runs them.
import type { Task } from '../../../../base/sim/sim.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { type Code, choose, lift, liftAll, runCode } from './code.ts';
import { compileKey, compileTest, findCell, type Scope } from './scope.ts';
import { formatAwk } from './functions.ts';
import { arrayOf, valueOf } from './runtime.ts';
import type { Statement } from './syntax.ts';
import { toNumber, unset } from './value.ts';

/** How a statement ends: normally, or with a jump. */
export type Jump = 'break' | 'continue' | 'next' | 'nextfile' | 'return' | 'exit' | undefined;

const nothing: Code<Jump> = { now: () => undefined };
/** Runs of a loop between two reports of CPU time. */
const LOOPS = 1000;

export function compileStatement(statement: Statement, scope: Scope): Code<Jump> {
  const { runtime } = scope;
  switch (statement.kind) {
    case 'expression':
      return lift(scope.compile(statement.value, scope), () => undefined);
    case 'print':
      return compilePrint(statement, scope);
    case 'block':
      return inOrder(statement.statements.map((inner) => compileStatement(inner, scope)));
    case 'if': {
      const no = statement.no === undefined ? nothing : compileStatement(statement.no, scope);
      return choose(compileTest(statement.test, scope), compileStatement(statement.yes, scope), no);
    }
    case 'loop':
      return compileLoop(statement, scope);
    case 'forIn':
      return compileForIn(statement, scope);
    case 'delete': {
      const find = findCell(statement.array, scope);
      if (statement.index === undefined)
        return lift({ now: () => arrayOf(find()) }, (array) => {
          array.clear();
          return undefined;
        });
      return lift(compileKey(statement.index, scope), (key) => void arrayOf(find()).delete(key));
    }
    case 'exit':
      if (statement.value === undefined) return { now: () => 'exit' };
      return lift(scope.compile(statement.value, scope), (value) => {
        runtime.exitCode = toNumber(value) & 255;
        return 'exit';
      });
    case 'return': {
      const value = statement.value === undefined ? { now: () => unset } : scope.compile(statement.value, scope);
      return lift(value, (result) => {
        runtime.returned = result;
        return 'return';
      });
    }
    default: {
      const { kind } = statement;
      return { now: () => kind };
    }
  }
}

function inOrder(parts: readonly Code<Jump>[]): Code<Jump> {
  const plain = parts.flatMap(({ now }) => (now === undefined ? [] : [now]));
  if (plain.length === parts.length) {
    return {
      now() {
        for (const now of plain) {
          const jump = now();
          if (jump !== undefined) return jump;
        }
        return undefined;
      },
    };
  }
  return {
    *wait() {
      for (const part of parts) {
        const jump = yield* runCode(part);
        if (jump !== undefined) return jump;
      }
      return undefined;
    },
  };
}

function compileLoop(loop: Extract<Statement, { kind: 'loop' }>, scope: Scope): Code<Jump> {
  const [before, after] = [loop.before, loop.after].map((part) =>
    part === undefined ? nothing : compileStatement(part, scope),
  );
  const test: Code<boolean> = loop.test === undefined ? { now: () => true } : compileTest(loop.test, scope);
  const body = compileStatement(loop.body, scope);
  return {
    *wait() {
      yield* runCode(before ?? nothing);
      for (let count = 1; ; count++) {
        if ((loop.testsFirst || count > 1) && !(test.now?.() ?? (yield* runCode(test)))) return undefined;
        const jump = body.now === undefined ? yield* body.wait() : body.now();
        if (jump === 'break') return undefined;
        if (jump !== undefined && jump !== 'continue') return jump;
        if (after !== undefined && after !== nothing) yield* runCode(after);
        if (count % LOOPS === 0) yield* pause(scope, LOOPS / 5);
      }
    },
  };
}

/** Counts CPU time, and writes the output that has gathered. */
function* pause({ runtime }: Scope, steps: number): Task<void> {
  yield* runtime.io.process.work(steps);
  if (runtime.io.isFull) yield* runtime.io.flush();
}

function compileForIn(
  { variable, array, body: statement }: Extract<Statement, { kind: 'forIn' }>,
  scope: Scope,
): Code<Jump> {
  const [findVariable, findArray] = [findCell(variable, scope), findCell(array, scope)];
  const body = compileStatement(statement, scope);
  return {
    *wait() {
      const keys = arrayOf(findArray()).walk();
      for (const [index, key] of keys.entries()) {
        findVariable().value = key;
        const jump = body.now === undefined ? yield* body.wait() : body.now();
        if (jump === 'break') return undefined;
        if (jump !== undefined && jump !== 'continue') return jump;
        if (index % LOOPS === LOOPS - 1) yield* pause(scope, LOOPS / 5);
      }
      return undefined;
    },
  };
}

function compilePrint(
  { isFormatted, values, output }: Extract<Statement, { kind: 'print' }>,
  scope: Scope,
): Code<Jump> {
  const { runtime } = scope;
  const [field, record, numbers] = ['OFS', 'ORS', 'OFMT'].map((name) => runtime.global(name));
  if (field === undefined || record === undefined || numbers === undefined) throw new ToolFailure('no separators');
  const parts = values.map((value) => scope.compile(value, scope));
  const text = liftAll(parts, (results) => {
    if (isFormatted) return formatAwk(results[0] ?? '', results.slice(1), runtime);
    const end = runtime.text(valueOf(record));
    if (results.length === 0) return runtime.record.whole + end;
    return results.map((value) => runtime.printed(value, numbers)).join(runtime.text(valueOf(field))) + end;
  });
  if (output === undefined)
    return lift(text, (line) => {
      runtime.io.print(line);
      return undefined;
    });
  const target = scope.compile(output.target, scope);
  return {
    *wait() {
      const line = yield* runCode(text);
      yield* runtime.streams.write(output.mode, runtime.text(yield* runCode(target)), line);
      return undefined;
    },
  };
}
