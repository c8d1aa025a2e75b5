// Compiles pipelines to closures. Variables become numbered slots. Models the evaluation in text/template/exec.go.
import { BUILTINS, zeroOf } from './builtins.ts';
import { callFunction, type CallSite, type Expression } from './calls.ts';
import type { Frame, Value } from './frame.ts';
import { quoted } from './strings.ts';
import { type Command, lastEvaluated, type Operand, type Pipeline, type Range, textOfNode } from './syntax.ts';
import type { TemplateFunction } from './template-function.ts';
import { GoObject, isList, isMap, isTrue, typeOf, underlyingOf } from './values.ts';

export interface Variable {
  /** The dot is a variable named `.`. */
  readonly name: string;
  readonly slot: number;
  /** For an item in a `range`, the slot of its list or map. Go's errors name the declared type of the items. */
  readonly wholeSlot?: number | undefined;
}

export interface Scope {
  /** Those in sight, the innermost last. */
  readonly variables: Variable[];
  slots: number;
}

type Fields = Extract<Operand, { is: 'fields' }>;

/** A command gets the value of the previous one. */
type Stage = (frame: Frame, piped?: Value) => Value;

export function declare(scope: Scope, name: string, wholeSlot?: number): number {
  scope.variables.push({ name, slot: scope.slots, wholeSlot });
  return scope.slots++;
}

/** Also sets the pipeline's variables. */
export function compilePipeline(pipeline: Pipeline, scope: Scope, action: Range): Expression {
  const stages = pipeline.commands.map((command, at) =>
    compileCommand(command, scope, action, at > 0 ? 'piped' : 'first'),
  );
  const slots = pipeline.variables.map((name) =>
    pipeline.isAssignment ? variableOf(scope, name)?.slot : declare(scope, name),
  );
  const [only] = stages;
  if (stages.length === 1 && only !== undefined && slots.length === 0) return (frame) => only(frame) ?? undefined;
  return (frame) => {
    let value: Value;
    for (const stage of stages) value = stage(frame, value) ?? undefined;
    for (const slot of slots) {
      if (slot === undefined)
        frame.fail(`undefined variable: ${pipeline.variables[slots.indexOf(slot)]}`, {
          action,
          culprit: lastEvaluated(pipeline),
        });
      else frame.store(slot, value);
    }
    return value;
  };
}

export function variableOf(scope: Scope, name: string): Variable | undefined {
  return scope.variables.findLast((variable) => variable.name === name);
}

function compileCommand(command: Command, scope: Scope, action: Range, position: 'first' | 'piped'): Stage {
  const { first, args: operands } = command;
  const isPiped = position === 'piped';
  const takesArguments = first.is === 'function' || (first.is === 'fields' && first.names.length > 0);
  if (!takesArguments && (isPiped || operands.length > 0))
    return (frame) =>
      frame.fail(`can't give argument to non-function ${textOfNode(first)}`, {
        action,
        culprit: first.is === 'pipeline' ? command : first,
      });
  if (first.is === 'constant' && first.value === null)
    return (frame) => frame.fail('nil is not a command', { action, culprit: first });
  if (!takesArguments) return compileOperand(first, scope, action);
  const args = operands.map((operand) => compileOperand(operand, scope, action));
  const name = first.is === 'function' ? first.name : (first.names.at(-1) ?? '');
  const site: CallSite = {
    name,
    action,
    callee: first,
    command: first.is === 'function' ? command : first,
    operands,
    args,
    isPiped,
  };
  return first.is === 'fields' ? compileFields(first, scope, site) : compileCall(site);
}

function compileOperand(operand: Operand, scope: Scope, action: Range): Expression {
  if (operand.is === 'pipeline') return compilePipeline(operand, scope, action);
  if (operand.is === 'constant')
    return (frame) => {
      if (frame.tracer !== undefined) frame.tracer.last = { is: 'literal', site: frame.site(action) };
      return operand.value;
    };
  const name = operand.is === 'function' ? operand.name : (operand.names.at(-1) ?? '');
  const site: CallSite = { name, action, callee: operand, command: operand, operands: [], args: [], isPiped: false };
  return operand.is === 'fields' ? compileFields(operand, scope, site) : compileCall(site);
}

