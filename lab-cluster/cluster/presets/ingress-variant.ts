// Chooses the variant of an ingress controller that clients can reach in this cluster. Repairs and stand-ins both
// install it.
import type { IngressVariant } from '../../base/text/remedy.ts';
import type { Machines } from '../wiring/machines.ts';
import { localNode } from './local-cluster.ts';

/** `isSecond`: another controller is installed, and may have the ports 80 and 443 of the node. */
export function ingressVariantOf({ local, nodes, controlPlane, router }: Machines, isSecond: boolean): IngressVariant {
  // Only a cluster without a cloud has a router. There, a Service of type LoadBalancer would get no address.
  const behindService = { provider: router === undefined ? 'cloud' : 'baremetal' } as const;
  if (isSecond) return behindService;
  if (local?.tool === 'minikube') return { provider: 'minikube', address: controlPlane.address };
  const mapping = (port: number): string | undefined =>
    nodes.find(({ name }) => localNode(local, name)?.ports?.some(({ containerPort }) => containerPort === port))?.name;
  const node = mapping(80) ?? mapping(443);
  // The label ingress-ready may be absent, or on a node without the mapping.
  if (node !== undefined) return { provider: 'kind', node: nodes.length > 1 ? node : undefined };
  return behindService;
}
