// The network plugin takes over a NetworkPolicy that the user has written.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { NetworkPolicy } from '../../../api/networking/network-policy/kind.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { policiesSynced } from '../../../components/network/decisions.ts';
import { policyPodOf } from '../../../components/network/policy/policy-state.ts';
import { defineStepRule } from '../step-rule.ts';
import { messageOf } from '../messages.ts';
import { allowedText } from '../policy-rules.ts';
import { pluralOf } from '../span-tree.ts';
import { cell, countCell, nameOf, say, strong } from '../wording.ts';

export const networkPolicy = defineStepRule({
  find: () => undefined,
  expected: (tree) =>
    tree
      .userWrites()
      .filter(({ object }) => pluralOf(object) === 'networkpolicies')
      .flatMap((write, index) => {
        const span = tree
          .workOn('networkpolicies')
          .find((each) => each.startUs >= write.commit.endUs && tree.facts(each, policiesSynced));
        return span ? [{ span, topic: write.object, writes: [write], atUs: span.endUs, isMinor: index > 0 }] : [];
      }),
  describe(
    [
      {
        span,
        topic,
        writes: [write],
      },
    ],
    tree,
  ) {
    const { before, after } = write ? tree.versions<NetworkPolicy>(write) : {};
    const policy = after ?? before;
    const selects = (pod: Pod): boolean =>
      policy !== undefined &&
      policyPodOf(pod)?.namespace === policy.metadata.namespace &&
      matchesSelector(policy.spec.podSelector, pod.metadata.labels ?? {});
    const count = tree.source.listAt<Pod>('pods', span.endUs).filter(selects).length;
    const sides = (policy?.spec.policyTypes ?? []).map((type) => ({
      type,
      rules: policy?.spec[type === 'Ingress' ? 'ingress' : 'egress']?.length ?? 0,
    }));
    const allowed = policy ? sides.map(({ type }) => allowedText(policy.spec, type)) : [];
    const title = `NetworkPolicy ${nameOf(topic)}`;
    const enforces =
      count === 0
        ? `loaded ${title}, which selects no running pod yet`
        : `now enforces ${title} on ${counted(count, 'pod')}. It allows ${listed(allowed)}`;
    const isEnforcing = tree.facts(span, policiesSynced)?.isEnforcing;
    const did = isEnforcing
      ? write?.commit.verb === 'delete'
        ? `removed the rules of ${title}`
        : enforces
      : `ignores ${title}, because it does not support policies`;
    return {
      name: 'Policy',
      change: { about: 'reach', type: 'rule', weight: isEnforcing ? 'detail' : 'effect' },
      sentence: say`The ${strong('network plugin')} ${did}.`,
      evidence: {
        cells: [
          countCell('Selects', count, 'pod'),
          ...sides.map(({ type, rules }) => cell(type, counted(rules, 'rule'))),
        ],
      },
      note: isEnforcing
        ? 'Policies add up, so another one can allow more. A pod that no policy selects is open.'
        : 'Every packet still passes.',
      messages: [messageOf(tree, span, isEnforcing ? 'write filter rules' : 'ignore the policy', 'policy')],
    };
  },
});
