// Tells where NetworkPolicies take effect. Flannel and minikube's usual network ignore them.
import type { Machine } from '../../base/sim/machine.ts';
import { enforcesPolicies } from '../../components/node/cni-files.ts';
import type { NetworkSources } from './cluster-network.ts';

export type PolicySources = Pick<NetworkSources, 'kernel' | 'machines'>;

export function isEnforcingNode({ kernel, machines }: PolicySources, node: Machine): boolean {
  return (
    (machines.local?.ignoresPolicies !== true || kernel.isRunning(`calico-node/${node.name}`)) && enforcesPolicies(node)
  );
}

export function hasNoEnforcingNode(sources: PolicySources): boolean {
  const { nodes } = sources.machines;
  return nodes.length > 0 && !nodes.some((node) => isEnforcingNode(sources, node));
}
