// When a Service's type changes, removes the fields that the new type does not need, unless the client changed them
// too.
// Models pkg/registry/core/service/strategy.go dropTypeDependentFields.
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { type Editable, writable } from '../../shared/object/writable.ts';
import {
  isExternallyAccessible,
  needsAddress,
  needsHealthCheck,
  nodePortsOf,
  sameItems,
} from './derived-properties.ts';
import type { Service, ServiceSpec } from './types.ts';

/** Changes `next`, so callers must pass their own copy. The status is not modified in place. */
export function dropUnneededFields(next: Editable<Service>, { spec: previous }: Service): void {
  const draft = writable(next.spec);
  if (needsAddress(previous) && !needsAddress(draft)) {
    if ((draft.clusterIP ?? '') === (previous.clusterIP ?? '') && sameItems(draft.clusterIPs, previous.clusterIPs)) {
      delete draft.clusterIP;
      delete draft.clusterIPs;
    }
    if (deepEqual(draft.ipFamilies, previous.ipFamilies)) delete draft.ipFamilies;
    if (draft.ipFamilyPolicy === previous.ipFamilyPolicy) delete draft.ipFamilyPolicy;
  }
  if (hasNodePorts(previous) && !hasNodePorts(draft) && sharesNodePorts(draft, previous))
    for (const port of draft.ports ?? []) delete port.nodePort;
  if (
    needsHealthCheck(previous) &&
    !needsHealthCheck(draft) &&
    draft.healthCheckNodePort === previous.healthCheckNodePort
  )
    delete draft.healthCheckNodePort;
  if (previous.type === 'LoadBalancer' && draft.type !== 'LoadBalancer') {
    if (draft.allocateLoadBalancerNodePorts === previous.allocateLoadBalancerNodePorts)
      delete draft.allocateLoadBalancerNodePorts;
    if (draft.loadBalancerClass === previous.loadBalancerClass) delete draft.loadBalancerClass;
  }
  const wasReachable = isExternallyAccessible(previous) && !isExternallyAccessible(draft);
  if (wasReachable && draft.externalTrafficPolicy === previous.externalTrafficPolicy)
    delete draft.externalTrafficPolicy;
  // Upstream stores this field but does not show it.
  if (draft.type === 'ExternalName') delete draft.internalTrafficPolicy;
  // The load balancer is deleted later, but its address disappears from the status at once.
  const { status } = next;
  if (draft.type !== 'LoadBalancer' && Object.keys(status?.loadBalancer ?? {}).length > 0)
    next.status = { ...status, loadBalancer: {} };
}

/** Whether the new ports use only node ports that the Service had before. */
function sharesNodePorts(next: ServiceSpec, previous: ServiceSpec): boolean {
  const before = nodePortsOf(previous);
  return [...nodePortsOf(next)].every((port) => before.has(port));
}

/** Includes load balancers without node ports, because they have none to remove. */
function hasNodePorts({ type }: ServiceSpec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer';
}
