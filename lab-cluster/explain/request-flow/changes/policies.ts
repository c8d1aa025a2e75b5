// Says which running pods may reach each other after a change to a NetworkPolicy, or to the labels of a pod or a
// namespace.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { NetworkPolicy } from '../../../api/networking/network-policy/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { listed } from '../../../base/text/phrases.ts';
import { policiesSynced } from '../../../components/network/decisions.ts';
import { isolates } from '../../../components/network/policy/policy-rules.ts';
import { type PolicyPod, policyPodOf, type PolicyState } from '../../../components/network/policy/policy-state.ts';
import { listsBy } from '../../../pictures/layout/lists.ts';
import { isSystemObject, topOwner } from '../owners.ts';
import { distinct, nameOf, say, strong } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison } from './comparison.ts';
import { podPath } from './pod-fates.ts';
import { openPorts, type PolicySide, portList, portsOfSide } from './policy-ports.ts';

/**
 * Every pair is compared. With more workloads than this, the step of the network plugin tells the policy's rules
 * instead.
 */
const MAX_PEERS = 80;

interface Both<T> {
  readonly before: T;
  readonly after: T;
}

/** A pod that stands for those of its workload with the same labels. */
interface Peer extends Both<PolicyPod> {
  readonly object: string;
}

/** What has changed on one side of a pod. */
interface Shift {
  readonly own: Peer;
  readonly type: 'gained' | 'lost';
  /** The words before and after the pod's name. */
  readonly around: readonly [string, string];
}

export function policyChanges(comparison: Comparison): readonly Change[] {
  const { tree, own } = comparison;
  const hasNewLabels = own.some(
    ({ before, after }) => before && after && !deepEqual(before.metadata.labels, after.metadata.labels),
  );
  if (comparison.edits('networkpolicies').length === 0 && !hasNewLabels) return [];
  if (!tree.workOn('networkpolicies').some((span) => tree.facts(span, policiesSynced)?.isEnforcing)) return [];
  const peers = peersOf(comparison);
  if (peers.length > MAX_PEERS) return [];
  const states = { before: stateOf(comparison, 'before'), after: stateOf(comparison, 'after') };
  const users = peers.filter(({ object }) => !isSystemObject(object));
  const dns = peers.find(({ after }) => after.labels['k8s-app'] === 'kube-dns');
  const shifts = [
    ...(['ingress', 'egress'] as const).flatMap((side) => users.flatMap((peer) => shiftsOf(states, side, peer, users))),
    ...(dns ? users.flatMap((peer) => dnsShift(states, peer, dns)) : []),
  ];
  return [...listsBy(shifts, ({ around }) => around.join()).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ type, around: [start, end] }): Change => {
      const changed = alike.map((shift) => shift.own);
      const sentence = say`${start}${strong(namesOf(changed))}${end}.`;
      return { about: 'reach', type, weight: 'main', objects: changed.map(({ object }) => object), sentence };
    }),
  );
}

function stateOf(comparison: Comparison, when: keyof Both<unknown>): PolicyState {
  const namespaces = new Map(
    comparison[when]('namespaces').map(({ metadata }) => [metadata.name, metadata.labels ?? {}]),
  );
  return { nodeName: '', pods: [], policies: comparison[when]<NetworkPolicy>('networkpolicies'), namespaces };
}

function peersOf(comparison: Comparison): readonly Peer[] {
  const { source, tree, untilUs } = comparison;
  const peers = new Map<string, Peer>();
  for (const pod of comparison.after<Pod>('pods').filter(isPodReady)) {
    const after = policyPodOf(pod);
    if (after === undefined) continue;
    const labels = (source.objectAt(podPath(pod), tree.startUs) ?? pod).metadata.labels ?? {};
    const object = deepEqual(labels, after.labels) ? topOwner(source, podPath(pod), pod, untilUs) : podPath(pod);
    peers.set(`${object} ${JSON.stringify(after.labels)}`, { object, before: { ...after, labels }, after });
  }
  return [...peers.values()];
}

