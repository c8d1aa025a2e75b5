// Changes an object as the result of one mutation says. Models apiserver/pkg/admission/plugin/policy/mutating/patch.
import { CelMap, CelStruct, CelUint, isList, typeNameOf, type Value } from '../../../../api/cel/values.ts';
import type { Kind } from '../../../../api/kind.ts';
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { base64Of } from '../../../../base/text/base64.ts';
import { mergeTypeOf } from '../../fields/kind-type.ts';
import type { MergeType } from '../../fields/merge-type.ts';
import { mergeValues } from '../../fields/merge-values.ts';
import { typedProblem } from '../../fields/typed-problems.ts';
import { explainedPatch } from '../../patch/explained-patch.ts';

type Patched = { readonly value: unknown } | { readonly problem: string };

/** `object` is JSON text. */
export function applyJsonPatch(object: string, result: Value): Patched {
  const patches = isList(result) ? result.filter((item) => item instanceof CelStruct) : [];
  const operations: Readonly<Record<string, unknown>>[] = [];
  for (const patch of patches) {
    const value = patch.get('value');
    const misnamed = value instanceof CelStruct ? misnamedTypes(value, value.typeName) : [];
    if (misnamed.length > 0) return { problem: `type mismatch: ${misnamed.join('\n')}` };
    const unfit: string[] = [];
    operations.push({ op: '', path: '', ...(jsonOf(patch, unfit) as object) });
    if (unfit.length > 0) return { problem: `JSONPath valueExpression evaluated to a type that could not marshal to JSON: ${unfit[0]}` };
  }
  const patched = explainedPatch(JSON.parse(object), operations);
  if ('value' in patched) return patched;
  // A failed test is how a patch says that it does not apply.
  return patched.problem.endsWith(': test failed') ? { value: JSON.parse(object) } : { problem: `JSON Patch: ${patched.problem}` };
}

export function applyConfiguration(object: string, result: Value, kind: Kind): Patched {
  if (!(result instanceof CelStruct))
    return { problem: `unsupported return type from ApplyConfiguration expression: ${typeNameOf(result)}` };
  const misnamed = misnamedTypes(result, 'Object');
  if (misnamed.length > 0) return { problem: `type mismatch: ${misnamed.join('\n')}` };
  const unfit: string[] = [];
  const applied = { ...(jsonOf(result, unfit) as object), apiVersion: kind.apiVersion, kind: kind.kind };
  const type = mergeTypeOf(kind);
  const failed = (problem: string): Patched => ({ problem: `error applying patch: ${problem}` });
  const wrong = unfit[0] ?? typedProblem(type, applied);
  if (wrong !== undefined) return failed(`failed to convert patch object to typed object: ${wrong}`);
  const atomic = atomicPaths(type, applied, '');
  if (atomic.length > 0) return failed(`invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomic.join(', ')}`);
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
  const inside = entriesOf(value).flatMap(([key, field]) => misnamedTypes(field, isStruct ? `${path}.${key as string}` : path));
  if (!isStruct || value.typeName === path) return inside;
  return [`unexpected type name "${value.typeName}", expected "${path}", which matches field name path from root Object type`, ...inside];
}

/** Adds a problem to `unfit` for each part that JSON cannot hold. */
function jsonOf(value: Value, unfit: string[]): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof CelUint) return Number(value.value);
  if (value instanceof Uint8Array) return base64Of(value);
  if (isList(value)) return value.map((item) => jsonOf(item, unfit));
  if (value instanceof CelMap && value.keys().every((key) => typeof key === 'string'))
    return Object.fromEntries(entriesOf(value).map(([key, field]) => [key, jsonOf(field, unfit)]));
  unfit.push(`type conversion error from '${typeNameOf(value)}'`);
  return null;
}

/** A merge would replace these values as a whole, and so drop what the client sent. */
function atomicPaths(type: MergeType | undefined, value: unknown, path: string): readonly string[] {
  if (type === undefined || typeof value !== 'object' || value === null) return [];
  if (type.form === 'whole' || type.form === 'atomic') return [path];
  if (type.form === 'list') return (value as unknown[]).flatMap((item, index) => atomicPaths(type.item, item, `${path}[${index}]`));
  if (!isPlainObject(value)) return [path];
  if (type.form === 'map') return [];
  return Object.keys(value).flatMap((name) =>
    atomicPaths(type.form === 'struct' ? type.fields[name]?.type : type.fields.get(name), value[name], `${path}.${name}`),
  );
}
