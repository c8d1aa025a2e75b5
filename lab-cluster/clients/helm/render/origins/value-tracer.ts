// Follows a chart's values through maps, lists and functions during a traced run. It only records; locate.ts reads the
// records.
import type { Value } from '../../../go-template/frame.ts';
import type { Trace, Traced, Tracer } from '../../../go-template/trace.ts';
import { type GoList, type GoMap, type GoValue, isList, isMap } from '../../../go-template/values.ts';

/** What Go prints for a missing value, and Helm removes. */
export const NO_VALUE = '<no value>';

type Container = GoMap | GoList;
type Call = Extract<Trace, { is: 'call' }>;
type Key = string | number;

/** They return one of their arguments. */
const CHOOSERS = new Set(['default', 'coalesce', 'required', 'ternary']);
const MAX_DEPTH = 50;

export class ValueTracer implements Tracer {
  last: Trace | undefined;
  /** The arguments of the function that is being called. */
  inputs: readonly Traced[] = [];
  /** An entry counts as long as the container still holds its value. */
  readonly #parts = new WeakMap<Container, Map<Key, Traced>>();
  readonly #wholes = new WeakMap<Container, Trace & { readonly is: 'data' }>();

  constructor(values: GoMap) {
    this.#register(values, { is: 'data', path: [] });
  }

  partOf({ value: whole, trace }: Traced, key: Key): Trace | undefined {
    if (!isContainer(whole)) return trace;
    const value = partAt(whole, key);
    const known = this.#parts.get(whole)?.get(key);
    if (known !== undefined && known.value === value) return known.trace;
    if (isContainer(value) && this.#wholes.has(value)) return this.#wholes.get(value);
    const data = this.#wholes.get(whole) ?? trace;
    return data?.is === 'data' ? { ...data, path: [...data.path, key] } : data;
  }

  call(call: Call, invoke: () => Value): Value {
    this.inputs = call.inputs;
    const result = invoke();
    if (call.name !== 'include' && call.name !== 'tpl') this.last = this.#traceOf(call, result);
    return result;
  }

  #traceOf(call: Call, result: Value): Trace | undefined {
    const { name, inputs } = call;
    const [first, second, third] = inputs;
    if (first === undefined) return call;
    if (name === 'index' || name === 'get') return this.#along(first, inputs.slice(1));
    if (name === 'dig') return this.#dug(inputs, result);
    if (name === 'set' && isMap(result) && third !== undefined) this.#note(result, second?.value as string, third);
    if (name === 'set' || name === 'unset') return first.trace;
    if (name === 'dict' && isMap(result)) {
      for (const [at, input] of inputs.entries())
        if (at % 2 === 1) this.#note(result, inputs[at - 1]?.value as string, input);
      return { ...call, inputs: inputs.filter((_, at) => at % 2 === 1) };
    }
    if (/^(must)?from(Yaml|Json)/i.test(name) && isContainer(result))
      return this.#register(result, { is: 'data', path: [], text: first });
    if (CHOOSERS.has(name)) return chosen(call, result);
    if (isContainer(result)) this.#adopt(result, inputs, 0);
    if (/^(must)?(first|last)$/i.test(name) && isList(first.value))
      return this.partOf(first, /first/i.test(name) ? 0 : first.value.length - 1);
    return isContainer(result) && inputs.length === 1 && isContainer(first.value) ? first.trace : call;
  }

  #along(start: Traced, keys: readonly Traced[]): Trace | undefined {
    return keys.reduce((whole: Traced, { value }): Traced => {
      const key =
        typeof value === 'string'
          ? value
          : Number(typeof value === 'object' && value !== null && 'value' in value ? value.value : value);
      return { value: isContainer(whole.value) ? partAt(whole.value, key) : undefined, trace: this.partOf(whole, key) };
    }, start).trace;
  }

  #dug(inputs: readonly Traced[], result: Value): Trace | undefined {
    const [fallback, map] = inputs.slice(-2);
    return map === undefined || fallback?.value === result ? fallback?.trace : this.#along(map, inputs.slice(0, -2));
  }

  #register(whole: Container, trace: Trace & { readonly is: 'data' }): Trace {
    this.#wholes.set(whole, trace);
    for (const [key, value] of whole.entries()) {
      const part = { ...trace, path: [...trace.path, key] };
      if (isContainer(value) && !this.#wholes.has(value)) this.#register(value, part);
      this.#note(whole, key, { value, trace: part });
    }
    return trace;
  }

  /** Finds the parts of a function's result among its arguments, as after `merge`, `omit`, `concat` or `deepCopy`. */
  #adopt(result: Container, inputs: readonly Traced[], depth: number): void {
    if (depth > MAX_DEPTH) return;
    const others = inputs.filter(({ value }) => value !== result);
    if (others.length === 0) return;
    const items = isList(result) ? this.#itemsOf(others) : undefined;
    for (const [key, value] of result.entries()) {
      const known = this.#parts.get(result)?.get(key);
      const candidates = others.flatMap((input) => {
        const part = isContainer(input.value) ? partAt(input.value, key) : undefined;
        return part === undefined ? [] : [{ value: part, trace: this.partOf(input, key) }];
      });
      const same =
        known?.value === value ? known : (candidates.find((part) => part.value === value) ?? items?.get(value));
      const found = same ?? (isContainer(value) ? candidates.find((part) => isContainer(part.value)) : undefined);
      if (found !== undefined) this.#note(result, key, { value, trace: found.trace });
      if (isContainer(value) && (same === undefined || same === known)) this.#adopt(value, candidates, depth + 1);
    }
  }

  #itemsOf(inputs: readonly Traced[]): ReadonlyMap<Value, Traced> {
    const items = new Map<Value, Traced>();
    for (const input of inputs) {
      items.set(input.value, input);
      if (!isContainer(input.value)) continue;
      for (const [key, value] of input.value.entries()) {
        const trace = this.partOf(input, key);
        items.set(value, { value, trace });
        if (typeof key === 'string') items.set(key, { value: key, trace });
      }
    }
    return items;
  }

  #note(whole: Container, key: Key, part: Traced): void {
    const parts = this.#parts.get(whole) ?? new Map<Key, Traced>();
    this.#parts.set(whole, parts.set(key, part));
  }
}

export function isContainer(value: Value): value is Container {
  return isMap(value) || isList(value);
}

export function partAt(whole: Container, key: Key): GoValue | undefined {
  return isMap(whole) ? whole.get(String(key)) : whole[Number(key)];
}

/** A value that is not set stays among the inputs, because the user could set it. */
function chosen(call: Call, result: Value): Trace | undefined {
  const { name, inputs } = call;
  const input =
    name === 'ternary' ? inputs[inputs[2]?.value === true ? 0 : 1] : inputs.findLast(({ value }) => value === result);
  const unset = inputs.filter((other) => other !== input && (other.value ?? null) === null);
  return input === undefined
    ? call
    : unset.length === 0 || isContainer(result)
      ? input.trace
      : { ...call, inputs: [input, ...unset] };
}
