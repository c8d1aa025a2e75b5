// Summarises a NetworkPolicy: the pods that it selects, and its rules in words.
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../../api/networking/network-policy/kind.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { matchesSelector, selectorText } from '../../../api/shared/selectors/selector.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { type Summary, titles } from './summary.ts';
import { ownersOf, selectedPods } from './users.ts';
import type { WhySource } from '../question.ts';

const MAX_RULES = 3;

export function policySummary(policy: NetworkPolicy, source: WhySource): Summary {
  const { podSelector, policyTypes = ['Ingress'], ingress = [], egress = [] } = policy.spec;
  const pods = selectedPods(policy, podSelector, source);
  const [first] = pods;
  if (first === undefined)
    return { state: `selects no pod in the namespace ${policy.metadata.namespace}, so it has no effect now` };
  const others = source
    .list<NetworkPolicy>('networkpolicies', policy.metadata.namespace)
    .filter(
      ({ metadata, spec }) =>
        metadata.uid !== policy.metadata.uid && matchesSelector(spec.podSelector, first.metadata.labels),
    );
  const rules = {
    Ingress: ingress.map(({ from, ports }) => `from ${peersText(from)}, on ${portsText(ports)}`),
    Egress: egress.map(({ to, ports }) => `to ${peersText(to)}, on ${portsText(ports)}`),
  };
  const sides = (['Ingress', 'Egress'] as const).flatMap((type) => {
    const [side, all] = [type.toLowerCase(), rules[type]];
    if (!policyTypes.includes(type))
      return all.length === 0 ? [] : [`Its ${side} rules have no effect, because policyTypes lacks ${type}`];
    if (all.length === 0) return [`It allows no ${side}${type === 'Egress' ? ', not even to DNS' : ''}`];
    const rest = all.length > MAX_RULES ? [`It has ${counted(all.length - MAX_RULES, `more ${side} rule`)}`] : [];
    return [...all.slice(0, MAX_RULES).map((rule) => `It allows ${side} ${rule}`), ...rest];
  });
  return {
    state: `governs the ${listed(policyTypes).toLowerCase()} of ${counted(pods.length, 'pod')} (${titles(ownersOf(pods, source))})`,
    facts: [
      ...sides,
      others.length > 0 &&
        `Policies add up, so pod ${first.metadata.name} also gets what is allowed by ${titles(others)}`,
    ],
  };
}

function peersText(peers: readonly NetworkPolicyPeer[] = []): string {
  return peers.map(peerText).join(', or ') || 'anywhere';
}

function peerText({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): string {
  if (ipBlock !== undefined)
    return ipBlock.except?.length ? `${ipBlock.cidr} except ${listed(ipBlock.except)}` : ipBlock.cidr;
  return `${matching('pods', podSelector)} in ${namespaceSelector === undefined ? 'its own namespace' : matching('namespaces', namespaceSelector)}`;
}

function matching(plural: string, selector: LabelSelector = {}): string {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return Object.keys(matchLabels).length + matchExpressions.length === 0
    ? `all ${plural}`
    : `${plural} with ${selectorText(selector)}`;
}

function portsText(ports: readonly NetworkPolicyPort[] = []): string {
  return (
    listed(
      ports.map(
        ({ protocol = 'TCP', port = 'ports', endPort }) => `${protocol} ${port}${endPort ? `-${endPort}` : ''}`,
      ),
    ) || 'all ports'
  );
}
