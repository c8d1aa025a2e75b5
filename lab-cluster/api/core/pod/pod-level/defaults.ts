// Default values for a pod's own `resources`. Models defaultPodRequests, and DefaultPodLevelResources of pkg/api/pod.
import { writable } from '../../../shared/object/writable.ts';
import { milliValue, spellMilli } from '../../../shared/quantities/quantity.ts';
import type { Release } from '../../../shared/releases/release.ts';
import { containerRequests, containerTotals } from '../pod-resources.ts';
import type { PodSpec } from '../spec/pod-spec.ts';

const GATE = 'PodLevelResourcesFixDefaulting';

/** Without the gate, a pod with limits gets its requests before admission. */
export function setEarlyPodRequests(spec: PodSpec, release: Release): void {
  if (Object.keys(spec.resources?.limits ?? {}).length > 0 && !release.has(GATE)) fillPodRequests(spec);
}

/**
 * With the gate, a new or resized pod gets its defaults after admission, which may add containers and their resources.
 */
export function withPodResources(spec: PodSpec, release: Release): PodSpec {
  if (spec.resources === undefined || !release.has(GATE)) return spec;
  const copy = { ...spec, resources: { ...spec.resources } };
  fillPodResources(copy);
  return copy;
}

/** A client that does not know the field omits it from its updates. */
export function withStoredResources(next: PodSpec, { resources }: PodSpec, release: Release): PodSpec {
  return resources !== undefined && next.resources === undefined && release.has(GATE) ? { ...next, resources } : next;
}

/** A request defaults to the sum of the containers' requests, or else to the pod's limit. */
function fillPodRequests(spec: PodSpec, isSummed = isForPods): void {
  const { requests: asked = {}, limits = {} } = spec.resources ?? {};
  const requests: Record<string, string> = { ...asked };
  for (const [resource, milli] of Object.entries(containerRequests(spec)))
    if (isSummed(resource)) requests[resource] ??= spellMilli(resource, milli);
  for (const resource in limits) if (isForPods(resource)) requests[resource] ??= limits[resource] as string;
  setList(spec, 'requests', requests);
}

/** The pod also gets each limit that all containers have. */
function fillPodResources(spec: PodSpec): void {
  const limits: Record<string, string> = { ...spec.resources?.limits };
  if (Object.keys({ ...limits, ...spec.resources?.requests }).length === 0) return;
  const sums = Object.entries(containerTotals(spec, 'limits'));
  const requestOf = (resource: string): string | undefined => spec.resources?.requests?.[resource];
  for (const [resource, milli] of sums)
    if (isHugePages(resource) && requestOf(resource) === undefined) limits[resource] ??= spellMilli(resource, milli);
  setList(spec, 'limits', limits);
  fillPodRequests(spec, isCpuOrMemory);
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  for (const [resource, milli] of sums) {
    const request = isForPods(resource) ? requestOf(resource) : undefined;
    if (request !== undefined && containers.every(({ resources }) => resources?.limits?.[resource] !== undefined))
      limits[resource] ??= milliValue(request) > milli ? request : spellMilli(resource, milli);
  }
  setList(spec, 'limits', limits);
}

function setList(spec: PodSpec, list: 'requests' | 'limits', amounts: Record<string, string>): void {
  const { resources } = writable(spec);
  if (resources !== undefined && Object.keys(amounts).length > 0) resources[list] = amounts;
}

function isForPods(resource: string): boolean {
  return isCpuOrMemory(resource) || isHugePages(resource);
}

function isCpuOrMemory(resource: string): boolean {
  return resource === 'cpu' || resource === 'memory';
}

function isHugePages(resource: string): boolean {
  return resource.startsWith('hugepages-');
}
