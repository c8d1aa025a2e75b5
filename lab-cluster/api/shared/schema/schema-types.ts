// Builds a graph of the types of all kinds, from the Go types and some facts that only the server's behaviour shows.
// Each minor release has its own graph. Without a release, a type has the fields of all releases.
import type { Kind } from '../../kind.ts';
import type { Release } from '../releases/release.ts';
import { type GoField, goFieldsOf, goNamed, structNameOfKind } from './go-types.ts';

export type Scalar =
  | 'string'
  | 'bool'
  | 'int32'
  | 'int64'
  | 'double'
  | 'Quantity'
  | 'IntOrString'
  | 'Time'
  | 'MicroTime'
  | 'bytes'
  | 'any';

export type ValueSchema =
  | { readonly form: 'scalar'; readonly scalar: Scalar; readonly goType: string }
  | { readonly form: 'struct'; readonly struct: StructSchema; readonly goType: string }
  | { readonly form: 'list' | 'map'; readonly item: ValueSchema; readonly goType: string };

export interface FieldSchema {
  readonly name: string;
  /** The type that contains the field. */
  readonly owner: string;
  readonly value: ValueSchema;
  /** The server rejects an object without this field. */
  readonly required: boolean;
  /** Whether 0, false and "" are values of their own and do not mean that the field is absent. */
  readonly keepsZero: boolean;
  /** Whether every text is a valid value. */
  readonly isText: boolean;
  readonly go: GoField;
}

export interface StructSchema {
  /** For example `Container`. A name that several groups use has its group in front: `discovery.EndpointPort`. */
  readonly name: string;
  readonly goName: string;
  readonly fields: Readonly<Record<string, FieldSchema>>;
  /** Time fields that are printed as null when they are not set. */
  readonly printedTimes: readonly string[];
}

/** The Go types that are a single value in JSON. */
const SCALARS: Readonly<Record<string, { readonly scalar: Scalar; readonly goType: string }>> = {
  string: { scalar: 'string', goType: 'string' },
  bool: { scalar: 'bool', goType: 'bool' },
  int32: { scalar: 'int32', goType: 'int32' },
  int64: { scalar: 'int64', goType: 'int64' },
  float64: { scalar: 'double', goType: 'float64' },
  bytes: { scalar: 'bytes', goType: '[]uint8' },
  any: { scalar: 'any', goType: 'interface {}' },
  // The values in the schemas of CustomResourceDefinitions. schema-unions.ts says which forms the unions have.
  JSON: { scalar: 'any', goType: 'v1.JSON' },
  JSONSchemaPropsOrArray: { scalar: 'any', goType: 'v1.JSONSchemaPropsOrArray' },
  JSONSchemaPropsOrBool: { scalar: 'any', goType: 'v1.JSONSchemaPropsOrBool' },
  JSONSchemaPropsOrStringArray: { scalar: 'any', goType: 'v1.JSONSchemaPropsOrStringArray' },
  Quantity: { scalar: 'Quantity', goType: 'resource.Quantity' },
  IntOrString: { scalar: 'IntOrString', goType: 'intstr.IntOrString' },
  Time: { scalar: 'Time', goType: 'v1.Time' },
  MicroTime: { scalar: 'MicroTime', goType: 'v1.MicroTime' },
  'types.UID': { scalar: 'string', goType: 'types.UID' },
  'types.NodeName': { scalar: 'string', goType: 'types.NodeName' },
};

/** The server rejects objects without these fields, although the schema calls them optional. */
const REALLY_REQUIRED: ReadonlySet<string> = new Set([
  'ConfigMapVolumeSource.name',
  'Container.image',
  'ExecAction.command',
  'ObjectMeta.name',
  'PodTemplateSpec.spec',
  'SecretVolumeSource.secretName',
]);

/** The server accepts objects without these fields, although the schema calls them required. Go uses an empty value. */
const NOT_REALLY_REQUIRED: ReadonlySet<string> = new Set([
  'EndpointSlice.endpoints',
  'Event.metadata',
  'TopologySpreadConstraint.whenUnsatisfiable',
]);

/**
 * An empty list asks the server to forget who owns what. A StatefulSet's status always has its number of available
 * pods.
 */
const KEPT_WHEN_EMPTY: ReadonlySet<string> = new Set([
  'ObjectMeta.managedFields',
  'StatefulSetStatus.availableReplicas',
]);

interface Graph {
  readonly structs: Map<string, StructSchema>;
  readonly structsOfKinds: WeakMap<Pick<Kind, 'apiVersion' | 'kind'>, StructSchema>;
}

const graphs = new Map<string | undefined, Graph>();

function graphOf(release: Release | undefined): Graph {
  let graph = graphs.get(release?.minor);
  if (graph === undefined) graphs.set(release?.minor, (graph = { structs: new Map(), structsOfKinds: new WeakMap() }));
  return graph;
}

export function structOfKind(kind: Pick<Kind, 'apiVersion' | 'kind'>, release?: Release): StructSchema | undefined {
  const { structsOfKinds } = graphOf(release);
  let struct = structsOfKinds.get(kind);
  if (struct === undefined) {
    const name = structNameOfKind(kind);
    struct = name === undefined ? undefined : structOf(name, release);
    if (struct !== undefined) structsOfKinds.set(kind, struct);
  }
  return struct;
}

