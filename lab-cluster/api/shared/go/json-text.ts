// Writes answers as JSON, character for character like Go's encoder: fields in the order of their type, sorted map
// keys, and escapes for HTML characters. Inside the lab objects keep the order in which they were sent.
// Models encoding/json, and the list items of apimachinery/pkg/runtime/serializer/json.
import { ManagedFieldsList } from '../object/managed-fields.ts';
import { isPlainObject } from '../object/plain-object.ts';
import type { KubeObject } from '../object/object.ts';
import type { ApiResponse, ObjectList } from '../requests/request.ts';
import { isNullable, structOf, structOfKind, type StructSchema, type ValueSchema } from '../schema/schema-types.ts';
import { isSchemaUnion, unionFormOf } from '../schema/schema-unions.ts';
import { fieldOrder } from './field-order.ts';

/** How values of a type are written. The form `any` has no schema, so the value stays as it was sent. */
type Form =
  | { readonly is: 'any' }
  | { readonly is: 'struct'; readonly fields: Fields }
  | { readonly is: 'list' | 'map'; readonly item: Form }
  /** A list that is written as null if it is empty. */
  | { readonly is: 'nullable'; readonly list: Form }
  /** A schema of a CustomResourceDefinition, or another form of its field. */
  | { readonly is: 'union'; readonly schema: ValueSchema }
  /** A part of a custom object. Go holds it in maps, whose keys it sorts. */
  | { readonly is: 'sorted' }
  /** An object with its own kind and apiVersion. */
  | { readonly is: 'object' }
  /** An item of a list that states kind and apiVersion for all items, so they are omitted here. */
  | { readonly is: 'item' };

const ANY: Form = { is: 'any' };
const SORTED: Form = { is: 'sorted' };
const OBJECT: Form = { is: 'object' };

class Fields {
  readonly names: readonly string[];
  /** Each name with quotes and colon, as it is written before its value. */
  readonly labels: readonly string[];
  readonly #forms: (Form | undefined)[] = [];
  readonly #formOf: (name: string) => Form;

  constructor(names: readonly string[], formOf: (name: string) => Form) {
    this.names = names;
    this.labels = names.map((name) => `"${name}":`);
    this.#formOf = formOf;
  }

