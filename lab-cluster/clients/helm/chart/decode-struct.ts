// Reads YAML into a Go struct: names of fields ignore case, and a number or a boolean becomes a string where one is
// expected.
// Models sigs.k8s.io/yaml Unmarshal.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { textOf } from '../../go-template/format.ts';
import { infinityProblem } from '../values/values-file.ts';

export type Shape =
  | 'string'
  | 'bool'
  | 'any'
  | { readonly type: string; readonly items: Shape }
  | { readonly type: string; readonly entries: Shape }
  | { readonly type: string; readonly fields: Readonly<Record<string, Shape>> };

export type Decoded =
  | { readonly ok: true; readonly value: Readonly<Record<string, unknown>> }
  /** `line` counts from 0. `path` leads to a field of the wrong type. */
  | {
      readonly ok: false;
      readonly problem: string;
      readonly line?: number | undefined;
      readonly path?: readonly string[];
    };

export const STRINGS: Shape = { type: '[]string', items: 'string' };
export const STRING_MAP: Shape = { type: 'map[string]string', entries: 'string' };

class WrongType extends Error {
  readonly path: readonly string[];

  constructor(message: string, path: readonly string[]) {
    super(message);
    this.path = path;
  }
}

interface Position {
  /** The name of the nearest struct, without its package. */
  readonly struct: string;
  readonly fields: readonly string[];
  readonly keys: readonly string[];
}

/** The value has its fields in the order of the shape, and lacks those that are null. */
export function decodeStruct(text: string, shape: Shape): Decoded {
  const read = readYaml(text);
  if (!read.ok) return { ok: false, problem: `error converting YAML to JSON: yaml: ${read.problem}`, line: read.line };
  const infinite = infinityProblem(text, read.value);
  if (infinite !== undefined) return { ok: false, problem: infinite };
  try {
    return {
      ok: true,
      value: (decode(read.value, shape, { struct: '', fields: [], keys: [] }) ?? {}) as Record<string, unknown>,
    };
  } catch (error) {
    if (!(error instanceof WrongType)) throw error;
    return {
      ok: false,
      problem: `error unmarshaling JSON: while decoding JSON: json: ${error.message}`,
      path: error.path,
    };
  }
}

function decode(value: unknown, shape: Shape, at: Position): unknown {
  if (value === null || value === undefined) return undefined;
  if (shape === 'any' || (shape === 'bool' && typeof value === 'boolean')) return value;
  if (shape === 'string' && typeof value !== 'object') return scalarText(value);
  if (typeof shape === 'string') return wrongType(value, shape, at);
  if ('items' in shape)
    return Array.isArray(value)
      ? value.map((item) => decode(item, shape.items, at) ?? (shape.items === 'string' ? '' : null))
      : wrongType(value, shape.type, at);
  if (!isPlainObject(value)) return wrongType(value, shape.type, at);
  if ('entries' in shape)
    return Object.fromEntries(
      Object.entries(value).map(([key, part]) => [
        key,
        decode(part, shape.entries, { ...at, keys: [...at.keys, key] }) ?? '',
      ]),
    );
  const keys = Object.keys(value);
  const struct = /^\w+\.(\w+)$/.exec(shape.type)?.[1] ?? '';
  const result: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(shape.fields)) {
    const key = Object.hasOwn(value, name) ? name : keys.find((other) => other.toLowerCase() === name.toLowerCase());
    const part =
      key === undefined
        ? undefined
        : decode(value[key], field, { struct, fields: [...at.fields, name], keys: [...at.keys, key] });
    if (part !== undefined) result[name] = part;
  }
  return result;
}

/** A fraction keeps only the digits of a float32. */
function scalarText(value: unknown): string {
  if (typeof value !== 'number' || Number.isInteger(value)) return String(value);
  const digits = [1, 2, 3, 4, 5, 6, 7, 8].find(
    (count) => Math.fround(Number(value.toPrecision(count))) === Math.fround(value),
  );
  return textOf(Number(value.toPrecision(digits ?? 9)));
}

function wrongType(value: unknown, type: string, { struct, fields, keys }: Position): never {
  const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  const target = fields.length === 0 ? 'value' : `struct field ${struct}.${fields.join('.')}`;
  throw new WrongType(`cannot unmarshal ${found} into Go ${target} of type ${type}`, keys);
}
