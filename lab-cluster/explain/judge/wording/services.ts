// The sentences and repairs for a Service that has no endpoints, no external address, or no server at its port.
import type { ObjectMeta } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { defineCauses, defineCausesOf } from '../diagnosis.ts';
import { inNamespace } from '../words.ts';
import { STATES } from './shared.ts';

export const endpointCauses = defineCausesOf(STATES.noEndpoints, {
  podsUnknown: ({ why }: { why: string }) => ({ because: `kubelab cannot tell whether it would get pods: ${why}` }),
  noPods: ({ metadata }: { metadata: ObjectMeta }) => ({
    because: 'no running pod has the labels that its selector asks for',
    next: inCluster('', `kubectl get pods --show-labels${inNamespace(metadata)}`),
  }),
  scaledToZero: () => ({
    because: 'its workload is scaled to 0 replicas',
    next: safe('If you want it to answer, raise replicas'),
  }),
  idleWorkload: ({ kind, metadata }: { kind: string; metadata: ObjectMeta }) => ({
    because: `${kind} ${metadata.name} has the right labels, but no pods`,
    next: inCluster('Find out why', `kubectl describe ${kind.toLowerCase()} ${metadata.name}${inNamespace(metadata)}`),
  }),
  podsStarting: ({ metadata }: { metadata: ObjectMeta }) => ({
    state: STATES.noReadyEndpoints,
    because: 'none of its pods is ready yet',
    next: inCluster('', `kubectl get pods${inNamespace(metadata)}`),
  }),
});

export const addressCauses = defineCausesOf('has no external address', {
  noProxy: () => ({
    state: 'does not answer at its cluster IP',
    because: 'kube-proxy is not installed, so no node has rules for that address',
    next: safe('Install kube-proxy. On a control-plane node: kubeadm init phase addon kube-proxy'),
  }),
  cloudManagerStopped: () => ({
    because: 'the cloud controller manager is stopped, so the cloud gets no request for a load balancer',
    next: safe('Restart cloud-controller-manager'),
  }),
  noTunnel: ({ name }: ObjectMeta) => ({
    because: 'minikube gives load balancers an address only while its tunnel runs',
    next: safe(`Run "minikube tunnel", or reach its node port with "minikube service ${name}"`),
  }),
  onHostPorts: () => ({
    because: 'the cluster has no load balancers, but its pods open the same ports on their nodes',
  }),
  noProvider: () => ({
    because:
      'the cluster has no cloud provider, and MetalLB is not installed, so nothing gives load balancers an address',
    steps: ['It does not need an external address to answer at its cluster IP'],
    next: safe('Install MetalLB, or use a Service of type NodePort'),
  }),
  noPools: ({ namespace }: ObjectMeta) => ({
    because: `MetalLB has no address pools: the namespace ${namespace} has no IPAddressPool and no ConfigMap config`,
    next: safe(
      'Create an IPAddressPool and an L2Advertisement, or for MetalLB up to v0.12 the ConfigMap with address-pools',
    ),
  }),
  notCreated: ({ failure, metadata }: { failure: string | undefined; metadata: ObjectMeta }) => ({
    because: failure ?? 'no load balancer has been created for it yet',
    steps: ['It does not need an external address to answer at its cluster IP'],
    next: inCluster('See what happens to it', `kubectl describe service ${metadata.name}${inNamespace(metadata)}`),
  }),
});

export const portCauses = defineCauses({
  loopbackOnly: ({ name, port }: { name: string; port: number }) => ({
    because: `pod ${name} listens on port ${port} only at 127.0.0.1, its loopback address`,
    next: safe('Make the program listen on 0.0.0.0'),
  }),
  closed({ open, port, name, isAssumed }: { open: readonly number[]; port: number; name: string; isAssumed: boolean }) {
    const listens = `pod ${name} listens on ${open.length === 0 ? 'no port' : `port ${listed(open.map(String), 5)}`}`;
    if (isAssumed)
      return {
        because: `it sends to port ${port}, and the simulated program in ${listens}`,
        next: safe(
          `If the real program listens on ${port}, declare this port in the container. Otherwise correct targetPort, or the selector if this is the wrong pod`,
        ),
      };
    const repair = `Set targetPort to ${open.length === 1 ? open[0] : 'the one of these ports that serves its clients'}`;
    return {
      because: `it sends to port ${port}, but ${listens}`,
      next: safe(open.length === 0 ? 'Start a server in the pod, or narrow spec.selector' : repair),
    };
  },
});