  /** Created when it is first needed, because types may contain themselves. */
  form(at: number): Form {
    return (this.#forms[at] ??= this.#formOf(this.names[at] as string));
  }
}

const structs = new Map<string, Form>();

function formOfStruct(struct: StructSchema): Form {
  let form = structs.get(struct.name);
  if (form === undefined) {
    const formOfField = (name: string): Form => {
      const field = struct.fields[name];
      const form = formOf(field?.value);
      return field !== undefined && isNullable(field) ? { is: 'nullable', list: form } : form;
    };
    form = { is: 'struct', fields: new Fields(fieldOrder(struct.name), formOfField) };
    structs.set(struct.name, form);
  }
  return form;
}

function formOf(schema: ValueSchema | undefined): Form {
  if (schema === undefined) return ANY;
  if (schema.form === 'scalar') return isSchemaUnion(schema) ? { is: 'union', schema } : ANY;
  return schema.form === 'struct' ? formOfStruct(schema.struct) : { is: schema.form, item: formOf(schema.item) };
}

function named(type: string): Form {
  const struct = structOf(type);
  return struct === undefined ? ANY : formOfStruct(struct);
}

function document(names: string, forms: Readonly<Record<string, Form>>): Form {
  return { is: 'struct', fields: new Fields(names.split(' '), (name) => forms[name] ?? ANY) };
}

function listOf(item: Form): Form {
  return document('kind apiVersion metadata items', { metadata: named('ListMeta'), items: { is: 'list', item } });
}

const LIST = listOf({ is: 'item' });
const ROW = document('cells conditions object', { object: OBJECT });
/** The server keeps its own sets of fields sorted. */
const SORTED_OWNER = document('apiVersion fieldsType fieldsV1 manager operation subresource time', {});
const USER = named('UserInfo');

/** Documents in answers or in the audit log that belong to no kind. */
const DOCUMENTS: Readonly<Record<string, Form>> = {
  Status: named('Status'),
  PartialObjectMetadata: document('kind apiVersion metadata', { metadata: named('ObjectMeta') }),
  PartialObjectMetadataList: listOf(OBJECT),
  Table: document('kind apiVersion metadata columnDefinitions rows', { rows: { is: 'list', item: ROW } }),
  /** The event of the audit log. The cluster's own kind Event has a schema. */
  Event: document(
    'kind apiVersion level auditID stage requestURI verb user impersonatedUser sourceIPs userAgent objectRef responseStatus requestObject responseObject requestReceivedTimestamp stageTimestamp annotations',
    {
      ...{ user: USER, impersonatedUser: USER, responseStatus: named('Status') },
      ...{ requestObject: OBJECT, responseObject: OBJECT, annotations: { is: 'map', item: ANY } },
    },
  ),
};

const kinds = new Map<string, Form>();

/** Forms of unknown kinds are not cached, because clients can send any number of names. */
function formOfKind(apiVersion: string, kind: string): Form {
  const key = `${apiVersion}/${kind}`;
  const known = kinds.get(key);
  if (known !== undefined) return known;
  const struct = structOfKind({ apiVersion, kind });
  if (struct !== undefined) {
    const form = formOfStruct(struct);
    kinds.set(key, form);
    return form;
  }
  const isList =
    kind.endsWith('List') && structOfKind({ apiVersion, kind: kind.slice(0, -'List'.length) }) !== undefined;
  return isList ? LIST : ((Object.hasOwn(DOCUMENTS, kind) ? DOCUMENTS[kind] : undefined) ?? ANY);
}

/** Writes an object in the form of its kind. */
export function objectText(object: object): string {
  return escaped(printObject(object));
}

/** Writes a value in the form of its type. */
export function valueText(value: unknown, schema: ValueSchema | undefined): string {
  return escaped(print(value, formOf(schema)));
}

/** Whether the list states kind and apiVersion for all its items. */
export function isTypedList(body: NonNullable<ApiResponse['body']>): body is ObjectList {
  return 'items' in body && Array.isArray(body.items) && formOfKind(body.apiVersion, body.kind) === LIST;
}

/** Writes a list up to its items, which come last. The caller adds the array and the closing brace. */
export function listHead({ items: _, ...head }: ObjectList): string {
  return `${objectText(head).slice(0, -1)},"items":`;
}

/** The beginning of an object, which a typed list omits from its items. */
export function typeText({ kind, apiVersion }: Partial<KubeObject>): string {
  return `{"kind":"${kind}","apiVersion":"${apiVersion}",`;
}

/** Indents by two spaces a level, for people. Models json.Indent. */
export function indentedText(object: object): string {
  let indent = '\n';
  return objectText(object).replace(/"(?:[^"\\]|\\.)*"|\{\}|\[\]|[{}[\],:]/g, (token) => {
    if (token === '{' || token === '[') return token + (indent += '  ');
    if (token === '}' || token === ']') return (indent = indent.slice(0, -2)) + token;
    if (token === ',') return `,${indent}`;
    return token === ':' ? ': ' : token;
  });
}

function printObject(
  object: Partial<Pick<KubeObject, 'metadata'>> & { readonly apiVersion?: unknown; readonly kind?: unknown },
): string {
  const { apiVersion, kind } = object;
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return print(object, ANY);
  return print(
    object,
    kinds.get(`${apiVersion}/${kind}`) ?? (isCustom(object, apiVersion, kind) ? SORTED : formOfKind(apiVersion, kind)),
  );
}

/**
 * Whether it is a custom object or a list of them. Other documents without a Go type here, such as reviews, have no
 * version.
 */
function isCustom(
  object: { readonly metadata?: Partial<KubeObject['metadata']> },
  apiVersion: string,
  kind: string,
): boolean {
  if (!apiVersion.includes('.') || apiVersion.startsWith('meta.k8s.io/')) return false;
  const isStored = object.metadata?.resourceVersion !== undefined || object.metadata?.uid !== undefined;
  return isStored && structOfKind({ apiVersion, kind }) === undefined && formOfKind(apiVersion, kind) !== LIST;
}

/** Whether the body is a list of custom objects. Its items keep their kind and apiVersion. */
export function isCustomList(body: NonNullable<ApiResponse['body']>): body is ObjectList {
  return (
    'items' in body &&
    Array.isArray(body.items) &&
    body.metadata?.continue !== undefined &&
    isCustom(body, body.apiVersion, body.kind)
  );
}

function printItem(item: object): string {
  const text = printObject(item);
  const start = typeText(item);
  return text.startsWith(start) ? `{${text.slice(start.length)}` : text;
}

function print(value: unknown, form: Form): string {
  if (typeof value === 'string') return printString(value);
  if (typeof value !== 'object' || value === null || form.is === 'any') return JSON.stringify(value);
  switch (form.is) {
    case 'struct':
      return isPlainObject(value) ? printStruct(value, form.fields) : JSON.stringify(value);
    case 'list':
      return Array.isArray(value) && form.item !== ANY ? printList(value, form.item) : JSON.stringify(value);
    case 'map':
      return isPlainObject(value) ? printMap(value, form.item) : JSON.stringify(value);
    case 'nullable':
      return Array.isArray(value) && value.length === 0 ? 'null' : print(value, form.list);
    case 'union':
      return print(value, formOf(unionFormOf(form.schema, value)?.schema));
    case 'sorted':
      return Array.isArray(value)
        ? printList(value, value instanceof ManagedFieldsList ? SORTED_OWNER : form)
        : printSorted(value as Json);
    case 'object':
      return printObject(value);
    case 'item':
      return printItem(value);
  }
}

