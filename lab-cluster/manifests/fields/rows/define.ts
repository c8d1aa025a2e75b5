// Defines rows of the table of fields. To add one, put it into the file of its kind, and use the field in
// testdata/every-field.yaml.
import type { PicturePart } from '../../../pictures/diagram-types.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import type { Field } from '../field.ts';

export type PartialRow = Omit<Row, 'kinds'>;

export function row(
  pattern: string,
  actors: readonly Actor[],
  part: PicturePart,
  sentences: Row['sentences'],
): PartialRow {
  return { pattern, actors, part, sentences };
}

export function evenIfEmpty(partial: PartialRow): PartialRow {
  return { ...partial, explainsEmpty: true };
}

/** The patterns of `rows` continue `prefix`. */
export function below(prefix: string, rows: readonly PartialRow[]): readonly PartialRow[] {
  return rows.map((each) => ({ ...each, pattern: `${prefix}.${each.pattern}` }));
}

export function rowsOf(kinds: readonly string[], rows: readonly PartialRow[]): readonly Row[] {
  return rows.map((each) => ({ ...each, kinds }));
}

/** The entry for a value that the user wrote, which may be a word such as `constructor`. */
export function entryOf<T>(entries: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(entries, key) ? entries[key] : undefined;
}

/** For a field with a few allowed values. Any other value gets no sentence. */
export function byValue(choices: (field: Field) => Readonly<Record<string, Sentences>>): Row['sentences'] {
  return (field) => entryOf(choices(field), field.text);
}
