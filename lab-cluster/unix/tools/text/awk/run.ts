// Runs an awk program: BEGIN, the rules for each record, END.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { type Code, lift, runCode } from './code.ts';
import { compileExpression } from './compile-expression.ts';
import { compileStatement, type Jump } from './compile-statement.ts';
import type { Cell, Runtime } from './runtime.ts';
import { compileTest, type Scope } from './scope.ts';
import type { AwkProgram, Rule } from './syntax.ts';
import { unset, type Value } from './value.ts';

const MAX_CALLS = 1000;

interface CompiledFunction {
  readonly parameterCount: number;
  readonly body: Code<Jump>;
}

interface CompiledRule {
  readonly kind: Rule['pattern']['kind'];
  readonly isSelected: Code<boolean>;
  readonly action: Code<Jump>;
}

/** A jump out of a function, to the rule that called it. */
class LongJump extends Error {
  readonly jump: Jump;

  constructor(jump: Jump) {
    super('a jump out of a function');
    this.jump = jump;
  }
}

export class AwkRun {
  readonly #runtime: Runtime;
  readonly #functions = new Map<Bytes, CompiledFunction>();
  readonly #rules: readonly CompiledRule[];

  constructor(program: AwkProgram, runtime: Runtime) {
    this.#runtime = runtime;
    const scope: Scope = {
      runtime,
      parameters: [],
      compile: compileExpression,
      call: (name, parameters) => this.#call(name, parameters),
    };
    for (const { name, parameters, body } of program.functions.values()) {
      this.#functions.set(name, {
        parameterCount: parameters.length,
        body: compileStatement(body, { ...scope, parameters }),
      });
    }
    this.#rules = program.rules.map(({ pattern, action }) => ({
      kind: pattern.kind,
      isSelected: compilePattern(pattern, scope),
      action: compileStatement(action ?? { kind: 'print', isFormatted: false, values: [], output: undefined }, scope),
    }));
  }

  /** Returns the exit code. */
  *run(): Task<number> {
    const runtime = this.#runtime;
    const rules = this.#rules;
    let jump = yield* this.#runRules(rules.filter(({ kind }) => kind === 'begin'));
    const main = rules.filter(({ kind }) => kind !== 'begin' && kind !== 'end');
    const ends = rules.filter(({ kind }) => kind === 'end');
    if (jump !== 'exit' && main.length + ends.length > 0) jump = yield* this.#runRecords(main);
    // An exit in BEGIN or a rule still runs END.
    yield* this.#runRules(ends);
    yield* runtime.streams.closeAll();
    return runtime.exitCode;
  }

  *#runRecords(rules: readonly CompiledRule[]): Task<Jump> {
    const runtime = this.#runtime;
    while (yield* runtime.nextRecord()) {
      const jump = yield* this.#runRules(rules);
      if (jump === 'exit') return jump;
      if (jump === 'nextfile') runtime.skipFile();
      if (runtime.io.isFull) yield* runtime.io.flush();
    }
    return undefined;
  }

  *#runRules(rules: readonly CompiledRule[]): Task<Jump> {
    try {
      for (const { isSelected, action } of rules) {
        if (!(isSelected.now === undefined ? yield* isSelected.wait() : isSelected.now())) continue;
        const jump = action.now === undefined ? yield* action.wait() : action.now();
        if (jump === 'next' || jump === 'nextfile' || jump === 'exit') return jump;
      }
      return undefined;
    } catch (error) {
      if (error instanceof LongJump) return error.jump;
      throw error;
    }
  }

  *#call(name: Bytes, given: readonly Cell[]): Task<Value> {
    const runtime = this.#runtime;
    const called = this.#functions.get(name);
    if (called === undefined) throw new ToolFailure('cmd. line:1: Call to undefined function');
    const frame = Array.from({ length: called.parameterCount }, (_, index): Cell => given[index] ?? { value: unset });
    const before = runtime.frame;
    runtime.depth += 1;
    // Simplified: real programs may recurse until the memory is full.
    if (runtime.depth > MAX_CALLS) throw new ToolFailure('functions call each other too often');
    runtime.frame = frame;
    runtime.returned = unset;
    const jump = yield* runCode(called.body);
    runtime.frame = before;
    runtime.depth -= 1;
    if (jump !== undefined && jump !== 'return') throw new LongJump(jump);
    const { returned } = runtime;
    runtime.returned = unset;
    return returned;
  }
}

function compilePattern(pattern: Rule['pattern'], scope: Scope): Code<boolean> {
  if (pattern.kind === 'test') return compileTest(pattern.test, scope);
  if (pattern.kind !== 'range') return { now: () => true };
  const [from, to] = [compileTest(pattern.from, scope), compileTest(pattern.to, scope)];
  let isInside = false;
  const enter: Code<boolean> = lift(from, (begins) => begins);
  return {
    *wait() {
      if (!isInside && !(yield* runCode(enter))) return false;
      isInside = !(yield* runCode(to));
      return true;
    },
  };
}
