// Generates random requests for existing objects, with typical user errors: updates, all patch types, applies, deletes,
// lists. The same seed gives the same requests. All writes are dry runs.
import type { Kind } from '../../api/kind.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import { validValuesOf } from '../../api/shared/schema/schema-lookup.ts';
import {
  type FieldSchema,
  type StructSchema,
  structOfKind,
  type ValueSchema,
} from '../../api/shared/schema/schema-types.ts';
import type { Rng } from '../../base/sim/sim.ts';

export interface LiveRequest {
  readonly method: string;
  /** The end of the URL after the object's path: subresource and query. */
  readonly suffix: string;
  readonly contentType: string;
  readonly body?: unknown;
  /** Set if the request addresses the collection. */
  readonly isList?: true;
}

type Path = readonly (string | number)[];
type Json = Readonly<Record<string, unknown>>;

const TEXTS = [
  '',
  'a',
  'web',
  'A_b',
  'a.b',
  'a/b',
  '10%',
  '100m',
  '1Gi',
  '80',
  'http',
  'None',
  '2026-01-01T00:00:00Z',
  'x'.repeat(64),
];
const NUMBERS = [-1, 0, 1, 2, 80, 30_000, 65_536, 2_147_483_647];
const ONLY = 'fieldSelector=metadata.name%3Dleast';
const LIST_QUERIES = [
  ...['labelSelector=a%3Db', 'labelSelector=a%20in%20(', 'labelSelector=!a', 'limit=-1', 'limit=x'].map(
    (one) => `${one}&${ONLY}`,
  ),
  ...['resourceVersion=x', 'resourceVersionMatch=Exact', 'resourceVersion=0&resourceVersionMatch=NotOlderThan'].map(
    (one) => `${one}&${ONLY}`,
  ),
  'fieldSelector=metadata.name%3Dnone',
  'fieldSelector=spec.nodeName%3Dx',
  'fieldSelector=status.phase%3DPending,metadata.name%3Dleast',
  'continue=x',
];
/** Sent as bodies, because the server ignores delete options in the query if there is a body. */
const DELETIONS: readonly object[] = [
  {},
  { gracePeriodSeconds: 0 },
  { gracePeriodSeconds: -1 },
  { propagationPolicy: 'Foreground' },
  { propagationPolicy: 'foreground' },
  { propagationPolicy: 'Orphan', orphanDependents: true },
  { preconditions: { uid: 'x' } },
  { preconditions: { resourceVersion: '1' } },
];
const VALIDATION = ['', '&fieldValidation=Strict', '&fieldValidation=Ignore', '&fieldValidation=Sometimes'];

export function liveRequest(rng: Rng, kind: Kind, object: Json, release: Release): LiveRequest {
  const dry = `?dryRun=All&fieldManager=live${pick(rng, VALIDATION)}`;
  const suffix = kind.subresources.includes('status') && rng.below(5) === 0 ? `/status${dry}` : dry;
  const changed = change(rng, kind, object, release);
  switch (rng.below(12)) {
    case 0:
      return {
        method: 'DELETE',
        suffix: '',
        contentType: 'application/json',
        body: { ...pick(rng, DELETIONS), dryRun: ['All'] },
      };
    case 1:
      return { method: 'GET', suffix: `?${pick(rng, LIST_QUERIES)}`, contentType: '', isList: true };
    case 2:
    case 3:
    case 4:
      return { method: 'PUT', suffix, contentType: 'application/json', body: changed.object };
    case 5:
      return { method: 'PATCH', suffix, contentType: 'application/json-patch+json', body: [operation(rng, changed)] };
    case 6:
    case 7:
      return { method: 'PATCH', suffix, contentType: 'application/merge-patch+json', body: partAt(changed, false) };
    case 8:
    case 9:
      return {
        method: 'PATCH',
        suffix,
        contentType: 'application/strategic-merge-patch+json',
        body: partAt(changed, true),
      };
    default: {
      const { apiVersion, kind: name } = object;
      const part = partAt(changed, true) as Json;
      const metadata = { ...(part['metadata'] as Json | undefined), name: 'least' };
      const force = `${suffix}&force=true`;
      return {
        method: 'PATCH',
        suffix: force,
        contentType: 'application/apply-patch+yaml',
        body: { apiVersion, kind: name, ...part, metadata },
      };
    }
  }
}

