// The three fields of patches: reads each patch, finds its objects, and applies it as a strategic merge patch or a JSON
// patch.
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import type { Context } from '../context.ts';
import { attempt, BuildFailure, during, fail } from '../failure.ts';
import { spotOf } from '../reading/decode.ts';
import { type Folder, inlineSource, readFile } from '../reading/folder.ts';
import type { Patch } from '../reading/kustomization-types.ts';
import { objectsIn } from '../reading/objects.ts';
import { idOf, idText, rememberId, type Resource, type Resources } from '../resources.ts';
import {
  copyOf,
  isNull,
  type Mapping,
  mapIn,
  type Node,
  nodeAt,
  sizeOf,
  type Source,
  type Spot,
} from '../tree/nodes.ts';
import { parseDocuments, requireValidEncoding } from '../tree/parse.ts';
import { applyOperations } from './json-patch.ts';
import { builtInSchemas } from './merge-schema.ts';
import { targetsOf } from './selectors.ts';
import { merge } from './strategic-merge.ts';

/** An entry of `patches`. */
export function applyPatch(folder: Folder, resources: Resources, entry: Patch): void {
  const { target, path, patch = '' } = entry;
  const shown = patch === '' ? { path, target, options: entry.options } : undefined;
  const source = configuring('PatchTransformer', shown, () => {
    if (!path && !patch.trim()) fail('must specify one of patch and path');
    if (path && patch.trim()) fail("patch and path can't be set at the same time");
    return during(
      spotOf(entry, 'path'),
      () => sourceOf(folder, entry),
      (message) => `failed to get the patch file from path(${path}): ${message}`,
    );
  });
  // The text of an inline patch may be a Secret.
  const name = path
    ? `[path: "${path}"]`
    : `[patch: ${/secret|password|token|\bdata\b/i.test(`${target?.kind} ${patch}`) ? '…' : JSON.stringify(patch.trim())}]`;
  requireValidEncoding(source);
  const merges = attempt(() => objectsIn(source));
  if (merges instanceof BuildFailure) {
    const unreadable = (): never => fail(`unable to parse SM or JSON patch from ${name}`, merges.spot);
    const operations = operationsIn(source) ?? configuring('PatchTransformer', shown, unreadable);
    for (const resource of targetsOf(resources, target ?? fail(`must specify a target for JSON patch ${name}`))) {
      rememberId(resource);
      applyJsonPatch(folder.ctx, resources, resource, operations);
    }
    return;
  }
  if (target !== undefined && merges.length > 1)
    fail(
      `Multiple Strategic-Merge Patches in one \`patches\` entry is not allowed to set \`patches.target\` field: ${name}`,
    );
  for (const one of merges) {
    const reword = (message: string): string =>
      `no resource matches strategic merge patch "${idText(idOf({ node: one }))}": ${message}`;
    const targets =
      target === undefined
        ? during(undefined, () => namedBy(folder.ctx, resources, one), reword)
        : targetsOf(resources, target);
    for (const resource of targets) applyMerge(folder.ctx, resources, resource, one, entry.options);
  }
}

/** An entry of `patchesStrategicMerge` is a patch or the name of a file. Returns the number of its patches. */
export function applyOldMerge(folder: Folder, resources: Resources, entry: string, spot: Spot): number {
  const inline = attempt(() => objectsIn(inlineSource(entry, spot)));
  const merges =
    inline instanceof BuildFailure
      ? configuring('PatchStrategicMergeTransformer', entry.includes('\n') ? undefined : { paths: [entry] }, () =>
          mergesIn(folder, entry, spot, inline),
        )
      : inline;
  for (const one of merges)
    for (const resource of namedBy(folder.ctx, resources, one)) applyMerge(folder.ctx, resources, resource, one, {});
  return merges.length;
}

function mergesIn(folder: Folder, entry: string, spot: Spot, asInline: BuildFailure): readonly Mapping[] {
  if (entry.includes('\n')) throw asInline;
  return objectsIn(readFile(folder, entry, spot));
}

