// The order in which Go's encoder writes the fields of a struct: the order of their definition.
import { goFieldsOf } from '../schema/go-types.ts';

/** `kind` and `apiVersion` come first, unless the struct defines them itself. */
export function fieldOrder(struct: string): readonly string[] {
  const defined = definedFields(struct);
  return [...['kind', 'apiVersion'].filter((name) => !defined.includes(name)), ...defined];
}

function definedFields(struct: string): readonly string[] {
  return (goFieldsOf(struct) ?? []).flatMap((field) => {
    if (!('embedded' in field)) return field.name;
    return field.embedded === 'TypeMeta' ? [] : definedFields(field.embedded);
  });
}