interface Changed {
  readonly object: Json;
  readonly path: Path;
  /** Undefined if the field was removed. */
  readonly value: unknown;
}

/** Removes, replaces or adds one field. */
function change(rng: Rng, kind: Kind, object: Json, release: Release): Changed {
  const struct = structOfKind(kind, release) as StructSchema;
  const path: (string | number)[] = [];
  let place: unknown = object;
  let schema: ValueSchema = { form: 'struct', struct, goType: '' };
  let field: FieldSchema | undefined;
  for (;;) {
    const isTop: boolean = path.length === 0;
    if (schema.form === 'struct') {
      const present: readonly string[] = Object.keys((place ?? {}) as Json).filter(
        (name) => !(isTop && (name === 'apiVersion' || name === 'kind')),
      );
      const known: readonly string[] = Object.keys(schema.struct.fields).filter(
        (name) => !isTop || !['apiVersion', 'kind'].includes(name),
      );
      const name: string = present.length > 0 && rng.below(3) > 0 ? pick(rng, present) : pick(rng, known);
      field = schema.struct.fields[name];
      if (field === undefined) break;
      path.push(name);
      place = (place as Json | undefined)?.[name];
      schema = field.value;
    } else if (schema.form === 'list') {
      path.push(0);
      place = Array.isArray(place) ? (place[0] as unknown) : undefined;
      schema = schema.item;
    } else if (schema.form === 'map') {
      path.push(Object.keys((place ?? {}) as Json)[0] ?? pick(rng, ['a', 'b.c/d', 'cpu']));
      schema = schema.item;
    } else break;
    if (schema.form === 'scalar' || rng.below(8) === 0 || path.length > 8) break;
  }
  const value = rng.below(6) === 0 ? undefined : valueOf(rng, schema, field);
  return { object: withValue(object, path, value) as Json, path, value };
}

function valueOf(rng: Rng, schema: ValueSchema, field: FieldSchema | undefined): unknown {
  if (schema.form === 'list') return rng.below(2) === 0 ? [] : [valueOf(rng, schema.item, field)];
  if (schema.form !== 'scalar') return {};
  const words = field === undefined ? [] : validValuesOf(field);
  if (words.length > 0 && rng.below(4) > 0) return pick(rng, words);
  if (schema.scalar === 'bool') return rng.below(2) === 0;
  const isNumber =
    schema.scalar === 'int32' || schema.scalar === 'int64' || (schema.scalar === 'IntOrString' && rng.below(2) === 0);
  return isNumber && rng.below(10) > 0 ? pick(rng, NUMBERS) : pick(rng, TEXTS);
}

function withValue(around: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  if (typeof key === 'number') {
    const list = Array.isArray(around) ? (around as readonly unknown[]) : [];
    return [withValue(list[0], rest, value), ...list.slice(1)];
  }
  const { [key]: present, ...others } = (around ?? {}) as Json;
  const next = withValue(present, rest, value);
  return next === undefined ? others : { ...others, [key]: next };
}

/**
 * A JSON patch operation for the change. It may fail because the field's parent does not exist, a typical user error.
 */
function operation(rng: Rng, { path, value }: Changed): unknown {
  const pointer = path.map((step) => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
  if (value === undefined) return { op: 'remove', path: pointer };
  return { op: pick(rng, ['add', 'replace', 'replace', 'test']), path: pointer, value };
}

/**
 * Reduces the object to the changed field. If lists are merged, items keep their merge keys. Otherwise whole lists are
 * sent.
 */
function partAt({ object, path, value }: Changed, isMerged: boolean): unknown {
  const reduce = (place: unknown, [key, ...rest]: Path): unknown => {
    if (key === undefined) return value ?? null;
    if (typeof key === 'number') {
      if (!isMerged) return place;
      const item = Array.isArray(place) ? (place[0] as unknown) : undefined;
      const part = reduce(item, rest);
      const keys = ['name', 'containerPort', 'port', 'type', 'mountPath', 'key', 'ip', 'uid'];
      const kept = Object.entries((typeof item === 'object' ? item : {}) as Json).filter(([name]) =>
        keys.includes(name),
      );
      return [typeof part === 'object' && part !== null ? { ...Object.fromEntries(kept), ...part } : part];
    }
    return { [key]: reduce((place as Json | undefined)?.[key], rest) };
  };
  return reduce(object, path);
}

function pick<T>(rng: Rng, values: readonly T[]): T {
  return values[rng.below(values.length)] as T;
}
