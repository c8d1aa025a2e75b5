// Writes the generated schemas in the notation of OpenAPI: descriptions, required fields, and how lists and maps are
// merged.
// Models kube-openapi's generator and the extensions that client-go reads.
// Simplified: the values of enumerations have no descriptions.
import type { Kind } from '../../../api/kind.ts';
import { BASE_RELEASE, type Release } from '../../../api/shared/releases/release.ts';
import { definitionName, type GoMarks, goNamed, isAtomic, isUnion } from '../../../api/shared/schema/go-types.ts';
import {
  defaultOf,
  emptyOf,
  type FieldSchema,
  isAlwaysThere,
  type Scalar,
  structOf,
  type ValueSchema,
} from '../../../api/shared/schema/schema-types.ts';
import { customListSchema, customName, customSchema } from './custom-schemas.ts';
import { DISCOVERY_SCHEMAS } from './discovery-schemas.ts';
import { prose } from './prose.ts';
import type { Dialect, Schema } from './schema-description.ts';
import { STANDARD_SCHEMAS } from './standard-schemas.ts';

const MARK = 'x-kubernetes-group-version-kind';
const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
const EXTENSIONS = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions';

/** Scalars that have their own type in upstream's schemas. */
const NAMED_SCALARS: Partial<Record<Scalar, string>> = {
  Quantity: 'io.k8s.apimachinery.pkg.api.resource.Quantity',
  IntOrString: 'io.k8s.apimachinery.pkg.util.intstr.IntOrString',
  Time: `${META}.Time`,
  MicroTime: `${META}.MicroTime`,
  any: 'io.k8s.apimachinery.pkg.runtime.RawExtension',
};

/** Enumerations that upstream's schemas do not list. */
const UNLISTED_ENUMS = new Set(['ReinvocationPolicyType', 'ScopeType']);

export interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** Collects the schemas that a document needs, with all schemas that they refer to. */
export class SchemaCollector {
  readonly release: Release;
  readonly #dialect: Dialect;
  readonly #schemas = new Map<string, Schema>();

  constructor(dialect: Dialect, release = BASE_RELEASE) {
    this.release = release;
    this.#dialect = dialect;
  }

