// The types and the function that only the mutations of a policy can use. Models apiserver/pkg/cel/mutation and
// library/jsonpatch.go.
import { traverses } from '../cost.ts';
import { overload, type Overload } from '../overload.ts';
import { type CelType, DYN, STRING, structType } from '../types.ts';

/** Upstream gives an unknown field a type without a name. */
export const JSON_PATCH: CelType = structType('JSONPatch', (field) =>
  field === 'value' ? DYN : ['op', 'path', 'from'].includes(field) ? STRING : structType(''),
);

export const MUTATION_FUNCTIONS: readonly Overload[] = [
  overload(
    'jsonpatch.escapeKey(string): string',
    (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
    traverses(0),
  ),
];

/** `Object` and its parts accept any field, because one policy can match many kinds. */
export function mutationType(name: string): CelType | undefined {
  if (name === JSON_PATCH.name) return JSON_PATCH;
  return /^Object(?:\.|$)/.test(name) ? structType(name, () => DYN) : undefined;
}
