// The fields of JSONSchemaProps that take a schema or something else. Models apiextensions/v1/marshal.go.
import { isPlainObject } from '../object/plain-object.ts';
import { readValue, type ValueSchema } from './schema-types.ts';

/** The Go type of each form, with the number of its field in protobuf. */
type Forms = Readonly<Partial<Record<'object' | 'list' | 'boolean', readonly [number: number, type: string]>>>;

const UNIONS: Readonly<Record<string, Forms>> = {
  'v1.JSONSchemaPropsOrArray': { object: [1, 'JSONSchemaProps'], list: [2, '[]JSONSchemaProps'] },
  'v1.JSONSchemaPropsOrBool': { boolean: [1, 'bool'], object: [2, 'JSONSchemaProps'] },
  'v1.JSONSchemaPropsOrStringArray': { object: [1, 'JSONSchemaProps'], list: [2, '[]string'] },
};

export interface UnionForm {
  readonly number: number;
  readonly schema: ValueSchema;
}

const known = new Map<readonly [number, string], UnionForm>();

export function isSchemaUnion({ goType }: Pick<ValueSchema, 'goType'>): boolean {
  return UNIONS[goType] !== undefined;
}

/** The form that `value` has. Undefined if the type is no union, or has no such form. */
export function unionFormOf({ goType }: Pick<ValueSchema, 'goType'>, value: unknown): UnionForm | undefined {
  const forms = UNIONS[goType];
  if (forms === undefined) return undefined;
  const form = isPlainObject(value)
    ? forms.object
    : Array.isArray(value)
      ? forms.list
      : typeof value === 'boolean'
        ? forms.boolean
        : undefined;
  return form === undefined ? undefined : read(form);
}

export function unionFormAt({ goType }: Pick<ValueSchema, 'goType'>, number: number): UnionForm | undefined {
  const form = Object.values(UNIONS[goType] ?? {}).find(([own]) => own === number);
  return form === undefined ? undefined : read(form);
}

function read(form: readonly [number, string]): UnionForm {
  let found = known.get(form);
  if (found === undefined) known.set(form, (found = { number: form[0], schema: readValue(form[1]) }));
  return found;
}
