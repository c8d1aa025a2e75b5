// Compiles the body of a template to a closure that writes its output. Models walk of text/template/exec.go.
import { compilePipeline, declare, type Scope, variableOf } from './expressions.ts';
import { textOf } from './format.ts';
import { ExecError, type Frame, type Value } from './frame.ts';
import { quoted } from './strings.ts';
import {
  type Body,
  type Branch,
  lastEvaluated,
  type Pipeline,
  type Range,
  type Statement,
  type TemplateCall,
} from './syntax.ts';
import { CallError } from './template-function.ts';
import { Int64, integerOf, isList, isMap, isTrue, sortedKeys, underlyingOf } from './values.ts';

type Jump = 'break' | 'continue' | undefined;
type Step = (frame: Frame) => Jump;

interface Rounds {
  readonly count: number;
  readonly keys?: readonly string[];
  itemAt(index: number): Value;
}

const compiled = new WeakMap<Body, Step>();

/** A body is compiled when it first runs. */
export function runBody(frame: Frame): void {
  const { body } = frame.template;
  let step = compiled.get(body);
  if (step === undefined) {
    const variables = ['$', '.'].map((name, slot) => ({ name, slot }));
    step = compileBody(body, { variables, slots: variables.length });
    compiled.set(body, step);
  }
  step(frame);
}

function compileBody(body: Body, scope: Scope): Step {
  const steps = body.map((statement) => compileStatement(statement, scope));
  if (steps.length === 1) return steps[0] as Step;
  return (frame) => {
    for (const step of steps) {
      const jump = step(frame);
      if (jump !== undefined) return jump;
    }
    return undefined;
  };
}

/**
 * Most branches of a large chart never run, so a block is compiled when it is first entered. Its slots are free again
 * after it.
 */
function compileBlock(body: Body, { variables, slots }: Scope): Step {
  if (body.length === 0) return () => undefined;
  const scope = { variables: [...variables], slots };
  let step: Step | undefined;
  return (frame) => (step ??= compileBody(body, scope))(frame);
}

function compileStatement(statement: Statement, scope: Scope): Step {
  switch (statement.is) {
    case 'text':
      return (frame) => {
        frame.write(statement.text, statement);
        return undefined;
      };
    case 'break':
    case 'continue':
      return () => statement.is;
    case 'action':
      return compileAction(statement, scope);
    case 'template':
      return compileTemplateCall(statement, scope);
    case 'if':
    case 'with':
      return compileCondition(statement, { ...scope, variables: [...scope.variables] });
    case 'range':
      return compileRange(statement, { ...scope, variables: [...scope.variables] });
  }
}

function compileAction(action: Range & { readonly pipeline: Pipeline }, scope: Scope): Step {
  const { pipeline } = action;
  const evaluate = compilePipeline(pipeline, scope, action);
  if (pipeline.variables.length > 0) return (frame) => void evaluate(frame);
  return (frame) => {
    const value = evaluate(frame);
    const text =
      typeof value === 'string' ? value : value === undefined ? '<no value>' : printable(frame, value, action);
    frame.write(text, action, frame.tracer && frame.traced(value));
    frame.spend(text.length >> 7, action, pipeline);
    return undefined;
  };
}

function printable(frame: Frame, value: Value, action: Range & { readonly pipeline: Pipeline }): string {
  try {
    return textOf(value);
  } catch (error) {
    if (!(error instanceof RangeError || error instanceof CallError)) throw error;
    return frame.stop('the simulation limits the size and the depth of a value', { action, culprit: action.pipeline });
  }
}

function compileTemplateCall(call: TemplateCall, scope: Scope): Step {
  const evaluate = call.pipeline && compilePipeline(call.pipeline, scope, call);
  return (frame) => {
    const template =
      frame.run.find(call.name) ??
      frame.fail(`template ${quoted(call.name)} not defined`, { action: call, culprit: call });
    const dot = evaluate?.(frame);
    try {
      const text = frame.run.execute(template, dot, evaluate && frame.tracer?.last);
      frame.write(text, call, frame.tracer && frame.traced(text));
    } catch (error) {
      if (error instanceof ExecError) error.through.push(frame.site(call));
      else if (error instanceof CallError) frame.stop(error.message, { action: call, culprit: call });
      else if (error instanceof RangeError)
        frame.stop('the simulation limits how deep blocks and calls nest', { action: call, culprit: call });
      throw error;
    }
    frame.spend(1, call, call);
    return undefined;
  };
}

function compileCondition(branch: Branch, scope: Scope): Step {
  const evaluate = compilePipeline(branch.pipeline, scope, branch);
  const otherwise = compileBlock(branch.otherwise, scope);
  const dot = branch.is === 'with' ? declare(scope, '.') : undefined;
  const body = compileBlock(branch.body, scope);
  return (frame) => {
    const value = evaluate(frame);
    if (!isTrue(value)) return otherwise(frame);
    if (dot !== undefined) frame.store(dot, value);
    return body(frame);
  };
}

function compileRange(branch: Branch, scope: Scope): Step {
  const { pipeline } = branch;
  const evaluate = compilePipeline(pipeline, scope, branch);
  const otherwise = compileBlock(branch.otherwise, scope);
  const wholeSlot = scope.slots++;
  const [itemSlot, keySlot] = pipeline.variables
    .map((name, at) =>
      pipeline.isAssignment
        ? variableOf(scope, name)?.slot
        : declare(scope, name, at === pipeline.variables.length - 1 ? wholeSlot : undefined),
    )
    .reverse();
  const dot = declare(scope, '.', wholeSlot);
  const body = compileBlock(branch.body, scope);
  return (frame) => {
    const { tracer } = frame;
    const whole = frame.traced(evaluate(frame));
    const { count, keys, itemAt } = roundsOf(frame, whole.value, branch);
    if (count <= 0) return otherwise(frame);
    frame.slots[wholeSlot] = whole.value;
    for (let index = 0; index < count; index++) {
      frame.spend(1, branch, pipeline);
      const key = keys?.[index];
      const item = itemAt(index);
      if (tracer !== undefined) tracer.last = tracer.partOf(whole, key ?? index);
      frame.store(dot, item);
      if (itemSlot !== undefined) frame.store(itemSlot, item);
      if (tracer !== undefined && key === undefined) tracer.last = undefined;
      if (keySlot !== undefined) frame.store(keySlot, key ?? BigInt(index));
      if (body(frame) === 'break') break;
    }
    return undefined;
  };
}

function roundsOf(frame: Frame, given: Value, branch: Branch): Rounds {
  const value = underlyingOf(given) ?? [];
  if (isList(value)) return { count: value.length, itemAt: (index) => value[index] };
  if (isMap(value)) {
    const keys = sortedKeys(value);
    const items = keys.map((key) => value.get(key));
    return { count: keys.length, keys, itemAt: (index) => items[index] };
  }
  if (value instanceof Uint8Array) return { count: value.length, itemAt: (index) => BigInt(value[index] ?? 0) };
  const failure = { action: branch, culprit: lastEvaluated(branch.pipeline), inputs: [frame.traced(value)] };
  const count = integerOf(value) ?? frame.fail(`range can't iterate over ${textOf(value)}`, failure);
  if (branch.pipeline.variables.length > 1)
    frame.fail(`can't use ${count} to iterate over more than one variable`, failure);
  return {
    count: Number(count),
    itemAt: (index) => (value instanceof Int64 ? new Int64(BigInt(index)) : BigInt(index)),
  };
}
