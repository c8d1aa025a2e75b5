// Calls a function or a method: checks its arguments, and turns its failure into Go's error. Models evalCall of
// text/template/exec.go.
import { ExecError, type Frame, type Value } from './frame.ts';
import { MAX_TEXT_LENGTH } from './limits.ts';
import { type Culprit, lastEvaluated, type Operand, type Range } from './syntax.ts';
import { CallError, type TemplateFunction } from './template-function.ts';
import type { Traced } from './trace.ts';
import { Int64, isList, isMap, nilIfEmpty, typeOf } from './values.ts';

export type Expression = (frame: Frame) => Value;

export interface CallSite {
  readonly name: string;
  readonly action: Range;
  /** The name of the function, and the whole command. */
  readonly callee: Operand;
  readonly command: Culprit;
  readonly operands: readonly Operand[];
  readonly args: readonly Expression[];
  /** The previous command of the pipeline gives the last argument. */
  readonly isPiped: boolean;
}

const TYPE_NAMES: Readonly<Record<string, string>> = { map: 'map[string]interface {}', list: '[]interface {}' };
const CONSTANT_NAMES: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int: 'integer',
  int64: 'integer',
  uint32: 'unsigned integer',
  float64: 'float',
};

export function callFunction(frame: Frame, site: CallSite, called: TemplateFunction, piped: Value): Value {
  const { tracer } = frame;
  const { parameters, rest } = called;
  const { args, operands, isPiped } = site;
  const count = args.length + (isPiped ? 1 : 0);
  if (rest === undefined ? count !== parameters.length : count < parameters.length) failCount(frame, site, called);
  const pipedTrace = tracer?.last;
  const inputs: Traced[] | undefined = tracer === undefined ? undefined : [];
  const values: unknown[] = [];
  let steps = 1;
  for (let at = 0; at < count; at++) {
    const operand = operands[at];
    const value = operand === undefined ? piped : (args[at] as Expression)(frame);
    inputs?.push({ value, trace: operand === undefined ? pipedTrace : tracer?.last });
    const type = parameters[at] ?? rest ?? 'any';
    const converted =
      type === 'any' ? (value ?? null) : operand?.is === 'constant' ? constantAs(type, value) : valueAs(type, value);
    if (converted === undefined && type !== 'reflect.Value')
      failType(frame, site, { at, type, value, input: inputs?.at(-1) });
    values.push(converted);
    steps += stepsFor(value);
  }
  let result: Value;
  try {
    result =
      tracer === undefined || inputs === undefined
        ? called.call(...(values as never[]))
        : tracer.call({ is: 'call', name: site.name, site: frame.site(site.action), inputs }, () =>
            called.call(...(values as never[])),
          );
  } catch (error) {
    failInside(frame, site, error, inputs);
  }
  if (typeof result === 'string' && result.length > MAX_TEXT_LENGTH)
    frame.stop(`the simulation limits a text to ${MAX_TEXT_LENGTH} characters`, {
      action: site.action,
      culprit: site.command,
    });
  frame.spend(steps + stepsFor(result), site.action, site.command);
  return result;
}

/** Most functions read the whole of a long text or list. */
function stepsFor(value: Value): number {
  return typeof value === 'string' ? value.length >> 7 : isList(value) ? value.length >> 6 : 0;
}

/** Undefined if the type does not fit. */
function valueAs(type: string, value: Value): unknown {
  switch (type) {
    case 'reflect.Value':
      return value;
    case 'string':
      return typeof value === 'string' ? value : undefined;
    case 'bool':
      return typeof value === 'boolean' ? value : undefined;
    case 'int':
      return typeof value === 'bigint' ? Number(value) : undefined;
    case 'int64':
      return value instanceof Int64 ? value.value : undefined;
    case 'float64':
      return typeof value === 'number' ? value : undefined;
    case 'map':
      if (value === undefined) return nilIfEmpty(new Map());
      return isMap(value) && (value.goType?.startsWith('map[') !== true || value.goType === TYPE_NAMES.map)
        ? value
        : undefined;
    case 'list':
    case '[]string':
      return value === undefined ? [] : typeOf(value) === (TYPE_NAMES[type] ?? type) ? value : undefined;
    default:
      return typeOf(value).replace('*', '') === type.replace('*', '') ? value : undefined;
  }
}

/** A literal number has no type of its own. */
function constantAs(type: string, value: Value): unknown {
  if (typeof value !== 'number' && typeof value !== 'bigint') return valueAs(type, value ?? undefined);
  if (type === 'reflect.Value') return value;
  if (type === 'float64') return Number(value);
  if (!Number.isInteger(Number(value))) return undefined;
  return type === 'int64'
    ? BigInt(value)
    : type === 'int' || (type === 'uint32' && value >= 0)
      ? Number(value)
      : undefined;
}

function failCount(
  frame: Frame,
  { name, action, callee, args, isPiped }: CallSite,
  { parameters, rest }: TemplateFunction,
): never {
  const counts =
    rest === undefined
      ? `${parameters.length} got ${args.length + Number(isPiped)}`
      : `at least ${parameters.length} got ${args.length}`;
  return frame.fail(`wrong number of args for ${name}: want ${counts}`, { action, culprit: callee });
}

interface WrongArgument {
  readonly at: number;
  readonly type: string;
  readonly value: Value;
  readonly input: Traced | undefined;
}

function failType(
  frame: Frame,
  { action, callee, operands }: CallSite,
  { at, type, value, input }: WrongArgument,
): never {
  const operand = operands[at];
  const failure = { action, culprit: lastEvaluated(operand ?? operands.at(-1) ?? callee), inputs: input && [input] };
  const wanted = TYPE_NAMES[type] ?? type;
  if (operand?.is === 'constant') {
    if (value === null) frame.fail(`cannot assign nil to ${wanted}`, failure);
    const word = CONSTANT_NAMES[type];
    frame.fail(
      word === undefined
        ? `can't handle ${operand.text} for arg of type ${wanted}`
        : `expected ${word}; found ${operand.text}`,
      failure,
    );
  }
  if (value === undefined) frame.fail(`invalid value; expected ${wanted}`, failure);
  return frame.fail(
    `wrong type for value; expected ${wanted}; got ${value === null ? 'interface {}' : typeOf(value)}`,
    failure,
  );
}

function failInside(
  frame: Frame,
  { name, action, command }: CallSite,
  error: unknown,
  inputs: readonly Traced[] | undefined,
): never {
  const failure = { action, culprit: command, inputs };
  if (error instanceof ExecError && error.isLimit) throw error;
  // A map can contain itself, and a function that walks it overflows the stack.
  if (error instanceof RangeError)
    frame.stop(`error calling ${name}: the simulation limits the size and the depth of a value`, failure);
  if (!(error instanceof CallError || error instanceof ExecError)) throw error;
  if (error.message.startsWith('the simulation limits')) frame.stop(`error calling ${name}: ${error.message}`, failure);
  return frame.fail(`error calling ${name}: ${error.message}`, { ...failure, cause: error });
}
