// Says which peers the rules of a NetworkPolicy let through.
import type { NetworkPolicyPeer, NetworkPolicySpec } from '../../api/networking/network-policy/kind.ts';
import { selectorText } from '../../api/shared/selectors/selector.ts';
import { listed } from '../../base/text/phrases.ts';

const MAX_PEERS = 2;

/** `only ingress from pods with app=web on port 80`. */
export function allowedText({ ingress = [], egress = [] }: NetworkPolicySpec, type: 'Ingress' | 'Egress'): string {
  const side = type.toLowerCase();
  const rules =
    type === 'Ingress'
      ? ingress.map(({ from = [], ports = [] }) => ({ peers: from, ports }))
      : egress.map(({ to = [], ports = [] }) => ({ peers: to, ports }));
  if (rules.length === 0) return `no ${side}`;
  if (rules.some(({ peers, ports }) => peers.length + ports.length === 0)) return `all ${side}`;
  if (rules.reduce((sum, { peers }) => sum + (peers.length || 1), 0) > MAX_PEERS)
    return `only ${side} that matches its ${rules.length === 1 ? 'rule' : `${rules.length} rules`}`;
  const texts = rules.map(({ peers, ports }) => {
    const numbers = ports.map(
      ({ port = '*', endPort, protocol = 'TCP' }) => `${port}${endPort ? `-${endPort}` : ''}/${protocol}`,
    );
    return `${type === 'Ingress' ? 'from' : 'to'} ${peers.map(peerText).join(' or ') || 'anywhere'}${ports.length > 0 ? ` on ${listed(numbers, 3)}` : ''}`;
  });
  return `only ${side} ${texts.join(', or ')}`;
}

function peerText({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): string {
  if (ipBlock) return `${ipBlock.cidr}${ipBlock.except?.length ? ` except ${listed(ipBlock.except, 2)}` : ''}`;
  const [pods, namespaces] = [podSelector, namespaceSelector].map(selectorText);
  const place = namespaces ? `namespaces with ${namespaces}` : namespaceSelector ? 'any namespace' : 'its namespace';
  return `pods ${pods ? `with ${pods} ` : ''}in ${place}`;
}
