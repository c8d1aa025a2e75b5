// The facts about a pod that scheduling needs, computed once: requests, host ports, and its shape.
// Models pkg/scheduler/framework/types.go PodInfo.
import type { Affinity, PodAffinityTerm } from '../../api/core/pod/spec/affinity.ts';
import type { PodSpec } from '../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Container } from '../../api/core/pod/spec/container.ts';
import { type HostPort, hostPortsOf } from '../../api/core/pod/host-ports.ts';
import { containerRequests, type MilliResources, podRequests } from '../../api/core/pod/pod-resources.ts';
import { milliValue } from '../../api/shared/quantities/quantity.ts';
import type { Labels } from '../../api/shared/selectors/selector.ts';

/** The requests that are assumed for containers without any when nodes are scored. */
const DEFAULT_MILLI_CPU = 100;
const DEFAULT_MEMORY_BYTES = 200 * 1024 * 1024;

/**
 * Pods with equal labels in one namespace share a shape. Selectors are matched against the few shapes and not against
 * all pods.
 */
export interface PodShape {
  readonly namespace: string;
  readonly labels: Labels;
  /** Whether the pods are being deleted. Topology spread does not count them. */
  readonly terminating: boolean;
  /**
   * The last matcher and its result. Within a decision, the same matcher checks the same few shapes hundreds of times.
   */
  readonly lastMatch: { matcher: unknown; matches: boolean };
}

export interface PodInfo {
  readonly pod: Pod;
  readonly priority: number;
  readonly milliCpu: number;
  readonly memoryBytes: number;
  /** The same, with defaults for containers without requests. Used for scores. */
  readonly scoredMilliCpu: number;
  readonly scoredMemoryBytes: number;
  /** The other requested resources, in thousandths. Undefined if there are none. */
  readonly others: MilliResources | undefined;
  readonly hostPorts: readonly HostPort[];
  readonly shape: PodShape;
  readonly requiredAntiAffinity: readonly PodAffinityTerm[];
  /** Whether it has pod affinity of any kind, or preferred anti-affinity. */
  readonly hasPreferences: boolean;
}

const noAffinity: Affinity = {};
const noTerms: readonly PodAffinityTerm[] = [];

/**
 * Each run of a CronJob has labels of its own. Two shapes for equal labels cost only time, so a full table starts
 * again.
 */
const MAX_SHAPES = 4096;

/** Returns the same shape for all pods with equal labels and namespace. */
export class ShapeTable {
  readonly #shapes = new Map<string, PodShape>();
  /** The versions of a pod, and the pods of a workload, share their labels. */
  readonly #lastOfLabels = new WeakMap<Labels, PodShape>();

  shapeOf(pod: Pod): PodShape {
    const labels = pod.metadata.labels ?? {};
    const namespace = pod.metadata.namespace ?? '';
    const terminating = pod.metadata.deletionTimestamp !== undefined;
    const last = this.#lastOfLabels.get(labels);
    if (last?.namespace === namespace && last.terminating === terminating) return last;
    let key = terminating ? `${namespace}\n-` : namespace;
    for (const name of Object.keys(labels).sort()) key += `\n${name}=${labels[name] ?? ''}`;
    let shape = this.#shapes.get(key);
    if (shape === undefined) {
      shape = { namespace, labels, terminating, lastMatch: { matcher: undefined, matches: false } };
      if (this.#shapes.size === MAX_SHAPES) this.#shapes.clear();
      this.#shapes.set(key, shape);
    }
    this.#lastOfLabels.set(labels, shape);
    return shape;
  }
}

export function podInfoOf(pod: Pod, shapes: ShapeTable): PodInfo {
  const requests = podRequests(pod.spec);
  const milliCpu = requests['cpu'] ?? 0;
  const memoryBytes = (requests['memory'] ?? 0) / 1000;
  const scored = scoredRequests(pod.spec);
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? noAffinity;
  return {
    pod,
    priority: pod.spec.priority ?? 0,
    milliCpu,
    memoryBytes,
    scoredMilliCpu: Math.max(scored.milliCpu, milliCpu),
    scoredMemoryBytes: Math.max(scored.memoryBytes, memoryBytes),
    others: othersOf(requests),
    hostPorts: hostPortsOf(pod),
    shape: shapes.shapeOf(pod),
    requiredAntiAffinity: podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? noTerms,
    hasPreferences:
      podAffinity !== undefined || podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution !== undefined,
  };
}

/** The requests with the defaults that scores assume. Models GetNonzeroRequests. */
function scoredRequests({ containers, initContainers, overhead }: PodSpec): {
  readonly milliCpu: number;
  readonly memoryBytes: number;
} {
  let milliCpu = milliValue(overhead?.['cpu']);
  let memoryBytes = milliValue(overhead?.['memory']) / 1000;
  if (initContainers !== undefined) {
    const requests = containerRequests({
      containers: containers.map(withDefaults),
      initContainers: initContainers.map(withDefaults),
    });
    return { milliCpu: milliCpu + (requests['cpu'] ?? 0), memoryBytes: memoryBytes + (requests['memory'] ?? 0) / 1000 };
  }
  for (const { resources } of containers) {
    const cpu = resources?.requests?.['cpu'];
    const memory = resources?.requests?.['memory'];
    milliCpu += cpu === undefined ? DEFAULT_MILLI_CPU : milliValue(cpu);
    memoryBytes += memory === undefined ? DEFAULT_MEMORY_BYTES : milliValue(memory) / 1000;
  }
  return { milliCpu, memoryBytes };
}

function withDefaults(container: Container): Container {
  const requests = {
    cpu: `${DEFAULT_MILLI_CPU}m`,
    memory: String(DEFAULT_MEMORY_BYTES),
    ...container.resources?.requests,
  };
  return { ...container, resources: { ...container.resources, requests } };
}

function othersOf(requests: MilliResources): MilliResources | undefined {
  let others: Record<string, number> | undefined;
  for (const name in requests) {
    if (name === 'cpu' || name === 'memory' || (requests[name] ?? 0) === 0) continue;
    others ??= {};
    others[name] = requests[name] ?? 0;
  }
  return others;
}
