// Translates the peers and ports of a NetworkPolicy's rule into conditions of packet rules. Selectors become sets of
// addresses.
import type { NetworkPolicyPeer, NetworkPolicyPort } from '../../../api/networking/network-policy/kind.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { AddressSet, Match, Protocol, Rule } from '../../../base/sim/netfilter.ts';
import { base32 } from '../../../base/text/base32.ts';
import { sha256 } from '../../../base/text/digest.ts';
import type { PolicyPod, PolicyState } from './policy-state.ts';

type Direction = 'ingress' | 'egress';
type Conditions = Pick<Rule, 'source' | 'destination' | 'protocol' | 'matches'>;

export function shortHash(text: string): string {
  return base32(sha256(text)).slice(0, 16);
}

/** The other end of the connection: its sender for ingress rules, its destination for egress rules. */
export function peerConditions(
  state: PolicyState,
  namespace: string,
  direction: Direction,
  peer: NetworkPolicyPeer,
): Conditions {
  const { ipBlock } = peer;
  const side = direction === 'ingress' ? 'src' : 'dst';
  if (ipBlock !== undefined && (ipBlock.except ?? []).length === 0) {
    const address = { range: ipBlock.cidr };
    return direction === 'ingress' ? { source: address, matches: [] } : { destination: address, matches: [] };
  }
  const name = `KUBE-PEER-${shortHash(`${namespace} ${JSON.stringify(peer)}`)}`;
  const set: AddressSet =
    ipBlock === undefined
      ? lazySet(name, () =>
          state.pods.filter((pod) => isPeer(state, namespace, peer, pod)).map(({ address }) => address),
        )
      : { name, members: new Set(), ranges: [ipBlock.cidr], except: ipBlock.except ?? [] };
  return { matches: [{ kind: 'set', set, side }] };
}

export function isPeer(
  state: PolicyState,
  namespace: string,
  { namespaceSelector, podSelector }: NetworkPolicyPeer,
  pod: PolicyPod,
): boolean {
  const isInNamespace =
    namespaceSelector === undefined
      ? pod.namespace === namespace
      : matchesSelector(namespaceSelector, state.namespaces.get(pod.namespace) ?? {});
  return isInNamespace && (podSelector === undefined || matchesSelector(podSelector, pod.labels));
}

export function portConditions(state: PolicyState, { protocol = 'TCP', port, endPort }: NetworkPolicyPort): Conditions {
  const kernelProtocol = protocol.toLowerCase() as Protocol;
  if (typeof port === 'string') {
    const set = lazySet(`KUBE-PORT-${shortHash(`${protocol} ${port}`)}`, () =>
      state.pods.flatMap((pod) =>
        pod.ports
          .filter((each) => each.name === port && each.protocol === kernelProtocol)
          .map((each) => `${pod.address},${kernelProtocol}:${each.port}`),
      ),
    );
    return { protocol: kernelProtocol, matches: [{ kind: 'set', set, side: 'dst', by: 'address-port' }] };
  }
  const match: Match =
    port === undefined
      ? { kind: 'port' }
      : { kind: 'port', destinationPort: port, ...(endPort === undefined ? {} : { lastPort: endPort }) };
  return { protocol: kernelProtocol, matches: [match] };
}

/** Computes the members when a packet first needs them. */
function lazySet(name: string, make: () => readonly string[]): AddressSet {
  let members: ReadonlySet<string> | undefined;
  return {
    name,
    get members() {
      return (members ??= new Set(make()));
    },
  };
}
