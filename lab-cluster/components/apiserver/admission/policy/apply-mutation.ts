// Changes an object as the result of one mutation says. Models apiserver/pkg/admission/plugin/policy/mutating/patch.
import {
  CelDuration,
  CelMap,
  CelOptional,
  CelStruct,
  CelTimestamp,
  CelUint,
  isList,
  KeyedMap,
  keyName,
  typeNameOf,
  type Value,
} from '../../../../api/cel/values.ts';
import type { Kind } from '../../../../api/kind.ts';
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { base64Of } from '../../../../base/text/base64.ts';
import { mergeTypeOf } from '../../fields/kind-type.ts';
import type { MergeType } from '../../fields/merge-type.ts';
import { mergeValues } from '../../fields/merge-values.ts';
import { printed, typedProblem } from '../../fields/typed-problems.ts';
import { explainedPatch } from '../../patch/explained-patch.ts';
import { kindOf } from '../../../../api/registry.ts';
import type { Release } from '../../../../api/shared/releases/release.ts';

/** `isFatal`: the failure policy does not apply. */
type Patched = { readonly value: unknown } | { readonly problem: string; readonly isFatal?: true };

/** Simplified: upstream panics, and closes the connection without a response. */
const PANIC =
  'kube-apiserver panics if the value of a JSONPatch is a list or map with Object{} in it. Add each item with its own JSONPatch, or write it as a map';

/** `object` is JSON text. */
export function applyJsonPatch(object: string, result: Value, release: Release): Patched {
  const patches = isList(result) ? result.filter((item) => item instanceof CelStruct) : [];
  const operations: Readonly<Record<string, unknown>>[] = [];
  for (const patch of patches) {
    const value = patch.get('value') ?? null;
    if (!(value instanceof CelStruct) && holdsStruct(value) && !release.has('ObjectsInPatchLists'))
      return { problem: PANIC, isFatal: true };
    const misnamed = value instanceof CelStruct ? misnamedTypes(value, value.typeName) : [];
    if (misnamed.length > 0) return { problem: `type mismatch: ${misnamed.join('\n')}` };
    const unfit: string[] = [];
    operations.push({ op: '', path: '', ...objectOf(patch, unfit, jsonOf) });
    if (unfit.length > 0)
      return { problem: `JSONPath valueExpression evaluated to a type that could not marshal to JSON: ${unfit[0]}` };
  }
  const patched = explainedPatch(JSON.parse(object), operations);
  if ('value' in patched) return patched;
  // A failed test is how a patch says that it does not apply.
  return patched.problem.endsWith(': test failed')
    ? { value: JSON.parse(object) }
    : { problem: `JSON Patch: ${patched.problem}` };
}

export function applyConfiguration(object: string, result: Value, kind: Kind): Patched {
  if (!(result instanceof CelStruct))
    return { problem: `unsupported return type from ApplyConfiguration expression: ${typeNameOf(result)}` };
  const misnamed = misnamedTypes(result, 'Object');
  if (misnamed.length > 0) return { problem: `type mismatch: ${misnamed.join('\n')}` };
  const unfit: string[] = [];
  const applied = { ...objectOf(result, unfit, fieldOf), apiVersion: kind.apiVersion, kind: kind.kind };
  const type = mergeTypeOf(kind);
  const failed = (problem: string): Patched => ({ problem: `error applying patch: ${problem}` });
  // Upstream looks for the schema in the document of the body's own group, which lacks a Scale or an Eviction.
  const isKnown = kind.custom !== undefined || kindOf(kind.apiVersion, kind.kind) !== undefined;
  const wrong = isKnown
    ? (typedProblem(type, applied) ?? unfit[0])
    : `no corresponding type for ${kind.group}/${kind.version}, Kind=${kind.kind}`;
  if (wrong !== undefined) return failed(`failed to convert patch object to typed object: ${wrong}`);
  const atomic = atomicPaths(type, applied, '');
  if (atomic.length > 0)
    return failed(`invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomic.join(', ')}`);
  const live: unknown = JSON.parse(object);
  const broken = typedProblem(type, live, 'stored');
  return broken === undefined
    ? { value: mergeValues(type, live, applied) }
    : failed(`failed to convert original object to typed object: ${broken}`);
}

