// Names of kube-proxy's chains: a prefix and 16 characters of a hash, because the kernel allows 28 characters.
// Models pkg/proxy/iptables/proxier.go (servicePortPolicyClusterChainName, servicePortEndpointChainName).
import type { Protocol } from '../../../base/sim/netfilter.ts';
import { base32 } from '../../../base/text/base32.ts';
import { sha256 } from '../../../base/text/digest.ts';

/** One port of one Service, named as upstream prints it. */
export interface ServicePortName {
  readonly service: string;
  /** `namespace/name:port`, or `namespace/name` when the port has no name. */
  readonly text: string;
  readonly protocol: Protocol;
}

export function servicePortName(serviceKey: string, port: string, protocol: Protocol): ServicePortName {
  return { service: serviceKey, text: port === '' ? serviceKey : `${serviceKey}:${port}`, protocol };
}

function hash(text: string): string {
  return base32(sha256(text)).slice(0, 16);
}

/** The chain that chooses among all endpoints of the cluster. */
export function clusterChain({ text, protocol }: ServicePortName): string {
  return `KUBE-SVC-${hash(text + protocol)}`;
}

/** The chain that chooses among the endpoints on this node. */
export function localChain({ text, protocol }: ServicePortName): string {
  return `KUBE-SVL-${hash(text + protocol)}`;
}

/** The chain for traffic to external addresses and node ports. */
export function externalChain({ text, protocol }: ServicePortName): string {
  return `KUBE-EXT-${hash(text + protocol)}`;
}

/** The chain for a load balancer's address that accepts only certain sources. */
export function firewallChain({ text, protocol }: ServicePortName): string {
  return `KUBE-FW-${hash(text + protocol)}`;
}

/** The chain of one endpoint, `address:port`. */
export function endpointChain({ text, protocol }: ServicePortName, endpoint: string): string {
  return `KUBE-SEP-${hash(text + protocol + endpoint)}`;
}
