// Puts the autoscalers, budgets and network policies on the cards of the workloads that they govern.
import type { HorizontalPodAutoscaler } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { NetworkPolicy, NetworkPolicyPeer } from '../../../api/networking/network-policy/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { Tag } from '../../../pictures/diagram-types.ts';
import { type Direction, rulesOf } from '../hazards/network/policy-reach.ts';
import { kindKeyOf } from '../surroundings.ts';
import type { Sketch } from './sketch.ts';

const MAX_PEER_CHARACTERS = 24;

export function addTags(sketch: Sketch): void {
  for (const [key, object] of sketch.objects) {
    const tag = tagOf(key, object);
    for (const link of tag === undefined ? [] : sketch.application.linksOf(object)) {
      if (tag === undefined || link.role !== 'governs') continue;
      const targets = link.state === 'whole' ? sketch.targetsOf(link) : [];
      // A tag that governs nothing is not drawn, but its problem belongs at the workload that it was meant for.
      const meant = link.state === 'broken' ? (link.mistake.other ?? link.targets[0]) : targets[0];
      const host = meant && sketch.cardOf(sketch.keyOf(meant));
      if (host !== undefined) sketch.hosts.set(key, host);
      for (const target of targets) sketch.change(sketch.keyOf(target), ({ tags }) => ({ tags: [...tags, tag] }));
    }
  }
  // Policies add up, so "no calls in" of one is wrong beside another that allows some.
  for (const { key, tags } of sketch.cards.values()) {
    const policies = tags.filter(({ role }) => role === 'policy');
    const [first] = policies;
    if (first === undefined || policies.length === 1) continue;
    const text = policyText(policies.map((tag) => sketch.objects.get(tag.key) as NetworkPolicy));
    sketch.change(key, () => ({ tags: [...tags.filter(({ role }) => role !== 'policy'), { ...first, text }] }));
  }
}

function tagOf(key: string, object: KubeObject): Tag | undefined {
  switch (kindKeyOf(object)) {
    case 'HorizontalPodAutoscaler': {
      const { minReplicas = 1, maxReplicas } = (object as HorizontalPodAutoscaler).spec;
      return { key, role: 'autoscaler', text: `HPA ${minReplicas} to ${maxReplicas}` };
    }
    case 'PodDisruptionBudget': {
      const [least, most] = ['minAvailable', 'maxUnavailable'].map(
        (field) => valueAt(object, ['spec', field]) as string | number | undefined,
      );
      return {
        key,
        role: 'budget',
        text: least !== undefined ? `PDB min ${least}` : most !== undefined ? `PDB max ${most} down` : 'PDB',
      };
    }
    case 'NetworkPolicy':
      return { key, role: 'policy', text: policyText([object as NetworkPolicy]) };
    default:
      return undefined;
  }
}

function policyText(policies: readonly NetworkPolicy[]): string {
  const limits = [limitOf(policies, 'Ingress'), limitOf(policies, 'Egress')].filter((text) => text !== '');
  if (limits.length < 2) return limits[0] ?? 'allows all';
  return limits.every((text) => text.startsWith('no calls')) ? 'no calls in or out' : 'limits in and out';
}

/** Empty if the policies allow everything in this direction. */
function limitOf(policies: readonly NetworkPolicy[], direction: Direction): string {
  const [way, preposition] = direction === 'Ingress' ? ['in', 'from'] : ['out', 'to'];
  if (!policies.some(({ spec }) => spec.policyTypes?.includes(direction))) return '';
  const rules = policies.flatMap((policy) => rulesOf(policy, direction));
  if (rules.length === 0) return `no calls ${way}`;
  const open = rules.filter(({ peers }) => peers.length === 0);
  if (open.some(({ ports }) => ports.length === 0)) return '';
  if (open.length > 0) return `limits calls ${way}`;
  const names = [...new Set(rules.flatMap(({ peers }) => peers.map(peerName)))];
  const text = names.join(', ');
  return `only ${preposition} ${text.length > MAX_PEER_CHARACTERS ? counted(names.length, 'peer') : text}`;
}

function peerName({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): string {
  if (ipBlock !== undefined) return ipBlock.cidr;
  const [pod, namespace] = [podSelector, namespaceSelector].map((selector) => {
    const values = [
      ...Object.values(selector?.matchLabels ?? {}),
      ...(selector?.matchExpressions ?? []).map(() => 'some'),
    ];
    return values.length === 0 ? undefined : values.join(' ');
  });
  if (pod !== undefined) return pod === 'some' ? 'some pods' : pod;
  if (namespace !== undefined) return namespace === 'some' ? 'some namespaces' : namespace;
  return namespaceSelector === undefined ? 'its namespace' : 'pods';
}