function entriesOf(map: CelMap): readonly (readonly [Value, Value])[] {
  return map.keys().map((key) => [key, map.get(key) ?? null]);
}

/** The name of an initialiser must be the path of its field, as in `Object.spec.containers`. */
function misnamedTypes(value: Value, path: string): readonly string[] {
  if (isList(value)) return value.flatMap((item) => misnamedTypes(item, path));
  if (!(value instanceof CelMap)) return [];
  const isStruct = value instanceof CelStruct;
  const inside = entriesOf(value).flatMap(([key, field]) =>
    misnamedTypes(field, isStruct ? `${path}.${key as string}` : path),
  );
  if (!isStruct || value.typeName === path) return inside;
  return [
    `unexpected type name "${value.typeName}", expected "${path}", which matches field name path from root Object type`,
    ...inside,
  ];
}

/** Converts the value of a JSON patch. Adds a problem to `unfit` for each part that upstream cannot convert. */
function jsonOf(value: Value, unfit: string[]): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof CelStruct) return fieldOf(value, unfit);
  if (value instanceof CelUint) return Number(value.value);
  if (value instanceof Uint8Array) return base64Of(value);
  if (value instanceof CelOptional && value.value !== undefined) return jsonOf(value.value, unfit);
  if (value instanceof CelDuration) return `${Number(value.nanos) / 1e9}s`;
  if (value instanceof CelTimestamp)
    return new Date(Number(value.nanos / 1_000_000n)).toISOString().replace('.000', '');
  if (isList(value)) return value.map((item) => jsonOf(item, unfit));
  if (value instanceof CelMap) return objectOf(value, unfit, jsonOf);
  unfit.push(`type conversion error from '${typeNameOf(value).replace('kubernetes.', '')}' to '*structpb.Value'`);
  return null;
}

function objectOf(map: CelMap, unfit: string[], convert: typeof jsonOf): object {
  if (map.keys().some((key) => typeof key !== 'string')) unfit.push('a map key is not a string');
  return Object.fromEntries(entriesOf(map).map(([key, field]) => [keyName(key), convert(field, unfit)]));
}

/**
 * Inside an initialiser, upstream converts only one level of literal lists and maps. So `{"labels": {"a": "b"}}` fails
 * there.
 */
function fieldOf(value: Value, unfit: string[]): unknown {
  if (value instanceof KeyedMap) return objectOf(value, unfit, value instanceof CelStruct ? fieldOf : itemOf);
  return isList(value)
    ? value.map((item) => (isList(item) ? jsonOf(item, unfit) : itemOf(item, unfit)))
    : itemOf(value, unfit);
}

/** What upstream leaves unconverted becomes its text, so that the check of types reports it in the same words. */
function itemOf(value: Value, unfit: string[]): unknown {
  if (value instanceof CelOptional) return value.value === undefined ? null : itemOf(value.value, unfit);
  const isLiteralMap = value instanceof KeyedMap && !(value instanceof CelStruct);
  if (typeof value !== 'object' || (value instanceof CelMap && !isLiteralMap)) return jsonOf(value, unfit);
  unfit.push(
    `proto: invalid type: ${isLiteralMap ? 'map[ref.Val]ref.Val' : isList(value) ? '[]ref.Val' : typeNameOf(value)}`,
  );
  return value === null ? 'NULL_VALUE' : printed(jsonOf(value, []));
}

function holdsStruct(value: Value): boolean {
  if (isList(value)) return value.some(holdsStruct);
  return (
    value instanceof CelStruct || (value instanceof KeyedMap && entriesOf(value).some(([, item]) => holdsStruct(item)))
  );
}

/** A merge would replace these values as a whole, and so drop what the client sent. */
function atomicPaths(type: MergeType | undefined, value: unknown, path: string): readonly string[] {
  if (type === undefined || typeof value !== 'object' || value === null) return [];
  if (type.form === 'whole' || type.form === 'atomic') return [path];
  if (type.form === 'list')
    return (value as unknown[]).flatMap((item, index) => atomicPaths(type.item, item, `${path}[${index}]`));
  if (!isPlainObject(value)) return [path];
  if (type.form === 'map') return [];
  return Object.keys(value).flatMap((name) =>
    atomicPaths(
      type.form === 'struct' ? type.fields[name]?.type : type.fields.get(name),
      value[name],
      `${path}.${name}`,
    ),
  );
}
