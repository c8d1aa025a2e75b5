// Maps the field numbers of a protobuf message to the fields of its struct.
import { type GoEmbedded, type GoField, goFieldsOf } from '../../../api/shared/schema/go-types.ts';

type NumberedField = GoField | GoEmbedded;

const known = new Map<string, ReadonlyMap<number, NumberedField>>();

/** Sorted by number. Empty for structs that have no protobuf message. */
export function fieldNumbers(struct: string): ReadonlyMap<number, NumberedField> {
  let fields = known.get(struct);
  if (fields === undefined) {
    const numbered = (goFieldsOf(struct) ?? []).flatMap((field) =>
      field.number === undefined ? [] : [[field.number, field] as const],
    );
    fields = new Map(numbered.sort(([left], [right]) => left - right));
    known.set(struct, fields);
  }
  return fields;
}
