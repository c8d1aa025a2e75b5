// A function that a template can call. The engine checks the number and the types of its arguments, as Go does.
import type { GoFunction, GoList, GoMap, GoObject, GoValue } from './values.ts';

/** What a function receives for each type of parameter. */
interface Arguments {
  any: GoValue;
  /** Tells a nil in a map from no value at all. */
  'reflect.Value': GoValue | undefined;
  string: string;
  bool: boolean;
  /** Exact up to 2^53. */
  int: number;
  uint32: number;
  int64: bigint;
  float64: number;
  /** `map[string]interface {}`. For nil, the function receives an empty map. */
  map: GoMap;
  /** `[]interface {}`. */
  list: GoList;
  '[]string': string[];
}

/** A name with a dot, such as `time.Time`, is the type of a `GoObject`. */
type ParameterType = keyof Arguments | `${string}.${string}`;

type ArgumentOf<Type> = Type extends keyof Arguments ? Arguments[Type] : GoObject;

type ArgumentsOf<Types extends readonly string[]> = Types extends readonly [
  infer First,
  ...infer Others extends readonly string[],
]
  ? First extends `...${infer Rest}`
    ? ArgumentOf<Rest>[]
    : [ArgumentOf<First>, ...ArgumentsOf<Others>]
  : [];

export type TemplateFunction = GoFunction;

export type TemplateFunctions = Readonly<Record<string, TemplateFunction>>;

/** `defineFunction(['int', 'string'], (count, text) => …)`. The last type can be variadic, as in `'...any'`. */
export function defineFunction<const Types extends readonly ParameterType[]>(
  types: Types,
  call: (...args: ArgumentsOf<Types>) => GoValue | undefined,
): TemplateFunction {
  const last = types.at(-1);
  const rest = last?.startsWith('...') === true ? last.slice(3) : undefined;
  return { parameters: rest === undefined ? types : types.slice(0, -1), rest, call: call as TemplateFunction['call'] };
}

/** An error or a panic of a function. The engine puts the position and `error calling NAME: ` before its message. */
export class CallError extends Error {}

export function failCall(message: string): never {
  throw new CallError(message);
}
