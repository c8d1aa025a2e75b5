// Reads the facts about each field of Kubernetes' Go types from go-types.json, which scripts/generate/go-types.mjs
// writes. A function without a release sees the fields of all releases. That suits code that prints or merges objects,
// which are decoded already.
import { NEWEST_RELEASE, type Release } from '../releases/release.ts';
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
const paths = new Map(
  packages.flatMap(([path, { structs }]) => Object.keys(structs).map((name) => [name, path] as const)),
);
const atomic = new Set(packages.flatMap(([, one]) => one.atomic));
const unions = new Set(packages.flatMap(([, one]) => one.unions));
const structs = new Map(packages.flatMap(([, one]) => Object.entries(one.structs)));
const named = new Map(packages.flatMap(([, one]) => Object.entries(one.named)));
const fieldsOfStructs = new Map<string, readonly (GoField | GoEmbedded)[]>();

/** The first and the last minor that have a field or a definition. */
const LIFETIME = / (since|until)=(\S+)/g;

function hasLifetime(text: string): boolean {
  return text.includes(' since=') || text.includes(' until=');
}

function isIn(part: string, { tables }: Release): boolean {
  return [...part.matchAll(LIFETIME)].every(([, bound, named]) => {
    const place = tables.findIndex(({ minor }) => minor === named);
    return bound === 'since' ? place >= 0 : place < 0 || place === tables.length - 1;
  });
}

function partsIn(text: string, release: Release): readonly string[] {
  return text
    .split('; ')
    .flatMap((part) => (!hasLifetime(part) ? part : isIn(part, release) ? part.replace(LIFETIME, '') : []));
}

/** All facts as one text, to detect changes. */
export function goTypesText(): string {
  return [...structs, ...named].join('\n');
}

export function goStructNames(): readonly string[] {
  return [...structs.keys()];
}

/** The fields in the order of their definition. Undefined for an unknown struct. */
export function goFieldsOf(struct: string, release?: Release): readonly (GoField | GoEmbedded)[] | undefined {
  const text = structs.get(struct);
  if (text === undefined) return undefined;
  const isOwn = release !== undefined && hasLifetime(text);
  const key = isOwn ? `${struct} ${release.minor}` : struct;
  let fields = fieldsOfStructs.get(key);
  if (fields === undefined)
    fieldsOfStructs.set(key, (fields = isOwn ? partsIn(text, release).map(readField) : fieldsOfAll(text)));
  return fields;
}

/**
 * Each field in its oldest form. One that some releases lack counts as a pointer, so that it is printed only if it is
 * set.
 */
function fieldsOfAll(text: string): readonly (GoField | GoEmbedded)[] {
  const parts = text === '' ? [] : text.split('; ');
  return parts.flatMap((part) => {
    if (!hasLifetime(part)) return readField(part);
    const field = readField(part.replace(LIFETIME, ''));
    if ('embedded' in field) return field;
    const forms = parts.filter((other) => other.split(/[?! ]/, 1)[0] === field.name);
    if (forms[0] !== part) return [];
    const isPartial = part.includes(' since=') || forms.at(-1)?.includes(' until=') === true;
    return isPartial ? { ...field, isPointer: true, omitEmpty: true } : field;
  });
}

/**
 * Parses a field like `ports? 6 []ContainerPort merge=containerPort`, or an embedded struct like
 * `+LocalObjectReference 1`.
 */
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
export function goNamed(name: string, release?: Release): GoNamed | undefined {
  const text = named.get(name) ?? '';
  const [own = ''] = hasLifetime(text) ? partsIn(text, release ?? NEWEST_RELEASE) : [text];
  const [, sort, type, constants = ''] = /^(\w+) (\S+)(?: (.*))?$/.exec(own) ?? [];
  return type === undefined
    ? undefined
    : { type, isEnum: sort === 'enum', constants: constants === '' ? [] : constants.split('|') };
}

/** Whether the struct has a single owner as a whole. */
export function isAtomic(struct: string): boolean {
  return atomic.has(struct);
}

export function isUnion(struct: string): boolean {
  return unions.has(struct);
}

/** The struct of a kind's objects. Undefined for unknown kinds, and for types that all kinds share, such as Table. */
export function structNameOfKind({
  apiVersion,
  kind,
}: {
  readonly apiVersion: string;
  readonly kind: string;
}): string | undefined {
  const [, group = 'core', version = ''] = /^(?:([^./]+)[^/]*\/)?(\w+)$/.exec(apiVersion) ?? [];
  const own =
    group === 'meta' ? {} : (packages.find(([path]) => path.endsWith(`/${group}/${version}`))?.[1].structs ?? {});
  return [kind, `${group}.${kind}`, `${version}.${kind}`].find((name) => own[name] !== undefined);
}

/**
 * Whether the release has the kind in this version. A feature gate can be older than the version that the lab serves.
 */
export function hasGoType(kind: { readonly apiVersion: string; readonly kind: string }, release: Release): boolean {
  const [header = ''] = structs.get(structNameOfKind(kind) ?? '')?.split('; ', 1) ?? [];
  return isIn(header, release);
}

/** The struct's name in OpenAPI: `io.k8s.api.apps.v1.Deployment`. */
export function definitionName(struct: string): string {
  const path = paths.get(struct) ?? 'k8s.io/api/core/v1';
  return `io.${path.replace(/^k8s\.io/, 'k8s').replaceAll('/', '.')}.${struct.slice(struct.lastIndexOf('.') + 1)}`;
}
