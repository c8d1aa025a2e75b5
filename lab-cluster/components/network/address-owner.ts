// What an address on a packet's way belongs to, and the words for that.
import type { RulePurpose } from '../../base/sim/netfilter.ts';

export type AddressOwner =
  | { readonly type: 'client' | 'announced' | 'nodePort' }
  | { readonly type: 'machine' | 'balancer' | 'site' | 'range'; readonly name: string }
  | { readonly type: 'bridge'; readonly node: string; readonly range: string }
  /** No `range`: the address is not from that of the node. */
  | { readonly type: 'pod'; readonly name: string; readonly node: string; readonly range: string | undefined }
  | { readonly type: 'service'; readonly purpose: RulePurpose };

/** `by` is who assigned the address. */
export function ownerWords(owner: AddressOwner): { readonly what: string; readonly by: string } {
  switch (owner.type) {
    case 'client':
      return { what: 'the client, outside the cluster', by: 'its own network' };
    case 'announced':
      return { what: 'address of a Service', by: 'MetalLB, from its pool' };
    case 'nodePort':
      return { what: 'node port of the Service', by: 'kube-apiserver' };
    case 'machine':
      return { what: `machine ${owner.name}`, by: 'the machines’ network' };
    case 'balancer':
      return { what: `load balancer ${owner.name}`, by: 'cloud-controller-manager' };
    case 'site':
      return { what: owner.name, by: 'the simulated internet' };
    case 'range':
      return { what: `range of pods on ${owner.name}`, by: 'kube-controller-manager (node IPAM)' };
    case 'bridge':
      return { what: `bridge on ${owner.node}`, by: `CNI on ${owner.node}, from ${owner.range}` };
    case 'pod':
      return {
        what: `pod ${owner.name}`,
        by: `CNI on ${owner.node}, from ${owner.range ?? 'the subnet in /etc/cni/net.d'}`,
      };
    case 'service':
      return {
        what: `${addressKind(owner.purpose)} of Service ${owner.purpose.name.service}`,
        by: assignerOf(owner.purpose),
      };
  }
}

export function addressKind({ type }: RulePurpose): string {
  return type === 'cluster IP' ? 'ClusterIP' : type;
}

export function assignerOf({ type }: RulePurpose): string {
  return type === 'loadbalancer IP'
    ? 'cloud-controller-manager'
    : type === 'external IP'
      ? 'the Service’s author'
      : 'kube-apiserver';
}
