// A controller counts for the user's quota or budget. For these kinds, the status is the result.
import { compareQuantities } from '../../../api/shared/quantities/quantity.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { defineStepRule } from '../step-rule.ts';
import { describeDecision } from './observed.ts';
import type { SpanTree } from '../span-tree.ts';
import { cell, countCell, nameOf, say } from '../wording.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { budgetCounted, quotaCounted } from '../../../components/controllers/decisions.ts';

function isOwn(tree: SpanTree, span: SpanRow): boolean {
  return tree.userWrites().some(({ object }) => object === span.object);
}

export const quotaStatus = defineStepRule({
  find(span, tree) {
    if (tree.facts(span, quotaCounted) === undefined) return undefined;
    const isLast = tree.workOn(span.object).findLast((each) => tree.facts(each, quotaCounted)) === span;
    return isLast ? [{ span, topic: span.object, writes: tree.writes(span), isMinor: !isOwn(tree, span) }] : [];
  },
  describe(acts, tree) {
    const [{ span }] = acts;
    const { used = {}, hard = {} } = tree.facts(span, quotaCounted) ?? {};
    const amounts = Object.entries(hard)
      .map(([name, limit]) => ({
        name,
        text: `${used[name] ?? 0} of ${limit}`,
        excess: compareQuantities(used[name] ?? 0, limit),
      }))
      .sort((one, other) => other.excess - one.excess);
    const isExceeded = amounts.some(({ excess }) => excess > 0);
    const counts =
      listed(
        amounts.map(({ name, text }) => `${text} ${name}`),
        3,
      ) || 'nothing';
    const did = `counted ${counts} for quota ${nameOf(span.object)}${isExceeded ? ', but deletes nothing' : ''}`;
    const note = 'A quota only makes the API server reject new requests. Existing objects stay.';
    const cells = amounts
      .slice(0, 4)
      .map(({ name, text, excess }) => cell(name, text, excess > 0 ? 'failed' : undefined));
    return { ...describeDecision(acts, tree, { did, note }), ...(cells.length > 0 && { evidence: { cells } }) };
  },
});

export const budgetStatus = defineStepRule({
  find(span, tree) {
    if (!tree.facts(span, budgetCounted)?.isNew) return undefined;
    const isLast = tree.workOn(span.object).findLast((each) => tree.facts(each, budgetCounted)?.isNew) === span;
    if (!isLast || !isOwn(tree, span)) return [];
    // A budget has no part in starting the pods of its file, so it is a step there only if it blocks evictions.
    const isAside = tree.facts(span, budgetCounted)?.allowed !== 0 && tree.spans.some(({ kind }) => kind === 'runtime');
    return isAside ? [] : [{ span, topic: span.object, writes: tree.writes(span), isMinor: true }];
  },
  describe(acts, tree) {
    const {
      allowed = 0,
      healthy = 0,
      needed = 0,
      expected = 0,
      minAvailable,
      maxUnavailable,
    } = tree.facts(acts[0].span, budgetCounted) ?? {};
    const rule =
      maxUnavailable === undefined ? `minAvailable is ${minAvailable ?? 0}` : `maxUnavailable is ${maxUnavailable}`;
    const words = {
      did: `allows ${allowed === 0 ? 'no evictions' : counted(allowed, 'eviction')}`,
      because:
        expected === 0
          ? 'the budget counts no pods'
          : `${healthy} of ${counted(expected, 'pod')} ${healthy === 1 ? 'is' : 'are'} healthy and ${rule}`,
      note: 'A budget limits evictions, as in a drain. It does not stop kubectl delete or a rollout.',
    };
    const cells = [
      cell('Budget', nameOf(acts[0].span.object)),
      countCell('Healthy', healthy, 'pod'),
      countCell('Needed', needed, 'pod'),
      countCell('So it allows', allowed, 'eviction'),
    ];
    const sentence = say`PodDisruptionBudget ${nameOf(acts[0].span.object)} ${words.did}, because ${words.because}.`;
    const change = { about: 'future', type: 'rule', weight: 'effect', sentence } as const;
    return { ...describeDecision(acts, tree, words), change, evidence: { cells } };
  },
});