function shiftsOf(states: Both<PolicyState>, side: PolicySide, own: Peer, peers: readonly Peer[]): readonly Shift[] {
  const both = <T>(read: (when: keyof Both<T>) => T): Both<T> => ({ before: read('before'), after: read('after') });
  const policies = both((when) => states[when].policies.filter((policy) => isolates(policy, side, own[when])));
  if (policies.before.length + policies.after.length === 0) return [];
  const pairs = peers
    .filter(({ object }) => object !== own.object)
    .map((other) => {
      const [from, to] = side === 'ingress' ? [other, own] : [own, other];
      const here = both((when) => portList(portsOfSide(states[when], side, own[when], other[when])));
      return { other, here, ...both((when) => portList(openPorts(states[when], from[when], to[when]))) };
    });
  type Pairs = typeof pairs;
  const shift = (type: Shift['type'], others: string, verb: string, rest = ''): Shift => ({
    own,
    type,
    around: side === 'ingress' ? [`Now ${others} ${verb} `, rest] : ['Now ', ` ${verb} ${others}${rest}`],
  });
  const names = (some: Pairs): string => namesOf(some.map(({ other }) => other));
  const ports = (some: Pairs): string => {
    const [list, further] = distinct(some.map(({ after }) => after));
    return list === 'all' || further !== undefined ? '' : ` on port ${list}`;
  };
  const changed = pairs.filter(({ before, after, here }) => before !== after && here.before !== here.after);
  const open = pairs.filter(({ after }) => after !== 'none');
  const rules = listed(policies.after.map(({ metadata }) => metadata.name).sort(), 3);
  const under = `, under ${policies.after.length > 1 ? 'the NetworkPolicies' : 'NetworkPolicy'} ${rules}`;
  const reason =
    rules === ''
      ? `, because no NetworkPolicy limits the ${side}`
      : `${under}${policies.after.length > 1 ? ', which add up' : ''}`;
  if (changed.length === 0) return [];
  if (open.length === 0) return [shift('lost', 'none of your other pods', 'may reach', under)];
  const isNewlyIsolated = policies.before.length === 0;
  if (open.length === pairs.length && changed.length > 1)
    return [
      shift(
        isNewlyIsolated ? 'lost' : 'gained',
        'all your pods',
        'may reach',
        `${isNewlyIsolated && ports(open) ? ' only' : ''}${ports(open)}${reason}`,
      ),
    ];
  if (isNewlyIsolated) return [shift('lost', `only ${names(open)}`, 'may reach', ports(open) + reason)];
  const [gained, lost] = [
    changed.filter(({ after }) => after !== 'none'),
    changed.filter(({ after }) => after === 'none'),
  ];
  return [
    ...(gained.length > 0 ? [shift('gained', names(gained), 'may reach', ports(gained) + reason)] : []),
    ...(lost.length > 0 ? [shift('lost', names(lost), 'may not reach', under)] : []),
  ];
}

function dnsShift(states: Both<PolicyState>, own: Peer, dns: Peer): readonly Shift[] {
  const [could, can] = (['before', 'after'] as const).map((when) =>
    openPorts(states[when], own[when], dns[when]).some(
      ({ protocol, first, last }) => protocol === 'UDP' && first <= 53 && last >= 53,
    ),
  );
  if (could === can) return [];
  return [
    {
      own,
      type: can ? 'gained' : 'lost',
      around: ['DNS is ' + (can ? 'open again for ' : 'blocked for '), can ? '' : ', so no name resolves'],
    },
  ];
}

function namesOf(peers: readonly Peer[]): string {
  const place = (namespace: string): string => (namespace === 'default' ? '' : ` in namespace ${namespace}`);
  const groups = [...listsBy(peers, ({ after }) => after.namespace)].map(([namespace, some]) => {
    const names = distinct(some.map(({ object }) => nameOf(object))).sort();
    return `${listed(names, 3)}${place(namespace)}`;
  });
  return groups.length > 2 ? `workloads in ${groups.length} namespaces` : groups.sort().join(', and ');
}
