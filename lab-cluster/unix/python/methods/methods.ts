// How the methods of Python's own types are written.
import type { Task } from '../../../base/sim/sim.ts';
import { raise, typeName } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import type { Named, Value } from '../values.ts';

export interface Call {
  readonly run: Interpreter;
  readonly given: readonly Value[];
  readonly named: Named;
}

export type Methods = Readonly<Record<string, (call: Call, self: Value) => Value | Task<Value>>>;

/** An argument by its position or name. */
export function argument(
  { given, named }: Pick<Call, 'given' | 'named'>,
  position: number,
  name: string,
): Value | undefined {
  return given[position] ?? named.get(name);
}

export function textArgument(call: Pick<Call, 'given' | 'named'>, position: number, name = ''): string {
  const value = argument(call, position, name) ?? null;
  return typeof value === 'string' ? value : raise('TypeError', `expected str, not ${typeName(value)}`);
}

export function numberArgument(
  call: Pick<Call, 'given' | 'named'>,
  position: number,
  name: string,
  standard?: number,
): number {
  const value = argument(call, position, name);
  if ((value === undefined || value === null) && standard !== undefined) return standard;
  if (typeof value === 'bigint' || typeof value === 'number' || typeof value === 'boolean') return Number(value);
  return raise('TypeError', `expected a number, not ${typeName(value ?? null)}`);
}
