// Reads the facts about each field of Kubernetes' Go types from go-types.json, which scripts/generate-go-types.mjs writes.
import data from './go-types.json' with { type: 'json' };

export interface GoField {
  /** In JSON. */
  readonly name: string;
  /** The field's number in protobuf. Undefined if the type has no protobuf messages. */
  readonly number: number | undefined;
  /** The Go type without the asterisk of a pointer: `[]Container`, `map[string]string`. */
  readonly type: string;
  readonly isPointer: boolean;
  /** Whether JSON omits the field when it is empty. */
  readonly omitEmpty: boolean;
  /** Whether the schema lists the field as required. */
  readonly isRequired: boolean;
  readonly marks: GoMarks;
}

/** Facts from a field's tags and comments. A mark without a value is ''. */
export interface GoMarks {
  /** The key by which a strategic merge patch merges the list, or '' for a list of plain values. */
  readonly merge?: string;
  /** The patch lists the keys to keep, and the others are removed. */
  readonly retainKeys?: string;
  /** The patch replaces the struct as a whole. */
  readonly replace?: string;
  /** The fields that identify an item for server-side apply, separated by commas. */
  readonly keys?: string;
  readonly set?: string;
  /** Whether the field has one owner as a whole or an owner for each part, if this differs from its type. */
  readonly atomic?: string;
  readonly granular?: string;
  /** In JSON. */
  readonly default?: string;
  /** This field selects the one field of a union that is used. */
  readonly discriminator?: string;
}

/** An embedded struct, whose fields belong to the struct around it. In protobuf it is a message with a number. */
export interface GoEmbedded {
  readonly embedded: string;
  readonly number: number | undefined;
}

/** A named type that is based on another type. */
export interface GoNamed {
  readonly type: string;
  /** Whether the schema lists the type's constants. */
  readonly isEnum: boolean;
  readonly constants: readonly string[];
}

interface GoPackage {
  readonly structs: Readonly<Record<string, string>>;
  readonly named: Readonly<Record<string, string>>;
  readonly atomic: readonly string[];
  readonly unions: readonly string[];
}

const packages: readonly (readonly [path: string, GoPackage])[] = Object.entries(data.packages);
const paths = new Map(packages.flatMap(([path, { structs }]) => Object.keys(structs).map((name) => [name, path] as const)));
const atomic = new Set(packages.flatMap(([, one]) => one.atomic));
const unions = new Set(packages.flatMap(([, one]) => one.unions));
const structs = new Map(packages.flatMap(([, one]) => Object.entries(one.structs)));
const named = new Map(packages.flatMap(([, one]) => Object.entries(one.named)));
const fieldsOfStructs = new Map<string, readonly (GoField | GoEmbedded)[]>();

/** All facts as one text, to detect changes. */
export function goTypesText(): string {
  return [...structs, ...named].join('\n');
}

export function goStructNames(): readonly string[] {
  return [...structs.keys()];
}

/** The fields in the order of their definition. Undefined for an unknown struct. */
export function goFieldsOf(struct: string): readonly (GoField | GoEmbedded)[] | undefined {
  let fields = fieldsOfStructs.get(struct);
  const text = structs.get(struct);
  if (fields !== undefined || text === undefined) return fields;
  fields = text === '' ? [] : text.split('; ').map(readField);
  fieldsOfStructs.set(struct, fields);
  return fields;
}

/** Parses a field like `ports? 6 []ContainerPort merge=containerPort`, or an embedded struct like `+LocalObjectReference 1`. */
function readField(text: string): GoField | GoEmbedded {
  const [start = '', place = '', type = '', ...marks] = text.split(' ');
  const number = /^\d+$/.test(place) ? Number(place) : undefined;
  if (start.startsWith('+')) return { embedded: start.slice(1), number };
  return {
    name: start.replace(/[?!]+$/, ''),
    number,
    type: type.replace(/^\*/, ''),
    isPointer: type.startsWith('*'),
    omitEmpty: start.includes('?'),
    isRequired: start.endsWith('!'),
    marks: Object.fromEntries(marks.map((mark) => /^(\w+)=?(.*)$/.exec(mark)?.slice(1) ?? [])) as GoMarks,
  };
}

/** Parses a named type like `enum string Always|Never`. */
export function goNamed(name: string): GoNamed | undefined {
  const [, sort, type, constants = ''] = /^(\w+) (\S+)(?: (.*))?$/.exec(named.get(name) ?? '') ?? [];
  return type === undefined ? undefined : { type, isEnum: sort === 'enum', constants: constants === '' ? [] : constants.split('|') };
}

/** Whether the struct has a single owner as a whole. */
export function isAtomic(struct: string): boolean {
  return atomic.has(struct);
}

export function isUnion(struct: string): boolean {
  return unions.has(struct);
}

/** The struct of a kind's objects. Undefined for unknown kinds, and for types that all kinds share, such as Table. */
export function structNameOfKind({ apiVersion, kind }: { readonly apiVersion: string; readonly kind: string }): string | undefined {
  const [, group = 'core', version = ''] = /^(?:([^./]+)[^/]*\/)?(\w+)$/.exec(apiVersion) ?? [];
  const own = group === 'meta' ? {} : (packages.find(([path]) => path.endsWith(`/${group}/${version}`))?.[1].structs ?? {});
  return [kind, `${group}.${kind}`, `${version}.${kind}`].find((name) => own[name] !== undefined);
}

/** The struct's name in OpenAPI: `io.k8s.api.apps.v1.Deployment`. */
export function definitionName(struct: string): string {
  const path = paths.get(struct) ?? 'k8s.io/api/core/v1';
  return `io.${path.replace(/^k8s\.io/, 'k8s').replaceAll('/', '.')}.${struct.slice(struct.lastIndexOf('.') + 1)}`;
}