  /** By full name, in alphabetical order. */
  get schemas(): Readonly<Record<string, Schema>> {
    return Object.fromEntries([...this.#schemas].sort(([left], [right]) => (left < right ? -1 : 1)));
  }

  /**
   * Adds a type of the generated schemas and returns its full name. `kinds` are the kinds that have this type. Clients
   * find the schema by them.
   */
  addType(type: string, kinds: readonly GroupVersionKind[] = []): string {
    const name = definitionName(type);
    const known = this.#schemas.get(name);
    // Stored before its fields are read, because types may contain themselves.
    if (known === undefined) this.#schemas.set(name, {});
    const schema = known ?? this.#describe(type);
    const marked = kinds.length === 0 || schema[MARK] !== undefined;
    const mark = marked ? {} : { [MARK]: kinds.map(({ group, kind, version }) => ({ group, kind, version })) };
    this.#schemas.set(name, { ...schema, ...mark });
    return name;
  }

  /** Adds the list of a kind. The generated schemas omit lists, because all are alike. */
  addList(type: string, { group, version, kind }: GroupVersionKind): string {
    const item = this.addType(type);
    const name = `${item}List`;
    if (this.#schemas.has(name)) return name;
    const list = type.replace(/\w+$/, (plain) => `${plain}List`);
    const text = (field: string): Schema => ({ ...described(`${list}.${field}`), type: 'string' });
    const properties = {
      apiVersion: text('apiVersion'),
      items: { ...described(`${list}.items`), type: 'array', items: this.#reference(item, '', true) },
      kind: text('kind'),
      metadata: this.#reference(this.addType('ListMeta'), prose(`${list}.metadata`), true),
    };
    this.#schemas.set(name, {
      ...described(list),
      type: 'object',
      required: ['items'],
      properties,
      [MARK]: [{ group, kind: `${kind}List`, version }],
    });
    return name;
  }

  /** Adds a custom kind and its list, and returns the full name of one of them. */
  addCustom(kind: Kind, wanted: 'object' | 'list'): string {
    const { custom } = kind;
    const [name, list] = [customName(kind, kind.kind), customName(kind, custom?.listKind ?? '')];
    if (custom !== undefined && !this.#schemas.has(name)) {
      const references = {
        dialect: this.#dialect,
        objectMeta: this.addType('ObjectMeta'),
        listMeta: this.addType('ListMeta'),
        refTo: (other: string) => this.refTo(other),
      };
      this.#schemas
        .set(name, customSchema(kind, custom, references))
        .set(list, customListSchema(kind, custom, references));
    }
    return wanted === 'list' ? list : name;
  }

  /** Adds a type that every API has, such as Status, Patch or Time. */
  addStandard(name: string): string {
    if (name === definitionName('ListMeta')) return this.addType('ListMeta');
    if (this.#schemas.has(name)) return name;
    const schema = (STANDARD_SCHEMAS[name] ?? DISCOVERY_SCHEMAS[name])?.(this.#dialect, (other) =>
      this.refTo(this.addStandard(other)),
    );
    this.#schemas.set(
      name,
      withProse(
        name.slice(name.lastIndexOf('.') + 1),
        schema ?? (name.startsWith(EXTENSIONS) ? {} : { type: 'object' }),
      ),
    );
    return name;
  }

  refTo(name: string): string {
    return `#/${this.#dialect === 'v2' ? 'definitions' : 'components/schemas'}/${name}`;
  }

  #describe(type: string): Schema {
    const struct = structOf(type, this.release);
    const fields = Object.values(struct?.fields ?? {}).sort((left, right) => (left.name < right.name ? -1 : 1));
    const required = requiredOf(type, this.release);
    return {
      ...described(type),
      type: 'object',
      ...(required.length === 0 ? {} : { required }),
      ...(fields.length === 0
        ? {}
        : { properties: Object.fromEntries(fields.map((field) => [field.name, this.#property(field)])) }),
      ...(isAtomic(type) ? { 'x-kubernetes-map-type': 'atomic' } : {}),
      ...unionOf(type),
      ...(isEmbeddedKind(type) ? { [MARK]: [{ group: '', kind: type, version: 'v1' }] } : {}),
    };
  }

  #property(field: FieldSchema): Schema {
    const { owner, name, value, go } = field;
    const { atomic, granular, replace, retainKeys } = go.marks;
    const words = enumOf(go.type, this.release);
    const description = prose(`${owner}.${name}`, this.release) + (words === undefined ? '' : listed(words));
    const schema =
      name === 'fieldsV1'
        ? this.#reference(this.addStandard(`${META}.FieldsV1`), description, false)
        : withItemWords(
            this.#value(value, description, isAlwaysThere(field)),
            enumOf(go.type.replace(/^(\[\]|map\[\w+\])/, ''), this.release),
          );
    const zero = this.#dialect === 'v3' && value.form === 'scalar' ? defaultOf(field) : undefined;
    const isList = value.form === 'list';
    return {
      ...schema,
      ...(zero === undefined ? {} : { default: zero }),
      ...(words === undefined ? {} : { enum: words }),
      ...(isList ? listExtensions(go.marks) : {}),
      ...(atomic === undefined
        ? {}
        : { [value.form === 'map' ? 'x-kubernetes-map-type' : 'x-kubernetes-list-type']: 'atomic' }),
      ...(granular === undefined ? {} : { 'x-kubernetes-map-type': 'granular' }),
      ...(replace === undefined ? {} : { 'x-kubernetes-patch-strategy': 'replace' }),
      ...(retainKeys === undefined || isList ? {} : { 'x-kubernetes-patch-strategy': 'retainKeys' }),
    };
  }

  #value(value: ValueSchema, description: string, always: boolean): Schema {
    const text = description === '' ? {} : { description };
    switch (value.form) {
      case 'struct':
        return this.#reference(this.addType(value.struct.name), description, always);
      case 'list':
        return { ...text, type: 'array', items: this.#item(value.item) };
      case 'map':
        return { ...text, type: 'object', additionalProperties: this.#item(value.item) };
      case 'scalar': {
        const name =
          value.scalar === 'any' && value.goType.startsWith('v1.JSON')
            ? `${EXTENSIONS}.${value.goType}`
            : NAMED_SCALARS[value.scalar];
        return name === undefined
          ? { ...text, ...scalarSchema(value.scalar) }
          : this.#reference(this.addStandard(name), description, false);
      }
    }
  }

  /** The schema of the items in a list or map. */
  #item(value: ValueSchema): Schema {
    const schema = this.#value(value, '', value.form === 'struct');
    const zero = this.#dialect === 'v3' && value.form === 'scalar' ? emptyOf(value.scalar) : undefined;
    return zero === undefined ? schema : { ...schema, default: zero };
  }

  /** In version 3 nothing may be next to a reference. So descriptions and defaults need an `allOf` around it. */
  #reference(name: string, description: string, always: boolean): Schema {
    const $ref = this.refTo(name);
    const text = description === '' ? {} : { description };
    if (this.#dialect === 'v2') return { ...text, $ref };
    if (description === '' && !always) return { $ref };
    return { ...text, ...(always ? { default: {} } : {}), allOf: [{ $ref }] };
  }
}

/** The values in alphabetical order. Undefined if the type also accepts others. */
function enumOf(type: string, release: Release): readonly string[] | undefined {
  const named = UNLISTED_ENUMS.has(type) ? undefined : goNamed(type, release);
  return named?.isEnum === true ? named.constants.toSorted() : undefined;
}

/** Whether a kind is embedded in others, like a claim in a StatefulSet. Upstream marks such kinds too. */
function isEmbeddedKind(type: string): boolean {
  const fields = structOf(type)?.fields ?? {};
  return (
    definitionName(type) === `io.k8s.api.core.v1.${type}` &&
    'apiVersion' in fields &&
    'kind' in fields &&
    'metadata' in fields
  );
}

/** The description of a type or field, if there is one. */
function described(key: string): Schema {
  const description = prose(key);
  return description === '' ? {} : { description };
}

function withProse(type: string, { properties, ...schema }: Schema): Schema {
  if (properties === undefined) return { ...described(type), ...schema };
  const fields = Object.entries(properties as Readonly<Record<string, Schema>>);
  return {
    ...described(type),
    ...schema,
    properties: Object.fromEntries(
      fields.map(([name, field]) => [name, { ...described(`${type}.${name}`), ...field }]),
    ),
  };
}

function listed(words: readonly string[]): string {
  return `\n\nPossible enum values:\n${words.map((word) => ` - \`"${word}"\``).join('\n')}`;
}

function scalarSchema(scalar: Scalar): Schema {
  switch (scalar) {
    case 'bool':
      return { type: 'boolean' };
    case 'int32':
    case 'int64':
      return { type: 'integer', format: scalar };
    case 'double':
      return { type: 'number', format: 'double' };
    case 'bytes':
      return { type: 'string', format: 'byte' };
    case 'any':
      return { type: 'object' };
    case 'string':
    case 'Quantity':
    case 'IntOrString':
    case 'Time':
    case 'MicroTime':
      return { type: 'string' };
  }
}

function withItemWords(schema: Schema, words: readonly string[] | undefined): Schema {
  const place = 'items' in schema ? 'items' : 'additionalProperties';
  if (words === undefined || schema[place] === undefined) return schema;
  return { ...schema, [place]: { ...(schema[place] as Schema), enum: words } };
}

function unionOf(type: string): Schema {
  if (!isUnion(type)) return {};
  const fields = Object.values(structOf(type)?.fields ?? {});
  const discriminator = fields.find(({ go }) => go.marks.discriminator !== undefined)?.name;
  const others = fields.map(({ name }) => name).filter((name) => name !== discriminator);
  const goNames = Object.fromEntries(others.sort().map((name) => [name, `${name[0]?.toUpperCase()}${name.slice(1)}`]));
  return { 'x-kubernetes-unions': [{ discriminator, 'fields-to-discriminateBy': goNames }] };
}

function listExtensions({ keys, merge, retainKeys, set }: GoMarks): Schema {
  const strategy = [merge === undefined ? [] : 'merge', retainKeys === undefined ? [] : 'retainKeys'].flat().join(',');
  return {
    ...(keys === undefined ? {} : { 'x-kubernetes-list-map-keys': keys.split(',') }),
    'x-kubernetes-list-type': keys !== undefined ? 'map' : set !== undefined ? 'set' : 'atomic',
    ...(merge === undefined || merge === '' ? {} : { 'x-kubernetes-patch-merge-key': merge }),
    ...(strategy === '' ? {} : { 'x-kubernetes-patch-strategy': strategy }),
  };
}

/** The fields that the schema marks as required, in the order of the Go struct. */
function requiredOf(type: string, release: Release): readonly string[] {
  return Object.values(structOf(type, release)?.fields ?? {}).flatMap(({ name, go }) => (go.isRequired ? name : []));
}
