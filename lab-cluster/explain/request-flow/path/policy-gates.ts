// The NetworkPolicies that a call met. The walk says what they did, and their objects what they admit.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { NetworkPolicy, NetworkPolicyPeer } from '../../../api/networking/network-policy/kind.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesSelector, selectorText } from '../../../api/shared/selectors/selector.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { WalkEnd } from '../../../components/network/walk-words.ts';
import type { PolicyGate } from '../../../pictures/request/request-types.ts';
import { NAMESPACE_NAME } from '../../../manifests/application/hazards/network/policy-reach.ts';
import { nearestMismatch } from '../../judge/request/policy-mismatch.ts';
import { distinct } from '../wording.ts';
import type { CallFacts } from './call-facts.ts';

type Side = 'ingress' | 'egress';
type Drop = Extract<WalkEnd, { type: 'policy' }>;

interface Rule {
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly string[];
}

const MAX_NAMED = 2;

export function gateOf(call: CallFacts, side: Side): PolicyGate | undefined {
  const { walk, way, found, request } = call;
  const { end } = walk;
  if (way.length === 0 || request.via !== undefined) return undefined;
  if (end?.type === 'policy' && end.side === side) return droppingGate(call, end);
  const allowing = way.flatMap(({ act }) => (act?.type === 'allowed' && act.side === side ? [act.policy] : []));
  if (allowing.length > 0) return gate(call, side, distinct(allowing), 'allowed');
  if (found?.hasPolicyRules !== false || call.receiver === undefined) return undefined;
  const ignored = selecting(call, side === 'ingress' ? call.receiver : call.sender, side);
  return ignored.length === 0 ? undefined : gate(call, side, ignored, 'not enforced');
}

export function droppingGate(call: CallFacts, drop: Drop): PolicyGate {
  return { ...gate(call, drop.side, drop.policies, 'dropped'), found: foundInstead(call, drop) };
}

function gate(call: CallFacts, side: Side, keys: readonly string[], result: PolicyGate['result']): PolicyGate {
  return {
    policies: keys.map((key) => `networkpolicies/${key}`),
    result,
    admits: admitted(rulesOf(call, side, keys), side),
  };
}

/** The receiver has a policy, but a node always reaches its own pods. */
export function bypassesPolicy(call: CallFacts): boolean {
  const { request, receiver } = call;
  const isFromOwnNode = request.from.kind === 'node' && request.from.node === receiver?.spec.nodeName;
  return isFromOwnNode && selecting(call, receiver, 'ingress').length > 0;
}

function selecting({ source, request }: CallFacts, pod: Pod | undefined, side: Side): readonly string[] {
  if (pod === undefined || pod.spec.hostNetwork === true) return [];
  const isolates = ({ metadata, spec }: NetworkPolicy): boolean =>
    metadata.namespace === pod.metadata.namespace &&
    spec.policyTypes?.includes(side === 'ingress' ? 'Ingress' : 'Egress') === true &&
    matchesSelector(spec.podSelector, pod.metadata.labels);
  return source.listAt<NetworkPolicy>('networkpolicies', request.startUs).filter(isolates).map(keyOf);
}

function rulesOf({ source, request }: CallFacts, side: Side, keys: readonly string[]): readonly Rule[] {
  return keys.flatMap((key) => {
    const { spec } = source.objectAt<NetworkPolicy>(`networkpolicies/${key}`, request.startUs) ?? {};
    const rules = side === 'ingress' ? spec?.ingress?.map(({ from, ports }) => ({ to: from, ports })) : spec?.egress;
    return (rules ?? []).map(({ to = [], ports = [] }) => ({
      peers: to,
      ports: ports.map(({ port = '*', endPort, protocol = 'TCP' }) =>
        portText(endPort ? `${port}-${endPort}` : port, protocol),
      ),
    }));
  });
}

function portText(port: number | string, protocol: string): string {
  return protocol === 'TCP' ? String(port) : `${port}/${protocol}`;
}

function admitted(rules: readonly Rule[], side: Side): string {
  if (rules.length === 0) return `allows no ${side}`;
  if (rules.some(({ peers, ports }) => peers.length + ports.length === 0)) return `allows all ${side}`;
  const direction = side === 'ingress' ? 'from' : 'to';
  const texts = rules.flatMap(({ peers, ports }) => {
    const on = ports.length === 0 ? '' : ` on ${ports.join(', ')}`;
    return peers.length === 0
      ? [`port ${ports.join(', ')}`]
      : peers.map((peer) => `${direction} ${peerText(peer)}${on}`);
  });
  const more = texts.length > MAX_NAMED ? ` or ${texts.length - MAX_NAMED} more` : '';
  return `only ${texts.slice(0, MAX_NAMED).join(' or ')}${more}`;
}

function peerText({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): string {
  if (ipBlock)
    return ipBlock.except?.length ? `${ipBlock.cidr} except ${listed(ipBlock.except, MAX_NAMED)}` : ipBlock.cidr;
  const pods = selectorText(podSelector);
  if (namespaceSelector === undefined) return pods || 'its namespace';
  const place = namespacesText(namespaceSelector);
  return pods === '' ? place : `${pods} in ${place}`;
}

function namespacesText(selector: NetworkPolicyPeer['namespaceSelector']): string {
  const labels = selectorText(selector);
  const name = selector?.matchLabels?.[NAMESPACE_NAME];
  if (labels === '') return 'any namespace';
  return labels === `${NAMESPACE_NAME}=${name}` ? `namespace ${name}` : `namespaces with ${labels}`;
}

function foundInstead({ source, pods, request: { startUs } }: CallFacts, drop: Drop): string | undefined {
  const policies = drop.policies.flatMap(
    (key) => source.objectAt<NetworkPolicy>(`networkpolicies/${key}`, startUs) ?? [],
  );
  const { difference: found, peer } =
    nearestMismatch(drop, { policies, pods, namespaces: source.listAt('namespaces', startUs) }) ?? {};
  switch (found?.type) {
    case undefined:
      return undefined;
    case 'port':
      return drop.protocol === 'icmp' ? 'ICMP' : `port ${portText(drop.port, drop.protocol.toUpperCase())}`;
    case 'address': {
      if (found.pod !== undefined) return `the pod IP ${found.address}`;
      const owner = source.nodes.some(({ address }) => address === found.address) ? 'node' : 'outside';
      return `${peer?.ipBlock ? '' : 'no pod labels, only '}the ${owner} IP ${found.address}`;
    }
    case 'namespace':
      return `namespace ${found.pod.metadata.namespace}`;
    case 'namespace label': {
      const label = found.value === undefined ? `no label “${found.key}”` : `${found.key}=${found.value}`;
      return `namespace ${found.pod.metadata.namespace}, with ${label}`;
    }
    case 'label':
      return found.value === undefined ? `no label “${found.key}”` : `${found.key}=${found.value}`;
  }
}
