// What the containers of a node use: the answer of a kubelet to the metrics server, and that of the metrics server to
// the API server.
// Simplified: upstream, a metrics server reads `/metrics/resource` every 15 s, and computes averages. Here the node
// remembers them, so that a cluster without clients that ask has nothing to do.
import type { Micros } from '../../../base/sim/sim.ts';

/** Where the kubelet of a node answers the metrics server. */
export function usageAddress(nodeName: string): string {
  return `kubelet/${nodeName}/metrics`;
}

export interface KubeletUsage {
  /** The end of the last whole window. */
  readonly untilUs: Micros;
  readonly windowUs: Micros;
  readonly containers: readonly ContainerUsage[];
}

export interface ContainerUsage {
  readonly podUid: string;
  readonly name: string;
  readonly startedAtUs: Micros;
  /** CPU time in that window. */
  readonly cpuUs: Micros;
  readonly memoryBytes: number;
}

/**
 * The API server's question to the metrics server. Simplified: upstream, the metrics server watches the nodes itself.
 */
export interface UsageQuestion {
  /** The names of the ready nodes. */
  readonly nodes: readonly string[];
}

/** By the name of the node. Nodes that do not answer are missing. */
export type NodeUsages = ReadonlyMap<string, KubeletUsage>;

/** Where the metrics server in the pod with this address answers. */
export function metricsServerAddress(podIp: string): string {
  return `${podIp}:10250/metrics`;
}
