// The resources of a pod as a whole: the limits that its containers inherit, and the sums in its status.
// Models GetLimits of pkg/kubelet/util, and convertToAPIPodLevelResourcesStatus of pkg/kubelet/kubelet_pods.go.
import { podAmounts } from '../../../api/core/pod/pod-amounts.ts';
import { podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { PodStatus } from '../../../api/core/pod/types.ts';

type Sums = Pick<PodStatus, 'allocatedResources' | 'resources'>;

const NO_SUMS: Sums = { resources: {} };

/** Simplified: each container may use the pod's whole limit. In Kubernetes they share it. */
export function withPodLimits(container: Container, { resources }: PodSpec): Container {
  if (resources?.limits === undefined) return container;
  return {
    ...container,
    resources: { ...container.resources, limits: { ...resources.limits, ...container.resources?.limits } },
  };
}

/**
 * Simplified: exact in every phase. Upstream reads them from the control group of a running pod, which rounds the CPU
 * request.
 */
export function resourceSums(spec: PodSpec): Sums {
  // A limit implies a request.
  if (Object.keys(podRequests(spec)).length === 0) return NO_SUMS;
  const sums = { requests: podAmounts(spec, 'requests'), limits: podAmounts(spec, 'limits') };
  const resources: Record<string, Record<string, string>> = {};
  for (const name of ['cpu', 'memory']) {
    const hasLimit = (part: Pick<Container, 'resources'>): boolean => part.resources?.limits?.[name] !== undefined;
    const isLimited = hasLimit(spec) || spec.containers.concat(spec.initContainers ?? []).every(hasLimit);
    const [limit, request] = [sums.limits[name], sums.requests[name]];
    if (limit !== undefined && isLimited) (resources['limits'] ??= {})[name] = limit;
    if (request !== undefined) (resources['requests'] ??= {})[name] = request;
  }
  return { allocatedResources: sums.requests, resources };
}
