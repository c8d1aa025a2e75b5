// Generates objects with one empty field, for every field of every kind. Tests use them as typical incomplete
// manifests.

import { kinds } from '../../api/registry.ts';
import type { Kind } from '../../api/kind.ts';
import { structOfKind, type StructSchema, type ValueSchema } from '../../api/shared/schema/schema-types.ts';
import { minimalObject } from '../fixtures/minimal-objects.ts';

type Path = readonly (string | number)[];

interface Field {
  readonly path: Path;
  readonly value: ValueSchema;
}

export interface Sparse {
  readonly kind: Kind;
  /** `spec.affinity={}` */
  readonly what: string;
  readonly body: object;
}

const MAX_DEPTH = 6;
/** Types that many kinds share. They are covered once, in the kind that owns them. */
const SHARED = new Set(['ObjectMeta', 'PodTemplateSpec', 'ManagedFieldsEntry']);

export function* sparseObjects(): Generator<Sparse> {
  for (const kind of kinds) {
    const struct = structOfKind(kind);
    if (struct === undefined || kind.computed === true) continue;
    const minimal = minimalObject(kind.group, kind.version, kind.kind);
    for (const { path, value } of fieldsOf(struct, [], MAX_DEPTH, [])) {
      for (const empty of emptyValuesOf(value)) {
        const body = withValue(minimal, path, empty) as object;
        yield { kind, what: `${kind.kind} ${path.join('.')}=${JSON.stringify(empty)}`, body };
      }
    }
  }
}

function* fieldsOf(struct: StructSchema, path: Path, depth: number, around: readonly string[]): Generator<Field> {
  for (const { name, value } of Object.values(struct.fields))
    yield* fieldsAt([...path, name], value, depth, [...around, struct.name]);
}

function* fieldsAt(path: Path, value: ValueSchema, depth: number, around: readonly string[]): Generator<Field> {
  yield { path, value };
  if (value.form === 'scalar' || depth === 0) return;
  if (value.form !== 'struct') yield* fieldsAt([...path, value.form === 'list' ? 0 : 'a'], value.item, depth, around);
  else if (!around.includes(value.struct.name) && !SHARED.has(value.struct.name))
    yield* fieldsOf(value.struct, path, depth - 1, around);
}

function emptyValuesOf(value: ValueSchema): readonly unknown[] {
  switch (value.form) {
    case 'struct':
      return [{}];
    case 'list':
      return [null, [], [null]];
    case 'map':
      return [{ '': value.item.form === 'struct' ? {} : '' }];
    case 'scalar':
      return value.scalar === 'string' || value.scalar === 'bytes'
        ? ['']
        : value.scalar === 'bool'
          ? [false]
          : [0, '', -1];
  }
}

function withValue(around: unknown, path: Path, value: unknown): unknown {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  if (typeof key === 'number') return [withValue(Array.isArray(around) ? around[key] : undefined, rest, value)];
  const fields = { ...(around as Readonly<Record<string, unknown>> | undefined) };
  return { ...fields, [key]: withValue(fields[key], rest, value) };
}
