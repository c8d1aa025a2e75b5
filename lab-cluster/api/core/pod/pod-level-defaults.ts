// Default values for a pod's own `resources`. Models defaultPodRequests, and DefaultPodLevelResources of pkg/api/pod.
import { writable } from '../../shared/object/writable.ts';
import { milliValue, spellMilli } from '../../shared/quantities/quantity.ts';
import { containerRequests, containerTotals } from './pod-resources.ts';
import type { PodSpec } from './spec/pod-spec.ts';

/** A request defaults to the sum of the containers' requests, or else to the pod's limit. */
export function fillPodRequests(spec: PodSpec, isSummed = isForPods): void {
  const { requests: asked = {}, limits = {} } = spec.resources ?? {};
  const requests: Record<string, string> = { ...asked };
  for (const [resource, milli] of Object.entries(containerRequests(spec)))
    if (isSummed(resource)) requests[resource] ??= spellMilli(resource, milli);
  for (const resource in limits) if (isForPods(resource)) requests[resource] ??= limits[resource] as string;
  setList(spec, 'requests', requests);
}

/** For a new pod, after admission has added its containers and their defaults. The pod also gets each limit that all containers have. */
export function fillPodResources(spec: PodSpec): void {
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
