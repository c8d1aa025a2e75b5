// Compares a connection that policies drop with the rule that comes nearest to allowing it.
import type { NetworkPolicy, NetworkPolicyPeer } from '../../../../api/networking/network-policy/kind.ts';
import { matchesSelector, selectorText } from '../../../../api/shared/selectors/selector.ts';
import type { Note } from '../../model-types.ts';
import { rows } from '../../note-rows.ts';
import type { Workload } from '../../workload.ts';
import { allowsPort, type Direction, type Port, rulesOf } from './policy-reach.ts';

export interface Connection {
  /** The end that the policies do not govern. */
  readonly peer: Workload;
  readonly port: Port;
  /** For each rule of each policy: whether it admits the peer. */
  readonly admitted: readonly (readonly boolean[])[];
}

export function policyNote(
  policies: readonly NetworkPolicy[],
  direction: Direction,
  { peer, port, admitted }: Connection,
): Note {
  const [side, list, label] = direction === 'Ingress' ? ['ingress', 'from', 'Caller'] : ['egress', 'to', 'Target'];
  const rules = policies.flatMap((policy, place) =>
    rulesOf(policy, direction).map((rule, index) => ({
      policy,
      rule,
      admits: admitted[place]?.[index],
      at: ['spec', side, index],
    })),
  );
  const ofPeer = rules.find(({ rule, admits }) => rule.peers.length > 0 && admits);
  const ofPort = rules.filter(({ rule }) => allowsPort(rule, port));
  const nearest = ofPeer ?? ofPort[0] ?? rules[0];
  const labelsOf = (keys: readonly string[]): string => {
    const asked = keys.filter((key) => Object.hasOwn(peer.labels, key));
    const shown = asked.length > 0 ? asked : Object.keys(peer.labels).slice(0, 1);
    return shown.map((key) => `${key}=${peer.labels[key]}`).join(',') || 'no labels';
  };
  if (nearest === undefined)
    return {
      ...rows([label, labelsOf([])], ['Allows', ['nothing']]),
      field: policies[0] && { object: policies[0], path: ['spec', 'policyTypes'] },
    };
  const { policy: object, rule, at } = nearest;
  if (nearest.admits) {
    const allowed = rule.ports.map((each) =>
      (each.protocol ?? 'TCP') === port.protocol ? (each.port ?? '') : `${each.protocol} ${each.port ?? ''}`.trim(),
    );
    return {
      ...rows(['Port', port.number], ['Allows', allowed]),
      field: { object, path: [...at, 'ports', 0, 'port'] },
    };
  }
  const index = rule.peers.findIndex(({ podSelector = {} }) => matchesSelector(podSelector, peer.labels));
  const fitting = rule.peers[index];
  if (fitting !== undefined) {
    const allowed =
      fitting.namespaceSelector === undefined ? (object.metadata.namespace ?? 'its own') : namespaceText(fitting);
    return {
      ...rows(['Namespace', peer.object.metadata.namespace ?? 'default'], ['Allows', [allowed]]),
      field: { object, path: [...at, list, index] },
    };
  }
  const keys = Object.keys(rule.peers[0]?.podSelector?.matchLabels ?? {});
  const allowed = (ofPort.length > 0 ? ofPort : [nearest]).flatMap((each) =>
    each.rule.peers.map((one) => selectorText(one.podSelector)),
  );
  const path = [...at, list, 0, 'podSelector', ...(keys[0] === undefined ? [] : ['matchLabels', keys[0]])];
  return { ...rows([label, labelsOf(keys)], ['Allows', allowed.filter(Boolean)]), field: { object, path } };
}

function namespaceText({ namespaceSelector }: NetworkPolicyPeer): string {
  return selectorText(namespaceSelector).replace('kubernetes.io/metadata.name=', '');
}