/** Finds a type by upstream's name, also for bodies that are not a kind: `structOf('Binding', release)`. */
export function structOf(name: string, release?: Release): StructSchema | undefined {
  const { structs } = graphOf(release);
  const known = structs.get(name);
  if (known !== undefined) return known;
  if (goFieldsOf(name) === undefined) return undefined;
  const fields: Record<string, FieldSchema> = Object.create(null) as Record<string, FieldSchema>;
  const printedTimes: string[] = [];
  const struct: StructSchema = { name, goName: plainName(name), fields, printedTimes };
  // Registered before its fields are read, because types can contain themselves.
  structs.set(name, struct);
  const oldest = new Map(allFieldsOf(name).map((go) => [go.name, go]));
  for (const go of allFieldsOf(name, release)) {
    const field = readField(name, go, oldest.get(go.name) ?? go, release);
    fields[field.name] = field;
    if (isPrintedTime(field)) printedTimes.push(field.name);
  }
  return struct;
}

/** The fields of a struct, including those of embedded structs. */
function allFieldsOf(struct: string, release?: Release): readonly GoField[] {
  return (goFieldsOf(struct, release) ?? []).flatMap((field) =>
    'embedded' in field ? allFieldsOf(field.embedded, release) : field,
  );
}

/**
 * Go prints unset times as null, even with omitempty, because they are structs. Times in metadata are omitted instead.
 */
export function isPrintedTime({ value, owner, go }: Pick<FieldSchema, 'value' | 'owner' | 'go'>): boolean {
  if (value.form !== 'scalar' || (value.scalar !== 'Time' && value.scalar !== 'MicroTime')) return false;
  return owner !== 'ObjectMeta' && !go.isPointer;
}

/** For a field with a struct, list or map: whether Go prints it even when it is not set. */
export function isAlwaysThere({ value, go }: Pick<FieldSchema, 'value' | 'go'>): boolean {
  return value.form === 'struct' ? !go.isPointer : value.form !== 'scalar' && !go.omitEmpty;
}

/**
 * Whether an empty list is printed as null. That is so without omitempty, because objects are stored as protobuf, which
 * has no empty lists. Reviews are never stored, so their lists stay empty.
 */
export function isNullable({ value, owner, go }: Pick<FieldSchema, 'value' | 'owner' | 'go'>): boolean {
  return value.form === 'list' && !go.omitEmpty && owner !== 'SubjectRulesReviewStatus';
}

/** The value that OpenAPI shows for an absent field, and that identifies a list item without it. */
export function defaultOf({ value, go }: FieldSchema): string | number | boolean | undefined {
  if (go.marks.default !== undefined) return JSON.parse(go.marks.default) as string | number | boolean;
  return value.form === 'scalar' && !go.isPointer && !go.omitEmpty ? emptyOf(value.scalar) : undefined;
}

export function emptyOf(scalar: Scalar): string | number | boolean | undefined {
  if (scalar === 'string') return '';
  if (scalar === 'bool') return false;
  return scalar === 'int32' || scalar === 'int64' ? 0 : undefined;
}

/** Releases correct the mark `required` for OpenAPI, but the server behaves as before. So the oldest mark counts. */
function readField(owner: string, go: GoField, { isRequired }: GoField, release?: Release): FieldSchema {
  const { name, isPointer } = go;
  const key = `${owner}.${name}`;
  const value = readValue(go.type, release);
  return {
    name,
    owner,
    value,
    isText: value.form === 'scalar' && value.scalar === 'string',
    required: REALLY_REQUIRED.has(key) || (isRequired && !NOT_REALLY_REQUIRED.has(key)),
    keepsZero: isPointer || isRequired || KEPT_WHEN_EMPTY.has(key),
    go,
  };
}

/** `shownAs`: the name in messages, for a type that only gives another one a new name. */
export function readValue(type: string, release?: Release, shownAs?: string): ValueSchema {
  const [, key, rest = ''] = /^(?:map\[(\S+?)\]|\[\])(.+)$/.exec(type) ?? [];
  if (rest !== '') {
    const item = readValue(rest.replace(/^\*/, ''), release);
    return key === undefined
      ? { form: 'list', item, goType: shownAs ?? `[]${item.goType}` }
      : { form: 'map', item, goType: shownAs ?? `map[${readValue(key).goType}]${item.goType}` };
  }
  const scalar = SCALARS[type];
  if (scalar !== undefined) return { form: 'scalar', scalar: scalar.scalar, goType: shownAs ?? scalar.goType };
  const named = goNamed(type);
  const goType = shownAs ?? goTypeOf(type);
  return named === undefined ? new StructValue(type, goType, release) : readValue(named.type, release, goType);
}

/** Reads its struct at the first use, because most types are never needed. */
class StructValue {
  readonly form = 'struct';
  readonly goType: string;
  readonly #name: string;
  readonly #release: Release | undefined;
  #struct: StructSchema | undefined;

  constructor(name: string, goType: string, release: Release | undefined) {
    this.#release = release;
    this.#name = name;
    this.goType = goType;
  }

  get struct(): StructSchema {
    return (this.#struct ??= requireStruct(this.#name, this.#release));
  }
}

/** The type's name with its package, which Go names after the version. */
function goTypeOf(name: string): string {
  return `${/^v\d\w*(?=\.)/.exec(name)?.[0] ?? 'v1'}.${plainName(name)}`;
}

function plainName(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

function requireStruct(name: string, release?: Release): StructSchema {
  const struct = structOf(name, release);
  if (struct === undefined) throw new Error(`go-types.json lacks ${name}`);
  return struct;
}
