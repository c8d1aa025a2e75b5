// Computes the packet rules of one node from all NetworkPolicies. A packet between pods must pass the chain of its
// sender on the sender's node, and the chain of its receiver on the receiver's node.
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../../api/networking/network-policy/kind.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { Chain, Rule, Ruleset, Target } from '../../../base/sim/netfilter.ts';
import { peerConditions, portConditions, shortHash } from './peer-matches.ts';
import type { PolicyPod, PolicyState } from './policy-state.ts';
import type { Allowance, Isolation } from '../walk-words.ts';

/**
 * Slot in a machine's kernel state with the rules of policies. Absent without policies. The kernel applies them before
 * kube-proxy's.
 */
export const POLICY_SLOT = 'network-policies';

/** The mark of a packet that a policy allows. */
const ALLOWED = 0x10000;
/** Comments longer than this are cut by the kernel. */
const MAX_NAMES = 3;

type Direction = 'ingress' | 'egress';

/** What the rules that drop or allow a packet stand for. Only explanations read them. */
export const isolations = new WeakMap<Rule, Isolation>();
export const allowances = new WeakMap<Target, Allowance>();

const setMark = (value: number): Target => ({ kind: 'mark', value, mask: ALLOWED });
const jump = (chain: string): Target => ({ kind: 'jump', chain });
const comment = (text: string): Rule['matches'][number] => ({ kind: 'comment', text });

/** The addresses on this node, which the CNI plugin knows before the API does. */
export interface LocalAddresses {
  /** Changes with the addresses. */
  version(): string;
  /** By pod, `namespace/name`. */
  list(): ReadonlyMap<string, string>;
}

/**
 * The chains are computed when the first packet needs them. The CNI plugin adds those of a new pod before its
 * containers start, so that no packet passes unfiltered.
 */
export class PolicyRuleset implements Ruleset {
  readonly nat: Ruleset['nat'] = new Map();
  readonly #state: PolicyState;
  readonly #local: LocalAddresses | undefined;
  #version = '';
  #filter: Ruleset['filter'] | undefined;

  constructor(state: PolicyState, local?: LocalAddresses) {
    this.#state = state;
    this.#local = local;
  }

  get filter(): Ruleset['filter'] {
    const version = this.#local?.version() ?? '';
    if (this.#filter === undefined || version !== this.#version) {
      this.#version = version;
      const addresses = this.#local?.list();
      const pods = this.#state.pods.flatMap((pod) => {
        const address = pod.address === '' ? addresses?.get(pod.key) : pod.address;
        return address === undefined ? [] : [address === pod.address ? pod : { ...pod, address }];
      });
      this.#filter = new Map(filterChains({ ...this.#state, pods }).map((chain) => [chain.name, chain]));
    }
    return this.#filter;
  }
}

function filterChains(state: PolicyState): readonly Chain[] {
  const chains = new Map<string, Chain>();
  const dispatch: Rule[] = [
    {
      matches: [comment('replies of allowed connections'), { kind: 'conntrack', states: ['RELATED', 'ESTABLISHED'] }],
      target: { kind: 'return' },
    },
  ];
  for (const pod of state.pods) {
    if (pod.nodeName !== state.nodeName) continue;
    for (const direction of ['egress', 'ingress'] as const) {
      const policies = state.policies.filter((policy) => isolates(policy, direction, pod));
      if (policies.length === 0) continue;
      const chain = podChain(pod, direction, policies);
      chains.set(chain.name, chain);
      const address = { range: pod.address };
      const where = direction === 'egress' ? { source: address } : { destination: address };
      dispatch.push({ ...where, matches: [comment(`policies of pod ${pod.key}`)], target: jump(chain.name) });
      for (const policy of policies) {
        const name = policyChainName(policy, direction);
        if (!chains.has(name)) chains.set(name, { name, rules: policyRules(state, policy, direction) });
      }
    }
  }
  const entry: Rule = { matches: [comment('network policies')], target: jump('KUBE-POLICIES') };
  return [{ name: 'FORWARD', rules: [entry] }, { name: 'KUBE-POLICIES', rules: dispatch }, ...chains.values()];
}

