// Merges a patch into an object as kustomize does, which is not quite as the API server does: the items of the patch come first,
// `$patch` is the only directive, and repeated items and empty fields of the object disappear.
import { fail } from '../failure.ts';
import { isNull, type Mapping, type Node, nodeAt, type Sequence, textAt } from '../tree/nodes.ts';
import { wrongForm } from './field-specs.ts';
import type { MergeSchema } from './merge-schema.ts';

/** Changes `target`, and may take over nodes of `patch`. Undefined means that the field is removed. */
export function merge(target: Node | undefined, patch: Node | undefined, schema: MergeSchema | undefined): Node | undefined {
  if (patch !== undefined && isNull(patch)) return undefined;
  if (target === undefined || isNull(target)) {
    if (patch === undefined) return target?.form === 'scalar' && target.text !== '' ? target : undefined;
    return patch.form === 'scalar' ? patch : mergeInto(undefined, patch, schema);
  }
  if (patch !== undefined && patch.form !== target.form) wrongForm(target.form, patch);
  if (target.form === 'scalar' || patch?.form === 'scalar') return patch ?? target;
  return patch === undefined ? cleaned(target, schema) : mergeInto(target, patch, schema);
}

function cleaned(target: Mapping | Sequence, schema: MergeSchema | undefined): Node {
  if (target.form === 'map') return mergeMaps(target, undefined, schema);
  return schema?.keys === undefined ? target : mergeLists(target, [], schema);
}

function mergeInto(target: Mapping | Sequence | undefined, patch: Mapping | Sequence, schema: MergeSchema | undefined): Node | undefined {
  if (patch.form === 'list' && schema?.keys === undefined) return patch;
  const directive = takeDirective(patch);
  if (directive === 'delete') return undefined;
  const kept = directive === 'replace' ? undefined : target;
  if (patch.form === 'map') return mergeMaps(kept?.form === 'map' ? kept : { ...patch, fields: new Map() }, patch, schema);
  return mergeLists(kept?.form === 'list' ? kept : { ...patch, items: [] }, patch.items, schema as MergeSchema);
}

/** In a list, the directive is an item of its own. */
function takeDirective(patch: Mapping | Sequence): string {
  const holder = patch.form === 'map' ? patch : patch.items.find((item) => nodeAt(item, '$patch') !== undefined);
  const directive = nodeAt(holder, '$patch');
  if (directive === undefined || holder?.form !== 'map' || (holder !== patch && holder.fields.size > 1)) return 'merge';
  const name = textAt(directive);
  if (!['merge', 'replace', 'delete'].includes(name)) fail(`unknown patch strategy '${name}'`, directive.spot);
  if (patch.form === 'map') patch.fields.delete('$patch');
  else patch.items = patch.items.filter((item) => item !== holder);
  return name;
}

function mergeMaps(target: Mapping, patch: Mapping | undefined, schema: MergeSchema | undefined): Mapping {
  for (const key of new Set([...target.fields.keys(), ...(patch?.fields.keys() ?? [])])) {
    const [old, given] = [target.fields.get(key), patch?.fields.get(key)];
    const isFlat = (given ?? old)?.form === 'scalar';
    const merged = merge(old, given, isFlat ? undefined : schema?.inner(key));
    if (merged === undefined) target.fields.delete(key);
    else target.fields.set(key, merged);
  }
  return target;
}

function mergeLists(target: Sequence, patches: readonly Node[], schema: MergeSchema): Sequence {
  const all = [...patches, ...target.items];
  const [primary, ...others] = schema.keys ?? [];
  // The second key of a port is its protocol. It counts only if some item has it.
  const second = others.find((key) => all.some((item) => textAt(item, key) !== ''));
  const first = (item: Node): string => (primary === undefined ? textAt(item) : textAt(item, primary));
  const keyOf = (item: Node): string => (second === undefined ? first(item) : `${first(item)}\n${textAt(item, second)}`);
  const complete = new Set(second === undefined ? [] : all.filter((item) => textAt(item, second) !== '').map(first));
  // Beside the same port with a protocol, kustomize ignores a port without one.
  const isIgnored = (item: Node): boolean => second !== undefined && textAt(item, second) === '' && complete.has(first(item));
  const [old, given] = [new Map(target.items.map((item) => [keyOf(item), item])), new Map<string, Node>()];
  for (const item of patches) if (!isIgnored(item) && !given.has(keyOf(item))) given.set(keyOf(item), item);
  const order =
    second === undefined ? [...given.keys(), ...old.keys()] : [...[...given.keys()].filter((key) => !old.has(key)), ...old.keys()];
  const inner = schema.inner();
  target.items = [...new Set(order)].flatMap((key) => {
    const merged = merge(old.get(key), given.get(key), inner);
    return merged === undefined || (merged.form === 'map' && merged.fields.size === 0) ? [] : [merged];
  });
  return target;
}
