// Decides in which order pods are evicted, and with which message. Pure functions.
// Models rankMemoryPressure, rankDiskPressure, rankPIDPressure and evictionMessage of pkg/kubelet/eviction/helpers.go.
import { lastingContainers } from '../../../../api/core/pod/lasting-containers.ts';
import { podRequests } from '../../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { milliValue } from '../../../../api/shared/quantities/quantity.ts';
import type { Release } from '../../../../api/shared/releases/release.ts';
import { type Observations, type Scarce, spell, type Threshold, thresholdText } from './signals.ts';

export interface ContainerUse {
  readonly name: string;
  readonly amounts: Readonly<Record<Scarce, number>>;
}

export interface PodUse {
  readonly pod: Pod;
  readonly containers: readonly ContainerUse[];
  /** Its volumes on the node's disk. */
  readonly volumeBytes: number;
}

const SYSTEM_CRITICAL = 2_000_000_000;

/** Such pods are never evicted. */
export function isCritical({ spec, metadata }: Pod): boolean {
  return (spec.priority ?? 0) >= SYSTEM_CRITICAL || metadata.annotations?.['kubernetes.io/config.source'] !== undefined;
}

/**
 * Pods that use more than they request come first, then those with a low priority, then those that exceed their
 * requests most.
 */
export function victimsOf(resource: Scarce, pods: readonly PodUse[]): readonly PodUse[] {
  const excess = new Map(pods.map((use) => [use, usedBy(use, resource) - requestOf(use.pod, resource)]));
  const excessOf = (use: PodUse): number => excess.get(use) ?? 0;
  const isModest = (use: PodUse): number => (resource === 'pids' || excessOf(use) > 0 ? 0 : 1);
  const priority = ({ pod }: PodUse): number => pod.spec.priority ?? 0;
  return pods
    .filter(({ pod }) => !isCritical(pod))
    .toSorted((a, b) => isModest(a) - isModest(b) || priority(a) - priority(b) || excessOf(b) - excessOf(a));
}

function usedBy({ containers, volumeBytes }: PodUse, resource: Scarce): number {
  const own = containers.reduce((sum, { amounts }) => sum + amounts[resource], 0);
  return resource === 'ephemeral-storage' ? own + volumeBytes : own;
}

function requestOf({ spec }: Pod, resource: Scarce): number {
  return (podRequests(spec)[resource] ?? 0) / 1000;
}

export function evictionMessage({ pod, containers }: PodUse, threshold: Threshold, seen: Observations): string {
  const { resource } = threshold;
  let message = `The node was low on resource: ${resource}. ${thresholdText(threshold, seen)}`;
  if (resource === 'pids') return message;
  for (const { name, amounts } of containers) {
    const container = pod.spec.containers.find((each) => each.name === name);
    const request = container?.resources?.requests?.[resource] ?? '0';
    if (container !== undefined && amounts[resource] > milliValue(request) / 1000)
      message += `Container ${name} was using ${spell(amounts[resource])}, request is ${request}, has larger consumption of ${resource}. `;
  }
  return message;
}

/** The message if a pod exceeds its own limits for files. Models localStorageEviction. */
export function storageLimitProblem(
  { pod: { spec }, containers, volumeBytes }: PodUse,
  sizeOf: (volume: string) => number,
  release: Release,
): string | undefined {
  const limited = release.has('SidecarStorageLimitsEnforced') ? lastingContainers({ spec }) : spec.containers;
  for (const { name, emptyDir } of spec.volumes ?? []) {
    const limit = emptyDir?.medium === 'Memory' ? undefined : emptyDir?.sizeLimit;
    if (milliValue(limit) > 0 && sizeOf(name) > milliValue(limit) / 1000)
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${limit}". `;
  }
  let total = 0;
  for (const container of limited) total += milliValue(container.resources?.limits?.['ephemeral-storage']) / 1000;
  const used = containers.reduce((sum, { amounts }) => sum + amounts['ephemeral-storage'], volumeBytes);
  if (total > 0 && used > total)
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${spell(total)}. `;
  for (const { name, amounts } of containers) {
    const limit = limited.find((each) => each.name === name)?.resources?.limits?.['ephemeral-storage'];
    if (milliValue(limit) > 0 && amounts['ephemeral-storage'] > milliValue(limit) / 1000)
      return `Container ${name} exceeded its local ephemeral storage limit "${limit}". `;
  }
  return undefined;
}

/** Most pods have no such limits, so their files need not be counted. */
export function hasStorageLimit({ spec }: Pod): boolean {
  return (
    spec.volumes?.some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined) === true ||
    lastingContainers({ spec }).some(({ resources }) => resources?.limits?.['ephemeral-storage'] !== undefined)
  );
}
