// Checks a decoded value against its kind's schema, with the rules and messages of the API server's strict decoder.
// Models sigs.k8s.io/json and encoding/json's type errors.
import type { Kind } from '../../kind.ts';
import { append } from '../append.ts';
import { nearestName } from '../names/nearest-name.ts';
import { ManagedFieldsList } from '../object/managed-fields.ts';
import { sortedValue } from '../object/sorted-value.ts';
import { QUANTITY_SHAPE_PROBLEM, parseQuantity, roundedUp, spellQuantity } from '../quantities/quantity.ts';
import { base64Of, firstIllegalByte, isBase64 } from '../../../base/text/base64.ts';
import type { Release } from '../releases/release.ts';
import { type GoTimeType, readGoTime } from '../time/go-time.ts';
import { converterMessage } from './converter-message.ts';
import { structsAround } from './embedded-structs.ts';
import { type Path, printPath } from './field-path.ts';
import {
  type FieldSchema,
  type Scalar,
  type StructSchema,
  type ValueSchema,
  isNullable,
  isPrintedTime,
  structOfKind,
} from './schema-types.ts';
import { isSchemaUnion, unionFormOf } from './schema-unions.ts';

export interface ShapeProblem {
  /**
   * unknown: the schema has no such field. type: the value has the wrong JSON type. format: not a valid time, quantity
   * or base64 text.
   */
  readonly what: 'unknown' | 'type' | 'format';
  readonly path: Path;
  /** The path as upstream prints it. */
  readonly field: string;
  /** The message of the server's decoder. */
  readonly message: string;
  /** For an unknown field, the most similar known one. */
  readonly suggestion?: string;
  /** Go's decoder returns this error at once. It collects the others, and then returns the first. */
  readonly stops?: true;
  /** The server drops this unknown field without a word, so only checks without changes report it. */
  readonly isIgnored?: true;
}

/**
 * What upstream reads an object with: the decoder reads JSON. The converter reads the result of an apply or of a
 * strategic merge, and has its own messages. Models fromUnstructured of apimachinery/pkg/runtime/converter.go.
 */
export type ShapeReader = 'decoder' | 'converter';

/** All errors in `object`, in document order. Does not change it. */
export function checkShape(
  kind: Pick<Kind, 'apiVersion' | 'kind'>,
  object: unknown,
  release?: Release,
): readonly ShapeProblem[] {
  return walk(structOfKind(kind, release), object, false, 'decoder', release);
}

/**
 * Returns the same errors, and normalises `object` like Go's decoder: removes unknown fields, nulls and redundant
 * zeros, and prints quantities canonically. Changes `object`, so callers must pass their own copy.
 */
export function conformShape(
  kind: Pick<Kind, 'apiVersion' | 'kind'>,
  object: unknown,
  release?: Release,
  reader: ShapeReader = 'decoder',
): readonly ShapeProblem[] {
  return walk(structOfKind(kind, release), object, true, reader, release);
}

/** Like `checkShape`, or with `prune` like `conformShape`, for a value that is no kind. */
export function walkShape(
  struct: StructSchema | undefined,
  value: unknown,
  options: { readonly prune: boolean },
): readonly ShapeProblem[] {
  return walk(struct, value, options.prune, 'decoder');
}

/** The error that Go's decoder returns, if any. */
export function decodeProblem(problems: readonly ShapeProblem[]): ShapeProblem | undefined {
  return problems.find((problem) => problem.stops) ?? problems.find((problem) => problem.what !== 'unknown');
}

const NONE: readonly ShapeProblem[] = [];
const INT32_MAX = 2_147_483_647;
/** One more than the largest int64. JavaScript numbers cannot distinguish the two. */
const INT64_LIMIT = 2 ** 63;

/** The state while one value is checked. */
interface Walk {
  readonly root: ValueSchema;
  readonly path: (string | number)[];
  problems: ShapeProblem[] | undefined;
  readonly prune: boolean;
  readonly reader: ShapeReader;
  readonly release: Release | undefined;
}

