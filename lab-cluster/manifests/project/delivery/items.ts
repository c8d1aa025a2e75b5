// Turns the manifests of a batch into what its tool sends.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import type { ReleaseName } from '../../../clients/helm/release/release-requests.ts';
import { isMap, type JsonMap, stringAt } from '../../../clients/kubectl/values.ts';
import type { ReleasePart } from '../release.ts';
import type { Batch, Identity, Version } from './batches.ts';
import type { Target } from './delivery-types.ts';
import { normalized } from './normalized.ts';
import { type ObjectOptions, optionsOf, withCommonMetadata } from './object-options.ts';
import type { DeliverOptions } from './step-types.ts';
import type { ToolRules } from './tool-rules.ts';

export interface Item extends Identity {
  readonly manifest: unknown;
  /** As in `Batch.manifests`. */
  readonly written: unknown;
  /** The ID of `written`. The caller may send a substitute of another kind. */
  readonly writtenId: string;
  /** Undefined if the caller leaves the object out. */
  readonly sent: unknown;
  readonly path: string;
  readonly options: ObjectOptions;
  /** It is in a chart's `crds/`, and belongs to no release. */
  readonly isOfCrds: boolean;
}

interface Origin {
  readonly version: Version;
  readonly batch: Batch;
  readonly part: ReleasePart;
  readonly rules: ToolRules;
  readonly release: ReleaseName | undefined;
  readonly adapt: DeliverOptions['adapt'];
}

export function itemOf(
  manifest: unknown,
  { version, batch, part, rules, release, adapt }: Origin,
  isOfCrds: boolean,
): Item {
  const own = version.identify(manifest, part);
  const options = optionsOf(manifest, rules);
  const facts = {
    manifest,
    written: batch.manifests.get(own.id) ?? manifest,
    writtenId: own.id,
    path: part.path,
    options,
    isOfCrds,
  };
  if (!isObject(manifest)) return { ...own, ...facts, sent: manifest };
  // Simplified: `kubectl get -o yaml` writes these, and they could only match the user's own cluster.
  const { resourceVersion: _version, uid: _uid, namespace: _namespace, ...metadata } = manifest.metadata;
  const { namespace } = own.object;
  const placed = {
    ...manifest,
    metadata: { ...metadata, ...(namespace !== undefined && { namespace }) },
  } as KubeObject;
  const marked = isOfCrds ? placed : withCommonMetadata(placed, rules);
  const adapted = adapt === undefined ? marked : adapt(marked);
  if (!isObject(adapted)) return { ...own, ...facts, sent: adapted };
  const isOwned = release !== undefined && !isOfCrds && options.hook === undefined;
  const sent = isOwned
    ? loadHelm().withOwner({ manifest: adapted }, release).manifest
    : rules.normalizes
      ? normalized(adapted)
      : adapted;
  return { ...version.identify(adapted, part), ...facts, sent };
}

function isObject(manifest: unknown): manifest is KubeObject & JsonMap {
  return (
    isMap(manifest) && isMap(manifest['metadata']) && ['kind', 'apiVersion'].every((field) => stringAt(manifest, field))
  );
}

/** No targets stand for all objects. */
export function isTarget({ object }: Item, targets: readonly Target[] = []): boolean {
  return (
    targets.length === 0 ||
    targets.some(({ kind = object.kind, name = object.name }) => kind === object.kind && name === object.name)
  );
}
