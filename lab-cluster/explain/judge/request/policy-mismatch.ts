// Finds the rule that comes nearest to allowing a dropped packet, and what it demands in vain. The card and the gate
// both show that.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { NetworkPolicy, NetworkPolicyPeer } from '../../../api/networking/network-policy/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { type Labels, matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { isInRange } from '../../../base/sim/address.ts';
import {
  allowsPort,
  NAMESPACE_NAME,
  type PolicyRule,
  type Port,
  rulesOf,
} from '../../../manifests/application/hazards/network/policy-reach.ts';
import { declaredPorts } from './citations.ts';
import type { LossOf } from './reason.ts';

export type Drop = LossOf<'policy'>;

type Difference =
  | { readonly type: 'port' }
  | { readonly type: 'address'; readonly address: string; readonly pod: Pod | undefined }
  | { readonly type: 'namespace'; readonly pod: Pod }
  | {
      readonly type: 'label' | 'namespace label';
      readonly pod: Pod;
      readonly key: string;
      readonly value: string | undefined;
    };

export interface PolicyMismatch {
  readonly policy: NetworkPolicy;
  readonly rule: PolicyRule;
  readonly rulePath: Path;
  /** Undefined if the rule admits every peer. */
  readonly peer: NetworkPolicyPeer | undefined;
  readonly peerPath: Path;
  readonly difference: Difference;
}

interface PolicyObjects {
  readonly policies: readonly NetworkPolicy[];
  readonly pods: readonly Pod[];
  readonly namespaces: readonly KubeObject[];
}

/** The other end, as the policy sees it. After a masquerade, or with hostNetwork, it is no pod. */
interface OtherEnd {
  readonly address: string;
  readonly pod: Pod | undefined;
  readonly namespaceLabels: Labels | undefined;
}

/** Undefined if the policies have no rule for this side. */
export function nearestMismatch(drop: Drop, { policies, pods, namespaces }: PolicyObjects): PolicyMismatch | undefined {
  const [direction, list, address] =
    drop.side === 'ingress' ? (['Ingress', 'from', drop.source] as const) : (['Egress', 'to', drop.address] as const);
  const pod = podAt(pods, address);
  const namespaceLabels = namespaces.find(({ metadata }) => metadata.name === pod?.metadata.namespace)?.metadata.labels;
  const port = droppedPort(drop, podAt(pods, drop.address));
  const all = policies.flatMap((policy) =>
    rulesOf(policy, direction).flatMap((rule, ruleIndex) =>
      (rule.peers.length === 0 ? [undefined] : rule.peers).map((peer, index) => {
        const rulePath = ['spec', drop.side, ruleIndex];
        const differences = peer === undefined ? [] : differencesFrom(peer, policy, { address, pod, namespaceLabels });
        return { policy, rule, rulePath, peer, peerPath: [...rulePath, list, index], differences };
      }),
    ),
  );
  const sorted = all.toSorted((one, other) => distance(one, pod) - distance(other, pod));
  const ofPeer = sorted.find(({ peer, differences }) => peer !== undefined && differences.length === 0);
  const ofPort = sorted.find(({ rule }) => allowsPort(rule, port));
  const nearest = ofPeer ?? ofPort ?? sorted[0];
  const difference = nearest === ofPort ? nearest?.differences[0] : undefined;
  return nearest && { ...nearest, difference: difference ?? { type: 'port' } };
}

export function droppedPort({ port, protocol }: Drop, receiver: Pod | undefined): Port {
  const name = receiver && declaredPorts(receiver).find(({ containerPort }) => containerPort === port)?.name;
  return { number: port, protocol: protocol.toUpperCase(), name };
}

function podAt(pods: readonly Pod[], address: string): Pod | undefined {
  const owners = pods.filter(({ spec, status }) => status.podIP === address && spec.hostNetwork !== true);
  return owners.find(({ status }) => status.phase === 'Running') ?? owners[0];
}

/** Selectors are meant for pods, and an ipBlock for all others. */
function distance(
  { peer, differences }: Pick<PolicyMismatch, 'peer'> & { readonly differences: readonly Difference[] },
  pod: Pod | undefined,
): number {
  const isMeantForIt = (peer?.ipBlock === undefined) === (pod !== undefined);
  return differences.length + (isMeantForIt ? 0 : 0.5);
}

function differencesFrom(
  peer: NetworkPolicyPeer,
  policy: NetworkPolicy,
  { address, pod, namespaceLabels }: OtherEnd,
): readonly Difference[] {
  const { ipBlock, podSelector, namespaceSelector } = peer;
  const covers = (range: string): boolean => isInRange(address, range);
  if (ipBlock !== undefined && covers(ipBlock.cidr) && !ipBlock.except?.some(covers)) return [];
  if (ipBlock !== undefined || pod === undefined) return [{ type: 'address', address, pod }];
  const differences: Difference[] = [];
  const ofNamespace = unmatchedLabel(namespaceSelector, namespaceLabels);
  const isElsewhere = namespaceSelector === undefined && pod.metadata.namespace !== policy.metadata.namespace;
  if (isElsewhere || ofNamespace?.key === NAMESPACE_NAME) differences.push({ type: 'namespace', pod });
  else if (ofNamespace !== undefined) differences.push({ type: 'namespace label', pod, ...ofNamespace });
  const ofPod = unmatchedLabel(podSelector, pod.metadata.labels);
  if (ofPod !== undefined) differences.push({ type: 'label', pod, ...ofPod });
  return differences;
}

function unmatchedLabel(
  selector: NetworkPolicyPeer['podSelector'],
  labels: Labels = {},
): { readonly key: string; readonly value: string | undefined } | undefined {
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  const key =
    Object.keys(matchLabels).find((name) => matchLabels[name] !== labels[name]) ??
    matchExpressions.find((each) => !matchesSelector({ matchExpressions: [each] }, labels))?.key;
  return key === undefined ? undefined : { key, value: Object.hasOwn(labels, key) ? labels[key] : undefined };
}
