// Sprig's functions that choose between values, and those that ask for a value's type.
import { defineFunction, type TemplateFunctions } from '../../go-template/template-function.ts';
import { type GoValue, isTrue, kindOf, typeOf } from '../../go-template/values.ts';
import { isDeepEqual } from './convert.ts';

export const defaultFunctions: TemplateFunctions = {
  default: defineFunction(['any', '...any'], (fallback, ...given) => (isTrue(given[0]) ? given[0] : fallback)),
  empty: defineFunction(['any'], isEmpty),
  coalesce: defineFunction(['...any'], (...values) => values.find(isTrue) ?? null),
  all: defineFunction(['...any'], (...values) => values.every(isTrue)),
  any: defineFunction(['...any'], (...values) => values.some(isTrue)),
  ternary: defineFunction(['any', 'any', 'bool'], (whenTrue, whenFalse, condition) =>
    condition ? whenTrue : whenFalse,
  ),
  typeOf: defineFunction(['any'], typeOf),
  typeIs: defineFunction(['string', 'any'], (type, value) => typeOf(value) === type),
  typeIsLike: defineFunction(['string', 'any'], (type, value) => [type, `*${type}`].includes(typeOf(value))),
  kindOf: defineFunction(['any'], kindOf),
  kindIs: defineFunction(['string', 'any'], (kind, value) => kindOf(value) === kind),
  deepEqual: defineFunction(['any', 'any'], isDeepEqual),
};

export function isEmpty(value: GoValue | undefined): boolean {
  return !isTrue(value);
}