function compileCall(site: CallSite): Stage {
  const { name, args, isPiped, action, callee } = site;
  if (name !== 'and' && name !== 'or') {
    const builtin = BUILTINS[name] as TemplateFunction;
    return (frame, piped) => callFunction(frame, site, frame.run.functions[name] ?? builtin, piped);
  }
  const stopsAt = name === 'or';
  return (frame, piped) => {
    if (args.length === 0 && !isPiped)
      frame.fail(`wrong number of args for ${name}: want at least 1 got 0`, { action, culprit: callee });
    const pipedTrace = frame.tracer?.last;
    let value: Value;
    for (const arg of args) {
      value = arg(frame);
      if (isTrue(value) === stopsAt) return value;
    }
    if (isPiped && frame.tracer !== undefined) frame.tracer.last = pipedTrace;
    return isPiped ? piped : value;
  };
}

function compileFields(node: Fields, scope: Scope, site: CallSite): Stage {
  const { from, names } = node;
  const variable = typeof from === 'string' ? variableOf(scope, from) : undefined;
  const start =
    typeof from === 'string' ? compileVariable(variable, node, site.action) : compileOperand(from, scope, site.action);
  if (names.length === 0) return start;
  const last = names.length - 1;
  const hasArguments = site.isPiped || site.args.length > 0;
  return (frame, piped) => {
    const { tracer } = frame;
    const pipedTrace = tracer?.last;
    let value = start(frame);
    let holder = variable?.wholeSlot === undefined ? undefined : frame.slots[variable.wholeSlot];
    for (let at = 0; at <= last; at++) {
      const name = names[at] as string;
      const whole = value;
      value = whole instanceof Map && !(hasArguments && at === last) ? whole.get(name) : undefined;
      if (value === undefined) {
        const method = methodOf(frame, whole, name);
        if (method !== undefined) {
          if (tracer !== undefined) tracer.last = pipedTrace;
          value = callFunction(
            frame,
            at === last ? site : { ...site, name, operands: [], args: [], isPiped: false },
            method,
            piped,
          );
          holder = undefined;
          continue;
        }
        value = otherField(frame, { whole, name, holder, hasArguments: hasArguments && at === last }, site);
      }
      if (tracer !== undefined) tracer.last = tracer.partOf(frame.traced(whole), name);
      holder = whole;
    }
    return value;
  };
}

function compileVariable(variable: Variable | undefined, node: Fields, action: Range): Expression {
  if (variable === undefined)
    return (frame) => frame.fail(`undefined variable: ${node.from as string}`, { action, culprit: node });
  const { slot } = variable;
  return (frame) => {
    if (frame.tracer !== undefined) frame.tracer.last = frame.traces[slot];
    return frame.slots[slot];
  };
}

function methodOf(frame: Frame, whole: Value, name: string): TemplateFunction | undefined {
  if (isMap(whole)) return whole.goType === undefined ? undefined : frame.run.methodOf?.(whole, name);
  const methods = whole instanceof GoObject ? whole.parts.methods : undefined;
  return methods !== undefined && Object.hasOwn(methods, name) ? methods[name] : undefined;
}

interface Access {
  readonly whole: Value;
  readonly name: string;
  /** What `whole` was taken from. */
  readonly holder: Value;
  readonly hasArguments: boolean;
}

/** Everything but a method and a key that a map has. */
function otherField(frame: Frame, { whole, name, holder, hasArguments }: Access, { action, callee }: CallSite): Value {
  const { missingKey } = frame.run;
  const fail = (problem: string): never =>
    frame.fail(problem, { action, culprit: callee, inputs: [frame.traced(whole)] });
  if (whole === undefined)
    return missingKey === 'error' ? fail(`nil data; no entry for key ${quoted(name)}`) : undefined;
  if (whole === null) return fail(`nil pointer evaluating interface {}.${name}`);
  const map = underlyingOf(whole);
  if (isMap(map)) {
    if (hasArguments) fail(`${name} is not a method but has arguments`);
    if (map.has(name)) return map.get(name);
    return missingKey === 'error'
      ? fail(`map has no entry for key ${quoted(name)}`)
      : missingKey === 'zero'
        ? zeroOf(map.goType)
        : undefined;
  }
  const field = whole instanceof GoObject ? whole.parts.fields?.get(name) : undefined;
  const isBoxed = (isMap(holder) || isList(holder)) && !/\](string|int)$/.test(typeOf(holder));
  if (field === undefined)
    return fail(`can't evaluate field ${name} in type ${isBoxed ? 'interface {}' : typeOf(whole)}`);
  return hasArguments ? fail(`${name} has arguments but cannot be invoked as function`) : field;
}
