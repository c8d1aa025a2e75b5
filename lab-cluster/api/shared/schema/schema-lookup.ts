// Finds the schema's facts about a position in a document, for hover, completion and quick fixes. Only for built-in
// kinds.
import type { Kind } from '../../kind.ts';
import { BASE_RELEASE, type Release } from '../releases/release.ts';
import type { Path } from './field-path.ts';
import { goNamed } from './go-types.ts';
import { type FieldSchema, type StructSchema, type ValueSchema, structOfKind } from './schema-types.ts';
import { isSchemaUnion, unionFormOf } from './schema-unions.ts';

export interface KindInRelease extends Pick<Kind, 'apiVersion' | 'kind'> {
  /** Without it, the kind has the fields of all releases. */
  readonly release?: Release;
}

export interface FieldFacts {
  readonly name: string;
  /** The type that contains the field, for example `Container`. */
  readonly owner: string;
  /** The type for display: `string`, `integer`, `[]Container`, `map[string]string`, `PodSpec`. */
  readonly type: string;
  readonly required: boolean;
  /** All valid values, if the field has only a few. */
  readonly values: readonly string[];
  readonly isList: boolean;
  /** Whether the field, or each of its items, has fields. */
  readonly hasFields: boolean;
  /** Only for the fields of custom kinds, whose schema has the text. */
  readonly description?: string;
  readonly limits?: readonly (readonly [word: string, text: string])[];
}

/** The field at `path`. For an index or a key of a map, it is the field that holds the list or map. */
export function fieldAt(kind: KindInRelease, path: Path): FieldFacts | undefined {
  const found = find(structOfKind(kind, kind.release), path);
  return found?.field === undefined ? undefined : factsOf(found.field, kind.release);
}

/** The form of the value at `path` itself. */
export function formAt(kind: KindInRelease, path: Path): ValueSchema['form'] | undefined {
  const value = find(structOfKind(kind, kind.release), path)?.value;
  return value && (unionFormOf(value, {})?.schema ?? value).form;
}

export function fieldSchemaAt(kind: KindInRelease, path: Path): FieldSchema | undefined {
  return find(structOfKind(kind, kind.release), path)?.field;
}

/** The fields that an object at `path` can have: required ones first, then by name. */
export function fieldsAt(kind: KindInRelease, path: Path): readonly FieldFacts[] {
  const struct = structAt(kind, path);
  if (struct === undefined) return [];
  const fields = Object.values(struct.fields).map((field) => factsOf(field, kind.release));
  return fields.sort(requiredFirst);
}

export function requiredFirst(left: FieldFacts, right: FieldFacts): number {
  return Number(right.required) - Number(left.required) || (left.name < right.name ? -1 : 1);
}

/** The type of the object at `path`. For a list or map it is the type of its items. */
function structAt(kind: KindInRelease, path: Path): StructSchema | undefined {
  const found = find(structOfKind(kind, kind.release), path);
  return found === undefined ? undefined : innermostStruct(found.value);
}

interface Found {
  readonly field: FieldSchema | undefined;
  readonly value: ValueSchema;
}

function find(root: StructSchema | undefined, path: Path): Found | undefined {
  if (root === undefined) return undefined;
  let found: Found = { field: undefined, value: { form: 'struct', struct: root, goType: root.goName } };
  for (const step of path) {
    const value: ValueSchema = unionFormOf(found.value, typeof step === 'number' ? [] : {})?.schema ?? found.value;
    if (value.form === 'list') {
      if (typeof step !== 'number') return undefined;
      found = { field: found.field, value: value.item };
    } else if (value.form === 'map') {
      found = { field: found.field, value: value.item };
    } else if (value.form === 'struct') {
      const field: FieldSchema | undefined = value.struct.fields[step];
      if (field === undefined) return undefined;
      found = { field, value: field.value };
    } else {
      return undefined;
    }
  }
  return found;
}

function innermostStruct(value: ValueSchema): StructSchema | undefined {
  if (value.form === 'struct') return value.struct;
  const inner = value.form === 'scalar' ? unionFormOf(value, {})?.schema : value.item;
  return inner === undefined ? undefined : innermostStruct(inner);
}

function factsOf(field: FieldSchema, release: Release | undefined): FieldFacts {
  const { name, owner, value, required } = field;
  return {
    name,
    owner,
    type: printType(value),
    required,
    values: validValuesOf(field, release),
    isList: value.form === 'list',
    hasFields: innermostStruct(value) !== undefined,
  };
}

/** Types that accept only their constants, although the schema does not list them. */
const CLOSED_TYPES: ReadonlySet<string> = new Set([
  'ContainerRestartPolicy',
  'FSGroupPolicy',
  'LabelSelectorOperator',
  'VolumeLifecycleMode',
]);

/** The valid values of a field or of the items of its list. Empty if other values are valid too. */
export function validValuesOf(
  { owner, name, go }: Pick<FieldSchema, 'owner' | 'name' | 'go'>,
  release = BASE_RELEASE,
): readonly string[] {
  // Go has no named type for these two values.
  if (name === 'type' && owner === 'Event') return ['Normal', 'Warning'];
  const type = go.type.replace(/^\[\]/, '');
  const named = goNamed(type, release);
  return named !== undefined && (named.isEnum || CLOSED_TYPES.has(type)) ? named.constants : [];
}

const WORDS: Readonly<Record<string, string>> = {
  bool: 'boolean',
  int32: 'integer',
  int64: 'integer',
  double: 'number',
  Quantity: 'quantity',
  IntOrString: 'integer or string',
  Time: 'time',
  MicroTime: 'time',
  bytes: 'base64',
};

function printType(value: ValueSchema): string {
  switch (value.form) {
    case 'scalar':
      return isSchemaUnion(value) ? value.goType.slice('v1.'.length) : (WORDS[value.scalar] ?? value.scalar);
    case 'struct':
      return value.struct.goName;
    case 'list':
      return `[]${printType(value.item)}`;
    case 'map':
      return `map[string]${printType(value.item)}`;
  }
}