type Json = Readonly<Record<string, unknown>>;

/** Walks the fields of the object, not of the type, because most types have many more. */
function printStruct(value: Json, fields: Fields): string {
  if (!isInOrder(value, fields.names)) return printReordered(value, fields);
  const { names, labels } = fields;
  let text = '';
  let at = 0;
  for (const name in value) {
    const part = value[name];
    if (part === undefined) continue;
    while (names[at] !== name) at++;
    text += (text === '' ? '{' : ',') + labels[at] + print(part, fields.form(at));
  }
  return text === '' ? '{}' : `${text}}`;
}

function isInOrder(value: Json, names: readonly string[]): boolean {
  let at = 0;
  for (const name in value) {
    if (value[name] === undefined) continue;
    while (at < names.length && names[at] !== name) at++;
    if (at === names.length) return false;
  }
  return true;
}

function printReordered(value: Json, fields: Fields): string {
  const { names, labels } = fields;
  let text = '';
  for (let at = 0; at < names.length; at++) {
    const part = value[names[at] as string];
    if (part !== undefined) text += (text === '' ? '{' : ',') + labels[at] + print(part, fields.form(at));
  }
  // Fields that the type does not define come last.
  for (const name in value) {
    if (value[name] !== undefined && !names.includes(name))
      text += `${text === '' ? '{' : ','}${printString(name)}:${JSON.stringify(value[name])}`;
  }
  return text === '' ? '{}' : `${text}}`;
}

function printList(value: readonly unknown[], item: Form): string {
  let text = '';
  for (const part of value) text += (text === '' ? '[' : ',') + print(part, item);
  return text === '' ? '[]' : `${text}]`;
}

/** Does not use JSON.stringify, because JavaScript puts numeric keys first. */
function printMap(value: Json, item: Form): string {
  const keys = Object.keys(value);
  if (keys.length > 1) keys.sort();
  let text = '';
  for (const key of keys) {
    if (value[key] !== undefined) text += `${text === '' ? '{' : ','}${printString(key)}:${print(value[key], item)}`;
  }
  return text === '' ? '{}' : `${text}}`;
}

/**
 * The keys of an object lead through a tree to their sorted order. Objects of a kind repeat few sequences, so most need
 * no sorting.
 */
interface KeySequence {
  readonly next: Map<string, KeySequence>;
  sorted?: readonly { readonly name: string; readonly label: string }[];
}

const MAX_SEQUENCES = 10_000;
/** Larger objects are maps, whose keys seldom repeat. */
const MAX_SEQUENCE_LENGTH = 40;
const noKeys: KeySequence = { next: new Map() };
let sequenceCount = 0;

function printSorted(value: Json): string {
  if (sequenceCount > MAX_SEQUENCES) {
    noKeys.next.clear();
    sequenceCount = 0;
  }
  let sequence = noKeys;
  let length = 0;
  for (const key in value) {
    if (++length > MAX_SEQUENCE_LENGTH || key.length > SHORT) return printMap(value, SORTED);
    let next = sequence.next.get(key);
    if (next === undefined) {
      sequence.next.set(key, (next = { next: new Map() }));
      sequenceCount++;
    }
    sequence = next;
  }
  sequence.sorted ??= Object.keys(value)
    .sort()
    .map((name) => ({ name, label: `${printString(name)}:` }));
  let text = '';
  for (const { name, label } of sequence.sorted) {
    const part = value[name];
    if (part !== undefined) text += (text === '' ? '{' : ',') + label + print(part, SORTED);
  }
  return text === '' ? '{}' : `${text}}`;
}

/** Most strings are short and plain. Adding the quotes here is faster than JSON.stringify. */
const SHORT = 60;
const SPECIAL = /[^ !#-[\]-~]/;

function printString(text: string): string {
  return text.length > SHORT || SPECIAL.test(text) ? JSON.stringify(text) : `"${text}"`;
}

const UNSAFE = /[<>&\u2028\u2029]/;

/**
 * The test also makes the engine join the text to one flat string. Otherwise all its parts would stay in memory with
 * it.
 */
function escaped(json: string): string {
  if (!UNSAFE.test(json)) return json;
  return json.replace(/[<>&\u2028\u2029]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
