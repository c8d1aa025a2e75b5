// `map`: a variable whose value depends on another one.
import type { Bytes } from '../../program.ts';
import type { Directive } from './configuration.ts';
import { matchOf } from './scope.ts';

export interface VariableMap {
  readonly source: Bytes;
  readonly entries: readonly (readonly [pattern: Bytes, value: Bytes])[];
}

/** By the name of the variable, without `$`. */
export function readMaps(directives: readonly Directive[]): ReadonlyMap<Bytes, VariableMap> {
  return new Map(
    directives.map(({ values: [source = '', name = ''], block = [] }) => {
      const entries = block
        .filter((entry) => entry.values.length > 0)
        .map((entry) => [entry.name, entry.values[0] ?? ''] as const);
      return [name.slice(1), { source, entries }];
    }),
  );
}

/** An exact text comes first, then regular expressions, then `default`. */
export function mappedValue({ entries }: VariableMap, text: Bytes): Bytes {
  const exact = entries.find(
    ([pattern]) => pattern.replace(/^\\/, '').toLowerCase() === text.toLowerCase() && pattern !== 'default',
  );
  const found =
    exact ??
    entries.find(
      ([pattern]) =>
        pattern.startsWith('~') && matchOf(pattern.replace(/^~\*?/, ''), text, pattern.startsWith('~*')) !== undefined,
    );
  return (found ?? entries.find(([pattern]) => pattern === 'default'))?.[1] ?? '';
}
