// Computes what a Service uses of a quota: the Service, its node ports and its load balancer.
// Models pkg/quota/v1/evaluator/core/services.go.
import type { ResourceList } from '../../../shared/quantities/resource-list.ts';
import type { Service } from '../../service/types.ts';
import type { QuotaEvaluator } from './quota-evaluator.ts';

const NAMES = new Set(['count/services', 'services', 'services.nodeports', 'services.loadbalancers']);

export const serviceEvaluator: QuotaEvaluator<Service> = {
  counts: (name) => NAMES.has(name),
  usage: usageOf,
  charges: (operation, subresource) => subresource === undefined && (operation === 'CREATE' || operation === 'UPDATE'),
  releases: (next, previous) => next.spec.type !== previous.spec.type,
};

function usageOf({ spec }: Service): ResourceList {
  const ports = spec.ports ?? [];
  const balanced = spec.type === 'LoadBalancer';
  // A load balancer without allocated node ports still has those with an explicit number.
  const numbered =
    balanced && spec.allocateLoadBalancerNodePorts === false
      ? ports.filter((port) => (port.nodePort ?? 0) !== 0)
      : ports;
  const nodePorts = balanced || spec.type === 'NodePort' ? numbered.length : 0;
  return {
    'count/services': '1',
    services: '1',
    'services.nodeports': String(nodePorts),
    'services.loadbalancers': balanced ? '1' : '0',
  };
}