export function isolates({ metadata, spec }: NetworkPolicy, direction: Direction, pod: PolicyPod): boolean {
  const type = direction === 'ingress' ? 'Ingress' : 'Egress';
  return (
    metadata.namespace === pod.namespace &&
    spec.policyTypes?.includes(type) === true &&
    matchesSelector(spec.podSelector, pod.labels)
  );
}

/** A packet passes if one policy marks it. */
function podChain(pod: PolicyPod, direction: Direction, policies: readonly NetworkPolicy[]): Chain {
  const itself = { source: { range: pod.address }, destination: { range: pod.address } };
  const traffic = `traffic ${direction === 'ingress' ? 'to' : 'from'} pod ${pod.key}`;
  const drop: Rule = {
    matches: [comment(`no rule of ${namesOf(policies)} allows ${traffic}`)],
    target: { kind: 'drop' },
  };
  isolations.set(drop, {
    side: direction,
    pod: pod.key,
    podUid: pod.uid,
    policies: policies.map((policy) => keyOf(policy)),
    policyUids: policies.map(({ metadata }) => metadata.uid),
  });
  return {
    name: `KUBE-POD${direction === 'ingress' ? 'IN' : 'OUT'}-${shortHash(pod.key)}`,
    rules: [
      { ...itself, matches: [comment('a pod can always reach itself')], target: { kind: 'return' } },
      { matches: [], target: setMark(0) },
      ...policies.map((policy) => ({
        matches: [comment(`NetworkPolicy ${keyOf(policy)}`)],
        target: jump(policyChainName(policy, direction)),
      })),
      { matches: [{ kind: 'mark', value: ALLOWED, mask: ALLOWED }], target: { kind: 'return' } },
      drop,
    ],
  };
}

function namesOf(policies: readonly NetworkPolicy[]): string {
  const names = policies.slice(0, MAX_NAMES).map((policy) => keyOf(policy));
  const more = policies.length > MAX_NAMES ? ` and ${policies.length - MAX_NAMES} more` : '';
  return `${policies.length === 1 ? 'NetworkPolicy' : 'NetworkPolicies'} ${names.join(', ')}${more}`;
}

function policyChainName(policy: NetworkPolicy, direction: Direction): string {
  return `KUBE-NP${direction === 'ingress' ? 'IN' : 'OUT'}-${shortHash(keyOf(policy))}`;
}

/** A packet rule for each pair of a peer and a port. */
function policyRules(state: PolicyState, policy: NetworkPolicy, direction: Direction): readonly Rule[] {
  const { namespace = '' } = policy.metadata;
  const rules: Rule[] = [];
  for (const [index, { peers, ports }] of partsOf(policy, direction).entries()) {
    const name = comment(`${direction} rule ${index + 1} of NetworkPolicy ${keyOf(policy)}`);
    const target = setMark(ALLOWED);
    allowances.set(target, {
      type: 'allowed',
      side: direction,
      rule: index + 1,
      policy: keyOf(policy),
      uid: policy.metadata.uid,
    });
    const froms =
      peers.length === 0 ? [{ matches: [] }] : peers.map((peer) => peerConditions(state, namespace, direction, peer));
    const tos = ports.length === 0 ? [{ matches: [] }] : ports.map((port) => portConditions(state, port));
    for (const from of froms)
      for (const to of tos) rules.push({ ...from, ...to, matches: [name, ...from.matches, ...to.matches], target });
  }
  return rules;
}

interface RuleParts {
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly NetworkPolicyPort[];
}

export function partsOf({ spec }: NetworkPolicy, direction: Direction): readonly RuleParts[] {
  return direction === 'ingress'
    ? (spec.ingress ?? []).map(({ from = [], ports = [] }) => ({ peers: from, ports }))
    : (spec.egress ?? []).map(({ to = [], ports = [] }) => ({ peers: to, ports }));
}
