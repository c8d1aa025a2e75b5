// Builds the kustomization at the top: collects its objects, gives them their final names, and follows these in the
// references.
import { contentHash } from '../create/content-hash.ts';
import { accumulate, type Accumulated, nothingAccumulated } from './accumulate.ts';
import { followNames } from './changes/name-references.ts';
import { resolveVariables } from './changes/variables.ts';
import type { Context } from './context.ts';
import { during, fail } from './failure.ts';
import { spotOf } from './reading/decode.ts';
import { type Folder, requireFolder } from './reading/folder.ts';
import type { Kustomization } from './reading/kustomization-types.ts';
import { readKustomization } from './reading/kustomization.ts';
import { checkedKind } from './reading/objects.ts';
import { idOf, rememberId, type Resource, Resources, setMetadata } from './resources.ts';
import { sorted } from './sort-order.ts';
import { entriesAt, mapIn, mapping, nodeAt, scalar, textAt, valueOf } from './tree/nodes.ts';

export const VERSIONS = { '5.7': 'v5.7.1', '5.8': 'v5.8.1' } as const;

/** Throws a BuildFailure. */
export function build(ctx: Context, path: string): readonly Resource[] {
  requireFolder(ctx, path);
  const folder: Folder = { ctx, path, repository: ctx.options.repository };
  const file = readKustomization(folder);
  const all = nothingAccumulated();
  accumulate(folder, file, all, { namespace: '', buildMetadata: file.buildMetadata ?? [] });
  if (file.kind === 'Component' && ctx.options.draft !== undefined) ctx.lacksObjects = true;

  finishNames(ctx, all);
  const kept = all.resources.all.filter(({ node }) => {
    const isLocal = nodeAt(node, 'metadata', 'annotations', 'config.kubernetes.io/local-config');
    return isLocal === undefined || textAt(isLocal) === 'false';
  });
  if (ctx.options.draft !== undefined) return kept;
  const unique = new Resources();
  for (const resource of kept) {
    checkedKind(resource.node);
    const add = (): void => unique.add(resource);
    if (file.sortOptions?.order !== 'fifo')
      during(
        nodeAt(resource.node, 'metadata', 'name')?.spot,
        add,
        (message) => `SortOrderTransformer: Failed to append to resources: ${message}`,
      );
    finishMetadata(ctx, resource, file);
  }
  return sorted(kept, file.sortOptions);
}

function finishNames(ctx: Context, { resources, fields, variables }: Accumulated): void {
  const { all } = resources;
  if (ctx.options.draft !== undefined) for (const resource of all) resource.plainName = plainNameOf(resource);
  for (const resource of all.filter(({ isHashed }) => isHashed)) {
    rememberId(resource);
    const { spot } = nodeAt(resource.node, 'metadata', 'name') ?? resource.node;
    setMetadata(resource, 'name', `${idOf(resource).name}-${hashOf(resource)}`, spot);
  }
  ctx.step(
    () => followNames(all, fields.nameReference),
    () => [],
  );
  ctx.step(
    () => resolveVariables(ctx, all, variables, fields.varReference),
    () => [],
  );
}

function plainNameOf(resource: Resource): string {
  let { name } = idOf(resource);
  for (const prefix of resource.prefixes.toReversed()) if (name.startsWith(prefix)) name = name.slice(prefix.length);
  for (const suffix of resource.suffixes.toReversed()) if (name.endsWith(suffix)) name = name.slice(0, -suffix.length);
  return name;
}

function hashOf({ node }: Resource): string {
  const kind = textAt(node, 'kind');
  if (kind !== 'Secret' && kind !== 'ConfigMap') fail(`cannot compute the hash of a generated ${kind}`, node.spot);
  const [data, further] = [nodeAt(node, 'data'), kind === 'Secret' ? 'stringData' : 'binaryData'];
  const more = nodeAt(node, further);
  const type = kind === 'Secret' ? textAt(node, 'type') : undefined;
  return contentHash({
    kind,
    type,
    name: '',
    data: data?.form === 'map' ? valueOf(data) : '',
    [further]: more?.form === 'map' ? valueOf(more) : undefined,
  });
}

const INTERNAL =
  /^(?:internal\.config\.kubernetes\.io\/(?:path|index|id|seqindent)|config\.kubernetes\.io\/(?:path|index|origin)|config\.k8s\.io\/id)$/;

/** All annotations become texts, and an empty map of them disappears. */
function finishMetadata(ctx: Context, { node, provenance, transformations }: Resource, file: Kustomization): void {
  const metadata = mapIn(node, 'metadata', node.spot);
  const spot = spotOf(file, 'buildMetadata');
  if (file.buildMetadata?.includes('managedByLabel') === true)
    mapIn(metadata, 'labels', spot).fields.set(
      'app.kubernetes.io/managed-by',
      scalar(`kustomize-${VERSIONS[ctx.options.version ?? '5.8']}`, spot),
    );
  const annotations = entriesAt(metadata, 'annotations')
    .filter(([key]) => !INTERNAL.test(key))
    .map(([key, value]) => [key, scalar(value.form === 'scalar' ? value.text : '', value.spot)] as const);
  if (transformations !== undefined)
    annotations.push(['alpha.config.kubernetes.io/transformations', scalar(transformations, spot)]);
  if (provenance !== undefined && file.buildMetadata?.includes('originAnnotations') === true)
    annotations.push(['config.kubernetes.io/origin', scalar(provenance, spot)]);
  if (annotations.length === 0) metadata.fields.delete('annotations');
  else metadata.fields.set('annotations', mapping(nodeAt(metadata, 'annotations')?.spot ?? spot, annotations));
}
