// Sums the requests of a pod's containers, and derives its QoS class.
// Models staging/src/k8s.io/component-helpers/resource and pkg/apis/core/v1/helper/qos.
import { milliValue } from '../../shared/quantities/quantity.ts';
import type { ResourceList } from '../../shared/quantities/resource-list.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Container } from './spec/container.ts';
import type { PodSpec } from './spec/pod-spec.ts';
import type { QosClass } from './types.ts';

/** Thousandths, by resource name: 500 for `cpu: 500m`, bytes × 1000 for memory. */
export type MilliResources = Readonly<Record<string, number>>;

const NOTHING: MilliResources = Object.freeze({});
const requestsOfSpec = new WeakMap<PodSpec, MilliResources>();

/**
 * The requests of a whole pod: the sum of its containers or its largest init container, whichever is more, plus
 * overhead.
 */
export function podRequests(spec: PodSpec): MilliResources {
  if (hasNoRequests(spec)) return NOTHING;
  const known = requestsOfSpec.get(spec);
  if (known !== undefined) return known;
  const total: Record<string, number> = { ...containerRequests(spec) };
  for (const resource in spec.resources?.requests) total[resource] = milliValue(spec.resources.requests[resource]);
  add(total, spec.overhead);
  const requests = Object.keys(total).length === 0 ? NOTHING : total;
  requestsOfSpec.set(spec, requests);
  return requests;
}

/** The same for the containers alone, without pod-level requests and overhead. Models AggregateContainerRequests. */
export function containerRequests(spec: PodSpec): MilliResources {
  return containerTotals(spec, 'requests');
}

export function containerTotals(spec: PodSpec, list: 'requests' | 'limits'): MilliResources {
  const total: Record<string, number> = {};
  for (const container of spec.containers) add(total, container.resources?.[list]);
  const sidecars: Record<string, number> = {};
  const peak: Record<string, number> = {};
  for (const container of spec.initContainers ?? []) {
    if (container.restartPolicy === 'Always') {
      // A sidecar keeps running, so it counts with the containers and with every later init container.
      add(total, container.resources?.[list]);
      add(sidecars, container.resources?.[list]);
      raise(peak, sidecars);
    } else {
      const here = { ...sidecars };
      add(here, container.resources?.[list]);
      raise(peak, here);
    }
  }
  raise(total, peak);
  return total;
}

/** Most pods of a lab have no requests. This check is faster than the cache. */
function hasNoRequests(spec: PodSpec): boolean {
  if (spec.initContainers !== undefined || spec.overhead !== undefined || spec.resources !== undefined) return false;
  return spec.containers.every((container) => container.resources?.requests === undefined);
}

function add(total: Record<string, number>, list: ResourceList | undefined): void {
  for (const resource in list) total[resource] = (total[resource] ?? 0) + milliValue(list[resource]);
}

function raise(total: Record<string, number>, other: MilliResources): void {
  for (const resource in other) total[resource] = Math.max(total[resource] ?? 0, other[resource] ?? 0);
}

/**
 * Guaranteed if every container has limits for cpu and memory and requests the same amounts. BestEffort if no container
 * has any of them. Pod-level resources, if set, decide alone.
 */
export function qosClassOf(spec: PodSpec, release?: Release): QosClass {
  const isOfPod =
    spec.resources !== undefined && (hasPodResources(spec) || release?.has('EmptyPodResourcesIgnoredForQos') !== true);
  let any = false;
  let guaranteed = true;
  const containers = spec.initContainers === undefined ? spec.containers : [...spec.containers, ...spec.initContainers];
  for (const container of isOfPod ? [spec] : containers) {
    if (hasAnyResources(container)) any = true;
    if (!isGuaranteed(container)) guaranteed = false;
  }
  return !any ? 'BestEffort' : guaranteed ? 'Guaranteed' : 'Burstable';
}

/** The class that the API server gave the pod, by the rules of its release. Models GetPodQOS. */
export function qosClassOfPod({
  spec,
  status,
}: {
  readonly spec: PodSpec;
  readonly status?: { readonly qosClass?: QosClass };
}): QosClass {
  return status?.qosClass ?? qosClassOf(spec);
}

export function hasPodResources({ resources }: PodSpec): boolean {
  return Object.keys({ ...resources?.requests, ...resources?.limits }).length > 0;
}

function hasAnyResources({ resources }: Pick<Container, 'resources'>): boolean {
  for (const list of [resources?.requests, resources?.limits]) {
    if (milliValue(list?.['cpu']) > 0 || milliValue(list?.['memory']) > 0) return true;
  }
  return false;
}

function isGuaranteed({ resources }: Pick<Container, 'resources'>): boolean {
  for (const resource of ['cpu', 'memory']) {
    const limit = milliValue(resources?.limits?.[resource]);
    if (limit === 0 || milliValue(resources?.requests?.[resource] ?? resources?.limits?.[resource]) !== limit)
      return false;
  }
  return true;
}