/** An entry of `patchesJson6902`. */
export function applyOldJsonPatch(folder: Folder, resources: Resources, entry: Patch): void {
  const { target = {}, path, patch } = entry;
  const operations = configuring('PatchJson6902Transformer', patch ? undefined : { path, target }, () => {
    if (!target.name) fail('must specify the target name');
    if (!path === !patch)
      fail(path ? 'must specify a file path or jsonOp, not both' : 'empty file path and empty jsonOp');
    const found = operationsIn(sourceOf(folder, entry)) ?? fail('decoding the patch: it is no list of operations');
    return found.length > 0 ? found : fail(`patch appears to be empty; file=${path ?? ''}`);
  });
  for (const resource of targetsOf(resources, target)) applyJsonPatch(folder.ctx, resources, resource, operations);
}

/** Simplified: kustomize always prints the entry. Here `shown` is undefined if the entry may contain a secret. */
export function configuring<T>(plugin: string, shown: object | undefined, work: () => T): T {
  const config = (): string => (shown === undefined ? '' : ` with config: \`\n${yamlText(shown)}\``);
  return during(undefined, work, (message) => `trouble configuring builtin ${plugin}${config()}: ${message}`);
}

function sourceOf(folder: Folder, entry: Patch): Source {
  return entry.path
    ? readFile(folder, entry.path, spotOf(entry, 'path'))
    : inlineSource(entry.patch ?? '', spotOf(entry, 'patch'));
}

function operationsIn(source: Source): readonly Node[] | undefined {
  // A text that begins with a bracket must be JSON.
  const text = source.within === undefined ? source.text : source.text.trim();
  if (text.startsWith('[') && !isJson(text)) return undefined;
  const documents = attempt(() => parseDocuments(source, '1.1'));
  const [list] = documents instanceof BuildFailure ? [] : documents;
  return list?.form === 'list' && list.items.every((item) => item.form === 'map') ? list.items : undefined;
}

function isJson(text: string): boolean {
  try {
    return JSON.parse(text) !== undefined;
  } catch {
    return false;
  }
}

/** The one object that a patch without a target names. */
function namedBy(ctx: Context, resources: Resources, node: Mapping): readonly Resource[] {
  const id = idOf({ node });
  const found = resources.withId(id);
  if (found.length === 1) return found;
  if (ctx.options.draft !== undefined || ctx.lacksObjects)
    return resources.named(id.name).filter((one) => idOf(one).kind === id.kind);
  const problem = `${found.length === 0 ? 'no' : 'multiple'} matches for Id ${idText(id)}`;
  return fail(
    `${problem}; failed to find unique target for patch ${idText(id)}`,
    nodeAt(node, 'metadata', 'name')?.spot,
  );
}

function applyJsonPatch(ctx: Context, resources: Resources, resource: Resource, operations: readonly Node[]): void {
  const { node, earlier, index, provenance } = resource;
  // kustomize keeps its notes about an object in annotations, so a patch can add one although the object has none.
  if (earlier.length > 0 || index === undefined || provenance !== undefined)
    mapIn(mapIn(node, 'metadata', node.spot), 'annotations', node.spot);
  writeNulls(node);
  applyOperations(ctx, resource.node, operations);
  resources.update(resource);
}

/** The object passes through JSON, so that a later merge keeps its empty fields. */
function writeNulls(node: Node): void {
  if (node.form !== 'scalar')
    for (const inner of node.form === 'map' ? node.fields.values() : node.items) writeNulls(inner);
  else if (isNull(node)) node.text = 'null';
}

function applyMerge(
  ctx: Context,
  resources: Resources,
  resource: Resource,
  patch: Mapping,
  options: Patch['options'],
): void {
  const { allowNameChange = false, allowKindChange = false } = options ?? {};
  if (allowNameChange || allowKindChange) rememberId(resource);
  const { node } = resource;
  const kept = [
    ['apiVersion', nodeAt(node, 'apiVersion')],
    ...(allowKindChange ? [] : [['kind', nodeAt(node, 'kind')] as const]),
  ] as const;
  const keptMetadata = (allowNameChange ? ['namespace'] : ['namespace', 'name']).map(
    (key) => [key, nodeAt(node, 'metadata', key)] as const,
  );
  ctx.countCopy(sizeOf(patch));
  const merged = merge(node, copyOf(patch), (ctx.schemas ?? builtInSchemas)(idOf(resource)));
  if (merged?.form !== 'map') return resources.remove(resource);
  for (const [owner, fields] of [
    [merged, kept],
    [mapIn(merged, 'metadata', node.spot), keptMetadata],
  ] as const)
    for (const [key, value] of fields) {
      if (value === undefined) owner.fields.delete(key);
      else owner.fields.set(key, value);
    }
  resource.node = merged;
  resources.update(resource);
}