function walk(
  struct: StructSchema | undefined,
  object: unknown,
  prune: boolean,
  reader: ShapeReader,
  release?: Release,
): readonly ShapeProblem[] {
  if (struct === undefined) return NONE;
  const state: Walk = {
    root: { form: 'struct', struct, goType: '' },
    path: [],
    problems: undefined,
    prune,
    reader,
    release,
  };
  if (typeof object !== 'object' || object === null || Array.isArray(object)) {
    return [
      {
        what: 'type',
        path: [],
        field: '',
        message: `json: cannot unmarshal ${jsonType(object)} into Go value of type v1.${struct.goName}`,
      },
    ];
  }
  walkStruct(state, struct, object as Record<string, unknown>);
  return state.problems ?? NONE;
}

function walkStruct(state: Walk, struct: StructSchema, object: Record<string, unknown>): void {
  const { path, prune } = state;
  for (const key in object) {
    const value = object[key];
    const field = struct.fields[key];
    if (field === undefined) {
      reportUnknown(state, struct, key, object);
      if (prune) delete object[key];
      continue;
    }
    if (field.isText && typeof value === 'string' && value !== '') continue;
    if (value === undefined || value === null) {
      if (prune && !(value === null && keepsNull(field))) delete object[key];
      continue;
    }
    path.push(key);
    const next = walkValue(state, field.value, value);
    path.pop();
    if (!prune) continue;
    if (next !== value) object[key] = next;
    if (!field.keepsZero && isZero(field.value, next) && !showsEmpty(state, field)) delete object[key];
  }
  if (prune && struct.printedTimes.length > 0) for (const name of struct.printedTimes) object[name] ??= null;
}

/** Returns the value, in canonical form if it is a scalar. */
function walkValue(state: Walk, schema: ValueSchema, value: unknown): unknown {
  switch (schema.form) {
    case 'scalar':
      return walkScalar(state, schema.scalar, schema.goType, value);
    case 'struct':
      if (typeof value !== 'object' || Array.isArray(value)) reportType(state, value, schema.goType);
      else if (value !== null) walkStruct(state, schema.struct, value as Record<string, unknown>);
      return value;
    case 'list':
      if (!Array.isArray(value)) reportType(state, value, schema.goType);
      else walkItems(state, schema.item, value);
      return value;
    case 'map':
      if (typeof value !== 'object' || Array.isArray(value)) reportType(state, value, schema.goType);
      else if (value !== null) walkEntries(state, schema.item, value as Record<string, unknown>);
      return value;
  }
}

function walkItems(state: Walk, schema: ValueSchema, items: unknown[]): void {
  // The server created this list of field owners, so it is valid.
  if (items instanceof ManagedFieldsList) return;
  for (let index = 0; index < items.length; index++) {
    const item = items[index];
    if (item === null || item === undefined) {
      // A null item becomes the zero value of its Go type.
      if (state.prune)
        items[index] = schema.form === 'scalar' ? zeroOf(schema.scalar) : schema.form === 'list' ? [] : {};
      continue;
    }
    state.path.push(index);
    const next = walkValue(state, schema, item);
    state.path.pop();
    if (state.prune && next !== item) items[index] = next;
  }
}

function walkEntries(state: Walk, schema: ValueSchema, entries: Record<string, unknown>): void {
  const isQuantity = schema.form === 'scalar' && schema.scalar === 'Quantity';
  for (const key in entries) {
    const entry = entries[key];
    if (entry === null || entry === undefined) {
      if (state.prune)
        entries[key] = schema.form === 'scalar' ? zeroOf(schema.scalar) : schema.form === 'list' ? [] : {};
      continue;
    }
    state.path.push(key);
    const walked = walkValue(state, schema, entry);
    // A map of quantities always has resources as keys. Models SetDefaults_ResourceList.
    const next = isQuantity && state.prune && typeof walked === 'string' ? roundedUp(walked) : walked;
    state.path.pop();
    if (state.prune && next !== entry) entries[key] = next;
  }
}

