// Merges a patch into an object as kustomize does, which is not quite as the API server does: the items of the patch
// come first, `$patch` is the only directive, and repeated items and empty fields of the object disappear.
import { fail } from '../failure.ts';
import { isNull, type Mapping, type Node, nodeAt, type Sequence, textAt } from '../tree/nodes.ts';
import { wrongForm } from './field-specs.ts';
import type { MergeSchema } from './merge-schema.ts';

/** Changes `target`, and may take over nodes of `patch`. Undefined means that the field is removed. */
export function merge(
  target: Node | undefined,
  patch: Node | undefined,
  schema: MergeSchema | undefined,
): Node | undefined {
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

function mergeInto(
  target: Mapping | Sequence | undefined,
  patch: Mapping | Sequence,
  schema: MergeSchema | undefined,
): Node | undefined {
  if (patch.form === 'list' && schema?.keys === undefined) return patch;
  const directive = takeDirective(patch);
  if (directive === 'delete') return undefined;
  const kept = directive === 'replace' ? undefined : target;
  if (patch.form === 'map')
    return mergeMaps(kept?.form === 'map' ? kept : { ...patch, fields: new Map() }, patch, schema);
  const known = schema as MergeSchema;
  return kept?.form === 'list' ? mergeLists(kept, patch.items, known) : mergeLists(patch, [], known, 'patch');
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

/** A list that the object lacks has its items in `target`, and no patches. */
function mergeLists(
  target: Sequence,
  patches: readonly Node[],
  schema: MergeSchema,
  role: 'object' | 'patch' = 'object',
): Sequence {
  const [primary, ...others] = schema.keys ?? [];
  // The second key of a port is its protocol. It counts only if some item has it.
  const second = others.find((key) => [...patches, ...target.items].some((item) => textAt(item, key) !== ''));
  const first = (item: Node): string => (primary === undefined ? textAt(item) : textAt(item, primary));
  const keyOf = (item: Node): string =>
    second === undefined ? first(item) : `${first(item)}\n${textAt(item, second)}`;
  const isPartial = (item: Node): boolean => second !== undefined && textAt(item, second) === '';
  const old = survivors(target.items, primary === undefined ? undefined : { first, isPartial });
  // An item of the patch without its key removes all items of the object.
  const isWiped = primary !== undefined && patches.some((item) => first(item) === '');
  const [firsts, lasts] = [
    new Map(old.toReversed().map((item) => [keyOf(item), item])),
    new Map(old.map((item) => [keyOf(item), item])),
  ];
  const [partial, complete] = [
    new Set(old.filter(isPartial).map(first)),
    new Set(old.filter((item) => !isPartial(item)).map(first)),
  ];
  // A port with a protocol and the same port without one do not match, and kustomize ignores that item of the patch.
  const isIgnored = (item: Node): boolean =>
    isPartial(item) ? complete.has(first(item)) || textAt(item, '$patch') === 'delete' : partial.has(first(item));
  const given = new Map<string, Node>();
  for (const item of patches)
    if (first(item) !== '' && !isIgnored(item) && !given.has(keyOf(item))) given.set(keyOf(item), item);
  const order = [
    ...[...given.keys()].filter((key) => second === undefined || !lasts.has(key)),
    ...(isWiped ? [] : lasts.keys()),
  ];
  const inner = schema.inner();
  target.items = [...new Set(order)].flatMap((key) => {
    const [own, patch] = [lasts.get(key), given.get(key)];
    // The last of repeated items stays as it is, and so does an item that the patch wants to replace.
    const directive = textAt(patch, '$patch');
    if (
      own !== undefined &&
      role === 'object' &&
      directive !== 'delete' &&
      (own !== firsts.get(key) || directive === 'replace')
    )
      return [own];
    const merged = role === 'patch' ? merge(undefined, own, inner) : merge(own, patch, inner);
    return merged === undefined || (merged.form === 'map' && merged.fields.size === 0) ? [] : [merged];
  });
  return target;
}

/** An item without its key removes all others, and a port without a protocol removes the same port before it. */
function survivors(
  items: readonly Node[],
  keys: { first(item: Node): string; isPartial(item: Node): boolean } | undefined,
): readonly Node[] {
  if (keys === undefined) return items;
  const keyless = items.findLast((item) => keys.first(item) === '');
  if (keyless !== undefined) return [keyless];
  const lastPartial = new Map(
    items.flatMap((item, index) => (keys.isPartial(item) ? [[keys.first(item), index] as const] : [])),
  );
  return items.filter((item, index) => index >= (lastPartial.get(keys.first(item)) ?? 0));
}
