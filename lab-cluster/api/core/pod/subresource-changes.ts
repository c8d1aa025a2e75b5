// The changes that the subresources `resize` and `ephemeralcontainers` accept: resources, and containers for debugging.
// Models pkg/registry/core/pod/strategy.go dropNonResizeUpdates and dropNonEphemeralContainerUpdates.
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { Editable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Container } from './spec/container.ts';
import type { PodSpec } from './spec/pod-spec.ts';
import type { Pod } from './types.ts';

/**
 * The stored spec with the new resources. If containers were added, removed or reordered, returns the new ones
 * unchanged, so that validation rejects them.
 */
export function resizedSpec(next: PodSpec, previous: PodSpec, release: Release): PodSpec {
  const { containers, initContainers = [] } = next;
  const before = previous.initContainers ?? [];
  if (containers.length !== previous.containers.length || initContainers.length !== before.length) return next;
  const { resources: _, ...rest } = previous;
  const { resources } = next;
  return {
    ...(release.has('InPlacePodLevelResourcesVerticalScaling')
      ? { ...rest, ...(resources && { resources }) }
      : previous),
    containers: resized(containers, previous.containers),
    ...(previous.initContainers === undefined ? {} : { initContainers: resized(initContainers, before) }),
  };
}

function resized(next: readonly Container[], previous: readonly Container[]): readonly Container[] {
  if (next.some(({ name }, index) => name !== previous[index]?.name)) return next;
  return next.map((after, index) => {
    const { resources: _, resizePolicy: __, ...rest } = previous[index] as Container;
    return {
      ...rest,
      ...(after.resources === undefined ? {} : { resources: after.resources }),
      ...(after.resizePolicy === undefined ? {} : { resizePolicy: after.resizePolicy }),
    };
  });
}

export function withEphemeral(next: PodSpec, previous: PodSpec): PodSpec {
  const { ephemeralContainers: _, ...rest } = previous;
  return next.ephemeralContainers === undefined ? rest : { ...rest, ephemeralContainers: next.ephemeralContainers };
}

/** Restores the stored pod with another spec. Keeps the client's `resourceVersion`, so that conflicts are detected. */
export function replaceSpec(next: Editable<Pod>, previous: Pod, spec: PodSpec): void {
  const { resourceVersion } = next.metadata;
  const generation = previous.metadata.generation ?? 0;
  const raised = deepEqual(spec, previous.spec) ? generation : generation + 1;
  next.metadata = { ...previous.metadata, resourceVersion, generation: raised };
  next.spec = spec;
  next.status = previous.status;
}
