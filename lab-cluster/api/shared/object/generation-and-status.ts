// Steps that many kinds share before an object is stored: setting its generation, and keeping its spec or status.
// Models pkg/registry/*/strategy.go.
import type { KubeObject, ObjectMeta } from './object.ts';
import type { Editable } from './writable.ts';

/** A new object starts with generation 1. */
export function beginGeneration(object: Editable<KubeObject>): void {
  const metadata: Editable<ObjectMeta> = object.metadata;
  metadata.generation = 1;
}

/** A changed spec increases the generation. */
export function countGeneration(next: Editable<KubeObject>, previous: KubeObject, changed: boolean): void {
  if (!changed) return;
  next.metadata = { ...next.metadata, generation: (previous.metadata.generation ?? 0) + 1 };
}

export function keepStatus(next: { status?: unknown }, previous: { readonly status?: unknown }): void {
  next.status = previous.status;
}

export function keepSpec(next: { spec?: unknown }, previous: { readonly spec?: unknown }): void {
  next.spec = previous.spec;
}

/**
 * For updates of the status that must not change metadata. Models metav1.ResetObjectMetaForStatus, which most older
 * kinds do not use.
 */
export function keepMetadata(next: Editable<KubeObject>, previous: KubeObject): void {
  const metadata: Partial<Record<keyof ObjectMeta, unknown>> = { ...next.metadata };
  for (const key of KEPT_METADATA) {
    if (previous.metadata[key] === undefined) delete metadata[key];
    else metadata[key] = previous.metadata[key];
  }
  next.metadata = metadata as ObjectMeta;
}

const KEPT_METADATA = [
  'deletionTimestamp',
  'generation',
  'labels',
  'annotations',
  'finalizers',
  'ownerReferences',
  'managedFields',
] as const;