function walkScalar(state: Walk, scalar: Scalar, goType: string, value: unknown): unknown {
  switch (scalar) {
    case 'string':
      if (typeof value !== 'string') reportType(state, value, goType);
      return value;
    case 'bool':
      if (typeof value !== 'boolean') reportType(state, value, goType);
      return value;
    case 'int32':
    case 'int64':
      if (isInteger(value, scalar)) return value;
      // The converter keeps the lowest 32 bits, like a conversion in Go.
      if (state.reader === 'converter' && isInteger(value, 'int64')) return Number(value) | 0;
      reportType(state, value, goType, shownNumber(value));
      return value;
    case 'double':
      if (typeof value !== 'number') reportType(state, value, goType);
      return value;
    case 'IntOrString':
      if (typeof value !== 'string' && !isInteger(value, 'int32'))
        reportStop(state, cannotUnmarshal(state, value, 'int32', shownNumber(value)));
      return value;
    case 'Quantity':
      return walkQuantity(state, value);
    case 'Time':
    case 'MicroTime':
      return walkTime(state, scalar, value);
    case 'bytes':
      return walkBytes(state, goType, value);
    case 'any':
      // The internal type holds such a value as maps, which Go sorts.
      if (goType === 'v1.JSON') return state.prune ? sortedValue(value) : value;
      return isSchemaUnion({ goType }) ? walkUnion(state, goType, value) : value;
  }
}

/** A union has a decoder of its own, which drops unknown fields silently, and whose errors end the decoding. */
function walkUnion(state: Walk, goType: string, value: unknown): unknown {
  if (Array.isArray(value) && value.length === 0 && goType.endsWith('Array')) return undefined;
  const schema = unionFormOf({ goType }, value)?.schema;
  if (schema === undefined) {
    if (!goType.endsWith('OrBool')) return undefined;
    reportStop(state, 'boolean or JSON schema expected');
    return value;
  }
  const inner: Walk = { ...state, root: schema, path: [], problems: undefined };
  walkValue(inner, schema, value);
  const broken = decodeProblem(inner.problems ?? NONE);
  for (const problem of broken === undefined ? (state.prune ? NONE : (inner.problems ?? NONE)) : [broken]) {
    const path = [...state.path, ...problem.path];
    const field = printPath(path);
    const message = problem.message.replace(
      /(?<=into Go )(?:struct field \w*(\S+)|value)/,
      (_, rest = '') =>
        `struct field ${goFieldPath(state)}${state.release?.has('FullPathsInTypeErrors') ? rest.replace(/\.$/, '') : ''}`,
    );
    if (problem === broken) report(state, { ...problem, path, field, message, stops: true });
    else report(state, { ...problem, path, field, message: `unknown field ${JSON.stringify(field)}`, isIgnored: true });
  }
  return value;
}

/** Bytes can be a base64 text or a list of numbers. */
function walkBytes(state: Walk, goType: string, value: unknown): unknown {
  if (Array.isArray(value)) {
    const wrong = value.find((item) => item !== null && !isByte(item));
    if (wrong === undefined) return state.prune ? base64Of(value.map(Number)) : value;
    reportType(state, wrong, 'uint8', shownNumber(wrong));
  } else if (typeof value !== 'string') reportType(state, value, goType);
  else if (!isBase64(value)) {
    const problem = `illegal base64 data at input byte ${firstIllegalByte(value)}`;
    const message = state.reader === 'converter' ? `error decoding from json: ${problem}` : problem;
    report(state, { what: 'format', path: [...state.path], field: printPath(state.path), message });
  }
  return value;
}

function walkQuantity(state: Walk, value: unknown): unknown {
  if (typeof value !== 'string' && typeof value !== 'number') {
    reportStop(state, QUANTITY_SHAPE_PROBLEM);
    return value;
  }
  const text = typeof value === 'string' ? value.trim() : value;
  const canonical = spellQuantity(text);
  if (canonical !== undefined) return state.prune ? canonical : value;
  const problem = parseQuantity(text);
  reportStop(state, typeof problem === 'string' ? problem : QUANTITY_SHAPE_PROBLEM);
  return value;
}

function walkTime(state: Walk, type: GoTimeType, value: unknown): unknown {
  if (typeof value !== 'string') {
    reportStop(state, cannotUnmarshal(state, value, 'string'));
    return value;
  }
  const time = readGoTime(value, type);
  if ('text' in time) return state.prune ? time.text : value;
  reportStop(state, time.problem);
  return value;
}

function isInteger(value: unknown, scalar: 'int32' | 'int64'): boolean {
  if (typeof value !== 'number' || !Number.isInteger(value)) return false;
  return scalar === 'int64' ? Math.abs(value) <= INT64_LIMIT : value <= INT32_MAX && value >= -INT32_MAX - 1;
}

function isByte(value: unknown): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 255;
}

/** A required list that is null counts as absent, so that validation reports it as missing. */
function keepsNull(field: FieldSchema): boolean {
  return isPrintedTime(field) || (isNullable(field) && !field.required);
}

/**
 * Validation rejects these maps and lists when they are empty. They differ from absent ones, which get a default or
 * print as `null`.
 */
function showsEmpty({ path }: Walk, { owner, name }: FieldSchema): boolean {
  if (name === 'capacity') return owner === 'PersistentVolumeSpec';
  // Only an update that empties them is rejected.
  if (name === 'parameters') return owner === 'StorageClass';
  if (name === 'policies') return owner === 'v2.HPAScalingRules';
  return name === 'labels' && path.length === 3 && path[0] === 'spec' && path[1] === 'template';
}

/** Values of these types are printed whatever they are. */
const HAS_NO_ZERO: ReadonlySet<Scalar> = new Set<Scalar>(['Quantity', 'IntOrString', 'any']);

function isZero(schema: ValueSchema, value: unknown): boolean {
  if (schema.form === 'scalar')
    return !HAS_NO_ZERO.has(schema.scalar) && (value === '' || value === 0 || value === false);
  if (schema.form === 'list') return Array.isArray(value) && value.length === 0;
  if (schema.form !== 'map') return false;
  for (const _ in value as object) return false;
  return true;
}

function zeroOf(scalar: Scalar): unknown {
  if (scalar === 'Quantity') return '0';
  if (scalar === 'any') return null;
  return scalar === 'bool'
    ? false
    : scalar === 'int32' || scalar === 'int64' || scalar === 'double' || scalar === 'IntOrString'
      ? 0
      : '';
}

function reportUnknown(
  state: Walk,
  struct: StructSchema,
  key: string,
  object: Readonly<Record<string, unknown>>,
): void {
  const path = [...state.path, key];
  const field = printPath(path);
  // Only the editor needs suggestions, not the server.
  const suggestion = state.prune
    ? undefined
    : nearestName(
        key,
        Object.keys(struct.fields).filter((name) => object[name] === undefined),
      );
  report(state, {
    what: 'unknown',
    path,
    field,
    message: `unknown field ${JSON.stringify(field)}`,
    ...(suggestion === undefined ? {} : { suggestion }),
  });
}

function reportType(state: Walk, value: unknown, goType: string, shown?: string): void {
  const problem = cannotUnmarshal(state, value, goType, shown);
  const message = state.reader === 'converter' ? converterMessage(problem) : problem;
  report(state, { what: 'type', path: [...state.path], field: printPath(state.path), message });
}

function reportStop(state: Walk, message: string): void {
  report(state, { what: 'format', path: [...state.path], field: printPath(state.path), message, stops: true });
}

function report(state: Walk, problem: ShapeProblem): void {
  state.problems ??= [];
  state.problems.push(problem);
}

function cannotUnmarshal(state: Walk, value: unknown, goType: string, shown: string = jsonType(value)): string {
  // The converter calls the decoder only for a single value, which then has no path.
  const place = state.reader === 'converter' ? 'value' : `struct field ${goFieldPath(state)}`;
  return `json: cannot unmarshal ${shown} into Go ${place} of type ${goType}`;
}

/** The innermost struct, then the fields that lead to the value, without indexes and keys of maps. */
function goFieldPath({ root, path, release }: Walk): string {
  const names: string[] = [];
  let owner = root.form === 'struct' ? root.struct.name : '';
  let schema = root;
  for (const step of path) {
    if (schema.form === 'list' || schema.form === 'map') schema = schema.item;
    else if (schema.form === 'struct') {
      const field: FieldSchema | undefined = schema.struct.fields[step];
      if (field === undefined) break;
      if (release?.has('FullPathsInTypeErrors')) append(names, structsAround(field));
      names.push(field.name);
      owner = field.owner;
      schema = field.value;
    }
  }
  return `${owner.slice(owner.lastIndexOf('.') + 1)}.${names.join('.')}`;
}

/** Go's message contains the number itself if a number is expected but this one does not fit. */
function shownNumber(value: unknown): string {
  if (typeof value !== 'number') return jsonType(value);
  return `number ${Number.isInteger(value) && Math.abs(value) < 1e21 ? BigInt(value) : value}`;
}

function jsonType(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  if (value === null || value === undefined) return 'null';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}
